// The scheduler sends the requests of all bulk operations of a session. The operations take turns, and share
// one LinkBudget. A request that is made directly on the client, such as for a click, bypasses the scheduler,
// and so waits only for what is already in flight.
//
// On a slow link, requests are combined into batches. If a batch fails or is not supported, its requests are
// repeated one by one, so each gets its own result. If a client is not client::Schedulable, its requests are
// never combined, and each of its operations has a separate budget.
//
// Use it on the client's thread only. No callback runs after the client has been destroyed.
#pragma once

#include "scheduling/bulk_client.h"

namespace zk::scheduling {

// Called before each request. Returning true cancels the rest. If it is null, the work cannot be cancelled.
using Stopped = std::function<bool()>;
inline bool isStopped(const Stopped& stopped) {
    return stopped && stopped();
}

// The usual number of times that a request is repeated after lost connections.
inline constexpr int kLossRetries = 5;

class JobQueue;

// A Job describes a bulk operation as a series of steps, usually one for each znode.
struct Job {
    // Makes the first requests of the next step, whose callbacks may make more. Returns false if no step can
    // start now. It is called whenever the link has room, and never recursively.
    std::function<bool(BulkClient& client)> next;
    // Called once, when no step can start and all requests have ended. It may be null.
    std::function<void()> ended = {};
    // For a job that only reads, this is how often a request is repeated after lost connections. If it is 0,
    // a lost connection also fails the requests that were still waiting, so that none overtakes another.
    int retries = 0;
    // Once this returns true, waiting requests fail with operation_canceled.
    Stopped abandoned = {};

    // A job that writes sets the next three functions to survive lost connections and sessions (job_queue.h).
    // This one is called for each request that fails with ConnectionLoss or SessionExpired.
    std::function<void(const Error& error)> interrupted = {};
    // Called instead of `ended` once an interrupted job has nothing in flight. Keep the queue to resume it.
    std::function<void(std::shared_ptr<JobQueue> queue)> suspended = {};
    // If this returns true when the lost writes have been checked, no further write is sent.
    Stopped withholdsWrites = {};
};

// Makes the scheduler call Job::next again. Returns false if the job has ended.
using WakeJob = std::function<bool()>;
// Starts a job, or resumes the `suspended` requests of an earlier one, whose client may have been another. If
// the client responds immediately, the job can end before the function returns.
WakeJob schedule(client::Client& client, Job job, const std::shared_ptr<JobQueue>& suspended = nullptr);

} // namespace zk::scheduling
