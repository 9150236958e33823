// find: lists the znodes that pass a set of tests. It reads a value only if the znode has passed all other
// tests.
#include "acts/glob.h"
#include "acts/znode_kind.h"
#include "base/error_message.h"
#include "base/parse.h"
#include "base/session_id.h"
#include "base/verdict_json.h"
#include "queries/search_scope.h"
#include "shell/decoding.h"
#include "shell/print.h"
#include "shell/subtrees.h"
#include "tree/path.h"
#include "values/value_search.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <limits>

namespace zk::shell {

namespace {

constexpr std::size_t kMaxMatches = 1'000'000;

struct FindQuery {
    std::vector<values::TextTest> name, path, value;
    std::vector<std::function<bool(const jute::Stat&)>> stat;
    std::int64_t minDepth = 0, maxDepth = 0;
    values::Sought sought = values::Sought::Ascii; // It describes the tests of values.
};

// Returns true if the text passes all tests.
Result<bool> passesAll(const std::vector<values::TextTest>& tests, std::string_view text) {
    for (const values::TextTest& test : tests)
        if (Result<bool> result = test(text); !result || !*result) return result;
    return true;
}

void addNameTest(FindQuery& query, const std::string& glob, bool ignoresCase) {
    query.name.emplace_back([glob, ignoresCase](std::string_view name) {
        return values::testName(
            name, [&](std::string_view form) { return acts::matchesGlob(glob, form, ignoresCase); });
    });
}

// Adds the test for -regex, -grep or -value.
Result<void> addPatternTest(FindQuery& query, const std::string& option, const std::string& text,
                            bool ignoresCase) {
    const auto matcher = matching::Matcher::compile({text, option != "value", ignoresCase});
    if (!matcher) return matcher.error();

    const values::TextTest matches = std::bind_front(&matching::Matcher::matches, *matcher);
    if (option == "regex") {
        query.path.emplace_back([matches](std::string_view path) { return values::testName(path, matches); });
        return {};
    }

    query.value.emplace_back(
        [matches](std::string_view value) { return values::testUnescaped(value, matches); });
    query.sought = std::max(query.sought, values::soughtBy(text));
    return {};
}

// Parses "n", "+n" or "-n", optionally followed by k or M, into a test of one field of the stat.
Result<void> addNumberTest(FindQuery& query, const std::string& option, const std::string& text,
                           std::int32_t jute::Stat::* field) {
    const char sign = text.starts_with('+') || text.starts_with('-') ? text[0] : '=';
    const char* const last = text.data() + text.size();
    std::uint32_t number = 0;
    const auto [end, error] = std::from_chars(text.data() + (sign == '=' ? 0 : 1), last, number);

    const std::string_view suffix(end, last);
    std::int64_t unit = suffix.empty() ? 1 : 0;
    if (field == &jute::Stat::dataLength) {
        if (suffix == "c") unit = 1;
        if (suffix == "k" || suffix == "K") unit = 1 << 10;
        if (suffix == "M") unit = 1 << 20;
    }
    if (error != std::errc() || unit == 0)
        return makeError(
            Core::tr("\"%1\" is not valid for -%2. Use a number such as 100, +100 or -100.", text, option));

    query.stat.emplace_back([sign, field, limit = number * unit](const jute::Stat& stat) {
        if (sign == '+') return stat.*field > limit;
        if (sign == '-') return stat.*field < limit;
        return stat.*field == limit;
    });
    return {};
}

Result<void> addOwnerTest(FindQuery& query, const std::string& text) {
    const auto session = parseTypedSessionId(text);
    if (!session)
        return makeError(
            Core::tr("\"%1\" is not a valid session ID. Use a hexadecimal ID such as 0x1000a3c0001.", text));
    query.stat.emplace_back([session](const jute::Stat& stat) { return stat.ephemeralOwner == *session; });
    return {};
}

Result<void> parseFindQuery(const Command& command, FindQuery& query) {
    const bool ignoreCase = command.has("i");
    query.minDepth = command.number("mindepth", 0);
    query.maxDepth = command.number("maxdepth", std::numeric_limits<std::int32_t>::max());
    if (query.minDepth < 0 || query.maxDepth < 0) return makeError(Core::tr("A depth must not be negative."));

    for (const auto& [option, text] : command.options) {
        Result<void> added;
        if (option == "name" || option == "iname") {
            addNameTest(query, text, ignoreCase || option == "iname");
        } else if (option == "regex" || option == "grep" || option == "value") {
            added = addPatternTest(query, option, text, ignoreCase);
        } else if (option == "ephemeral") {
            query.stat.emplace_back(acts::isEphemeral);
        } else if (option == "owner") {
            added = addOwnerTest(query, text);
        } else if (option == "size" || option == "children") {
            added = addNumberTest(query, option, text,
                                  option == "size" ? &jute::Stat::dataLength : &jute::Stat::numChildren);
        }
        if (!added) return added;
    }
    return {};
}

std::int64_t depthOf(const std::string& path) {
    return path == "/" ? 0 : std::ranges::count(path, '/');
}

class Finder : public std::enable_shared_from_this<Finder> {
  public:
    Finder(Task task, FindQuery query)
        : task_(std::move(task)), query_(std::move(query)), decode_(contentDecoder(task_.environment)) {}

