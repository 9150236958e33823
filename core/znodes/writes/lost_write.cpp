#include "writes/lost_write.h"

#include "acts/failure.h"
#include "acts/image.h"
#include "base/error_category.h"
#include "client/dialect_rules.h"
#include "tree/path.h"
#include "tree/quota.h"
#include "writes/overwrite.h"

#include <algorithm>
#include <span>

namespace zk::writes {
namespace {

// The server replaces such an entry with the client's identities, so the ACL cannot be compared.
bool hasAuthEntry(const std::vector<jute::Acl>& acl) {
    return std::ranges::any_of(acl, [](const jute::Acl& entry) { return entry.id.scheme == "auth"; });
}

Sentence matchingStateText(const client::Op& op, const std::string& path) {
    if (std::holds_alternative<client::CreateOp>(op))
        return Core::tr("the connection was lost. %1 now exists with the requested value, but another client "
                        "may have created it. Check it before you continue.",
                        path);
    if (std::holds_alternative<client::DeleteOp>(op))
        return Core::tr("the connection was lost. %1 does not exist now, but another client may have deleted "
                        "it. Check this before you continue.",
                        path);
    return Core::tr("the connection was lost. %1 has changed as requested, but another client may have made "
                    "that change. Check it before you continue.",
                    path);
}

// Examines the operations one after the other. A multi is atomic, so proof for or against one operation
// decides for all. Its state matches only if that of every operation does.
class LostWriteCheck : public std::enable_shared_from_this<LostWriteCheck> {
  public:
    LostWriteCheck(client::Client& client, LostWrite write, OnVerdict done)
        : client_(client), write_(std::move(write)), done_(std::move(done)) {}

    // The sync waits for a write that is still in progress, and for a server that lags behind the leader.
    void start() {
        client_.sync("/", [self = shared_from_this()](const Result<void>& synced) {
            if (!synced) return self->fail(synced.error());
            self->checkNext();
        });
    }

  private:
    // Returns a callback that passes the response to `then`, or null if the znode does not exist. In a bulk
    // operation, `denied` is called if the ACL does not allow the request.
    template <class Response>
    client::Callback<Response> handle(std::function<void(const Response*)> then,
                                      std::function<void()> denied = {}) {
        return [self = shared_from_this(), then = std::move(then),
                denied = std::move(denied)](const Result<Response>& response) {
            if (response) return then(&*response);
            if (client::is(response.error(), jute::ErrorCode::NoNode)) return then(nullptr);
            if (denied && self->write_.inBulk && client::is(response.error(), jute::ErrorCode::NoAuth))
                return denied();
            self->fail(response.error());
        };
    }
    void readStat(const std::string& path, const std::function<void(const std::optional<jute::Stat>&)>& then,
                  std::function<void()> denied = {}) {
        const auto pass = [then](const auto* stat) { then(stat != nullptr ? *stat : std::nullopt); };
        client_.exists(path, {}, handle<std::optional<jute::Stat>>(pass, std::move(denied)));
    }
    bool hasValue(const client::Data& znode, const Buffer& value) const {
        return client::isSameValue(znode.bytes, value, *client_.status().dialect);
    }
    // Calls `then` with the znode's stat, or null if it does not exist, and with whether it has this value.
    void compareValue(const std::string& path, const Buffer& value,
                      const std::function<void(const jute::Stat* now, bool matches)>& then) {
        const auto compareBytes = [this, &value, then](const client::Data* now) {
            if (now == nullptr) return then(nullptr, false);
            then(&now->stat, hasValue(*now, value));
        };
        const auto compareSize = [&value, then](const client::AclAndStat* now) {
            if (now == nullptr) return then(nullptr, false);
            then(&now->stat, static_cast<std::size_t>(now->stat.dataLength) == (value ? value->size() : 0));
        };
        // Unlike exists, getAcl returns the stat to a client that has only the admin permission.
        client_.getData(path, {}, handle<client::Data>(compareBytes, [this, &path, compareSize] {
                            client_.getAcl(path, handle<client::AclAndStat>(compareSize));
                        }));
    }
    void fail(const Error& error) {
        const Sentence why = Core::tr("the connection was lost, and the check afterwards failed (%1). Check "
                                      "the znode before you try again.",
                                      error);
        const bool sessionEnded = client::is(error, jute::ErrorCode::SessionExpired) ||
                                  client::is(error, jute::ErrorCode::AuthFailed) ||
                                  client::is(error, jute::ErrorCode::SessionClosedRequireSaslAuth);
        done_({WriteVerdict::Kind::Unknown, {}, why, isInDoubt(error) || sessionEnded});
    }

