#include "ui/znode/models/children_model.h"

#include "subtrees/walk.h"
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/value_history.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/models/name_display.h"
#include "ui/common/models/theme.h"
#include "ui/summary/models/summary_loader.h"
#include "ui/tree/models/tree_level.h"
#include "ui/value/models/value_display.h"

#include <QGuiApplication>

#include <algorithm>

namespace viv {

static bool isLostRead(const zk::Error& error) {
    return zk::client::is(error, zk::jute::ErrorCode::ConnectionLoss) ||
           zk::client::is(error, zk::jute::ErrorCode::SessionExpired);
}

ChildrenModel::ChildrenModel(QObject* parent) : TableModel(ColumnCount, parent) {
    connect(&timer_, &QTimer::timeout, this, [this] {
        if (!isListing_ && visibleReads_ == 0 && (outdated_ || isLive_())) poll();
        updateVisibleRows();
    });
}

void ChildrenModel::open(Session* session, const std::string& path) {
    stop();
    if (session_) session_->disconnect(this);

    session_ = session;
    path_ = path;
    revealed_ = listsAll_ = false;
    unlisted_ = 0;
    filter_.clear();
    clear({});
    if (session == nullptr) return;

    connect(session, &Session::told, this, [this](const std::vector<std::string>& changed) {
        if (std::ranges::any_of(changed,
                                [this](const auto& each) { return zk::tree::isAtOrBelow(each, path_); }))
            refresh();
    });
    for (const auto signal : {&Session::renewed, &Session::identified})
        connect(session, signal, this, [this] {
            if (receiver_) reload();
        });
}

void ChildrenModel::clear(const QString& reason) {
    beginResetModel();
    for (const Child& child : rows_)
        child->position = -1;
    rows_.clear();
    sorted_.clear();
    byName_.clear();
    listed_.reset();
    ++arrangements_;
    unread_ = 0;
    isArranging_ = unsorted_ = hasChangedKeys_ = false;
    endResetModel();
    Q_EMIT emptied(reason);
    Q_EMIT statusChanged();
}

void ChildrenModel::setVisibleRows(int first, int count) {
    firstVisible_ = first;
    visibleCount_ = count;
    readVisibleRows();
}

bool ChildrenModel::isVisible(const ChildRow& child) const {
    return child.position >= firstVisible_ && child.position < firstVisible_ + visibleCount_;
}

void ChildrenModel::updateVisibleRows() {
    const int last = std::min(firstVisible_ + visibleCount_, rowCount()) - 1;
    if (firstVisible_ <= last) Q_EMIT dataChanged(index(firstVisible_, Name), index(last, Modified));
}

void ChildrenModel::sort(int column, Qt::SortOrder order) {
    const bool isOtherColumn = std::exchange(sortColumn_, column) != column;
    sortOrder_ = order;
    if (receiver_ && isOtherColumn) reload(); // The rows that are out of view may have changed.
    if (unread_ == 0) return arrange();
    unsorted_ = true;
}

ChildSortKey ChildrenModel::sortKeyOf(const ChildRow& child) const {
    if (!child.stat) return {};
    if (sortColumn_ == Size) return {child.stat->dataLength};
    if (sortColumn_ == Modified) return {child.stat->mzxid.value};
    if (child.stat->dataLength > kReadBytes) return {child.stat->dataLength};
    return {0, isSortedByValue(child) ? lineOf(child).toStdString() : std::string()};
}

// Sorts the children by what has been read, in the background if there are many, and displays them.
void ChildrenModel::arrange() {
    std::vector<ChildSortKey> keys;
    if (sortColumn_ != Name)
        for (const Child& child : byName_)
            keys.push_back(sortKeyOf(*child));

    unsorted_ = hasChangedKeys_ = false;
    isArranging_ = true;
    Q_EMIT statusChanged();

    const std::size_t cost = keys.size() * sizeof(ChildRow);
    BackgroundTask::run(
        cost, this,
        [all = byName_, by = std::move(keys), order = sortOrder_] { return sortedChildRows(all, by, order); },
        [this, number = ++arrangements_](ChildRows sorted) {
            if (number != arrangements_) return;
            isArranging_ = false;
            sorted_ = std::move(sorted);
            showRows();
        });
}

// Displays the sorted children that pass the filter. Each persistent index follows its child, or becomes
// invalid if that is no longer displayed.
void ChildrenModel::showRows() {
    ChildRows next;
    for (const Child& child : sorted_)
        if (passesNameFilter(child->name, filter_)) next.push_back(child);

    if (next != rows_) {
        Q_EMIT layoutAboutToBeChanged();
        const ChildRows previous = std::exchange(rows_, std::move(next));
        for (const Child& child : previous)
            child->position = -1;
        for (int row = 0; const Child& child : rows_)
            child->position = row++;

        const QModelIndexList old = persistentIndexList();
        QModelIndexList moved;
        for (const QModelIndex& each : old)
            moved += index(previous[std::size_t(each.row())]->position, each.column());
        changePersistentIndexList(old, moved);
        Q_EMIT layoutChanged();
    }

    if (!sorted_.empty())
        Q_EMIT emptied(rows_.empty() ? tr("No child's name matches the filter.") : QString());
    continueSort();
    Q_EMIT statusChanged();
}

void ChildrenModel::setFilter(const std::string& filter) {
    if (std::exchange(filter_, filter) == filter) return;
    const bool restarts = sortReads_ > 0; // The queued reads are for the previous rows.
    if (restarts) stop();
    showRows();
    if (restarts) start();
}

void ChildrenModel::setDrafts(std::set<std::string> paths) {
    drafts_ = std::move(paths);
    updateVisibleRows();
}

void ChildrenModel::revealSecrets() {
    revealed_ = true;
    updateVisibleRows();
    if (sortColumn_ == Value) arrange();
}

const QString& ChildrenModel::lineOf(const ChildRow& child) const {
    return revealed_ ? child.line : child.maskedLine;
}

std::string ChildrenModel::pathAt(int row) const {
    return zk::tree::join(path_, rows_[std::size_t(row)]->name);
}

int ChildrenModel::rowOf(const std::string& path) const {
    const ChildRow* const child = findChildRow(byName_, std::string_view(path).substr(path.rfind('/') + 1));
    return child != nullptr && zk::tree::join(path_, child->name) == path ? child->position : -1;
}

std::optional<zk::client::Data> ChildrenModel::dataAt(int row) const {
    if (row < 0 || row >= rowCount() || !rows_[std::size_t(row)]->data) return {};
    return *rows_[std::size_t(row)]->data;
}

QVariant ChildrenModel::nameData(int row, int role) const {
    const std::string& stored = rows_[std::size_t(row)]->name;
    if (role == kCopyRole) return fromUtf8(stored);

    const QString name = displayedName(stored, decodesNames_());
    const bool isDraft = drafts_.contains(pathAt(row));
    switch (role) {
    case kZnodeNameRole: return name;
    case Qt::DisplayRole: return isDraft ? QStringLiteral("● ") + name : name;
    case Qt::ToolTipRole:
    case Qt::AccessibleTextRole: return isDraft ? tr("%1 has an unsaved edit.").arg(name) : QVariant();
    default: return {};
    }
}

QVariant ChildrenModel::copiedValue(int row) const {
    const auto value = dataAt(row);
    if (!value || !session_) return false;
    const ValueDecoder decode = decoderFor(ZnodeEdits::of(*session_).choices());
    return clipboardText(decode(value->bytes, pathAt(row)),
                         revealed_ ? SecretDisplay::Revealed : SecretDisplay::Masked);
}

QVariant ChildrenModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) return {};
    const ChildRow& child = *rows_[std::size_t(index.row())];
    const int column = index.column();
    if (column == Name) return nameData(index.row(), role);
    if (role == kCopyRole && column == Value) return copiedValue(index.row());
    if (role == Qt::ForegroundRole && (column != Value || child.line.isEmpty()))
        return themeOf(QGuiApplication::palette()).quiet;
    if (role != Qt::DisplayRole) return {};
    if (column == Value) return child.line.isEmpty() ? child.note : lineOf(child);
    if (!child.stat) return QString();
    if (column == Size) return sizeText(child.stat->dataLength);
    return child.stat->mtime != 0 ? ageText(QDateTime::currentMSecsSinceEpoch() - child.stat->mtime)
                                  : QString();
}

