// A JobQueue holds the requests of one job (scheduler.h) until they are sent, and decides which of them must
// be repeated.
//
// A job that sets Job::suspended outlives its connection and its session. After a lost connection, the queue
// keeps all requests in their order, and calls none of their callbacks. When the job is resumed, it first
// checks each write whose response was lost (lost_write.h). A write whose state matches then succeeds,
// because the purpose of a bulk operation is that state. A write that was not applied is sent again, and one
// whose result remains unknown fails with an error for which isInDoubt() is true. A lost multi request is not
// checked, and always fails with such an error.
//
// Use it on the client's thread only.
#pragma once

#include "scheduling/scheduler.h"
#include "writes/lost_write.h"

namespace zk::scheduling {

class JobQueue : public BulkClient, public std::enable_shared_from_this<JobQueue> {
  public:
    // Returns the number of writes that have lost their responses, and whose results are not known yet.
    std::size_t lostWrites() const;
    // Ends a suspended job without a connection. Its lost writes fail with an error for which isInDoubt() is
    // true, and all other requests fail with withheldWrite().
    void giveUp();

    // The remaining functions are for the scheduler.

    // Starts or resumes the job.
    void start(client::Client& client, std::shared_ptr<const LinkBudget> budget, Job job);
    // Returns the request to send next, and starts steps if there is none. Returns null if the job must wait.
    const BulkRequest* peek(bool combines);
    // Applies newerRequestOf() to the batch that popBatch() would return.
    std::optional<jute::OpCode> newerRequest(bool combines);
    // Removes the request that peek() has returned, with those that share its batch.
    BulkBatch popBatch(bool combines);
    // Takes the results of a batch that popBatch() has returned.
    void received(BulkBatch& batch, Result<BatchResults> results);
    // Interrupts the job, although none of its requests has failed yet.
    void connectionLost();
    // Returns true if the job has ended or is suspended.
    bool hasEnded(bool combines);
    // Calls Job::ended or Job::suspended, and releases the job's functions.
    void reportEnd();

  private:
    // A request that waits until all lost writes have been checked.
    struct Held {
        BulkRequest request;
        std::optional<writes::WriteVerdict> verdict = {};
    };

    void enqueue(BulkRequest request) override;
    void prepare(bool combines);
    void admitNew();
    bool& mayBatch(const BulkRequest& request);
    bool travelsAlone(const BulkRequest& request) const;
    bool mustRepeat(const BulkBatch& batch, bool succeeded) const;
    void repeat(BulkRequest request);
    void requeueRepeated();
    void interrupt(BulkBatch& batch, const Error& error, bool isKnown);
    void failWaiting(const Error& error);
    void suspend(BulkBatch& batch, const Error& error);
    void checkLostWrites();
    void endCheck();
    void release(Held held);

    Job job_;
    std::vector<BulkRequest> new_;      // These are in the order of the calls.
    std::deque<BulkRequest> ready_;     // These are in the order of sending.
    std::vector<BulkRequest> repeated_; // These are sent first, once nothing is in flight.
    std::vector<Held> held_;
    std::size_t newBytes_ = 0, inFlight_ = 0;
    std::size_t interrupted_ = 0; // The batches in flight that were sent before the last interruption.
    std::size_t checks_ = 0;      // The checks of lost writes that have not ended.
    bool batchesReads_ = true, batchesWrites_ = true, repeatsReads_ = false, repeatsWrites_ = false;
    bool suspended_ = false;
    bool alone_ = false; // True if the request in flight must not be followed by another.
};

// Returns true if the error concerns the connection or the whole job, and not one request.
bool isInterruption(const Error& error);

} // namespace zk::scheduling
