// An UndoMoveReview restores the source of a move, and then reverts its destination. Its rows are those of
// the source. A copy is reverted only if its source exists afterwards. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

namespace viv {

class UndoMoveReview : public Review {
  public:
    // Both changes must exist and have their previous states. They may belong to one session.
    UndoMoveReview(const RecordedChange& removal, const RecordedChange& copy);

    Session* secondSession() const override { return copy_.session; }
    QStringList notes() const override;
    QString warning() const override;
    std::size_t count() const override;
    bool canApply() const override { return reversal_ && Review::canApply(); }
    bool needsCare() const override;
    // If the undo has moved the znode at this path of session() back within that session, returns its path
    // now. Otherwise returns an empty string.
    std::string restoredPathOf(const std::string& path) const;

  protected:
    // If the copy's connection is locked, the copy stays.
    Needs needs() const override { return {{session(), Need::Write}, {copy_.session, Need::Read}}; }
    void produce() override;
    void confirm() override;
    void conclude(const RunResult& result) override;

  private:
    // Reverting the copy moves each element of `reverted` to the same element of `restored`.
    struct MovedRoots {
        MovedRoots(const zk::undo::Change& removal, const zk::undo::Change& copy);
        std::vector<std::string> reverted, restored;
    };

    void planReversal(const PathSet& onlyCopies);
    bool adoptCountersOf(const plan::Plan& reversal);
    void keepOnlyCopies(const PathSet& paths);
    void checkSource(const std::function<void(const PathSet& onlyCopies)>& then);
    bool restoresEverything() const;
    bool revertsCopy() const;
    void revertCopy();
    void concludeReversal(const RunResult& result);

    const RecordedChange removal_, copy_;
    const QString destination_;            // Names the connection and the path of the copy.
    std::shared_ptr<plan::Plan> reversal_; // The plan that reverts the copy.
    PathSet onlyCopies_;                   // These copies stay, because their sources no longer exist.
    int lastIdBeforeRun_ = 0;
    bool hasAdoptedCounters_ = false; // True if the current attempt was started for that reason.
    bool hasRevertedCopy_ = false;
    std::shared_ptr<const MovedRoots> roots_; // It is set together with `reversal_`.
};

} // namespace viv
