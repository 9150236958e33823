// BranchReader reads subtrees (acts/branch.h) on the session's I/O thread (the dialer's thread) and delivers
// them to the GUI thread.
#pragma once

#include "acts/branch.h"
#include "ui/bridge/subtree.h"

namespace viv {

// Describes which znodes were skipped, and why. Returns an empty string if none were.
QString leftOutText(const Branch& branch);

class BranchReader : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kZnodesAtMost = 500'000;
    static constexpr std::int64_t kBytesAtMost = 256 * 1024 * 1024; // The total size of the values.

    // Starts reading immediately.
    BranchReader(Session& session, std::vector<std::string> roots, QObject* parent = nullptr);

    std::size_t read() const { return walk_->done(); }
    void cancel() { walk_->cancel(); }

  Q_SIGNALS:
    void progressed();
    // Emitted once. If `problem` is not empty, the branch is empty.
    void finished(const viv::Branch& branch, const QString& problem);

  private:
    void look();
    void end(const QString& problem);

    Subtree* walk_;
    std::shared_ptr<BranchRead> read_ =
        std::make_shared<BranchRead>(); // Owned by the dialer's thread until the read ends.
    bool ended_ = false;
};

} // namespace viv
