#include "ui/shell/models/folder_import_review.h"

#include "shell/server_changes.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"

namespace viv {

FolderImportReview::FolderImportReview(Session& session, ReviewRequest request,
                                       const zk::shell::WriteCommand& write)
    : Review(session, std::move(request)), command_(write.command), folder_(fromUtf8(write.folder)) {
    KnownFolders::of(session).recordUploads(editRequest(), folder_, zk::shell::recordAfterImport);
}

void FolderImportReview::produce() {
    const auto loaded = [this](KnownFolders::Record record) {
        editRequest().adjust = [command = command_, agreed = std::move(record)](plan::Plan& made) {
            zk::shell::selectRows(command, made);
            zk::shell::keepServerChanges(command, made, agreed);
        };
        Review::produce();
    };
    KnownFolders::of(*session()).load(folder_, request().roots.front(), attempt(), loaded);
}

} // namespace viv
