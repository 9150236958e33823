// The settings that reach Apache ZooKeeper from outside its configuration file: -D options in environment
// variables and in the scripts next to a zoo.cfg, and the variables of container images. The functions keep
// no state, but they read the environment and files, and may block.
#pragma once

#include "config/config.h"

namespace zk::config {

// The container image sets this variable. A server then applies KAFKA_OPTS, and enables the AdminServer by
// default, with the limits of admin/remote_access.h. The name is also the origin of that default in
// Outside::definitions.
inline constexpr const char* kContainerVariable = "VIV_CONTAINER";

// Returns the value of an environment variable, or an empty text if it is not set.
using Environment = std::function<std::string(const char* name)>;
// Returns a variable of this process's environment, or an empty text if it is not set.
std::string processVariable(const char* name);

// Returns true if this process runs in the container image.
bool runsInImage();

// Returns the -D options in a list of JVM options. Quotation marks group words. `origin` is used in messages.
std::vector<Property> definitionsIn(std::string_view options, const std::string& origin);

// Returns what the environment sets for a server. Properties that are meant for Java itself are left out.
// The JAAS file is also taken from the variables and scripts whose other settings are only reported.
// `configFile` is the zoo.cfg, whose folder may contain java.env and similar scripts.
Outside serverEnvironment(const std::string& configFile, const Environment& variable = processVariable);
// Returns what the environment sets for a command-line client.
Outside clientEnvironment(const Environment& variable = processVariable);

} // namespace zk::config