// --- Requests ---
// The list, the visible rows and the rows for sorting are read independently, so that a long sort delays
// neither scrolling nor live updates.

void ChildrenModel::stop() {
    receiver_.reset();
    sortRows_.reset();
    visibleReads_ = sortReads_ = unread_ = 0;
    isListing_ = listsAgain_ = false;
    timer_.stop();
}

void ChildrenModel::start() {
    receiver_ = std::make_unique<QObject>();
    poll();
}

void ChildrenModel::reload() {
    stop();
    for (const Child& child : byName_)
        child->needsStat = true;
    start();
}

void ChildrenModel::refresh() {
    if (!receiver_ || !session_) return;
    outdated_ = true;
    if (pauseMs() < timer_.remainingTime()) timer_.start(pauseMs());
}

// Listing a hundred names counts as one request.
int ChildrenModel::pauseMs() const {
    return SummaryLoader::pauseMs(std::size_t(std::min(visibleCount_, rowCount())) + byName_.size() / 100,
                                  session_->isProduction(), outdated_);
}

void ChildrenModel::poll() {
    if (!receiver_ || !session_) return;
    outdated_ = false;
    ++polls_;
    timer_.start(pauseMs());
    for (const Child& child : byName_)
        if (std::exchange(child->hasFailed, false)) child->needsStat = true;
    checkList();
    readVisibleRows();
    continueSort();
}

