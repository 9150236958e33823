#include "subtrees/quota.h"

#include "acts/failure.h"
#include "client/create.h"
#include "subtrees/subtree_contents.h"
#include "subtrees/walk.h"
#include "tree/path.h"
#include "tree/quota.h"
#include "writes/overwrite.h"

#include <algorithm>

namespace zk::subtrees {

using client::Callback;
using client::Client;
using client::CreateOp;
using client::DeleteOp;
using client::is;
using jute::ErrorCode;
using jute::Stat;
using tree::quotaLimitsPath;
using tree::quotaPath;
using tree::quotaStatsPath;

namespace {

// Reduces the result of a multi to the error that aborted it, if any.
Result<void> asOne(const Result<std::vector<client::OpOutcome>>& outcomes) {
    if (!outcomes) return outcomes.error();
    for (const client::OpOutcome& each : *outcomes)
        if (each.err != ErrorCode::Ok && each.err != ErrorCode::RuntimeInconsistency)
            return Error{client::toErrorCode(each.err), {}};
    return {};
}

// Converts NoNode to BadVersion, so that a quota deleted since it was read is reported as changed.
Result<void> asChange(const Result<void>& result) {
    if (!result && is(result.error(), ErrorCode::NoNode))
        return Error{client::toErrorCode(ErrorCode::BadVersion), {}};
    return result;
}

void findQuotaBelow(Client& client, const std::string& path, const Callback<std::string>& done) {
    listSubtree(client, quotaPath(path), {}, [path, done](const Result<SubtreePaths>& znodes) {
        if (!znodes && is(znodes.error(), ErrorCode::NoNode)) return done(std::string());
        if (!znodes) return done(znodes.error());
        if (!znodes->denied.empty()) return done(Error{client::toErrorCode(ErrorCode::NoAuth), {}});

        for (const std::string& znode : znodes->found)
            if (const auto of = tree::quotaSubject(znode);
                of && *of != path && tree::nameOf(znode) == tree::kQuotaLimits)
                return done(std::string(*of));
        done(std::string());
    });
}

// Finds an ancestor or descendant that has a quota. The result is empty if there is none.
void findOtherQuota(Client& client, const std::string& path, const Callback<std::string>& done) {
    std::vector<std::string> above;
    for (std::string_view up = tree::parentOf(path); up != "/"; up = tree::parentOf(up))
        above.emplace_back(up);

    const auto found = std::make_shared<std::string>();
    forEach(
        client, std::move(above), {},
        [found](Client& bulk, const std::string& ancestor, const Callback<void>& then) {
            bulk.exists(quotaLimitsPath(ancestor), {},
                        [found, ancestor, then](const Result<std::optional<Stat>>& limits) {
                            if (!limits) return then(limits.error());
                            if (*limits) *found = ancestor;
                            then({});
                        });
        },
        [&client, path, found, done](const Result<bool>& looked) {
            if (!looked) return done(looked.error());
            if (!found->empty()) return done(*found);
            findQuotaBelow(client, path, done);
        });
}

void makeQuota(Client& client, const std::string& path, const QuotaLimits& limits,
               const Callback<void>& done) {
    client::createWithParents(
        client, {quotaPath(path), {}, jute::openAcl()},
        [&client, path, limits, done](const Result<client::CreatedWithParents>& made) {
            if (!made && !is(made.error(), ErrorCode::NodeExists)) return done(made.error());
            client.multi({CreateOp{quotaLimitsPath(path), toText(limits), jute::openAcl()},
                          CreateOp{quotaStatsPath(path), toText({0, 0, -1, -1}), jute::openAcl()}},
                         [done](const auto& outcomes) { done(asOne(outcomes)); });
        });
}

// Deletes the empty znodes on the path to a quota. For /zookeeper/quota/a/b, these are b and then a.
void prune(Client& client, const std::string& znode, const Callback<void>& done) {
    if (znode == tree::kQuotaRoot) return done({});
    client.remove(znode, -1, [&client, znode, done](const Result<void>& gone) {
        if (!gone) return done({}); // Other quotas still use it.
        prune(client, std::string(tree::parentOf(znode)), done);
    });
}

} // namespace

std::string toText(const QuotaLimits& limits) {
    tree::QuotaNumbers numbers;
    numbers.set(limits.count, limits.bytes);
    numbers.setHardLimits(limits.hardCount, limits.hardBytes);
    return numbers.text();
}

QuotaLimits parseQuota(std::string_view text) {
    const auto numbers = tree::QuotaNumbers::parse(text).value_or(tree::QuotaNumbers());
    return {numbers.count(), numbers.bytes(), numbers.countHardLimit(), numbers.byteHardLimit()};
}

Result<void> checkQuotaPath(std::string_view path) {
    if (path == "/")
        return acts::refusal(ErrorCode::BadArguments,
                             Core::tr("a quota on / has no effect; set one on each of its children instead"));
    if (tree::isReserved(path))
        return acts::refusal(ErrorCode::BadArguments,
                             Core::tr("cannot set a quota under the path: %1", tree::kQuotaRoot));
    return {};
}

void findQuotas(Client& client, const std::vector<std::string>& roots,
                std::function<void(const Quotas&)> done) {
    if (!client.status().chroot.empty()) return done({});
    const auto quotas = std::make_shared<Quotas>();

    Walk traversal;
    traversal.retries = scheduling::kLossRetries;
    traversal.listed = [sorted = PathSet(roots.begin(), roots.end())](const std::string& path,
                                                                      Result<client::Children>& children) {
        if (!children) return;
        std::erase_if(children->names, [&](const std::string& name) {
            const std::string child = tree::join(path, name), subject = child.substr(tree::kQuotaRoot.size());
            const auto below = sorted.lower_bound(subject + '/');
            const bool hasRootBelow = below != sorted.end() && tree::isAtOrBelow(*below, subject);
            return !tree::quotaSubject(child) && !hasRootBelow && !containsAncestor(sorted, subject);
        });
    };

    traversal.wantsValue = [](const std::string& path) {
        return !tree::quotaSubject(path).value_or("").empty();
    };
    traversal.valueRead = [quotas](const std::string& path, const Result<client::Data>& value) {
        if (!value) return;
        Quota& quota = (*quotas)[std::string(*tree::quotaSubject(path))];
        const QuotaLimits numbers = parseQuota(value->bytes.value_or(""));
        if (tree::nameOf(path) == tree::kQuotaStats) {
            quota.count = numbers.count;
            quota.bytes = numbers.bytes;
        } else {
            quota.set = true;
            quota.limits = numbers;
        }
    };

    traversal.over = [quotas, done = std::move(done)](bool) { done(*quotas); };
    walk(client, {std::string(tree::kQuotaRoot)}, std::move(traversal));
}

void readQuota(Client& client, const std::string& path, Callback<Quota> done) {
    if (!client.status().chroot.empty())
        return done(
            acts::refusal(ErrorCode::BadArguments,
                          Core::tr("quotas are stored outside the chroot %1; connect without the chroot "
                                   "to see or change them",
                                   client.status().chroot)));

    const auto quota = std::make_shared<Quota>();
    // Both requests are sent together, and the responses arrive in this order.
    const auto limits = std::make_shared<Result<void>>();
    client.getData(quotaLimitsPath(path), nullptr, [quota, limits](const Result<client::Data>& read) {
        if (!read) {
            *limits = read.error();
            return;
        }
        quota->set = true;
        quota->limitsText = read->bytes.value_or("");
        quota->limits = parseQuota(quota->limitsText);
        quota->stat = read->stat;
    });

    client.getData(quotaStatsPath(path), nullptr,
                   [quota, limits, done = std::move(done)](const Result<client::Data>& read) {
                       if (!*limits) {
                           if (!is(limits->error(), ErrorCode::NoNode)) return done(limits->error());
                       } else if (read) {
                           quota->usedText = read->bytes.value_or("");
                           const QuotaLimits used = parseQuota(*quota->usedText);
                           quota->count = used.count;
                           quota->bytes = used.bytes;
                       } else if (!is(read.error(), ErrorCode::NoNode))
                           return done(read.error());
                       done(std::move(*quota));
                   });
}

void writeQuota(Client& client, const std::string& path, const QuotaLimits& limits, const Quota& known,
                Callback<std::string> done) {
    if (const auto valid = checkQuotaPath(path); !valid) return done(valid.error());

    const auto written = [done](const Result<void>& result) {
        if (!result) return done(result.error());
        done(std::string());
    };
    const auto write = [=, &client](const Result<std::string>& other) {
        if (!other || !other->empty()) return done(other);
        if (known.set)
            changeQuota(client, path, limits, known, written);
        else
            makeQuota(client, path, limits, written);
    };

    client.exists(path, nullptr, [=, &client](const Result<std::optional<Stat>>& there) {
        if (!there) return done(there.error());
        if (!*there) return done(Error{client::toErrorCode(ErrorCode::NoNode), {}});
        findOtherQuota(client, path, write);
    });
}

void changeQuota(Client& client, const std::string& path, const QuotaLimits& limits, const Quota& known,
                 Callback<void> done) {
    writes::setValueOf(client, quotaLimitsPath(path), toText(limits), known.stat,
                       [done = std::move(done)](const Result<Stat>& stat) {
                           done(asChange(stat ? Result<void>() : Result<void>(stat.error())));
                       });
}

void removeQuota(Client& client, const std::string& path, const Quota& known, Callback<void> done) {
    const std::string limits = quotaLimitsPath(path);
    writes::checkSame(client, limits, known.stat.czxid, [=, &client](const auto& same) {
        if (!same) return done(asChange(same));
        std::vector<client::Op> ops{DeleteOp{limits, known.stat.version}};
        if (known.usedText) ops.emplace_back(DeleteOp{quotaStatsPath(path), -1});
        client.multi(std::move(ops), [=, &client](const auto& outcomes) {
            const Result<void> gone = asOne(outcomes);
            if (!gone) return done(asChange(gone));
            prune(client, quotaPath(path), done);
        });
    });
}

} // namespace zk::subtrees
