// Quotes the arguments of a script so that `viv shell` and Apache's zkCli.sh read the same text. Apache's
// shell has quotation marks, but no escapes. The functions may be called on any thread.
#pragma once

#include <string>

namespace zk::shell {

// Returns a word that both shells read as this path or ACL, or an empty string if there is none.
std::string portableWord(const std::string& text);

// Returns a word that both shells read as this value, or an empty string if the value needs Base64.
std::string portableValueWord(const std::string& value);

} // namespace zk::shell
