#include "viv/ensemble/fault_text.h"

#include "ensemble/partition.h"

#include <boost/json/array.hpp>
#include <fmt/ranges.h>

namespace zk::viv {

using ensemble::FaultTarget;

namespace {

std::int64_t wholeMs(Duration duration) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

// Describes the faults of one session, server or link.
std::string statusText(const ensemble::Faults& faults, const std::string& subject = {}) {
    std::vector<std::string> parts;
    for (const ensemble::Fault& fault : faults) {
        if (!fault.type().hasDelay() || fault.delay > Duration::zero())
            parts.push_back(fmt::format(fmt::runtime(fault.type().status), fmt::arg("subject", subject),
                                        fmt::arg("ms", wholeMs(fault.delay))));
        if (fault.jitter > Duration::zero())
            parts.push_back(fmt::format("jitter {} ms", wholeMs(fault.jitter)));
    }
    return parts.empty() ? "none" : fmt::format("{}", fmt::join(parts, ", "));
}

// Has the fields of all kinds of session faults, whether or not they are active. The delays come first.
boost::json::object sessionFaultsJson(const ensemble::Faults& faults, SessionId session) {
    boost::json::object fields, switches;
    for (const ensemble::FaultType& type : ensemble::faultTypes()) {
        if (type.target != FaultTarget::Session) continue;
        const ensemble::Fault fault = faults.find(type.kind, session);
        if (type.hasDelay()) fields[type.jsonKey] = wholeMs(fault.delay);
        if (type.hasJitter()) fields["jitterMs"] = wholeMs(fault.jitter);
        if (type.setting == ensemble::FaultSetting::Switch) switches[type.jsonKey] = fault.isActive();
    }
    fields.insert(switches.begin(), switches.end());
    return fields;
}

boost::json::object serverFaultJson(const ensemble::Fault& fault) {
    boost::json::object fields{{"server", fault.subject}};
    if (fault.type().target == FaultTarget::Link) fields = {{"from", fault.subject}, {"to", fault.receiver}};
    if (fault.type().hasDelay()) fields["delayMs"] = wholeMs(fault.delay);
    return fields;
}

} // namespace

std::string sessionsText(const std::vector<ensemble::LabSession>& sessions, const ensemble::Faults& faults) {
    if (sessions.empty()) return "The lab has no sessions.\n";
    const auto row = [](const auto&... cells) {
        return fmt::format("{:<18}  {:<6}  {:<21}  {:>10}  {:>10}  {}\n", cells...);
    };
    std::string text = row("SESSION", "SERVER", "ADDRESS", "TIMEOUT", "EPHEMERALS", "FAULTS");
    for (const ensemble::LabSession& session : sessions)
        text += row(hex(session.id), session.server ? std::to_string(*session.server) : "-",
                    session.server ? session.address : "disconnected",
                    fmt::format("{} ms", wholeMs(session.timeout)), session.ephemerals,
                    statusText(faults.ofSession(session.id)) + (session.isConsole ? "  (console)" : ""));
    return text;
}

boost::json::object sessionsJson(const std::vector<ensemble::LabSession>& sessions,
                                 const ensemble::Faults& faults) {
    boost::json::array all;
    for (const ensemble::LabSession& session : sessions)
        all.push_back(boost::json::object{
            {"id", hex(session.id)},
            {"server", session.server ? boost::json::value(*session.server) : boost::json::value()},
            {"address", session.address},
            {"timeoutMs", wholeMs(session.timeout)},
            {"ephemerals", session.ephemerals},
            {"console", session.isConsole},
            {"faults", sessionFaultsJson(faults, session.id)}});
    boost::json::object result;
    result["sessions"] = std::move(all);
    return result;
}

std::string faultsText(const ensemble::EnsembleView& view, bool withLinks) {
    const ensemble::Faults& faults = view.faults;
    std::string text;
    for (const auto& [session, active] : faults.bySession())
        text += fmt::format("  session {}: {}\n", hex(session), statusText(active));

    for (const ensemble::Fault& fault : faults) {
        const FaultTarget target = fault.type().target;
        if (target == FaultTarget::Session) continue;
        const std::string subject =
            target == FaultTarget::Server
                ? fmt::format("server {}", fault.subject)
                : fmt::format("link from server {} to server {}", fault.subject, fault.receiver);
        text += "  " + statusText({fault}, subject) + "\n";
    }

    if (const auto partition = ensemble::findPartition(view.servers, view.cuts); partition.isActive()) {
        std::vector<std::string> sides;
        sides.reserve(partition.sides.size());
        for (const std::set<Sid>& side : partition.sides)
            sides.push_back(fmt::format("{}", fmt::join(side, ", ")));
        text += fmt::format("  partition: servers {}\n", fmt::join(sides, " | "));
    }

    for (const ensemble::Link& link : withLinks ? view.cuts : ensemble::Links())
        text += fmt::format("  link from server {} to server {}: cut\n", link.from, link.to);
    return text.empty() ? text : "Active faults (to end them, run viv ensemble clear-faults):\n" + text;
}

boost::json::object activeFaultsJson(const ensemble::EnsembleView& view) {
    const ensemble::Faults& faults = view.faults;
    boost::json::object lists;
    boost::json::array sessions, cut;
    for (const auto& [session, active] : faults.bySession())
        sessions.push_back(
            boost::json::object{{"id", hex(session)}, {"faults", sessionFaultsJson(active, session)}});
    lists["sessions"] = std::move(sessions);

    for (const ensemble::FaultType& type : ensemble::faultTypes()) {
        if (type.target == FaultTarget::Session) continue;
        boost::json::array& affected = lists[type.jsonKey].emplace_array();
        for (const ensemble::Fault& fault : faults)
            if (fault.kind == type.kind) affected.push_back(serverFaultJson(fault));
    }

    for (const ensemble::Link& link : view.cuts)
        cut.push_back(boost::json::object{{"from", link.from}, {"to", link.to}});
    lists["cutLinks"] = std::move(cut);

    boost::json::array& sides = lists["partition"].emplace_array();
    if (const auto partition = ensemble::findPartition(view.servers, view.cuts); partition.isActive())
        for (const std::set<Sid>& side : partition.sides)
            sides.emplace_back(boost::json::array(side.begin(), side.end()));
    return lists;
}

} // namespace zk::viv
