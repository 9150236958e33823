#include "lesson/actions.h"

#include "shell/words.h"

#include <algorithm>
#include <array>

namespace zk::lesson {

using ensemble::Link;
using ensemble::LinkVerb;

namespace {

struct ActionRow {
    Form form;
    Result<Action::What> (*make)(const Placeholders& given, const ServerCounts& seats);
};

// Returns an action on the links between the two sets of servers, in both directions.
Action::What onLinks(LinkVerb verb, const std::vector<Sid>& some, const std::vector<Sid>& others) {
    Action::OnLinks made{verb, {}};
    for (const Sid one : some)
        for (const Sid other : others)
            if (one != other) made.links.insert(made.links.end(), {{one, other}, {other, one}});
    return made;
}

std::vector<Sid> without(std::vector<Sid> all, const std::vector<Sid>& some) {
    std::erase_if(all, [&](Sid sid) { return std::ranges::find(some, sid) != some.end(); });
    return all;
}

Result<Action::What> byClient(const Placeholders& given, const std::string& line) {
    const auto words = shell::splitWords(line);
    if (!words) return words.error();
    auto command = shell::parseCommand(*words);
    if (!command) return command.error();

    using shell::Verb;
    const Verb verb = command->spec->verb;
    // Lessons are shared, so they must not be able to read or write the files of the person who opens them.
    if (verb == Verb::Diff || verb == Verb::Export || verb == Verb::Import || command->has("file"))
        return Error{Errc::Malformed,
                     Core::tr("The command “%1” can access local files, which is not allowed in a lesson.",
                              std::string(command->spec->name) + (command->has("file") ? " -file" : ""))};
    if (verb == Verb::Help || (verb >= Verb::Version && verb != Verb::Quit))
        return Error{Errc::Malformed,
                     Core::tr("The command “%1” is available only in the interactive shell, not in a lesson.",
                              command->spec->name)};

    return Action::What(Action::ByClient{given.client, given.at, line, std::move(*command), given.movable});
}

Result<Action::What> byNamedClient(const Placeholders& given, const ServerCounts&) {
    return byClient(given, given.line);
}

constexpr std::array kActions{
    ActionRow{
        {"VERB SERVERS", "start 1 2 3",
         "VERB is `start`, `stop`, `crash`, `restart`, `pause`, `resume`, `wipe` or `advance`. `wipe` "
         "erases the disk of a stopped server. `advance` appends a transaction to a stopped server's log, "
         "so that it is ahead of the other servers."},
        [](const Placeholders& given, const ServerCounts&) -> Result<Action::What> {
            return Action::What(Action::OnServers{given.verb, given.servers[0], given.all});
        }},
    ActionRow{{"cut SERVER SERVER", "cut 1 3", "Cuts the link between the two servers in both directions."},
              [](const Placeholders& given, const ServerCounts&) -> Result<Action::What> {
                  return onLinks(LinkVerb::Cut, given.servers[0], given.servers[1]);
              }},
    ActionRow{
        {"split SERVERS", "split 1 2", "Cuts all links between these servers and the rest of the ensemble."},
        [](const Placeholders& given, const ServerCounts& seats) -> Result<Action::What> {
            return onLinks(LinkVerb::Cut, given.servers[0], without(seats.all(), given.servers[0]));
        }},
    ActionRow{{"heal SERVERS", "heal all", "Restores the links among these servers."},
              [](const Placeholders& given, const ServerCounts&) -> Result<Action::What> {
                  return onLinks(LinkVerb::Heal, given.servers[0], given.servers[0]);
              }},
    ActionRow{{"isolate SERVERS", "isolate 3", "Cuts all links of each of these servers."},
              [](const Placeholders& given, const ServerCounts& seats) -> Result<Action::What> {
                  return onLinks(LinkVerb::Cut, given.servers[0], seats.all());
              }},
    ActionRow{{"reconnect SERVERS", "reconnect 3", "Restores all links of each of these servers."},
              [](const Placeholders& given, const ServerCounts& seats) -> Result<Action::What> {
                  return onLinks(LinkVerb::Heal, given.servers[0], seats.all());
              }},
    ActionRow{{"CLIENT: LINE", "A: create -e /lock",
               "Runs a shell command as the named client. The client connects on its first command, and `A: "
               "quit` closes its session."},
              byNamedClient},
    ActionRow{{"CLIENT@SERVER: LINE", "B@2: get -w /config",
               "Runs a shell command as a client that connects only to this server. With `B@2+`, the client "
               "starts there, and may move to another server."},
              byNamedClient},
    ActionRow{{"create LINE", "create /app hello",
               "Runs the shell's `create` command with these arguments, as an unnamed client."},
              [](const Placeholders& given, const ServerCounts&) {
                  return byClient(given, "create " + given.line);
              }},
    ActionRow{{"pause CLIENT", "pause A",
               "Freezes a client, which then sends no heartbeats. This does not work with `--live`."},
              [](const Placeholders& given, const ServerCounts&) -> Result<Action::What> {
                  return Action::What(Action::OnClient{given.client, true});
              }},
    ActionRow{{"resume CLIENT", "resume A", "Lets a paused client continue."},
              [](const Placeholders& given, const ServerCounts&) -> Result<Action::What> {
                  return Action::What(Action::OnClient{given.client, false});
              }},
};

// Returns nothing if the line has none of the forms.
std::optional<Result<Action::What>> matchAction(const std::string& line, const ServerCounts& seats) {
    Sentence wrong;
    for (const ActionRow& row : kActions) {
        if (const auto given = match(row.form.form, line, seats, wrong)) return row.make(*given, seats);
        if (wrong) return Result<Action::What>(Error{Errc::Malformed, wrong});
    }
    return std::nullopt;
}

} // namespace

std::span<const Form> actionForms() {
    static constexpr auto kForms = [] {
        std::array<Form, kActions.size()> forms;
        std::ranges::transform(kActions, forms.begin(), &ActionRow::form);
        return forms;
    }();
    return kForms;
}

Result<Action> parseAction(const std::string& line, const ServerCounts& seats) {
    if (auto what = matchAction(line, seats)) {
        if (!*what) return what->error();
        return Action{line, std::move(**what)};
    }
    const Sentence cause = explainMismatch(line, actionForms(), [&](const std::string& corrected) {
        const auto what = matchAction(corrected, seats);
        return what && *what;
    });
    if (cause) return Error{Errc::Malformed, cause};
    return Error{
        Errc::Malformed,
        Core::tr("Unknown action. Examples of valid actions are “start 1”, “cut 1 3” and “A: ls /”.")};
}

} // namespace zk::lesson
