#include "examine/queries.h"

#include "base/address.h"
#include "net/clock.h"

#include <algorithm>

namespace zk::examine {

Probe::Outcome queryServer(const client::Address& server, const TlsOptions* tls, Duration timeout,
                           std::string_view word) {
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
    const Probe probe(
        loop, server.host, server.port, server.host, std::move(context), timeout,
        [&outcome](const Probe::Outcome& result) { outcome = result; }, word);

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

// The list is empty if the name cannot be resolved.
static std::vector<std::string> addressesOfHost(const std::string& host, Duration timeout) {
    net::Loop loop;
    std::optional<std::vector<std::string>> found;
    const net::Lookup lookup(loop, host, timeout, [&found](const auto& addresses) {
        found = addresses ? *addresses : std::vector<std::string>();
    });
    while (!found)
        loop.turn(net::now() + timeout);
    return std::move(*found);
}

bool isKnownHost(const std::string& host, Duration timeout) {
    return !addressesOfHost(host, timeout).empty();
}

Sentence loopbackNameWarning(const config::ServerConfig& config, Duration timeout) {
    if (config.standalone() || config.quorumListenOnAllIPs || !config.self) return {};
    const std::string& host = config.servers.at(*config.self).election.host;
    if (parseIpAddress(host) || isLoopback(host)) return {};

    const std::vector<std::string> own = addressesOfHost(host, timeout);
    // A server listens on the first IPv4 address of its name.
    const auto bound =
        std::ranges::find_if(own, [](const auto& each) { return each.find(':') == std::string::npos; });
    if (bound == own.end() || !isLoopback(*bound)) return {};

    for (const auto& [sid, server] : config.servers)
        if (sid != config.self &&
            !std::ranges::all_of(addressesOfHost(server.election.host, timeout), isLoopback))
            return Core::tr(
                "%1: this server's host name %2 resolves to the loopback address %3, so servers on "
                "other machines cannot connect to it; correct the entry in the hosts file "
                "(/etc/hosts), or add quorumListenOnAllIPs=true",
                config.file, host, *bound);
    return {};
}

std::map<Sid, Sentence> unreachableVoters(const config::ServerConfig& config, Duration timeout) {
    net::Loop loop;
    std::map<Sid, Sentence> failures;
    std::size_t awaited = 0;
    std::vector<std::unique_ptr<net::Dial>> dials;
    for (const auto& [sid, server] : config.servers) {
        if (server.role != config::Role::Participant || sid == config.self) continue;
        ++awaited;
        dials.push_back(std::make_unique<net::Dial>(loop, server.election.host, server.election.port, timeout,
                                                    [&failures, &awaited, voter = sid](const auto& stream) {
                                                        --awaited;
                                                        if (!stream)
                                                            failures[voter] = stream.error().sentence();
                                                    }));
    }

    while (awaited > 0)
        loop.turn(net::now() + timeout);
    return failures;
}

} // namespace zk::examine
