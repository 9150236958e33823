#include "ui/bridge/route.h"

#include "base/address.h"
#include "base/characters.h"
#include "client/target.h"
#include "ui/bridge/host_names.h"
#include "ui/bridge/text.h"

#include <algorithm>
#include <map>
#include <utility>

namespace viv {
namespace {

constexpr std::string_view kRouteLoopback = "127.0.0.1";
constexpr QLatin1String kRouteTunnelWord(" through "), kRoutePortWord(" port ");

zk::client::ConnectString parsedOrEmpty(const QString& hosts) {
    const auto parsed = zk::client::parseServers(hosts.toStdString());
    return parsed ? *parsed : zk::client::ConnectString();
}

std::optional<Route::Ssh> sshOf(const zk::client::Options& options) {
    if (!options.tunnel) return {};
    return Route::Ssh{options.tunnel->host, options.tunnel->user, options.tunnel->port};
}

// Returns each server as "host:port", both under its name and under each of its IP addresses.
QStringList spellingsOf(const Route& route, const HostNames& names) {
    const Route direct = route.withoutTunnel();
    QStringList spellings;
    for (const zk::client::Address& server : direct.servers()) {
        spellings += fromUtf8(zk::client::toString(server)).toLower();
        for (const QString& address : names.addressesOf(fromUtf8(server.host)))
            spellings += fromUtf8(zk::hostAndPort(zk::normalisedHost(address.toStdString()), server.port));
    }
    return spellings;
}

// A Docker target without a context may lead to the ensemble of that name on any engine.
bool isPinnedFormOf(const QString& pinned, const QString& target) {
    return target.startsWith(u"docker:") && pinned.startsWith(target + u'@');
}

} // namespace

Route::Route(const zk::client::ConnectString& connect, std::optional<Ssh> ssh)
    : chroot_(connect.chroot), ssh_(std::move(ssh)) {
    std::map<std::string, zk::client::Address> sorted;
    for (zk::client::Address server : connect.servers) {
        // This does not use normalisedHost(), because stored keys must not change when that function does.
        if (!zk::client::targetOf({server})) server.host = zk::lowered(server.host);
        if (server.host == "localhost" || server.host == "::1") server.host = kRouteLoopback;
        sorted[zk::client::toString(server)] = server;
    }

    for (const auto& [text, server] : sorted)
        servers_.push_back(server);
    if (ssh_) ssh_->host = zk::lowered(ssh_->host);
}

Route::Route(const QString& hosts, std::optional<Ssh> ssh) : Route(parsedOrEmpty(hosts), std::move(ssh)) {}

Route::Route(const zk::client::Options& options) : Route(options.connect, sshOf(options)) {}

Route Route::fromKey(const std::string& key) {
    const QString text = fromUtf8(key);
    if (!text.contains(kRouteTunnelWord)) return Route(text);

    const QString tunnel = text.section(kRouteTunnelWord, -1), account = tunnel.section(kRoutePortWord, 0, 0);
    return Route(text.section(kRouteTunnelWord, 0, -2),
                 Ssh{.host = account.section(u'@', -1).toStdString(),
                     .user = account.left(std::max<qsizetype>(account.lastIndexOf(u'@'), 0)).toStdString(),
                     .port = tunnel.section(kRoutePortWord, 1).toInt()});
}

std::string Route::key() const {
    return hosts() + tunnelKey();
}

std::string Route::hosts() const {
    return zk::lowered(zk::client::toString(servers_)) + chroot_;
}

std::string Route::tunnelKey() const {
    if (!ssh_) return {};

    const std::string user = ssh_->user.empty() ? "" : ssh_->user + "@";
    const std::string port = ssh_->port == 0 ? "" : kRoutePortWord.data() + std::to_string(ssh_->port);
    return kRouteTunnelWord.data() + user + ssh_->host + port;
}

std::string Route::sshHost() const {
    return ssh_ ? ssh_->host.substr(ssh_->host.rfind('@') + 1) : std::string();
}

Route Route::withoutChroot() const {
    return {zk::client::ConnectString{servers_, {}}, ssh_};
}

Route Route::withServers(const QStringList& addresses) const {
    zk::client::ConnectString connect{servers_, chroot_};
    for (const QString& address : addresses)
        std::ranges::copy(parsedOrEmpty(address).servers, std::back_inserter(connect.servers));
    return {connect, ssh_};
}

Route Route::withoutTunnel() const {
    const auto isLocal = [](const std::string& host) { return zk::isLoopback(host) || zk::isWildcard(host); };

    zk::client::ConnectString connect{servers_, chroot_};
    for (zk::client::Address& server : connect.servers) {
        if (ssh_ && isLocal(server.host)) server.host = sshHost();
        if (isLocal(server.host)) server.host = kRouteLoopback;
    }
    return {connect, std::nullopt};
}

bool Route::operator==(const Route& other) const {
    return servers_ == other.servers_ && chroot_ == other.chroot_ && hasSameTunnel(other);
}

bool Route::hasSameTunnel(const Route& other) const {
    return tunnelKey() == other.tunnelKey();
}

bool Route::isWithin(const Route& other) const {
    const auto isInOther = [&other](const auto& server) {
        return std::ranges::count(other.servers_, server) > 0;
    };
    return !servers_.empty() && hasSameTunnel(other) && std::ranges::all_of(servers_, isInOther);
}

bool Route::overlaps(const Route& other, const HostNames& names) const {
    if (ssh_ && other.ssh_ && sshHost() != other.sshHost()) return false;

    const QStringList others = spellingsOf(other, names);
    for (const QString& own : spellingsOf(*this, names))
        for (const QString& each : others)
            if (own == each || isPinnedFormOf(own, each) || isPinnedFormOf(each, own)) return true;
    return false;
}

} // namespace viv
