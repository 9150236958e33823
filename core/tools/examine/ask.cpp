#include "examine/ask.h"

#include "net/clock.h"

namespace zk::examine {

Probe::Outcome ask(const client::Address& server, const TlsOptions* tls, Duration timeout) {
    std::shared_ptr<const net::TlsContext> context;
    if (tls != nullptr) {
        auto made = net::TlsContext::make(*tls, net::TlsContext::Side::Client);
        if (!made) {
            Probe::Outcome outcome;
            outcome.fault = made.error().sentence();
            return outcome;
        }
        context = std::move(*made);
    }
    net::Loop loop;
    std::optional<Probe::Outcome> outcome;
    const Probe probe(loop, server.host, server.port, server.host, std::move(context), timeout,
                      [&outcome](const Probe::Outcome& result) { outcome = result; });
    while (!outcome)
        loop.turn(net::now() + timeout);
    return std::move(*outcome);
}

Sentence whyNoSession(const Probe::Outcome& outcome) {
    if (outcome.answer.starts_with("HTTP/"))
        return Core::tr("this port belongs to an HTTP server, not to ZooKeeper");
    if (outcome.answer.starts_with("This ZooKeeper instance"))
        return Core::tr(
            "the server is running, but its ensemble has no leader. Start more servers to reach a quorum");
    if (outcome.speaksPlainly()) return {};
    if (!outcome.answer.empty())
        return Core::tr("this port belongs to another service, not to ZooKeeper. Check the port number");
    return {};
}

bool isKnownHost(const std::string& host, Duration timeout) {
    net::Loop loop;
    std::optional<bool> known;
    const net::Lookup lookup(loop, host, timeout,
                             [&known](const auto& addresses) { known = bool(addresses); });
    while (!known)
        loop.turn(net::now() + timeout);
    return *known;
}

std::set<Sid> votersThere(const config::ServerConfig& config, Duration timeout) {
    net::Loop loop;
    std::set<Sid> there;
    std::size_t awaited = 0;
    std::vector<std::unique_ptr<net::Dial>> dials;
    for (const auto& [sid, server] : config.servers) {
        if (server.role != config::Role::Participant) continue;
        if (sid == config.self) {
            there.insert(sid);
            continue;
        }
        ++awaited;
        dials.push_back(std::make_unique<net::Dial>(loop, server.election.host, server.election.port, timeout,
                                                    [&there, &awaited, voter = sid](const auto& stream) {
                                                        --awaited;
                                                        if (stream) there.insert(voter);
                                                    }));
    }
    while (awaited > 0)
        loop.turn(net::now() + timeout);
    return there;
}

} // namespace zk::examine
