// Translates the variables of the official, Bitnami and Confluent images into zoo.cfg settings and JAAS
// sections. resources/help/container.md lists the variables. The functions write no files, keep no state, and
// record their errors and warnings in `variables`.
#pragma once

#include "viv/container/variables.h"

#include <functional>

namespace zk::viv::container {

// Returns the variables that the Dockerfile sets for start-up scripts. A variable that still has its preset
// value is treated as unset.
TextMap imagePresets();

struct Directories {
    std::string data, dataLog; // If dataLog is empty, the transaction logs are stored in `data`.
};
// Returns the data directories of the image (official, Bitnami or Confluent) whose volumes are mounted,
// unless a variable overrides them. `mounts` is the text of Linux's mountinfo file. `exists` tests a path.
Directories chooseDirectories(Variables& variables, std::string_view mounts,
                              const std::function<bool(const std::string&)>& exists);
// Returns the absolute path in a variable, or `fallback` if it is not set.
std::string readDirectory(Variables& variables, const std::string& name, const std::string& fallback);

struct Context {
    Directories directories;
    std::string jaasFile;     // The path at which Translation::serverJaas will be stored.
    std::string id = "1";     // The server's ID.
    TextMap javaOptions = {}; // The -D options, without "zookeeper.". They override the image's defaults.
};

struct Translation {
    // A key occurs twice only if ZOO_SERVERS repeats it. The parser of zoo.cfg reports that.
    std::multimap<std::string, Value> settings;
    std::string serverJaas, clientJaas; // Each is empty if the file is not needed.

    // Returns the text of the zoo.cfg.
    std::string configText() const;
};
// Reads all variables except those for the directories and the ID. The server validates the values later.
Translation translate(Variables& variables, const Context& context);

// Returns the settings of a zoo.cfg, without the key prefix "zookeeper.". Malformed text yields no settings.
TextMap settingsIn(std::string_view text);

} // namespace zk::viv::container
