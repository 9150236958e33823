// An Executor applies the selected rows of a plan, for both the console and the shell. It keeps many requests
// in flight, and a failure of one row does not stop the others. After a lost connection, it continues once
// the session has reconnected, and first checks the writes that have lost their responses
// (scheduling/job_queue.h).
//
// Create it with std::make_shared, and use it on the client's thread only. Other threads may read it once it
// has ended and has nothing to verify.
#pragma once

#include "plan/row_write.h"

#include <array>
#include <unordered_map>

namespace zk::plan {

// The state of an Executor. A copy may be passed to other threads.
struct Progress {
    enum class Stage {
        Working,
        Waiting,  // The session is reconnecting, or has ended and verify() has not been called.
        Finished, // Every selected row has an outcome.
        Stopped,
    };

    Stage stage = Stage::Working;
    std::array<std::size_t, static_cast<std::size_t>(Outcome::Unknown) + 1> rows = {};
    std::size_t advancedCounters = 0, failedCounters = 0; // These count Summary::advances.
    std::int64_t counterSteps = 0; // The steps of Summary::counterSteps that have been taken.
    std::size_t unverified = 0;    // In Stage::Stopped, the writes that verify() has yet to check.
    bool sessionEnded = false;     // True if the session has ended, which stops the operation.

    // Returns the number of selected rows with this outcome.
    std::size_t count(Outcome outcome) const { return rows[static_cast<std::size_t>(outcome)]; }
    bool hasEnded() const { return stage == Stage::Finished || stage == Stage::Stopped; }
    bool operator==(const Progress&) const = default;
};

class Executor : public std::enable_shared_from_this<Executor> {
  public:
    static constexpr std::size_t kMaxFailures = 500'000;

    // The plan must not need a choice of ACLs. If `undo` is null, no previous states are read or kept.
    Executor(std::shared_ptr<const Plan> plan, std::shared_ptr<UndoRecord> undo, scheduling::Stopped stopped);

    // Starts applying the plan, or waits for a connection first. `ended` may be null; it is called once, when
    // Progress::hasEnded() first becomes true. A transaction is passed to the client at once and cannot be
    // stopped, and its lost response is checked only if the client is a writes::ResolvingClient.
    void start(client::Client& client, std::function<void()> ended = {});
    // Call this once `stopped` returns true. Otherwise a waiting executor would not notice it.
    void stop(client::Client& client);
    // Checks the writes that were in doubt when the executor was stopped or its session ended. The client may
    // have a new session. Does nothing if it is not connected, or if there is nothing to verify. After the
    // end of a session, the executor waits for this call or for stop().
    void verify(client::Client& client);
    // Gives the writes that verify() would check Outcome::Unknown instead. The executor must have ended.
    void giveUp();

    const Plan& plan() const { return *plan_; }
    const Progress& progress() const { return progress_; }
    // Returns the outcome of the row with this index.
    Outcome outcome(std::size_t index) const { return outcomes_[index]; }
    // Returns true if this row was applied although its znode had changed, because of Choices::evenIfChanged.
    bool overwroteChange(std::size_t index) const;
    // Returns the revision that this row's znode has now, unless another client has changed it since it was
    // seen. The writes of a transaction are not included.
    writes::Revision expectedRevision(std::size_t index) const { return revisions_[index]; }
    // Returns the first errors of the rows that are Changed, Failed or Unknown, and of sequence counters. The
    // key is the index of the row.
    const std::map<std::size_t, Error>& errors() const { return errors_; }
    // Returns the indices of the rows whose sequence counters are still lower than at the source, except for
    // Summary::waivedCounters. Once the executor has finished, each of them has an error.
    const std::set<std::size_t>& lowCounters() const { return lowCounters_; }
    // Returns true if the executor has finished without an error.
    bool hasSucceeded() const { return progress_.stage == Progress::Stage::Finished && errors_.empty(); }

  private:
    // A pass starts when all requests of the previous one have ended.
    enum class Pass {
        EarlyAcls, // Changes the ACLs that the writes to children need.
        Values,    // Creates znodes and changes values, parents first.
        Deletions, // Deletes znodes, children first.
        Counters,
        LateAcls, // Changes the other ACLs, and replaces temporary ones.
    };

    void commit(client::Client& client);
    void follow(client::Client& client);
    void work(client::Client& client);
    bool startNext(scheduling::BulkClient& client);
    bool findNext();
    std::size_t rowAt(std::size_t turn) const;
    bool belongsToPass(std::size_t index) const;
    void write(scheduling::BulkClient& client, std::size_t index);
    void advance(scheduling::BulkClient& client, const CounterAdvance& counter);
    void noteAdvancedVersion(const CounterAdvance& counter);
    void noteResult(std::size_t index, const Result<Outcome>& result);
    void setOutcome(std::size_t index, Outcome outcome, std::optional<Error> error = {});
    void settle();
    void end(Progress::Stage stage);
    bool mustStop() const { return progress_.sessionEnded || scheduling::isStopped(stopped_); }

    const std::shared_ptr<const Plan> plan_;
    const std::shared_ptr<UndoRecord> undo_;
    const scheduling::Stopped stopped_;
    std::function<void()> ended_;

    Progress progress_;
    std::vector<Outcome> outcomes_;
    std::vector<writes::Revision> revisions_;
    std::vector<bool> hasFailedChild_;
    std::set<std::size_t> changedRows_; // The rows whose znodes were not in the state that the plan has.
    std::set<std::size_t> lowCounters_;
    std::map<std::size_t, Error> errors_;
    std::map<std::size_t, std::size_t> stepsOfCounters_; // By row, for the znodes whose version is a counter.

    Pass pass_ = Pass::EarlyAcls;
    std::size_t turn_ = 0, inFlight_ = 0;
    std::unordered_map<std::size_t, RowWrite> writes_; // The rows that are in flight or unfinished.
    scheduling::WakeJob wake_;
    std::shared_ptr<scheduling::JobQueue> suspended_; // The requests that are waiting for a connection.
    client::Subscription connection_;
};

// Returns true if applying the plan adds temporaryIdentity() to the session, for temporary ACLs.
bool usesTemporaryIdentity(const Plan& plan);

// Returns the operation that applies a row, for the message of its failure.
acts::OperationType operationOf(const Row& row);

} // namespace zk::plan