    void start() {
        const auto self = shared_from_this();
        subtrees::walk(
            task_.client, {task_.path},
            {.deepFirst = true,
             .needsStats =
                 !query_.stat.empty() || !query_.value.empty() || task_.json || task_.command.has("ls"),
             .stopped = [self] { return self->problem_ || scheduling::isStopped(self->task_.stopped); },
             .listed = [self](const std::string& path,
                              Result<client::Children>& children) { self->listed(path, children); },
             .wantsValue = [self](const std::string& path) { return self->wantsValue(path); },
             .valueRead = [self](const std::string& path,
                                 const Result<client::Data>& data) { self->testValue(path, data); },
             .over = [self](bool whole) { self->end(whole); },
             .retries = scheduling::kLossRetries});
    }

  private:
    struct Match {
        std::string path;
        // The size is -1 if the stat could not be read.
        std::int32_t bytes = -1, children = -1;
        std::int64_t owner = 0;
    };

    void listed(const std::string& path, Result<client::Children>& children) {
        const std::int64_t depth = depthOf(path) - depthOf(task_.path);
        if (children && depth >= query_.maxDepth) children->names.clear();
        if (!children && !noteError(path, children.error())) return;

        const bool pathMatches = depth >= query_.minDepth &&
                                 passes(query_.name, path == "/" ? "/" : tree::nameOf(path), path) &&
                                 passes(query_.path, path, path);
        if (!children) { // Only the name is known.
            if (pathMatches && query_.stat.empty() && query_.value.empty()) add({path});
            return;
        }

        const jute::Stat& stat = children->stat;
        const Match match{path, stat.dataLength, stat.numChildren, stat.ephemeralOwner};
        const bool isCandidate =
            pathMatches && std::ranges::all_of(query_.stat, [&](const auto& test) { return test(stat); });
        if (isCandidate && !query_.value.empty() && stat.dataLength > 0) {
            candidates_.emplace(path, match);
            return;
        }

        if (isCandidate && passes(query_.value, "", path)) add(match);
        if (!problem_) ++scope_.searched;
    }

    bool wantsValue(const std::string& path) const {
        return candidates_.contains(path) && !problem_ && !scheduling::isStopped(task_.stopped);
    }

    // Decodes on the client's thread, so that values cannot arrive faster than they are tested.
    void testValue(const std::string& path, const Result<client::Data>& data) {
        const auto candidate = candidates_.extract(path);
        if (!data) noteError(path, data.error());
        if (!data || !candidate || problem_) return;

        const auto test = [this](std::string_view text) { return passesAll(query_.value, text); };
        const Result<values::ValueMatch> match = values::testValue(
            path, data->bytes.value_or(""), test, decode_, values::Layouts::Stored, query_.sought);
        if (!match) {
            if (slowMatches_.add(static_cast<std::size_t>(data->stat.dataLength)))
                problem_ = acts::Failure{acts::OperationType::Read, path, match.error()};
            return scope_.unreadable.add(path, match.error().sentence());
        }
        if (match->problem) {
            ++undecoded_;
            return scope_.unreadable.add(path, match->problem);
        }

        ++scope_.searched;
        if (match->isFound) add(candidate.mapped());
    }

    bool passes(const std::vector<values::TextTest>& tests, std::string_view text, const std::string& path) {
        if (problem_) return false;
        const Result<bool> result = passesAll(tests, text);
        if (!result) problem_ = acts::Failure{acts::OperationType::Read, path, result.error()};
        return result && *result;
    }

