// Parses the credentials that viv shell receives on its command line or in a file.
#pragma once

#include "client/client.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::viv {

// Parses "digest:user:password". If a digest has no password, calls `ask` to prompt for it, because other
// users can read a command line. Fails with Errc::Malformed and a message that shows the expected format.
Result<client::Identity>
parseIdentity(std::string_view text,
              const std::function<std::optional<std::string>(const std::string&)>& ask);

// Parses one identity per line, skipping empty lines and lines that start with #. Errors name `file` and the
// line number, but do not quote the line, which may contain a password.
Result<std::vector<client::Identity>> readIdentities(const std::string& text, const std::string& file);

// Returns a warning for each identity with a stray space, a trailing comment, an invisible character or
// invalid UTF-8. Such an identity can be real, so it is used unchanged. The warnings do not contain the
// password. An empty list gets a warning too.
std::vector<Sentence> identityWarnings(const std::vector<client::Identity>& identities,
                                       const std::string& file);

} // namespace zk::viv
