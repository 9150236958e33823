#include "launch/shared_route.h"

#include "net/clock.h"
#include "net/loop_thread.h"

#include <algorithm>
#include <deque>
#include <mutex>

struct zk::ensemble::SharedTunnel::Worker {
    ~Worker() {
        thread.post([this] { tunnel.reset(); });
        thread.finish();
    }

    net::LoopThread thread;
    std::unique_ptr<launch::SshTunnel> tunnel; // This and `retries` are used only on `thread`.
    int retries = 0;

    std::mutex mutex; // Guards the members below.
    Sentence trouble;
    Instant troubleAt{};
};

namespace zk::launch {
namespace {

using TunnelWorker = ensemble::SharedTunnel::Worker;

// ssh does not name the connection that has failed. An older message probably concerns another user.
constexpr std::chrono::seconds kTroubleLifetime{15};

class SharedRoute : public net::Route {
  public:
    SharedRoute(net::Loop& loop, std::shared_ptr<ensemble::SharedTunnel> shared,
                std::shared_ptr<TunnelWorker> worker)
        : shared_(std::move(shared)), worker_(std::move(worker)), reportedAt_(net::now()) {
        address_->loop = &loop;
    }
    ~SharedRoute() override {
        const std::lock_guard lock(address_->mutex);
        address_->loop = nullptr;
    }

    void find(const client::Address& server, Found found) override {
        const bool isRequested = std::ranges::count(waiting_, server, &Request::server) != 0;
        if (isRequested && waiting_.size() >= kWaitingMax)
            waiting_.erase(std::ranges::find(waiting_, server, &Request::server));
        waiting_.push_back({server, std::move(found)});
        if (isRequested) return;

        const auto respond = [this, address = address_, server](const Result<client::Address>& end) {
            const std::lock_guard lock(address->mutex);
            if (address->loop == nullptr) return;
            address->loop->post([this, address, server, end] {
                if (address->loop != nullptr) deliver(server, end);
            });
        };
        worker_->thread.post([worker = worker_.get(), retries = shared_->retries(), server, respond] {
            if (retries > worker->retries) worker->tunnel->retry();
            worker->retries = std::max(worker->retries, retries);
            worker->tunnel->find(server, respond);
        });
    }

    Sentence trouble(const client::Address&) override {
        const std::lock_guard lock(worker_->mutex);
        const bool isNew = worker_->troubleAt > std::max(reportedAt_, net::now() - kTroubleLifetime);
        reportedAt_ = std::max(reportedAt_, worker_->troubleAt);
        return isNew ? worker_->trouble : Sentence();
    }

  private:
    struct Request {
        client::Address server;
        Found found;
    };
    // The loop to which the worker posts its responses. It is null once the route has been destroyed.
    struct ReturnAddress {
        std::mutex mutex;
        net::Loop* loop = nullptr;
    };

    void deliver(const client::Address& server, const Result<client::Address>& end) {
        std::vector<Found> due;
        for (Request& request : std::exchange(waiting_, {})) {
            if (request.server == server)
                due.push_back(std::move(request.found));
            else
                waiting_.push_back(std::move(request));
        }

        const auto address = address_; // A callback may destroy this route.
        for (const Found& found : due)
            if (address->loop != nullptr) found(end);
    }

    const std::shared_ptr<ensemble::SharedTunnel> shared_;
    const std::shared_ptr<TunnelWorker> worker_;
    const std::shared_ptr<ReturnAddress> address_ = std::make_shared<ReturnAddress>();
    std::deque<Request> waiting_;
    Instant reportedAt_;
};

// Returns the tunnel's worker, and starts one if there is none.
std::shared_ptr<TunnelWorker> workerOf(ensemble::SharedTunnel& shared, const Ssh& ssh,
                                       const TunnelOptions& options) {
    static std::mutex starting;
    const std::lock_guard guard(starting);
    if (auto running = shared.worker.lock()) return running;

    auto started = std::make_shared<TunnelWorker>();
    started->thread.post([worker = started.get(), ssh, options, events = shared.events()] {
        const auto troubled = [worker](const Sentence& trouble) {
            const std::lock_guard lock(worker->mutex);
            worker->trouble = trouble;
            worker->troubleAt = net::now();
        };
        worker->tunnel = makeSshTunnel(worker->thread.loop(), ssh, options, events, troubled);
    });
    shared.worker = started;
    return started;
}

} // namespace

std::shared_ptr<net::Route> makeSharedRoute(net::Loop& loop, const Ssh& ssh, const TunnelOptions& options,
                                            const std::vector<client::Address>& servers,
                                            const std::shared_ptr<ensemble::SharedTunnel>& shared) {
    const auto worker = workerOf(*shared, ssh, options);
    worker->thread.post([worker = worker.get(), servers] { worker->tunnel->forward(servers); });
    return std::make_shared<SharedRoute>(loop, shared, worker);
}

} // namespace zk::launch
