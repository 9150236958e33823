#include "monitor/channel.h"

#include "base/error_message.h"
#include "health/command_risk.h"
#include "health/responses.h"
#include "net/clock.h"
#include "net/http_head.h"

#include <algorithm>

namespace zk::monitor {

namespace {

Response failedResponse(Sentence problem) {
    return {Response::Outcome::Failed, {}, std::move(problem), {}};
}

// Replaces an HTTP response with its body.
Response httpBodyOf(Response response, const std::string& server) {
    if (response.outcome != Response::Outcome::Received) return response;
    if (response.text.starts_with("\x15\x03")) return failedResponse(Core::tr("%1 requires HTTPS", server));
    const auto head = net::parseHttpHead(response.text);
    if (!head) return failedResponse(Core::tr("%1 is not an HTTP server", server));
    response.text.erase(0, head->bytes);
    // Without a quorum, Vivarium's monitor command fails, but still reports the reason.
    if (head->status == 200 || response.text.find("\"not_serving_reason\"") != std::string::npos)
        return response;
    const std::string error = health::adminErrorOf(response.text);
    return failedResponse(
        error.empty() ? Core::tr("%1 responded with HTTP status %2", server, head->status)
                      : Core::tr("%1 responded with HTTP status %2: %3", server, head->status, error));
}

} // namespace

Sentence adminServerAdvice(const health::AdminTransport& transport, const client::Options& connection) {
    if (transport.usesHttps(connection))
        return Core::tr(
            "Check the AdminServer port and the trusted certificates. The AdminServer must accept "
            "HTTPS (admin.forceHttps or admin.portUnification), unless you set its scheme to HTTP.");
    return Core::tr(
        "Check the AdminServer port, and admin.enableServer and admin.serverAddress in zoo.cfg. If "
        "admin.forceHttps is set, set the AdminServer's scheme to HTTPS.");
}

Channel::Channel(std::shared_ptr<Access> access, client::Address member, health::AdminTransport transport)
    : access_(std::move(access)), member_(std::move(member)), transport_(std::move(transport)) {}

health::AdminTransport Channel::transport() const {
    health::AdminTransport merged = access_->adminTransport;
    if (transport_.scheme != health::AdminTransport::Scheme::AsClientPort) merged.scheme = transport_.scheme;
    if (!transport_.trustFile.empty()) merged.trustFile = transport_.trustFile;
    return merged;
}

void Channel::sendWord(std::string_view word, Done done) {
    exchange(member_, nullptr, std::string(word), std::move(done));
}

void Channel::sendAdmin(std::uint16_t port, const std::string& command, Done done) {
    if (ownsAdminServer_ || !access_->sharesHost(member_)) return get(port, command, std::move(done));
    get(port, "conf", [this, port, command, done = std::move(done)](Response response) {
        if (response.outcome != Response::Outcome::Received) return done(std::move(response));
        ownsAdminServer_ = isOwnConfiguration(response.text);
        if (ownsAdminServer_) return get(port, command, done);
        done(failedResponse(
            Core::tr("several members run on %1, and the AdminServer on port %2 does not report "
                     "the client port %3",
                     member_.host, port, member_.port)));
    });
}

bool Channel::isOwnConfiguration(std::string_view json) const {
    health::Sample sample;
    health::parseAdminResponse(health::Topic::Settings, json, sample);
    if (sample.settings["clientPort"] == std::to_string(member_.port)) return true;
    // An AdminServer does not report the TLS port, so the ID identifies the member.
    const auto member = std::ranges::find(access_->members, member_, &health::MemberInfo::address);
    return access_->connection().tls && member != access_->members.end() && member->id.value_or(0) > 0 &&
           sample.settings["serverId"] == std::to_string(member->id.value());
}

void Channel::checkVersion(const health::Command& command, std::function<void(Result<void>)> done) {
    sendAdmin(command.adminPort.value(), "srvr",
              [this, command, done = std::move(done)](const Response& response) {
                  health::Sample sample;
                  health::parseAdminResponse(health::Topic::Status, response.text, sample);
                  // A development build can be older than the fixes in the release that it is named after.
                  if (response.text.find("-SNAPSHOT") != std::string::npos) sample.version.clear();
                  const auto safe = health::checkSafeToSend(command, sample.product, sample.version);
                  if (!response.problem) return done(safe);
                  done(makeError(
                      Core::tr("The server's version could not be read: %1. %2 %3", response.problem,
                               adminServerAdvice(transport(), access_->connection()), errorMessage(safe))));
              });
}

// With HTTP/1.0, the server sends no chunks and closes the connection after the response.
void Channel::get(std::uint16_t port, const std::string& command, Done done) {
    const client::Address server{member_.host, port};
    const std::string name = client::toString(server);
    const health::AdminTransport admin = transport();
    exchange(
        server, &admin, "GET /commands/" + command + " HTTP/1.0\r\nHost: " + name + "\r\n\r\n",
        [name, done = std::move(done)](Response response) { done(httpBodyOf(std::move(response), name)); });
}

void Channel::exchange(const client::Address& server, const health::AdminTransport* admin,
                       std::string request, Done done) {
    const auto ended = [this, sentAt = net::now(), done = std::move(done)](Response response) {
        exchange_.reset();
        if (!response.ip.empty()) ip_ = response.ip;
        if (!response.problem)
            roundTrip_ = std::min(net::now() - sentAt, roundTrip_.value_or(Duration::max()));
        done(std::move(response));
    };
    exchange_ = std::make_unique<Exchange>(*access_, server, admin, ip_, std::move(request), ended);
}

} // namespace zk::monitor
