#include "monitor/poller.h"

#include "health/command_risk.h"
#include "net/clock.h"

namespace zk::monitor {

using health::Parsed;
using health::State;
using health::Topic;

namespace {

std::size_t indexOf(Topic topic) {
    return static_cast<std::size_t>(topic);
}

Sentence unexpectedResponse(const client::Address& member, std::string_view text) {
    const std::string name = client::toString(member);
    if (text.starts_with("HTTP/")) return Core::tr("%1 is an HTTP server, not ZooKeeper's client port", name);
    if (text.starts_with("\x15\x03"))
        return Core::tr("%1 requires TLS, but the connection is plaintext", name);
    return Core::tr("the response of %1 is not from a ZooKeeper server", name);
}

} // namespace

Poller::Poller(std::shared_ptr<Access> access, client::Address member, std::optional<std::uint16_t> adminPort,
               bool mayBeShared)
    : member_(std::move(member)), adminPort_(adminPort), mayBeShared_(mayBeShared),
      channel_(std::move(access), member_) {}

void Poller::poll(Depth depth, Done done) {
    depth_ = depth;
    done_ = std::move(done);
    isSecondAttempt_ = false;
    ++polls_;
    startAttempt();
}

void Poller::startAttempt() {
    sample_ = {};
    closed_ = notServing_ = false;
    channel_.forgetIp();
    channel_.sendWord(health::wordOf(Topic::Status),
                      [this](const Response& response) { statusReceived(response); });
}

void Poller::statusReceived(const Response& response) {
    sample_.at = net::now();
    sample_.time = net::wallNow();
    sample_.problem = response.problem;
    sample_.noAccess = response.noAccess;
    sample_.connectTimedOut = response.connectTimedOut;
    sample_.certificate = response.certificate;

    switch (response.outcome) {
    case Response::Outcome::Received: break;
    case Response::Outcome::Closed: closed_ = true; return askAdmin(Topic::Status);
    case Response::Outcome::Failed:
    case Response::Outcome::TooLarge: sample_.state = State::Down; return finish();
    case Response::Outcome::TimedOut: sample_.state = State::NotResponding; return finish();
    case Response::Outcome::NoTunnel: return finish();
    }

    const Parsed parsed = health::parseWordResponse(Topic::Status, response.text, sample_);
    if (mayBeShared_) addressCheck_.takeStatus(sample_);
    sample_.otherServer = sample_.otherServer || isSecondAttempt_;
    if (sample_.otherServer) { // What earlier polls learned may belong to another server.
        topicDue_ = {};
        remembered_ = {};
    }

    if (parsed == Parsed::Refused) {
        sample_.problem = Core::tr("%1 does not allow srvr; add it to 4lw.commands.whitelist in zoo.cfg",
                                   client::toString(member_));
        return askAdmin(Topic::Status);
    }
    if (parsed == Parsed::NotServing && adminPort_) {
        // A leader with leaderServes=no responds like a LOOKING server, except on its AdminServer.
        notServing_ = true;
        sample_.state = State::Unknown;
        return askAdmin(Topic::Status);
    }
    if (parsed == Parsed::Invalid) {
        sample_.state = State::Down;
        sample_.problem = unexpectedResponse(member_, response.text);
    }

    continueAfter(Topic::Status);
}

void Poller::continueAfter(Topic topic) {
    if (notServing_ && sample_.state == State::Unknown) sample_.state = State::NotServing;
    if (depth_ == Depth::Status) return checkAddress();
    // If srvr did not reveal the state, mntr may.
    if (topic == Topic::Status && sample_.state == State::Unknown) return ask(Topic::Metrics);
    if (sample_.state == State::NotServing && !sample_.zxid) return askWhyNotServing();
    if (!health::isServing(sample_.state)) return finish();
    for (std::size_t next = indexOf(topic) + 1; next < health::kTopics; ++next)
        if (isDue(static_cast<Topic>(next))) return ask(static_cast<Topic>(next));
    checkAddress();
}

// Only Vivarium reports the reason, but a server that is not serving does not reveal its product.
void Poller::askWhyNotServing() {
    using health::Product;
    const Product product = sample_.product != Product::Unknown ? sample_.product : remembered_.product;
    const bool mayReport = product == Product::Unknown || product == Product::Vivarium;
    if (!mayReport || !isDue(Topic::Metrics)) return finish();

    const auto takeReason = [this](const Response& response) {
        health::parseNotServingReason(response.text, sample_);
        finish();
    };
    channel_.sendWord(health::wordOf(Topic::Metrics), [this, takeReason](const Response& response) {
        const bool triesAdmin =
            health::isWhitelistRefusal(response.text) && adminPort_ && polls_ >= adminDue_;
        if (!triesAdmin) return takeReason(response);
        channel_.sendAdmin(*adminPort_, std::string(health::wordOf(Topic::Metrics)), takeReason);
    });
}

void Poller::checkAddress() {
    if (!addressCheck_.needsRepeat(sample_)) return finish();
    channel_.sendWord(health::wordOf(Topic::Status), [this](const Response& response) {
        addressCheck_.takeRepeat(response.text, sample_);
        checkAddress();
    });
}

bool Poller::isDue(Topic topic) const {
    const health::Command command{health::Command::Kind::Word, std::string(health::wordOf(topic))};
    if (!health::isAutomatic(command, sample_.product, sample_.version)) return false;
    return depth_ == Depth::Identity ? topic == Topic::Settings : polls_ >= topicDue_[indexOf(topic)];
}

void Poller::ask(Topic topic) {
    if (topic == Topic::Settings || topic == Topic::Directories)
        topicDue_[indexOf(topic)] = polls_ + kRareTopicPeriod;
    if (notServing_ || polls_ < wordDue_[indexOf(topic)]) return askAdmin(topic);
    channel_.sendWord(health::wordOf(topic),
                      [this, topic](const Response& response) { wordReceived(topic, response); });
}

void Poller::wordReceived(Topic topic, const Response& response) {
    if (response.outcome == Response::Outcome::TooLarge) {
        topicDue_[indexOf(topic)] = polls_ + kRefusalPeriod;
        return continueAfter(topic);
    }

    bool refused = false;
    if (response.outcome == Response::Outcome::Received) {
        const Parsed parsed = health::parseWordResponse(topic, response.text, sample_);
        // The AdminServer lists the clients of both the plain port and the TLS port.
        const bool incomplete = topic == Topic::Clients && health::unlistedConnections(sample_) > 0;
        if (parsed == Parsed::Accepted) {
            if (incomplete) return askAdmin(topic);
            return continueAfter(topic);
        }
        if (parsed == Parsed::NotServing) return finish();
        refused = parsed == Parsed::Refused;
    } else if (response.outcome == Response::Outcome::Closed) {
        // Keeper refuses a word by closing the connection, which also looks like an empty list of clients.
        refused = !health::dialectOf(sample_.product).explainsRefusedWords;
        if (refused && topic == Topic::Clients && sample_.metric("num_alive_connections") == 0.0) {
            sample_.connections.emplace();
            sample_.sources.cons = true;
            return continueAfter(topic);
        }
    } else {
        return finish(); // The next poll shows whether the server has failed.
    }

    if (refused) wordDue_[indexOf(topic)] = polls_ + kRefusalPeriod;
    askAdmin(topic);
}

void Poller::askAdmin(Topic topic) {
    if (!adminPort_ || polls_ < adminDue_) return continueAfter(topic);
    channel_.sendAdmin(*adminPort_, std::string(health::wordOf(topic)),
                       [this, topic](const Response& response) { adminReceived(topic, response); });
}

void Poller::adminReceived(Topic topic, const Response& response) {
    if (response.outcome == Response::Outcome::TooLarge) {
        topicDue_[indexOf(topic)] = polls_ + kRefusalPeriod;
        return continueAfter(topic);
    }
    adminProblem_ = response.problem;
    if (!adminProblem_ && health::parseAdminResponse(topic, response.text, sample_) == Parsed::Invalid)
        adminProblem_ = Core::tr("the response of %1 is not from a ZooKeeper AdminServer",
                                 client::toString({member_.host, adminPort_.value()}));
    if (adminProblem_) adminDue_ = polls_ + kAdminRetryPeriod;
    continueAfter(topic);
}

// Adds what earlier polls learned and this one did not ask.
void Poller::completeSample() {
    if (sample_.product == health::Product::Unknown) sample_.product = remembered_.product;
    if (sample_.version.empty()) sample_.version = remembered_.version;
    remembered_.product = sample_.product;
    remembered_.version = sample_.version;
    if (sample_.settings.empty())
        sample_.settings = remembered_.settings;
    else
        remembered_.settings = sample_.settings;
    if (!health::isServing(sample_.state)) return;
    for (const char* const name : {"datadir_size", "logdir_size"}) {
        if (const auto size = sample_.metric(name)) remembered_.metrics[name] = *size;
        if (const auto size = remembered_.metric(name)) sample_.metrics[name] = *size;
    }
}

void Poller::finish() {
    // An election during a poll makes its responses contradict each other once. A load balancer does so
    // again.
    if (sample_.mixed && !std::exchange(isSecondAttempt_, true)) {
        addressCheck_ = {};
        return startAttempt();
    }

    if (sample_.state == State::Unknown && closed_) {
        sample_.state = State::Down;
        sample_.problem =
            Core::tr("%1. The TLS settings may not match the port, this machine may have reached "
                     "maxClientCnxns, or a proxy may be unable to reach the server",
                     sample_.problem);
    }
    if (sample_.state >= State::NotServing) sample_.problem = {};

    if (sample_.state != State::Unknown && !health::isServing(sample_.state)) {
        // The server may be restarting with another configuration.
        topicDue_ = wordDue_ = {};
        adminDue_ = 0;
        adminProblem_ = {};
        remembered_.metrics.clear();
    }

    completeSample();
    sample_.roundTrip = channel_.roundTrip();
    const std::string ip = channel_.ip();
    std::exchange(done_, nullptr)(std::move(sample_), ip);
}

} // namespace zk::monitor
