// What the journal keeps, and how it is shown. How a change is undone stands in journal_undo.cpp.
#include "ui/changes/models/journal.h"

#include "tree/acl.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/session_models.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/models/name_display.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/value_display.h"
#include "undo/reversal.h"

#include <QDateTime>

#include <algorithm>

namespace viv {

using zk::jute::Stat;

static std::shared_ptr<Images> shared(Images images) {
    return images.empty() ? nullptr : std::make_shared<Images>(std::move(images));
}

// Returns the paths that the history displays. The roots of a change to one znode can be its ancestors.
static std::vector<std::string> displayedPaths(const zk::undo::Change& change) {
    const bool isOneZnode = change.count == 1 && change.before && change.before->size() == 1;
    return isOneZnode ? std::vector{change.before->front().path} : change.roots;
}

Journal::Journal(Session& session, QObject* parent) : TableModel(ColumnCount, parent), session_(session) {
    connect(&session, &Session::renewed, this, &Journal::examineInterruption);
    connect(&session, &Session::identified, this, &Journal::examineInterruption);

    recheck_.setSingleShot(true);
    recheck_.setInterval(std::chrono::seconds(2));
    connect(&recheck_, &QTimer::timeout, this, &Journal::examineInterruption);
}

Journal& Journal::of(Session& session) {
    return SessionModels::of(session).journal();
}

Journal::Entry Journal::makeEntry(zk::undo::Change change) {
    Entry entry{std::move(change)};
    entry.id = ++lastId_;
    keep(entry, std::exchange(entry.before, nullptr));
    if (entry.bytes > budget_) keep(entry, nullptr); // Dropping older images would not make room for it.
    return entry;
}

void Journal::add(zk::undo::Change change, ChangeStatus status) {
    change.atMs = QDateTime::currentMSecsSinceEpoch();
    change.name = zk::undo::uniqueName(change.atMs);
    change.reverts = status.reverts;
    change.unknown = status.unknown;
    Entry entry = makeEntry(std::move(change));
    store(entry);
    beginInsertRows({}, 0, 0);
    entries_.push_front(std::move(entry));
    endInsertRows();
    const Entry& added = entries_.front();
    Q_EMIT entered(tr("%1 \u00b7 %2").arg(rootsText(displayedPaths(added)), whatText(added)));
    trim();
}

void Journal::keep(Entry& entry, std::shared_ptr<Images> images) {
    imageBytes_ -= std::exchange(entry.bytes, 0);
    entry.before = std::move(images);
    if (!entry.before) return;
    for (const Image& image : *entry.before)
        entry.bytes += image.size();
    imageBytes_ += entry.bytes;
}

void Journal::removeEntry(int row) {
    const auto entry = entries_.begin() + row;
    keep(*entry, nullptr);
    if (folder_)
        folder_->post([history = folder_->history(key_), removed = *entry] {
            history.remove(removed);
        });

    beginRemoveRows({}, row, row);
    entries_.erase(entry);
    endRemoveRows();
}

void Journal::trim() {
    while (entries_.size() > kEntries)
        removeEntry(int(entries_.size()) - 1);
    for (std::size_t row = entries_.size(); row-- > 0 && imageBytes_ > budget_;) {
        if (!entries_[row].before) continue;
        keep(entries_[row], nullptr);
        entries_[row].originalRevisions.clear();
        store(entries_[row]);
        show(entries_[row]);
    }
}

const Journal::Entry* Journal::find(int id) const {
    const auto found =
        std::find_if(entries_.begin(), entries_.end(), [id](const Entry& each) { return each.id == id; });
    return found == entries_.end() ? nullptr : &*found;
}

const Journal::Entry* Journal::findNamed(const std::string& name) const {
    const auto found = std::ranges::find(entries_, name, &Entry::name);
    return found == entries_.end() ? nullptr : &*found;
}

int Journal::rowOf(int id) const {
    const auto found = std::ranges::find(entries_, id, &Entry::id);
    return found == entries_.end() ? -1 : int(found - entries_.begin());
}

std::string Journal::nameOfCopyAt(const std::vector<std::string>& roots) const {
    const auto copy = std::ranges::find_if(entries_, [&](const Entry& each) {
        return each.kind == Kind::Write && each.stage == Stage::Done && each.roots == roots;
    });
    return copy == entries_.end() ? std::string() : copy->name;
}

void Journal::show(const Entry& entry) {
    const auto at =
        std::find_if(entries_.begin(), entries_.end(), [&](const Entry& each) { return &each == &entry; });
    const int row = int(at - entries_.begin());
    Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
}

void Journal::wrote(const std::string& path, zk::Buffer before, const Stat& after,
                    std::vector<zk::jute::Acl> acl, ChangeStatus status) {
    add({.kind = Kind::Set,
         .roots = {path},
         .before = std::make_shared<Images>(Images{{path, std::move(before), std::move(acl), after}}),
         .left = {after.czxid, after.version},
         .stoodOn = {after.czxid, after.version - 1}},
        status);
}
void Journal::created(const std::string& path, const Stat& after, ChangeStatus status) {
    add({.kind = Kind::Create, .roots = {path}, .left = {after.czxid, after.version}}, status);
}
void Journal::createdBelow(int id, const std::string& path, const Stat& after) {
    Entry* const ancestors = find(id);
    if (ancestors == nullptr || ancestors->stage != Stage::Done) return created(path, after);

    Images all = ancestors->before ? *ancestors->before : Images();
    if (ancestors->kind == Kind::Create) {
        all.push_back({ancestors->roots.front(), {}, {}, {}});
        all.back().stat.czxid = ancestors->left.czxid;
    }
    all.push_back({path, {}, {}, after});

    const std::vector<std::string> roots = ancestors->roots;
    const std::size_t count = ancestors->count + 1;
    removeEntry(rowOf(id));
    wroteBranch(roots, count, all.size() == count ? std::move(all) : Images(),
                {zk::undo::Origin::Kind::Create});
}
void Journal::changedAcl(const std::string& path, std::vector<zk::jute::Acl> before, const Stat& after) {
    changedAcls({path}, 1, {{path, {}, std::move(before), after}});
}
void Journal::changedAcls(std::vector<std::string> roots, std::size_t count, Images before,
                          ChangeStatus status) {
    add({.kind = Kind::Acl, .roots = std::move(roots), .count = count, .before = shared(std::move(before))},
        status);
}
void Journal::deleted(std::vector<std::string> roots, std::size_t count, Images images, ChangeStatus status) {
    add({.kind = Kind::Delete,
         .roots = std::move(roots),
         .count = count,
         .before = shared(std::move(images))},
        status);
}
void Journal::movedAway(const Operation& deletion, std::size_t count, Images images, std::string copy,
                        ChangeStatus status) {
    add({.kind = Kind::Delete,
         .roots = deletion.roots,
         .count = count,
         .before = shared(std::move(images)),
         .movedTo = deletion.others.front(),
         .copy = std::move(copy)},
        status);
}

std::string Journal::setOrigin(int id, zk::undo::Origin origin) {
    Entry* const entry = find(id);
    if (entry == nullptr) return {};

    entry->origin = std::move(origin);
    store(*entry);
    show(*entry);
    return entry->name;
}

void Journal::markAsRemoval(int id, const std::string& target, const std::string& copy) {
    Entry* const entry = find(id);
    if (entry == nullptr) return;

    entry->movedTo = target;
    entry->copy = copy;
    store(*entry);
    show(*entry);
}

bool Journal::isListed(int row) const {
    const Entry& copy = entries_[std::size_t(row)];
    if (!zk::undo::isMovedCopy(copy)) return true;
    return std::none_of(entries_.begin(), entries_.begin() + row, [&](const Entry& removal) {
        return removal.copy == copy.name && removal.stage == copy.stage;
    });
}

void Journal::wroteBranch(std::vector<std::string> roots, std::size_t count, Images changed,
                          zk::undo::Origin origin, ChangeStatus status) {
    add({.kind = Kind::Write,
         .roots = std::move(roots),
         .count = count,
         .before = shared(std::move(changed)),
         .origin = std::move(origin)},
        status);
}

void Journal::changedQuota(const std::string& path, std::optional<QuotaLimits> before,
                           std::optional<QuotaLimits> after, ChangeStatus status) {
    add({.kind = Kind::Quota, .roots = {path}, .quotaBefore = before, .quotaAfter = after}, status);
}

const Image* Journal::imageOf(int row) const {
    if (row < 0 || row >= int(entries_.size())) return nullptr;
    const Entry& entry = entries_[std::size_t(row)];
    const bool none =
        !entry.before || entry.count != 1 || (entry.kind == Kind::Write && entry.before->front().isAbsent());
    return none ? nullptr : &entry.before->front();
}

QString rootsText(const std::vector<std::string>& roots) {
    const QString first = displayedName(roots.front(), false);
    return roots.size() == 1 ? first : Journal::tr("%1 and %2 more").arg(first, countText(roots.size() - 1));
}

// Decodes and elides each long path in the text. A label cannot wrap one, and would widen the window.
static QString withShortPaths(const QString& text) {
    constexpr qsizetype kHead = 80, kTail = 20; // in characters
    QStringList words = text.split(u' ');
    for (QString& word : words) {
        if (word.size() > kHead + kTail) word = displayedName(word.toStdString());
        if (word.size() > kHead + kTail) word = word.left(kHead) + u'\u2026' + word.right(kTail);
    }
    return words.join(u' ');
}

QString interruptionText(const Operation& operation, const QString& where) {
    const QString brief = withShortPaths(where);
    if (operation.isOneRequest())
        return Journal::tr("The connection was closed before the server had confirmed a change to %1.")
            .arg(brief);
    if (operation.origin.kind == zk::undo::Origin::Kind::Replace)
        return Journal::tr("The replacement of text in %1 was interrupted.").arg(brief);

    switch (operation.kind) {
    case Operation::Kind::Delete: return Journal::tr("The deletion of %1 was interrupted.").arg(brief);
    case Operation::Kind::Import: return Journal::tr("The import to %1 was interrupted.").arg(brief);
    case Operation::Kind::Copy: return Journal::tr("The copy to %1 was interrupted.").arg(brief);
    case Operation::Kind::Move: return Journal::tr("The move to %1 was interrupted.").arg(brief);
    case Operation::Kind::DeleteSource:
        return Journal::tr("The move of %1 was interrupted while the source was being deleted.").arg(brief);
    case Operation::Kind::SetAcl: return Journal::tr("The ACL change of %1 was interrupted.").arg(brief);
    case Operation::Kind::SetQuota:
    case Operation::Kind::CreateSequential: break; // Each of these is one request.
    }
    return {};
}

QString pathsText(const std::vector<std::string>& paths) {
    constexpr std::size_t kListed = 3;
    QStringList first;
    for (std::size_t at = 0; at < std::min(paths.size(), kListed); ++at)
        first += withShortPaths(displayedName(paths[at], false));
    return paths.size() <= kListed
               ? listed(first)
               : Journal::tr("%1 and %2 more").arg(listed(first), countText(paths.size() - kListed));
}

QString unknownWritesText(const Session& session) {
    return Journal::tr("The connection was lost, so the result of the change to %1 is unknown. It will be "
                       "checked after reconnecting.")
        .arg(pathsText(session.unknownWrites()));
}

QString alreadySentText(const std::string& path) {
    return alreadySentText(std::vector{path});
}

QString alreadySentText(const std::vector<std::string>& paths) {
    return Journal::tr(
               "The change to %1 had already been sent, so the server may still apply it. If it does, "
               "you can undo the change.")
        .arg(pathsText(paths));
}

QString briefAclText(const std::vector<zk::jute::Acl>& acl) {
    if (acl.empty()) return {};
    zk::jute::Acl first = acl.front();
    first.id.id = zk::tree::userName(first.id);
    if (acl.size() == 1) return aclText({first});
    return Journal::tr("%1 and %2 more").arg(aclText({first}), countText(acl.size() - 1));
}

QString Journal::changeText(const Entry& entry) const {
    const QString path = rootsText(entry.roots);
    if (zk::undo::isRemoval(entry)) return tr("move of %1").arg(path);
    if (zk::undo::isMovedCopy(entry)) return tr("move to %1").arg(path);
    if (entry.origin.kind == zk::undo::Origin::Kind::Commit) return tr("commit to %1").arg(path);
    if (entry.origin.kind == zk::undo::Origin::Kind::Create) return tr("creation of %1").arg(path);

    switch (entry.kind) {
    case Kind::Set: return tr("value change of %1").arg(path);
    case Kind::Create: return tr("creation of %1").arg(path);
    case Kind::Acl:
        return (entry.count > 1 ? tr("recursive ACL change of %1") : tr("ACL change of %1")).arg(path);
    case Kind::Delete: return tr("deletion of %1").arg(path);
    case Kind::Restore: return tr("restoration of %1").arg(path);
    case Kind::Quota: return tr("quota change of %1").arg(path);
    case Kind::Write: return tr("write to %1").arg(path);
    }
    return {};
}

QString Journal::whatText(const Entry& entry) const {
    if (entry.unknown == 0) return effectText(entry);
    if (entry.unknown >= entry.count) return tr("result unknown");
    return tr("%1 (unconfirmed: %2)").arg(effectText(entry), countText(entry.unknown));
}

QString Journal::effectText(const Entry& entry) const {
    const int count = int(entry.count);
    if (!entry.movedTo.empty()) return tr("moved to %1").arg(fromUtf8(entry.movedTo));
    if (entry.origin.kind == zk::undo::Origin::Kind::Commit)
        return tr("%Ln changes committed", nullptr, count);
    if (entry.origin.kind == zk::undo::Origin::Kind::Create) return tr("%Ln znodes created", nullptr, count);

    switch (entry.kind) {
    case Kind::Set: return tr("value set, now version %1").arg(entry.stoodOn.version + 1);
    case Kind::Create: return tr("created");
    case Kind::Acl: return entry.count == 1 ? tr("ACL set") : tr("ACL set on %Ln znodes", nullptr, count);
    case Kind::Delete: return entry.count == 1 ? tr("deleted") : tr("%Ln znodes deleted", nullptr, count);
    case Kind::Restore: return tr("%Ln znodes restored", nullptr, count);
    case Kind::Write:
        if (isRestoration(entry)) return tr("%Ln znodes restored", nullptr, count);
        if (entry.before && std::ranges::any_of(*entry.before, &Image::deleted))
            return tr("%Ln znodes written or deleted", nullptr, count);
        return tr("%Ln znodes written", nullptr, count);
    case Kind::Quota:
        return !entry.quotaAfter   ? tr("quota removed")
               : entry.quotaBefore ? tr("quota changed")
                                   : tr("quota set");
    }
    return {};
}

// Of a value its beginning, of an ACL its entries.
QString Journal::beforeText(const Entry& entry) const {
    constexpr qsizetype kShownCharacters = 60;
    constexpr std::size_t kDecodedBytes = 1024; // The value is decoded whenever its row is painted.
    if (entry.kind == Kind::Quota)
        return entry.quotaBefore ? fromUtf8(toText(*entry.quotaBefore)) : tr("none");
    if (entry.kind == Kind::Create || entry.kind == Kind::Restore) return tr("did not exist");
    if (!entry.before) return tr("no copy kept");
    if (entry.kind == Kind::Write && std::all_of(entry.before->begin(), entry.before->end(),
                                                 [](const Image& image) { return image.isAbsent(); }))
        return tr("did not exist");
    if (entry.count > 1)
        return tr("%Ln znodes, %1", nullptr, int(entry.before->size())).arg(sizeText(qint64(entry.bytes)));
    const Image& image = entry.before->front();
    if (entry.kind == Kind::Acl) return briefAclText(image.acl);
    if (!image.bytes) return tr("null");
    const QString size = sizeText(qint64(image.bytes->size()));
    if (image.bytes->empty() || image.bytes->size() > kDecodedBytes ||
        decodingCostOf(*image.bytes) > BackgroundTask::kInlineBytes)
        return size;
    const ValueDocument value = decoderFor(ZnodeEdits::of(session_).choices())(image.bytes, image.path);
    if (!readableText(value)) return size;
    return QStringLiteral("%1 \u00b7 %2").arg(valueLine(value, kShownCharacters), size);
}

QVariant Journal::copiedCell(const Entry& entry, int column) const {
    if (column == Path) {
        QStringList paths;
        for (const std::string& root : displayedPaths(entry))
            paths += fromUtf8(root);
        return paths.join(u' ');
    }
    if (column != Before || !entry.before || entry.count > 1 || entry.kind == Kind::Restore) return {};
    const Image& image = entry.before->front();
    if (entry.kind == Kind::Acl) return aclText(image.acl);
    if (entry.kind == Kind::Write && image.isAbsent()) return {};
    return clipboardText(decoderFor(ZnodeEdits::of(session_).choices())(image.bytes, image.path));
}

static QString withOrigin(const QString& change, const zk::undo::Origin& origin) {
    using enum zk::undo::Origin::Kind;
    if (origin.source.empty())
        return origin.kind == Replace ? Journal::tr("%1 (text replaced)").arg(change) : change;

    const QString source = fromUtf8(origin.source);
    switch (origin.kind) {
    case Copy: return Journal::tr("%1 (copied from %2)").arg(change, source);
    case Move: return Journal::tr("%1 (moved from %2)").arg(change, source);
    case Import: return Journal::tr("%1 (imported from %2)").arg(change, source);
    case Replace: return Journal::tr("%1 (replaced %2)").arg(change, source);
    case Restore: return Journal::tr("%1 (restored from %2)").arg(change, source);
    default: return change;
    }
}

QVariant Journal::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Entry& entry = entries_[std::size_t(index.row())];
    if (role == Qt::ToolTipRole && index.column() == Before && entry.kind == Kind::Acl)
        if (const Image* image = imageOf(index.row())) return aclText(image->acl);
    if (role == kCopyRole) return copiedCell(entry, index.column());
    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
    case When: return momentText({entry.atMs});
    case What: return withOrigin(whatText(entry), entry.origin);
    case Path: return rootsText(displayedPaths(entry));
    case Before: return beforeText(entry);
    default:
        switch (entry.stage) {
        case Stage::InProgress: return tr("being undone");
        case Stage::Undone: return tr("undone");
        case Stage::Partial: return tr("partly undone");
        case Stage::Done: return entry.reverts ? tr("undo of an earlier change") : QString();
        }
        return {};
    }
}

QStringList Journal::titles() const {
    return {tr("Time"), tr("Change"), tr("Path"), tr("Previous state"), tr("Status")};
}

} // namespace viv
