// The scripts of installers/linux/completion, which the build embeds in viv.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace zk::viv {

// The key is the name of the shell.
std::map<std::string, std::string_view> completionScripts();

} // namespace zk::viv