void ChildrenModel::listAll() {
    listsAll_ = true;
    poll();
}

// Lists the children if the parent's stat shows that they have changed.
void ChildrenModel::checkList() {
    listsAgain_ = std::exchange(isListing_, true);
    if (listsAgain_) return;
    session_->stat(path_, receiver_.get(), [this](const zk::Result<std::optional<zk::jute::Stat>>& found) {
        if (!found) return endListing(found.error());
        const zk::jute::Stat parent = found->value_or(zk::jute::Stat());
        if (!session_ || !needsList(parent)) return endListing();
        if (!listed_ && sortColumn_ != Name && parent.numChildren > kSortedChildren) {
            sortColumn_ = Name;
            Q_EMIT nameOrderRequested();
        }
        list();
    });
}

// Returns true if the children must be listed now. If there are no rows, it reports the reason.
bool ChildrenModel::needsList(const zk::jute::Stat& parent) {
    const int count = parent.numChildren;
    const bool awaitsRequest = count > kListedChildren && count <= kMaxChildren && !listsAll_ && !listed_;
    unlisted_ = awaitsRequest ? count : 0;

    if (count == 0)
        clear(tr("This znode has no children."));
    else if (count > kMaxChildren)
        clear(tr("This znode has more than %1 children. Expand it in the tree to list them.")
                  .arg(countText(kMaxChildren)));
    else if (unlisted_ > 0)
        clear(tr("To limit the load on the server, more than %1 children are listed only on request.")
                  .arg(countText(kListedChildren)));
    else {
        if (!listed_) clear(tr("Listing %Ln children…", nullptr, count));
        return listed_ != std::pair(parent.pzxid, parent.numChildren) ||
               listedBy_ != session_->status().session;
    }
    return false;
}

void ChildrenModel::list() {
    session_->children(path_, false, receiver_.get(), [this](zk::Result<zk::client::Children> found) {
        if (!found) return endListing(found.error());

        const std::size_t cost = found->names.size() * sizeof(ChildRow);
        BackgroundTask::run(
            cost, receiver_.get(),
            [known = byName_, names = std::move(found->names)] { return mergedChildRows(known, names); },
            [this, parent = found->stat, id = session_ ? session_->status().session : 0](ChildRows merged) {
                listed_ = {parent.pzxid, parent.numChildren};
                listedBy_ = id;
                byName_ = std::move(merged);
                if (byName_.empty()) clear(tr("This znode has no children."));
                arrange();
                endListing();
            });
    });
}

// A lost connection keeps the rows, and with them the selection and an open editor.
void ChildrenModel::endListing(const std::optional<zk::Error>& error) {
    isListing_ = false;
    if (error) {
        const bool isLost = isLostRead(*error);
        if (!isLost || !listed_) clear(failureSentence(OperationType::List, path_, *error));
        outdated_ = outdated_ || isLost;
    }
    if (listsAgain_ && session_) checkList();
}

// Reads one screen at a time, so that rows that are only scrolled past are not read.
void ChildrenModel::readVisibleRows() {
    if (visibleReads_ > 0 || !receiver_ || !session_) return;
    for (int row = firstVisible_; row < std::min(firstVisible_ + visibleCount_, rowCount()); ++row) {
        const Child& child = rows_[std::size_t(row)];
        if (child->lastPoll == polls_ && !wantsValue(*child)) continue;
        ++visibleReads_;
        read(child, [this] {
            updateVisibleRows();
            if (--visibleReads_ > 0) return;
            readVisibleRows();
            continueSort();
        });
    }
}

