#include "lesson/conditions.h"

#include <algorithm>
#include <array>

namespace zk::lesson {

using ensemble::ElectionScene;
using ensemble::Phase;
using ensemble::SceneServer;
using trace::ServerState;

namespace {

struct ConditionRow {
    Form form;
    bool (*holds)(const Given& given, const Situation& now);
};

bool isTrueOfAll(const std::vector<Sid>& sids, const ElectionScene& scene, const auto& what) {
    return std::ranges::all_of(sids, [&](Sid sid) { return what(scene.servers.at(sid)); });
}

// Returns the candidate that a majority votes for, or 0.
Sid majorityFor(const ElectionScene& scene) {
    const auto [leader, voters] = scene.front();
    return static_cast<int>(voters.size()) >= scene.needed() ? leader : 0;
}

bool isTold(const Given& given, const Situation& now) {
    return std::ranges::any_of(now.said, [&](const Said& said) {
        return !said.typed && said.client == given.client &&
               std::ranges::all_of(given.words, [&](const std::string& word) {
                   return said.text.find(word) != std::string::npos;
               });
    });
}

constexpr std::array kConditions{
    ConditionRow{{"SERVERS is/are STATE", "1 and 2 are LOOKING", "All of these servers are in this state."},
                 [](const Given& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene,
                                        [&](const SceneServer& one) { return one.state == given.state; });
                 }},
    ConditionRow{{"nobody is STATE", "nobody is LEADING", "No server is in this state."},
                 [](const Given& given, const Situation& now) {
                     return std::ranges::none_of(now.scene.servers, [&](const auto& each) {
                         return each.second.state == given.state;
                     });
                 }},
    ConditionRow{{"SERVERS vote/votes for SERVER", "1 and 2 vote for 3",
                  "These servers currently vote for this candidate."},
                 [](const Given& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene, [&](const SceneServer& one) {
                         return one.vote && one.vote->leader == given.servers[1][0];
                     });
                 }},
    ConditionRow{{"SERVER has a majority", "3 has a majority",
                  "A majority of the voting servers vote for this candidate."},
                 [](const Given& given, const Situation& now) {
                     return majorityFor(now.scene) == given.servers[0][0];
                 }},
    ConditionRow{
        {"nobody has a majority", "nobody has a majority", "No candidate has a majority of the votes."},
        [](const Given&, const Situation& now) { return majorityFor(now.scene) == 0; }},
    ConditionRow{{"SERVERS serve/serves", "all serve", "These servers are serving clients."},
                 [](const Given& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene, [](const SceneServer& one) {
                         return one.phase == Phase::Broadcast && one.isUp();
                     });
                 }},
    ConditionRow{
        {"epoch is NUMBER", "epoch is 2", "The leader has this epoch, and a majority has accepted it."},
        [](const Given& given, const Situation& now) {
            return std::ranges::any_of(now.scene.servers, [&](const auto& each) {
                const SceneServer& one = each.second;
                return one.state == ServerState::Leading && one.epoch == given.number &&
                       one.phase >= Phase::Synchronisation;
            });
        }},
    ConditionRow{{"SERVERS is/are in round NUMBER", "1 is in round 2",
                  "These servers are voting in this election round (logical clock)."},
                 [](const Given& given, const Situation& now) {
                     return isTrueOfAll(given.servers[0], now.scene, [&](const SceneServer& one) {
                         return one.vote && one.vote->round == given.number;
                     });
                 }},
    ConditionRow{{"SERVERS have/has the same log", "all have the same log",
                  "The logs of these servers end with the same zxid."},
                 [](const Given& given, const Situation& now) {
                     const Zxid first = now.scene.servers.at(given.servers[0][0]).zxid;
                     return isTrueOfAll(given.servers[0], now.scene,
                                        [&](const SceneServer& one) { return one.zxid == first; });
                 }},
    ConditionRow{{"SERVER is ahead of SERVERS", "5 is ahead of 1 and 2",
                  "The first server has a higher last zxid than each of the other listed servers."},
                 [](const Given& given, const Situation& now) {
                     const Zxid ahead = now.scene.servers.at(given.servers[0][0]).zxid;
                     return isTrueOfAll(given.servers[1], now.scene,
                                        [&](const SceneServer& one) { return one.zxid < ahead; });
                 }},
    ConditionRow{{"CLIENT is told nothing", "A is told nothing",
                  "The client has received no output since the step started."},
                 [](const Given& given, const Situation& now) {
                     return std::ranges::none_of(now.said, [&](const Said& said) {
                         return !said.typed && said.client == given.client;
                     });
                 }},
    ConditionRow{{"CLIENT is told WORDS", "B is told NodeDataChanged /config",
                  "Since the step started, the client has received a response or watch event that contains "
                  "all of these words."},
                 isTold},
    ConditionRow{{"TIME has/have passed", "3 s have passed",
                  "The given time has passed since the step's last action finished."},
                 [](const Given& given, const Situation& now) { return now.passed >= given.time; }},
};

} // namespace

std::span<const Form> conditionForms() {
    static constexpr auto kForms = [] {
        std::array<Form, kConditions.size()> forms;
        std::ranges::transform(kConditions, forms.begin(), &ConditionRow::form);
        return forms;
    }();
    return kForms;
}

Result<Condition> parseCondition(const std::string& line, const Seats& seats) {
    Sentence wrong;
    for (const ConditionRow& row : kConditions) {
        if (const auto given = match(row.form.form, line, seats, wrong))
            return Condition{line, given->client, [given = *given, holds = row.holds](const Situation& now) {
                                 return holds(given, now);
                             }};
        if (wrong) return Error{Errc::Malformed, wrong};
    }
    return Error{
        Errc::Malformed,
        Core::tr(
            "Unknown condition. Examples of valid conditions are “3 is LEADING” and “1 and 2 vote for 3”.")};
}

std::string unmet(const std::vector<Condition>& all, const Situation& now) {
    std::string lines;
    for (const Condition& each : all)
        if (!each.holds(now)) lines += (lines.empty() ? "" : ", ") + each.line;
    return lines;
}

} // namespace zk::lesson
