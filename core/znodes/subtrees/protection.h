// Summarises the ACLs of znodes, for warnings before a write or an export. The functions may be called on
// any thread, except for findExposedFiles().
#pragma once

#include "acts/image.h"

namespace zk::subtrees {

// Protection counts znodes by the contents of their ACLs.
struct Protection {
    std::size_t restricted = 0;  // The ACL is not world:anyone:cdrwa.
    std::size_t unreadable = 0;  // The ACL does not let world:anyone read the value.
    std::size_t withDigests = 0; // The ACL contains a password hash.
};
// Counts the znodes with a restricted ACL. Skips images for which isAbsent() is true.
Protection protectionOf(const acts::Images& images);

// A file that other users can read, and the znode whose value is written to it.
struct SharedFile {
    std::string file, znode;
};
// Reads the ACLs of the znodes, and calls back with the files whose znodes are not known to be readable by
// everyone. Call it on the client's thread.
void findExposedFiles(client::Client& client, std::vector<SharedFile> files,
                      std::function<void(std::vector<SharedFile>)> done);
// Returns the warning for a replaced file that contains protected data, and that other users can read.
Sentence exposedFileWarning(const std::string& file);

} // namespace zk::subtrees
