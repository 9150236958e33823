#include "viv/server/server_readiness.h"

#include <fmt/format.h>

#include <string_view>

namespace zk::viv {

namespace {

// The server runs without its AdminServer if the port is in use, and only this message reports success.
constexpr std::string_view kAdminPortOpened = "The AdminServer port is ";

std::string listenAddress(const config::Endpoint& at) {
    return at.host.empty() ? "0.0.0.0" : at.host;
}

// Formats an address as Java's InetSocketAddress does.
std::string bindingLine(const config::Endpoint& at, std::uint16_t port) {
    return fmt::format("binding to port {}/{}:{}", at.host.empty() ? "0.0.0.0" : "", listenAddress(at), port);
}

} // namespace

void ReadinessLog::event(const trace::Event& event) {
    log_.event(event);
    const auto* const message = event.as<trace::Log>();
    if (loggedPorts_ || message == nullptr) return;

    const std::string text = message->text.english();
    if (!text.starts_with(kAdminPortOpened)) return;
    const std::size_t start = kAdminPortOpened.size();
    adminPort_ = text.substr(start, text.find(' ', start) - start);
}

void ReadinessLog::update(const host::HostView& view) {
    if (view.clientPort == 0 && view.secureClientPort == 0) return;
    const auto info = [this](const std::string& line) { log_.say(trace::Severity::Info, line); };

    if (!loggedPorts_) {
        loggedPorts_ = true;
        if (!adminPort_.empty())
            info(fmt::format("Started AdminServer on address {}, port {} and command URL {}",
                             listenAddress(config_.admin.at), adminPort_, config_.admin.commandUrl));
        if (view.clientPort != 0) info(bindingLine(config_.client, view.clientPort));
        if (config_.secureClient) info(bindingLine(*config_.secureClient, view.secureClientPort));
    }

    if (view.serving && !loggedServing_) {
        loggedServing_ = true;
        info(fmt::format("PrepRequestProcessor (sid:{}) started, reconfigEnabled={}",
                         config_.standalone() ? 0 : config_.self.value_or(0), config_.reconfigEnabled));
    }
}

} // namespace zk::viv
