#include "lesson/reader.h"

#include "base/characters.h"
#include "base/join.h"
#include "base/parse.h"
#include "base/text_file.h"
#include "lesson/exercise.h"
#include "lesson/fields.h"
#include "lesson/views.h"
#include "yaml/yaml_errors.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <variant>

namespace zk::lesson {

namespace {

constexpr int kMostVoters = 9, kMostObservers = 3; // The most that the classroom has room for.
constexpr std::int64_t kLargestSeed = 1'000'000'000;
constexpr int kSlowest = 1000;
constexpr std::size_t kMostGoals = 6;
constexpr std::size_t kMostFaults = 100; // Explaining an error takes time, so reading stops after these.
// The widths that fit below the diagram at 1280x720. A Chinese character has the width 2.
constexpr std::size_t kCaptionWidth = 250, kAskWidth = 96, kWhyWidth = 180, kAnswersWidth = 110;
constexpr std::string_view kElections[] = {"fast", "older"};
// These names are in the order of View and of Part.
constexpr std::string_view kViewNames[] = {"votes", "logs", "timeline", "clients", "overview"};
constexpr std::string_view kPartNames[] = {"clients", "values",     "states",   "zxids",
                                           "epochs",  "heartbeats", "sessions", "versions"};

// Returns true if the item of a list in brackets cannot be a line of its own, so that a comma probably cut it
// from its neighbour: "2 and 3", or a few ordinary words.
bool isFragment(const std::string& item, bool isFirst) {
    if (item.find_first_not_of("0123456789 and") == std::string::npos) return true;
    return !isFirst && item.find_first_not_of("abcdefghijklmnopqrstuvwxyz ") == std::string::npos &&
           item.find("all") == std::string::npos && !item.starts_with("no");
}

std::string letterOf(std::size_t index) {
    return std::string(1, static_cast<char>('A' + index));
}

// Returns the line unchanged if it is a valid action or a wait.
Result<std::string> parseTurnLine(const std::string& line, const ServerCounts& seats) {
    if (line == kWait) return line;
    if (const auto action = parseAction(line, seats); !action) return action.error();
    return line;
}

// Works like parseTurnLine(), and also accepts a kind of action.
Result<std::string> parseAllowedEntry(const std::string& line, const ServerCounts& seats) {
    if (std::ranges::count(actionKinds(), line) > 0) return line;
    return parseTurnLine(line, seats);
}

class LessonReader : private FieldReader {
  public:
    Read read(YamlNode root) {
        if (root.isNull())
            return {{}, {{0, Core::tr("The file is empty. A lesson needs the keys “title” and “steps”.")}}};

        const Fields keys = fields(root, Section::Lesson);
        lesson_.title = requiredText(keys, "title");
        lesson_.about = text(keys["about"]);
        lesson_.group = text(keys["group"]);
        lesson_.seats.servers = static_cast<int>(number(keys, "servers", 1, kMostVoters, 3));
        lesson_.seats.observers = static_cast<int>(number(keys, "observers", 0, kMostObservers, 0));
        lesson_.seed = static_cast<std::uint64_t>(number(keys, "seed", 1, kLargestSeed, 1));
        lesson_.olderElection = choice(keys, "election", kElections).value_or(0) == 1;

        std::optional<Fields> exerciseKeys;
        for (const YamlNode each : keys["steps"].items()) {
            if (faults.size() > kMostFaults) break;
            if (std::exchange(exerciseKeys, std::nullopt))
                fail(each, Core::tr("A step with “goals” must be the last one. Move this step before it, or "
                                    "to another file."));
            const Fields stepKeys = fields(each, Section::Step);
            if (stepKeys.values.contains("goals"))
                exerciseKeys = stepKeys;
            else
                lesson_.steps.push_back(step(stepKeys));
        }
        if (keys["steps"].items().empty() && root.isMapping())
            fail(keys.values.contains("steps") ? keys["steps"] : root,
                 Core::tr("The lesson has no steps. Add at least one step under “steps”."));

        chooseViews(lesson_, views_);
        markPreciseSteps();
        if (exerciseKeys) readExercise(*exerciseKeys);
        lesson_.atEnd = conditions(keys["end"]);
        return {std::move(lesson_), std::move(faults), std::move(warnings)};
    }

