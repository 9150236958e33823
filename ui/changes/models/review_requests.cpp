#include "ui/changes/models/review_requests.h"

#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"
#include "ui/value/models/acl_model.h"
#include "undo/recovery.h"
#include "undo/reversal.h"

namespace viv {

ReviewRequest deletionRequest(const std::vector<std::string>& paths, const plan::Expectations& expected) {
    ReviewRequest request{Review::Kind::Delete, Review::tr("Delete %1"), withoutDescendants(paths)};
    request.wholeScript = deletionScript;
    request.produce = [roots = request.roots, expected](auto& client, auto options, auto done) {
        plan::planDeletion(client, roots, std::move(options), std::move(done), expected);
    };
    return request;
}

ReviewRequest recursiveAclRequest(const std::string& path, const plan::Acl& acl) {
    ReviewRequest request{Review::Kind::SetAcl, Review::tr("Set the ACL of %1 and its descendants"), {path}};
    request.notes += Review::tr("New ACL: %1.").arg(aclText(acl));
    request.wholeScript = [acl](const auto& roots) { return aclScript(roots, acl); };
    request.adjust = plan::deselectStricterAcls;
    request.produce = [path, acl](auto& client, auto options, auto done) {
        options.predictsLockout = true;
        plan::planAcl(client, {path}, acl, std::move(options), std::move(done));
    };
    return request;
}

ReviewRequest undoRequest(int id, const zk::undo::Change& change) {
    ReviewRequest request{Review::Kind::Undo, Review::tr("Undo the changes to %1"), change.roots};
    request.record = undoRecorderOf(id);
    request.completionLabel = Review::tr("Mark as undone");
    request.isSimple = change.count == 1;
    if (!request.isSimple)
        request.details += Review::tr("Time of the change: %1.").arg(momentText({change.atMs}));

    request.produce = [shared = std::make_shared<const zk::undo::Change>(change)](auto& client, auto options,
                                                                                  auto done) {
        zk::undo::planReversal(client, *shared, std::move(options), std::move(done));
    };

    const Journal::Kind kind = change.origin.kind;
    const plan::Step* const step = change.onlyStep();
    if (step != nullptr && step->before && !step->before->acl) {
        request.warning = Review::tr("The history does not record the ACL that protected the previous value. "
                                     "Check who will be able to read it.");
    } else if (kind == Journal::Kind::SetAcl) {
        request.title = Review::tr("Restore the previous ACLs of %1");
    } else if (kind == Journal::Kind::Delete) {
        request.title = Review::tr("Restore %1");
        request.details += Review::tr(
            "The znodes will be recreated, so their versions and timestamps are reset. Container and TTL "
            "znodes become persistent, because servers do not report these types to clients.");
    } else if (kind == Journal::Kind::Create || change.isRestoration()) {
        request.kind = Review::Kind::UndoCreation;
        request.title = Review::tr("Undo the creation of %1");
    } else if (kind == Journal::Kind::Commit) {
        request.title = Review::tr("Undo the commit to %1");
    }
    return request;
}

ReviewRequest remainderRequest(const Journal::Interruption& found, const PathSet& written) {
    ReviewRequest request{Review::Kind::Copy, Review::tr("Finish the interrupted operation on %1"),
                          found.operation.roots};
    request.operation = found.operation;
    request.completionLabel = Review::tr("Mark as finished");
    request.adjust = [written](plan::Plan& made) { zk::undo::deselectRecreations(made, written); };
    request.produce = [found](auto& client, auto options, auto done) {
        zk::undo::planRemainder(client, found.operation, found.log, std::move(options), std::move(done));
    };

    const Operation& operation = found.operation;
    if (operation.deletes())
        request.kind = Review::Kind::Delete;
    else if (operation.origin.kind == Journal::Kind::SetAcl)
        request.kind = Review::Kind::SetAcl;
    else if (operation.origin.kind == Journal::Kind::Replace)
        request.kind = Review::Kind::Replace;
    else if (operation.origin.kind != Journal::Kind::Copy)
        request.kind = Review::Kind::Import;

    if (operation.isMove() && operation.deletes())
        request.notes += Review::tr("The destination is on another connection, so the console does not "
                                    "verify that the copy still exists.");
    else if (operation.isMove())
        request.notes += Review::tr(
            "The source is on another connection and will not be deleted. To delete it, repeat the move.");
    return request;
}

ReviewRequest writingRequest(Review::Kind kind, std::vector<std::string> targets, const QString& source) {
    ReviewRequest request{.kind = kind, .title = {}, .roots = std::move(targets), .source = source};
    request.checksValues = kind != Review::Kind::Move && kind != Review::Kind::Restore;

    switch (kind) {
    case Review::Kind::Move: request.title = Review::tr("Move to %1"); break;
    case Review::Kind::Import: request.title = Review::tr("Import to %1"); break;
    case Review::Kind::Restore: request.title = Review::tr("Restore to %1"); break;
    case Review::Kind::Replace: request.title = Review::tr("Replace text in %1"); break;
    default: request.title = Review::tr("Copy to %1");
    }
    return request;
}

PlanProducer producerOf(plan::WriteRequest write) {
    return [shared = std::make_shared<const plan::WriteRequest>(std::move(write))](auto& client, auto options,
                                                                                   auto done) {
        options.maxZnodes = kMaxListedExtras;
        plan::planWrite(client, *shared, std::move(options), std::move(done));
    };
}

} // namespace viv
