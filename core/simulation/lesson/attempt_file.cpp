#include "lesson/attempt_file.h"

#include "base/text_file.h"
#include "lesson/exercise.h"
#include "lesson/own_ensemble.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include <cstdint>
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

std::string attemptFileText(std::string_view title, const boost::json::object& keys) {
    boost::json::object file{{"vivarium", "attempt"}, {"version", kAttemptVersion}, {"exercise", title}};
    file.insert(keys.begin(), keys.end());
    return boost::json::serialize(file) + "\n";
}

// Returns the keys of a file, after checking that it is an attempt at the exercise with this title.
Result<boost::json::object> readAttemptKeys(const std::string& file, std::string_view title) {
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
    if (stated == title) return Result<boost::json::object>(boost::system::in_place_value, keys);
    if (stated.size() > kLongestQuotedTitle) return damagedAttempt();
    return Error{Errc::Malformed, Core::tr("The attempt is for another exercise, “%1”.", stated)};
}

Result<std::size_t> reportedGoalCount(const boost::json::value& reported, std::size_t goals) {
    const std::int64_t* const count = reported.if_int64();
    if (count == nullptr || *count < 0 || std::cmp_greater(*count, goals)) return damagedAttempt();
    return static_cast<std::size_t>(*count);
}

} // namespace

std::string attemptText(const Lesson& lesson, const SavedAttempt& attempt) {
    boost::json::object keys;
    keys["actions"] = boost::json::array(attempt.lines.begin(), attempt.lines.end());
    if (attempt.reportedGoals) keys["goalsOnRealServers"] = *attempt.reportedGoals;
    return attemptFileText(lesson.exercise.value().title().in(false), keys);
}

Result<SavedAttempt> readAttempt(const std::string& file, const Lesson& lesson) {
    const Exercise& exercise = lesson.exercise.value();
    auto keys = readAttemptKeys(file, exercise.title().in(false));
    if (!keys) return keys.error();
    const boost::json::array* const actions = (*keys)["actions"].if_array();
    if (actions == nullptr) return damagedAttempt();

    SavedAttempt attempt;
    for (const boost::json::value& each : *actions) {
        if (!each.is_string()) return damagedAttempt();
        const std::string& line = attempt.lines.emplace_back(each.as_string());
        if (line.size() > kLongestUnlistedLine && !allows(exercise, line)) return damagedAttempt();
    }

    if (const boost::json::value* const reported = keys->if_contains("goalsOnRealServers")) {
        const auto goals = reportedGoalCount(*reported, exercise.goals.size());
        if (!goals) return goals.error();
        attempt.reportedGoals = *goals;
    }
    return attempt;
}

std::string reportText(std::size_t goalsMet) {
    return attemptFileText(OwnEnsemble::kTitle, {{"reportedGoals", goalsMet}});
}

Result<std::size_t> readReport(const std::string& file) {
    auto keys = readAttemptKeys(file, OwnEnsemble::kTitle);
    if (!keys) return keys.error();
    return reportedGoalCount((*keys)["reportedGoals"], OwnEnsemble::kGoalCount);
}

} // namespace zk::lesson
