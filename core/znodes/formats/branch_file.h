// The export format of a subtree. Version 1 has two forms: text lines, which suit diff tools, and JSON. Both
// can hold any bytes. The export files of zkui and ZooNavigator can be read too. The manual page formats.md
// describes all formats. The functions keep no state and may be called on any thread.
#pragma once

#include "acts/branch.h"

#include <string>
#include <string_view>

namespace zk::formats {

inline constexpr int kBranchFileVersion = 1;
// The largest export file that is read, in bytes.
inline constexpr std::uint64_t kBranchFileLimit = std::uint64_t{1} << 30;
// The limits of a file from zkui or ZooNavigator: its number of znodes, and the number of names in a path.
inline constexpr std::size_t kMaxImportZnodes = 500'000, kMaxImportDepth = 100;

// Returns the contents of an export file with these znodes, in the text form or as JSON.
std::string branchAsLines(const acts::Images& znodes);
std::string branchAsJson(const acts::Images& znodes);

struct BranchFile {
    // The znodes of a zkui file have an empty ACL, which means "not specified". Writing such a znode keeps
    // the existing ACL, or creates the znode with the open ACL. A comparison ignores it.
    acts::Branch branch;
    Sentence problem;      // Says what is wrong and where. If it is set, the subtree is empty.
    Sentence warning = {}; // Describes what is skipped, or is valid but probably a mistake.
};
// Parses the contents of an export file, whose format it detects. The contents are UTF-8 text, or a gzip
// stream of at most kUnpackedAtMost bytes of text.
BranchFile readBranchFile(std::string_view text);
// Reads an export file from the disk, in any encoding that TextDecoder accepts, or compressed with gzip. The
// problem names the file. This function blocks.
BranchFile openBranchFile(const std::string& file);

} // namespace zk::formats