  private:
    // Parses one line or a list of lines, and passes each valid one to `take` with its node.
    template <class T>
    void lines(YamlNode node, Result<T> (*parse)(const std::string&, const ServerCounts&), const auto& take) {
        bool isFirst = true;
        for (const YamlNode each : node.items()) {
            if (faults.size() > kMostFaults) return;
            const bool first = std::exchange(isFirst, false);

            std::string line = each.scalar();
            const auto pairs = each.pairs();
            // YAML reads "A: ls /" as a mapping, so such a pair is joined again.
            if (pairs.size() == 1) line = pairs[0].first.scalar() + ": " + pairs[0].second.scalar();
            if (line.empty()) {
                fail(pairs.size() > 1 ? pairs[1].first : each,
                     Core::tr("Expected one action or condition. In a list, start each line with “- ”."));
                continue;
            }

            auto parsed = parse(line, lesson_.seats);
            if (parsed) {
                take(std::move(*parsed), each);
                continue;
            }

            Sentence cause = parsed.error().sentence();
            if (node.isList() && node.isFlow() && each.isPlain() && isFragment(line, first))
                cause =
                    Core::tr("A comma separates the items of a list. Put an item that contains a comma in "
                             "quotation marks.");
            else if (each.isPlain() && each.spansLines())
                cause = Core::tr(
                    "%1 %2", cause,
                    Core::tr("The next line was read as part of this one. In a list, start each line "
                             "with “- ” and align the dashes."));
            fail(each, Core::tr("“%1”: %2", line, cause));

            // Conditions on a client whose action is invalid must not cause further errors.
            if (const std::size_t end = std::min(line.find_first_of(":@"), line.find("："));
                end != std::string::npos)
                clients_.insert(line.substr(0, end));
        }
    }

    std::vector<Action> actions(YamlNode node) {
        std::vector<Action> all;
        lines<Action>(node, parseAction, [&](Action action, YamlNode where) {
            checkClientOf(action, where);
            all.push_back(std::move(action));
        });
        return all;
    }
    void checkClientOf(const Action& action, YamlNode where) {
        if (const auto* const one = std::get_if<Action::ByClient>(&action.what))
            registerClient(*one, action.line, where);
        if (const auto* const one = std::get_if<Action::OnClient>(&action.what))
            requireClient(one->client, action.line, where);
    }
    // A client's server is chosen when the client connects, and cannot change until it quits.
    void registerClient(const Action::ByClient& action, const std::string& line, YamlNode where) {
        clients_.insert(action.client);
        if (action.command.spec->verb == shell::Verb::Quit) {
            connected_.erase(action.client);
            return;
        }
        const auto [before, isNew] = connected_.try_emplace(action.client, action.at);
        if (!isNew && action.at && action.at != before->second)
            fail(where, Core::tr("“%1”: Client %2 is already connected. To use server %3, specify it in the "
                                 "client's first command.",
                                 line, action.client, *action.at));
    }
    void requireClient(const std::string& client, const std::string& line, YamlNode where) {
        if (!clients_.contains(client))
            fail(where, Core::tr("“%1”: Client %2 has not run any command yet. First add an action such as "
                                 "“%2: ls /”.",
                                 line, client));
    }

    std::vector<Condition> conditions(YamlNode node) {
        std::vector<Condition> all;
        lines<Condition>(node, parseCondition, [&](Condition condition, YamlNode where) {
            if (!condition.client.empty()) requireClient(condition.client, condition.line, where);

            // "A receives x，all serve" is one valid condition, which would never be met.
            constexpr std::string_view kComma = "，";
            const std::size_t comma = condition.line.rfind(kComma);
            if (comma != std::string::npos &&
                parseCondition(condition.line.substr(comma + kComma.size()), lesson_.seats))
                warn(
                    where,
                    Core::tr("“%1” is one condition, because “，” is a full-width character. To separate two "
                             "conditions, use “,”.",
                             condition.line));

            all.push_back(std::move(condition));
        });
        return all;
    }

    std::vector<std::string> messages(YamlNode node) {
        std::vector<std::string> all;
        for (const YamlNode each : node.items()) {
            if (faults.size() > kMostFaults) break;
            if (const auto name = parseMessageName(each.scalar()))
                all.emplace_back(*name);
            else
                failValue(each, name.error().sentence());
        }
        return all;
    }