// Reads the rows whose sort keys are unknown. If there are none, it sorts the rows. Small values are read
// with their stats. The others follow in batches, which limit the memory for values that wait to be decoded.
void ChildrenModel::continueSort() {
    if (sortColumn_ == Name || sortReads_ > 0 || !receiver_ || !session_) return;

    ChildRows withoutStat, batch;
    std::size_t batchBytes = 0;
    unread_ = 0;
    for (const Child& child : rows_) {
        const bool lacksValue = child->needsValue && isSortedByValue(*child);
        unread_ += child->needsStat || lacksValue || child->hasFailed;
        if (child->needsStat) {
            withoutStat.push_back(child);
        } else if (lacksValue && batchBytes < kKeptBytes) {
            batch.push_back(child);
            batchBytes += std::size_t(child->stat.value().dataLength);
        }
    }

    constexpr std::int32_t kSmallValueBytes = 4096;
    if (!withoutStat.empty())
        readForSort(std::move(withoutStat), kSmallValueBytes);
    else if (!batch.empty())
        readForSort(std::move(batch), kReadBytes);
    else if (unsorted_)
        arrange();
    else
        sortChangedRows();
    Q_EMIT statusChanged();
}

bool ChildrenModel::isSorting() const {
    const bool willSortChanges = hasChangedKeys_ && sortedAtPoll_ != polls_;
    return unread_ > 0 || (sortColumn_ != Name && (isArranging_ || unsorted_ || willSortChanges));
}

// Sorting brings other rows into view, which may have changed too. It is limited to once per poll, because it
// would never end while clients keep changing the children.
void ChildrenModel::sortChangedRows() {
    if (hasChangedKeys_ && visibleReads_ == 0 && std::exchange(sortedAtPoll_, polls_) != polls_) arrange();
}

// Reads each child, and then calls sortReadEnded() for it. stop() cancels the reads.
void ChildrenModel::readForSort(ChildRows children, std::int32_t maxValueBytes) {
    sortReads_ = int(children.size());
    std::vector<std::string> paths;
    for (const Child& child : children)
        paths.push_back(zk::tree::join(path_, child->name));
    sortRows_ = std::make_shared<const ChildRows>(std::move(children));

    zk::subtrees::ZnodeReading reading;
    if (sortColumn_ == Value) reading.maxValueBytes = maxValueBytes;
    reading.stopped = [wanted = std::weak_ptr(sortRows_)] { return wanted.expired(); };
    reading.read = guarded(receiver_.get(), [this, most = reading.maxValueBytes](
                                                std::size_t at, const zk::Result<zk::client::Data>& znode) {
        const Child child = (*sortRows_)[at];
        takeForSort(child, znode, most);
    });

    session_->use([paths = std::move(paths), reading](zk::client::Client& client) {
        zk::subtrees::readZnodes(client, paths, reading);
    });
}

void ChildrenModel::takeForSort(const Child& child, const zk::Result<zk::client::Data>& znode,
                                std::int32_t maxValueBytes) {
    const Done done = [this, child] { sortReadEnded(*child); };
    if (znode)
        takeStat(*child, std::optional(znode->stat));
    else
        takeStat(*child, znode.error());
    if (znode && znode->stat.dataLength <= maxValueBytes && wantsValue(*child))
        return takeValue(child, znode, done);
    if (isVisible(*child)) readVisibleRows();
    done();
}

void ChildrenModel::sortReadEnded(const ChildRow& child) {
    constexpr int kRowsPerReport = 50;
    unsorted_ = true;
    if (!child.hasFailed && unread_ > 0) --unread_;
    if (isVisible(child)) updateVisibleRows();
    if (--sortReads_ == 0)
        continueSort();
    else if (sortReads_ % kRowsPerReport == 0)
        Q_EMIT statusChanged();
}

bool ChildrenModel::isSortedByValue(const ChildRow& child) const {
    return sortColumn_ == Value && child.stat && child.stat->dataLength > 0 &&
           child.stat->dataLength <= kReadBytes;
}

// Returns true if the child's value must be read, according to its stat.
bool ChildrenModel::wantsValue(const ChildRow& child) const {
    if (isVisible(child)) return child.needsValue || (!child.line.isEmpty() && !child.data);
    return child.needsValue && isSortedByValue(child);
}

