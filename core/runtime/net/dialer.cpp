#include "net/dialer.h"

#include "net/clock.h"

#include <atomic>
#include <map>
#include <thread>

namespace zk::net {

namespace {

constexpr Duration kSessionClosePatience = std::chrono::seconds(1);

// What the dialer's thread owns. Connections that outlive the dialer find `transports` empty and do nothing.
struct Dialled {
    Loop loop;
    std::map<std::uint64_t, std::unique_ptr<Transport>> transports;
    bool ending = false;

    void close(std::uint64_t id) {
        const auto found = transports.find(id);
        if (found == transports.end()) return;
        found->second->close(kSessionClosePatience, [this, id] {
            transports.erase(id);
            if (ending && transports.empty()) loop.stop();
        });
    }

    void end() {
        ending = true;
        if (transports.empty()) return loop.stop();
        std::vector<std::uint64_t> open;
        for (const auto& [id, transport] : transports)
            open.push_back(id);
        for (const std::uint64_t id : open)
            close(id);
    }
};

class LocalConnection : public ensemble::Dialer::Connection {
  public:
    LocalConnection(std::shared_ptr<Dialled> floor, std::uint64_t id) : floor_(std::move(floor)), id_(id) {}
    ~LocalConnection() override {
        floor_->loop.post([floor = floor_.get(), id = id_] { floor->close(id); });
    }

    void use(std::function<void(client::Client&)> work) override {
        floor_->loop.post([floor = floor_.get(), id = id_, work = std::move(work)] {
            const auto found = floor->transports.find(id);
            if (found != floor->transports.end()) found->second->use(work);
        });
    }

  private:
    std::shared_ptr<Dialled> floor_;
    const std::uint64_t id_;
};

class LocalDialer : public ensemble::RestrictableDialer {
  public:
    explicit LocalDialer(Tunnels tunnels)
        : tunnels_(std::move(tunnels)), thread_([this] { floor_->loop.run([] {}); }) {}
    ~LocalDialer() override {
        floor_->loop.post([floor = floor_.get()] { floor->end(); });
        thread_.join();
    }

    std::shared_ptr<Connection> dialOnly(ensemble::AddressFilter mayDial, client::Options options,
                                         std::function<void(const client::Status&)> onStatus) override {
        const std::uint64_t id = ++lastId_;
        floor_->loop.post([floor = floor_.get(), id, options = std::move(options),
                           onStatus = std::move(onStatus), tunnels = tunnels_, mayDial = std::move(mayDial)] {
            floor->transports[id] =
                std::make_unique<Transport>(floor->loop, options, onStatus, tunnels, mayDial);
        });
        return std::make_shared<LocalConnection>(floor_, id);
    }

  private:
    std::shared_ptr<Dialled> floor_ = std::make_shared<Dialled>();
    std::atomic<std::uint64_t> lastId_ = 0;
    const Tunnels tunnels_;
    std::thread thread_;
};

} // namespace

std::unique_ptr<ensemble::Dialer> makeDialer(Tunnels tunnels) {
    return std::make_unique<LocalDialer>(std::move(tunnels));
}

BlockingSession::BlockingSession(client::Options options, std::function<void(const client::Status&)> onStatus,
                                 ensemble::AddressFilter mayDial)
    : transport_(std::make_unique<Transport>(loop_, std::move(options), std::move(onStatus), nullptr,
                                             std::move(mayDial))) {}

BlockingSession::~BlockingSession() {
    bool closed = false;
    transport_->close(kSessionClosePatience, [&closed] { closed = true; });
    while (!closed)
        loop_.turn(kNever);
}

bool BlockingSession::runUntil(const std::function<bool()>& done, Duration patience) {
    const Instant until = now() + patience;
    while (!done()) {
        const Instant instant = now();
        if (instant >= until) return false;
        loop_.turn(until);
    }
    return true;
}

client::Status BlockingSession::status() {
    client::Status status;
    use([&status](client::Client& client) { status = client.status(); });
    return status;
}

} // namespace zk::net
