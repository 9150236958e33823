#include "ui/changes/views/undo_dialog.h"

#include "ui/bridge/shell_script.h"

#include <algorithm>

namespace viv {
namespace {

// Undoing what was written: the same versions that the act would ask for.
QString unwritingScript(const Images& images) {
    std::vector<zk::client::Op> ops;
    for (auto was = images.rbegin(); was != images.rend(); ++was)
        if (was->deleted)
            ops.insert(ops.begin(), creationOf(*was));
        else if (was->isAbsent())
            ops.emplace_back(zk::client::DeleteOp{was->path, was->stat.version});
        else
            ops.emplace_back(zk::client::SetDataOp{was->path, was->bytes, was->stat.version});
    return changesScript(ops);
}

BulkAct actForWritten(Session& session, int id, const Journal::Bulk& change, bool careful) {
    BulkAct act;
    const std::shared_ptr<const Images> before = change.before;
    act.heading = rootsText(change.roots);
    act.title = UndoDialog::tr("Undo the changes to %1?").arg(act.heading);
    act.button = "undo";
    act.dangerous =
        std::any_of(before->begin(), before->end(), [](const Image& was) { return was.isAbsent(); });
    act.careful = careful && act.dangerous;
    act.showsAcls = !std::ranges::all_of(*before, &Image::isAbsent);
    act.buttonText = [](int count) { return UndoDialog::tr("&Undo for %Ln znodes", nullptr, count); };
    act.note = [](const Subtree::Survey&) {
        return UndoDialog::tr("Znodes that the operation created will be deleted. Znodes that it overwrote "
                              "will get their previous value and ACL back.");
    };
    act.script = [before](const std::vector<std::string>&) { return unwritingScript(*before); };
    act.act = [before](const std::shared_ptr<Kept>& kept) { return undoOfWrite(before, kept); };
    act.over = [journal = QPointer(&Journal::of(session)), id](const Subtree&, const auto& kept) {
        if (journal && !kept->images.empty()) journal->undid(id, std::move(kept->images));
    };
    return act;
}

BulkAct actFor(Session& session, int id, const Journal::Bulk& change, bool careful) {
    if (change.kind == Journal::Kind::Write) return actForWritten(session, id, change, careful);
    BulkAct act;
    const bool ofAcls = change.kind == Journal::Kind::Acl;
    const std::shared_ptr<const Images> before = change.before;
    const std::int64_t ours = session.status().session;
    act.heading = rootsText(change.roots);
    act.title = ofAcls ? UndoDialog::tr("Restore the previous ACLs of %1?").arg(act.heading)
                       : UndoDialog::tr("Restore %1?").arg(act.heading);
    act.button = "undo";
    act.dangerous = false;
    act.showsAcls = true;
    act.buttonText = [ofAcls](int count) {
        return ofAcls ? UndoDialog::tr("Re&store %Ln ACLs", nullptr, count)
                      : UndoDialog::tr("Re&store %Ln znodes", nullptr, count);
    };
    if (!ofAcls)
        act.note = [](const Subtree::Survey&) {
            return UndoDialog::tr("The znodes will be recreated, so their versions and timestamps "
                                  "are reset. Container and TTL znodes become persistent, because "
                                  "servers do not report these types to clients.");
        };
    act.script = [before, ofAcls](const std::vector<std::string>&) {
        return ofAcls ? aclReturnScript(*before) : puttingBackScript(*before);
    };
    act.act = [before, ofAcls, ours](const std::shared_ptr<Kept>& kept) {
        return ofAcls ? returningAcls(before, kept) : puttingBack(before, ours, kept);
    };
    act.over = [journal = QPointer(&Journal::of(session)), id, ofAcls](const Subtree&, const auto& kept) {
        // A znode that still has a temporary ACL remains to be restored.
        if (!ofAcls) std::erase_if(kept->images, [&](const Image& each) { return kept->pending(each.path); });
        if (journal && !kept->images.empty()) journal->undid(id, std::move(kept->images));
    };
    return act;
}

Subtree::Known knownFrom(Session& session, const Journal::Bulk& change) {
    if (change.kind == Journal::Kind::Write) return asWritten(change.before);
    return change.kind == Journal::Kind::Acl ? withAclsGiven(change.before)
                                             : asDeleted(change.before, session.status().session);
}

} // namespace

UndoDialog::UndoDialog(Session& session, int id, const Journal::Bulk& change, QWidget* parent, bool careful)
    : PreviewDialog(session, change.roots, knownFrom(session, change), actFor(session, id, change, careful),
                    parent) {}

} // namespace viv