    std::map<std::string, Text> labels(YamlNode node) {
        std::map<std::string, Text> all;
        if (!node.isNull() && !node.isMapping())
            failValue(
                node,
                Core::tr("The value of “labels” must give a text for each client, such as {A: holds the "
                         "lock}."));

        for (const auto& [key, value] : node.pairs()) {
            const std::string name = key.scalar();
            const bool isClientName = !name.empty() && name[0] >= 'A' && name[0] <= 'Z' &&
                                      name.find_first_of(" :") == std::string::npos &&
                                      name.find("：") == std::string::npos;
            if (!isClientName)
                failValue(
                    key,
                    Core::tr("“%1” is not a client's name. If it is part of a label, put the whole label "
                             "in quotation marks.",
                             name));
            else
                requireClient(name, "labels", key);

            if (!all.emplace(name, text(value)).second)
                fail(key, Core::tr("Duplicate key “%1”. Remove one of the two entries.", name));
        }
        return all;
    }

    std::vector<std::string> holders(YamlNode node) {
        std::vector<std::string> all;
        for (const YamlNode each : node.items()) {
            if (faults.size() > kMostFaults) break;
            if (!clients_.contains(all.emplace_back(each.scalar())) || all.back().empty())
                failValue(each, Core::tr("The value of “holders” must list clients that have already run a "
                                         "command, such as [A, B]."));
        }
        return all;
    }

    Drawing drawing(YamlNode node) {
        Drawing made{.parts = {}};
        for (const YamlNode each : node.items()) {
            if (faults.size() > kMostFaults) break;
            const auto* const name = std::ranges::find(kPartNames, each.scalar());
            const Sid sid = each.number().value_or(0);
            if (name != std::end(kPartNames))
                made.parts.insert(static_cast<Part>(name - std::begin(kPartNames)));
            else if (std::ranges::count(lesson_.seats.all(), sid) > 0)
                made.servers.insert(sid);
            else
                failValue(each, Core::tr("The value of “draw” must list server IDs or these parts: %1.",
                                         joinWith(std::span(kPartNames), ", ")));
        }
        return made;
    }

    void checkWidth(const Fields& keys, std::string_view key, const Text& shown, std::size_t most) {
        if (std::max(displayWidth(trimmed(shown.en)), displayWidth(trimmed(shown.zh))) > most)
            warn(keys[key],
                 Core::tr("The value of “%1” is too long for a projector, and will take space from the "
                          "diagram. Shorten it to %2 English or %3 Chinese characters.",
                          key, most, most / 2));
    }

    Step step(const Fields& keys) {
        for (const std::string_view key : {"setup", "hints", "allow", "fewest", "solution", "success"})
            if (keys.values.contains(key) && !keys.values.contains("goals"))
                fail(keys[key],
                     Core::tr("The key “%1” belongs to an exercise. Add “goals” to this step.", key));

        Step made;
        made.title = requiredText(keys, "title");
        made.text = text(keys["text"]);
        checkWidth(keys, "text", made.text, kCaptionWidth);

        made.actions = actions(keys["do"]);
        made.until = conditions(keys["until"]);
        if (const YamlNode within = keys["within"]; !within.isNull()) {
            const auto time = parseTime(within.scalar());
            if (!time)
                failValue(within,
                          Core::tr("The value of “within” must be a duration of at most one hour, such as "
                                   "200 ms, 5 s or 2 min."));
            made.within = time.value_or(made.within);
        }

        made.slower = static_cast<int>(number(keys, "slower", 1, kSlowest, made.slower));
        const auto view = choice(keys, "show", kViewNames);
        views_.push_back(view ? std::optional(static_cast<View>(*view)) : std::nullopt);
        if (views_.back() == View::Overview && lesson_.seats.all().size() > kMaxOverviewServers)
            fail(keys["show"], Core::tr("The overview has room for %1 servers. Choose another view, or use "
                                        "fewer servers.",
                                        kMaxOverviewServers));
        if (keys.values.contains("draw"))
            made.drawing = drawing(keys["draw"]);
        else if (!lesson_.steps.empty())
            made.drawing = lesson_.steps.back().drawing;

        made.messages = messages(keys["messages"]);
        made.labels = labels(keys["labels"]);
        if (keys.values.contains("holders")) made.holders = holders(keys["holders"]);
        if (const YamlNode asked = keys["question"]; !asked.isNull()) made.question = question(asked);
        return made;
    }