    // Returns true if the znode exists, but cannot be read.
    bool noteError(const std::string& path, const Error& error) {
        using jute::ErrorCode;
        const bool isProtected = client::is(error, ErrorCode::NoAuth);
        if (isProtected || client::is(error, ErrorCode::MarshallingError)) {
            (isProtected ? scope_.protectedSubtrees : scope_.unreadable).add(path, error.sentence());
            return true;
        }

        const bool deletedMeanwhile = client::is(error, ErrorCode::NoNode) && path != task_.path;
        if (!deletedMeanwhile && !problem_) problem_ = acts::Failure{acts::OperationType::Read, path, error};
        return false;
    }

    void add(Match match) {
        if (matches_.size() < kMaxMatches) return matches_.push_back(std::move(match));
        problem_ = acts::Failure{
            acts::OperationType::List,
            task_.path,
            {Errc::Malformed, Core::tr("More than %1 znodes match. Narrow the search.", kMaxMatches)}};
    }

    void end(bool whole) {
        whole_ = whole && candidates_.empty();
        if (problem_ && matches_.empty()) return failAt(task_, problem_->path, problem_->error);
        offload(task_, [self = shared_from_this()] { return self->outcome(); }, task_.finish);
    }

    Outcome outcome() {
        std::ranges::sort(matches_, tree::inTreeOrder, &Match::path);
        scope_.matches = matches_.size();

        const bool isCut = problem_ || !whole_;
        const bool isInterrupted = isCut && scheduling::isStopped(task_.stopped);
        Outcome result;
        if (isInterrupted || (isCut && !problem_)) {
            scope_.stop();
            result.err = "Interrupted.\n";
        } else if (problem_) {
            scope_.fail(Core::tr("%1: %2", problem_->path, problem_->error));
            result.err = errorText(problem_->error, problem_->path);
        }

        const Verdict verdict = scope_.verdict();
        if (!verdict.omissions().empty()) {
            result.err += verdict.summary().english() + "\n";
            if (!isCut) result.err += verdict.remedy().english() + "\n";
            result.err += "The list is incomplete.\n";
        }

        result.status = exitStatus(verdict, kStatusOk);
        if (isCut) result.status = isInterrupted ? kStatusInterrupted : kStatusFailed;
        result.out = task_.json ? matchesJson(verdict) : matchesText();
        return result;
    }

    std::size_t unreadZnodes() const {
        return scope_.protectedSubtrees.count + scope_.unreadable.count - undecoded_;
    }

    std::string matchesText() const {
        const bool detailed = task_.command.has("ls");
        std::string text;
        for (const Match& match : matches_) {
            if (detailed && match.bytes < 0)
                text += fmt::format("{0:>9} {0:>9} {0:<18}  ", "?");
            else if (detailed)
                text += fmt::format("{:>9} {:>9} {:<18}  ", match.bytes, match.children,
                                    match.owner == 0 ? std::string("-") : hex(match.owner));
            text += match.path + "\n";
        }
        return text;
    }

    std::string matchesJson(const Verdict& verdict) const {
        boost::json::array matches;
        for (const Match& match : matches_) {
            boost::json::object entry{{"path", match.path}};
            if (match.bytes >= 0) {
                entry["dataLength"] = match.bytes;
                entry["numChildren"] = match.children;
                entry["ephemeralOwner"] = hex(match.owner);
            }
            matches.push_back(std::move(entry));
        }

        boost::json::object result{
            {"path", task_.path}, {"matches", matches}, {"unreadable", unreadZnodes()}};
        addAssessment(result, verdict);
        return jsonLine(result);
    }

    const Task task_;
    const FindQuery query_;
    const values::Decode decode_;
    std::vector<Match> matches_;
    queries::SearchScope scope_;
    values::SlowMatches slowMatches_;
    std::optional<acts::Failure> problem_;              // The error that has ended the search.
    std::unordered_map<std::string, Match> candidates_; // These match if their values do.
    std::size_t undecoded_ = 0; // The number of values that were searched only as they are stored.
    bool whole_ = false;
};

} // namespace

void runFind(const Task& given) {
    const Command& command = given.command;
    const auto root = znodeArgument(given, command.arguments.empty() ? "/" : command.arguments[0]);
    if (!root) return;
    FindQuery query;
    if (const auto parsed = parseFindQuery(command, query); !parsed)
        return given.misuse(parsed.error().sentence());
    Task task = given;
    task.path = *root;
    std::make_shared<Finder>(std::move(task), std::move(query))->start();
}

} // namespace zk::shell
