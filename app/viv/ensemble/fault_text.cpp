#include "viv/ensemble/fault_text.h"

#include "base/characters.h"
#include "shell/local_time.h"

#include <boost/json/array.hpp>
#include <fmt/chrono.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace zk::viv {

namespace {

std::int64_t wholeMs(Duration duration) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

double fractionalMs(Duration duration) {
    return std::chrono::duration<double, std::milli>(duration).count();
}

std::string sessionFaultsText(const ensemble::SessionFaults& faults) {
    std::vector<std::string> parts;
    if (faults.stalled) parts.emplace_back("stalled");
    if (faults.latency > Duration::zero())
        parts.push_back(fmt::format("latency {} ms", wholeMs(faults.latency)));
    if (faults.jitter > Duration::zero())
        parts.push_back(fmt::format("jitter {} ms", wholeMs(faults.jitter)));
    if (faults.loseNextReply) parts.emplace_back("the response to the next write will be lost");
    return parts.empty() ? "none" : fmt::format("{}", fmt::join(parts, ", "));
}

boost::json::object sessionFaultsJson(const ensemble::SessionFaults& faults) {
    return {{"latencyMs", wholeMs(faults.latency)},
            {"jitterMs", wholeMs(faults.jitter)},
            {"stalled", faults.stalled},
            {"loseNextReply", faults.loseNextReply}};
}

// A client can send any bytes as a path, but JSON must be valid UTF-8.
std::string validUtf8Path(std::string path) {
    if (!isUtf8(path)) std::ranges::replace_if(path, [](char byte) { return (byte & 0x80) != 0; }, '?');
    return path;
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
                    sessionFaultsText(faults.ofSession(session.id)));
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
            {"faults", sessionFaultsJson(faults.ofSession(session.id))}});
    boost::json::object result;
    result["sessions"] = std::move(all);
    return result;
}

std::string faultsText(const ensemble::Faults& faults, const ensemble::Links& cuts) {
    std::string text;
    for (const auto& [session, active] : faults.sessions)
        text += fmt::format("  session {}: {}\n", hex(session), sessionFaultsText(active));
    for (const auto& [sid, delay] : faults.slowDisks)
        text += fmt::format("  disk of server {}: each sync takes {} ms longer\n", sid, wholeMs(delay));
    for (const auto& [link, delay] : faults.delayedLinks)
        text += fmt::format("  link from server {} to server {}: delayed by {} ms\n", link.from, link.to,
                            wholeMs(delay));
    for (const ensemble::Link& link : cuts)
        text += fmt::format("  link from server {} to server {}: cut\n", link.from, link.to);
    return text.empty() ? text : "Active faults (to end them, run viv ensemble clear-faults):\n" + text;
}

boost::json::object activeFaultsJson(const ensemble::Faults& faults, const ensemble::Links& cuts) {
    boost::json::array sessions, disks, delayed, cut;
    for (const auto& [session, active] : faults.sessions)
        sessions.push_back(boost::json::object{{"id", hex(session)}, {"faults", sessionFaultsJson(active)}});
    for (const auto& [sid, delay] : faults.slowDisks)
        disks.push_back(boost::json::object{{"server", sid}, {"delayMs", wholeMs(delay)}});
    for (const auto& [link, delay] : faults.delayedLinks)
        delayed.push_back(
            boost::json::object{{"from", link.from}, {"to", link.to}, {"delayMs", wholeMs(delay)}});
    for (const ensemble::Link& link : cuts)
        cut.push_back(boost::json::object{{"from", link.from}, {"to", link.to}});
    return {{"sessions", std::move(sessions)},
            {"slowDisks", std::move(disks)},
            {"delayedLinks", std::move(delayed)},
            {"cutLinks", std::move(cut)}};
}

std::string requestLine(const ensemble::TracedRequest& request) {
    const auto seconds = static_cast<std::time_t>(request.received.ms / 1000);
    return fmt::format("{:%H:%M:%S}.{:03}  server {}  {}{}{}  {}  {:.3f} ms  zxid {}{}\n",
                       shell::localTime(seconds), request.received.ms % 1000, request.server,
                       request.operation, request.path.empty() ? "" : " ", withoutControls(request.path),
                       request.result, fractionalMs(request.took), hex(request.zxid),
                       request.replyLost ? "  response lost" : "");
}

boost::json::object requestJson(const ensemble::TracedRequest& request, std::uint64_t skipped) {
    return {{"session", hex(request.session)},          {"server", request.server},
            {"receivedMs", request.received.ms},        {"operation", request.operation},
            {"path", validUtf8Path(request.path)},      {"result", request.result},
            {"durationMs", fractionalMs(request.took)}, {"zxid", hex(request.zxid)},
            {"replyLost", request.replyLost},           {"skipped", skipped}};
}

} // namespace zk::viv
