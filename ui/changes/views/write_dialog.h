// WriteDialog: the plan of writing a branch to a server, for a copy, a move or an import: what is made, what
// stands there already and how it differs. Then it writes that, and the journal has what undoing it takes.
#pragma once

#include "ui/bridge/branch.h"
#include "ui/changes/views/preview_dialog.h"

namespace viv {

class WriteDialog : public PreviewDialog {
    Q_OBJECT

  public:
    enum class Why { Copy, Move, Import };
    // What is written where; of a move the rest is up to who has asked, once it is over: see whole().
    struct Plan {
        Why why;
        Branch branch;
        std::vector<std::string> targets;                         // of its roots
        bool careful = false;                                     // the name has to be typed first
        std::function<bool(const std::string& path)> exists = {}; // as far as is known, there
    };
    WriteDialog(Session& session, const Plan& plan, QWidget* parent = nullptr);

    // Those of the branch that stand at their targets now, as they were read.
    Images whole() const;

  private:
    struct Work;
    WriteDialog(Session& session, const Plan& plan, std::shared_ptr<Work> work, QWidget* parent);
    static BulkAct actFor(Session& session, const Plan& plan, const std::shared_ptr<Work>& work);

    std::shared_ptr<Work> work_;
};

} // namespace viv
