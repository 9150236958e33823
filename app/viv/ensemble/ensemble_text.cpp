#include "viv/ensemble/ensemble_text.h"

#include "viv/ensemble/fault_text.h"

#include "base/address.h"
#include "config/config.h"
#include "ensemble/lab_settings.h"
#include "ensemble/project_record.h"
#include "shell/local_time.h"

#include <fmt/chrono.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace zk::viv {

namespace {

std::string shownValue(const std::string& key, const std::string& value) {
    return config::isSecret(key) ? "***" : value;
}

// A lab always listens on 127.0.0.1 too.
std::string listenText(const ensemble::EnsembleView& view) {
    const std::string address = ensemble::listenAddressOf(view);
    return address == "127.0.0.1" || isWildcard(address) ? address : address + " and 127.0.0.1";
}

boost::json::array remoteJson(const ensemble::EnsembleView& view) {
    const std::vector<std::string> all = ensemble::remoteConnectStrings(view);
    return boost::json::array(all.begin(), all.end());
}

} // namespace

std::string_view securityFeatures(bool tls, bool sasl) {
    return tls && sasl ? "TLS and SASL" : tls ? "TLS" : sasl ? "SASL" : "";
}

const std::string& titleOfLab(const ensemble::SavedLab& lab) {
    return lab.name.empty() ? lab.directory : lab.name;
}

std::string viewText(const ensemble::EnsembleView& view, Colours colours) {
    std::string text;
    for (const ensemble::ServerView& server : view.servers) {
        // Only a server that has started has read its data.
        const std::string progress = view.hostExited
                                         ? "epoch -  zxid -"
                                         : fmt::format("epoch {}  zxid {}", server.epoch, hex(server.zxid));
        text += fmt::format("server {}  {}  {}:{}  {}{}\n", server.sid,
                            colours.painted(fmt::format("{:<10}", trace::name(server.state))), server.host,
                            server.clientPort, progress,
                            !server.isMember  ? "  not a member"
                            : server.observer ? "  observer"
                                              : "");
        if (!server.problem.empty()) text += "          " + server.problem.english() + "\n";
        for (const auto [from, to] : view.cuts)
            if (to == server.sid)
                text += fmt::format("          messages from server {} are blocked (link cut)\n", from);
    }
    return text + faultsText(view, false);
}

boost::json::object viewJson(const ensemble::EnsembleView& view) {
    boost::json::array servers;
    for (const ensemble::ServerView& server : view.servers)
        servers.push_back(boost::json::object{{"sid", server.sid},
                                              {"state", trace::name(server.state)},
                                              {"serving", server.serving},
                                              {"observer", server.observer},
                                              {"host", server.host},
                                              {"clientPort", server.clientPort},
                                              {"quorumPort", server.quorumPort},
                                              {"electionPort", server.electionPort},
                                              {"epoch", server.epoch},
                                              {"zxid", hex(server.zxid)},
                                              {"directory", server.directory},
                                              {"problem", server.problem.english()}});
    return {{"directory", view.directory},
            {"connectString", view.connectString},
            {"servers", std::move(servers)},
            {"client", clientJson(view)},
            {"faults", activeFaultsJson(view)}};
}

std::string remoteLines(const ensemble::EnsembleView& view) {
    std::string text;
    for (const std::string& hosts : ensemble::remoteConnectStrings(view))
        text += "From containers and other machines: " + hosts + "\n";
    return text;
}

std::string connectLines(const ensemble::EnsembleView& view) {
    return remoteLines(view) + "Connect to " + view.connectString + "\n";
}

std::string setupText(const ensemble::EnsembleView& view) {
    std::string text = "# The client ports listen on " + listenText(view) + ".\n";
    if (view.setup.settings.empty()) text += "# All settings have their defaults.\n";
    for (const auto& [key, value] : view.setup.settings)
        text += key + "=" + config::escapeValue(shownValue(key, value)) + "\n";
    return text;
}

boost::json::object setupJson(const ensemble::EnsembleView& view) {
    boost::json::array settings;
    for (const auto& [key, value] : view.setup.settings)
        settings.push_back(boost::json::object{{"key", key}, {"value", shownValue(key, value)}});

    std::set<std::string> pending;
    for (const ensemble::ServerView& server : view.servers)
        pending.insert(server.pendingKeys.begin(), server.pendingKeys.end());
    return {{"listenAddress", ensemble::listenAddressOf(view)},
            {"settings", std::move(settings)},
            {"pendingKeys", boost::json::array(pending.begin(), pending.end())}};
}

