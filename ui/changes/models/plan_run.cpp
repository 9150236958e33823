#include "ui/changes/models/plan_run.h"

#include "plan/temporary_identity.h"
#include "tree/path.h"
#include "ui/bridge/progress.h"
#include "ui/changes/models/session_models.h"
#include "undo/reversal.h"

namespace viv {

PlanRun::PlanRun(Session& session, std::shared_ptr<const plan::Plan> applied, Options options)
    : session_(session), options_(std::move(options)),
      // The executor can outlive the run, and its copy of the permit keeps the permit's client alive.
      executor_(std::make_shared<plan::Executor>(
          applied, options_.undo, [flag = stopped_, permit = options_.permit] { return flag->load(); })),
      result_{std::move(applied), executor_->progress()} {
    SessionModels::of(session).adopt(*this);
    if (options_.operation) {
        Operation operation = *options_.operation;
        if (plan::usesTemporaryIdentity(*result_.plan))
            operation.temporaryLogin = plan::temporaryIdentity().auth;
        log_ = Journal::of(session).beginOperation(std::move(operation), result_.plan, options_.undo.get());
    }

    if (result_.plan->summary.isAtomic)
        transaction_ = options_.permit.write(
            session, [executor = executor_](zk::client::Client& client) { executor->start(client); });
    else
        session.use([executor = executor_, permit = options_.permit](zk::client::Client& client) {
            executor->start(permit.clientFor(client));
        });

    const auto report = [executor = executor_, rows = result_.plan, undo = options_.undo,
                         last = std::make_shared<plan::Progress>()] {
        RunResult now{rows, executor->progress()};
        if (std::exchange(*last, now.progress) == now.progress || !now.progress.hasEnded()) return now;

        now.errors = executor->errors();
        for (std::size_t index = 0; index < rows->rows.size(); ++index)
            now.outcomes.push_back(executor->outcome(index));

        // The history keeps the steps in this order, and sorting them would freeze the window.
        if (undo && now.progress.unverified == 0)
            std::ranges::sort(undo->steps, zk::tree::inTreeOrder, &plan::Step::path);
        return now;
    };
    follow(session, this, report, [this](const RunResult& now) { return receive(now); });
}

PlanRun::~PlanRun() {
    *stopped_ = true;
    transaction_.withdraw();
}

void PlanRun::stop() {
    *stopped_ = true;
    if (!transaction_.withdraw()) Q_EMIT stoppedAfterSending();
    session_.use([executor = executor_](zk::client::Client& client) { executor->stop(client); });
}

// Returns true if another report is needed.
bool PlanRun::receive(const RunResult& now) {
    if (now.progress.hasEnded() && now.progress.unverified == 0) {
        result_ = now;
        finish();
        return false;
    }

    const bool hasLostPermit =
        options_.permit.wasGranted() && now.progress.stage == plan::Progress::Stage::Waiting;
    if (hasLostPermit && !isStopped()) stop();

    // Each call gets the session's current client, which is a new one after an expiry.
    if (now.progress.stage != plan::Progress::Stage::Working)
        session_.use([executor = executor_](zk::client::Client& client) { executor->verify(client); });

    const bool isVerifying = result_.progress.hasEnded();
    if (!isVerifying && now.progress != result_.progress) {
        result_ = now;
        Q_EMIT progressed();
    }
    return true;
}

void PlanRun::finish() {
    result_.executor = executor_;
    Journal& journal = Journal::of(session_);
    options_.record(journal, result_, options_.undo ? std::move(options_.undo->steps) : plan::Steps());
    Q_EMIT finished();

    if (options_.operation && result_.hasSucceeded() && journal.continuesInterruption(*options_.operation))
        journal.resolveInterruption();
    journal.endOperation(log_);
    deleteLater();
}

// Without steps, a change counts only the writes that are known to have been applied.
static Journal::Change withCounts(Journal::Change change, const RunResult& result) {
    if (change.steps)
        change.unknown = result.progress.count(plan::Outcome::Unknown);
    else
        change.count = result.applied();
    return change;
}

PlanRun::Recorder recorderOf(Operation operation, std::string copy) {
    // The operation is shared, because it may have many roots, and requests copy their recorders.
    return [shared = std::make_shared<const Operation>(std::move(operation)),
            copy = std::move(copy)](Journal& journal, const RunResult& result, plan::Steps steps) {
        const Operation& done = *shared;
        Journal::Change change = withCounts(changeOf(done.origin, done.roots, std::move(steps)), result);
        if (done.deletes() && done.isMove()) {
            change.movedTo = done.others.front();
            change.copy = copy;
        }
        if (change.count > 0) journal.addResult(done, std::move(change));
    };
}

bool remainsToUndo(const plan::Row& row, plan::Outcome outcome) {
    if (row.action == plan::Action::Change)
        return outcome != plan::Outcome::Applied || (row.partial && row.value() != row.wholeValue());
    if (row.action != plan::Action::None)
        return outcome != plan::Outcome::Applied && outcome != plan::Outcome::Vanished;

    // The ACL of a missing znode can still be restored once its deletion has been undone.
    if (row.skip == plan::Skip::Vanished) return row.goal == plan::Goal::SetAcl;
    return row.skip != plan::Skip::None && row.skip != plan::Skip::Ephemeral;
}

PlanRun::Recorder undoRecorderOf(int id) {
    return [id](Journal& journal, const RunResult& result, plan::Steps steps) {
        const Journal::Change* const undone = journal.change(id);
        if (undone == nullptr) return;

        PathSet remaining;
        for (std::size_t index = 0; index < result.outcomes.size(); ++index) {
            const plan::Row& row = result.plan->rows[index];
            const bool hasLowCounter = result.executor->lowCounters().contains(index);
            if (hasLowCounter || remainsToUndo(row, result.outcomes[index])) remaining.insert(row.path);
        }

        Journal::Change undo = withCounts(changeOfUndo(*undone, std::move(steps)), result);
        if (undo.count > 0 || remaining.empty()) journal.addUndo(id, std::move(undo), remaining);
    };
}

} // namespace viv
