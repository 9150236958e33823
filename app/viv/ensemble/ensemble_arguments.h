// The options of the subcommands of viv ensemble, and the functions that several of them share.
#pragma once

#include "base/result.h"
#include "ensemble/lab_clients.h"
#include "project/definition.h"

#include <set>
#include <string>
#include <vector>

namespace CLI { // NOLINT(readability-identifier-naming): this is the namespace of CLI11.
class App;
}

namespace zk::viv {

// The variable that selects the default lab. `viv ensemble run` sets it to the directory of its lab.
inline constexpr const char* kLabVariable = "VIV_LAB";

// A command waits this long for a lab's process to exit, and for its servers to serve clients.
inline constexpr std::chrono::seconds kDownTimeout{30}, kServingTimeout{60};

// The options of the fault search.
struct SearchArguments {
    std::string kinds, injection; // The values of --faults and --inject.
    std::vector<std::string> paths, excludedPaths;
    int maxRuns = 0, timeoutSeconds = 0; // These are 0 unless they were given.
    int jobs = 1;
    std::string junitFile;
    bool isVerbose = false;

    bool isRequested() const { return !kinds.empty() || !injection.empty(); }
};

struct EnsembleArguments {
    ensemble::LabOptions lab;
    std::string name;    // The name of a saved lab, which determines its directory.
    std::string project; // The directory of the vivarium.yaml that defines the lab, if one does.
    // The options of `up` and `run` that describe the lab. defineLab() adds the project's file.
    project::Definition definition;
    bool detach = false, json = false, memory = false, temporary = false;
    bool processes = false;         // If true, each server has its own process.
    bool shaped = false;            // True if the number of servers or observers was given.
    bool isNew = false;             // True if the lab did not exist when the command started.
    bool expectsUsualPorts = false; // The lab is new, and no client port was given.
    bool wait = false, all = false, follow = false, yes = false;
    bool ifNeeded = false;             // If true, up, down and rm accept a lab that is already in that state.
    std::optional<std::size_t> tail;   // The number of lines that `logs` prints.
    std::string copyName;              // The name of a clone.
    std::vector<std::string> settings; // Each value of --set, as KEY=VALUE.
    std::optional<std::string> listen;
    std::string server;                           // An ID or a role, which determines `operand`.
    std::int64_t operand = 0;                     // See ensemble::Operand.
    std::string file;                             // The file of a recording.
    int seconds = 0;                              // The duration of a recording.
    std::string user{ensemble::kLabUser}, client; // These select the client settings to print.
    std::vector<std::string> imports, command;    // These are the arguments of `run`.
    bool printsSchema = false;
    bool keep = false, overwrite = false;
    SearchArguments search;
};

// Returns the option that selects this lab in another command, such as " --lab shop", or an empty text.
std::string labSelector(const EnsembleArguments& arguments);

// Adds --set and --listen. Their values are validated during parsing.
void addSetupOptions(CLI::App& command, EnsembleArguments& arguments);
// Returns the change that those options request.
ensemble::LabChange requestedChange(const EnsembleArguments& arguments);

// Prints the warnings about a lab's configuration, after those options have been applied.
void printSetupWarnings(const EnsembleArguments& arguments, const ensemble::EnsembleView& view);
// Prints the warnings about the zoo.cfg files in a lab's directory, or only about that of one server.
void printConfigWarnings(const std::string& directory, std::optional<Sid> only = {});
// Waits until every running server, or only one server, serves clients. Fails after the timeout, or if that
// one server stops.
Result<void> awaitServing(const ensemble::Ensemble& lab, Duration timeout, std::optional<Sid> only = {});
// Waits until the lab accepts writes, for at most kServingTimeout, and fails early if too few servers are
// awake or connected. Unless a link is cut, it also waits up to `forOthers` for the other awake members.
// Prints a warning for each running member that does not serve clients then.
Result<void> awaitQuorum(const ensemble::Ensemble& lab, Duration forOthers);

} // namespace zk::viv
