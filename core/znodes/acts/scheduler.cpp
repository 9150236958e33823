#include "acts/scheduler.h"

#include "acts/job_queue.h"
#include "client/schedulable.h"

#include <algorithm>
#include <list>
#include <utility>

namespace zk::acts {
namespace {

// The callbacks of the requests in flight own the scheduler, so it never outlives its client.
class JobScheduler : public std::enable_shared_from_this<JobScheduler> {
  public:
    JobScheduler(client::Client& client, bool mayCombine) : client_(client), mayCombine_(mayCombine) {
        budget_->restart(client.status().roundTrip);
    }

    WakeJob add(Job job, const std::shared_ptr<JobQueue>& suspended) {
        const std::weak_ptr queue = jobs_.emplace_back(suspended ? suspended : std::make_shared<JobQueue>());
        jobs_.back()->start(client_, budget_, std::move(job));
        run();
        return [weak = weak_from_this(), queue] {
            const auto self = weak.lock();
            if (!self || std::ranges::count(self->jobs_, queue.lock()) == 0) return false;
            self->run();
            return true;
        };
    }

  private:
    bool combines() const { return mayCombine_ && budget_->isSlow(); }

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
        for (std::size_t left = jobs_.size(); left > 0 && budget_->admits(0); --left, endTurn()) {
            const BulkRequest* const request = jobs_.front()->peek(combines());
            if (request == nullptr) continue;
            if (!budget_->admits(request->load.bytes)) return false;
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
        const LinkBudget::Ticket ticket = budget_->sent(loadOf(*batch));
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
        budget_->received(ticket, bytes, client_.status().roundTrip);
        if (!results && isInterruption(results.error())) budget_->restart({}); // The next server may differ.
    }

    client::Client& client_;
    const bool mayCombine_;
    const std::shared_ptr<LinkBudget> budget_ = std::make_shared<LinkBudget>();
    std::list<std::shared_ptr<JobQueue>> jobs_; // It is the first job's turn.
    std::size_t turnBytes_ = 0;
    bool running_ = false;
};

} // namespace

WakeJob schedule(client::Client& client, Job job, const std::shared_ptr<JobQueue>& suspended) {
    auto* const session = dynamic_cast<client::Schedulable*>(&client);
    if (session == nullptr)
        return std::make_shared<JobScheduler>(client, false)->add(std::move(job), suspended);
    auto scheduler = std::static_pointer_cast<JobScheduler>(session->scheduler.lock());
    if (!scheduler) {
        scheduler = std::make_shared<JobScheduler>(client, true);
        session->scheduler = scheduler;
    }
    return scheduler->add(std::move(job), suspended);
}

} // namespace zk::acts