    // Returns the steps that prepare an exercise: its set-up, or else the steps that precede it.
    std::vector<Step> exerciseStart(const Fields& keys) {
        for (const std::string_view key :
             {"do", "until", "within", "slower", "messages", "labels", "holders", "question"})
            if (keys.values.contains(key))
                fail(keys[key], Core::tr("A step with “goals” cannot have “%1”. To prepare the servers, use "
                                         "“setup” or an earlier step.",
                                         key));

        Step opening = step(keys);
        const bool fitsOverview = lesson_.seats.all().size() <= kMaxOverviewServers;
        opening.view = views_.back().value_or(fitsOverview ? View::Overview : View::Votes);
        opening.turn = Turn{.line = {}, .length = kActionTime, .goals = {}};

        std::vector<Step> start = lesson_.steps;
        if (keys.values.contains("setup")) {
            start.clear();
            clients_.clear();
            connected_.clear();
            opening.actions = actions(keys["setup"]);
        }
        start.push_back(std::move(opening));
        return start;
    }

    std::vector<std::string> allowedActions(const Fields& keys) {
        if (!keys.values.contains("allow")) return actionKinds();

        std::vector<std::string> all;
        lines<std::string>(keys["allow"], parseAllowedEntry, [&](const std::string& line, YamlNode where) {
            if (const auto action = parseAction(line, lesson_.seats)) checkClientOf(*action, where);
            all.push_back(line);
        });
        return all;
    }

    Goal goal(YamlNode node) {
        const Fields keys = fields(node, Section::Goal);
        Goal made{requiredText(keys, "text"), conditions(keys["when"])};
        if (require(keys, "when") && keys["when"].items().empty())
            fail(keys["when"], Core::tr("The key “%1” has no value.", std::string("when")));
        if (std::ranges::count(made.when, Condition::Topic::Time, &Condition::topic) > 0)
            fail(keys["when"], Core::tr("A goal cannot depend on the time. Remove that condition."));
        return made;
    }

    void readExercise(const Fields& keys) {
        std::set<std::string> clientsOfSteps = clients_; // The lesson's `end` refers to these.
        Exercise& made = lesson_.exercise.emplace();
        made.line = keys.node.line();
        made.start = exerciseStart(keys);
        made.allowed = allowedActions(keys);

        const std::vector<YamlNode> goals = keys["goals"].items();
        if (goals.empty() || goals.size() > kMostGoals)
            fail(keys["goals"], Core::tr("An exercise must have between 1 and %1 goals.", kMostGoals));
        for (const YamlNode each : std::span(goals).first(std::min(goals.size(), kMostGoals)))
            made.goals.push_back(goal(each));

        for (const YamlNode each : keys["hints"].items())
            made.hints.push_back(text(each));
        made.success = text(keys["success"]);
        if (const auto fewest = number(keys, "fewest", 1, kMostTurns, 0); fewest > 0)
            made.fewest = static_cast<std::size_t>(fewest);

        Lesson attempt = beginAttempt(lesson_);
        lines<std::string>(keys["solution"], parseTurnLine, [&](const std::string& line, YamlNode where) {
            if (const auto added = addTurn(attempt, line); !added)
                fail(where, Core::tr("“%1”: %2", line, added.error()));
            made.solution.push_back(line);
        });

        if (lesson_.steps.empty())
            lesson_.steps = made.start;
        else
            clients_ = std::move(clientsOfSteps);
    }

    Question question(YamlNode node) {
        const Fields keys = fields(node, Section::Question);
        Question made;
        made.ask = requiredText(keys, "ask");
        made.why = requiredText(keys, "why");

        Text together;
        for (const YamlNode each : keys["answers"].items()) {
            made.answers.push_back(text(each));
            together.en += made.answers.back().en;
            together.zh += made.answers.back().zh;
        }

        checkWidth(keys, "ask", made.ask, kAskWidth);
        checkWidth(keys, "why", made.why, kWhyWidth);
        checkWidth(keys, "answers", together, kAnswersWidth);

        if (!require(keys, "answers")) return made;
        if (made.answers.size() < 2 || made.answers.size() > Question::kMostAnswers)
            failValue(made.answers.size() == 1 ? keys["answers"].items()[0] : keys["answers"],
                      Core::tr("A question must have between 2 and %1 answers.", Question::kMostAnswers));
        else if (require(keys, "right"))
            made.right = rightAnswer(keys["right"], made.answers);
        return made;
    }

