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
        QString source = {};         // For a copy or a move, the connection and the path that were read.
        bool sameConnection = false; // True if the source is on the connection that is written.
        QString warning = {};
        // Reads the source again when the plan is confirmed. `problem` is empty on success. If it is null,
        // the source is not checked.
        using Read = std::function<void(const Branch& branch, const QString& problem)>;
        std::function<void(QObject* receiver, const Read& done)> reread = {};
        std::vector<std::string> changed =
            {}; // If this plan replaces an outdated one, the paths that changed.
    };
    WriteDialog(Session& session, const Plan& plan, QWidget* parent = nullptr);

    // Those of the branch that stand at their targets now, as they were read.
    Images whole() const;

  Q_SIGNALS:
    // The source changed after the plan was shown. The dialog has closed, and the receiver shows a new plan.
    void sourceChanged(const zk::acts::Branch& branch, const std::vector<std::string>& paths);

  protected:
    void confirm() override;

  private:
    struct Work;
    WriteDialog(Session& session, const Plan& plan, std::shared_ptr<Work> work, QWidget* parent);
    static BulkAct actFor(Session& session, const Plan& plan, const std::shared_ptr<Work>& work);

    std::shared_ptr<Work> work_;
    QCheckBox* skipCheck_ = nullptr; // Null unless the source has changed before.
};

} // namespace viv
