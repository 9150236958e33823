// A model of an ensemble that feeds samples to a Tracker, in virtual time.
#pragma once

#include "health/tracker.h"

#include <algorithm>

namespace zk::health {

// The model starts with three healthy, idle Apache servers. The third is the leader.
class ModelledEnsemble {
  public:
    static constexpr std::chrono::seconds kInterval{5};

    struct Server {
        State state = State::Following;
        std::string version = "3.9.7";
        std::int64_t behind = 0;   // The server lags by this many transactions.
        bool dropsPackets = false; // If the state is NotResponding, no connection can be opened.
        bool noAccess = false;     // If the state is Down, the cause is a tunnel or a certificate.
        std::optional<admin::NotServing> notServing = {}; // The reason that a Vivarium server reports.
        double extraZnodes = 0, fsyncMs = 2;
        Duration delay{}; // The server is polled this long after the start of a round.
        decltype(Sample::metrics) metrics{{"watch_count", 100},
                                          {"num_alive_connections", 10},
                                          {"open_file_descriptor_count", 60},
                                          {"max_file_descriptor_count", 1024},
                                          {"approximate_data_size", 1e6},
                                          {"datadir_size", 7e7},
                                          {"logdir_size", 7e7},
                                          {"stale_sessions_expired", 0},
                                          {"connection_rejected", 0},
                                          {"digest_mismatches_count", 0}};
        std::vector<ClientConnection> connections;
        decltype(Sample::settings) serverList{{"server.1", "zk1:2888:3888:participant"},
                                              {"server.2", "zk2:2888:3888:participant"},
                                              {"server.3", "zk3:2888:3888:participant"},
                                              {"version", "0"}};
    };

    ModelledEnsemble() {
        servers[2].state = State::Leading;
        monitor({0, 1, 2}, 3);
    }

    static client::Address address(std::size_t index) { return {"zk" + std::to_string(index + 1), 2181}; }

    // Sets the servers that are polled, and the number of voters in the configuration.
    void monitor(std::vector<std::size_t> indexes, std::optional<std::size_t> voters) {
        Membership membership{{}, voters};
        for (const std::size_t index : indexes)
            membership.members.push_back({address(index), static_cast<Sid>(index + 1), false, true, false});
        tracker.setMembership(membership);
    }

    // Polls through tunnels instead, whose addresses reveal no IDs. Each element is the server behind one.
    void monitorThroughTunnels(std::vector<std::size_t> targets, std::size_t voters) {
        Membership membership{{}, voters};
        for (std::size_t index = 0; index < targets.size(); ++index)
            membership.members.emplace_back().address = address(index);
        tracker.setMembership(membership);
        tunnels_ = std::move(targets);
    }

    // Adds sessions to a server. Each sends this many requests per second.
    void connect(std::size_t server, const std::string& host, const std::string& operation,
                 std::int64_t perSecond, int count = 1) {
        for (int made = 0; made < count; ++made) {
            ClientConnection& connection = servers[server].connections.emplace_back();
            connection.session = static_cast<SessionId>(rates_.size()) + 1;
            connection.host = host;
            connection.timeoutMs = 10'000;
            connection.lastOperation = operation;
            rates_.push_back(perSecond);
        }
    }

    void elect(std::size_t leader) {
        for (std::size_t index = 0; index < servers.size(); ++index)
            if (isServing(servers[index].state))
                servers[index].state = index == leader ? State::Leading : State::Following;
        if (product != Product::Keeper) zxid = Zxid(zxid.epoch() + 1, 0);
    }

    // Runs rounds of polls. `eachRound` is called before each one.
    const Report& poll(int rounds = 1) {
        for (int round = 0; round < rounds; ++round) {
            if (eachRound) eachRound();
            now += kInterval;
            zxid = Zxid(zxid.value + writesPerSecond * kInterval.count());
            znodes += znodesPerSecond * kInterval.count();
            for (std::size_t index = 0; index < std::max(servers.size(), tunnels_.size()); ++index) {
                const std::size_t target = index < tunnels_.size() ? tunnels_[index] : index;
                tracker.addSample(address(index), sampleOf(servers[target], target));
            }
            if (rounds_++ % 6 == 0) tracker.addSurvey(surveyed, now);
            report = tracker.report(now, wallTime());
            events.insert(events.end(), report.events.begin(), report.events.end());
        }
        return report;
    }

