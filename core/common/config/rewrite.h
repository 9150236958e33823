// Updates a zoo.cfg that a user may have edited. The function may be called on any thread.
#pragma once

#include "config/config.h"

namespace zk::config {

// Returns a zoo.cfg with the same meaning as write(config) that keeps the comments, the order and the ignored
// keys of `text`. New keys are appended. If `text` is not a valid properties file, nothing of it is kept.
std::string rewrite(std::string_view text, const ServerConfig& config);

} // namespace zk::config