    // Reads the position of the correct answer, which is a number or a letter, and returns its index.
    std::size_t rightAnswer(YamlNode node, const std::vector<Text>& answers) {
        const std::string value = node.scalar();
        const bool isLetter = value.size() == 1 && value[0] >= 'A' && value[0] <= 'Z';
        const std::int64_t position = isLetter ? value[0] - 'A' + 1 : node.number().value_or(0);

        const auto hasThatText = [&](const Text& each) {
            return !value.empty() && (each.en == value || each.zh == value);
        };
        const auto named =
            static_cast<std::size_t>(std::ranges::find_if(answers, hasThatText) - answers.begin());
        const auto otherForm = [&](std::size_t index) {
            return isLetter ? std::to_string(index + 1) : letterOf(index);
        };

        if (position < 1 || position > std::ssize(answers)) {
            if (named < answers.size())
                fail(node,
                     Core::tr("The value of “right” is the position of the correct answer, not its text. For "
                              "the answer “%1”, write “right: %2”.",
                              value, otherForm(named)));
            else
                failValue(
                    node,
                    Core::tr("The value of “right” must be a letter from A to %1, or a number from 1 to %2.",
                             letterOf(answers.size() - 1), answers.size()));
            return 0;
        }

        const auto index = static_cast<std::size_t>(position - 1);
        if (named < answers.size() && !hasThatText(answers[index]))
            warn(node,
                 Core::tr("“right: %1” is a position, so the correct answer is “%2”. To confirm this, write "
                          "“right: %3”. For the answer “%1”, write “right: %4”.",
                          value, answers[index].in(false), otherForm(index), otherForm(named)));
        return index;
    }

    // The step before one that follows the protocol must not run past the messages that the latter waits for.
    void markPreciseSteps() {
        bool nextFollows = false;
        for (auto each = lesson_.steps.rbegin(); each != lesson_.steps.rend(); ++each) {
            const bool follows = followsProtocol(each->until);
            each->precise = follows || nextFollows || each->view == View::Overview;
            if (!each->actions.empty() || !each->until.empty()) nextFollows = follows;
        }
    }

    Lesson lesson_;
    std::vector<std::optional<View>> views_; // The `show` key of each step.
    std::set<std::string> clients_;          // The clients that have run a command so far.
    // The connected clients, each with its fixed server, if any.
    std::map<std::string, std::optional<Sid>> connected_;
};

} // namespace

Read read(std::string_view text) {
    const std::string plain = decodeText(text);
    if (plain.size() > kMostBytes)
        return {{}, {{0, Core::tr("The lesson file is too large. The limit is %1 bytes.", kMostBytes)}}};

    const auto parsed = yaml::YamlTree::parse(plain);
    const auto* const syntaxError = std::get_if<Fault>(&parsed);
    if (syntaxError != nullptr && syntaxError->line == 0) return {{}, {*syntaxError}};

    Read made = syntaxError != nullptr ? Read{{}, {*syntaxError}}
                                       : LessonReader().read(std::get<yaml::YamlTree>(parsed).root());
    if (syntaxError == nullptr)
        std::ranges::move(std::get<yaml::YamlTree>(parsed).findTruncatedTexts(plain),
                          std::back_inserter(made.warnings));

    // A mistyped line changes the structure of the file, so the other errors are probably its effects.
    std::vector<Fault> mistyped = yaml::findMistypedLines(plain, allKeys(), syntaxError != nullptr);
    // The tree holds only the first document. A line that is indented less than the first line ends it.
    if (syntaxError == nullptr && mistyped.empty())
        if (auto later = yaml::findSyntaxError(plain)) mistyped.push_back(std::move(*later));
    if (made.faults.empty())
        made.warnings.insert(made.warnings.end(), mistyped.begin(), mistyped.end());
    else if (!mistyped.empty())
        made.faults = std::move(mistyped);

    std::ranges::stable_sort(made.faults, {}, &Fault::line);
    std::ranges::stable_sort(made.warnings, {}, &Fault::line);
    if (made.faults.size() > kMostFaults) {
        made.faults.resize(kMostFaults);
        made.faults.push_back(
            {0, Core::tr("The file has more errors. Only the first %1 are listed.", kMostFaults)});
    }
    return made;
}

Read readFile(const std::string& file) {
    const auto text = readTextFile(file, 2 * kMostBytes); // UTF-16 takes twice the space.
    if (!text) return {{}, {{0, text.error().sentence()}}};
    return read(*text);
}

} // namespace zk::lesson
