// The lab of a project: which saved lab it is, and how it differs from the project's file.
//
// A new lab is named NAME-HASH, after the file's `name` and the project's directory. Each checkout therefore
// has its own lab, and a file cannot select an existing one. Afterwards, the lab is found by its
// ensemble::ProjectRecord, so it can be renamed. The functions may block.
#pragma once

#include "lab/saved_labs.h"
#include "project/definition.h"

namespace zk::project {

// Returns the name of a project whose file has none.
std::string defaultName(const std::string& project);

// Returns the name of the project's existing lab, if it has one. The project's file is not read, so that a
// mistake in it does not prevent stopping the lab.
std::optional<std::string> findLabOf(const std::string& project, const lab::SavedLabs& labs);
// Returns that name, or else the name for a new lab. Then it fails like readProjectFile().
Result<std::string> labNameOf(const std::string& project, const lab::SavedLabs& labs);

// What makes a lab match a definition.
struct Differences {
    // It contains only what differs. Settings that a file cannot have, and the listen address, are changed
    // only if the command line has set them.
    ensemble::LabChange change;
    int missingServers = 0, missingObservers = 0;
    // The differences that cannot be removed without deleting data.
    std::vector<Sentence> conflicts;
};

// Compares the files of the lab in `wanted.directory` with `wanted`. A lab that does not exist has no
// differences. Fails if the files cannot be read, or if the settings contradict each other.
Result<Differences> compareLab(const ensemble::LabOptions& wanted);

// What to do with the seed of a running lab.
enum class SeedState {
    Needed,     // The lab has no znodes.
    Incomplete, // An earlier import did not finish. Repeating it must not overwrite anything.
    Current,
    Changed // The seed has changed since it was imported.
};

// `recorded` is ProjectRecord::seed, and `digest` is the current seedDigest(). Fails if no leader responds.
Result<SeedState> seedStateOf(ensemble::Ensemble& lab, const std::string& recorded,
                              const std::string& digest);

} // namespace zk::project
