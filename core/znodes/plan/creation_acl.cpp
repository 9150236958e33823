#include "plan/creation_acl.h"

#include "plan/access.h"
#include "plan/replica_loss.h"
#include "tree/path.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace zk::plan {
namespace {

using jute::ErrorCode;

void readNearestAcl(client::Client& client, const std::string& path, client::Callback<Acl> done) {
    client.getAcl(path, [&client, path, done = std::move(done)](const Result<client::AclAndStat>& read) {
        if (read) return done(read->acl);
        if (client::is(read.error(), ErrorCode::NoNode) && path != "/")
            return readNearestAcl(client, std::string(tree::parentOf(path)), done);
        done(client::is(read.error(), ErrorCode::NoAuth) ? unknownParentAcl() : read.error());
    });
}

} // namespace

Error unknownParentAcl() {
    return acts::refusal(
        ErrorCode::NoAuth,
        Core::tr("a new znode takes its parent's ACL, but this connection cannot read all of "
                 "that ACL. Authenticate as a user with the admin permission, or create each "
                 "missing znode with an ACL that you choose."));
}

std::string parentOfNew(const std::string& path) {
    return std::string(tree::parentOf(path + "0"));
}

// A copy of an ACL without its digests would lock their users out.
void readInheritedAcl(client::Client& client, const std::string& parent, client::Callback<Acl> done) {
    readNearestAcl(client, parent, [done = std::move(done)](const Result<Acl>& acl) {
        if (acl && acts::hidesDigests(*acl)) return done(unknownParentAcl());
        done(acl);
    });
}

void createWithAncestors(client::Client& client, const client::CreateOp& op, const Buffer& ancestorValue,
                         const std::function<void(const client::Created&)>& onAncestor,
                         const client::Callback<client::Created>& done) {
    const std::string parent = parentOfNew(op.path);
    const auto createLeaf = [=, &client](const Result<client::CreatedWithParents>& above) {
        if (!above && !client::is(above.error(), ErrorCode::NodeExists)) return done(above.error());
        if (above) {
            std::ranges::for_each(above->made, onAncestor);
            onAncestor(above->znode);
        }
        client::create(client, op, done);
    };
    const auto createAncestors = [=, &client](const Result<Acl>& acl) {
        if (!acl) return done(acl.error());
        client::createWithParents(client, {parent, ancestorValue, *acl}, createLeaf);
    };

    client::create(client, op, [=, &client](const Result<client::Created>& created) {
        const bool lacksParent = !created && client::is(created.error(), ErrorCode::NoNode) && parent != "/";
        if (!lacksParent) return done(created);
        readInheritedAcl(client, parent, createAncestors);
    });
}

Result<Acl> chooseCreationAcl(const Acl& seen, const Acl& parent) {
    const bool hasOtherReaders = grantsMore(seen, parent, jute::kPermRead);
    if (hasOtherReaders && grantsMore(parent, seen, jute::kPermRead))
        return acts::refusal(ErrorCode::InvalidAcl,
                             Core::tr("its ACL and the parent's current ACL admit different readers. Create "
                                      "the znode again, and check its ACL in the dialog."));

    const bool isParentStricter = hasOtherReaders || (grantsMore(seen, parent) && !grantsMore(parent, seen));
    if (!isParentStricter) return seen;
    if (acts::hidesDigests(parent)) return unknownParentAcl();
    return parent;
}

void readCreationAcl(client::Client& client, const std::string& path, Acl seen, client::Callback<Acl> done) {
    readNearestAcl(client, parentOfNew(path),
                   [seen = std::move(seen), done = std::move(done)](const Result<Acl>& parent) {
                       done(parent ? chooseCreationAcl(seen, *parent) : parent);
                   });
}

bool inheritsAcl(const TransactionStep& step) {
    const auto* create = std::get_if<client::CreateOp>(&step.op);
    return create != nullptr && step.before.path == parentOfNew(create->path);
}

void planWithCurrentAcls(client::Client& client, std::vector<TransactionStep> steps, OnPlan done) {
    struct Planning {
        std::vector<TransactionStep> steps;
        std::optional<acts::Failure> failure = {};
        std::size_t running = 1;
    };
    const auto planning = std::make_shared<Planning>(Planning{std::move(steps)});
    const auto proceed = [&client, planning, done = std::move(done)] {
        if (--planning->running > 0) return;
        if (planning->failure) return done(*planning->failure);

        const auto plan = std::make_shared<Plan>(planTransaction(planning->steps, client.status().session));
        markReplicaLosses(client, *plan, [plan, done] {
            deselectReplicaLosses(*plan);
            done(std::move(*plan));
        });
    };

    for (TransactionStep& step : planning->steps) {
        if (!inheritsAcl(step)) continue;

        auto* const create = &std::get<client::CreateOp>(step.op);
        ++planning->running;
        readCreationAcl(
            client, create->path, create->acl, [planning, create, proceed](const Result<Acl>& acl) {
                if (acl)
                    create->acl = *acl;
                else if (!planning->failure)
                    planning->failure = acts::Failure{acts::OperationType::Create, create->path, acl.error()};
                proceed();
            });
    }
    proceed();
}

} // namespace zk::plan
