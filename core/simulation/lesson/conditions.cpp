#include "lesson/conditions.h"

#include <algorithm>
#include <array>

namespace zk::lesson {

using ensemble::ElectionScene;
using ensemble::Phase;
using ensemble::SceneServer;
using trace::ServerState;
using Topic = Condition::Topic;

namespace {

struct ConditionRow {
    Form form;
    bool (*holds)(const Placeholders& given, const Situation& now);
    Topic topic = Topic::Servers;
};

bool isTrueOfAll(const std::vector<Sid>& sids, const ElectionScene& scene, const auto& what) {
    return std::ranges::all_of(sids, [&](Sid sid) { return what(scene.servers.at(sid)); });
}

// Returns the candidate that a majority votes for, or 0.
Sid majorityFor(const ElectionScene& scene) {
    const auto [leader, voters] = scene.frontRunner();
    return static_cast<int>(voters.size()) >= scene.needed() ? leader : 0;
}

// Returns true if the text has the word between spaces, brackets, commas or quotation marks. So "1" is in
// neither "10" nor "-1", and "/a" is not in "/a/b". A name also matches the end of a path.
bool containsWholeWord(std::string_view text, std::string_view word) {
    const auto separates = [text](std::size_t at) {
        return at >= text.size() ||
               std::string_view(" \t\r\n[]{},\"").find(text[at]) != std::string_view::npos;
    };
    for (std::size_t at = text.find(word); at != std::string_view::npos; at = text.find(word, at + 1)) {
        const std::size_t end = at + word.size();
        const bool starts = at == 0 || separates(at - 1) || separates(at) || text[at - 1] == '/';
        const bool ends = separates(end) || separates(end - 1) || (text[end] == ':' && separates(end + 1));
        if (starts && ends) return true;
    }
    return false;
}

// Joins each "name = value" into one word, so that the value of another field cannot match.
std::vector<std::string> withFieldsJoined(const std::vector<std::string>& words) {
    std::vector<std::string> joined;
    for (const std::string& word : words) {
        const bool continues = !joined.empty() && (word == "=" || joined.back().ends_with(" ="));
        if (continues)
            joined.back() += " " + word;
        else
            joined.push_back(word);
    }
    return joined;
}

bool isTold(const Placeholders& given, const Situation& now) {
    const std::vector<std::string> words = withFieldsJoined(given.words);
    const auto matches = [&](const TranscriptLine& line) {
        return !line.typed && line.client == given.client &&
               std::ranges::all_of(
                   words, [&](const std::string& word) { return containsWholeWord(line.text, word); });
    };
    return std::ranges::any_of(now.transcript, matches) || std::ranges::any_of(now.earlyTranscript, matches);
}

bool isToldNothing(const Placeholders& given, const Situation& now) {
    return std::ranges::none_of(now.transcript, [&](const TranscriptLine& line) {
        return !line.typed && line.client == given.client;
    });
}

// Returns true if each of the first servers has sent, or received, the message. If the line has a second list
// of servers, each of those must have been at the other end.
template <bool Received>
bool hasExchanged(const Placeholders& given, const Situation& now) {
    const auto exchanged = [&](Sid sid, std::optional<Sid> peer) {
        return std::ranges::any_of(now.messages, [&](const Message& each) {
            const Sid own = Received ? each.to : each.from, other = Received ? each.from : each.to;
            return each.name == given.message && each.received == Received && own == sid &&
                   other == peer.value_or(other);
        });
    };
    return std::ranges::all_of(given.servers[0], [&](Sid sid) {
        if (given.servers.size() == 1) return exchanged(sid, std::nullopt);
        return std::ranges::all_of(given.servers[1],
                                   [&](Sid peer) { return peer == sid || exchanged(sid, peer); });
    });
}

// Returns the latest entry for the path in the server's log, or null.
const ensemble::LogEntry* latestEntry(const SceneServer& server, const std::string& path) {
    const auto& entries = server.log.entries;
    const auto found = std::find_if(entries.rbegin(), entries.rend(),
                                    [&](const ensemble::LogEntry& each) { return each.path == path; });
    return found == entries.rend() ? nullptr : &*found;
}

template <bool Logged>
bool hasLogged(const Placeholders& given, const Situation& now) {
    return isTrueOfAll(given.servers[0], now.scene, [&](const SceneServer& one) {
        return (latestEntry(one, given.path) != nullptr) == Logged;
    });
}

bool hasCommitted(const Placeholders& given, const Situation& now) {
    return isTrueOfAll(given.servers[0], now.scene, [&](const SceneServer& one) {
        const ensemble::LogEntry* const entry = latestEntry(one, given.path);
        return entry != nullptr && entry->committed;
    });
}

constexpr std::array kConditions{
    ConditionRow{{"SERVERS is/are STATE", "1 and 2 are LOOKING", "All of these servers are in this state."},
                 [](const Placeholders& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene,
                                        [&](const SceneServer& one) { return one.state == given.state; });
                 }},
    ConditionRow{{"nobody is STATE", "nobody is LEADING", "No server is in this state."},
                 [](const Placeholders& given, const Situation& now) {
                     return std::ranges::none_of(now.scene.servers, [&](const auto& each) {
                         return each.second.state == given.state;
                     });
                 }},
    ConditionRow{{"SERVERS vote/votes for SERVER", "1 and 2 vote for 3",
                  "These servers currently vote for this candidate."},
                 [](const Placeholders& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene, [&](const SceneServer& one) {
                         return one.vote && one.vote->leader == given.servers[1][0];
                     });
                 },
                 Topic::Votes},
    ConditionRow{{"SERVER has a majority", "3 has a majority",
                  "A majority of the voting servers vote for this candidate."},
                 [](const Placeholders& given, const Situation& now) {
                     return majorityFor(now.scene) == given.servers[0][0];
                 },
                 Topic::Votes},
    ConditionRow{
        {"nobody has a majority", "nobody has a majority", "No candidate has a majority of the votes."},
        [](const Placeholders&, const Situation& now) { return majorityFor(now.scene) == 0; },
        Topic::Votes},
    ConditionRow{{"SERVERS serve/serves", "all serve", "These servers are serving clients."},
                 [](const Placeholders& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene, [](const SceneServer& one) {
                         return one.phase == Phase::Broadcast && one.isUp();
                     });
                 }},
    ConditionRow{
        {"epoch is NUMBER", "epoch is 2", "The leader has this epoch, and a majority has accepted it."},
        [](const Placeholders& given, const Situation& now) {
            return std::ranges::any_of(now.scene.servers, [&](const auto& each) {
                const SceneServer& one = each.second;
                return one.state == ServerState::Leading && one.epoch == given.number &&
                       one.phase >= Phase::Synchronisation;
            });
        }},
    ConditionRow{{"SERVERS is/are in round NUMBER", "1 is in round 2",
                  "These servers are voting in this election round (logical clock)."},
                 [](const Placeholders& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene, [&](const SceneServer& one) {
                         return one.vote && one.vote->round == given.number;
                     });
                 },
                 Topic::Votes},
    ConditionRow{{"SERVERS have/has the same log", "all have the same log",
                  "The logs of these servers end with the same zxid."},
                 [](const Placeholders& given, const Situation& now) {
                     const auto first = now.scene.servers.at(given.servers[0][0]).zxid;
                     return isTrueOfAll(given.servers[0], now.scene,
                                        [&](const SceneServer& one) { return one.zxid == first; });
                 },
                 Topic::Zxids},
    ConditionRow{{"SERVER is ahead of SERVERS", "5 is ahead of 1 and 2",
                  "The first server has a higher last zxid than each of the other listed servers."},
                 [](const Placeholders& given, const Situation& now) {
                     const auto ahead = now.scene.servers.at(given.servers[0][0]).zxid;
                     return isTrueOfAll(given.servers[1], now.scene,
                                        [&](const SceneServer& one) { return one.zxid < ahead; });
                 },
                 Topic::Zxids},
    ConditionRow{{"SERVERS have/has logged PATH", "5 has logged /half",
                  "The log of each of these servers has a transaction for this path."},
                 hasLogged<true>,
                 Topic::Log},
    ConditionRow{{"SERVERS have/has not logged PATH", "1 and 2 have not logged /half",
                  "None of these servers has a transaction for this path in its log."},
                 hasLogged<false>,
                 Topic::Log},
    ConditionRow{{"SERVERS have/has committed PATH", "all have committed /app",
                  "Each of these servers has committed the latest transaction for this path in its log."},
                 hasCommitted,
                 Topic::Log},
    ConditionRow{{"SERVERS have/has sent MESSAGE", "2 has sent TRUNC",
                  "Each of these servers has sent this message during the step."},
                 hasExchanged<false>,
                 Topic::Message},
    ConditionRow{{"SERVERS have/has sent MESSAGE to SERVERS", "3 has sent COMMIT to 1 and 2",
                  "Each of the first servers has sent this message to each of the others during the step."},
                 hasExchanged<false>,
                 Topic::Message},
    ConditionRow{{"SERVERS have/has received MESSAGE", "1 has received UPTODATE",
                  "Each of these servers has received this message during the step."},
                 hasExchanged<true>,
                 Topic::Message},
    ConditionRow{
        {"SERVERS have/has received MESSAGE from SERVERS", "3 has received ACK from 1",
         "Each of the first servers has received this message from each of the others during the step."},
        hasExchanged<true>,
        Topic::Message},
    ConditionRow{{"CLIENT receives nothing", "A receives nothing",
                  "The client has received no output since the step started."},
                 isToldNothing,
                 Topic::Client},
    ConditionRow{{"CLIENT receives WORDS", "B receives NodeDataChanged /config",
                  "Since the step started, the client has received a response or watch event that contains "
                  "all of these words."},
                 isTold,
                 Topic::Client},
    ConditionRow{{"CLIENT is told nothing", "A is told nothing", "The same as `receives nothing`."},
                 isToldNothing,
                 Topic::Client},
    ConditionRow{
        {"CLIENT is told WORDS", "B is told Created", "The same as `receives`."}, isTold, Topic::Client},
    ConditionRow{{"TIME has/have passed", "3 s have passed",
                  "The given time has passed since the step's last action finished."},
                 [](const Placeholders& given, const Situation& now) { return now.passed >= given.time; },
                 Topic::Time},
};

