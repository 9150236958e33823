// How the journal undoes a change, and what that means to the changes before it.
#include "ui/changes/models/journal.h"

#include "ui/bridge/text.h"

#include <algorithm>

namespace viv {

using zk::jute::ErrorCode;
using zk::jute::Stat;

static QString changedSince(const std::string& path) {
    return Journal::tr("%1 was modified or recreated after this change, so the undo skipped it. Check the "
                       "znode and edit it manually.")
        .arg(fromUtf8(path));
}

static QString goneAlready(const std::string& path) {
    return Journal::tr("%1 has already been deleted.").arg(fromUtf8(path));
}

// After a partial deletion, the restored znodes need not include the roots that the user selected.
static std::vector<std::string> topmostPaths(const Images& znodes) {
    std::vector<std::string> paths;
    for (const Image& znode : znodes)
        paths.push_back(znode.path);
    return withoutDescendants(std::move(paths));
}

int Journal::newest() const {
    const auto found = std::find_if(entries_.begin(), entries_.end(), [](const Entry& entry) {
        return entry.stage == Stage::Done && !entry.reverts;
    });
    return found == entries_.end() ? -1 : int(found - entries_.begin());
}

QString Journal::whyNot(int row) const {
    if (row < 0 || row >= int(entries_.size())) return tr("There is no change to undo.");
    const Entry& entry = entries_[std::size_t(row)];
    if (entry.stage == Stage::Undone) return tr("This change has already been undone.");
    if (session_.readOnly()) return tr("Changes cannot be undone on a read-only connection.");
    const bool wantsImages = entry.kind == Kind::Set || entry.kind == Kind::Acl ||
                             entry.kind == Kind::Delete || entry.kind == Kind::Write;
    if (wantsImages && !entry.before)
        return tr("No copy of the previous state of %1 was kept.").arg(rootsText(entry.roots));
    if (std::any_of(entries_.begin(), entries_.end(),
                    [](const Entry& each) { return each.stage == Stage::InProgress; }))
        return tr("Another change is being undone. Try again in a moment.");
    return {};
}

void Journal::undo(int row) {
    startUndo(row, Confirmation::IfNeeded);
}

void Journal::undoAfterAsking(int row) {
    startUndo(row, Confirmation::Required);
}

void Journal::undoConfirmed(int id) {
    startUndo(rowOf(id), Confirmation::Given);
}

void Journal::startUndo(int row, Confirmation confirmation) {
    if (const QString why = whyNot(row); !why.isEmpty()) return Q_EMIT refused(why);
    Entry& entry = entries_[std::size_t(row)];
    const bool asks = confirmation == Confirmation::Required || entry.loaded;
    const bool previewed = entry.kind == Kind::Create ? asks || careful_ : bulk(entry.id).has_value();
    if (previewed && entry.kind != Kind::Create) return Q_EMIT previewAsked(entry.id);
    if (!previewed && confirmation != Confirmation::Given && (asks || session_.isProduction()))
        return Q_EMIT confirmationRequested(entry.id);
    entry.stage = Stage::InProgress;
    show(entry);
    if (previewed) return lookAtCreated(entry);
    switch (entry.kind) {
    case Kind::Set: return undoSet(entry);
    case Kind::Quota: return undoQuota(entry);
    default: return undoAlone(entry);
    }
}

std::optional<Journal::Bulk> Journal::bulk(int id) const {
    const Entry* entry = find(id);
    const bool previewed = entry != nullptr && (entry->count > 1 || entry->kind == Kind::Restore ||
                                                entry->kind == Kind::Write || entry->kind == Kind::Create);
    return previewed ? std::optional(Bulk{entry->kind, entry->roots, entry->before}) : std::nullopt;
}

// An empty problem: it is done.
void Journal::finish(int id, const QString& problem) {
    Entry* entry = find(id);
    if (entry == nullptr) return;
    if (entry->stage == Stage::InProgress) entry->stage = problem.isEmpty() ? Stage::Undone : Stage::Done;
    show(*entry);
    if (!problem.isEmpty()) return Q_EMIT refused(tr("The change was not undone. %1").arg(problem));
    store(*entry);
    if (interruption_ && interruption_->change == id) resolveInterruption(interruption_->operation.atMs);
    const QString what = changeText(*entry);
    Q_EMIT undone(entry->stage == Stage::Partial ? tr("Partly undone: %1.").arg(what)
                                                 : tr("Undone: %1.").arg(what),
                  entry->roots);
}

void Journal::fail(int id, const Failure& failure) {
    if (Entry* entry = find(id)) {
        entry->stage = Stage::Done;
        show(*entry);
    }
    Q_EMIT refused(failureSentence(tr("The change was not undone."), failure));
}

void Journal::undoAlone(const Entry& entry) {
    const auto kept = std::make_shared<Kept>(budget_);
    const Subtree::Act act = entry.kind == Kind::Create ? deletion(kept)
                             : entry.kind == Kind::Acl
                                 ? returningAcls(entry.before, kept)
                                 : puttingBack(entry.before, session_.status().session, kept);
    const Subtree::Found one{.path = entry.before ? entry.before->front().path : entry.roots.front(),
                             .version = entry.left.version,
                             .czxid = entry.left.czxid};
    const auto back = guarded(this, [this, id = entry.id, kept, one, operationType = act.operationType,
                                     kind = entry.kind](const zk::Result<void>& result) {
        if (!result && zk::client::is(result.error(), ErrorCode::BadVersion))
            return finish(id, changedSince(one.path));
        if (!result) return fail(id, {operationType, one.path, result.error()});
        if (kind == Kind::Create && kept->images.empty()) return finish(id, goneAlready(one.path));
        undid(id, std::move(kept->images));
    });
    session_.write([act, one, back](zk::client::Client& client) { act.run(client, one, 0, back); });
}

// The preview shows whatever stands there now, with all that is below it. It is asked for only where that is
// what would go without one.
void Journal::lookAtCreated(const Entry& entry) {
    session_.stat(entry.roots.front(), this,
                  [this, id = entry.id, path = entry.roots.front(), left = entry.left](const auto& now) {
                      if (!now) return finish(id, failureSentence(OperationType::Read, path, now.error()));
                      if (!*now) return finish(id, goneAlready(path));
                      if (Mark{(*now)->czxid, (*now)->version} != left) return finish(id, changedSince(path));
                      if ((*now)->numChildren > 0)
                          return finish(id, failureSentence(
                                                OperationType::Delete, path,
                                                zk::Error{zk::client::toErrorCode(ErrorCode::NotEmpty), {}}));
                      Entry* const created = find(id);
                      if (created == nullptr) return;
                      created->stage = Stage::Done;
                      show(*created);
                      Q_EMIT previewAsked(id);
                  });
}

void Journal::undoSet(const Entry& entry) {
    session_.data(entry.roots.front(), false, this,
                  [this, id = entry.id, path = entry.roots.front(), left = entry.left,
                   before = entry.before->front().bytes](const auto& now) {
                      if (!now) return finish(id, failureSentence(OperationType::Read, path, now.error()));
                      if (Mark{now->stat.czxid, now->stat.version} != left)
                          return finish(id, changedSince(path));
                      setValueOf(session_, path, before, now->stat, this,
                                 [this, id, path, was = now->bytes](const zk::Result<Stat>& result) {
                                     if (!result)
                                         return fail(id, {OperationType::Write, path, result.error()});
                                     const Entry* undone = find(id);
                                     if (undone == nullptr) return;
                                     nextReverts_ = !undone->reverts;
                                     carryOver({{path, {undone->stoodOn, {result->czxid, result->version}}}},
                                               {});
                                     wrote(path, was, *result);
                                     finish(id, {});
                                 });
                  });
}

void Journal::undoQuota(const Entry& entry) {
    const std::string path = entry.roots.front();
    readQuota(
        session_, path, this,
        [this, id = entry.id, path, before = entry.quotaBefore, after = entry.quotaAfter](const auto& now) {
            if (!now) return finish(id, failureSentence(OperationType::Read, path, now.error()));
            if (now->set != after.has_value() || (after && now->limits != *after))
                return finish(
                    id, tr("The quota of %1 has been changed again in the meantime, so it was not restored.")
                            .arg(fromUtf8(path)));
            const auto answered = [this, id, path, before, after](const zk::Result<void>& result) {
                if (!result) return fail(id, {OperationType::Write, path, result.error()});
                const Entry* undone = find(id);
                if (undone == nullptr) return;
                nextReverts_ = !undone->reverts;
                changedQuota(path, after, before);
                finish(id, {});
            };
            if (before)
                writeQuota(session_, path, *before, *now, this, answered);
            else
                removeQuota(session_, path, *now, this, answered);
        });
}

void Journal::undid(int id, Images changed) {
    Entry* const undone = find(id);
    if (undone == nullptr || changed.empty()) return finish(id, {});
    if (undone->kind == Kind::Write) return unwrote(*undone, std::move(changed));
    const bool ofAcls = undone->kind == Kind::Acl;
    nextReverts_ = !undone->reverts;
    Moves values, acls;
    for (const Image& now : changed) {
        values[now.path].second = {now.stat.czxid, now.stat.version};
        acls[now.path].second = {now.stat.czxid, now.stat.aversion};
    }
    // What could not be put back now may be later, but for what belonged to another session.
    auto left = std::make_shared<Images>();
    if (undone->before)
        for (const Image& was : *undone->before) {
            const auto value = values.find(was.path);
            if (value == values.end()) {
                if (ofAcls || !isEphemeral(was.stat)) left->push_back(was);
                continue;
            }
            value->second.first = {was.stat.czxid, was.stat.version};
            acls[was.path].first = {was.stat.czxid, was.stat.aversion - int(ofAcls)};
        }
    undone->stage = left->empty() ? Stage::Undone : Stage::Partial;
    if (!left->empty()) keep(*undone, std::move(left));
    if (undone->before) carryOver(ofAcls ? Moves() : values, acls);

    const std::vector<std::string> roots = undone->roots;
    const std::size_t count = changed.size();
    const std::string copy = undone->copy;
    if (ofAcls)
        changedAcls(roots, count, std::move(changed));
    else if (undone->kind != Kind::Delete)
        deleted(roots, count, std::move(changed));
    else if (undone->count == 1)
        created(changed.front().path, changed.front().stat);
    else
        add({.kind = Kind::Restore, .roots = topmostPaths(changed), .count = count});
    finish(id, {});
    // Queued, so that the preview of this change closes first.
    QMetaObject::invokeMethod(this, [this, copy] { offerToUndoCopy(copy); }, Qt::QueuedConnection);
}

// The second half of undoing a move. It waits until all of the source has been restored.
void Journal::offerToUndoCopy(const std::string& name) {
    const Entry* copy = findNamed(name);
    const bool restored = std::ranges::all_of(
        entries_, [&](const Entry& each) { return each.copy != name || each.stage == Stage::Undone; });
    if (copy != nullptr && copy->stage == Stage::Done && copy->before && restored)
        Q_EMIT previewAsked(copy->id);
}

void Journal::unwrote(Entry& undone, Images changed) {
    std::unordered_map<std::string_view, const Image*> done;
    for (const Image& now : changed)
        done[now.path] = &now;
    Moves values, acls;
    auto left = std::make_shared<Images>();
    for (const Image& was : *undone.before) {
        const auto at = done.find(was.path);
        if (at == done.end()) {
            left->push_back(was);
            continue;
        }
        const Image& now = *at->second;
        if (was.isAbsent() || was.deleted) continue; // no older change stood on it
        const Stat &wrote = was.stat, &since = now.stat;
        if (was.bytes != now.bytes)
            values[was.path] = {{wrote.czxid, wrote.version - 1}, {since.czxid, since.version}};
        if (was.acl != now.acl)
            acls[was.path] = {{wrote.czxid, wrote.aversion - 1}, {since.czxid, since.aversion}};
    }
    const int id = undone.id;
    nextReverts_ = !undone.reverts;
    const std::vector<std::string> roots = undone.roots;
    undone.stage = left->empty() ? Stage::Undone : Stage::Partial;
    if (!left->empty()) keep(undone, std::move(left));
    carryOver(values, acls);
    wroteBranch(roots, std::move(changed));
    finish(id, {});
}

void Journal::carryOver(const Moves& values, const Moves& acls) {
    const auto carry = [](const Moves& moves, const std::string& path, Mark mark) {
        const auto move = moves.find(path);
        return move != moves.end() && move->second.first == mark ? move->second.second : mark;
    };
    const auto carried = [&](const Image& image, Kind kind) {
        Stat stat = image.stat;
        const Mark value = carry(values, image.path, {stat.czxid, stat.version});
        const Mark acl = carry(acls, image.path, {stat.czxid, stat.aversion});
        // A restored znode continues a write only if both its value and its ACL are those that were written.
        if (kind == Kind::Acl)
            stat.czxid = acl.czxid;
        else if (!acls.contains(image.path) || acl.czxid == value.czxid)
            stat.czxid = value.czxid;
        if (kind == Kind::Write) stat.version = value.version;
        stat.aversion = acl.version;
        return stat;
    };
    for (Entry& each : entries_) {
        if (each.kind == Kind::Set || each.kind == Kind::Create) {
            const Mark left = carry(values, each.roots.front(), each.left);
            if (std::exchange(each.left, left) != left) store(each);
        }
        if (!each.before || (each.kind != Kind::Acl && each.kind != Kind::Write)) continue;
        if (std::ranges::all_of(*each.before, [&](const Image& image) {
                return isUnchanged(image.stat, carried(image, each.kind));
            }))
            continue;
        each.before = std::make_shared<Images>(*each.before);
        for (Image& image : *each.before)
            image.stat = carried(image, each.kind);
        store(each);
    }
}

} // namespace viv
