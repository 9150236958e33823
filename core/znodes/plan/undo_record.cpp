#include "plan/undo_record.h"

#include "acts/failure.h"
#include "subtrees/sequence_counter.h"
#include "subtrees/subtree_contents.h"
#include "tree/owner.h"

namespace zk::plan {

Result<void> UndoRecord::prepare(const acts::Image& before) {
    if (before.size() > freeBytes_)
        return acts::refusal(jute::ErrorCode::SystemError,
                             Core::tr("there is not enough undo memory to keep a copy of it. Change it "
                                      "separately, or without keeping a copy."));

    freeBytes_ -= before.size();
    if (beforeChange) beforeChange(before);
    return {};
}

WantedZnodes reversalOf(RecordKind kind, acts::Images before) {
    std::vector<std::pair<Goal, Expected>> reversals;
    reversals.reserve(before.size());
    for (const acts::Image& image : before) {
        const writes::Revision after = writes::revisionOf(image.stat);

        // The records of single deletions, and those of earlier releases, do not set Image::deleted.
        if (kind == RecordKind::Deletions || image.deleted)
            reversals.emplace_back(Goal::Write, Missing());
        else if (kind == RecordKind::Acls)
            reversals.emplace_back(Goal::SetAcl, Versions{.czxid = after.czxid, .acl = after.aversion});
        else
            reversals.emplace_back(image.isAbsent() ? Goal::Delete : Goal::Write,
                                   Versions{after.czxid, after.version, after.aversion});
    }

    WantedZnodes previous = writesOf(std::move(before));
    for (Wanted& wanted : previous)
        std::tie(wanted.goal, wanted.expected) = reversals[wanted.sourceIndex];
    return previous;
}

WantedZnodes reversalOfEdit(acts::Image before, Zxid czxid, std::int32_t left) {
    WantedZnodes previous = writesOf({std::move(before)});
    previous.front().expected = Versions{czxid, left};
    return previous;
}

acts::Image intentOf(const Row& row) {
    acts::Image intent = subtrees::placeholderAt(row.path);
    if (row.action == Action::Create || row.setsAcl()) intent.acl = *row.acl;
    if (row.goal == Goal::SetAcl) return intent;

    if (row.action == Action::Delete) {
        intent.deleted = true;
        intent.stat.czxid = row.seen.revision.czxid;
        intent.stat.version = row.seen.revision.version;
        intent.stat.aversion = row.seen.revision.aversion;
        return intent;
    }

    // An ancestor remains a placeholder, although it is created with an empty value.
    const Wanted& wanted = *row.wanted;
    intent.bytes = row.value();
    if (row.goal == Goal::Write && wanted.value) intent.stat = {};
    if (wanted.origin) intent.stat.czxid = wanted.origin->czxid;
    if (wanted.counter) subtrees::recordCounter(intent, *wanted.counter);

    if (wanted.lifetime.mode == jute::CreateMode::Container)
        intent.stat.ephemeralOwner = tree::kContainerOwner;
    if (wanted.lifetime.mode == jute::CreateMode::Ttl)
        intent.stat.ephemeralOwner = tree::ttlOwner(wanted.lifetime.ttl.count());
    return intent;
}

WantedZnodes intentsOf(RecordKind kind, acts::Images logged, const std::vector<writes::Revision>& seen) {
    std::vector<std::pair<Goal, Expected>> intents;
    intents.reserve(logged.size());
    for (acts::Image& image : logged) {
        const std::size_t index = intents.size();
        const bool isPlaceholder = subtrees::isPlaceholder(image);

        if (kind == RecordKind::Acls) {
            intents.emplace_back(Goal::SetAcl, Anything());
        } else if (kind == RecordKind::Deletions || (image.deleted && isPlaceholder)) {
            intents.emplace_back(Goal::Delete, unchangedSince(writes::revisionOf(image.stat), Goal::Delete));
        } else if (isPlaceholder && image.bytes) {
            intents.emplace_back(Goal::Ancestor, Anything());
            image.stat = {}; // This keeps its empty value.
        } else if (index < seen.size()) {
            // The operation itself may have set a temporary ACL, so the ACL's version is not compared.
            intents.emplace_back(Goal::Write, Versions{seen[index].czxid, seen[index].version});
        } else {
            intents.emplace_back(Goal::Write, Missing());
        }
    }

    WantedZnodes remaining = writesOf(std::move(logged));
    for (Wanted& wanted : remaining)
        std::tie(wanted.goal, wanted.expected) = intents[wanted.sourceIndex];
    return remaining;
}

} // namespace zk::plan
