// A PlanRun applies a plan on a session's thread, logs it for recovery after a crash, and has its result
// recorded in the undo history. SessionModels owns it, so it can verify lost writes after its review has
// been closed. It deletes itself when it has finished. GUI thread only.
#pragma once

#include "plan/executor.h"
#include "ui/bridge/write_permit.h"
#include "ui/changes/models/journal.h"

#include <atomic>

namespace viv {

namespace plan = zk::plan;

// The state of a run. The outcomes and errors are those of plan::Executor, and are empty until it has ended.
struct RunResult {
    std::shared_ptr<const plan::Plan> plan;
    plan::Progress progress = {};
    std::vector<plan::Outcome> outcomes = {};
    std::map<std::size_t, zk::Error> errors = {};
    std::shared_ptr<const plan::Executor> executor = {}; // It is set once the run has finished.

    // Returns the number of znodes that are known to have been changed.
    std::size_t applied() const { return progress.count(plan::Outcome::Applied); }
    // Returns true if the rows have been written, and sequence counters remain to be advanced.
    bool isAdvancingCounters() const {
        return progress.count(plan::Outcome::NotAttempted) == 0 &&
               progress.counterSteps < plan->summary.counterSteps;
    }
    // Returns the percentage of the counters' steps that have been taken. The plan must have some.
    int counterPercent() const { return int(100 * progress.counterSteps / plan->summary.counterSteps); }
    // Returns true if every selected row has been applied, or has vanished.
    bool hasSucceeded() const { return progress.stage == plan::Progress::Stage::Finished && errors.empty(); }
};

class PlanRun : public QObject {
    Q_OBJECT

  public:
    // Adds a result to the undo history. `steps` is empty if there was no UndoRecord.
    using Recorder = std::function<void(Journal& journal, const RunResult& result, plan::Steps steps)>;

    struct Options {
        Recorder record;
        std::shared_ptr<plan::UndoRecord> undo = std::make_shared<plan::UndoRecord>(); // It may be null.
        std::optional<Operation> operation = {}; // If set, the run is logged.
        WritePermit permit = {}; // If it was granted, the run stops when the connection is lost.
    };

    // Starts at once. The plan must not be modified afterwards. Without a connection, a transaction fails,
    // and any other plan waits, so the caller must show the run and offer to stop it.
    PlanRun(Session& session, std::shared_ptr<const plan::Plan> applied, Options options);
    // Stops the run, and leaves its log for recovery.
    ~PlanRun() override;

    const RunResult& result() const { return result_; }
    // Sends no further writes. Those that have been sent may still be applied.
    void stop();
    bool isStopped() const { return *stopped_; }

  Q_SIGNALS:
    // Emitted when result() has changed. If the run has ended, some writes have yet to be verified.
    void progressed();
    // Emitted by stop() if the plan is a transaction that has already been sent. The run then continues.
    void stoppedAfterSending();
    // Emitted once, after the result has been recorded and before the log is deleted.
    void finished();

  private:
    bool receive(const RunResult& now);
    void finish();

    Session& session_;
    const Options options_;
    const std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
    const std::shared_ptr<plan::Executor> executor_; // It is used on the session's thread only.
    WriteHandle transaction_;
    Journal::Log log_;
    RunResult result_;
};

// Returns the recorder that adds an operation to the history as a new change. If the operation deletes the
// source of a move, `copy` is the name of the change that has written the destination.
PlanRun::Recorder recorderOf(Operation operation, std::string copy = {});
// Returns the recorder for a plan that undoes the change with this id.
PlanRun::Recorder undoRecorderOf(int id);
// Returns true if a row of an undo still has to be applied after this outcome, now or later.
bool remainsToUndo(const plan::Row& row, plan::Outcome outcome);

} // namespace viv
