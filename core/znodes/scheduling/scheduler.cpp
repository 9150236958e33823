#include "scheduling/scheduler.h"

#include "base/parse.h"
#include "client/schedulable.h"
#include "scheduling/job_queue.h"

#include <algorithm>
#include <list>
#include <utility>

namespace zk::scheduling {
namespace {

// Counts the voters in the value of /zookeeper/config, which is empty on a standalone server.
std::size_t votersIn(std::string_view configuration) {
    std::size_t voters = 0;
    while (!configuration.empty()) {
        const std::string_view line = takeUntil(configuration, '\n');
        if (line.starts_with("server.") && line.find(":observer") == std::string_view::npos) ++voters;
    }
    return voters;
}

// The callbacks of the requests in flight own the scheduler, so it never outlives its client.
class JobScheduler : public std::enable_shared_from_this<JobScheduler> {
  public:
    JobScheduler(client::Client& client, client::Schedulable* session) : client_(client), session_(session) {
        if (session != nullptr && session->voters) budget_->setVoters(*session->voters);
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
    bool combines() const { return session_ != nullptr && budget_->isSlow(); }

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
        if (trial_) return false;

        for (std::size_t left = jobs_.size(); left > 0 && budget_->admits(0); --left, endTurn()) {
            const BulkRequest* const request = jobs_.front()->peek(combines());
            if (request == nullptr) continue;
            if (!budget_->admits(request->load.bytes)) return false;

            const auto untried = untriedRequest(*jobs_.front());
            if (untried && budget_->requestsInFlight() > 0) return false;
            trial_ = untried;
            send(jobs_.front());
            readVotersIfNeeded();
            if (turnBytes_ >= kMaxBatch.bytes) endTurn();
            return true;
        }
        return false;
    }
    void endTurn() {
        jobs_.splice(jobs_.end(), jobs_, jobs_.begin());
        turnBytes_ = 0;
    }

    // An old server closes the connection on a request that it lacks. It then logs an error for every other
    // request in flight, and their responses are lost. The first such request is therefore sent alone.
    std::optional<jute::OpCode> untriedRequest(JobQueue& job) const {
        const auto request = combines() ? job.newerRequest(true) : std::nullopt;
        return request && !session_->tried.contains(*request) ? request : std::nullopt;
    }

    // Small operations never reach the limit on requests, so they do not need the size of the ensemble. On a
    // slow link, it is read earlier, so that no round trip is spent at the cautious limit.
    void readVotersIfNeeded() {
        if (session_ == nullptr) return;
        const bool isUrgent = budget_->isSlow() && !session_->voters;
        const std::size_t threshold =
            (isUrgent ? BulkClient::kMaxUnknownSizes : LinkBudget::kCautiousRequests) / 2;
        if (budget_->requestsInFlight() < threshold || std::exchange(votersRequested_, true)) return;

        // A raw request ignores the chroot.
        client_.request(
            jute::OpCode::GetData, jute::encode(jute::ReadRequest{"/zookeeper/config", false}),
            [self = shared_from_this(), ticket = budget_->sent({})](const Result<std::string>& body) {
                self->budget_->received(ticket, 0, {});
                if (body) self->takeConfiguration(*body);
                // After a lost connection, nothing may be sent until the jobs have noticed it.
                if (body || self->budget_->requestsInFlight() == 0) self->run();
            });
    }
    void takeConfiguration(std::string_view body) {
        const auto response = jute::decode<jute::GetDataResponse>(body);
        if (!response) return;

        session_->voters = votersIn(response->data.value_or(""));
        budget_->setVoters(*session_->voters);
    }

    void send(const std::shared_ptr<JobQueue>& job) {
        const auto batch = std::make_shared<BulkBatch>(job->popBatch(combines()));
        const LinkBudget::Ticket ticket = budget_->sent(loadOf(*batch), requestsOf(*batch));
        turnBytes_ += ticket.load.bytes;

        sendBatch(client_, *batch,
                  [self = shared_from_this(), job, batch, ticket](Result<BatchResults> results) {
                      self->measure(ticket, *batch, results);
                      const bool wasRunning = std::exchange(self->running_, true);
                      // If only the read after a multi is lost, the multi still succeeds.
                      const bool hidesLoss = results && ticket.requests > 1 &&
                                             self->client_.status().state == client::SessionState::Connecting;
                      job->received(*batch, std::move(results));
                      if (hidesLoss) job->connectionLost();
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

        const auto trial = std::exchange(trial_, std::nullopt);
        if (!results && isInterruption(results.error()))
            budget_->restart({}); // The next server may differ.
        else if (trial)
            session_->tried.insert(*trial);
    }

    client::Client& client_;
    client::Schedulable* const session_; // This is the same client, or null if it is not schedulable.
    const std::shared_ptr<LinkBudget> budget_ = std::make_shared<LinkBudget>();
    std::list<std::shared_ptr<JobQueue>> jobs_; // It is the first job's turn.
    std::size_t turnBytes_ = 0;
    std::optional<jute::OpCode> trial_; // The untried request that is in flight, if any.
    bool running_ = false, votersRequested_ = false;
};

} // namespace

WakeJob schedule(client::Client& client, Job job, const std::shared_ptr<JobQueue>& suspended) {
    auto* const session = dynamic_cast<client::Schedulable*>(&client);
    if (session == nullptr)
        return std::make_shared<JobScheduler>(client, nullptr)->add(std::move(job), suspended);
    auto scheduler = std::static_pointer_cast<JobScheduler>(session->scheduler.lock());
    if (!scheduler) {
        scheduler = std::make_shared<JobScheduler>(client, session);
        session->scheduler = scheduler;
    }
    return scheduler->add(std::move(job), suspended);
}

} // namespace zk::scheduling
