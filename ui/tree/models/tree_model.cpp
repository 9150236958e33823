// The tree as Qt sees it: rows, columns, roles and marks. How levels come is in tree_model_levels.cpp, what
// is kept up of the rows in sight in tree_model_sight.cpp.
#include "ui/tree/models/tree_model.h"

#include "acts/znode_kind.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <deque>
#include <unordered_set>

namespace viv {

namespace {
constexpr int kReadAgainAfterMs = 100;
constexpr int kFollowAfterMs = 150; // of rest: what is only scrolled past is not watched
} // namespace

TreeModel::TreeModel(QObject* parent)
    : QAbstractItemModel(parent), root_(std::make_unique<TreeNode>(nullptr, "/")) {
    again_.setSingleShot(true);
    again_.setInterval(kReadAgainAfterMs);
    connect(&again_, &QTimer::timeout, this, &TreeModel::readAgain);
    followLater_.setSingleShot(true);
    followLater_.setInterval(kFollowAfterMs);
    connect(&followLater_, &QTimer::timeout, this, &TreeModel::follow);
    clock_.start();
}

TreeModel::~TreeModel() {
    BackgroundTask::release(std::move(root_));
}

void TreeModel::setSession(Session* session) {
    beginResetModel();
    if (session_) session_->disconnect(this);
    session_ = session;
    ++generation_;
    BackgroundTask::release(std::exchange(root_, std::make_unique<TreeNode>(nullptr, "/")));
    listing_.clear();
    superseded_.clear();
    lost_.clear();
    dirty_.clear();
    notBefore_.clear();
    sight_.clear();
    branches_.clear();
    asking_.clear();
    details_.clear();
    pinned_.clear();
    followed_.clear();
    revealing_.clear();
    ranking_.clear();
    marked_ = 0;
    endResetModel();
    Q_EMIT marksChanged();
    if (session == nullptr) return;
    connect(session, &Session::told, this, &TreeModel::onTold);
    connect(session, &Session::statusChanged, this, [this] {
        if (lost_.empty() || !session_->connected()) return;
        for (const std::string& path : std::exchange(lost_, {}))
            if (TreeNode* node = find(path); node != nullptr) load(node);
    });
    connect(session, &Session::renewed, this, [this] {
        for (const auto& [path, request] : listing_)
            superseded_.insert(path);
        followed_.clear();
        details_.clear();
        asking_.clear();
        refresh(indexOf(root_.get()));
        continueReveal();
        follow();
    });
}

// Rows.

TreeNode* TreeModel::nodeOf(const QModelIndex& index) const {
    return static_cast<TreeNode*>(index.internalPointer());
}

QModelIndex TreeModel::indexOf(const TreeNode* node, int column) const {
    const int row = node->parent == nullptr ? 0 : node->parent->level->rowOf(*node);
    return row < 0 ? QModelIndex() : createIndex(row, column, const_cast<TreeNode*>(node));
}

TreeNode* TreeModel::find(const std::string& path) const {
    TreeNode* node = root_.get();
    std::size_t start = 1;
    while (node != nullptr && start < path.size()) {
        const std::size_t end = std::min(path.find('/', start), path.size());
        node = node->level ? node->level->find(std::string_view(path).substr(start, end - start)) : nullptr;
        start = end + 1;
    }
    return node;
}

QModelIndex TreeModel::indexOf(const std::string& path) const {
    if (!session_) return {};
    const TreeNode* node = path.empty() ? nullptr : find(path);
    for (const TreeNode* each = node; each != nullptr && each->parent != nullptr; each = each->parent)
        if (each->parent->level->rowOf(*each) < 0) return {};
    return node != nullptr ? indexOf(node) : QModelIndex();
}

std::string TreeModel::pathOf(const QModelIndex& index) const {
    return index.isValid() ? nodeOf(index)->path() : "";
}

std::vector<std::string> TreeModel::nearestSiblingsExcept(const std::string& path,
                                                          const std::vector<std::string>& excluded) const {
    const QModelIndex start = indexOf(path), branch = start.parent();
    const std::unordered_set<std::string_view> skipped(excluded.begin(), excluded.end(), excluded.size());

    std::vector<std::string> siblings;
    for (const int direction : {1, -1}) {
        QModelIndex row = start;
        while (row.isValid() && skipped.contains(pathOf(row)))
            row = index(row.row() + direction, Name, branch);
        if (row.isValid()) siblings.push_back(pathOf(row));
    }
    return siblings;
}

QModelIndex TreeModel::index(int row, int column, const QModelIndex& parent) const {
    if (column < 0 || column >= ColumnCount || row < 0 || parent.column() > 0) return {};
    if (!parent.isValid()) return session_ && row == 0 ? createIndex(0, column, root_.get()) : QModelIndex();
    const TreeLevel* level = nodeOf(parent)->level.get();
    if (level == nullptr || std::size_t(row) >= level->rows().size()) return {};
    return createIndex(row, column, level->rows()[std::size_t(row)]);
}

QModelIndex TreeModel::parent(const QModelIndex& child) const {
    if (!child.isValid()) return {};
    const TreeNode* above = nodeOf(child)->parent;
    return above != nullptr ? indexOf(above) : QModelIndex();
}

int TreeModel::rowCount(const QModelIndex& parent) const {
    if (!parent.isValid()) return session_ ? 1 : 0;
    if (parent.column() > 0) return 0;
    const TreeNode* node = nodeOf(parent);
    return node->level ? int(node->level->rows().size()) : 0;
}

int TreeModel::columnCount(const QModelIndex&) const {
    return ColumnCount;
}

bool TreeModel::hasChildren(const QModelIndex& parent) const {
    if (!parent.isValid()) return session_ != nullptr;
    if (parent.column() > 0) return false;
    const TreeNode* node = nodeOf(parent);
    if (node->level && node->level->state == TreeLevel::State::Loaded) return !node->level->rows().empty();
    // Whether a protected one has any is seen when somebody tries.
    return node->parent == nullptr || node->children > 0 || (node->children < 0 && node->isProtected);
}

QVariant TreeModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const TreeNode* node = nodeOf(index);
    if (index.column() != Name && role < Qt::UserRole)
        return role == Qt::DisplayRole ? detail(*node, index.column()) : QVariant();
    switch (role) {
    case Qt::DisplayRole: return nameOf(*node);
    case Qt::AccessibleTextRole: return toolTip(*node).replace(QLatin1Char('\n'), QStringLiteral(", "));
    case Qt::ToolTipRole: return toolTip(*node);
    case PathRole: return fromUtf8(node->path());
    case ChildrenRole: return node->children;
    case EphemeralRole: return bool(node->ephemeral);
    case ContainerRole: return bool(node->container);
    case TtlRole: return bool(node->ttl);
    case SequentialRole: return looksSequential(node->name);
    case QuotaRole: return bool(node->quota);
    case ProtectedRole: return bool(node->isProtected);
    case MarkedRole: return bool(node->marked);
    case DraftRole: return !drafts_.empty() && drafts_.contains(node->path());
    case TrackedRole:
    case UnseenRole: return trackingMarks_(node->path(), Role(role));
    case PinnedRole: return bool(node->pinned);
    case LoadingRole: return node->level && node->level->state != TreeLevel::State::Loaded;
    case FilteredRole:
        return node->level && !node->level->filter.empty() ? int(node->level->rows().size()) : -1;
    default: return {};
    }
}

