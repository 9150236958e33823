// The lists that a download leaves in a folder (folder.h). The first line of each is its header, and each
// further line is an entry. The functions block, and may be called on any thread.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <map>
#include <vector>

namespace zk::formats {

// This file lists the relative paths of the znodes below its folder that a download has skipped.
inline constexpr std::string_view kOmissionsFile = ".vivarium-omitted",
                                  kOmissionsHeader = "vivarium-omitted 1";
// This file lists the entries of its folder that are znodes although an upload would ignore their names. A
// line is the name of the file. If the znode has another name, a slash and that name follow.
inline constexpr std::string_view kNamesFile = ".vivarium-names", kNamesHeader = "vivarium-names 1";
// This file lists the protected znodes of its folder (folder_acls.h). A line is a name and the entries of its
// ACL, separated by spaces.
inline constexpr std::string_view kAclsFile = ".vivarium-acls", kAclsHeader = "vivarium-acls 1";

// Returns true if this is the name of one of these lists.
inline bool isFolderList(std::string_view name) {
    return name == kOmissionsFile || name == kNamesFile || name == kAclsFile;
}

// Returns the entries of a list, or none if the file does not exist. Fails if it has another header.
Result<std::vector<std::string>> readFolderList(const std::filesystem::path& file, std::string_view header);
// Returns the error for a list that is invalid.
Error damagedListError(const std::filesystem::path& file);

// Maps the name of a file or subfolder to the name of its znode.
using ListedNames = std::map<std::string, std::string, std::less<>>;
// Reads the folder's kNamesFile. Fails if it has an entry that no download could have written.
Result<ListedNames> readListedNames(const std::filesystem::path& folder);
// Returns the lines of a kNamesFile that follow its header.
std::string listedNamesText(const ListedNames& names);

} // namespace zk::formats
