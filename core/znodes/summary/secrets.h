// Hides credentials in the text of summaries and values. The functions may be called on any thread.
#pragma once

#include <string>
#include <string_view>

namespace zk::summary {

inline constexpr std::string_view kMask = "***";

// Replaces secrets with kMask: passwords in URLs, private keys in PEM format, and the values of settings with
// a name such as "ssl.key.password" or "accessKey", in JSON, XML, YAML, properties and protobuf text. The
// lines keep their numbers. If a secret is in URL-encoded text, its line is decoded. Text without a secret is
// returned unchanged. The result is only for display, and must never be written to a znode.
std::string withoutSecrets(std::string_view text);

} // namespace zk::summary
