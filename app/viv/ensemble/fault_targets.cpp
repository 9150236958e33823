#include "viv/ensemble/fault_targets.h"

#include "base/parse.h"
#include "base/session_id.h"
#include "net/clock.h"
#include "summary/sequence.h"
#include "tree/path.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <future>
#include <iostream>
#include <thread>

namespace zk::viv {

namespace {

constexpr std::chrono::seconds kRoleTimeout{5}; // An election may be in progress.

Error missingTarget(const Sentence& message) {
    return {make_error_code(boost::system::errc::invalid_argument), message};
}

std::string_view roleWord(ensemble::ServerState state) {
    switch (state) {
    case ensemble::ServerState::Leading:
    case ensemble::ServerState::Standalone: return "leader";
    case ensemble::ServerState::Following: return "follower";
    case ensemble::ServerState::Observing: return "observer";
    default: return {};
    }
}

// An isolated server keeps its role for a while, so only the latest epoch counts.
Result<Sid> awaitRole(const ensemble::Ensemble& lab, const std::string& role, const std::vector<Sid>& taken) {
    for (const Instant until = net::now() + kRoleTimeout; net::now() < until;
         std::this_thread::sleep_for(std::chrono::milliseconds(10))) {
        std::vector<ensemble::ServerView> servers = lab.view().servers;
        std::erase_if(servers, [&](const ensemble::ServerView& server) {
            return !server.serving || roleWord(server.state) != role ||
                   std::ranges::count(taken, server.sid) > 0;
        });
        if (!servers.empty()) return std::ranges::max_element(servers, {}, &ensemble::ServerView::epoch)->sid;
    }
    return missingTarget(Core::tr(
        "The lab has no active %1 to select. Specify a server ID, which viv ensemble status lists.", role));
}

// Returns the ephemeral sequential child of `path` with the lowest number, or else `path` itself.
std::string firstContender(const admin::NodeStatus& status, const std::string& path) {
    std::vector<std::string> children;
    for (const auto& [session, paths] : status.ephemeralsBySession)
        for (const std::string& each : paths)
            if (tree::parentOf(each) == path) children.emplace_back(tree::nameOf(each));

    const std::vector<summary::Sequenced> line = summary::inSequence(children);
    return line.empty() ? path : tree::join(path, line.front().name);
}

// A server's status lists the owners, whatever the znodes' ACLs are.
Result<SessionId> ephemeralOwner(ensemble::Ensemble& lab, const std::string& path) {
    const auto leader = awaitRole(lab, "leader", {});
    const auto response = std::make_shared<std::promise<std::optional<admin::NodeStatus>>>();
    if (leader) lab.status(*leader, [response](auto status) { response->set_value(std::move(status)); });
    const auto status = leader ? response->get_future().get() : std::nullopt;
    if (!status)
        return missingTarget(Core::tr(
            "Cannot find the owner of %1, because the lab has no active leader. Try again when it has one.",
            path));

    const std::string owned = firstContender(*status, path);
    if (owned != path) std::cerr << "The first in line is " << withoutControls(owned) << "\n";
    for (const auto& [session, paths] : status->ephemeralsBySession)
        if (paths.contains(owned)) return session;
    return missingTarget(Core::tr(
        "There is no ephemeral znode %1. Specify its full path, including any chroot and sequence number.",
        path));
}

} // namespace

std::optional<Sid> parseServerId(const std::string& word) {
    Sid sid = 0;
    return !word.empty() && CLI::detail::lexical_cast(word, sid) ? std::optional(sid) : std::nullopt;
}

std::string serverWordProblem(const std::string& word) {
    if (parseServerId(word) || word == "leader" || word == "follower" || word == "observer") return {};
    return "\"" + withoutControls(word) +
           "\" is not a valid server. Specify its ID, or leader, follower or observer.";
}

std::string sessionWordProblem(const std::string& word) {
    if (parseTypedSessionId(word) || word == "all" || word.starts_with('/')) return {};
    return "\"" + withoutControls(shortened(word, trace::kForeignLimit)) +
           "\" is not a valid session ID. Specify a hexadecimal or decimal ID, such as 0x1000a3f4c2b0001, "
           "the path of an ephemeral znode, or all.";
}

Result<std::vector<Sid>> resolveServers(const ensemble::Ensemble& lab,
                                        const std::vector<std::string>& words) {
    std::vector<Sid> servers;
    for (const std::string& word : words)
        servers.push_back(parseServerId(word).value_or(-1));

    for (std::size_t index = 0; index < words.size(); ++index) {
        if (parseServerId(words[index])) continue;
        const auto found = awaitRole(lab, words[index], servers);
        if (!found) return found.error();
        servers[index] = *found;
        std::cout << *found << "\n";
    }
    return servers;
}

Result<std::vector<SessionId>> resolveSessions(ensemble::Ensemble& lab, const std::string& word) {
    if (const auto id = parseTypedSessionId(word)) return std::vector{*id};
    if (word.starts_with('/')) {
        const auto owner = ephemeralOwner(lab, word);
        if (!owner) return owner.error();
        return std::vector{*owner};
    }

    const auto sessions = fetchSessions(lab);
    if (!sessions) return sessions.error();
    if (sessions->empty()) return missingTarget(Core::tr("The lab has no sessions. Connect a client first."));
    std::vector<SessionId> ids;
    std::ranges::transform(*sessions, std::back_inserter(ids), &ensemble::LabSession::id);
    return ids;
}

Result<std::vector<ensemble::LabSession>> fetchSessions(ensemble::Ensemble& lab) {
    const auto result = std::make_shared<std::promise<Result<std::vector<ensemble::LabSession>>>>();
    lab.faultInjector()->sessions([result](auto sessions) { result->set_value(std::move(sessions)); });
    return result->get_future().get();
}

} // namespace zk::viv
