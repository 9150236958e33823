// Parses the actions of a lesson step. Each is one line: "start 1", "cut 1 3", "A: create -e /lock".
#pragma once

#include "ensemble/ensemble.h"
#include "lesson/phrase.h"
#include "shell/grammar.h"

#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

namespace zk::lesson {

struct Action {
    struct OnServers {
        ensemble::Verb verb = ensemble::Verb::Start;
        std::vector<Sid> servers;
        bool all = false; // The line says "all". "start all" skips servers that are already running.
    };
    struct OnLinks {
        ensemble::LinkVerb verb = ensemble::LinkVerb::Cut;
        std::vector<ensemble::Link> links;
    };
    // One of the lesson's clients runs a shell command.
    struct ByClient {
        std::string client;    // The name is empty for the unnamed client.
        std::optional<Sid> at; // If set, the client connects to this server only.
        std::string line;      // The shell command as written.
        shell::Command command;
        bool movable = false; // The client only starts at `at`, and may reconnect to any server.
    };
    // Pauses or resumes the process of a client.
    struct OnClient {
        std::string client;
        bool pauses = true;
    };
    using What = std::variant<OnServers, OnLinks, ByClient, OnClient>;
    std::string line; // The whole line as written.
    What what;
};

std::span<const Form> actionForms();
// Fails with Errc::Malformed and a description of the error if the line is not a valid action.
Result<Action> parseAction(const std::string& line, const ServerCounts& seats);

} // namespace zk::lesson
