// How a level comes: how many names is asked first, then they are listed, arranged, here or on a thread of
// the pool, and published. Of a large first listing the first rows are shown while the rest is sorted.
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/connections/models/login_text.h"
#include "ui/tree/models/tree_model.h"

#include <algorithm>

namespace viv {

namespace {
constexpr std::size_t kInPlace = 2000;    // names that are arranged at once, on the GUI thread
constexpr std::size_t kFirstRows = 500;   // of a large level, shown before it is sorted
constexpr std::int32_t kAskFrom = 10000;  // children as last told: from so many on, the number is asked anew
constexpr std::int32_t kTellFrom = 50000; // names from which on it is told how their coming gets on
constexpr qint64 kBytesPerName = 20, kBytesPerNameAtMost = 512;
constexpr int kRestFactor = 5; // a level is read again after so many times what it took
} // namespace

bool TreeModel::canFetchMore(const QModelIndex& parent) const {
    return parent.isValid() && session_ && !nodeOf(parent)->level && hasChildren(parent);
}

void TreeModel::fetchMore(const QModelIndex& parent) {
    if (canFetchMore(parent)) load(nodeOf(parent));
}

void TreeModel::load(TreeNode* node) {
    if (!session_) return;
    if (!node->level) {
        node->level = std::make_unique<TreeLevel>();
        node->level->ticket = ++tickets_;
        node->level->order = node->level->nextOrder = order_;
        if (node->parent != nullptr) node->parent->level->branches.insert(node);
    }
    TreeLevel& level = *node->level;
    node->stale = false;
    if (level.state == TreeLevel::State::Announced || listing_.contains(node->path())) return;
    changed(node);
    if (level.state != TreeLevel::State::Asking || (node->children >= 0 && node->children < kAskFrom))
        return list(node);
    const std::string path = node->path();
    listing_[path] = nullptr;
    session_->stat(path, this, [this, path, ticket = level.ticket, mine = generation_](const auto& result) {
        if (mine == generation_) asked(path, ticket, result);
    });
}

void TreeModel::asked(const std::string& path, std::uint32_t ticket,
                      const zk::Result<std::optional<zk::jute::Stat>>& result) {
    listing_.erase(path);
    const bool superseded = superseded_.erase(path) > 0;
    TreeNode* node = find(path);
    if (node == nullptr || !node->level || node->level->ticket != ticket) return;
    if (superseded) return load(node);
    if (!result) return loadFailed(node, result.error());
    const std::int32_t names = *result ? (*result)->numChildren : 0;
    node->level->expected = names;
    if (names <= announceAbove_ || node->level->wanted) return list(node);
    node->level->state = TreeLevel::State::Announced;
    changed(node);
    Q_EMIT announced(path, names, names * kBytesPerName);
}

void TreeModel::loadAnnounced(const std::string& path) {
    TreeNode* node = find(path);
    if (node == nullptr || !node->level || node->level->state != TreeLevel::State::Announced) return;
    node->level->wanted = true;
    list(node);
}

void TreeModel::cancelLoad(const std::string& path) {
    if (const auto at = listing_.find(path); at != listing_.end()) {
        Session::giveUp(at->second);
        listing_.erase(at);
    }
    TreeNode* node = find(path);
    if (node == nullptr || !node->level || !node->level->all->empty()) return;
    node->level = nullptr; // opening it again asks again
    changed(node);
    Q_EMIT loading(path, {});
}

void TreeModel::list(TreeNode* node) {
    TreeLevel& level = *node->level;
    const std::string path = node->path();
    if (level.state != TreeLevel::State::Loaded) level.state = TreeLevel::State::Loading;
    if (level.state != TreeLevel::State::Loaded && level.expected >= kTellFrom)
        Q_EMIT loading(path, tr("waiting for the server"));
    if (level.wanted) session_->expectReply(std::size_t(level.expected * kBytesPerNameAtMost));
    listing_[path] = session_->children(
        path, false, this,
        [this, path, ticket = level.ticket, mine = generation_, since = clock_.elapsed()](auto result) {
            if (mine != generation_) return;
            // The time that a short list took is due to the link or an outage, so the pause is at most 1 ms
            // per name.
            const qint64 names = result ? qint64(result->names.size()) : 0;
            notBefore_[path] = clock_.elapsed() + std::min(names, kRestFactor * (clock_.elapsed() - since));
            listed(path, ticket, std::move(result));
        });
}

void TreeModel::listed(const std::string& path, std::uint32_t ticket,
                       zk::Result<zk::client::Children> result) {
    listing_.erase(path);
    const bool superseded = superseded_.erase(path) > 0;
    TreeNode* node = find(path);
    if (node == nullptr || !node->level || node->level->ticket != ticket) return;
    if (superseded) return load(node);
    if (!result && result.error().code == boost::system::errc::operation_canceled) return; // by cancelLoad()
    if (!result) return loadFailed(node, result.error());
    node->level->problem.clear();
    node->level->pzxid = result->stat.pzxid;
    node->level->listed = result->stat.numChildren;
    node->isProtected = false;
    setChildCount(node, std::int32_t(result->names.size()));
    take(node, std::move(result->names));
}

void TreeModel::loadFailed(TreeNode* node, const zk::Error& error) {
    const std::string path = node->path();
    const zk::jute::ErrorCode code = zk::client::toErrorCode(error);
    const QString sentence = failureSentence(OperationType::List, path, error);
    if (node->level->state != TreeLevel::State::Loaded)
        node->level = nullptr; // opening it again asks again
    else
        node->level->problem = sentence.toStdString();
    if (code == zk::jute::ErrorCode::NoAuth) node->isProtected = true;
    const bool isLost =
        code == zk::jute::ErrorCode::ConnectionLoss || code == zk::jute::ErrorCode::SessionExpired;
    if (isLost) lost_.insert(path);
    changed(node);
    Q_EMIT loading(path, {});
    // A znode that has gone disappears with its parent's next reading.
    if (code != zk::jute::ErrorCode::NoNode && !isAuthFailure(error) && !isLost)
        Q_EMIT failed(sentence, path);
    const bool wasOnTheWay = !isLost && !revealing_.empty() && zk::tree::isAtOrBelow(revealing_, path);
    if (wasOnTheWay) revealing_.clear();
    if (code == zk::jute::ErrorCode::NoAuth)
        Q_EMIT denied(path);
    else if (wasOnTheWay)
        Q_EMIT unreachable(sentence);
}

bool TreeModel::isListed(const std::string& path) const {
    const TreeNode* node = find(path);
    return node != nullptr && node->level && node->level->state == TreeLevel::State::Loaded &&
           node->level->problem.empty();
}

// Arranging.

Arranging TreeModel::workFor(TreeNode* node) const {
    const TreeLevel& level = *node->level;
    Arranging work;
    work.parent = node;
    work.all = level.all;
    work.shown = level.matching ? level.matching : level.all;
    work.wasIn = level.order, work.order = level.nextOrder;
    work.filter = level.nextFilter;
    if (isByStat(work.order)) work.ranks = level.ranks;
    return work;
}

void TreeModel::take(TreeNode* node, std::optional<std::vector<std::string>> names) {
    TreeLevel& level = *node->level;
    if (level.busy) {
        if (names) level.newer = std::move(names);
        return; // what is wanted now is looked at when that work is done
    }
    Arranging work = workFor(node);
    const std::size_t size = level.all->size() + (names ? names->size() : 0);
    work.names = std::move(names);
    if (size <= kInPlace) {
        Arranged done = arrange(work);
        return publish(node, std::move(done), work);
    }
    for (const auto& [first, block] : level.blocks)
        work.alive.push_back(block);
    level.busy = true;
    const std::string path = node->path();
    if (level.all->empty() && work.names && work.names->size() >= std::size_t(kTellFrom))
        Q_EMIT loading(path, tr("sorting"));
    const auto show = [this, path, ticket = level.ticket,
                       mine = generation_](Arranged done, const Arranging& asked, bool last) {
        if (mine == generation_) arrangedElsewhere(path, ticket, std::move(done), asked, last);
    };
    const auto shared = std::make_shared<Arranging>(std::move(work));
    const auto sort = [work = shared, showFirst = guarded(this, show)] {
        if (work->all->empty() && work->names && work->names->size() > kInPlace) {
            sortFirst(*work->names, kFirstRows, work->order);
            work->sorted = kFirstRows;
            Arranging first = *work;
            first.names->resize(kFirstRows);
            const Arranged shown = arrange(first);
            work->all = shown.all;
            work->shown = shown.matching ? shown.matching : shown.all;
            work->wasIn = work->order;
            work->alive.insert(work->alive.end(), shown.fresh.begin(), shown.fresh.end());
            first.names.reset();
            showFirst(shown, first, false);
        }
        Arranged done = arrange(*work);
        work->names.reset(); // a million strings are put away here, where nobody waits
        return done;
    };
    BackgroundTask::run(this, sort, [show, shared](Arranged done) { show(std::move(done), *shared, true); });
}

void TreeModel::arrangedElsewhere(const std::string& path, std::uint32_t ticket, Arranged arranged,
                                  const Arranging& asked, bool last) {
    TreeNode* node = find(path);
    if (node == nullptr || !node->level || node->level->ticket != ticket) return;
    if (last) node->level->busy = false;
    publish(node, std::move(arranged), asked);
    TreeLevel& level = *node->level;
    if (!last) return;
    Q_EMIT loading(path, {});
    if (level.newer)
        take(node, std::exchange(level.newer, std::nullopt));
    else if (level.nextOrder != level.order || level.nextFilter != level.filter)
        take(node, std::nullopt);
}

void TreeModel::publish(TreeNode* node, Arranged arranged, const Arranging& asked) {
    TreeLevel& level = *node->level;
    level.add(std::move(arranged.fresh));
    const std::size_t markedBefore = marked_;
    for (const TreeNode* gone : arranged.gone)
        forgetMarks(*gone);
    level.state = TreeLevel::State::Loaded;
    // To a view, rows that a filter hides and rows that have gone are the same when they come as ranges: it
    // would make another one current.
    const bool inRanges = arranged.change.has_value() && level.filter == asked.filter && !level.places;
    level.filter = asked.filter;
    if (inRanges)
        applyRanges(node, arranged);
    else
        rearrange({{node, arranged}}, asked.order);
    forgetRanks(level, arranged.gone);
    level.drop(arranged.gone);
    if (marked_ != markedBefore) Q_EMIT marksChanged();
    changed(node);
    if (!inRanges) Q_EMIT rearranged(indexOf(node));
    if (isByStat(order_) && !level.busy) askRanks(node);
    continueReveal();
}

void TreeModel::applyRanges(TreeNode* node, const Arranged& arranged) {
    TreeLevel& level = *node->level;
    const LevelChange& change = *arranged.change;
    const auto swap = [&] { level.all = arranged.all, level.matching = arranged.matching; };
    const auto& next = arranged.matching ? *arranged.matching : *arranged.all;
    if (change.ranges() > 1)
        level.matching = std::make_shared<TreeRows>(level.rows()); // on its way from one to the other
    const auto step = [&](auto&& work) { change.ranges() > 1 ? work(*level.matching) : swap(); };
    const QModelIndex parent = indexOf(node);
    for (const auto& [first, count] : change.removals) {
        beginRemoveRows(parent, int(first), int(first + count) - 1);
        step([&, at = first, many = count](TreeRows& rows) {
            const auto begin = rows.begin() + std::ptrdiff_t(at);
            rows.erase(begin, begin + std::ptrdiff_t(many));
        });
        endRemoveRows();
    }
    for (const auto& [row, from, count] : change.insertions) {
        beginInsertRows(parent, int(row), int(row + count) - 1);
        step([&, at = row, begin = from, many = count](TreeRows& rows) {
            const auto source = next.begin() + std::ptrdiff_t(begin);
            rows.insert(rows.begin() + std::ptrdiff_t(at), source, source + std::ptrdiff_t(many));
        });
        endInsertRows();
    }
    swap();
}

// Another order, another filter, or more changes than ranges are worth: one new arrangement. Indexes that
// somebody keeps move along; those of rows that are hidden or gone become invalid. However many levels it is
// about, views lay out once.
void TreeModel::rearrange(const std::vector<std::pair<TreeNode*, Arranged>>& levels, TreeOrder order) {
    QList<QPersistentModelIndex> parents;
    for (const auto& [node, arranged] : levels)
        parents += QPersistentModelIndex(indexOf(node));
    Q_EMIT layoutAboutToBeChanged(parents);
    const QModelIndexList from = persistentIndexList();
    for (const auto& [node, arranged] : levels) {
        node->level->all = arranged.all;
        node->level->matching = arranged.matching;
        node->level->places = arranged.places;
        node->level->order = order;
    }
    QModelIndexList to;
    for (const QModelIndex& index : from)
        to += isShown(*nodeOf(index)) ? indexOf(nodeOf(index), index.column()) : QModelIndex();
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged(parents);
}

// A znode that has gone may have a namesake in its place.
bool TreeModel::isShown(const TreeNode& node) const {
    for (const TreeNode* each = &node; each->parent != nullptr; each = each->parent) {
        const TreeLevel& level = *each->parent->level;
        const int row = level.rowOf(*each);
        if (row < 0 || level.rows()[std::size_t(row)] != each) return false;
    }
    return true;
}

void TreeModel::setFilter(const QModelIndex& branch, const std::string& filter) {
    TreeNode* node = branch.isValid() ? nodeOf(branch) : nullptr;
    if (node == nullptr || !node->level || node->level->nextFilter == filter) return;
    node->level->nextFilter = filter;
    if (node->level->state == TreeLevel::State::Loaded) take(node, std::nullopt);
}

std::string TreeModel::filterOf(const QModelIndex& branch) const {
    const TreeNode* node = branch.isValid() ? nodeOf(branch) : nullptr;
    return node != nullptr && node->level ? node->level->nextFilter : std::string();
}

int TreeModel::childrenOf(const QModelIndex& branch) const {
    const TreeNode* node = branch.isValid() ? nodeOf(branch) : nullptr;
    return node != nullptr && node->level ? int(node->level->all->size()) : 0;
}

void TreeModel::setOrder(TreeOrder order) {
    order_ = order;
    ranking_.clear();
    std::vector<TreeNode*> open{root_.get()};
    std::vector<std::pair<TreeNode*, Arranged>> here;
    while (!open.empty()) {
        TreeNode* node = open.back();
        open.pop_back();
        if (!node->level) continue;
        TreeLevel& level = *node->level;
        open.insert(open.end(), level.branches.begin(), level.branches.end());
        level.nextOrder = order;
        level.ranks = nullptr;
        if (level.state != TreeLevel::State::Loaded || level.order == order || level.busy) continue;
        if (level.all->size() > kInPlace)
            take(node, std::nullopt);
        else
            here.emplace_back(node, arrange(workFor(node)));
    }
    if (here.empty()) return;
    rearrange(here, order);
    for (const auto& [node, arranged] : here) {
        node->level->filter = node->level->nextFilter;
        Q_EMIT rearranged(indexOf(node));
        if (isByStat(order)) askRanks(node);
    }
}

// Reading again.

void TreeModel::refresh(const QModelIndex& index) {
    if (!index.isValid() || !session_) return;
    std::vector<TreeNode*> open{nodeOf(index)};
    details_.clear();
    for (const std::string& path : sight_)
        askDetails(path);
    while (!open.empty()) {
        TreeNode* node = open.back();
        open.pop_back();
        if (!node->level) continue;
        open.insert(open.end(), node->level->branches.begin(), node->level->branches.end());
        node->level->ranksOld = true;
        if (node->expanded || node->parent == nullptr)
            load(node);
        else
            node->stale = true;
    }
    askDetails(nodeOf(index)->path());
}

void TreeModel::readAgain() {
    std::set<std::string> later;
    for (const std::string& path : std::exchange(dirty_, {})) {
        TreeNode* node = find(path);
        if (node == nullptr || !node->level) continue;
        const auto rest = notBefore_.find(path);
        if (listing_.contains(path) || node->level->busy ||
            (rest != notBefore_.end() && rest->second > clock_.elapsed()))
            later.insert(path);
        else if (node->expanded || node->parent == nullptr)
            load(node);
        else
            node->stale = true;
    }
    dirty_.insert(later.begin(), later.end());
    if (!dirty_.empty()) again_.start();
}

void TreeModel::reveal(const std::string& path) {
    revealing_ = path;
    revealRead_.clear();
    Q_EMIT revealStarted(path);
    continueReveal();
}

void TreeModel::continueReveal() {
    if (revealing_.empty() || !session_) return;
    TreeNode* node = root_.get();
    std::size_t start = 1;
    while (start < revealing_.size()) {
        if (!node->level) return load(node);
        TreeLevel& level = *node->level;
        if (level.state != TreeLevel::State::Loaded) return;
        const std::size_t end = std::min(revealing_.find('/', start), revealing_.size());
        const std::string name = revealing_.substr(start, end - start);
        TreeNode* child = level.find(name);
        if (child == nullptr) {
            if (level.busy || listing_.contains(node->path())) return; // more is coming
            // It may have been created just now: one look at the server before saying no.
            if (revealRead_.insert(node->path()).second) return load(node);
            const QString sentence =
                tr("%1 does not exist: %2 has no child named “%3”. Check the spelling, or create the znode.")
                    .arg(fromUtf8(revealing_), fromUtf8(node->path()), fromUtf8(name));
            // If a deleted znode has a draft, its path is not mistyped, and the editor reports the deletion.
            if (!drafts_.contains(std::exchange(revealing_, {}))) Q_EMIT unreachable(sentence);
            return;
        }
        if (level.rowOf(*child) < 0) { // what one asks for by its name is more than a filter
            level.nextFilter.clear();
            if (!level.busy) take(node, std::nullopt);
            if (level.rowOf(*child) < 0) return;
        }
        node = child;
        start = end + 1;
    }
    revealing_.clear();
    Q_EMIT revealed(indexOf(node));
}

} // namespace viv
