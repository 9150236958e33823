// Reads and changes single settings of a configuration, for programs that edit one on the user's behalf.
// Unlike a zoo.cfg, which tolerates mistakes as Apache ZooKeeper does, a setting is either applied exactly or
// rejected. The functions may be called on any thread.
#pragma once

#include "config/config.h"

namespace zk::config {

// Maps keys to their values.
using Settings = std::map<std::string, std::string>;

// Returns the lines that write() produces.
Settings settingsOf(const ServerConfig& config);
// Fails with BadValue if the key is unknown or has no effect, or if a server would not use the value as it
// is. An empty value is not checked.
Result<void> checkSetting(const std::string& key, const std::string& value);
// Returns the configuration with these changes. An empty value removes the key's line. `read` is as for
// parse(). Fails like checkSetting(), and if the result is invalid or causes a new warning.
Result<ServerConfig> withSettings(const ServerConfig& config, const Settings& changes,
                                  const std::function<std::optional<std::string>(const std::string&)>& read);

} // namespace zk::config
