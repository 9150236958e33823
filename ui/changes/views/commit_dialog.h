// CommitDialog: the preview of pending changes that delete something: what goes, each znode by itself. Who
// has asked commits them once it is accepted.
#pragma once

#include "ui/changes/models/pending_changes.h"
#include "ui/changes/views/preview_dialog.h"

namespace viv {

class CommitDialog : public PreviewDialog {
    Q_OBJECT

  public:
    // `careful`: the name has to be typed first; of several znodes, how many go. Precondition: one at least
    // is deleted.
    CommitDialog(Session& session, const PendingChanges& pending, bool careful, QWidget* parent = nullptr);
};

} // namespace viv
