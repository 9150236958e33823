// Base64 (RFC 4648) with padding and without line breaks, by OpenSSL. The functions may be called on any
// thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace zk {

std::string base64(std::string_view bytes);
// Returns the decoded bytes, or nothing if the text is not valid Base64. White space is not valid.
std::optional<std::string> fromBase64(std::string_view text);

} // namespace zk
