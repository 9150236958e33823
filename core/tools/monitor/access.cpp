#include "monitor/access.h"

#include "base/address.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace zk::monitor {

namespace {

constexpr std::size_t kForwardsKept = 64; // One ssh forwards no more ports than this.

void addOnce(std::vector<client::Address>& addresses, const client::Address& address) {
    if (std::ranges::find(addresses, address) == addresses.end()) addresses.push_back(address);
}

} // namespace

Access::Access(net::Loop& loop, client::Options connection, net::Tunnels tunnels)
    : loop_(loop), connection_(std::move(connection)), tunnels_(std::move(tunnels)) {
    if (isTarget()) route_ = net::routeFor(loop_, connection_, tunnels_);
}

bool Access::isFor(const client::Options& other) const {
    const auto basics = [](const client::Options& of) {
        return std::tie(of.connect.servers, of.connect.chroot, of.identities, of.sasl, of.tls);
    };
    const auto tunnel = [](const TunnelOptions& of) {
        return std::tie(of.host, of.port, of.user, of.keyFile, of.knownHosts);
    };
    return basics(connection_) == basics(other) &&
           connection_.tunnel.has_value() == other.tunnel.has_value() &&
           (!other.tunnel || tunnel(*connection_.tunnel) == tunnel(*other.tunnel));
}

bool Access::setServers(const std::vector<client::Address>& probes, std::optional<std::uint16_t> adminPort) {
    if (!connection_.tunnel || !tunnels_) return false;

    std::vector<client::Address> servers = connection_.connect.servers, wanted;
    std::ranges::transform(members, std::back_inserter(servers), &health::MemberInfo::address);
    servers.insert(servers.end(), probes.begin(), probes.end());
    for (const client::Address& address : servers) {
        addOnce(wanted, address);
        if (adminPort) addOnce(wanted, {address.host, *adminPort});
    }
    wanted.resize(std::min(wanted.size(), kForwardsKept));

    const auto isForwarded = [this](const auto& each) {
        return std::ranges::find(forwarded_, each) != forwarded_.end();
    };
    if (route_ && std::ranges::all_of(wanted, isForwarded)) return false;

    for (const client::Address& address : forwarded_)
        if (wanted.size() < kForwardsKept) addOnce(wanted, address);
    forwarded_ = std::move(wanted);
    route_ = tunnels_(loop_, *connection_.tunnel, forwarded_);
    return true;
}

bool Access::sharesHost(const client::Address& member) const {
    const std::string host = normalisedHost(member.host);
    return std::ranges::any_of(members, [&](const health::MemberInfo& other) {
        return other.address.port != member.port && normalisedHost(other.address.host) == host;
    });
}

Result<std::shared_ptr<const net::TlsContext>> Access::tls(const health::AdminTransport* admin) {
    if (admin ? !admin->usesHttps(connection_) : !connection_.tls)
        return std::shared_ptr<const net::TlsContext>();

    const std::string trustFile = admin ? admin->trustFile : std::string();
    std::unique_ptr<net::TlsSource>& source = tls_[trustFile];
    if (!source) {
        TlsOptions options = connection_.tls.value_or(TlsOptions());
        if (!trustFile.empty() && trustFile != options.trustStore.location) {
            options.trustStore = {};
            options.trustStore.location = trustFile;
        }

        auto opened = net::TlsSource::open(options, net::TlsContext::Side::Client);
        if (!opened) return opened.error();
        source = std::move(*opened);
    }

    Sentence trouble, news; // If new files are unusable, the previous context stays in use.
    return source->context(trouble, news);
}

} // namespace zk::monitor
