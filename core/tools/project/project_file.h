// Finds and reads a project's vivarium.yaml. The file comes from a repository, so it is untrusted: the reader
// accepts only the listed keys and settings, and only paths that resolve inside the project. The functions
// may block.
#pragma once

#include "project/definition.h"

namespace zk::project {

inline constexpr const char* kProjectFile = "vivarium.yaml";
inline constexpr int kFormatVersion = 1;
inline constexpr std::size_t kMaxFileBytes = 65536;
inline constexpr std::size_t kMaxNameLength = 40;

// Returns the canonical path of the nearest directory that contains the file, from `start` upwards. It
// ignores directories that all users share, such as /tmp, because another user could have put the file there.
std::optional<std::string> findProject(const std::string& start = ".");
// Returns true for such a shared directory.
bool isSharedDirectory(const std::filesystem::path& directory);

// Returns true if the name consists of letters, digits, ".", "_" and "-", and starts with a letter or a
// digit. It may have up to kMaxNameLength characters. All visible characters outside ASCII count as letters.
bool isValidName(std::string_view name);

// Reads the file in a directory that findProject() has returned. The paths of the imports become absolute.
// The error has a line of the form "FILE:LINE: message" for each mistake.
Result<Definition> readProjectFile(const std::string& directory);

} // namespace zk::project
