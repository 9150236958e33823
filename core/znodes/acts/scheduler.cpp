#include "acts/scheduler.h"

#include "client/schedulable.h"

#include <algorithm>
#include <list>
#include <utility>

namespace zk::acts {
namespace {

// Returns true if the error concerns the connection or the whole job, and not one request.
bool isInterruption(const Error& error) {
    return client::is(error, jute::ErrorCode::ConnectionLoss) ||
           client::is(error, jute::ErrorCode::SessionExpired) ||
           error.code == boost::system::errc::operation_canceled;
}

// Holds the requests of one job until they are sent, and decides which must be repeated.
class JobQueue : public BulkClient {
  public:
    JobQueue(client::Client& client, const LinkBudget& budget, Job job)
        : BulkClient(client, budget), job_(std::move(job)) {}

    // Returns the request to send next, and starts steps if there is none. Returns null if the job must wait.
    const BulkRequest* peek(bool combines) {
        if (!repeated_.empty() || interrupted_ > 0) return nullptr;
        if (ready_.empty()) prepare(combines);
        return ready_.empty() ? nullptr : &ready_.front();
    }

    // Removes the request that peek() has returned, with those that share its batch.
    BulkBatch take(bool combines) {
        ++inFlight_;
        return takeBatch(ready_, combines && mayBatch(ready_.front()));
    }

    bool hasEnded(bool combines) {
        if (isStopped(job_.abandoned))
            failWaiting({boost::system::errc::make_error_code(boost::system::errc::operation_canceled), {}});
        return inFlight_ == 0 && peek(combines) == nullptr;
    }
    void reportEnd() const {
        if (job_.ended) job_.ended();
    }

    void received(BulkBatch& batch, Result<BatchResults> results) {
        --inFlight_;
        const bool wasInterrupted = interrupted_ > 0;
        if (wasInterrupted) --interrupted_;
        if (!results && isInterruption(results.error())) {
            interrupt(batch, results.error(), wasInterrupted);
        } else if (mustRepeat(batch, results.has_value())) {
            if (!results && batch.size() > 1 &&
                !client::is(results.error(), jute::ErrorCode::RuntimeInconsistency))
                mayBatch(batch.front()) = false;
            for (BulkRequest& request : batch)
                repeat(std::move(request));
        } else if (!results) {
            complete(batch.front(), results.error());
        } else {
            for (std::size_t index = 0; index < batch.size(); ++index)
                complete(batch[index], std::move((*results)[index]));
        }
        if (inFlight_ == 0) requeueRepeated();
    }

  private:
    static bool isWrite(const BulkRequest& request) { return request.kind == BulkRequest::Kind::Write; }
    bool& mayBatch(const BulkRequest& request) {
        return isWrite(request) ? job_.batchesWrites : batchesReads_;
    }

    void enqueue(BulkRequest request) override {
        newBytes_ += request.load.bytes;
        new_.push_back(std::move(request));
    }

    // Collects enough requests to fill a batch, and makes those of the same kind adjacent.
    void prepare(bool combines) {
        const std::size_t wanted = combines ? 2 * kMaxBatch.operations : 1;
        while (new_.size() < wanted && newBytes_ < kMaxBatch.bytes)
            if (!job_.next(*this)) break;
        if (combines) std::ranges::stable_sort(new_, {}, &BulkRequest::kind);
        admitNew();
    }
    void admitNew() {
        std::ranges::move(new_, std::back_inserter(ready_));
        new_.clear();
        newBytes_ = 0;
    }

    // A write may have failed only because it depends on one that is to be repeated. A read must not deliver
    // its result before an earlier read.
    bool mustRepeat(const BulkBatch& batch, bool succeeded) const {
        if (!succeeded && batch.size() > 1) return true;
        return isWrite(batch.front()) ? repeatsWrites_ && !succeeded : repeatsReads_;
    }
    void repeat(BulkRequest request) {
        repeatsWrites_ = repeatsWrites_ || isWrite(request);
        repeatsReads_ = repeatsReads_ || !isWrite(request);
        request.batchable = false;
        repeated_.push_back(std::move(request));
    }
    void requeueRepeated() {
        std::move(repeated_.rbegin(), repeated_.rend(), std::front_inserter(ready_));
        repeated_.clear();
        repeatsWrites_ = repeatsReads_ = false;
    }

    // `isKnown` is true if an earlier request has already reported this interruption.
    void interrupt(BulkBatch& batch, const Error& error, bool isKnown) {
        const bool retries = job_.retries > 0 && client::is(error, jute::ErrorCode::ConnectionLoss);
        if (!retries && !isKnown) {
            interrupted_ = inFlight_;
            std::ranges::move(batch, std::back_inserter(repeated_));
            return failWaiting(error);
        }
        for (BulkRequest& request : batch) {
            if (retries && request.losses++ < job_.retries)
                repeat(std::move(request));
            else
                complete(request, error);
        }
    }
    void failWaiting(const Error& error) {
        requeueRepeated();
        admitNew();
        for (const BulkRequest& request : std::exchange(ready_, {}))
            complete(request, error);
    }

