#include "monitor/channel.h"

#include "health/responses.h"

namespace zk::monitor {

namespace {

Response failedResponse(Sentence problem) {
    return {Response::Outcome::Failed, {}, std::move(problem), {}};
}

// Replaces an HTTP response with its body.
Response httpBodyOf(Response response, const std::string& server) {
    if (response.outcome != Response::Outcome::Received) return response;
    constexpr std::string_view kVersion = "HTTP/1.x ";
    const std::size_t end = response.text.find("\r\n\r\n");
    if (!response.text.starts_with("HTTP/1.") || end == std::string::npos || end < kVersion.size() + 3)
        return failedResponse(Core::tr("%1 is not an HTTP server", server));
    const std::string status = response.text.substr(kVersion.size(), 3);
    response.text.erase(0, end + 4);
    if (status == "200") return response;
    const std::string error = health::adminErrorOf(response.text);
    return failedResponse(error.empty()
                              ? Core::tr("%1 responded with HTTP status %2", server, status)
                              : Core::tr("%1 responded with HTTP status %2: %3", server, status, error));
}

} // namespace

Channel::Channel(std::shared_ptr<Access> access, client::Address member)
    : access_(std::move(access)), member_(std::move(member)) {}

void Channel::sendWord(std::string_view word, Done done) {
    exchange(member_, std::string(word), std::move(done));
}

void Channel::sendAdmin(std::uint16_t port, const std::string& command, Done done) {
    if (ownsAdminServer_ || !access_->sharesHost(member_)) return get(port, command, std::move(done));
    get(port, "conf", [this, port, command, done = std::move(done)](Response response) {
        if (response.outcome != Response::Outcome::Received) return done(std::move(response));
        health::Sample sample;
        health::parseAdminResponse(health::Topic::Settings, response.text, sample);
        ownsAdminServer_ = sample.settings["clientPort"] == std::to_string(member_.port);
        if (ownsAdminServer_) return get(port, command, done);
        done(failedResponse(
            Core::tr("several members run on %1, and the AdminServer on port %2 does not report "
                     "the client port %3",
                     member_.host, port, member_.port)));
    });
}

// With HTTP/1.0, the server sends no chunks and closes the connection after the response.
void Channel::get(std::uint16_t port, const std::string& command, Done done) {
    const client::Address server{member_.host, port};
    const std::string name = client::toString(server);
    exchange(
        server, "GET /commands/" + command + " HTTP/1.0\r\nHost: " + name + "\r\n\r\n",
        [name, done = std::move(done)](Response response) { done(httpBodyOf(std::move(response), name)); });
}

void Channel::exchange(const client::Address& server, std::string request, Done done) {
    exchange_ = std::make_unique<Exchange>(*access_, server, ip_, std::move(request),
                                           [this, done = std::move(done)](Response response) {
                                               exchange_.reset();
                                               if (!response.ip.empty()) ip_ = response.ip;
                                               done(std::move(response));
                                           });
}

} // namespace zk::monitor
