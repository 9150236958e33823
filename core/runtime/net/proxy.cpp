#include "net/proxy.h"

#include "base/address.h"
#include "base/characters.h"
#include "net/clock.h"

#include <boost/asio/error.hpp>
#include <boost/asio/ip/address.hpp>

#include <algorithm>
#include <charconv>
#include <iterator>
#include <sstream>
#include <utility>

namespace zk::net {

namespace {

constexpr std::uint16_t kSocksPort = 1080;
constexpr std::size_t kSocksNameMax = 255;
constexpr char kSocksVersion = 5, kNoAuthentication = 0, kSocksConnect = 1, kGranted = 0,
               kConnectionRefused = 5;
constexpr char kAddressTypeIpv4 = 1, kAddressTypeName = 3, kAddressTypeIpv6 = 4; // SOCKS address types

// Splits a list at semicolons and spaces.
std::vector<std::string> entriesOf(std::string list) {
    std::ranges::replace(list, ';', ' ');
    std::istringstream words(lowered(list));
    return {std::istream_iterator<std::string>(words), {}};
}

// In the pattern, * matches any sequence of characters.
bool fitsPattern(std::string_view name, std::string_view pattern) {
    const std::size_t star = pattern.find('*');
    if (star == std::string_view::npos) return name == pattern;
    if (!name.starts_with(pattern.substr(0, star))) return false;
    for (std::size_t rest = star; rest <= name.size(); ++rest)
        if (fitsPattern(name.substr(rest), pattern.substr(star + 1))) return true;
    return false;
}

// Parses "gate", "gate:1080" or "[::1]:1080", with an optional "socks5://" prefix.
client::Address proxyAt(std::string_view text) {
    if (const auto scheme = text.find("://"); scheme != std::string_view::npos)
        text.remove_prefix(scheme + 3);
    std::uint16_t port = kSocksPort;
    if (const auto colon = text.rfind(':'); colon != std::string_view::npos && !text.ends_with(']')) {
        std::from_chars(text.data() + colon + 1, text.data() + text.size(), port);
        text = text.substr(0, colon);
    }
    return {std::string(withoutBrackets(text)), port};
}

// Encodes a CONNECT request: version, command, a zero byte, address type, address and port.
std::string socksRequest(const client::Address& server) {
    std::string request{kSocksVersion, kSocksConnect, 0};
    const auto append = [&request](char kind, const auto& bytes) {
        request += kind;
        request.append(bytes.begin(), bytes.end());
    };

    boost::system::error_code isName;
    const auto address = boost::asio::ip::make_address(server.host, isName);
    if (isName)
        append(kAddressTypeName, static_cast<char>(server.host.size()) + server.host);
    else if (address.is_v4())
        append(kAddressTypeIpv4, address.to_v4().to_bytes());
    else
        append(kAddressTypeIpv6, address.to_v6().to_bytes());
    return request + static_cast<char>(server.port >> 8) + static_cast<char>(server.port);
}

// A reply has the same layout as a request, with a status in place of the command.
bool isWholeSocksReply(std::string_view reply) {
    if (reply.size() < 5) return false;

    constexpr std::size_t headerBytes = 4, portBytes = 2;
    std::size_t addressBytes = 1 + static_cast<unsigned char>(reply[4]); // A name starts with its length.
    if (reply[3] == kAddressTypeIpv4) addressBytes = 4;
    if (reply[3] == kAddressTypeIpv6) addressBytes = 16;
    return reply.size() >= headerBytes + addressBytes + portBytes;
}

} // namespace

std::optional<client::Address> proxyFor(const std::string& host, const ProxySettings& settings) {
    const std::string name = lowered(host);
    if (isLoopback(name) || isWildcard(name) || isLocalSocket(name)) return std::nullopt;
    for (const std::string& exception : entriesOf(settings.exceptions))
        if (exception == "<local>" ? name.find_first_of(".:") == std::string::npos
                                   : fitsPattern(name, exception))
            return std::nullopt;
    constexpr std::string_view kKey = "socks=";
    for (const std::string& entry : entriesOf(settings.servers))
        if (entry.starts_with(kKey) && entry != kKey) return proxyAt(entry.substr(kKey.size()));
    return std::nullopt;
}

ClientDial::ClientDial(Loop& loop, client::Address server, Duration patience, Dial::Done done,
                       std::size_t turn, const ProxySettings& settings)
    : server_(std::move(server)), proxy_(proxyFor(server_.host, settings)), deadline_(loop) {
    if (!proxy_) {
        dial_ = std::make_unique<Dial>(loop, server_.host, server_.port, patience, std::move(done), turn);
        return;
    }
    done_ = std::move(done);
    deadline_.at(now() + patience, [this] { lost(Core::tr("timed out waiting for a response")); });
    const auto dialled = [this](Result<std::unique_ptr<Stream>> stream) {
        if (stream)
            startHandshake(std::move(*stream));
        else
            lost(stream.error().sentence());
    };
    dial_ = std::make_unique<Dial>(loop, proxy_->host, proxy_->port, patience, dialled, turn);
}

void ClientDial::startHandshake(std::unique_ptr<Stream> stream) {
    if (server_.host.size() > kSocksNameMax) return lost(Core::tr("unknown host name"));
    stream_ = std::move(stream);
    out_ = {kSocksVersion, 1, kNoAuthentication};
    stream_->start(*this, out_);
    stream_->flush();
}

// All these bytes come from the proxy, because a ZooKeeper server sends nothing before its client does.
void ClientDial::received(std::string_view bytes) {
    in_ += bytes;
    if (in_.size() < 2) return;
    if (in_[0] != kSocksVersion) return lost(Core::tr("the proxy does not support SOCKS 5"));

    if (!std::exchange(asked_, true)) {
        if (in_[1] != kNoAuthentication)
            return lost(Core::tr("the proxy requires authentication, which is not supported"));
        in_.clear();
        out_ += socksRequest(server_);
        return stream_->flush();
    }

    if (in_[1] == kConnectionRefused)
        return fail(make_error_code(boost::asio::error::connection_refused),
                    Core::tr("connection refused (nothing is listening on that port)"));
    if (in_[1] != kGranted)
        return lost(Core::tr("the proxy cannot reach the server or does not allow the connection"));
    if (isWholeSocksReply(in_)) finish(std::move(stream_));
}

void ClientDial::lost(const Sentence& why) {
    fail(make_error_code(boost::asio::error::connection_aborted), why);
}

void ClientDial::fail(const boost::system::error_code& code, const Sentence& why) {
    finish(
        Error{code, Core::tr("cannot connect to %1 through the system proxy %2: %3. To connect directly, add "
                             "the host to the proxy exceptions",
                             client::toString(server_), client::toString(proxy_.value()), why)});
}

void ClientDial::finish(Result<std::unique_ptr<Stream>> result) {
    deadline_.cancel();
    dial_.reset();
    stream_.reset();
    std::exchange(done_, nullptr)(std::move(result)); // The callback may destroy this object.
}

} // namespace zk::net
