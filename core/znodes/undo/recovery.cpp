#include "undo/recovery.h"

#include "subtrees/quota.h"
#include "subtrees/subtree_reading.h"
#include "tree/path.h"
#include "undo/reversal.h"

#include <algorithm>
#include <unordered_map>

namespace zk::undo {

namespace {

using acts::Image;
using plan::Attempt;
using plan::Wanted;

plan::Acl aclOf(const Wanted& intent) {
    return intent.acl ? *intent.acl : plan::Acl();
}

// Returns true if the znode is in a state that the intended creation passes through.
bool wasCreated(const Image& now, const Wanted& intent) {
    const Buffer value = intent.value.value_or(Buffer());
    if (plan::isUnfinished(value, aclOf(intent),
                           {writes::revisionOf(now.stat), &now.acl, now.stat.dataLength}))
        return true;

    // A value that was withheld is written after the creation, together with the final ACL.
    return now.stat.version <= std::min(now.stat.aversion, 1) && now.bytes == value;
}

// The server replaces an entry of the scheme "auth" with the session's identities.
bool mayBeStoredAs(const std::vector<jute::Acl>& sent, const std::vector<jute::Acl>& stored) {
    const auto isExpanded = [](const jute::Acl& entry) { return entry.id.scheme == "auth"; };
    return std::ranges::any_of(sent, isExpanded) || acts::looksLikeAcl(stored, sent);
}

// Returns true if the intent explains this number of changes of the ACL. A temporary ACL may precede the
// final one.
bool explainsAcl(int changes, const Image& now, const Wanted& intent) {
    if (changes <= 0 || aclOf(intent).empty()) return false;

    const bool hasFinalAcl = changes <= 2 && mayBeStoredAs(aclOf(intent), now.acl);
    return hasFinalAcl || (changes == 1 && now.acl.back().perms == plan::kTemporaryPermissions);
}

// Returns true if the znode has the result of the intended overwrite, or of its first steps.
bool wasOverwritten(const jute::Stat& was, const Image& now, const Wanted& intent) {
    const int values = now.stat.version - was.version;
    if (values == 0) return explainsAcl(now.stat.aversion - was.aversion, now, intent);
    return values == 1 && intent.value && now.bytes == *intent.value;
}

// Returns the revision that a successful attempt has left. It excludes an ACL that another client has set
// since, so that an undo does not revert that ACL.
writes::Revision revisionAfter(const Attempt& attempt, const Image& now, const Wanted* intent) {
    writes::Revision revision = writes::revisionOf(now.stat);
    const std::int32_t first = attempt.before && !attempt.deletes ? attempt.before->stat.aversion : 0;
    if (intent != nullptr && !explainsAcl(revision.aversion - first, now, *intent)) revision.aversion = first;
    return revision;
}

// `intent` is null if the log lacks it.
bool wasWritten(const Attempt& attempt, const Image& now, const Wanted* intent) {
    if (!attempt.before) return intent != nullptr && wasCreated(now, *intent);

    const jute::Stat& was = attempt.before->stat;
    if (now.stat.czxid != was.czxid) return false;

    const bool hasNextAcl = now.stat.aversion == was.aversion + 1;
    if (intent == nullptr) return attempt.parts != plan::Parts::Value && hasNextAcl;
    if (!intent->value) return hasNextAcl && mayBeStoredAs(aclOf(*intent), now.acl);
    if (attempt.parts == plan::Parts::Value)
        return now.stat.version == was.version + 1 && now.bytes == *intent->value;
    return wasOverwritten(was, now, *intent);
}

// Returns the step that an attempt has made, if any. `now` is null if the znode does not exist.
std::optional<plan::Step> findStep(const Attempt& attempt, const Image* now, const Wanted* intent) {
    if (!attempt.deletes) {
        if (now == nullptr || !wasWritten(attempt, *now, intent)) return {};
        return stepOf(attempt, revisionAfter(attempt, *now, intent));
    }
    if (!attempt.before || (now != nullptr && now->stat.czxid == attempt.before->stat.czxid)) return {};

    // A commit can delete a znode and create it again.
    const bool intendsCreation = intent != nullptr && intent->goal == plan::Goal::Write;
    const bool wasRecreated = now != nullptr && intendsCreation && wasCreated(*now, *intent);
    return stepOf(attempt, wasRecreated ? std::optional(revisionAfter(attempt, *now, intent)) : std::nullopt);
}

// Returns the step that an attempt may have made before another client changed the znode. The znode is no
// longer at that step's revision, so an undo lists it as a conflict.
std::optional<plan::Step> findOverwrittenStep(const Attempt& attempt, const Image* now) {
    if (attempt.deletes) return {};
    if (!attempt.before) {
        if (now == nullptr || now->stat.version == 0) return {};
        return stepOf(attempt, writes::Revision{now->stat.czxid, 0, 0});
    }

    const auto counter =
        attempt.parts == plan::Parts::Acl ? &writes::Revision::aversion : &writes::Revision::version;
    writes::Revision left = attempt.before->revision();
    ++(left.*counter);

    const bool isSameZnode = now != nullptr && now->stat.czxid == left.czxid;
    if (isSameZnode && writes::revisionOf(now->stat).*counter <= left.*counter) return {};
    return stepOf(attempt, left);
}

// Calls `done` with true unless the server shows that a missing znode has never existed. It cannot have been
// deleted if its nearest existing ancestor has never lost a child.
void mayHaveBeenDeleted(client::Client& client, const std::string& path, const client::Callback<bool>& done) {
    if (path == "/") return done(false);

    const std::string parent(tree::parentOf(path));
    client.exists(parent, {}, [&client, parent, done](const Result<std::optional<jute::Stat>>& read) {
        if (!read && client::is(read.error(), jute::ErrorCode::NoAuth)) return done(true);
        if (!read) return done(read.error());

        const std::optional<jute::Stat>& stat = *read;
        if (!stat) return mayHaveBeenDeleted(client, parent, done);
        done(stat->cversion != stat->numChildren);
    });
}

AppliedChange appliedChangeOf(const Operation& operation, const OperationLog::Contents& log,
                              plan::Steps steps) {
    Change change = changeOf(operation.origin, operation.roots, std::move(steps));
    change.atMs = operation.firstAtMs();
    change.name = recoveredName(change.atMs);
    change.predatesEncryption = log.predatesEncryption;
    if (operation.deletes() && operation.isMove()) change.movedTo = operation.others.front();
    return {.change = std::move(change)};
}

void findQuotaChange(client::Client& client, AppliedChange applied, const QuotaChange& quota,
                     const client::Callback<AppliedChange>& done) {
    applied.change.quota = quota;
    subtrees::readQuota(client, applied.change.roots.front(),
                        [applied, quota, done](const Result<subtrees::Quota>& now) mutable {
                            if (!now) return done(now.error());
                            applied.change.count = now->limitsIfSet() == quota.after ? 1 : 0;
                            done(std::move(applied));
                        });
}

// Compares the attempts in a log with the server. An attempt gets a step unless the server shows that it was
// not applied, because another client may have overwritten or deleted its result.
struct Comparison : std::enable_shared_from_this<Comparison> {
    std::unordered_map<std::string_view, const Wanted*> intents;
    std::unordered_map<std::string_view, const Attempt*> attempts;
    bool isBulk = false;
    plan::Steps steps;
    std::size_t unreadable = 0, uncertain = 0;

