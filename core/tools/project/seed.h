// The seed of a lab: the export files and folders that are imported into it. The functions may block.
#pragma once

#include "base/result.h"

#include <filesystem>
#include <string>
#include <vector>

namespace zk::project {

struct Import {
    std::string label; // The name in messages, such as "--import seed=/app".
    std::string path;
    std::string znode; // The destination. If it is empty, the shell's `import` chooses it.
};

// Splits PATH or PATH=/ZNODE, unless the whole text names a file. The result's path is as it was written.
// `base` is the directory of a relative path, and is empty for the working directory.
Import splitImport(const std::string& text, const std::filesystem::path& base = {});

// Returns true if `path` is `directory` or is below it, after all symbolic links have been resolved.
// `directory` must be canonical.
bool isInside(const std::filesystem::path& path, const std::filesystem::path& directory);

// Fails unless the path is a regular file or a folder inside the project, and contains no link that leads out
// of the project. `project` must be canonical.
Result<void> checkSeedPath(const std::filesystem::path& path, const std::filesystem::path& project);

// Returns a text that changes with the imports' destinations and files. Hidden files are ignored, as in an
// import. The paths must have passed checkSeedPath(). Fails if a file cannot be read.
Result<std::string> seedDigest(const std::vector<Import>& imports);

} // namespace zk::project
