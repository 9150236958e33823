#include "plan/executor.h"

#include "base/assert.h"
#include "plan/counters.h"
#include "plan/temporary_identity.h"
#include "plan/transaction.h"
#include "scheduling/job_queue.h"
#include "subtrees/sequence_counter.h"

#include <algorithm>
#include <utility>

namespace zk::plan {

using client::Client;
using client::SessionState;
using Stage = Progress::Stage;

Executor::Executor(std::shared_ptr<const Plan> plan, std::shared_ptr<UndoRecord> undo,
                   scheduling::Stopped stopped)
    : plan_(std::move(plan)), undo_(std::move(undo)), stopped_(std::move(stopped)),
      outcomes_(plan_->rows.size()), hasFailedChild_(plan_->rows.size()) {
    ZK_ASSERT(!plan_->needsAclChoice() && !plan_->isForFolder);
    progress_.rows[static_cast<std::size_t>(Outcome::NotAttempted)] = plan_->summary.applied();

    revisions_.reserve(plan_->rows.size());
    for (const Row& row : plan_->rows)
        revisions_.push_back(row.seen.revision);

    for (const CounterAdvance& counter : plan_->summary.advances)
        lowCounters_.insert(counter.row);
    for (const auto& [index, obstacle] : plan_->summary.lowCounters)
        lowCounters_.insert(index);
}

void Executor::start(Client& client, std::function<void()> ended) {
    ended_ = std::move(ended);
    if (plan_->summary.isAtomic) return commit(client);
    follow(client);
}

void Executor::stop(Client& client) {
    if (!plan_->summary.isAtomic) work(client);
}

void Executor::verify(Client& client) {
    const bool interrupted = progress_.stage == Stage::Stopped || progress_.sessionEnded;
    if (interrupted && suspended_ && client.status().state == SessionState::Connected) follow(client);
}

void Executor::giveUp() {
    if (suspended_) std::exchange(suspended_, nullptr)->giveUp();
    progress_.unverified = 0;
}

bool Executor::overwroteChange(std::size_t index) const {
    return plan_->choices.evenIfChanged && outcomes_[index] == Outcome::Applied &&
           (changedRows_.contains(index) || plan_->rows[index].caution == Caution::Changed);
}

void Executor::commit(Client& client) {
    commitTransaction(client, plan_, undo_,
                      [self = shared_from_this()](const RowResults& results, const auto& changed) {
                          self->changedRows_ = changed;
                          for (const auto& [index, result] : results)
                              self->noteResult(index, result);
                          self->end(Stage::Finished);
                      });
}

// Works through this client whenever it is connected.
void Executor::follow(Client& client) {
    // If the server rejects the identity, the session ends, and so does the operation.
    if (usesTemporaryIdentity(*plan_)) client.addAuth(temporaryIdentity(), [](const auto&) {});

    // A client without a connection would queue the requests, and send them even after stop().
    progress_.stage = client.status().state == SessionState::Connecting ? Stage::Waiting : Stage::Working;
    connection_ = client.subscribe([weak = weak_from_this(), &client](const client::Status& status) {
        const auto self = weak.lock();
        if (!self || self->progress_.hasEnded() || status.state == SessionState::Connecting) return;

        const bool connected = status.state == SessionState::Connected;
        self->progress_.stage = connected ? Stage::Working : Stage::Waiting;
        if (!connected) self->progress_.sessionEnded = true;
        self->work(client);
    });
    work(client);
}

void Executor::work(Client& client) {
    if (progress_.hasEnded() || (wake_ && wake_())) return;
    if (progress_.stage == Stage::Waiting) return settle();

    const auto self = shared_from_this();
    scheduling::Job job;
    job.next = [self, isSynchronised = false](scheduling::BulkClient& bulk) mutable {
        // The server may lag behind the leader. After this request, each write brings it up to date.
        if (!self->mustStop() && !std::exchange(isSynchronised, true)) bulk.sync("/", [](const auto&) {});
        return self->startNext(bulk);
    };
    job.ended = [self] { self->settle(); };
    job.withholdsWrites = [self] { return self->mustStop(); };

    job.interrupted = [self](const Error& error) {
        self->progress_.stage = Stage::Waiting;
        if (client::is(error, jute::ErrorCode::SessionExpired)) self->progress_.sessionEnded = true;
    };
    job.suspended = [self, &client](std::shared_ptr<scheduling::JobQueue> queue) {
        self->suspended_ = std::move(queue);
        self->work(client); // The session may have reconnected already.
    };
    wake_ = scheduling::schedule(client, std::move(job), std::exchange(suspended_, nullptr));
}

bool Executor::startNext(scheduling::BulkClient& client) {
    const bool stops = mustStop();
    if (stops && pass_ == Pass::Counters) client.refuseWrites(acts::withheldWrite()); // One can take minutes.
    if (stops || progress_.stage == Stage::Waiting || !findNext()) return false;

    ++inFlight_;
    if (pass_ == Pass::Counters)
        advance(client, plan_->summary.advances[turn_++]);
    else
        write(client, rowAt(turn_++));
    return true;
}

// Moves to the next row or counter. Returns false if there is none, or if the current pass must end first.
bool Executor::findNext() {
    for (;;) {
        if (pass_ == Pass::Counters) {
            if (turn_ < plan_->summary.advances.size()) return true;
        } else {
            for (; turn_ < plan_->rows.size(); ++turn_)
                if (belongsToPass(rowAt(turn_))) return true;
        }
        if (inFlight_ > 0 || pass_ == Pass::LateAcls) return false;

        pass_ = static_cast<Pass>(static_cast<int>(pass_) + 1);
        turn_ = 0;
    }
}

std::size_t Executor::rowAt(std::size_t turn) const {
    return pass_ == Pass::Deletions ? plan_->rows.size() - 1 - turn : turn;
}

bool Executor::belongsToPass(std::size_t index) const {
    const Row& row = plan_->rows[index];
    if (!row.isApplied()) return false;
    if (row.action == Action::Delete) return pass_ == Pass::Deletions;
    if (row.setsAcl()) return pass_ == (row.precedesChildren ? Pass::EarlyAcls : Pass::LateAcls);
    return pass_ == (outcomes_[index] == Outcome::Unfinished ? Pass::LateAcls : Pass::Values);
}

void Executor::write(scheduling::BulkClient& client, std::size_t index) {
    const Row& row = plan_->rows[index];
    RowWrite& rowWrite = writes_.try_emplace(index, *plan_, row, undo_.get(), stopped_).first->second;
    if (row.seen.presence == Presence::Present) client.expectValue(row.path, row.seen.bytes);

    rowWrite.run(client, [this, index, &row, &rowWrite, &client](const Result<Outcome>& result) {
        --inFlight_;
        client.expectValue(row.path, -1);
        revisions_[index] = rowWrite.revision();
        if (rowWrite.foundChange()) changedRows_.insert(index);
        if (const auto step = rowWrite.stepIndex(); step && subtrees::countsWrites(row.path))
            stepsOfCounters_[index] = *step;

        if (result || !acts::isWithheld(result.error()))
            noteResult(index, result);
        else if (rowWrite.hasTemporaryAcl())
            setOutcome(index, Outcome::Unfinished);
        if (outcomes_[index] != Outcome::Unfinished) writes_.erase(index);
    });
}

void Executor::advance(scheduling::BulkClient& client, const CounterAdvance& counter) {
    const auto progressed = [this, left = std::make_shared<std::int64_t>(counter.steps)](std::int64_t steps) {
        progress_.counterSteps += std::exchange(*left, steps) - steps;
    };
    const auto advanced = [this, &counter, index = counter.row](const Result<void>& result) {
        --inFlight_;
        if (result && subtrees::countsWrites(plan_->rows[index].path)) noteAdvancedVersion(counter);
        if (result || client::is(result.error(), jute::ErrorCode::NoNode)) {
            ++progress_.advancedCounters;
            if (!plan_->summary.hasUnknownCounter(index)) lowCounters_.erase(index);
        } else if (!acts::isWithheld(result.error())) {
            ++progress_.failedCounters;
            errors_.try_emplace(index, result.error());
        }
    };
    subtrees::advanceCounter(client, plan_->rows[counter.row].path, counter.target, progressed, advanced);
}

// Keeps an undo from mistaking the steps of a counter for another client's changes.
void Executor::noteAdvancedVersion(const CounterAdvance& counter) {
    std::int32_t& version = revisions_[counter.row].version;
    version = std::max(version, static_cast<std::int32_t>(counter.target));

    const auto step = stepsOfCounters_.find(counter.row);
    if (step == stepsOfCounters_.end()) return;
    if (std::optional<writes::Revision>& after = undo_->steps[step->second].after) after->version = version;
}

void Executor::noteResult(std::size_t index, const Result<Outcome>& result) {
    const Row& row = plan_->rows[index];
    if (result && *result != Outcome::Changed) return setOutcome(index, *result);
    if (row.parent != Row::kNoParent) hasFailedChild_[row.parent] = true;

    if (result && row.action == Action::Create)
        return setOutcome(
            index, Outcome::Changed,
            acts::refusal(jute::ErrorCode::NodeExists,
                          Core::tr("another client created it in the meantime, so it was skipped.")));
    if (result) return setOutcome(index, Outcome::Changed, writes::changedSince());

    const Error& error = result.error();
    if (writes::isInDoubt(error) || acts::isUnverifiable(error) || acts::isCancelled(error))
        setOutcome(index, Outcome::Unknown, acts::unverifiableWrite());
    else if (client::is(error, jute::ErrorCode::NotEmpty) && hasFailedChild_[index])
        setOutcome(index, Outcome::ChildRemains);
    else
        setOutcome(index, Outcome::Failed, error);
}

void Executor::setOutcome(std::size_t index, Outcome outcome, std::optional<Error> error) {
    --progress_.rows[static_cast<std::size_t>(outcomes_[index])];
    ++progress_.rows[static_cast<std::size_t>(outcome)];
    outcomes_[index] = outcome;
    if (error && errors_.size() < kMaxFailures) errors_.insert_or_assign(index, std::move(*error));
}

// Ends the executor if nothing remains to be done or waited for. No request is in flight.
void Executor::settle() {
    if (suspended_ && mustStop() && suspended_->lostWrites() == 0) giveUp();
    if (suspended_ && !scheduling::isStopped(stopped_)) return;
    progress_.unverified = suspended_ ? suspended_->lostWrites() : 0;

    const bool rowsRemain = progress_.count(Outcome::NotAttempted) + progress_.count(Outcome::Unfinished) > 0;
    const bool countersRemain =
        progress_.advancedCounters + progress_.failedCounters < plan_->summary.advances.size();
    if (!rowsRemain && !countersRemain)
        end(Stage::Finished);
    else if (mustStop())
        end(Stage::Stopped);
}

void Executor::end(Stage stage) {
    for (const auto& [index, obstacle] : plan_->summary.lowCounters)
        errors_.try_emplace(index, lowCounterError(obstacle));

    progress_.stage = stage;
    if (ended_) std::exchange(ended_, nullptr)();
}

bool usesTemporaryIdentity(const Plan& plan) {
    return plan.summary.temporaryAcls > 0 && plan.access.isAnonymous();
}

acts::OperationType operationOf(const Row& row) {
    if (row.action == Action::Create) return acts::OperationType::Create;
    return row.action == Action::Delete ? acts::OperationType::Delete : acts::OperationType::Write;
}

} // namespace zk::plan
