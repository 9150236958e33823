// The definition of a lab, as a project's vivarium.yaml or the options of `viv ensemble up` give it. Each
// option is one row, from which the command line, the file's reader and its schema are derived. The functions
// may be called on any thread.
#pragma once

#include "ensemble/ensemble.h"
#include "project/seed.h"

#include <span>

namespace zk::project {

// A value that is not set has its default.
struct Definition {
    std::string name;
    std::optional<int> servers, observers, clientPort, quorumPort, electionPort, tickTime;
    bool tls = false, sasl = false, processes = false;
    ensemble::LabSettings settings;
    std::vector<Import> imports;
};

struct NumberOption {
    const char *key, *flag, *help; // The name in the file, the name on the command line, and the description.
    std::optional<int> Definition::* value;
    int least, most;
    std::optional<int> usual = {}; // The default, if it is a fixed number.
};

struct SwitchOption {
    const char *key, *flag, *help;
    bool Definition::* value;
};

std::span<const NumberOption> numberOptions();
std::span<const SwitchOption> switchOptions();

// Returns the keys of zoo.cfg that a project's file may set. The file is untrusted, so none of them names a
// file, an address or another server, or reserves disk space.
std::span<const std::string_view> safeSettings();
bool isSafeSetting(std::string_view key);

// Returns the file's definition with each value that the command line has set instead. The command line's
// imports follow those of the file.
Definition withOverrides(Definition file, const Definition& commandLine);
// Returns the definition for a temporary lab, which must be able to run next to the project's own lab.
Definition withoutPorts(Definition definition);

// Sets the servers, ports, protection and settings of `options`.
void applyDefinition(const Definition& definition, ensemble::LabOptions& options);

} // namespace zk::project
