// Changes the members of a running lab with a reconfig request, as any client would. The session
// authenticates with a random password that each server has only in memory (see lab/member_list.h).
//
// The calls block. Make them on the thread that owns the Rollout.
#pragma once

#include "ensemble/reconfiguration.h"
#include "local/rollout.h"

namespace zk::local {

// Returns the password of the lab's superuser on a running server.
using OwnerPassword = std::function<std::string(Sid sid)>;

// Makes the change, and returns the committed members. Temporary failures, such as an election, are retried
// for half a minute. If the error is ConnectionLoss, the change may still take effect.
Result<config::Members> reconfigureLab(const ensemble::Ensemble& lab, Rollout& rollout,
                                       const OwnerPassword& password, const ensemble::MemberEdit& edit);

// Returns the members that a running server has committed, or nothing if it does not respond.
std::optional<config::Members> membersOnServer(ensemble::Ensemble& lab, Sid sid);

// Returns the status of a server, or nothing if it is not running or does not respond in time.
std::optional<admin::NodeStatus> statusOfServer(ensemble::Ensemble& lab, Sid sid);

} // namespace zk::local