    const Finding* finding(std::string_view id) const {
        const auto found = std::ranges::find(report.findings, id, &Finding::id);
        return found == report.findings.end() ? nullptr : &*found;
    }

    // Returns true if the latest report has no finding but the known defects, and lacks nothing essential.
    bool isQuiet() const {
        return std::ranges::count(report.findings, std::string(kKnownDefects), &Finding::id) ==
                   std::ssize(report.findings) &&
               report.verdict().outcome() == Verdict::Outcome::NoneFound;
    }

    std::vector<std::string> eventTexts(Event::Kind kind) const {
        std::vector<std::string> texts;
        for (const Event& event : events)
            if (event.kind == kind) texts.push_back(event.text.english());
        return texts;
    }

    WallTime wallTime() const {
        return {(now.time_since_epoch() + suspended) / std::chrono::milliseconds(1)};
    }

    std::vector<Server> servers = std::vector<Server>(3);
    Product product = Product::Apache;
    bool srvrOnly = false;
    bool hasSession = true;                     // Without conf, the server lists are read through a session.
    std::map<std::size_t, std::string> refused; // By server index: "mntr", "cons" or "conf".
    ServerCertificate certificate;
    std::string securePort = "-1";
    int unseenFollowers = 0; // The leader reports this many extra followers, which cannot be polled.
    Zxid zxid{7, 1000};
    std::int64_t writesPerSecond = 0;
    double znodes = 5000, znodesPerSecond = 0;
    double outstanding = 0; // Each server reports this many waiting requests.
    Duration roundTrip = std::chrono::milliseconds(1);
    std::vector<ZnodeSize> surveyed;
    std::function<void()> eachRound;

    Tracker tracker{kInterval, kDefaultPacketLimit};
    Instant now;
    Duration suspended{}; // The steady clock has missed this much time.
    Report report;
    std::vector<Event> events;

  private:
    Sample sampleOf(Server& server, std::size_t index) {
        Sample sample;
        sample.at = now + server.delay;
        sample.time = wallTime();
        sample.state = server.state;
        sample.notServing = server.notServing;
        if (server.state == State::Down) sample.problem = Sentence::data("connection refused");
        sample.noAccess = server.state == State::Down && server.noAccess;
        sample.connectTimedOut = server.state == State::NotResponding && server.dropsPackets;
        if (!isServing(server.state)) return sample;

        sample.product = product;
        sample.version = server.version;
        sample.zxid =
            Zxid(zxid.value - server.behind + server.delay * writesPerSecond / std::chrono::seconds(1));

        if (!srvrOnly) {
            if (writesPerSecond > 0) {
                server.metrics["cnt_fsynctime"] += 10;
                server.metrics["sum_fsynctime"] += 10 * server.fsyncMs;
            }
            for (ClientConnection& each : server.connections)
                each.received += rates_[static_cast<std::size_t>(each.session - 1)] * kInterval.count();

            sample.metrics = server.metrics;
            sample.connections = server.connections;
            sample.settings = {{"serverId", std::to_string(index + 1)},
                               {"maxClientCnxns", "60"},
                               {"secureClientPort", securePort}};
            sample.settings.insert(server.serverList.begin(), server.serverList.end());
            if (server.state == State::Leading)
                sample.metrics["synced_followers"] = static_cast<double>(
                    std::ranges::count(servers, State::Following, &Server::state) + unseenFollowers);
        }

        if (const auto word = refused.find(index); word != refused.end()) {
            if (word->second == "mntr") sample.metrics.clear();
            if (word->second == "cons") sample.connections.reset();
            if (word->second == "conf") sample.settings.clear();
        }

        if (sample.settings.empty() && hasSession) {
            sample.configuration = server.serverList;
            sample.configuration["serverId"] = std::to_string(index + 1);
        }

        sample.certificate = certificate;
        sample.roundTrip = roundTrip;
        sample.metrics["outstanding_requests"] = outstanding;
        sample.metrics["znode_count"] = znodes + server.extraZnodes;
        return sample;
    }

    std::vector<std::int64_t> rates_; // Holds the requests per second of each session, at index ID - 1.
    std::vector<std::size_t> tunnels_;
    int rounds_ = 0;
};

} // namespace zk::health
