// DeleteDialog: the preview of a delete: of one znode with everything below it, or of those that are marked.
// What goes is kept, where it fits and where it is wanted, and stands in the journal to be put back.
#pragma once

#include "ui/changes/views/preview_dialog.h"

namespace viv {

class DeleteDialog : public PreviewDialog {
    Q_OBJECT

  public:
    enum class Asks { Once, ForTheName }; // ForTheName: it has to be typed first; of several, their number
    // `undoes`: the change in the journal that is undone by it; 0: none.
    DeleteDialog(Session& session, const std::vector<std::string>& paths, Asks asks,
                 QWidget* parent = nullptr, int undoes = 0);
    DeleteDialog(Session& session, const std::string& path, Asks asks, QWidget* parent = nullptr)
        : DeleteDialog(session, std::vector<std::string>{path}, asks, parent) {}
    // Deletes exactly these znodes, which must be in tree order, and each only if it still has the czxid and
    // the version of its image. A znode that has any other child is not deleted.
    DeleteDialog(Session& session, Asks asks, const std::shared_ptr<const Images>& znodes, QWidget* parent);
};

// Returns the shell commands that delete these znodes, children first, each in the version of its image.
QString exactDeletionScript(const Images& znodes);

} // namespace viv
