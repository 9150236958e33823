// Rollback undoes what opening a lab has saved, so that a lab that fails to start leaves its directory as it
// was. It never deletes a file that existed before. Use each object on one thread; its functions may block.
#pragma once

#include "lab/files.h"
#include "lab/layout.h"

#include <memory>
#include <string>
#include <vector>

namespace zk::lab {

class Rollback {
  public:
    // Records the state of the directory, which the caller has locked and is about to open with `options`.
    // `top` is Remove if the caller has created the directory.
    Rollback(storage::Disk& disk, std::string directory, const ensemble::LabOptions& options,
             TopDirectory top);

    // Deletes a new lab, or restores the ports and settings that the options have changed in an existing
    // one. The servers must be stopped. `lock` is the lock of the directory.
    Result<void> apply(storage::Disk& disk, std::unique_ptr<storage::DirectoryLock> lock) const;

  private:
    std::string directory_;
    TopDirectory top_;
    bool isNew_ = false;           // True if the directory had none of a lab's files.
    std::vector<Server> previous_; // It is empty unless the options change an existing lab.
};

} // namespace zk::lab
