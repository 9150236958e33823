#include "lesson/reader.h"

#include "base/text_file.h"
#include "lesson/yaml_tree.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <system_error>
#include <utility>
#include <variant>

namespace zk::lesson {

namespace {

constexpr int kMostVoters = 9, kMostObservers = 3; // The most that the classroom has room for.
constexpr std::int64_t kLargestSeed = 1'000'000'000;
constexpr int kSlowest = 1000;

class Reader {
  public:
    Read read(YamlNode root) {
        const auto at =
            fields(root, {"title", "about", "servers", "observers", "seed", "election", "steps", "end"});
        Lesson& lesson = made_.lesson;
        lesson.title = needed(root, at, "title");
        lesson.about = text(at("about"));
        lesson.seats.servers = static_cast<int>(number(at("servers"), 1, kMostVoters, 3));
        lesson.seats.observers = static_cast<int>(number(at("observers"), 0, kMostObservers, 0));
        lesson.seed = static_cast<std::uint64_t>(number(at("seed"), 1, kLargestSeed, 1));
        lesson.olderElection = isOlder(at("election"));
        for (const YamlNode each : at("steps").items())
            lesson.steps.push_back(step(each));
        if (lesson.steps.empty())
            say(root, Core::tr("The lesson has no steps. Add at least one step under “steps”."));
        lesson.atEnd = conditions(at("end"));
        std::ranges::stable_sort(made_.faults, {}, &Fault::line);
        return std::move(made_);
    }

  private:
    using Fields = std::function<YamlNode(std::string_view)>;

    void say(YamlNode where, Sentence what) { made_.faults.push_back({where.line(), std::move(what)}); }

    // Checks the keys of a mapping. Returns a lookup function, which gives a null node for a missing key.
    Fields fields(YamlNode node, const std::vector<std::string_view>& known) {
        std::map<std::string, YamlNode, std::less<>> found;
        std::string all;
        for (const std::string_view each : known)
            all.append(all.empty() ? "" : ", ").append(each);
        if (!node.isMapping()) say(node, Core::tr("Expected “key: value” pairs. Valid keys: %1.", all));
        for (const auto& [key, value] : node.pairs()) {
            const std::string name = key.scalar();
            if (std::ranges::find(known, name) == known.end())
                say(key, Core::tr("Unknown key “%1”. Valid keys: %2.", name, all));
            else if (!found.emplace(name, value).second)
                say(key, Core::tr("Duplicate key “%1”. Remove one of the two entries.", name));
        }
        return [found = std::move(found)](std::string_view name) {
            const auto value = found.find(name);
            return value == found.end() ? YamlNode() : value->second;
        };
    }

    // Reads either one text for both languages, or {en: ..., zh: ...}.
    Text text(YamlNode node) {
        if (node.isNull()) return {};
        if (node.isScalar()) return {node.scalar(), node.scalar()};
        const auto at = fields(node, {"en", "zh"});
        return {at("en").scalar(), at("zh").scalar()};
    }
    Text needed(YamlNode whose, const Fields& at, std::string_view name) {
        Text read = text(at(name));
        if (read.empty()) say(whose, Core::tr("The required key “%1” is missing.", name));
        return read;
    }

    std::int64_t number(YamlNode node, std::int64_t least, std::int64_t most, std::int64_t usual) {
        if (node.isNull()) return usual;
        const auto read = node.number();
        if (read && *read >= least && *read <= most) return *read;
        say(node, Core::tr("The value must be an integer from %1 to %2.", least, most));
        return usual;
    }

    bool isOlder(YamlNode election) {
        const std::string name = election.scalar();
        if (!election.isNull() && name != "fast" && name != "older")
            say(election, Core::tr("The value of “election” must be “fast” or “older”."));
        return name == "older";
    }