// Reads the stat, and then the value if it is needed.
void ChildrenModel::read(const Child& child, const Done& done) {
    const std::string path = zk::tree::join(path_, child->name);
    session_->stat(path, receiver_.get(), [=, this, number = polls_](const auto& stat) {
        child->lastPoll = number;
        takeStat(*child, stat);
        if (!session_ || !wantsValue(*child)) return done();
        session_->data(path, false, receiver_.get(),
                       [=, this](const auto& value) { takeValue(child, value, done); });
    });
}

void ChildrenModel::takeError(ChildRow& child, const zk::Error& error) {
    if (zk::client::is(error, zk::jute::ErrorCode::NoAuth)) return child.setNote(tr("(protected)"));
    if (zk::client::is(error, zk::jute::ErrorCode::NoNode)) return child.setNote(tr("(deleted)"));
    child.setNote(fromCore(error.sentence()));
    child.hasFailed = outdated_ = true;
}

void ChildrenModel::takeStat(ChildRow& child, const zk::Result<std::optional<zk::jute::Stat>>& found) {
    const bool isNew = std::exchange(child.needsStat, false);
    if (!found && isLostRead(found.error()) && child.data && !child.needsValue) {
        child.hasFailed = outdated_ = true; // Like the editor, the row keeps its value during an outage.
        return;
    }

    const zk::jute::Stat old = child.stat.value_or(zk::jute::Stat());
    child.stat = found ? *found : std::nullopt;
    const zk::jute::Stat now = child.stat.value_or(zk::jute::Stat());
    hasChangedKeys_ = hasChangedKeys_ || now.mzxid != old.mzxid;

    if (!found) return takeError(child, found.error());
    if (!child.stat) return child.setNote(tr("(deleted)"));
    if (now.dataLength > kReadBytes) return child.setNote(tr("(too large to preview)"));

    // The note of an empty value includes the number of children.
    const bool hasChanged = now.mzxid != old.mzxid || now.aversion != old.aversion ||
                            (now.dataLength == 0 && now.numChildren != old.numChildren);
    if (isNew || hasChanged) child.needsValue = true;
}

// Decodes and displays the value, and then calls `done`.
void ChildrenModel::takeValue(const Child& child, const zk::Result<zk::client::Data>& found,
                              const Done& done) {
    if (!found) {
        takeError(*child, found.error());
        return done();
    }
    if (!session_) return done();
    ValueHistory::of(*session_).recordListed(zk::tree::join(path_, child->name), found->bytes, found->stat);

    const auto work = [bytes = found->bytes, path = zk::tree::join(path_, child->name),
                       decode = decoderFor(ZnodeEdits::of(*session_).choices())] {
        constexpr qsizetype kLength = 400;
        const ValueDocument document = decode(bytes, path);
        const QString line = valueLine(document, kLength, SecretDisplay::Revealed);
        const bool hasSecret = searchableText(document).hasSecret();
        return std::tuple(line, hasSecret ? valueLine(document, kLength) : line, hasSecret);
    };

    const auto display = [this, child, done, value = *found,
                          revision = ++child->revision](const auto& decoded) {
        if (revision != child->revision) return done();

        const ChildSortKey old = sortKeyOf(*child);
        const int count = value.stat.numChildren;
        child->setNote({});
        child->stat = value.stat;
        if (value.stat.dataLength > 0)
            std::tie(child->line, child->maskedLine, child->hasSecret) = decoded;
        else if (count == 0)
            child->note = std::get<0>(decoded);
        else
            child->note = value.bytes ? tr("(%Ln children)", nullptr, count)
                                      : tr("(null, %Ln children)", nullptr, count);

        keepData(*child, value);
        hasChangedKeys_ = hasChangedKeys_ || sortKeyOf(*child) != old;
        if (child->hasSecret && !revealed_) Q_EMIT secretMasked();
        done();
    };

    BackgroundTask::run(receiver_.get(), work, display);
}

// Keeps the value for dataAt(). If the values use too much memory, those that are out of view are dropped.
void ChildrenModel::keepData(ChildRow& child, zk::client::Data value) {
    keptBytes_ += std::size_t(value.stat.dataLength);
    child.data = std::make_unique<zk::client::Data>(std::move(value));
    if (keptBytes_ <= kKeptBytes) return;
    keptBytes_ = 0;
    for (const Child& each : byName_)
        if (!isVisible(*each) && !each->line.isEmpty()) each->data.reset();
}

} // namespace viv
