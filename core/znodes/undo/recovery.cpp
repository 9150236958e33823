#include "undo/recovery.h"

#include "plan/undo_record.h"
#include "subtrees/quota.h"
#include "subtrees/subtree_reading.h"

#include <algorithm>
#include <unordered_map>

namespace zk::undo {

namespace {

using acts::Image;
using Kind = Operation::Kind;

// Returns true if the znode is in a state that the planned creation passes through.
bool wasCreated(const Image& now, const Image& planned) {
    if (plan::isUnfinished(planned.bytes, planned.acl,
                           {writes::revisionOf(now.stat), &now.acl, now.stat.dataLength}))
        return true;

    // A value that was withheld is written after the creation, together with the final ACL.
    return now.stat.version <= std::min(now.stat.aversion, 1) && now.bytes == planned.bytes;
}

// Returns true if the planned overwrite, or its first steps, explain every change of the znode.
bool wasOverwritten(const Image& was, const Image& now, const Image& planned) {
    const int values = now.stat.version - was.stat.version, acls = now.stat.aversion - was.stat.aversion;
    if (values + acls <= 0) return false;

    const bool explainsValue = values == 0 || (values == 1 && now.bytes == planned.bytes);
    // A temporary ACL may precede the final one.
    const bool hasFinalAcl = acls <= 2 && acts::looksLikeAcl(now.acl, planned.acl);
    const bool hasTemporaryAcl = acls == 1 && now.acl.back().perms == plan::kTemporaryPermissions;
    return explainsValue && (acls == 0 || hasFinalAcl || hasTemporaryAcl);
}

// The server replaces an entry of the scheme "auth" with the session's identities.
bool mayBeStoredAs(const std::vector<jute::Acl>& sent, const std::vector<jute::Acl>& stored) {
    const auto isExpanded = [](const jute::Acl& entry) { return entry.id.scheme == "auth"; };
    return std::ranges::any_of(sent, isExpanded) || acts::looksLikeAcl(stored, sent);
}

// `planned` is null or a placeholder for a change of the ACL alone.
bool wasWritten(const Image& was, const Image& now, const Image* planned) {
    if (was.isAbsent()) return planned != nullptr && wasCreated(now, *planned);
    if (now.stat.czxid != was.stat.czxid) return false;
    if (planned == nullptr) return now.stat.aversion - was.stat.aversion == 1;
    if (subtrees::isPlaceholder(*planned))
        return now.stat.aversion - was.stat.aversion == 1 && mayBeStoredAs(planned->acl, now.acl);
    return wasOverwritten(was, now, *planned);
}

struct Comparison {
    OperationLog::Contents contents;
    std::unordered_map<std::string_view, const Image*> wanted, before;
    acts::Images done;
    std::size_t unknown = 0;

