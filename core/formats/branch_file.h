// The export format of a subtree. Version 1 has two forms: text lines, which suit diff tools, and JSON. Both
// can hold any bytes. The manual page moving.md has the grammar. The functions keep no state and may
// be called on any thread.
#pragma once

#include "acts/branch.h"

#include <string>
#include <string_view>

namespace zk::formats {

inline constexpr int kBranchFileVersion = 1;
// The largest export file that is read, in bytes.
inline constexpr std::uint64_t kBranchFileLimit = std::uint64_t{1} << 30;

// Returns the contents of an export file with these znodes, in the text form or as JSON.
std::string branchAsLines(const acts::Images& znodes);
std::string branchAsJson(const acts::Images& znodes);

// The result of reading an export file.
struct BranchFile {
    acts::Branch branch;
    Sentence problem;      // Says what is wrong and where. If it is set, the subtree is empty.
    Sentence warning = {}; // Describes the first thing that is valid, but probably a mistake.
};
// Parses the contents of an export file in either form.
BranchFile readBranchFile(std::string_view text);
// Reads an export file from the disk, in any encoding that readTextFile() accepts. The problem names the
// file. This function blocks.
BranchFile openBranchFile(const std::string& file);

} // namespace zk::formats