    void examine(scheduling::BulkClient& bulk, const Attempt& attempt, const Result<Image>& now,
                 const client::Callback<void>& next) {
        const auto failedWith = [&now](jute::ErrorCode code) {
            return !now && client::is(now.error(), code);
        };
        if (failedWith(jute::ErrorCode::NoAuth) || failedWith(jute::ErrorCode::BadVersion)) {
            ++unreadable;
            return next({});
        }
        if (!now && !failedWith(jute::ErrorCode::NoNode)) return next(now.error());

        const Image* const znode = now ? &*now : nullptr;
        if (auto step = findStep(attempt, znode, intents[attempt.path])) {
            steps.push_back(std::move(*step));
        } else if (isBulk && znode == nullptr && !attempt.before && !attempt.deletes) {
            return examineMissing(bulk, attempt, next);
        } else if (auto overwritten = findOverwrittenStep(attempt, znode); overwritten && isBulk) {
            addUncertain(std::move(*overwritten));
        }
        next({});
    }

    void examineMissing(scheduling::BulkClient& bulk, const Attempt& creation,
                        const client::Callback<void>& next) {
        mayHaveBeenDeleted(bulk, creation.path,
                           [self = shared_from_this(), &creation, next](const Result<bool>& isPossible) {
                               if (!isPossible) return next(isPossible.error());
                               if (*isPossible) self->addUncertain(stepOf(creation, std::nullopt));
                               next({});
                           });
    }

