// A MoveReview is a copy that then deletes its source by the rules of plan/move.h, and lists what remains.
// GUI thread only.
#pragma once

#include "plan/move.h"
#include "ui/changes/models/source_review.h"

namespace viv {

class MoveReview : public CopyReview {
  public:
    MoveReview(Session& from, Session& to, std::map<std::string, std::string> targets);

    // Initially selects only the rows with these paths at the destination, and overwrites a value only if its
    // znode is in the expected state. Call it before start().
    // The `written` znodes are not created again; see undo::deselectRecreations().
    void limitTo(plan::Expectations destinations, PathSet written);

    // Returns true if the latest attempt has deleted znodes of the source, and none had to be written.
    bool hasOnlyDeleted() const { return hasOnlyDeleted_; }

    Session* secondSession() const override { return origin(); }
    QStringList notes() const override;
    QString warning() const override;
    std::size_t count() const override { return Review::count() + plan().summary.identical; }
    bool canApply() const override;
    bool needsCare() const override;
    Undoability undoability() const override;
    std::size_t displacedChanges() const override;

  protected:
    Needs needs() const override { return {{session(), Need::Write}, {origin(), Need::Write}}; }
    QString destinationProblem(const std::vector<std::string>& roots) const override;
    void prepare(plan::WriteRequest& write) override;
    void confirm() override;
    void conclude(const RunResult& result) override;

  private:
    void describeCopy();
    std::size_t undoBytesAtSource() const;
    std::string recordCopiesAs(zk::undo::Origin::Kind kind);
    void listRemainder(const RunResult& copy, const RunResult& deletion);
    void reportRemainder(const RunResult& copy, const RunResult& deletion, const plan::Remainder& remainder);

    // This is planned during the review, so its log can start before that of the copy is deleted.
    std::shared_ptr<plan::Plan> deletion_;
    // The ids that the copies of all attempts have in the history. A run can outlive the review.
    const std::shared_ptr<std::vector<int>> copies_ = std::make_shared<std::vector<int>>();
    bool hasDeleted_ = false; // True if any attempt may have deleted a znode of the source.
    bool hasOnlyDeleted_ = false;
};

} // namespace viv
