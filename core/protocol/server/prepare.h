// Preparer: turns a client's request into the transaction that carries it out, or into the one that says why
// it fails.
//
// Every request that may write becomes a transaction, a failing one too. It is judged by the tree as it will
// be when everything prepared before it is applied. What the two have in common goes from the request's bytes
// into the transaction's as it is. Runs on a leader or on a server that stands alone. Rules: Apache's
// PrepRequestProcessor; protocol.md, "The data tree" and "Transaction logs".
#pragma once

#include "config/config.h"
#include "server/outstanding.h"
#include "server/sessions.h"
#include "tree/acl.h"

namespace zk::server {

// The leader's decision about a reconfig request: an error, or the text of the new members.
struct ReconfigOutcome {
    jute::ErrorCode err = jute::ErrorCode::Ok;
    std::string members = {};
};

struct WriteRequest {
    SessionId session = 0;
    std::int32_t cxid = 0;
    jute::OpCode op = jute::OpCode::Error;
    std::string_view body;                   // as the client sent it
    const std::vector<jute::Id>* identities; // never null
    Owner owner = kOwnerNone;
    const ReconfigOutcome* reconfig = nullptr; // Set by a leader for a reconfig request.
};

// Returns true if a transaction from Preparer::prepare() records a failure.
bool isErrorTxn(std::string_view txn);

// A request that went, or would have gone, beyond a quota.
struct QuotaExcess {
    Sentence sentence;
    std::string path;
    bool refused = false; // the limit is a hard one
};

// Whether all the fields of a write are there. One that lacks some is answered with a marshalling error, and
// takes no transaction number; a multi always takes one. Rule: Apache's PrepRequestProcessor since 3.9.
bool isWhole(jute::OpCode op, std::string_view body);

class Preparer {
  public:
    // Tree, sessions and configuration outlive it; nothing is on its way to the tree.
    Preparer(const tree::DataTree& tree, Sessions& sessions, const config::ServerConfig& config)
        : sessions_(sessions), config_(config), outstanding_(tree, config.digestEnabled) {}

    // Of the requests prepared since the last call.
    std::vector<QuotaExcess> takeQuotaExcesses() { return std::exchange(excesses_, {}); }
    // The transaction as it is logged and sent; valid until the next call.
    std::string_view prepare(const WriteRequest& request, Zxid zxid, WallTime wall, Instant now);
    // The tree has applied everything up to this transaction.
    void applied(Zxid zxid) { outstanding_.applied(zxid); }
    // Znodes that differ from the tree's.
    std::size_t outstanding() const { return outstanding_.size(); }
    // Returns the number of znode changes that have been prepared, but not applied yet.
    std::int64_t queuedChanges() const { return outstanding_.queuedChanges(); }

  private:
    struct Context {
        const WriteRequest& request;
        Zxid zxid;
        std::int64_t timeMs;
        jute::Writer& out; // takes the transaction's body from an operation that does not fail
    };
    struct Creation;
    // What clients ask for as an ACL, as it came, and what is stored of it.
    struct StoredAcl {
        std::string asked; // empty: it depends on who asks
        std::shared_ptr<const std::vector<jute::Acl>> list;
        std::string bytes;
    };

    jute::ErrorCode carryOut(const Context& context, Instant now);
    jute::ErrorCode operation(const Context& context, jute::OpCode op, std::string_view body);
    jute::ErrorCode create(const Context& context, const Creation& creation);
    jute::ErrorCode checkCreation(const Context& context, const Creation& creation);
    jute::ErrorCode remove(const Context& context, std::string_view body);
    jute::ErrorCode removeContainer(const Context& context, std::string_view body);
    jute::ErrorCode setData(const Context& context, std::string_view body);
    jute::ErrorCode setAcl(const Context& context, std::string_view body);
    jute::ErrorCode check(const Context& context, std::string_view body);
    jute::ErrorCode reconfig(const Context& context);
    jute::ErrorCode multi(const Context& context);
    jute::ErrorCode createSession(const Context& context, Instant now);
    jute::ErrorCode closeSession(const Context& context);

    tree::OwnerKind ownerKind(const Future& znode) const {
        return tree::ownerKind(znode.stat.ephemeralOwner, config_.extendedTypes);
    }
    jute::ErrorCode checkQuota(std::string_view path, std::int64_t count, std::int64_t bytes);
    jute::ErrorCode fixAcl(const Context& context, std::string_view asked);
    void removeZnode(const tree::PathKey& key, Zxid zxid);
    jute::ErrorCode permission(const Context& context, const tree::PathKey& key, const Future& znode,
                               std::int32_t perms) const;

    Sessions& sessions_;
    const config::ServerConfig& config_;
    Outstanding outstanding_;
    StoredAcl acl_;   // the last one
    std::string txn_; // likewise
    std::vector<QuotaExcess> excesses_;
};

} // namespace zk::server
