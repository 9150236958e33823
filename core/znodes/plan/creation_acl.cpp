#include "plan/creation_acl.h"

#include "plan/access.h"
#include "tree/path.h"

#include <memory>
#include <optional>
#include <utility>

namespace zk::plan {
namespace {

using jute::ErrorCode;

// The path of a sequential znode may end with a slash.
std::string parentOfNew(const std::string& path) {
    return std::string(tree::parentOf(path + "0"));
}

Error unknownParentAcl() {
    return acts::refusal(ErrorCode::NoAuth,
                         Core::tr("the parent may have been protected since, and this connection cannot read "
                                  "its complete ACL. Authenticate as a user with the admin permission, or "
                                  "create the znode with an ACL that you choose."));
}

} // namespace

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
    const std::string parent = parentOfNew(path);
    client.getAcl(parent, [&client, parent, seen = std::move(seen),
                           done = std::move(done)](const Result<client::AclAndStat>& now) {
        if (now) return done(chooseCreationAcl(seen, now->acl));
        if (client::is(now.error(), ErrorCode::NoNode) && parent != "/")
            return readCreationAcl(client, parent, seen, done);
        done(client::is(now.error(), ErrorCode::NoAuth) ? unknownParentAcl() : now.error());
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
        done(planTransaction(planning->steps, client.status().session));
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
