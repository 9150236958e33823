#include "monitor/server_list_reader.h"

#include "health/server_list.h"
#include "monitor/poller.h"
#include "net/clock.h"

namespace zk::monitor {

ServerListReader::ServerListReader(std::shared_ptr<Access> access, ClosingSessions& closing,
                                   client::Address member)
    : access_(std::move(access)), closing_(closing), member_(std::move(member)), end_(access_->loop()) {}

ServerListReader::~ServerListReader() {
    close();
}

void ServerListReader::complete(health::Sample& sample) {
    ++polls_;
    isReading_ = transport_ != nullptr;
    const std::optional<double> before = std::exchange(packets_, sample.metric("packets_received"));
    const bool inEnsemble = health::isServing(sample.state) && sample.state != health::State::Standalone;
    if (!inEnsemble || packets_ < before) {
        close();
        lines_.clear();
        loginProblem_ = {};
        duePoll_ = 0;
    }

    const bool lacksList = health::ServerList(sample.settings).empty();
    needed_ =
        inEnsemble && sample.product != health::Product::Keeper && (lacksList || access_->connection().sasl);
    if (needed_ && lacksList) sample.configuration = lines_;
}

void ServerListReader::readIfNeeded() {
    constexpr std::chrono::seconds kTimeout{10};
    if (!needed_ || !lines_.empty() || transport_ || polls_ < duePoll_) return;
    duePoll_ = polls_ + kRefusalPeriod;
    isReading_ = true;

    client::Options options = access_->connection();
    options.connect = {{member_}, {}};
    options.sessionTimeout = kTimeout;
    options.readOnly = true;
    if (access_->isTarget()) {
        options.tunnel.emplace(); // A transport uses the route for a single pod only if it has a tunnel.
        if (options.sasl) options.sasl->canonicalizeHost = false;
    }
    const auto route = [route = access_->sessionRoute()](const auto&...) { return route; };
    transport_ = std::make_unique<net::Transport>(access_->loop(), std::move(options), nullptr, route,
                                                  access_->mayDial);

    alive_ = std::make_shared<bool>(true);
    end_.at(net::now() + kTimeout, [this] { close(); });
    transport_->use([this](client::Client& client) {
        client.getData("/zookeeper/config", {},
                       [this, &client, alive = std::weak_ptr(alive_)](const Result<client::Data>& data) {
                           if (!alive.expired()) received(data, client.status());
                       });
    });
}

void ServerListReader::received(const Result<client::Data>& data, const client::Status& status) {
    if (status.authProblem == client::AuthProblem::WrongPassword) loginProblem_ = status.lastError;
    if (data) {
        loginProblem_ = {};
        lines_ = health::parseSettings(data->bytes.value_or(""));
        // The top byte of a session's ID is the ID of the server that created it.
        lines_["serverId"] = std::to_string(static_cast<std::uint64_t>(status.session) >> 56);
    }
    end_.at(net::now(), [this] { close(); }); // A transport must not be closed in its own callback.
}

void ServerListReader::close() {
    alive_.reset();
    closing_.close(std::move(transport_), access_->handshakeWait);
}

} // namespace zk::monitor
