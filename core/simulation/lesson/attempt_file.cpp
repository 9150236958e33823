#include "lesson/attempt_file.h"

#include "base/text_file.h"
#include "lesson/exercise.h"
#include "lesson/own_ensemble.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <cstdint>
#include <iterator>
#include <string_view>
#include <utility>

namespace zk::lesson {

namespace {

// Explaining an invalid line takes time, and its error quotes it.
constexpr std::size_t kLongestUnlistedLine = 100, kLongestQuotedTitle = 200;

Error damagedAttempt() {
    return {Errc::Malformed,
            Core::tr("The file is not a saved attempt, or it is damaged. Save the attempt again.")};
}

std::string attemptFileText(std::string_view title, std::string_view key, const boost::json::value& value) {
    boost::json::object file{{"vivarium", "attempt"}, {"version", kAttemptVersion}, {"exercise", title}};
    file[key] = value;
    return boost::json::serialize(file) + "\n";
}

// Returns the value of one key, after checking that the file is an attempt at the exercise with this title.
Result<boost::json::value> readAttemptKey(const std::string& file, std::string_view title,
                                          std::string_view key) {
    const auto text = readTextFile(file, kMostAttemptBytes);
    if (!text) return text.error();

    boost::system::error_code invalid;
    boost::json::value parsed = boost::json::parse(*text, invalid);
    if (invalid || !parsed.is_object()) return damagedAttempt();
    boost::json::object& keys = parsed.as_object();
    if (keys["vivarium"] != "attempt" || !keys["version"].is_int64()) return damagedAttempt();

    const std::int64_t version = keys["version"].as_int64();
    if (version > kAttemptVersion)
        return Error{Errc::Malformed,
                     Core::tr("The attempt has format version %1. To read it, upgrade Vivarium.", version)};
    if (version < 1 || !keys["exercise"].is_string()) return damagedAttempt();

    const std::string stated(keys["exercise"].as_string());
    if (stated == title) return Result<boost::json::value>(boost::system::in_place_value, keys[key]);
    if (stated.size() > kLongestQuotedTitle) return damagedAttempt();
    return Error{Errc::Malformed, Core::tr("The attempt is for another exercise, “%1”.", stated)};
}

} // namespace

std::string attemptText(const Lesson& attempt) {
    const std::vector<std::string> lines = linesOf(attempt);
    return attemptFileText(attempt.exercise.value().title().in(false), "actions",
                           boost::json::array(lines.begin(), lines.end()));
}

Result<std::vector<std::string>> readAttempt(const std::string& file, const Lesson& lesson) {
    const Exercise& exercise = lesson.exercise.value();
    const auto actions = readAttemptKey(file, exercise.title().in(false), "actions");
    if (!actions) return actions.error();
    if (!actions->is_array()) return damagedAttempt();

    std::vector<std::string> lines;
    for (const boost::json::value& each : actions->as_array()) {
        if (!each.is_string()) return damagedAttempt();
        const std::string& line = lines.emplace_back(each.as_string());
        if (line.size() > kLongestUnlistedLine && !allows(exercise, line)) return damagedAttempt();
    }
    return lines;
}

std::string reportText(std::size_t goalsMet) {
    return attemptFileText(OwnEnsemble::kTitle, "reportedGoals", goalsMet);
}

Result<std::size_t> readReport(const std::string& file) {
    const auto reported = readAttemptKey(file, OwnEnsemble::kTitle, "reportedGoals");
    if (!reported) return reported.error();

    const std::int64_t* const goals = reported->if_int64();
    if (goals == nullptr || *goals < 0 || *goals > std::ssize(OwnEnsemble::kGoals)) return damagedAttempt();
    return static_cast<std::size_t>(*goals);
}

} // namespace zk::lesson