    Job job_;
    std::vector<BulkRequest> new_;      // These are in the order of the calls.
    std::deque<BulkRequest> ready_;     // These are in the order of sending.
    std::vector<BulkRequest> repeated_; // These are sent first, once nothing is in flight.
    std::size_t newBytes_ = 0, inFlight_ = 0;
    std::size_t interrupted_ = 0; // The batches in flight that were sent before the last interruption.
    bool batchesReads_ = true, repeatsReads_ = false, repeatsWrites_ = false;
};

// The callbacks of the requests in flight own the scheduler, so it never outlives its client.
class JobScheduler : public std::enable_shared_from_this<JobScheduler> {
  public:
    JobScheduler(client::Client& client, bool mayCombine) : client_(client), mayCombine_(mayCombine) {
        budget_.restart(client.status().roundTrip);
    }

    WakeJob add(Job job) {
        const std::weak_ptr queue =
            jobs_.emplace_back(std::make_shared<JobQueue>(client_, budget_, std::move(job)));
        run();
        return [weak = weak_from_this(), queue] {
            const auto self = weak.lock();
            if (!self || std::ranges::count(self->jobs_, queue.lock()) == 0) return false;
            self->run();
            return true;
        };
    }

  private:
    bool combines() const { return mayCombine_ && budget_.isSlow(); }

    // If a response arrives within the call that sent the request, the loop continues instead of recursing.
    void run() {
        if (std::exchange(running_, true)) return;
        while (running_)
            running_ = endJob() || sendNext();
    }

    bool endJob() {
        const auto found =
            std::ranges::find_if(jobs_, [this](const auto& job) { return job->hasEnded(combines()); });
        if (found == jobs_.end()) return false;
        const auto job = *found;
        jobs_.erase(found);
        job->reportEnd();
        return true;
    }

    // A job keeps its turn while its request waits for room. Otherwise small requests would starve large
    // ones.
    bool sendNext() {
        for (std::size_t left = jobs_.size(); left > 0 && budget_.admits(0); --left, endTurn()) {
            const BulkRequest* const request = jobs_.front()->peek(combines());
            if (request == nullptr) continue;
            if (!budget_.admits(request->load.bytes)) return false;
            send(jobs_.front());
            if (turnBytes_ >= kMaxBatch.bytes) endTurn();
            return true;
        }
        return false;
    }
    void endTurn() {
        jobs_.splice(jobs_.end(), jobs_, jobs_.begin());
        turnBytes_ = 0;
    }

    void send(const std::shared_ptr<JobQueue>& job) {
        const auto batch = std::make_shared<BulkBatch>(job->take(combines()));
        const LinkBudget::Ticket ticket = budget_.sent(loadOf(*batch));
        turnBytes_ += ticket.load.bytes;
        sendBatch(client_, *batch,
                  [self = shared_from_this(), job, batch, ticket](Result<BatchResults> results) {
                      self->measure(ticket, *batch, results);
                      const bool wasRunning = std::exchange(self->running_, true);
                      job->received(*batch, std::move(results));
                      self->running_ = wasRunning;
                      self->run();
                  });
    }

    void measure(const LinkBudget::Ticket& ticket, const BulkBatch& batch,
                 const Result<BatchResults>& results) {
        std::size_t bytes = 0;
        for (std::size_t index = 0; index < batch.size(); ++index)
            bytes += results && (*results)[index] ? actualBytes(batch[index], *(*results)[index])
                                                  : kResponseOverhead;
        budget_.received(ticket, bytes, client_.status().roundTrip);
        if (!results && isInterruption(results.error())) budget_.restart({}); // The next server may differ.
    }

    client::Client& client_;
    const bool mayCombine_;
    LinkBudget budget_;
    std::list<std::shared_ptr<JobQueue>> jobs_; // It is the first job's turn.
    std::size_t turnBytes_ = 0;
    bool running_ = false;
};

} // namespace

WakeJob schedule(client::Client& client, Job job) {
    auto* const session = dynamic_cast<client::Schedulable*>(&client);
    if (session == nullptr) return std::make_shared<JobScheduler>(client, false)->add(std::move(job));
    auto scheduler = std::static_pointer_cast<JobScheduler>(session->scheduler.lock());
    if (!scheduler) {
        scheduler = std::make_shared<JobScheduler>(client, true);
        session->scheduler = scheduler;
    }
    return scheduler->add(std::move(job));
}

} // namespace zk::acts
