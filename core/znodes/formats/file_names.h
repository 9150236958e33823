// Decides which names a folder (folder.h) can exchange with a subtree. The functions do not access the disk,
// and may be called on any thread.
#pragma once

#include "base/result.h"

#include <filesystem>

namespace zk::formats {

// The file that holds the value of the znode that its folder represents.
inline constexpr std::string_view kFolderValueFile = "zknode.data";

// The start of the names of a download's own files: its lists (folder_lists.h) and substitute names.
inline constexpr std::string_view kReservedFilePrefix = ".vivarium-";
// Returns the name of the file for a znode whose own name cannot be used.
std::string substituteFileName(std::string_view name);

// Returns true if this is a valid name of one znode.
bool isZnodeName(std::string_view name);

// Returns true if a znode's file can have this name. `windows` adds the rules of that system.
bool isUsableFileName(std::string_view name,
                      bool windows = std::filesystem::path::preferred_separator != '/');

// Returns why a file with this name is neither uploaded nor deleted unless a download has listed it, or an
// empty message. This applies to hidden files, and to the leftovers of editors, merge tools and operating
// systems.
Sentence reasonToIgnore(std::string_view name);

// Returns true if the name has an accent or a syllable in the decomposed form that macOS programs write.
bool isDecomposed(std::string_view name);

} // namespace zk::formats
