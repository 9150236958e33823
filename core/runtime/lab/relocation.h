// A zoo.cfg contains absolute paths, so after a lab is copied or moved they still refer to its former
// directory. Relocation translates them, so that the lab uses only its own files. Its functions may block.
#pragma once

#include "config/config.h"
#include "storage/disk.h"

namespace zk::lab {

class Relocation {
  public:
    // Determines where the server in `serverDirectory` was when its zoo.cfg was written.
    Relocation(storage::Disk& disk, const std::string& serverDirectory);

    // Returns true if the zoo.cfg refers to another directory than the lab's.
    bool isNeeded() const { return !former_.empty(); }
    // Returns the file to read instead of `path`. A file that the user added, such as a key store, keeps its
    // path if it was not copied with the lab.
    std::string input(const std::string& path) const;
    // Translates all paths. Fails with Contradiction if the server would still share data with the original.
    Result<void> apply(config::ServerConfig& config) const;

  private:
    storage::Disk& disk_;
    std::string lab_, former_;
    std::string server_; // The last part of the server's directory, such as "/server1".
};

// Returns the text of a zoo.cfg with a first line that records the lab's directory, instead of any earlier
// record. It is a comment in the same file as the paths, so that they are always replaced together.
std::string withLabDirectory(std::string_view text, const std::string& lab);

// Changes each path of the configuration that is inside `from` to the same path inside `to`.
void rebasePaths(config::ServerConfig& config, const std::string& from, const std::string& to);

// Returns true if the paths are equal, or lead to the same existing directory.
bool isSameDirectory(const std::string& one, const std::string& other);
// Returns true if the file or directory is known to exist.
bool isKnownToExist(storage::Disk& disk, const std::string& path);

} // namespace zk::lab
