#include "lesson/acts.h"

#include "shell/words.h"

#include <algorithm>
#include <array>

namespace zk::lesson {

using ensemble::Link;
using ensemble::LinkVerb;

namespace {

struct ActRow {
    Form form;
    Result<Act::What> (*make)(const Given& given, const Seats& seats);
};

// Returns an action on the links between the two sets of servers, in both directions.
Act::What onLinks(LinkVerb verb, const std::vector<Sid>& some, const std::vector<Sid>& others) {
    Act::OnLinks made{verb, {}};
    for (const Sid one : some)
        for (const Sid other : others)
            if (one != other) made.links.insert(made.links.end(), {{one, other}, {other, one}});
    return made;
}

std::vector<Sid> without(std::vector<Sid> all, const std::vector<Sid>& some) {
    std::erase_if(all, [&](Sid sid) { return std::ranges::find(some, sid) != some.end(); });
    return all;
}

Result<Act::What> ofClient(const Given& given, const std::string& line) {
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
    return Act::What(Act::OfClient{given.client, given.at, line, std::move(*command)});
}

Result<Act::What> ofNamedClient(const Given& given, const Seats&) {
    return ofClient(given, given.line);
}

constexpr std::array kActs{
    ActRow{{"VERB SERVERS", "start 1 2 3",
            "VERB is `start`, `stop`, `crash`, `restart`, `pause`, `resume`, `wipe` or `advance`. `wipe` "
            "erases the disk of a stopped server. `advance` appends a transaction to a stopped server's log, "
            "so that it is ahead of the other servers."},
           [](const Given& given, const Seats&) -> Result<Act::What> {
               return Act::What(Act::OnServers{given.verb, given.servers[0], given.all});
           }},
    ActRow{{"cut SERVER SERVER", "cut 1 3", "Cuts the link between the two servers in both directions."},
           [](const Given& given, const Seats&) -> Result<Act::What> {
               return onLinks(LinkVerb::Cut, given.servers[0], given.servers[1]);
           }},
    ActRow{
        {"split SERVERS", "split 1 2", "Cuts all links between these servers and the rest of the ensemble."},
        [](const Given& given, const Seats& seats) -> Result<Act::What> {
            return onLinks(LinkVerb::Cut, given.servers[0], without(seats.all(), given.servers[0]));
        }},
    ActRow{{"heal SERVERS", "heal all", "Restores the links among these servers."},
           [](const Given& given, const Seats&) -> Result<Act::What> {
               return onLinks(LinkVerb::Heal, given.servers[0], given.servers[0]);
           }},
    ActRow{{"isolate SERVERS", "isolate 3", "Cuts all links of each of these servers."},
           [](const Given& given, const Seats& seats) -> Result<Act::What> {
               return onLinks(LinkVerb::Cut, given.servers[0], seats.all());
           }},
    ActRow{{"reconnect SERVERS", "reconnect 3", "Restores all links of each of these servers."},
           [](const Given& given, const Seats& seats) -> Result<Act::What> {
               return onLinks(LinkVerb::Heal, given.servers[0], seats.all());
           }},
    ActRow{{"CLIENT: LINE", "A: create -e /lock",
            "Runs a shell command as the named client. The client connects on its first command, and `A: "
            "quit` closes its session."},
           ofNamedClient},
    ActRow{{"CLIENT@SERVER: LINE", "B@2: get -w /config",
            "Runs a shell command as a client that connects only to this server."},
           ofNamedClient},
    ActRow{{"create LINE", "create /app hello",
            "Runs the shell's `create` command with these arguments, as an unnamed client."},
           [](const Given& given, const Seats&) { return ofClient(given, "create " + given.line); }},
};

// Returns nothing if the line has none of the forms.
std::optional<Result<Act::What>> matchAct(const std::string& line, const Seats& seats) {
    Sentence wrong;
    for (const ActRow& row : kActs) {
        if (const auto given = match(row.form.form, line, seats, wrong)) return row.make(*given, seats);
        if (wrong) return Result<Act::What>(Error{Errc::Malformed, wrong});
    }
    return std::nullopt;
}

} // namespace

std::span<const Form> actForms() {
    static constexpr auto kForms = [] {
        std::array<Form, kActs.size()> forms;
        std::ranges::transform(kActs, forms.begin(), &ActRow::form);
        return forms;
    }();
    return kForms;
}

Result<Act> parseAct(const std::string& line, const Seats& seats) {
    if (auto what = matchAct(line, seats)) {
        if (!*what) return what->error();
        return Act{line, std::move(**what)};
    }
    const Sentence cause = explainMismatch(line, actForms(), [&](const std::string& corrected) {
        const auto what = matchAct(corrected, seats);
        return what && *what;
    });
    if (cause) return Error{Errc::Malformed, cause};
    return Error{
        Errc::Malformed,
        Core::tr("Unknown action. Examples of valid actions are “start 1”, “cut 1 3” and “A: ls /”.")};
}

} // namespace zk::lesson