QVariant TreeModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    switch (section) {
    case Name: return tr("Name");
    case Children: return tr("Children");
    case Size: return tr("Size");
    case Version: return tr("Version");
    case Modified: return tr("Modified");
    case Created: return tr("Created");
    case Owner: return tr("Owner");
    default: return {};
    }
}

QString TreeModel::nameOf(const TreeNode& node) const {
    return displayedName(node.name, decoded_);
}

QVariant TreeModel::detail(const TreeNode& node, int column) const {
    if (column == Children) return node.children < 0 ? QVariant() : QLocale().toString(node.children);
    const auto at = details_.find(node.path());
    if (at == details_.end()) return {};
    const zk::jute::Stat& stat = at->second;
    const auto moment = [](std::int64_t ms) {
        return QLocale().toString(QDateTime::fromMSecsSinceEpoch(ms), QLocale::ShortFormat);
    };
    switch (column) {
    case Size: return sizeText(stat.dataLength);
    case Version: return QString::number(stat.version);
    case Modified: return moment(stat.mtime);
    case Created: return moment(stat.ctime);
    case Owner: return zk::acts::isEphemeral(stat) ? fromUtf8(zk::hex(stat.ephemeralOwner)) : QString();
    default: return {};
    }
}

QString TreeModel::toolTip(const TreeNode& node) const {
    QStringList lines{displayedName(node.path(), false)};
    if (drafts_.contains(node.path())) lines += tr("has an unsaved edit");
    if (trackingMarks_(node.path(), TrackedRole)) lines += tr("changes in this subtree are tracked");
    if (trackingMarks_(node.path(), UnseenRole)) lines += tr("has tracked changes that you have not seen");
    if (node.marked) lines += tr("marked");
    if (node.pinned) lines += tr("pinned for live updates");
    if (node.ephemeral) lines += tr("ephemeral: deleted when its session ends");
    if (node.container) lines += tr("container: deleted after its last child is deleted");
    if (node.ttl)
        lines += tr("TTL: deleted if it has no children and is not modified within its time to live");
    if (looksSequential(node.name)) lines += tr("sequential: its name ends in ten digits");
    if (node.quota) lines += tr("has a quota");
    if (node.isProtected)
        lines += tr("protected: its ACL does not grant this connection access. To authenticate, click the "
                    "padlock or press Enter");
    return lines.join(QLatin1Char('\n'));
}

