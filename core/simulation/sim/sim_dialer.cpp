#include "sim/sim_dialer.h"

namespace zk::sim {

namespace {

// Without a quorum no response arrives, so virtual time stops advancing after this timeout.
constexpr Duration kResponseTimeout = std::chrono::seconds(2);

// Only a scripted client supports send() and setPaused(). The others are returned as a Dialer::Connection.
class SimConnection : public ensemble::Scriptable::Connection {
  public:
    SimConnection(std::shared_ptr<Worker> worker, SimClients& clients, std::uint64_t id)
        : worker_(std::move(worker)), clients_(clients), id_(id) {}
    ~SimConnection() override {
        worker_->post([&clients = clients_, id = id_] { clients.close(id); });
    }
    void use(std::function<void(client::Client&)> work) override {
        worker_->post([&clients = clients_, id = id_, work = std::move(work)] { clients.use(id, work); });
    }
    void send(std::function<void(client::Client&)> work) override {
        worker_->post(
            [&clients = clients_, id = id_, work = std::move(work)] { clients.scripted(id).use(work); });
    }
    void setPaused(bool paused) override {
        worker_->post([&clients = clients_, id = id_, paused] { clients.scripted(id).setPaused(paused); });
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
        const std::uint64_t id = clients_.nextId();
        worker_->post([&clients = clients_, id, options = std::move(options),
                       onStatus = std::move(onStatus)] { clients.dial(id, options, onStatus); });
        return std::make_shared<SimConnection>(worker_, clients_, id);
    }

  private:
    const std::shared_ptr<Worker> worker_;
    SimClients& clients_;
};

} // namespace

void SimClients::dial(std::uint64_t id, client::Options options,
                      std::function<void(const client::Status&)> onStatus) {
    SimSession& session =
        *(sessions_[id] = std::make_unique<SimSession>(world_, std::move(options), std::move(onStatus)));
    await(session, [&] { return session.status().state != client::SessionState::Connecting; });
}

void SimClients::dialScripted(std::uint64_t id, client::Options options,
                              std::function<void(const client::Status&)> onStatus) {
    scripted_[id] = std::make_unique<ScriptedSession>(world_, std::move(options), std::move(onStatus));
    SimSession& session = *find(id);
    await(session, [&] { return session.status().state != client::SessionState::Connecting; });
}

SimSession* SimClients::find(std::uint64_t id) const {
    if (scripted_.contains(id)) return scripted(id).session();
    return sessions_.contains(id) ? sessions_.at(id).get() : nullptr;
}

void SimClients::send(std::uint64_t id, const std::function<void(client::Client&)>& work) {
    if (scripted_.contains(id))
        scripted(id).use(work);
    else
        sessions_.at(id)->use(work);
}

void SimClients::use(std::uint64_t id, const std::function<void(client::Client&)>& work) {
    SimSession* const session = find(id);
    if (session == nullptr) return;
    const client::RequestNumber before = session->client().lastRequest();
    send(id, work);
    if (session->client().lastRequest() != before)
        await(*session, [&] { return session->status().pending == 0; });
}

void SimClients::close(std::uint64_t id) {
    SimSession* const session = find(id);
    if (session == nullptr) return;
    send(id, [](client::Client& client) { client.close([] {}); });
    await(*session, [&] { return session->status().state >= client::SessionState::AuthFailed; });
    sessions_.erase(id);
}

SimClients::Histories SimClients::histories() const {
    Histories all;
    for (const auto& [id, session] : scripted_)
        all[id] = session->history();
    return all;
}

void SimClients::rewind(const std::function<void()>& rewindWorld, Histories histories) {
    for (const auto& [id, session] : sessions_)
        session->expire();
    sessions_.clear();

    rewindWorld();
    for (const auto& [id, session] : scripted_)
        session->restore(std::move(histories[id]));
}

void SimClients::unpin() {
    for (const auto& [id, session] : scripted_)
        session->unpin();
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

std::shared_ptr<ensemble::Scriptable::Connection>
dialScriptedClient(const std::shared_ptr<Worker>& worker, SimClients& clients, client::Options options,
                   std::function<void(const client::Status&)> onStatus) {
    const std::uint64_t id = clients.nextId();
    worker->post([&clients, id, options = std::move(options), onStatus = std::move(onStatus)] {
        clients.dialScripted(id, options, onStatus);
    });
    return std::make_shared<SimConnection>(worker, clients, id);
}

} // namespace zk::sim
