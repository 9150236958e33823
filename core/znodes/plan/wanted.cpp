#include "plan/wanted.h"

#include "subtrees/sequence_counter.h"
#include "subtrees/subtree_contents.h"

namespace zk::plan {

static Lifetime lifetimeOf(const jute::Stat& stat) {
    const client::CreateOp type = acts::creationOf({{}, {}, {}, stat});
    return {type.mode, type.ttl, type.mode == jute::CreateMode::Ephemeral ? stat.ephemeralOwner : 0};
}

Expected unchangedSince(const writes::Revision& seen, Goal goal) {
    if (seen == writes::Revision()) return Missing();
    if (goal == Goal::SetAcl) return Versions{.czxid = seen.czxid, .acl = seen.aversion};
    return Versions{seen.czxid, seen.version, seen.aversion};
}

bool matches(const Expected& expected, const writes::Revision& now) {
    if (const auto* versions = std::get_if<Versions>(&expected))
        return versions->czxid == now.czxid && versions->value.value_or(now.version) == now.version &&
               versions->acl.value_or(now.aversion) == now.aversion;

    if (std::holds_alternative<Missing>(expected)) return now == writes::Revision();
    return std::holds_alternative<Anything>(expected);
}

WantedZnodes writesOf(acts::Images images) {
    std::map<Acl, std::shared_ptr<const Acl>> acls;
    WantedZnodes writes;
    writes.reserve(images.size());

    for (acts::Image& image : images) {
        const auto index = static_cast<std::uint32_t>(writes.size());
        const std::optional<std::int64_t> counter = subtrees::recordedCounter(image);
        Wanted& wanted = writes.emplace_back(
            Wanted{.path = std::move(image.path), .sourceIndex = index, .lifetime = lifetimeOf(image.stat)});
        if (!subtrees::isPlaceholder(image)) wanted.value = std::move(image.bytes);

        if (!image.acl.empty()) {
            const auto [entry, isNew] = acls.try_emplace(std::exchange(image.acl, {}));
            if (isNew) entry->second = std::make_shared<const Acl>(entry->first);
            wanted.acl = entry->second;
        }

        if (counter) wanted.counter = static_cast<std::int32_t>(*counter);
        if (image.parentCounter >= 0) wanted.parentCounter = image.parentCounter;
        if (image.stat.czxid != Zxid()) wanted.origin = Identity{image.stat.czxid, image.stat.ctime};
    }
    return writes;
}

} // namespace zk::plan
