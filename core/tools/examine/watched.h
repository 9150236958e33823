// A read-only Ensemble for servers that run elsewhere (see Examiner::watch()). It polls each server with
// "srvr". The states are inferred: a server that does not respond may be down or only unreachable.
#pragma once

#include "ensemble/ensemble.h"
#include "examine/probe.h"

namespace zk::examine {

inline constexpr std::chrono::seconds kWatchEvery{1};

std::shared_ptr<ensemble::Ensemble> watch(client::Options options, Duration every, Duration timeout);

// Returns the server's state, whether it is serving, and its zxid, as far as the response shows them.
ensemble::ServerView viewOf(const Probe::Outcome& outcome);

} // namespace zk::examine
