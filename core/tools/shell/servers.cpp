#include "shell/servers.h"

#include "base/error_message.h"
#include "base/join.h"
#include "base/parse.h"
#include "health/command_risk.h"
#include "shell/task.h"

#include <algorithm>

namespace zk::shell {

namespace {

Outcome serverFailure(std::string_view error, const Sentence& message, bool json) {
    if (!json) return {kStatusFailed, {}, message.english() + "\n"};
    return {kStatusFailed, jsonLine({{"error", error}, {"message", message.english()}}), {}};
}

Result<void> parseServerCommand(const Command& command, health::Command& parsed) {
    parsed.name = command.arguments[0];
    const bool printable =
        std::ranges::all_of(parsed.name, [](char each) { return each > ' ' && each < 0x7f; });
    if (command.spec->verb == Verb::Word) {
        if (printable && parsed.name.size() == 4) return {};
        return makeError(
            Core::tr("\"%1\" is not a four-letter word. Use a word such as srvr or mntr.", parsed.name));
    }

    parsed.kind = health::Command::Kind::AdminServer;
    if (!printable || parsed.name.empty() || parsed.name.starts_with('/'))
        return makeError(
            Core::tr("\"%1\" is not a valid AdminServer command. Use a name such as monitor.", parsed.name));

    const auto transport = health::parseAdminTransport(command.text("scheme"), command.text("trust"));
    if (!transport) return transport.error();
    parsed.adminTransport = *transport;

    if (!command.has("p")) return {};
    const std::int64_t port = command.number("p", 0);
    if (port < 1 || port > 65535) return makeError(Core::tr("-p argument must be a port from 1 to 65535"));
    parsed.adminPort = static_cast<std::uint16_t>(port);
    return {};
}

Result<void> parseMember(const std::string& text, ServerRequest& request) {
    if (const auto id = parseInteger<Sid>(text)) {
        request.id = id;
        return {};
    }
    const auto connect = client::parseConnectString(text);
    if (!connect || connect->servers.size() != 1 || !connect->chroot.empty())
        return makeError(Core::tr("\"%1\" is not a valid member. Use a server ID or HOST:PORT.", text));
    request.address = connect->servers.front();
    return {};
}

void sendRequest(health::Monitor& monitor, const ServerRequest& request, const Finish& finish) {
    const auto replies = std::make_shared<std::vector<health::Reply>>();
    monitor.send(
        request.command, request.address,
        [replies, reword = request.reword](health::Reply reply) {
            if (reword) reply.problem = reword(reply.problem);
            replies->push_back(std::move(reply));
        },
        [request, replies, finish] { finish(repliesOutcome(request, std::move(*replies))); });
}

} // namespace

std::variant<Outcome, ServerRequest> serverRequest(const Command& command, bool json, bool readOnly) {
    ServerRequest request;
    request.json = json || command.has("json");
    auto parsed = parseServerCommand(command, request.command);
    if (parsed && command.arguments.size() > 1) parsed = parseMember(command.arguments[1], request);
    if (!parsed) return misunderstood({GrammarErrc::Usage, parsed.error().sentence()}, request.json);
    if (readOnly && health::riskOf(request.command) == health::CommandRisk::ChangesState)
        return serverFailure("NotReadOnly",
                             Core::tr("This connection is read-only, and %1 may change the server, so it was "
                                      "not sent.",
                                      request.command.name),
                             request.json);
    return request;
}

void askServers(health::Monitor& monitor, ServerRequest request, scheduling::Stopped stopped, Finish finish) {
    if (!request.id) return sendRequest(monitor, request, finish);

    struct Lookup {
        bool found = false;
        std::vector<std::string> others;
    };
    const auto lookup = std::make_shared<Lookup>();

    health::Command probe;
    probe.name = "srvr"; // Every server allows this word.
    monitor.send(
        probe, std::nullopt,
        [&monitor, request, stopped = std::move(stopped), finish, lookup](const health::Reply& reply) {
            if (reply.member.id != request.id) return lookup->others.push_back(memberLabel(reply.member));
            if (std::exchange(lookup->found, true)) return;
            if (scheduling::isStopped(stopped)) return finish(interrupted(request.json));

            ServerRequest addressed = request;
            addressed.address = reply.member.address;
            sendRequest(monitor, addressed, finish);
        },
        [request, finish, lookup] {
            if (lookup->found) return;
            std::ranges::sort(lookup->others);
            const std::string members = joinWith(lookup->others, ", ");
            finish(serverFailure(
                "NoMember",
                Core::tr("No member is known to have the ID %1. Use the address of a member: %2", *request.id,
                         members),
                request.json));
        });
}

} // namespace zk::shell
