// CommitDialog: the preview of pending changes. It lists the znodes that will be deleted, or if there are
// none, those that will be written. The caller commits the changes once the dialog is accepted.
#pragma once

#include "ui/changes/models/pending_changes.h"
#include "ui/changes/views/preview_dialog.h"

namespace viv {

class CommitDialog : public PreviewDialog {
    Q_OBJECT

  public:
    // `careful`: the name has to be typed first; of several znodes, how many go. At least one change
    // must be pending.
    CommitDialog(Session& session, const PendingChanges& pending, bool careful, QWidget* parent = nullptr);
};

} // namespace viv