    void addUncertain(plan::Step step) {
        steps.push_back(std::move(step));
        ++uncertain;
    }
};

} // namespace

// The source of a move is in `others`. Its description depends on the connection's name.
bool continues(const Operation& attempt, const Operation& interrupted) {
    if (attempt.isOneRequest || interrupted.isOneRequest) return false;

    const bool hasSameSource = attempt.isMove() || attempt.origin.source == interrupted.origin.source;
    return attempt.origin.kind == interrupted.origin.kind && attempt.roots == interrupted.roots &&
           attempt.others == interrupted.others && hasSameSource;
}

bool isCompleteDeletion(const Operation& operation, const OperationLog::Contents& log,
                        const plan::Steps& steps) {
    if (!operation.deletes() || steps.empty()) return false;
    if (!log.intents.empty()) return steps.size() == log.intents.size();

    return std::ranges::all_of(operation.roots, [&steps](const std::string& root) {
        return std::ranges::count(steps, root, &plan::Step::path) > 0;
    });
}

void findAppliedChange(client::Client& client, const Operation& operation, const SharedLogContents& log,
                       client::Callback<AppliedChange> done) {
    if (operation.isSequential) return done(appliedChangeOf(operation, *log, {}));

    // Only this identity can finish or roll back the znodes that still have a temporary ACL entry.
    if (!operation.temporaryLogin.empty())
        client.addAuth({"digest", operation.temporaryLogin}, [](const auto&) {});

    client.sync("/", [](const auto&) {}); // The server that responds may lag behind the leader.
    if (log->quota) return findQuotaChange(client, appliedChangeOf(operation, *log, {}), *log->quota, done);

    const auto state = std::make_shared<Comparison>();
    state->isBulk = !operation.isOneRequest;
    for (const Wanted& intent : log->intents)
        state->intents[intent.path] = &intent;

    std::vector<std::string> paths;
    // A retry announces a znode again. The first attempt has its original state.
    for (const Attempt& attempt : log->attempts)
        if (state->attempts.emplace(attempt.path, &attempt).second) paths.push_back(attempt.path);

    const auto compare = [state](scheduling::BulkClient& bulk, const std::string& path,
                                 const client::Callback<void>& next) {
        subtrees::readImageOfUnknownSize(bulk, path, [state, &bulk, path, next](const Result<Image>& now) {
            state->examine(bulk, *state->attempts.at(path), now, next);
        });
    };

    subtrees::forEach(client, std::move(paths), {}, compare,
                      [state, operation, log, done = std::move(done)](const Result<bool>& finished) {
                          if (!finished) return done(finished.error());

                          AppliedChange applied = appliedChangeOf(operation, *log, std::move(state->steps));
                          applied.unknown = state->unreadable;
                          applied.change.unknown = state->uncertain;
                          done(std::move(applied));
                      });
}

void planRollbackOfCopy(client::Client& client, const Operation& move, const Change& copy,
                        plan::PlanningOptions options, plan::OnPlan done) {
    const Change removal{.roots = move.deletes() ? move.roots : move.others, .movedTo = copy.roots.front()};
    const scheduling::Stopped stopped = options.stopped;

    const auto planExcept = [&client, copy, options = std::move(options),
                             done = std::move(done)](const Result<subtrees::PathSet>& onlyCopies) {
        if (!onlyCopies)
            return done(acts::Failure{acts::OperationType::Read, copy.roots.front(), onlyCopies.error()});

        planReversal(client, copy, options, [kept = *onlyCopies, done](acts::OrFailure<plan::Plan> made) {
            const auto isKept = [&kept](const plan::Row& row) { return kept.contains(row.path); };
            if (made) plan::selectIf(*made, isKept, false);
            done(std::move(made));
        });
    };
    findOnlyCopies(client, removal, copy, stopped, planExcept);
}

subtrees::PathSet possiblyWritten(const OperationLog::Contents& log, const Change& change) {
    subtrees::PathSet paths;
    if (change.steps)
        for (const plan::Step& step : *change.steps)
            paths.insert(step.path);
    else
        for (const Attempt& attempt : log.attempts)
            paths.insert(attempt.path);
    return paths;
}

void deselectRecreations(plan::Plan& remainder, const subtrees::PathSet& written) {
    for (plan::Row& row : remainder.rows) {
        if (row.action != plan::Action::Create || !written.contains(row.path)) continue;
        row.caution = plan::Caution::DeletedSince;
        row.selected = false;
    }
    evaluate(remainder);
}

void planRemainder(client::Client& client, const Operation& operation, const SharedLogContents& log,
                   plan::PlanningOptions options, plan::OnPlan done) {
    // If the log has no rows, the whole subtrees are reviewed again.
    if (log->subtreeAcl)
        return plan::planAcl(client, operation.roots, log->subtreeAcl->acl, std::move(options),
                             std::move(done));
    if (operation.deletes() && !operation.isMove() && log->intents.empty())
        return plan::planDeletion(client, operation.roots, std::move(options), std::move(done));

    plan::planIntents(client, {log, &log->intents}, std::move(options), std::move(done));
}

} // namespace zk::undo