    // `now` is null if the znode does not exist.
    void add(const Image& was, const Image* now) {
        const auto found = wanted.find(was.path);
        const Image* const planned = found == wanted.end() ? nullptr : found->second;
        if (was.deleted) {
            if (now != nullptr && now->stat.czxid == was.stat.czxid) return;

            // A commit can delete a znode and create it again.
            const bool plansCreation =
                planned != nullptr && !subtrees::isPlaceholder(*planned) && planned->stat.czxid == Zxid();
            if (now == nullptr || !plansCreation || !wasCreated(*now, *planned)) return done.push_back(was);
        } else if (now == nullptr || !wasWritten(was, *now, planned)) {
            return;
        }

        done.push_back(was);
        done.back().deleted = false;
        done.back().stat = now->stat;
    }
};

Change changeOf(const Operation& operation, acts::Images images) {
    acts::sortParentsFirst(images);

    Change::Kind kind = Change::Kind::Write;
    if (operation.kind == Kind::Delete || operation.kind == Kind::DeleteSource) kind = Change::Kind::Delete;
    if (operation.kind == Kind::SetAcl) kind = Change::Kind::Acl;

    Change change{.kind = kind, .roots = operation.roots, .count = images.size(), .origin = operation.origin};
    if (!images.empty()) change.before = std::make_shared<acts::Images>(std::move(images));
    return change;
}

std::optional<subtrees::QuotaLimits> limitsIn(const Image& quota) {
    return quota.bytes ? std::optional(subtrees::parseQuota(*quota.bytes)) : std::nullopt;
}

void findQuotaChange(client::Client& client, const Image& before, const Image& wanted,
                     const client::Callback<AppliedChange>& done) {
    const Change change{.kind = Change::Kind::Quota,
                        .roots = {before.path},
                        .quotaBefore = limitsIn(before),
                        .quotaAfter = limitsIn(wanted)};

    subtrees::readQuota(client, before.path, [change, done](const Result<subtrees::Quota>& now) {
        if (!now) return done(now.error());

        AppliedChange applied{change};
        if (now->limitsIfSet() != change.quotaAfter) applied.change.count = 0;
        done(std::move(applied));
    });
}

} // namespace

void findAppliedChange(client::Client& client, const Operation& operation, OperationLog::Contents contents,
                       client::Callback<AppliedChange> done) {
    if (operation.kind == Kind::CreateSequential) return done(AppliedChange{changeOf(operation, {})});

    client.sync("/", [](const auto&) {}); // The server that responds may lag behind the leader.
    if (operation.kind == Kind::SetQuota && !contents.announced.empty() && !contents.wanted.empty())
        return findQuotaChange(client, contents.announced.front(), contents.wanted.front(), done);

    const auto state = std::make_shared<Comparison>();
    state->contents = std::move(contents);
    for (const Image& image : state->contents.wanted)
        state->wanted[image.path] = &image;

    std::vector<std::string> paths;
    // A retry announces a znode again. The first announcement has its original state.
    for (const Image& image : state->contents.announced)
        if (state->before.emplace(image.path, &image).second) paths.push_back(image.path);

    const auto compare = [state](scheduling::BulkClient& bulk, const std::string& path,
                                 const client::Callback<void>& next) {
        subtrees::readImageOfUnknownSize(bulk, path, [state, path, next](const Result<Image>& now) {
            const auto failedWith = [&](jute::ErrorCode code) {
                return !now && client::is(now.error(), code);
            };
            if (failedWith(jute::ErrorCode::NoAuth) || failedWith(jute::ErrorCode::BadVersion)) {
                ++state->unknown;
                return next({});
            }

            if (!now && !failedWith(jute::ErrorCode::NoNode)) return next(now.error());
            state->add(*state->before.at(path), now ? &*now : nullptr);
            next({});
        });
    };

    subtrees::forEach(client, std::move(paths), {}, compare,
                      [state, operation, done = std::move(done)](const Result<bool>& finished) {
                          if (!finished) return done(finished.error());
                          done(AppliedChange{changeOf(operation, std::move(state->done)), state->unknown});
                      });
}

void planRemainder(client::Client& client, const Operation& operation, const acts::Images& wanted,
                   const std::vector<writes::Revision>& seen, plan::PlanningOptions options,
                   plan::OnPlan done) {
    plan::RecordKind kind = plan::RecordKind::Writes;
    if (operation.kind == Kind::SetAcl) kind = plan::RecordKind::Acls;
    if (operation.kind == Kind::Delete || operation.kind == Kind::DeleteSource)
        kind = plan::RecordKind::Deletions;

    // For a whole subtree, the logs of earlier releases have only the root with its new ACL. They have no
    // rows for a deletion, so a deletion without rows is reviewed again as a whole.
    if (operation.kind == Kind::Delete && wanted.empty())
        return plan::planDeletion(client, operation.roots, std::move(options), std::move(done));
    if (operation.kind == Kind::SetAcl && wanted.size() == 1 && !subtrees::isPlaceholder(wanted.front()))
        return plan::planAcl(client, operation.roots, wanted.front().acl, std::move(options),
                             std::move(done));

    plan::planIntents(client, std::make_shared<const plan::WantedZnodes>(plan::intentsOf(kind, wanted, seen)),
                      std::move(options), std::move(done));
}

} // namespace zk::undo
