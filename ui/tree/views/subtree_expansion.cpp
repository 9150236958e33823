#include "ui/tree/views/subtree_expansion.h"

#include "subtrees/walk.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/session.h"
#include "ui/tree/models/tree_model.h"

#include <QTreeView>

#include <algorithm>
#include <utility>

namespace viv {

SubtreeExpansion::SubtreeExpansion(Session& session, TreeModel& model, QTreeView& view,
                                   const std::string& root, QObject* parent)
    : QObject(parent), session_(session), model_(model), view_(view), level_{root} {
    constexpr int kPollMs = 20;
    poll_.setInterval(kPollMs);
    connect(&poll_, &QTimer::timeout, this, &SubtreeExpansion::descend);
    readLevel();
}

SubtreeExpansion::~SubtreeExpansion() {
    *stopped_ = true;
}

void SubtreeExpansion::readLevel() {
    const auto deliver = guarded(this, [this](const Stats& stats) { expandLevel(stats); });
    session_.use([paths = level_, deliver, stopped = stopped_](zk::client::Client& client) {
        const auto stats = std::make_shared<Stats>();
        const auto read = [stats](std::size_t index, const zk::Result<zk::client::Data>& znode) {
            if (znode) stats->emplace(index, znode->stat);
        };
        zk::subtrees::readZnodes(client, paths,
                                 {.stopped = [stopped] { return stopped->load(); },
                                  .read = read,
                                  .ended = [stats, deliver] { deliver(std::move(*stats)); }});
    });
}

void SubtreeExpansion::expandLevel(const Stats& stats) {
    const std::vector<std::string> paths = std::exchange(level_, {});
    unreadable_ += int(paths.size() - stats.size());

    for (const auto& [index, stat] : stats) {
        if (stat.numChildren == 0) continue;
        if (stat.numChildren > remaining_) {
            ++overLimit_;
            continue;
        }

        remaining_ -= stat.numChildren;
        model_.takeStat(paths[index], stat);
        const QModelIndex row = model_.indexOf(paths[index]);
        model_.fetchMore(row);
        view_.expand(row);
        level_.push_back(paths[index]);
    }
    poll_.start();
}

// Continues with the children, once the model has listed them all.
void SubtreeExpansion::descend() {
    const auto isLoading = [this](const std::string& path) {
        return model_.indexOf(path).data(TreeModel::LoadingRole).toBool();
    };
    if (std::ranges::any_of(level_, isLoading)) return;
    poll_.stop();

    for (const std::string& path : std::exchange(level_, {})) {
        const QModelIndex parent = model_.indexOf(path);
        if (!model_.isListed(path)) ++unreadable_;
        for (int row = 0; parent.isValid() && row < model_.rowCount(parent); ++row)
            level_.push_back(model_.pathOf(model_.index(row, 0, parent)));
    }

    if (level_.empty())
        Q_EMIT ended(overLimit_, unreadable_);
    else
        readLevel();
}

} // namespace viv
