// The record that links a lab to the project that defines it. It is the file viv-project in the lab's
// directory, and has three parts that are separated by line feeds: "vivarium project 1", the seed's digest,
// and the project's directory. The functions may block.
#pragma once

#include "base/result.h"

#include <string>

namespace zk::ensemble {

inline constexpr const char* kProjectRecordName = "viv-project";

struct ProjectRecord {
    std::string project; // The canonical path of the directory that contains vivarium.yaml.
    std::string seed;    // The digest of the imported seed. It is empty until an import has finished.
};

// Returns an empty record if the lab has none, or if it cannot be read.
ProjectRecord readProjectRecord(const std::string& labDirectory);
Result<void> writeProjectRecord(const std::string& labDirectory, const ProjectRecord& record);
// Call this before wiping a lab. Clients may create znodes at once afterwards, so the tree cannot show that
// the seed is missing. It does nothing if the directory is empty, or if the lab has no imported seed.
Result<void> forgetSeed(const std::string& labDirectory);

} // namespace zk::ensemble
