// SourceDeletion is the second half of a move. It deletes the source znodes that were copied and have not
// changed since, records the deletion in the undo journal, and lists the znodes that remain. The object is
// owned by the session, and deletes itself when it is done. GUI thread only.
#pragma once

#include "acts/source_changes.h"
#include "ui/changes/models/journal.h"

namespace viv {

class SourceDeletion : public QObject {
    Q_OBJECT

  public:
    // Starts at once. `operation` must be a DeleteSource. `copied` holds the source znodes as they were read.
    SourceDeletion(Session& session, Operation operation, Images copied);

    // Returns the object that reports the deletion's progress and can cancel it.
    Subtree& subtree() { return *subtree_; }

  Q_SIGNALS:
    void progressed();
    // Emitted once. `problem` is empty unless the source could not be listed again.
    void finished(const zk::acts::Remainder& remainder, const QString& problem);

  private:
    void advance();

    Session& session_;
    const Operation operation_;
    const std::shared_ptr<const Images> copied_;
    const std::shared_ptr<Kept> kept_ = std::make_shared<Kept>();
    Subtree* subtree_;
    Journal::Log log_;
};

} // namespace viv