    void reject() { done_({WriteVerdict::Kind::NotApplied}); }
    void confirmCreation(const client::CreateOp& op, const std::string& path, const jute::Stat& stat) {
        proven_ = proven_ || jute::isEphemeral(op.mode); // isAsCreated() has compared the owner.
        proceed(path, stat);
    }
    void doubt(const std::string& path, bool exists) {
        doubt_ = exists ? Core::tr("the connection was lost, and the znode has changed since then. Check it "
                                   "before you try again.")
                        : Core::tr("the connection was lost. The znode does not exist now, but it may have "
                                   "been deleted in the meantime.");
        proceed(path, {});
    }
    void proceed(const std::string& path, const jute::Stat& stat) {
        outcomes_.push_back({jute::ErrorCode::Ok, path, stat});
        checkNext();
    }
    // Returns true if a later operation of the multi replaces the result of this one.
    bool isSuperseded(std::size_t index) const {
        const client::Op& op = write_.ops[index];
        const auto* const creation = std::get_if<client::CreateOp>(&op);
        if (creation != nullptr && jute::isSequential(creation->mode)) return false;
        return std::ranges::any_of(std::span(write_.ops).subspan(index + 1), [&op](const client::Op& later) {
            return pathOfOp(later) == pathOfOp(op) && !std::holds_alternative<client::CheckOp>(later);
        });
    }
    void checkNext() {
        if (const std::size_t next = outcomes_.size(); next < write_.ops.size()) {
            if (isSuperseded(next)) return proceed(pathOfOp(write_.ops[next]), {});
            return std::visit([this](const auto& op) { this->check(op); }, write_.ops[next]);
        }

        if (proven_) return done_({WriteVerdict::Kind::Applied, std::move(outcomes_)});
        if (doubt_) return done_({WriteVerdict::Kind::Unknown, {}, doubt_});
        const Sentence finding = matchingStateText(write_.ops.front(), outcomes_.front().path);
        done_({WriteVerdict::Kind::StateMatches, std::move(outcomes_), finding});
    }

    // Decides for a value or an ACL, which the write would have changed from the version `expected`.
    void judge(const std::string& path, const jute::Stat& stat, std::int32_t version, std::int32_t expected,
               bool matches) {
        if (matches && (expected < 0 ? version > 0 : version == expected + 1)) return proceed(path, stat);
        if (stat.czxid > write_.seen) return doubt(path, true);
        if (expected >= 0 && version <= expected) return reject();
        // The server expands "auth" entries, so an ACL that differs does not prove anything.
        if (expected >= 0 && version == expected + 1 && !write_.acl) return reject();
        doubt(path, true);
    }
    void check(const client::SetDataOp& op) {
        compareValue(op.path, op.data, [this, &op](const jute::Stat* now, bool matches) {
            if (now == nullptr) return doubt(op.path, false);
            if (now->mzxid <= write_.seen) return reject();
            judge(op.path, *now, now->version, op.version, matches);
        });
    }
    void check(const client::CheckOp& op) {
        if (!write_.acl) return proceed(op.path, {});
        const auto compare = [this, &op](const client::AclAndStat* now) {
            if (now == nullptr) return doubt(op.path, false);
            const bool matches =
                acts::looksLikeAcl(now->acl, *write_.acl) || (write_.inBulk && hasAuthEntry(*write_.acl));
            judge(op.path, now->stat, now->stat.aversion, op.version, matches);
        };
        const auto lockedOut = [this, &op] {
            jute::Stat stat;
            stat.aversion = op.version + 1;
            proceed(op.path, stat);
        };
        client_.getAcl(op.path, handle<client::AclAndStat>(compare, lockedOut));
    }
    void check(const client::DeleteOp& op) {
        const auto compare = [this, &op](const std::optional<jute::Stat>& now) {
            if (now && now->czxid <= write_.seen) return reject();
            if (now) return doubt(op.path, true);
            if (write_.inBulk) return proceed(op.path, {});
            checkParent(op.path, [this, &op](std::int32_t) { proceed(op.path, {}); });
        };
        // The znode exists. A deletion of any version can be repeated as safely as it was first sent.
        const auto unreadable = [this, &op] {
            if (op.version < 0) return reject();
            doubt(op.path, true);
        };
        readStat(op.path, compare, unreadable);
    }
    void check(const client::CreateOp& op) {
        if (jute::isSequential(op.mode))
            return checkParent(op.path + "0",
                               [this, &op](std::int32_t children) { listSiblings(op, children); });

        compareValue(op.path, op.data, [this, &op](const jute::Stat* now, bool matches) {
            if (now == nullptr && write_.inBulk) return reject();
            if (now == nullptr)
                return checkParent(op.path, [this, &op](std::int32_t) { doubt(op.path, false); });
            if (now->czxid <= write_.seen) return reject();

            // The server fills in a quota's usage as soon as its znode has been created.
            if (tree::isReserved(op.path) && tree::nameOf(op.path) == tree::kQuotaStats)
                return proceed(op.path, *now);
            if (!matches || !isAsCreated(op, *now)) return doubt(op.path, true);
            compareCreatedAcl(op, *now);
        });
    }
    // Another client may have created the znode with the same value.
    void compareCreatedAcl(const client::CreateOp& op, const jute::Stat& stat) {
        client_.getAcl(op.path, handle<client::AclAndStat>([this, &op, stat](const client::AclAndStat* now) {
                           if (now == nullptr) return doubt(op.path, false);
                           if (!acts::looksLikeAcl(now->acl, op.acl) && !hasAuthEntry(op.acl))
                               return doubt(op.path, true);
                           confirmCreation(op, op.path, stat);
                       }));
    }
    bool isAsCreated(const client::CreateOp& op, const jute::Stat& stat) const {
        return stat.version == 0 && (!jute::isEphemeral(op.mode) || stat.ephemeralOwner == write_.session);
    }
    // Rejects the write if no child of the nearest existing ancestor has been created or deleted since it was
    // sent. Otherwise calls `then` with that ancestor's number of children.
    void checkParent(const std::string& path, const std::function<void(std::int32_t)>& then) {
        if (path == "/") return then(0);
        const std::string parent(tree::parentOf(path));
        readStat(parent, [this, parent, then](const std::optional<jute::Stat>& now) {
            if (!now) return checkParent(parent, then);
            if (now->pzxid <= write_.seen && client_.status().dialect->pzxidCoversDeletions) return reject();
            then(now->numChildren);
        });
    }

