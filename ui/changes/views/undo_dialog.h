// UndoDialog: the preview of undoing a change of several znodes: a deletion, whose znodes are put back
// parents first; ACLs, which are given back; or a branch that was written. What exists again, or was changed
// since, stays as it is, and is said.
#pragma once

#include "ui/changes/models/journal.h"
#include "ui/changes/views/preview_dialog.h"

namespace viv {

class UndoDialog : public PreviewDialog {
    Q_OBJECT

  public:
    // `change`: of the session's journal; Delete, Acl or Write. `careful`: what deletes wants the name typed.
    UndoDialog(Session& session, int id, const Journal::Bulk& change, QWidget* parent = nullptr,
               bool careful = false);
};

} // namespace viv
