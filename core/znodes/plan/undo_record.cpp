#include "plan/undo_record.h"

#include "acts/failure.h"

namespace zk::plan {

Result<void> UndoRecord::prepare(const Attempt& attempt) {
    const std::size_t bytes = memoryOf(attempt.path, attempt.before);
    if (bytes > freeBytes_)
        return acts::refusal(jute::ErrorCode::SystemError,
                             Core::tr("there is not enough undo memory to keep a copy of it. Change it "
                                      "separately, or without keeping a copy."));

    freeBytes_ -= bytes;
    if (beforeChange) beforeChange(attempt);
    return {};
}

Wanted intentOf(const Row& row) {
    const writes::Revision& seen = row.seen.revision;
    if (row.action == Action::Delete)
        return {.path = row.path, .goal = Goal::Delete, .expected = unchangedSince(seen, Goal::Delete)};

    Wanted intent{.path = row.path, .goal = row.goal};
    if (row.sendsAcl()) intent.acl = std::make_shared<const Acl>(*row.acl);
    if (row.goal == Goal::SetAcl) return intent;

    if (row.wanted->value) intent.value = row.value();
    if (row.goal == Goal::Ancestor) return intent;

    intent.lifetime = row.wanted->lifetime;
    intent.counter = row.wanted->counter;
    intent.origin = row.wanted->origin;

    // The operation itself may set a temporary ACL, so the ACL's version is not compared.
    intent.expected = Versions{seen.czxid, seen.version};
    if (row.seen.presence == Presence::Missing) intent.expected = Missing();
    return intent;
}

} // namespace zk::plan