    void listSiblings(const client::CreateOp& op, std::int32_t children) {
        constexpr std::size_t kDigits = 10;
        if (children > kMaxListedSiblings) return doubtSequential(op);

        const std::string parent(tree::parentOf(op.path + "0"));
        client_.getChildren(parent, {}, handle<client::Children>([this, &op, parent](const auto* listed) {
                                if (listed == nullptr) return doubt(op.path, false);
                                siblings_.clear();
                                matches_.clear();
                                for (const std::string& name : listed->names) {
                                    const std::string path = tree::join(parent, name);
                                    if (path.starts_with(op.path) && path.size() == op.path.size() + kDigits)
                                        siblings_.push_back(path);
                                }

                                std::ranges::sort(siblings_, std::ranges::greater());
                                compareSibling(op, 0);
                            }));
    }
    // Reads the siblings from the newest one back to the first that is older than the write.
    void compareSibling(const client::CreateOp& op, std::size_t index) {
        if (index == siblings_.size()) {
            if (matches_.size() != 1) return doubtSequential(op);
            return confirmCreation(op, matches_.front().path, matches_.front().stat);
        }
        if (index == kMaxComparedSiblings) return doubtSequential(op);
        client_.getData(siblings_[index], {},
                        handle<client::Data>([this, &op, index](const client::Data* now) {
                            if (now != nullptr && now->stat.czxid <= write_.seen)
                                return compareSibling(op, siblings_.size());
                            if (now != nullptr && hasValue(*now, op.data) && isAsCreated(op, now->stat))
                                matches_.push_back({siblings_[index], now->stat});
                            compareSibling(op, index + 1);
                        }));
    }
    void doubtSequential(const client::CreateOp& op) {
        doubt_ = Core::tr("the connection was lost, and the new znode could not be identified among its "
                          "siblings. Check them before you try again.");
        proceed(op.path, {});
    }

    client::Client& client_;
    const LostWrite write_;
    const OnVerdict done_;
    std::vector<client::OpOutcome> outcomes_;
    bool proven_ = false;
    Sentence doubt_;
    std::vector<std::string> siblings_;
    std::vector<client::Created> matches_;
};

} // namespace

void checkLostWrite(client::Client& client, LostWrite write, OnVerdict done) {
    std::make_shared<LostWriteCheck>(client, std::move(write), std::move(done))->start();
}

Result<std::vector<client::OpOutcome>> resultOf(const WriteVerdict& verdict, Evidence required) {
    switch (verdict.kind) {
    case WriteVerdict::Kind::Applied: return verdict.outcomes;
    case WriteVerdict::Kind::NotApplied: return notApplied();
    case WriteVerdict::Kind::StateMatches:
        if (required == Evidence::MatchingState) return verdict.outcomes;
        break;
    case WriteVerdict::Kind::Unknown: break;
    }
    return acts::refusal(jute::ErrorCode::ConnectionLoss, verdict.finding);
}

Error notApplied() {
    constexpr auto describe = [](int) {
        return Core::tr("the connection was lost, and the server did not apply the request. Try again.");
    };
    static const ErrorCategory category("zk.lost_write", describe);
    return {boost::system::error_code(1, category), describe(1)};
}

bool isNotApplied(const Error& error) {
    return error.code == notApplied().code;
}

const std::string& pathOfOp(const client::Op& op) {
    return std::visit([](const auto& each) -> const std::string& { return each.path; }, op);
}

} // namespace zk::writes
