// Reviews the shell's import of a folder. It keeps the changes that were made on the server since the folder
// was downloaded, and updates the folder's record (known_folders.h). GUI thread only.
#pragma once

#include "shell/write_command.h"
#include "ui/changes/models/review.h"

namespace viv {

class FolderImportReview : public Review {
  public:
    // `request` plans `write`, whose source is a folder.
    FolderImportReview(Session& session, ReviewRequest request, const zk::shell::WriteCommand& write);

  protected:
    void produce() override;

  private:
    const zk::shell::Command command_;
    const QString folder_;
};

} // namespace viv
