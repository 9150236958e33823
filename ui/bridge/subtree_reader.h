// SubtreeReader reads subtrees (acts/subtree_contents.h) on the session's I/O thread (the dialer's thread)
// and delivers them to the GUI thread.
#pragma once

#include "acts/subtree_contents.h"
#include "ui/bridge/subtree.h"

namespace viv {

// Describes which znodes were skipped, and why. Returns an empty string if none were.
QString skippedZnodesText(const SubtreeContents& branch);

class SubtreeReader : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kMaxZnodes = 500'000;
    static constexpr std::int64_t kMaxBytes = 256 * 1024 * 1024; // The total size of the values.

    // Starts reading immediately. If `valuesOnly` is true, no ACL is read.
    SubtreeReader(Session& session, std::vector<std::string> roots, QObject* parent = nullptr,
                  bool valuesOnly = false);

    // Returns a sentence about the progress of counting or reading the znodes.
    QString progressText() const;
    void cancel() { walk_->cancel(); }
    // Moves the result out of the reader. The only receiver of finished() may call this to avoid a copy.
    SubtreeContents take() { return std::move(branch_); }

  Q_SIGNALS:
    void progressed();
    // Emitted once. If `problem` is not empty, the branch is empty.
    void finished(const viv::SubtreeContents& branch, const QString& problem);

  private:
    void pollProgress();
    void end(const QString& problem);

    Subtree* walk_;
    std::shared_ptr<SubtreeReading> read_ =
        std::make_shared<SubtreeReading>(); // Owned by the dialer's thread until the read ends.
    SubtreeContents branch_;
    bool ended_ = false;
};

} // namespace viv
