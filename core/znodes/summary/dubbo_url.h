// Recognises the znodes that Dubbo names with a URL. The function may be called on any thread.
#pragma once

#include <string_view>

namespace zk::summary {

// Returns true if this is the path of a Dubbo provider, consumer or rule. Its name is then a percent-encoded
// URL, and its value is only the address of the host that created it.
bool isDubboUrlZnode(std::string_view path);

} // namespace zk::summary
