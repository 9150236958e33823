// How users name a lab: a saved lab by its name, and any other by its directory. The option --lab accepts
// both. The functions may be called on any thread, and those that take a directory may block.
#pragma once

#include "base/result.h"

#include <string>
#include <string_view>

namespace zk::local {

// Returns true if the word is a directory: it contains a slash or starts with a dot, which no name does.
bool isLabDirectoryWord(std::string_view word);

// In the following functions, an empty directory means that of the default lab.

// Returns the name of the saved lab in this directory, or else the directory's absolute path.
std::string labWord(const std::string& directory);
// Returns true if the directory has the servers of a lab, even if their files cannot be read.
bool hasLabFiles(const std::string& directory);
// Returns the error for a lab that no process runs. Its code is storage::Errc::Missing, and its message
// distinguishes a stopped lab from one that does not exist.
Error notRunningError(const std::string& directory);

} // namespace zk::local
