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
    act.title = UndoDialog::tr("Undo what was written at %1?").arg(act.heading);
    act.button = "undo";
    act.dangerous =
        std::any_of(before->begin(), before->end(), [](const Image& was) { return was.isAbsent(); });
    act.careful = careful && act.dangerous;
    act.showsAcls = !std::ranges::all_of(*before, &Image::isAbsent);
    act.buttonText = [](const QString& count, bool one) {
        return one ? UndoDialog::tr("&Undo it for 1 znode")
                   : UndoDialog::tr("&Undo it for %1 znodes").arg(count);
    };
    act.remark = [](const Subtree::Survey&) {
        return UndoDialog::tr("Znodes that were created are deleted; those that were overwritten get back "
                              "their former value and ACL.");
    };
    act.script = [before](const std::vector<std::string>&) { return unwritingScript(*before); };
    act.act = [before](const std::shared_ptr<Kept>& kept) { return unwriting(before, kept); };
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
    act.title = ofAcls ? UndoDialog::tr("Give %1 the former ACLs?").arg(act.heading)
                       : UndoDialog::tr("Put %1 back?").arg(act.heading);
    act.button = "undo";
    act.dangerous = false;
    act.showsAcls = true;
    act.buttonText = [ofAcls](const QString& count, bool one) {
        if (ofAcls)
            return one ? UndoDialog::tr("&Give back 1 ACL") : UndoDialog::tr("&Give back %1 ACLs").arg(count);
        return one ? UndoDialog::tr("&Put back 1 znode") : UndoDialog::tr("&Put back %1 znodes").arg(count);
    };
    if (!ofAcls)
        act.remark = [](const Subtree::Survey&) {
            return UndoDialog::tr("They are created again: versions, times and the numbers of sequential "
                                  "names start anew. Containers and znodes with a time to live come back as "
                                  "persistent ones, because servers do not tell which they are.");
        };
    act.script = [before, ofAcls](const std::vector<std::string>&) {
        return ofAcls ? aclReturnScript(*before) : puttingBackScript(*before);
    };
    act.act = [before, ofAcls, ours](const std::shared_ptr<Kept>& kept) {
        return ofAcls ? returningAcls(before, kept) : puttingBack(before, ours, kept);
    };
    act.over = [journal = QPointer(&Journal::of(session)), id](const Subtree&, const auto& kept) {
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
