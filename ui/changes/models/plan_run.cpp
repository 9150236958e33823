#include "ui/changes/models/plan_run.h"

#include "ui/bridge/progress.h"
#include "ui/changes/models/session_models.h"

namespace viv {

PlanRun::PlanRun(Session& session, std::shared_ptr<const plan::Plan> applied, Options options)
    : session_(session), options_(std::move(options)),
      executor_(std::make_shared<plan::Executor>(applied, options_.undo,
                                                 [flag = stopped_] { return flag->load(); })),
      result_{std::move(applied), executor_->progress()} {
    SessionModels::of(session).adopt(*this);
    if (options_.operation)
        log_ = Journal::of(session).beginOperation(*options_.operation, result_.plan, options_.undo.get());

    const auto start = [executor = executor_](zk::client::Client& client) { executor->start(client); };
    if (result_.plan->summary.isAtomic)
        transaction_ = session.write(start);
    else
        session.use(start);

    const auto report = [executor = executor_, rows = result_.plan,
                         last = std::make_shared<plan::Progress>()] {
        RunResult now{rows, executor->progress()};
        if (std::exchange(*last, now.progress) == now.progress || !now.progress.hasEnded()) return now;

        now.errors = executor->errors();
        for (std::size_t index = 0; index < rows->rows.size(); ++index)
            now.outcomes.push_back(executor->outcome(index));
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
    Images before = options_.undo ? std::move(options_.undo->images) : Images();
    options_.record(journal, result_, std::move(before));
    Q_EMIT finished();

    journal.endOperation(log_);
    deleteLater();
}

// Without images, a change counts only the writes that are known to have been applied.
static std::size_t countUnknownWrites(const RunResult& result, const Images& before) {
    return before.empty() ? 0 : result.progress.count(plan::Outcome::Unknown);
}

PlanRun::Recorder recorderOf(Operation operation, std::string copy) {
    return [done = std::move(operation), copy = std::move(copy)](Journal& journal, const RunResult& result,
                                                                 Images before) {
        const std::size_t count = before.empty() ? result.applied() : before.size();
        if (count == 0) return;

        const ChangeStatus status{.unknown = countUnknownWrites(result, before)};
        sortParentsFirst(before);
        switch (done.kind) {
        case Operation::Kind::Delete: return journal.deleted(done.roots, count, std::move(before), status);
        case Operation::Kind::SetAcl:
            return journal.changedAcls(done.roots, count, std::move(before), status);
        case Operation::Kind::DeleteSource:
            return journal.movedAway(done, count, std::move(before), copy, status);
        default: return journal.wroteBranch(done.roots, count, std::move(before), done.origin, status);
        }
    };
}

bool remainsToUndo(const plan::Row& row, plan::Outcome outcome) {
    if (row.action == plan::Action::Change) return outcome != plan::Outcome::Applied;
    if (row.action != plan::Action::None)
        return outcome != plan::Outcome::Applied && outcome != plan::Outcome::Vanished;

    // The ACL of a missing znode can still be restored once its deletion has been undone.
    if (row.skip == plan::Skip::Vanished) return row.goal == plan::Goal::SetAcl;
    return row.skip != plan::Skip::None && row.skip != plan::Skip::Ephemeral;
}

PlanRun::Recorder undoRecorderOf(int id) {
    return [id](Journal& journal, const RunResult& result, Images before) {
        PathSet remaining, keptAcls;
        for (std::size_t index = 0; index < result.outcomes.size(); ++index) {
            const plan::Row& row = result.plan->rows[index];
            const bool hasLowCounter = result.executor->lowCounters().contains(index);
            if (hasLowCounter || remainsToUndo(row, result.outcomes[index])) remaining.insert(row.path);
            if (row.action == plan::Action::Change && !row.setsAcl()) keptAcls.insert(row.path);
        }

        const std::size_t count = before.empty() ? result.applied() : before.size();
        const std::size_t unknown = countUnknownWrites(result, before);
        sortParentsFirst(before);
        if (count > 0 || remaining.empty())
            journal.undid(id, count, std::move(before), remaining, keptAcls, unknown);
    };
}

} // namespace viv
