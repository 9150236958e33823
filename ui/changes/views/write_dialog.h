// WriteDialog previews a copy, move, import or restore: which znodes will be created, and how the existing
// ones differ. After confirmation it writes them, and records the change in the journal for undo.
#pragma once

#include "ui/bridge/subtree_reader.h"
#include "ui/changes/views/preview_dialog.h"

namespace viv {

class WriteDialog : public PreviewDialog {
    Q_OBJECT

  public:
    enum class Kind { Copy, Move, Import, Restore };
    // Describes the znodes to write. For a move, the caller deletes the source afterwards; see
    // copiedZnodes().
    struct Plan {
        Kind kind;
        SubtreeContents branch;
        std::vector<std::string> targets; // The destination path for each root of `branch`.
        bool requiresTypedName = false;   // If true, the user must type the name to confirm.
        // Returns true if the destination is known to have a znode at `path`.
        std::function<bool(const std::string& path)> exists = {};
        QString source = {};         // For a copy or a move, the connection and the path that were read.
        bool sameConnection = false; // True if the source is on the connection that is written.
        QString warning = {};
        // `reread` reads the source again when the plan is confirmed, and passes an empty `problem` on
        // success. If `reread` is null, the source is not checked for changes.
        using Read = std::function<void(const SubtreeContents& branch, const QString& problem)>;
        std::function<void(QObject* receiver, const Read& done)> reread = {};
        std::vector<std::string> changed =
            {};                  // If this plan replaces an outdated one, the paths that changed.
        bool overwrites = false; // If true, the option to overwrite existing znodes is selected initially.
        // For a copy from a comparison, this holds the destination's versions that the user reviewed. Znodes
        // that changed since are skipped. Existing ones keep their ACLs unless the user selects an option.
        std::shared_ptr<const Revisions> reviewed = {};
        QPointer<Session> movesFrom = {}; // For a move, the session on which the source will be deleted.
        // If set, this is called in the background before `reread`, which is skipped if it returns true.
        std::function<bool()> isSourceUnchanged = {};
    };
    // Move the plan into the dialog, so that its values are in memory only once.
    WriteDialog(Session& session, Plan plan, QWidget* parent = nullptr);

    // Returns the source znodes, as they were read, that now have an identical copy at the destination. They
    // include their values only for a move.
    Images copiedZnodes() const;

  Q_SIGNALS:
    // Emitted after the dialog has closed because the source changed. The receiver shows a new plan.
    void sourceChanged(const zk::acts::SubtreeContents& branch, const std::vector<std::string>& paths);

  protected:
    void confirm() override;

  private:
    struct Work;
    WriteDialog(Session& session, const Plan& plan, std::shared_ptr<Work> work, QWidget* parent);
    void rereadSource();
    void offerToReplaceAcls();
    void forecastSourceDeletion(const Plan& plan);
    static BulkAct actFor(Session& session, const Plan& plan, const std::shared_ptr<Work>& work);

    std::shared_ptr<Work> work_;
    QCheckBox* skipCheck_ = nullptr; // Null unless this plan replaces one whose source changed.
};

} // namespace viv
