// The registry of this user's running labs, through which a lab can be found even after its directory has
// been deleted or moved. Each entry is a locked directory with a copy of the lab's ensemble.json:
//
//     USER_FOLDER/running-labs/v1-ID/ensemble.json
//
// "v1" is the version of the format, and entries of other versions are ignored. An entry whose lock is free
// was left by a killed process, and is deleted when the labs are next listed. The functions may block.
#pragma once

#include "lab/pass.h"

#include <memory>
#include <vector>

namespace zk::lab {

// Registers a lab for the lifetime of this object. If the entry cannot be written, the lab is not listed.
class Registration {
  public:
    explicit Registration(const Pass& pass);
    ~Registration();
    Registration(const Registration&) = delete;
    Registration& operator=(const Registration&) = delete;

  private:
    const std::string entry_;
    std::unique_ptr<storage::DirectoryLock> lock_;
};

// Returns the running labs, sorted by the directory in which each was started.
std::vector<Pass> runningLabs();

// Returns false if the directory is no longer the one that the lab with this pass has locked, because it was
// deleted, moved or replaced.
bool ownsDirectory(const Pass& pass);

} // namespace zk::lab
