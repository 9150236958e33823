#include "sim/sim_dialer.h"

#include <atomic>

namespace zk::sim {

namespace {

// Without a quorum no response arrives, so virtual time stops advancing after this timeout.
constexpr Duration kResponseTimeout = std::chrono::seconds(2);

class SimConnection : public ensemble::Dialer::Connection {
  public:
    SimConnection(std::shared_ptr<Worker> worker, SimClients& clients, std::uint64_t id)
        : worker_(std::move(worker)), clients_(clients), id_(id) {}
    ~SimConnection() override {
        worker_->post([&clients = clients_, id = id_] { clients.close(id); });
    }
    void use(std::function<void(client::Client&)> work) override {
        worker_->post([&clients = clients_, id = id_, work = std::move(work)] { clients.use(id, work); });
    }

  private:
    const std::shared_ptr<Worker> worker_;
    SimClients& clients_;
    const std::uint64_t id_;
};

class SimDialer : public ensemble::Dialer {
  public:
    SimDialer(std::shared_ptr<Worker> worker, SimClients& clients)
        : worker_(std::move(worker)), clients_(clients) {}
    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) override {
        const std::uint64_t id = ++lastId_;
        worker_->post([&clients = clients_, id, options = std::move(options),
                       onStatus = std::move(onStatus)] { clients.dial(id, options, onStatus); });
        return std::make_shared<SimConnection>(worker_, clients_, id);
    }

  private:
    const std::shared_ptr<Worker> worker_;
    SimClients& clients_;
    std::atomic<std::uint64_t> lastId_ = 0;
};

} // namespace

void SimClients::dial(std::uint64_t id, client::Options options,
                      std::function<void(const client::Status&)> onStatus) {
    SimSession& session =
        *(sessions_[id] = std::make_unique<SimSession>(world_, std::move(options), std::move(onStatus)));
    await(session, [&] { return session.status().state != client::SessionState::Connecting; });
}

void SimClients::use(std::uint64_t id, const std::function<void(client::Client&)>& work) {
    const auto found = sessions_.find(id);
    if (found == sessions_.end()) return;
    SimSession& session = *found->second;
    const client::RequestNumber before = session.client().lastRequest();
    session.use(work);
    if (session.client().lastRequest() != before)
        await(session, [&] { return session.status().pending == 0; });
}

void SimClients::close(std::uint64_t id) {
    const auto found = sessions_.find(id);
    if (found == sessions_.end()) return;
    SimSession& session = *found->second;
    session.use([](client::Client& client) { client.close([] {}); });
    await(session, [&] { return session.status().state >= client::SessionState::AuthFailed; });
    sessions_.erase(found);
}

void SimClients::expireAll() {
    for (const auto& [id, session] : sessions_)
        session->expire();
    sessions_.clear();
}

// Advances time until `answered` returns true. The timeout restarts whenever the client sends a new request.
void SimClients::await(SimSession& session, const std::function<bool()>& answered) {
    client::RequestNumber last = session.client().lastRequest();
    Instant until = world_.scheduler().now() + kResponseTimeout;
    while (!answered() && step_(until)) {
        const client::RequestNumber latest = session.client().lastRequest();
        if (latest != last) until = world_.scheduler().now() + kResponseTimeout;
        last = latest;
    }
}

std::unique_ptr<ensemble::Dialer> makeSimDialer(std::shared_ptr<Worker> worker, SimClients& clients) {
    return std::make_unique<SimDialer>(std::move(worker), clients);
}

} // namespace zk::sim
