// Checks what the classroom states about an ensemble against what its servers report. The functions record
// GoogleTest failures, and must be called on the GUI thread.
#pragma once

#include "health/chart.h"
#include "tests/ui/support/random_faults.h"
#include "ui/replay/models/recording.h"

namespace viv::test {

// The number of statements of each kind that were checked.
struct TruthCounts {
    int faults = 0, elections = 0, steps = 0, followers = 0, comparisons = 0, quorums = 0;
    int votes = 0, tallies = 0, predictions = 0, writes = 0, lanes = 0, handovers = 0, followerFaults = 0;
    int reasons = 0;
    int laterRounds = 0; // Changes to a better vote of a later round.
};

// Applies the scenario's faults to the ensemble, and adds the checked statements to `counts`. The present is
// compared with the servers' status. Every step of every replay is compared with ServerHistory, which reads
// the servers' events without ElectionScene.
void checkScenario(const zk::ensemble::Stage::Opened& opened, const FaultScenario& scenario,
                   TruthCounts& counts);

// A line that is on a gridline, or too close to it to tell apart, must be in the epoch of that gridline.
void expectLinesInTheirOwnEpochs(const zk::health::MetricHistory& history);

// No log may show a transaction as committed before the log of its established leader does.
void expectNoCommitBeforeTheLeader(const Recording& recording, Instant moment);

} // namespace viv::test
