// Explains how to bring back a lab in which some servers did not start.
#pragma once

#include "base/result.h"
#include "ensemble/ensemble.h"
#include "viv/ensemble/ensemble_arguments.h"

namespace zk::viv {

// Returns `problem`, the error from starting all servers, followed by the command that wipes each server
// whose data is damaged. It adds nothing unless the servers that have started form a quorum. It reads all
// files of the other servers, and may block.
Sentence withDamageAdvice(const Sentence& problem, const EnsembleArguments& arguments,
                          const ensemble::EnsembleView& view);

} // namespace zk::viv