std::string composeText(const ensemble::EnsembleView& view, std::string_view user) {
    return "# Compose file\n" + ensemble::clientSettings(view, user).compose + "\n\n";
}

std::string securityLine(const ensemble::EnsembleView& view) {
    const std::string_view features =
        securityFeatures(view.clientTls.has_value(), view.clientSasl.has_value());
    if (features.empty()) return {};
    return fmt::format("Clients must use {}. To print their settings, use viv ensemble client-settings.\n",
                       features);
}

std::string clientSettingsText(const ensemble::EnsembleView& view, std::string_view user) {
    const ensemble::LabClientSettings settings = ensemble::clientSettings(view, user);
    const std::string_view features =
        securityFeatures(view.clientTls.has_value(), view.clientSasl.has_value());
    std::string text;
    if (!features.empty())
        text =
            fmt::format("Clients must use {}. These settings are for the user \"{}\".\n\n", features, user);
    text += "# Shell\n" + settings.shell + "\n\n";
    if (!settings.java.empty()) text += "# Java (JVM options)\n" + settings.java + "\n\n";
    return text + "# Python (kazoo)\n" + settings.python + "\n\n";
}

boost::json::object clientJson(const ensemble::EnsembleView& view, std::string_view user) {
    const ensemble::LabUserFiles files = ensemble::userFiles(view, user);
    const ensemble::LabClientSettings settings = ensemble::clientSettings(view, user);
    return {{"connectString", view.connectString},
            {"tls", view.clientTls.has_value()},
            {"sasl", view.clientSasl.has_value()},
            {"user", view.credentialsDirectory.empty() ? std::string() : std::string(user)},
            {"trustStore", files.trustStore},
            {"keyStore", files.keyStore},
            {"jaasFile", files.jaas},
            {"passwordFile", files.password},
            {"shell", settings.shell},
            {"java", settings.java},
            {"python", settings.python},
            {"compose", settings.compose},
            {"remoteConnectStrings", remoteJson(view)}};
}

std::string labsText(const std::vector<ensemble::SavedLab>& labs) {
    std::size_t width = 0;
    for (const ensemble::SavedLab& lab : labs)
        width = std::max(width, titleOfLab(lab).size());
    std::string text;
    for (const ensemble::SavedLab& lab : labs) {
        text += fmt::format("{:<{}}  ", titleOfLab(lab), width);
        if (lab.name.empty() && lab.servers == 0)
            text += lab.problem.empty() ? "in memory" : "halted";
        else
            text += fmt::format("voting servers: {}; observers: {}; client ports: {}", lab.servers,
                                lab.observers, fmt::join(lab.clientPorts, ", "));
        if (lab.tls || lab.sasl) text += fmt::format("; requires {}", securityFeatures(lab.tls, lab.sasl));
        if (lab.process != 0) text += fmt::format("; in use by process {}", lab.process);
        if (const std::string project = ensemble::readProjectRecord(lab.directory).project; !project.empty())
            text += "; project: " + withoutControls(project);
        text += '\n';
        if (!lab.problem.empty()) text += fmt::format("{:<{}}  {}\n", "", width, lab.problem.english());
    }
    return text;
}

boost::json::array labsJson(const std::vector<ensemble::SavedLab>& labs) {
    boost::json::array all;
    for (const ensemble::SavedLab& lab : labs)
        all.push_back(boost::json::object{
            {"name", lab.name},
            {"directory", lab.directory},
            {"project", ensemble::readProjectRecord(lab.directory).project},
            {"servers", lab.servers},
            {"observers", lab.observers},
            {"clientPorts", boost::json::array(lab.clientPorts.begin(), lab.clientPorts.end())},
            {"tickTime", lab.tickTimeMs},
            {"tls", lab.tls},
            {"sasl", lab.sasl},
            {"dataBytes", lab.dataBytes},
            {"process", lab.process},
            {"problem", lab.problem.english()}});
    return all;
}

std::string eventLine(const trace::Event& event) {
    const bool warns = trace::severityOf(event) != trace::Severity::Info;
    if (!warns && !event.is<trace::StateChanged, trace::Serving>()) return {};
    const auto seconds = static_cast<std::time_t>(event.wall.ms / 1000);
    return fmt::format("{:%H:%M:%S}.{:03} server {}: {}\n", shell::localTime(seconds), event.wall.ms % 1000,
                       event.server, trace::sentence(event).english());
}

} // namespace zk::viv