void TreeModel::changed(const TreeNode* node) {
    const QModelIndex index = indexOf(node);
    if (index.isValid()) Q_EMIT dataChanged(index, index.siblingAtColumn(ColumnCount - 1));
}

void TreeModel::setDrafts(std::set<std::string> paths) {
    drafts_.swap(paths);
    paths.insert(drafts_.begin(), drafts_.end());
    for (const std::string& path : paths)
        if (const QModelIndex index = indexOf(path); index.isValid()) Q_EMIT dataChanged(index, index);
}

void TreeModel::setDecoded(bool decoded) {
    decoded_ = decoded;
    // Views that show a row ask for its name again; nobody has to be told of a million.
    if (session_) changed(root_.get());
}

void TreeModel::forEachLoadedLevel(
    const std::function<void(const std::string&, const TreeLevel&)>& visit) const {
    for (std::deque<const TreeNode*> open{root_.get()}; !open.empty(); open.pop_front()) {
        const TreeLevel* const level = open.front()->level.get();
        if (level == nullptr) continue;

        const std::string path = open.front()->path();
        const bool isOutdated = open.front()->stale || level->busy || listing_.contains(path);
        if (!isOutdated && isListed(path)) visit(path, *level);
        open.insert(open.end(), level->branches.begin(), level->branches.end());
    }
}

void TreeModel::setExpanded(const QModelIndex& index, bool expanded) {
    if (!index.isValid()) return;
    TreeNode* node = nodeOf(index);
    node->expanded = expanded;
    if (expanded && node->stale) load(node);
}

std::vector<QModelIndex> TreeModel::expandedBelow(const QModelIndex& index) const {
    std::vector<QModelIndex> all;
    const TreeNode* node = index.isValid() ? nodeOf(index) : nullptr;
    if (node == nullptr || !node->level) return all;
    for (const TreeNode* child : node->level->branches)
        if (const QModelIndex at = child->expanded ? indexOf(child) : QModelIndex(); at.isValid())
            all.push_back(at);
    return all;
}

// Marks.

void TreeModel::setMarked(const QModelIndex& index, bool marked) {
    if (!index.isValid()) return;
    TreeNode* node = nodeOf(index);
    if (node->marked == marked) return;
    node->marked = marked;
    marked_ += marked ? 1 : std::size_t(-1);
    changed(node);
    Q_EMIT marksChanged();
}

void TreeModel::mark(const std::vector<QModelIndex>& rows) {
    for (const QModelIndex& row : rows)
        if (TreeNode* node = nodeOf(row); !node->marked) node->marked = true, ++marked_;
    Q_EMIT marksChanged();
}

void TreeModel::markChildren(const QModelIndex& branch) {
    const TreeNode* node = branch.isValid() ? nodeOf(branch) : nullptr;
    if (node == nullptr || !node->level) return;
    for (TreeNode* child : node->level->rows())
        if (!child->marked) child->marked = true, ++marked_;
    changed(node);
    Q_EMIT marksChanged();
}

void TreeModel::clearMarks() {
    std::vector<TreeNode*> open{root_.get()};
    while (!open.empty() && marked_ > 0) {
        TreeNode* node = open.back();
        open.pop_back();
        if (node->marked) node->marked = false, --marked_;
        if (node->level) open.insert(open.end(), node->level->all->begin(), node->level->all->end());
    }
    if (session_) changed(root_.get());
    Q_EMIT marksChanged();
}

std::vector<std::string> TreeModel::markedPaths() const {
    std::vector<std::string> paths;
    std::vector<const TreeNode*> open{root_.get()};
    while (!open.empty() && paths.size() < marked_) {
        const TreeNode* node = open.back();
        open.pop_back();
        if (node->marked) paths.push_back(node->path());
        if (node->level) open.insert(open.end(), node->level->all->rbegin(), node->level->all->rend());
    }
    if (!std::ranges::is_sorted(paths)) std::ranges::sort(paths);
    return paths;
}

// Of a znode that goes, with everything below it.
void TreeModel::forgetMarks(const TreeNode& node) {
    if (marked_ == 0) return;
    if (node.marked) --marked_;
    if (node.level)
        for (const TreeNode* child : *node.level->all)
            forgetMarks(*child);
}

} // namespace viv
