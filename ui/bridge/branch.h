// BranchReader: reads a branch (acts/branch.h) on the dialer's thread and hands it to the GUI thread.
#pragma once

#include "acts/branch.h"
#include "ui/bridge/subtree.h"

namespace viv {

// What is not among its znodes, and why; empty: all are.
QString leftOutText(const Branch& branch);

class BranchReader : public QObject {
    Q_OBJECT

  public:
    static constexpr std::size_t kZnodesAtMost = 500'000;
    static constexpr std::int64_t kBytesAtMost = 256 * 1024 * 1024; // of the values

    // Begins at once.
    BranchReader(Session& session, std::vector<std::string> roots, QObject* parent = nullptr);

    std::size_t read() const { return walk_->done(); }
    void cancel() { walk_->cancel(); }

  Q_SIGNALS:
    void progressed();
    // Once: it is whole, or there is a problem and nothing of it.
    void finished(const viv::Branch& branch, const QString& problem);

  private:
    void look();
    void end(const QString& problem);

    Subtree* walk_;
    std::shared_ptr<BranchRead> read_ =
        std::make_shared<BranchRead>(); // the dialer's thread's, until it rests
    bool ended_ = false;
};

} // namespace viv
