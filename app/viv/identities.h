// The identities that viv shell begins with, from its command line and from a file.
#pragma once

#include "client/client.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk::viv {

// "digest:user:password". Where the password of a digest is left out, `ask` is asked for it; every user of
// the machine sees what stands in a command line. Errors: Malformed, with what to write.
Result<client::Identity>
parseIdentity(std::string_view text,
              const std::function<std::optional<std::string>(const std::string&)>& ask);

// One of them a line; empty lines and those that begin with # are passed over. What is wrong is told by
// `file` and line, and not repeated.
Result<std::vector<client::Identity>> readIdentities(const std::string& text, const std::string& file);

// Returns a warning for each password that ends with a space or contains an invisible character. Such
// a password is valid, so it is used unchanged. The warnings do not contain the password. An empty list gets
// a warning too.
std::vector<Sentence> identityWarnings(const std::vector<client::Identity>& identities,
                                       const std::string& file);

} // namespace zk::viv