// Returns nothing if the line has none of the forms.
std::optional<Result<Condition>> matchCondition(const std::string& line, const ServerCounts& seats) {
    Sentence wrong;
    for (const ConditionRow& row : kConditions) {
        if (const auto given = match(row.form.form, line, seats, wrong)) {
            const auto holds = [values = *given, test = row.holds](const Situation& now) {
                return test(values, now);
            };
            return Result<Condition>(Condition{line, given->client, holds, row.topic, given->message});
        }
        if (wrong) return Result<Condition>(Error{Errc::Malformed, wrong});
    }
    return std::nullopt;
}

} // namespace

std::span<const Form> conditionForms() {
    static constexpr auto kForms = [] {
        std::array<Form, kConditions.size()> forms;
        std::ranges::transform(kConditions, forms.begin(), &ConditionRow::form);
        return forms;
    }();
    return kForms;
}

Result<Condition> parseCondition(const std::string& line, const ServerCounts& seats) {
    if (auto condition = matchCondition(line, seats)) return std::move(*condition);
    const Sentence cause = explainMismatch(line, conditionForms(), [&](const std::string& corrected) {
        const auto condition = matchCondition(corrected, seats);
        return condition && *condition;
    });
    if (cause) return Error{Errc::Malformed, cause};
    return Error{
        Errc::Malformed,
        Core::tr(
            "Unknown condition. Examples of valid conditions are “3 is LEADING” and “1 and 2 vote for 3”.")};
}

bool followsProtocol(const std::vector<Condition>& all) {
    return std::ranges::any_of(
        all, [](const Condition& each) { return each.topic == Topic::Message || each.topic == Topic::Log; });
}

std::string unmet(const std::vector<Condition>& all, const Situation& now) {
    std::string lines;
    for (const Condition& each : all)
        if (!each.holds(now)) lines += (lines.empty() ? "" : ", ") + each.line;
    return lines;
}

} // namespace zk::lesson
