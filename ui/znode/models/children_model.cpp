#include "ui/znode/models/children_model.h"

#include "acts/natural_order.h"
#include "summary/reader.h"
#include "summary/secrets.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/summary/models/summary_loader.h"
#include "ui/tree/models/tree_level.h"
#include "ui/value/models/value_display.h"
#include "ui/value/models/znode_edits.h"
#include "ui/znode/models/stat_model.h"

#include <QGuiApplication>

#include <algorithm>
#include <unordered_map>

namespace viv {

struct ChildrenModel::Child {
    std::string name;
    zk::jute::Stat stat{};
    QString line{}, maskedLine{};
    QString note{}; // Displayed if there is no line.
    bool hasStat = false, needsStat = true, needsValue = false;
    bool isCurrent = false; // True if the stat was requested since the last poll.

    void setNote(const QString& text) {
        note = text;
        line = maskedLine = QString();
        needsValue = false;
    }
    void setError(const zk::Error& error) {
        setNote(zk::client::is(error, zk::jute::ErrorCode::NoAuth) ? ChildrenModel::tr("(protected)")
                                                                   : fromCore(error.sentence()));
    }
};

ChildrenModel::ChildrenModel(QObject* parent) : TableModel(ColumnCount, parent) {
    connect(&timer_, &QTimer::timeout, this, [this] {
        if (pending_ == 0 && (outdated_ || isLive_())) poll();
        if (!rows_.empty()) Q_EMIT dataChanged(index(0, Modified), index(rowCount() - 1, Modified));
    });
}

void ChildrenModel::open(Session* session, const std::string& path) {
    stop();
    if (session_) session_->disconnect(this);
    session_ = session;
    path_ = path;
    revealed_ = false;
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

void ChildrenModel::stop() {
    receiver_.reset();
    pending_ = 0;
    timer_.stop();
}

void ChildrenModel::reload() {
    stop();
    receiver_ = std::make_unique<QObject>();
    for (const auto& child : rows_)
        child->needsStat = true;
    poll();
}

void ChildrenModel::refresh() {
    if (!receiver_ || !session_) return;
    outdated_ = true;
    if (pauseMs() < timer_.remainingTime()) timer_.start(pauseMs());
}

// Listing a hundred names counts as one request.
int ChildrenModel::pauseMs() const {
    return SummaryLoader::pauseMs(std::size_t(std::min(visibleCount_, rowCount())) + rows_.size() / 100,
                                  session_->isProduction(), outdated_);
}

// Returns a callback for one request. The next batch starts when all callbacks have run.
template <class Then>
auto ChildrenModel::tracked(Then then) {
    ++pending_;
    return [this, then](const auto& result) {
        if (!session_) return;
        then(result);
        if (--pending_ > 0) return;
        if (!rows_.empty()) Q_EMIT dataChanged(index(0, Value), index(rowCount() - 1, Modified));
        proceed();
    };
}

void ChildrenModel::poll() {
    if (!receiver_ || !session_) return;
    outdated_ = false;
    timer_.start(pauseMs());
    for (const auto& child : rows_)
        child->isCurrent = false;
    session_->stat(
        path_, receiver_.get(), tracked([this](const zk::Result<std::optional<zk::jute::Stat>>& found) {
            if (!found) return clear(failureSentence(Deed::List, path_, found.error()));
            const zk::jute::Stat stat = found->value_or(zk::jute::Stat());
            if (stat.numChildren == 0) return clear(tr("This znode has no children."));
            if (std::size_t(stat.numChildren) > zk::summary::kMaxChildren)
                return clear(tr("This znode has more than %1 children. Expand it in the tree to list them.")
                                 .arg(countText(zk::summary::kMaxChildren)));
            if (listed_ != stat.pzxid) list();
        }));
}

void ChildrenModel::list() {
    session_->children(
        path_, false, receiver_.get(), tracked([this](const zk::Result<zk::client::Children>& found) {
            if (!found) return clear(failureSentence(Deed::List, path_, found.error()));
            listed_ = found->stat.pzxid;
            std::unordered_map<std::string_view, std::shared_ptr<Child>> known;
            for (const auto& child : rows_)
                known[child->name] = child;
            Rows rows;
            for (const std::string& name : found->names)
                rows.push_back(known.contains(name) ? known[name] : std::make_shared<Child>(Child{name}));
            arrange(std::move(rows));
        }));
}

void ChildrenModel::clear(const QString& reason) {
    beginResetModel();
    rows_.clear();
    listed_.reset();
    endResetModel();
    Q_EMIT emptied(reason);
}

void ChildrenModel::setVisibleRows(int first, int count) {
    firstVisible_ = first;
    visibleCount_ = count;
    proceed();
}

// Sends the next batch of requests, starting with the visible rows. Sorts when nothing is left to read.
void ChildrenModel::proceed() {
    constexpr int kBatch = 64;
    if (pending_ > 0 || !receiver_ || !session_) return;
    for (int offset = 0; offset < rowCount() && pending_ < kBatch; ++offset) {
        const bool isVisible = offset < std::min(visibleCount_, rowCount() - firstVisible_);
        if (!isVisible && sortColumn_ == Name) break;
        const auto& child = rows_[std::size_t((firstVisible_ + offset) % rowCount())];
        if (child->needsStat || (isVisible && !child->isCurrent))
            readStat(child);
        else if (child->needsValue &&
                 (isVisible || (sortColumn_ == Value && child->stat.dataLength <= kSortedBytes)))
            readValue(child);
    }
    if (pending_ == 0 && std::exchange(unsorted_, false) && sortColumn_ != Name) arrange(rows_);
}

void ChildrenModel::readStat(const std::shared_ptr<Child>& child) {
    const auto take = [this, child](const zk::Result<std::optional<zk::jute::Stat>>& found) {
        const bool isNew = std::exchange(child->needsStat, false);
        const zk::jute::Stat stat = found ? found->value_or(zk::jute::Stat()) : zk::jute::Stat();
        const zk::jute::Stat old = std::exchange(child->stat, stat);
        child->isCurrent = true;
        child->hasStat = found && *found;
        unsorted_ = unsorted_ || stat.mzxid != old.mzxid;
        if (!found) return child->setError(found.error());
        if (!*found) return child->setNote(tr("(deleted)"));
        if (stat.dataLength > kReadBytes) return child->setNote(tr("(too large to preview)"));
        if (stat.dataLength == 0)
            return child->setNote(stat.numChildren > 0 ? tr("(%Ln children)", nullptr, stat.numChildren)
                                                       : tr("(empty)"));
        if (isNew || !child->note.isEmpty() || stat.mzxid != old.mzxid) child->needsValue = true;
    };
    session_->stat(zk::tree::join(path_, child->name), receiver_.get(), tracked(take));
}

void ChildrenModel::readValue(const std::shared_ptr<Child>& child) {
    const std::string path = zk::tree::join(path_, child->name);
    const auto display = [this, child](const std::pair<QString, QString>& lines) {
        child->setNote({});
        std::tie(child->line, child->maskedLine) = lines;
        // The name of the znode can be that of a secret, such as "db.password".
        const bool isFlag = child->line == u"true" || child->line == u"false";
        if (!isFlag && zk::summary::withoutSecrets(child->name + "=x").ends_with(zk::summary::kMask))
            child->maskedLine = fromUtf8(zk::summary::kMask);
        unsorted_ = true;
        if (lineOf(*child) != child->line) Q_EMIT secretMasked();
    };
    const auto take = [this, child, path, display](const zk::Result<zk::client::Data>& found) {
        if (!found) return child->setError(found.error());
        const auto work = [bytes = found->bytes, path,
                           decode = decoderFor(ZnodeEdits::of(*session_).choices())] {
            constexpr qsizetype kLength = 400;
            const ValueDocument document = decode(bytes, path);
            return std::pair(valueLine(document, kLength, SecretDisplay::Revealed),
                             valueLine(document, kLength));
        };
        BackgroundTask::run(receiver_.get(), work, tracked(display));
    };
    session_->data(path, false, receiver_.get(), tracked(take));
}

void ChildrenModel::sort(int column, Qt::SortOrder order) {
    sortColumn_ = column;
    sortOrder_ = order;
    arrange(rows_);
    if (receiver_ && column != Name) reload(); // The rows that are out of view may have changed.
}

// Sorts and displays the rows. The selection and an open editor follow their child.
void ChildrenModel::arrange(Rows rows) {
    std::ranges::sort(rows, [this](const auto& one, const auto& other) {
        const Child &a = sortOrder_ == Qt::AscendingOrder ? *one : *other,
                    &b = sortOrder_ == Qt::AscendingOrder ? *other : *one;
        const auto text = [this](const Child& child) {
            return child.stat.dataLength <= kSortedBytes ? lineOf(child) : QString();
        };
        if (sortColumn_ == Value && text(a) != text(b))
            return zk::acts::naturallyBefore(text(a).toStdString(), text(b).toStdString());
        if (sortColumn_ == Size && a.stat.dataLength != b.stat.dataLength)
            return a.stat.dataLength < b.stat.dataLength;
        if (sortColumn_ == Modified && a.stat.mzxid != b.stat.mzxid) return a.stat.mzxid < b.stat.mzxid;
        return before(TreeOrder::Sequence, a.name, b.name);
    });
    Q_EMIT layoutAboutToBeChanged();
    rows_.swap(rows);
    const QModelIndexList old = persistentIndexList();
    QModelIndexList moved;
    for (const QModelIndex& each : old)
        moved += index(int(std::ranges::find(rows_, rows[std::size_t(each.row())]) - rows_.begin()),
                       each.column());
    changePersistentIndexList(old, moved);
    Q_EMIT layoutChanged();
}

void ChildrenModel::revealSecrets() {
    revealed_ = true;
    arrange(rows_);
}

const QString& ChildrenModel::lineOf(const Child& child) const {
    return revealed_ ? child.line : child.maskedLine;
}

bool ChildrenModel::isMasked(int row) const {
    return lineOf(*rows_[std::size_t(row)]) != rows_[std::size_t(row)]->line;
}

std::string ChildrenModel::pathAt(int row) const {
    return zk::tree::join(path_, rows_[std::size_t(row)]->name);
}

QVariant ChildrenModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Child& child = *rows_[std::size_t(index.row())];
    const int column = index.column();
    if (role == Qt::ForegroundRole && (column > Value || (column == Value && child.line.isEmpty())))
        return themeOf(QGuiApplication::palette()).quiet;
    if (role != Qt::DisplayRole) return {};
    if (column == Name) return fromUtf8(revealed_ ? child.name : zk::summary::withoutSecrets(child.name));
    if (column == Value) return child.line.isEmpty() ? child.note : lineOf(child);
    if (column == Size) return child.hasStat ? sizeText(child.stat.dataLength) : QString();
    return child.stat.mtime != 0 ? ageText(QDateTime::currentMSecsSinceEpoch() - child.stat.mtime)
                                 : QString();
}

} // namespace viv
