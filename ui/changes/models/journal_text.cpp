// The wording of changes and of interrupted operations. Each undo::Origin has its texts here.
#include "ui/changes/models/journal.h"

#include "tree/acl.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/models/name_display.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/value_display.h"
#include "undo/reversal.h"

#include <algorithm>
#include <span>

namespace viv {

static QString firstPathText(std::span<const std::string> paths) {
    const QString first = displayedName(paths.front(), false);
    return paths.size() == 1 ? first : Journal::tr("%1 and %2 more").arg(first, countText(paths.size() - 1));
}

QString rootsText(const std::vector<std::string>& roots) {
    return firstPathText(roots);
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
    if (operation.isOneRequest)
        return Journal::tr("The connection was closed before the server had confirmed a change to %1.")
            .arg(brief);

    if (operation.isMove() && operation.deletes())
        return Journal::tr("The move of %1 was interrupted while the source was being deleted.").arg(brief);
    if (operation.isMove()) return Journal::tr("The move to %1 was interrupted.").arg(brief);

    switch (operation.origin.kind) {
    case Journal::Kind::Delete: return Journal::tr("The deletion of %1 was interrupted.").arg(brief);
    case Journal::Kind::Copy: return Journal::tr("The copy to %1 was interrupted.").arg(brief);
    case Journal::Kind::SetAcl: return Journal::tr("The ACL change of %1 was interrupted.").arg(brief);
    case Journal::Kind::Replace:
        return Journal::tr("The replacement of text in %1 was interrupted.").arg(brief);
    case Journal::Kind::Import: return Journal::tr("The import to %1 was interrupted.").arg(brief);
    default: return Journal::tr("The change to %1 was interrupted.").arg(brief);
    }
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

// Returns the paths that the history displays. The roots of a change to one znode can be its ancestors.
static std::span<const std::string> displayedPaths(const Journal::Change& change) {
    const zk::plan::Step* const step = change.onlyStep();
    return step != nullptr ? std::span(&step->path, 1) : std::span(change.roots);
}

// Names a change in a sentence, as in "Undone: deletion of /app."
static QString changeText(const Journal::Change& change) {
    using Kind = Journal::Kind;
    const QString path = rootsText(change.roots);
    if (zk::undo::isRemoval(change)) return Journal::tr("move of %1").arg(path);
    if (change.listsOnlyRoots) return Journal::tr("restoration of %1").arg(path);

    switch (change.origin.kind) {
    case Kind::SetValue: return Journal::tr("value change of %1").arg(path);
    case Kind::SetAcl:
        return (change.count > 1 ? Journal::tr("recursive ACL change of %1")
                                 : Journal::tr("ACL change of %1"))
            .arg(path);
    case Kind::SetQuota: return Journal::tr("quota change of %1").arg(path);
    case Kind::Create: return Journal::tr("creation of %1").arg(path);
    case Kind::Delete: return Journal::tr("deletion of %1").arg(path);
    case Kind::Move: return Journal::tr("move to %1").arg(path);
    case Kind::Commit: return Journal::tr("commit to %1").arg(path);
    default: return Journal::tr("write to %1").arg(path);
    }
}

// Describes a change in the table, as in "3 znodes deleted".
static QString effectText(const Journal::Change& change) {
    using Kind = Journal::Kind;
    if (zk::undo::isRemoval(change)) return Journal::tr("moved to %1").arg(fromUtf8(change.movedTo));
    if (change.quota && !change.quota->after) return Journal::tr("quota removed");
    if (change.quota) return change.quota->before ? Journal::tr("quota changed") : Journal::tr("quota set");

    const int count = int(change.count);
    const zk::plan::Step* const step = change.onlyStep();
    switch (change.origin.kind) {
    case Kind::SetValue:
        if (step == nullptr || !step->after) return Journal::tr("value set");
        return Journal::tr("value set, now version %1").arg(step->after->version);
    case Kind::SetAcl:
        return count == 1 ? Journal::tr("ACL set") : Journal::tr("ACL set on %Ln znodes", nullptr, count);
    case Kind::Create:
        return count == 1 ? Journal::tr("created") : Journal::tr("%Ln znodes created", nullptr, count);
    case Kind::Delete:
        return count == 1 ? Journal::tr("deleted") : Journal::tr("%Ln znodes deleted", nullptr, count);
    case Kind::Commit: return Journal::tr("%Ln changes committed", nullptr, count);
    default: break;
    }

    if (change.isRestoration()) return Journal::tr("%Ln znodes restored", nullptr, count);
    if (change.steps && std::ranges::any_of(*change.steps, &zk::plan::Step::isDeletion))
        return Journal::tr("%Ln znodes written or deleted", nullptr, count);
    return Journal::tr("%Ln znodes written", nullptr, count);
}

static QString whatText(const Journal::Change& change) {
    if (change.unknown == 0) return effectText(change);
    if (change.unknown >= change.count) return Journal::tr("result unknown");
    return Journal::tr("%1 (unconfirmed: %2)").arg(effectText(change), countText(change.unknown));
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

QString Journal::summaryText(const Change& change) {
    return tr("%1 \u00b7 %2").arg(firstPathText(displayedPaths(change)), whatText(change));
}

QString Journal::undoneText(const Change& change) {
    return (change.stage == Stage::Partial ? tr("Partly undone: %1.") : tr("Undone: %1."))
        .arg(changeText(change));
}

// Returns the previous state of a change to one znode, or null.
static const zk::plan::State* onlyPreviousState(const Journal::Change& change) {
    const zk::plan::Step* const step = change.onlyStep();
    return step != nullptr && step->before ? &*step->before : nullptr;
}

// Returns the start of the previous value, or of the previous ACL if only that was changed.
QString Journal::beforeText(const Entry& entry) const {
    constexpr qsizetype kShownCharacters = 60;
    constexpr std::size_t kDecodedBytes = 1024; // The value is decoded whenever its row is painted.
    if (entry.quota) return entry.quota->before ? fromUtf8(toText(*entry.quota->before)) : tr("none");
    if (!entry.hasCopy()) return tr("no copy kept");
    if (!entry.hasPreviousStates()) return tr("did not exist");

    const zk::plan::State* const state = onlyPreviousState(entry);
    if (state == nullptr)
        return tr("%Ln znodes, %1", nullptr, int(entry.steps->size())).arg(sizeText(qint64(entry.bytes)));
    if (!state->value) return briefAclText(state->acl.value());

    const zk::Buffer& bytes = *state->value;
    if (!bytes) return tr("null");
    QString size = sizeText(qint64(bytes->size()));
    if (bytes->empty() || bytes->size() > kDecodedBytes ||
        decodingCostOf(*bytes) > BackgroundTask::kInlineBytes)
        return size;

    const ValueDocument value = decoderFor(ZnodeEdits::of(session_).choices())(bytes, entry.onlyStep()->path);
    if (!readableText(value)) return size;
    return QStringLiteral("%1 \u00b7 %2").arg(valueLine(value, kShownCharacters), size);
}

// Returns the whole text of a cell that shows only a part of it, and otherwise an invalid QVariant.
QVariant Journal::copiedCell(const Change& change, int column) const {
    if (column == Path) {
        QStringList paths;
        for (const std::string& root : displayedPaths(change))
            paths += fromUtf8(root);
        return paths.join(u' ');
    }

    const zk::plan::State* const state = onlyPreviousState(change);
    if (column != Before || state == nullptr) return {};
    if (!state->value) return aclText(state->acl.value());
    return clipboardText(
        decoderFor(ZnodeEdits::of(session_).choices())(*state->value, change.onlyStep()->path));
}

QVariant Journal::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Entry& entry = changes_.entries()[std::size_t(index.row())];
    const bool isAcl = index.column() == Before && entry.origin.kind == Kind::SetAcl;
    if (role == Qt::ToolTipRole && isAcl) return copiedCell(entry, Before);
    if (role == kCopyRole) return copiedCell(entry, index.column());
    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
    case When: return momentText({entry.atMs});
    case What: return withOrigin(whatText(entry), entry.origin);
    case Path: return firstPathText(displayedPaths(entry));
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
