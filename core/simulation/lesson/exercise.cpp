#include "lesson/exercise.h"

#include "base/join.h"
#include "lesson/player.h"

#include <algorithm>
#include <sstream>
#include <utility>
#include <variant>

namespace zk::lesson {

namespace {

// A kind allows one server at a time, so that "crash 1 2 3" cannot count as a single action.
bool isAllowedAction(const Exercise& exercise, const Action& action) {
    if (allows(exercise, action.line)) return true;

    std::string kind, first, second;
    std::istringstream(action.line) >> kind >> first >> second;
    const bool isOnLinks = std::holds_alternative<Action::OnLinks>(action.what);
    const bool isOnServers = std::holds_alternative<Action::OnServers>(action.what);
    const bool takesOneServer = isOnServers || kind == "isolate" || kind == "reconnect";
    const bool namesOneServer = first != "all" && second.empty();
    return (isOnLinks || isOnServers) && allows(exercise, kind) && (!takesOneServer || namesOneServer);
}

bool changesScene(const Action& action, const ensemble::ElectionScene& scene) {
    if (const auto* const onLinks = std::get_if<Action::OnLinks>(&action.what))
        return std::ranges::any_of(onLinks->links, [&](const ensemble::Link& link) {
            return scene.isCut(link.from, link.to) != (onLinks->verb == ensemble::LinkVerb::Cut);
        });

    const auto* const onServers = std::get_if<Action::OnServers>(&action.what);
    if (onServers == nullptr) return true;
    const auto appliesTo = ensemble::findLabCommand(onServers->verb)->appliesTo;
    return std::ranges::any_of(onServers->servers, [&](Sid sid) {
        const auto server = scene.servers.find(sid);
        if (server == scene.servers.end()) return false;
        const trace::ServerState state = server->second.state;
        return appliesTo != nullptr ? appliesTo(state) : !ensemble::isRunning(state);
    });
}

// Returns the lines that an entry of Exercise::allowed offers.
std::vector<std::string> linesOfEntry(const std::string& entry, const ServerCounts& seats) {
    if (entry == "split") return {};
    if (entry == "heal") return {"heal all"};
    if (std::ranges::count(actionKinds(), entry) == 0) return {entry};

    std::vector<std::string> lines;
    for (const Sid sid : seats.all()) {
        const std::string line = entry + " " + std::to_string(sid);
        if (entry != "cut") {
            lines.push_back(line);
            continue;
        }
        for (const Sid other : seats.all())
            if (other > sid) lines.push_back(line + " " + std::to_string(other));
    }
    return lines;
}

} // namespace

std::vector<std::string> actionKinds() {
    std::vector<std::string> kinds;
    for (const ensemble::LabCommand& command : ensemble::labCommands())
        if (!command.keyword.empty()) kinds.emplace_back(command.keyword);
    kinds.insert(kinds.end(), {"cut", "split", "heal", "isolate", "reconnect"});
    return kinds;
}

bool allows(const Exercise& exercise, std::string_view entry) {
    return std::ranges::count(exercise.allowed, entry) > 0;
}

std::vector<Action> availableActions(const Lesson& lesson, const ensemble::ElectionScene& scene) {
    std::vector<Action> actions;
    for (const std::string& entry : lesson.exercise.value().allowed)
        for (const std::string& line : linesOfEntry(entry, lesson.seats))
            if (auto action = parseAction(line, lesson.seats); action && changesScene(*action, scene))
                actions.push_back(std::move(*action));
    return actions;
}

Lesson beginAttempt(Lesson lesson) {
    lesson.steps = lesson.exercise.value().start;
    lesson.atEnd.clear();
    return lesson;
}

Result<void> addTurn(Lesson& attempt, const std::string& line) {
    const Exercise& exercise = attempt.exercise.value();
    if (attempt.steps.size() - exercise.start.size() >= kMostTurns)
        return Error{Errc::Malformed,
                     Core::tr("An attempt is limited to %1 actions and waits. Start again.", kMostTurns)};

    Step step = exercise.start.back();
    step.actions.clear();
    step.turn = Turn{line, line == kWait ? kWaitTime : kActionTime, exercise.goals};
    if (line != kWait) {
        auto action = parseAction(line, attempt.seats);
        if (!action) return action.error();
        if (!isAllowedAction(exercise, *action))
            return Error{Errc::Malformed,
                         Core::tr("The exercise does not allow this action. It allows these, for one server "
                                  "at a time: %1.",
                                  joinWith(exercise.allowed, ", "))};
        step.actions.push_back(std::move(*action));
    }

    attempt.steps.push_back(std::move(step));
    return {};
}

std::vector<std::string> linesOf(const Lesson& attempt) {
    std::vector<std::string> lines;
    for (const Step& step : std::span(attempt.steps).subspan(attempt.exercise.value().start.size()))
        lines.push_back(step.turn.value().line);
    return lines;
}

std::size_t countActions(std::span<const std::string> lines) {
    return lines.size() - static_cast<std::size_t>(std::ranges::count(lines, kWait));
}

Result<Mark> mark(const Lesson& lesson, std::span<const std::string> lines, const OpenEnsemble& open) {
    Lesson attempt = beginAttempt(lesson);
    const std::size_t firstTurn = attempt.steps.size();
    for (const std::string& line : lines)
        if (const auto added = addTurn(attempt, line); !added)
            return Error{Errc::Malformed, Core::tr("“%1”: %2", line, added.error())};

    auto ensemble = open(lesson.simulation());
    if (!ensemble) return ensemble.error();
    Player player(lesson.seats, lesson.seed, std::move(*ensemble));
    for (const Step& step : std::span(attempt.steps).first(firstTurn))
        if (const Sentence problem = player.play(step).problem)
            return Error{Errc::Malformed, Core::tr("The set-up of the exercise failed. %1", problem)};

    Mark result;
    for (const Step& step : std::span(attempt.steps).subspan(firstTurn)) {
        const StepResult played = player.play(step);
        result.goalsMet = played.goalsMet;
        result.actions += step.actions.size();
        result.isSolved = played.goalsMet == lesson.exercise.value().goals.size();
        if (!result.refusal) result.refusal = played.problem;
        if (result.isSolved) break;
    }
    return result;
}

Result<void> checkSolution(const Lesson& lesson, const OpenEnsemble& open) {
    const Exercise& exercise = lesson.exercise.value();
    if (exercise.solution.empty())
        return Error{Errc::Malformed,
                     Core::tr("The exercise has no solution. List its actions under “solution”.")};

    const auto result = mark(lesson, exercise.solution, open);
    if (!result) return result.error();
    if (result->refusal) return Error{Errc::Malformed, Core::tr("The solution failed. %1", result->refusal)};
    if (!result->isSolved)
        return Error{Errc::Malformed,
                     Core::tr("The solution does not meet goal %1, “%2”. If the goal needs a timeout, add "
                              "“wait” to the solution.",
                              result->goalsMet + 1, exercise.goals[result->goalsMet].text.in(false))};
    if (exercise.fewest && result->actions != *exercise.fewest)
        return Error{Errc::Malformed,
                     Core::tr("The value of “fewest” is %1, but the solution needs %2. Change one of them.",
                              *exercise.fewest, result->actions)};
    return {};
}

Result<void> checkExercise(const Lesson& lesson, const OpenEnsemble& open) {
    const auto idle = mark(lesson, std::vector(kMostTurns, std::string(kWait)), open);
    if (!idle) return idle.error();
    if (idle->isSolved)
        return Error{Errc::Malformed,
                     Core::tr("All goals are met without any action. Change the goals or the set-up.")};
    return checkSolution(lesson, open);
}

} // namespace zk::lesson
