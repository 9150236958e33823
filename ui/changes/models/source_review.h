// A SourceReview reads subtrees from a source and writes them at the roots of its request. When the user
// confirms the plan, it reads the source again, and shows a new plan instead of writing outdated values.
// The values are in memory only once, except during that check. GUI thread only.
#pragma once

#include "plan/sources.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/changes/models/review_requests.h"

#include <unordered_set>

namespace viv {

class SourceReview : public Review {
  public:
    using Review::Review;

    std::vector<Option> options() override;
    // Warns if a source without ACLs has secrets that everyone could read at the destination.
    QString warning() const override;

  protected:
    // Reads the source, with attempt() as the receiver.
    virtual void readSource(const OnSubtreesRead& done) = 0;
    // Continues with the source. An override must lead to this function, or to setStage().
    virtual void planFor(SubtreeContents contents, const QString& status);
    // Completes the request before it is planned.
    virtual void prepare(plan::WriteRequest& write) = 0;

    void produce() override;
    void confirm() override;

    // Returns the states in which the source's znodes were read.
    const std::shared_ptr<const plan::SourceStates>& originals() const { return originals_; }

  private:
    void planWrite(plan::WriteRequest write, const QString& status);
    void compareSource(SubtreeContents now);

    enum class Check { Required, Optional, Skipped };
    Check check_ = Check::Required;
    std::shared_ptr<const plan::SourceStates> originals_;
    // The destinations of the values that seem to contain a secret, and have no ACL.
    std::unordered_set<std::string> secrets_;
};

// Copies subtrees from a connection, which may be the one that is written.
class CopyReview : public SourceReview {
  public:
    // `targets` maps each root at the source to its destination.
    CopyReview(Session& from, Session& to, std::map<std::string, std::string> targets,
               Kind kind = Kind::Copy);

    // Adds a field in which the user can change the destination. Call it before the review is displayed.
    void offerDestinationField();

    std::vector<Option> options() override;
    std::vector<Field> fields() override;
    QStringList notes() const override;
    const std::vector<std::string>& sourceRoots() const { return sourceRoots_; }

  protected:
    Needs needs() const override { return {{origin(), Need::Read}, {session(), Need::Write}}; }
    // Returns why the roots of the source cannot be written at these valid paths, or an empty string.
    virtual QString destinationProblem(const std::vector<std::string>& /*roots*/) const { return {}; }

    void produce() override;
    void readSource(const OnSubtreesRead& done) override;
    void prepare(plan::WriteRequest& write) override;

    // Returns the source's session, or null if it has been closed.
    Session* origin() const { return origin_; }

  private:
    const QPointer<Session> origin_;
    std::vector<std::string> sourceRoots_;
    std::optional<std::string> destination_; // The common parent of the roots, as the user has typed it.
    std::vector<std::string> proposedRoots_;
    enum class Acls { Visible, PartlyHidden, Ignored };
    Acls acls_ = Acls::Visible;
};

// Returns a subset of `candidates` that includes each one that is among the `paths` or is an ancestor of one.
// It is empty if the two lists are in separate subtrees. `paths` must not be empty.
PathSet possibleAncestorsOf(const std::vector<std::string>& paths,
                            const std::vector<std::string>& candidates);

} // namespace viv
