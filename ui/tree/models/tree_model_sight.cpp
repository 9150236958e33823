// What is kept up of the rows in sight: details, asked for many at once and given up when a row has gone out
// of sight, and watches.
#include "acts/znode_kind.h"
#include "ui/bridge/text.h"
#include "ui/tree/models/tree_model.h"

namespace viv {

namespace {
constexpr std::size_t kDetailsKept = 4000;

// What a row shows of them is the same.
bool sameDetails(const zk::jute::Stat& a, const zk::jute::Stat& b) {
    return a.mzxid == b.mzxid && a.pzxid == b.pzxid && a.czxid == b.czxid && a.numChildren == b.numChildren &&
           a.dataLength == b.dataLength;
}
} // namespace

void TreeModel::setSight(const std::vector<QModelIndex>& rows) {
    sight_.clear();
    branches_.clear();
    for (const QModelIndex& row : rows) {
        if (!row.isValid() || sight_.size() >= kInSight) continue;
        const TreeNode* node = nodeOf(row);
        sight_.insert(node->path());
        if (node->parent != nullptr) branches_.insert(node->parent->path());
        if (node->level && node->expanded) branches_.insert(node->path());
    }
    std::erase_if(asking_, [this](const auto& each) {
        if (sight_.contains(each.first)) return false;
        Session::giveUp(each.second);
        return true;
    });
    if (details_.size() > kDetailsKept)
        std::erase_if(details_, [this](const auto& each) { return !sight_.contains(each.first); });
    for (const std::string& path : sight_)
        if (!details_.contains(path)) askDetails(path);
    followLater_.start();
}

void TreeModel::askDetails(const std::string& path) {
    if (!session_ || asking_.contains(path)) return;
    const auto mine = std::make_shared<Session::Asked>();
    *mine = session_->details(path, this, [this, path, mine](const auto& result) {
        const auto at = asking_.find(path);
        if (at == asking_.end() || at->second != *mine) return; // given up, or of another session
        asking_.erase(at);
        if (result && (result->stat || result->isProtected)) takeDetails(path, *result);
    });
    asking_[path] = *mine;
}

void TreeModel::takeDetails(const std::string& path, const Session::Details& details) {
    TreeNode* node = find(path);
    if (node == nullptr) return;
    const bool same = node->quota == details.hasQuota && node->isProtected == details.isProtected;
    node->quota = details.hasQuota;
    if (!node->level) node->isProtected = details.isProtected;
    if (details.stat) takeStat(path, *details.stat);
    if (!same) changed(node);
}

void TreeModel::takeStat(const std::string& path, const zk::jute::Stat& stat) {
    TreeNode* node = find(path);
    if (node == nullptr) return;
    zk::jute::Stat& kept = details_[path];
    const bool same = node->children >= 0 && sameDetails(kept, stat);
    kept = stat;
    node->ephemeral = zk::acts::isEphemeral(stat);
    node->container = zk::acts::isContainer(stat);
    node->ttl = zk::acts::isTtl(stat);
    const TreeLevel* level = node->level.get();
    const bool listed = level != nullptr && (level->state == TreeLevel::State::Loaded || level->busy);
    // In Keeper, a deletion does not change the pzxid.
    const bool lostChildren = listed && level->pzxid == stat.pzxid && stat.numChildren < level->listed;
    const bool older = lostChildren || (listed && level->pzxid < stat.pzxid);
    if (older && !node->expanded) node->stale = true;
    if (!node->level || node->stale) setChildCount(node, stat.numChildren);
    if (!same) changed(node);
    if (!older || live_ == Live::Off) return;
    dirty_.insert(path);
    if (!again_.isActive()) again_.start();
}

void TreeModel::setChildCount(TreeNode* node, std::int32_t count) {
    const bool other = (node->children > 0) != (count > 0);
    node->children = count;
    if (count > 0 && node->expanded && !node->level) load(node); // it was opened before it had any
    if (other) Q_EMIT branchesChanged();
}

// Watches.

void TreeModel::setLive(Live live) {
    live_ = live;
    followed_.clear();
    follow();
}

void TreeModel::setPinned(const QModelIndex& index, bool pinned) {
    if (!index.isValid()) return;
    TreeNode* node = nodeOf(index);
    node->pinned = pinned;
    pinned ? void(pinned_.insert(node->path())) : void(pinned_.erase(node->path()));
    changed(node);
    follow();
}

void TreeModel::follow() {
    if (!session_) return;
    std::vector<std::string> paths;
    if (live_ == Live::Pinned) paths.assign(pinned_.begin(), pinned_.end());
    if (live_ == Live::Visible) {
        paths.assign(branches_.begin(), branches_.end());
        paths.insert(paths.end(), sight_.begin(), sight_.end());
    }
    session_->follow(paths);
    // What happened before a watch was left has to be looked for.
    std::set<std::string> followed(paths.begin(), paths.end());
    for (const std::string& path : followed)
        if (!followed_.contains(path)) lookAt(path);
    followed_ = std::move(followed);
}

void TreeModel::lookAt(const std::string& path) {
    if (sight_.contains(path)) {
        if (const auto at = asking_.find(path); at != asking_.end()) { // before the watch
            Session::giveUp(at->second);
            asking_.erase(at);
        }
        return askDetails(path);
    }
    session_->stat(path, this, [this, path, mine = generation_](const auto& result) {
        if (mine == generation_ && result && *result) takeStat(path, **result);
    });
}

void TreeModel::onTold(const std::vector<std::string>& changedPaths) {
    for (const std::string& path : changedPaths) {
        details_.erase(path);
        if (sight_.contains(path) || pinned_.contains(path)) askDetails(path);
        const TreeNode* node = find(path);
        if (node != nullptr && node->level) dirty_.insert(path);
    }
    if (!dirty_.empty() && !again_.isActive()) readAgain();
}

} // namespace viv