    // Parses one line or a list of lines. YAML reads "A: ls /" as a mapping, so such a pair is joined again.
    template <class T>
    std::vector<T> lines(YamlNode node, Result<T> (*parse)(const std::string&, const Seats&)) {
        std::vector<T> all;
        for (const YamlNode each : node.items()) {
            std::string line = each.scalar();
            const auto pairs = each.pairs();
            if (pairs.size() == 1) line = pairs[0].first.scalar() + ": " + pairs[0].second.scalar();
            auto parsed = parse(line, made_.lesson.seats);
            if (parsed)
                all.push_back(std::move(*parsed));
            else
                say(each, Core::tr("“%1”: %2", line, parsed.error()));
        }
        return all;
    }
    std::vector<Act> acts(YamlNode node) {
        std::vector<Act> all = lines<Act>(node, parseAct);
        for (const Act& act : all)
            if (const auto* const one = std::get_if<Act::OfClient>(&act.what)) meet(*one, act.line, node);
        return all;
    }
    // A client's server is chosen when the client connects, and cannot change until it quits.
    void meet(const Act::OfClient& act, const std::string& line, YamlNode where) {
        clients_.insert(act.client);
        if (act.command.spec->verb == shell::Verb::Quit) {
            connected_.erase(act.client);
            return;
        }
        const auto [before, isNew] = connected_.try_emplace(act.client, act.at);
        if (!isNew && act.at && act.at != before->second)
            say(where, Core::tr("“%1”: Client %2 is already connected. To use server %3, specify it in the "
                                "client's first command.",
                                line, act.client, *act.at));
    }
    std::vector<Condition> conditions(YamlNode node) {
        std::vector<Condition> all = lines<Condition>(node, parseCondition);
        for (const Condition& each : all)
            if (!each.client.empty() && !clients_.contains(each.client))
                say(node, Core::tr("“%1”: Client %2 has not run any command yet. First add an action such as "
                                   "“%2: ls /”.",
                                   each.line, each.client));
        return all;
    }

    Step step(YamlNode node) {
        const auto at = fields(node, {"title", "text", "do", "until", "within", "slower", "question"});
        Step made;
        made.title = needed(node, at, "title");
        made.text = text(at("text"));
        made.acts = acts(at("do"));
        made.until = conditions(at("until"));
        if (const YamlNode within = at("within"); !within.isNull()) {
            const auto time = parseTime(within.scalar());
            if (!time)
                say(within, Core::tr("The value of “within” must be a duration of at most one hour, such as "
                                     "200 ms, 5 s or 2 min."));
            made.within = time.value_or(made.within);
        }
        made.slower = static_cast<int>(number(at("slower"), 1, kSlowest, made.slower));
        if (const YamlNode asked = at("question"); !asked.isNull()) made.question = question(asked);
        return made;
    }

    Question question(YamlNode node) {
        const auto at = fields(node, {"ask", "answers", "right", "why"});
        Question made;
        made.ask = needed(node, at, "ask");
        made.why = needed(node, at, "why");
        for (const YamlNode each : at("answers").items())
            made.answers.push_back(text(each));
        if (made.answers.size() < 2 || made.answers.size() > Question::kMostAnswers)
            say(node, Core::tr("A question must have between 2 and %1 answers.", Question::kMostAnswers));
        else if (at("right").isNull())
            say(node, Core::tr("The required key “%1” is missing.", std::string_view("right")));
        else
            made.right = static_cast<std::size_t>(
                number(at("right"), 1, static_cast<std::int64_t>(made.answers.size()), 1) - 1);
        return made;
    }

    Read made_;
    std::set<std::string> clients_; // The clients that have run a command so far.
    // The connected clients, each with its fixed server, if any.
    std::map<std::string, std::optional<Sid>> connected_;
};

} // namespace

Read read(std::string_view text) {
    const std::string plain = decodeText(text);
    if (plain.size() > kMostBytes)
        return {{}, {{0, Core::tr("The lesson file is too large. The limit is %1 bytes.", kMostBytes)}}};
    const auto yaml = YamlTree::parse(plain);
    if (const auto* const fault = std::get_if<Fault>(&yaml)) return {{}, {*fault}};
    return Reader().read(std::get<YamlTree>(yaml).root());
}

Read readFile(const std::string& file) {
    const auto text = readTextFile(file, 2 * kMostBytes); // UTF-16 takes twice the space.
    if (!text) return {{}, {{0, text.error().sentence()}}};
    return read(*text);
}

} // namespace zk::lesson
