#include "ui/changes/models/review_requests.h"

#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"
#include "ui/value/models/acl_model.h"
#include "undo/recovery.h"
#include "undo/reversal.h"

namespace viv {

ReviewRequest deletionRequest(const std::vector<std::string>& paths, const plan::Expectations& expected) {
    ReviewRequest request{Review::Kind::Delete, Review::tr("Delete %1"), withoutDescendants(paths)};
    request.wholeScript = deletionScript(request.roots);
    request.produce = [roots = request.roots, expected](auto& client, auto options, auto done) {
        plan::planDeletion(client, roots, std::move(options), std::move(done), expected);
    };
    return request;
}

ReviewRequest recursiveAclRequest(const std::string& path, const plan::Acl& acl) {
    ReviewRequest request{Review::Kind::SetAcl, Review::tr("Set the ACL of %1 and its descendants"), {path}};
    request.notes += Review::tr("New ACL: %1.").arg(aclText(acl));
    request.wholeScript = aclScript(request.roots, acl);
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

    request.produce = [change](auto& client, auto options, auto done) {
        zk::undo::planReversal(client, change, std::move(options), std::move(done));
    };

    const bool onlyCreated = change.kind == Journal::Kind::Create || change.kind == Journal::Kind::Restore ||
                             change.origin.kind == zk::undo::Origin::Kind::Create || isRestoration(change);
    if (change.kind == Journal::Kind::Set && change.before && change.before->front().acl.empty()) {
        request.warning = Review::tr("The history does not record the ACL that protected the previous value. "
                                     "Check who will be able to read it.");
    } else if (change.kind == Journal::Kind::Acl) {
        request.title = Review::tr("Restore the previous ACLs of %1");
    } else if (change.kind == Journal::Kind::Delete) {
        request.title = Review::tr("Restore %1");
        request.details += Review::tr(
            "The znodes will be recreated, so their versions and timestamps are reset. Container and TTL "
            "znodes become persistent, because servers do not report these types to clients.");
    } else if (onlyCreated) {
        request.kind = Review::Kind::UndoCreation;
        request.title = Review::tr("Undo the creation of %1");
    } else if (change.origin.kind == zk::undo::Origin::Kind::Commit) {
        request.title = Review::tr("Undo the commit to %1");
    }
    return request;
}

ReviewRequest remainderRequest(const Journal::Interruption& found) {
    ReviewRequest request{Review::Kind::Copy, Review::tr("Finish the interrupted operation on %1"),
                          found.operation.roots};
    request.operation = found.operation;
    request.completionLabel = Review::tr("Mark as finished");
    request.produce = [found](auto& client, auto options, auto done) {
        zk::undo::planRemainder(client, found.operation, *found.plan, found.seen, std::move(options),
                                std::move(done));
    };

    switch (found.operation.kind) {
    case Operation::Kind::SetQuota:
    case Operation::Kind::CreateSequential: // A single request has no remainder.
    case Operation::Kind::Copy: break;
    case Operation::Kind::Import: request.kind = Review::Kind::Import; break;
    case Operation::Kind::SetAcl: request.kind = Review::Kind::SetAcl; break;
    case Operation::Kind::Delete: request.kind = Review::Kind::Delete; break;
    case Operation::Kind::Move:
        request.notes += Review::tr(
            "The source is on another connection and will not be deleted. To delete it, repeat the move.");
        break;
    case Operation::Kind::DeleteSource:
        request.kind = Review::Kind::Delete;
        request.notes += Review::tr("The destination is on another connection, so the console does not "
                                    "verify that the copy still exists.");
    }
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
