// SubtreeExpansion expands a subtree in the tree's view, level by level. It reads each znode's stat first, so
// that it never lists more children than its limit allows. Deleting it cancels it. GUI thread only.
#pragma once

#include "jute/client_records.h"

#include <QObject>
#include <QTimer>

#include <atomic>
#include <map>
#include <memory>
#include <string>
#include <vector>

class QTreeView;

namespace viv {

class Session;
class TreeModel;

class SubtreeExpansion : public QObject {
    Q_OBJECT

  public:
    static constexpr int kMaxZnodes = 1000; // The limit on the rows that are shown below the root.

    // Starts at once. `session`, `model` and `view` must outlive the object.
    SubtreeExpansion(Session& session, TreeModel& model, QTreeView& view, const std::string& root,
                     QObject* parent);
    ~SubtreeExpansion() override;

  Q_SIGNALS:
    // `overLimit` znodes were not expanded because of the limit, and `unreadable` ones because of an error.
    void ended(int overLimit, int unreadable);

  private:
    using Stats = std::map<std::size_t, zk::jute::Stat>; // The key is an index in `level_`.

    void readLevel();
    void expandLevel(const Stats& stats);
    void descend();

    Session& session_;
    TreeModel& model_;
    QTreeView& view_;
    const std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
    std::vector<std::string> level_; // The znodes that are being read or expanded.
    QTimer poll_;
    int remaining_ = kMaxZnodes, overLimit_ = 0, unreadable_ = 0;
};

} // namespace viv
