// The leader checks a reconfig request in the same way and order as Apache's PrepRequestProcessor. Preparer
// adds the checks that every write has: the session before these, and the ACL after them.
#pragma once

#include "server/common.h"
#include "server/prepare.h"
#include "zab/leader.h"

namespace zk::server {

struct ReconfigPlan {
    ReconfigOutcome outcome;
    Sentence problem = {}; // Explains an error, for the log.
    // These two are valid only if there is no error.
    config::Members members = {};
    zab::MemberChange change = {};
};

// Accepts or rejects the request `body`, whose transaction will have this zxid. `synced` contains the leader
// and its synchronised followers, with or without a vote.
ReconfigPlan planReconfig(std::string_view body, Zxid zxid, const Common& common,
                          const std::set<Sid>& synced);

} // namespace zk::server
