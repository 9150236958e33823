#include "viv/ensemble/search_report.h"

#include "base/error_message.h"
#include "viv/ensemble/command_lab.h"
#include "viv/ensemble/run_text.h"

#include "base/characters.h"
#include "base/parse.h"
#include "faultsearch/coverage.h"
#include "health/history.h"

#include <boost/json/array.hpp>
#include <boost/property_tree/xml_parser.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <sstream>

namespace zk::viv {

namespace {

namespace search = faultsearch;
using search::EndingGroup;
using search::FailureGroup;
using search::reportable;

constexpr std::size_t kListedFaults = 10, kShownErrors = 5, kHeadlineBytes = 60;

// --- One run ---

// Describes how the command ended, with its last output and the evidence of the lab.
std::string endingText(const search::Run& run, const search::Report& report) {
    std::string text = run.status
                           ? fmt::format("The command exited with status {}.", *run.status)
                           : fmt::format("The command did not end within {} s.", timeoutSeconds(report));

    const std::string output = lastOutputLines(run.output);
    text += output.empty() ? "\n" : " Its output ended with:\n" + output;
    return prefixedLines(text + reportable(evidenceText(run.warnings, run.keptDirectory)), "  ");
}

std::string fileLine(const search::Run& run) {
    return run.file.empty() ? "" : "  Whole output and history: " + reportable(run.file) + "\n";
}

std::string repeatLine(const search::Injection& injection, const search::Report& report,
                       const RepeatCommand& repeat) {
    std::string line = "viv ensemble run --inject " + ensemble::commandWord(idOf(injection));
    if (report.timeout) line += fmt::format(" --timeout {}", timeoutSeconds(report));
    for (const std::string& word : repeat.options)
        line += " " + ensemble::commandWord(word);
    line += " --";
    for (const std::string& word : repeat.command)
        line += " " + ensemble::commandWord(word);
    return reportable(line);
}

// --- Failures ---

// Names the real path if all runs of the group had the same, and otherwise the pattern.
std::string faultedRequest(const FailureGroup& group) {
    const search::Injection& injection = group.front()->injection;
    const std::string& path = group.front()->run.recording.faultedStep()->path;
    const auto hasSamePath = [&](const search::Outcome* each) {
        return each->run.recording.faultedStep()->path == path;
    };
    const std::string shown =
        std::ranges::all_of(group, hasSamePath) ? path : injection.generalised().pattern;
    return injection.operation + " " + reportable(withoutControls(shown));
}

bool hasFault(const FailureGroup& group) {
    return group.front()->run.recording.faultedStep() != nullptr;
}

std::string faultSentence(const FailureGroup& group) {
    if (!hasFault(group)) return "the command failed before any fault was injected";

    const std::string request = '"' + faultedRequest(group) + '"';
    switch (group.front()->injection.kind) {
    case search::Kind::LoseReply: return "the response to " + request + " was lost";
    case search::Kind::Expire: return "the session expired after " + request;
    case search::Kind::LoseRequest: return "the request " + request + " was lost";
    }
    return {};
}

// Returns the errors of a run, except those that `shown` already contains.
std::string errorLines(const search::Ending& ending, const std::string& shown) {
    std::vector<std::string> errors = ending.errors;
    std::erase_if(errors, [&](const std::string& error) { return shown.find(error) != std::string::npos; });

    std::string text;
    for (std::size_t index = 0; index < std::min(errors.size(), kShownErrors); ++index)
        text += "  Error: " + errors[index] + "\n";
    if (errors.size() > kShownErrors)
        text += fmt::format("  More errors: {}\n", errors.size() - kShownErrors);
    return text;
}

// Returns the errors of a failed run, and how to examine and repeat it. They follow `details`.
std::string failureText(const search::Outcome& failure, const std::string& details,
                        const search::Report& report, const RepeatCommand& repeat) {
    std::string text = details + errorLines(failure.ending, details) + fileLine(failure.run);
    if (!hasFault({&failure}))
        return text + "  The command may be unreliable, or may share files or ports with other runs.\n";

    if (failure.repetitions > 0) {
        const bool isDoubtful = failure.recurrences < failure.repetitions;
        text += Core::tr("  It failed again in %1 of %2 {repetition|repetitions}.", failure.recurrences,
                         failure.repetitions)
                    .english() +
                (isDoubtful ? " It may depend on timing, or on files that a run leaves behind.\n" : "\n");
    }
    return text + "  To repeat this run:\n    " + repeatLine(failure.injection, report, repeat) + "\n";
}

// A search shows the steps around the fault, and a single run shows all.
std::string runDetails(const search::Run& run, const search::Report& report) {
    return historyText(report.baseline ? run.recording.excerpt() : run.recording.history) +
           endingText(run, report);
}

// --- The table of endings ---

std::string runCount(std::size_t runs) {
    return fmt::format("{} {}", runs, runs == 1 ? "run" : "runs");
}

std::size_t runsOf(const EndingGroup& ending) {
    std::size_t runs = 0;
    for (const FailureGroup& group : ending)
        runs += group.size();
    return runs;
}

// If an error is too long for the table, its package is omitted first.
std::string headlineCell(const std::string& headline) {
    std::string cell = health::singleLineUtf8(headline);
    const auto areSpaces = [](char one, char next) { return one == ' ' && next == ' '; };
    cell.erase(std::ranges::unique(cell, areSpaces).begin(), cell.end());
    if (cell.size() <= kHeadlineBytes) return cell;

    const std::size_t dot = cell.substr(0, cell.find_first_of(": ")).rfind('.');
    const bool namesClass = dot != std::string::npos && cell[dot + 1] >= 'A' && cell[dot + 1] <= 'Z';
    return health::singleLineUtf8(namesClass ? cell.substr(dot + 1) : cell, kHeadlineBytes);
}

std::string faultsCell(const EndingGroup& ending, bool isVerbose) {
    const FailureGroup& first = ending.front();
    if (!hasFault(first)) return "before any fault";

    if (ending.size() > 1) {
        std::set<std::string> requests;
        for (const FailureGroup& group : ending)
            requests.insert(faultedRequest(group));
        const std::string faults = requests.size() == 1 ? "several faults at " + *requests.begin()
                                                        : fmt::format("{} requests", requests.size());
        return isVerbose ? faults : faults + " (--verbose lists them)";
    }

    switch (first.front()->injection.kind) {
    case search::Kind::LoseReply: return "lost response to " + faultedRequest(first);
    case search::Kind::Expire: return "expiry after " + faultedRequest(first);
    case search::Kind::LoseRequest: return "lost request " + faultedRequest(first);
    }
    return {};
}

std::string endingsTable(const std::vector<EndingGroup>& endings, bool isVerbose) {
    std::vector<std::size_t> runs;
    std::vector<std::string> headlines;
    for (const EndingGroup& ending : endings) {
        runs.push_back(runsOf(ending));
        headlines.push_back(headlineCell(ending.front().front()->ending.headline));
    }
    if (endings.empty()) return {};

    const std::size_t digits = std::to_string(std::ranges::max(runs)).size();
    const std::size_t width = displayWidth(std::ranges::max(headlines, {}, displayWidth));
    std::string text;
    for (std::size_t row = 0; row < endings.size(); ++row) {
        const search::Outcome& example = *endings[row].front().front();
        text += fmt::format("{:>{}} {:<4}  {}{}  {}{}\n", runs[row], digits, runs[row] == 1 ? "run" : "runs",
                            headlines[row], std::string(width - displayWidth(headlines[row]), ' '),
                            faultsCell(endings[row], isVerbose),
                            example.recurrences < example.repetitions ? "; does not always recur" : "");
    }
    return text + "\n";
}

// By default, each ending has one example with its history and output, unless it is a further connection
// error.
std::string failuresText(const search::Report& report, const RepeatCommand& repeat, bool isVerbose) {
    const std::vector<EndingGroup> endings = report.endings();
    std::string text = report.baseline ? endingsTable(endings, isVerbose) : "";
    for (const EndingGroup& ending : endings)
        for (const FailureGroup& group : std::span(ending).first(isVerbose ? ending.size() : 1)) {
            const search::Run& run = group.front()->run;
            const bool isBrief = !isVerbose && &ending != &endings.front() &&
                                 group.front()->ending.kind == search::Ending::Kind::ConnectionError;
            const std::string details =
                isBrief ? prefixedLines(evidenceText({}, run.keptDirectory), "  ") : runDetails(run, report);
            const bool isExample = !isVerbose && ending.size() > 1;
            const std::string runs =
                isExample ? runCount(runsOf(ending)) + ", for example" : runCount(group.size());
            text += fmt::format("Failed in {}: {}\n{}\n", runs, faultSentence(group),
                                failureText(*group.front(), details, report, repeat));
        }
    return text;
}

bool hasFailedBaseline(const search::Report& report) {
    return report.baseline && report.baseline->hasFailed();
}

// --- The whole search ---

// Lists the faults that have this verdict under a heading, or returns an empty text.
std::string faultList(const search::Report& report, search::Verdict verdict, const std::string& heading,
                      const std::string& advice) {
    std::string text;
    std::size_t count = 0;
    for (const search::Outcome& outcome : report.outcomes)
        if (outcome.verdict == verdict && !outcome.isAmbiguous && ++count <= kListedFaults)
            text += "  " + idOf(outcome.injection) + "\n";
    if (count == 0) return {};

    if (count > kListedFaults)
        text += fmt::format("  ... and {} more, which --json lists\n", count - kListedFaults);
    return heading + "\n" + text + advice + "\n";
}

std::string untestedText(const search::Report& report) {
    return faultList(
               report, search::Verdict::Unchecked,
               "Unchecked, because the command exited with 0 but sent no request after the fault:", "") +
           faultList(report, search::Verdict::NotReached,
                     "Not reached, and therefore not tested, because the command did not send the request in "
                     "that run:",
                     "If a part of a name varies, such as a time, replace it with * and pass the fault to "
                     "--inject.\n");
}

// Returns one line for each reason why the search may have tested less than its totals suggest.
std::string coverageWarnings(const search::Report& report) {
    const Verdict coverage = search::coverageOf(report);
    std::string text;
    for (const Verdict::Omission& omission : coverage.omissions())
        text += omission.reason.english() + "\n";
    return text;
}

bool endedAtConnectionError(const search::Outcome& outcome) {
    return outcome.verdict == search::Verdict::Unchecked ||
           outcome.ending.kind == search::Ending::Kind::ConnectionError;
}

std::string searchTotals(const search::Report& report) {
    using enum search::Verdict;
    const std::size_t unchecked = report.count(Unchecked);
    std::string text = fmt::format("Faults: {}, passed: {}, failed: {}, not reached: {}, not run: {}{}.\n",
                                   report.outcomes.size(), report.count(Passed), report.count(Failed),
                                   report.count(NotReached), report.count(NotRun),
                                   unchecked > 0 ? fmt::format(", unchecked: {}", unchecked) : "");
    text += coverageWarnings(report);

    if (std::ranges::any_of(report.outcomes, endedAtConnectionError))
        text += "If your code may rightly report a connection error, catch it around that operation only.\n"
                "Then read the znodes, with retries, and check them.\n"
                "The manual has examples, under \"Testing an application\".\n";
    return text;
}

const char* verdictKey(search::Verdict verdict) {
    switch (verdict) {
    case search::Verdict::NotRun: return "notRun";
    case search::Verdict::Passed: return "passed";
    case search::Verdict::Failed: return "failed";
    case search::Verdict::NotReached: return "notReached";
    case search::Verdict::Unchecked: return "unchecked";
    }
    return "";
}

boost::json::object endingJson(const search::Run& run) {
    boost::json::array warnings;
    for (const std::string& warning : run.warnings)
        warnings.emplace_back(reportable(warning));
    return {{"status", run.status ? boost::json::value(*run.status) : boost::json::value()},
            {"output", reportable(run.output)},
            {"warnings", std::move(warnings)},
            {"directory", run.keptDirectory},
            {"file", run.file}};
}

boost::json::object failureJson(const FailureGroup& group, const search::Report& report,
                                const RepeatCommand& repeat) {
    const search::Outcome& example = *group.front();
    boost::json::array faults, steps;
    for (const search::Outcome* const each : group)
        faults.emplace_back(idOf(each->injection));
    for (const search::Step& step : example.run.recording.excerpt())
        steps.push_back(boost::json::object{{"client", step.client},
                                            {"action", stepAction(step)},
                                            {"result", stepResult(step)},
                                            {"injected", step.fault.has_value()}});

    boost::json::object fields = endingJson(example.run);
    fields["message"] = faultSentence(group);
    fields["faults"] = std::move(faults);
    fields["steps"] = std::move(steps);
    fields["outcome"] = example.ending.headline;
    fields["errors"] = boost::json::array(example.ending.errors.begin(), example.ending.errors.end());
    fields["repetitions"] = example.repetitions;
    fields["recurrences"] = example.recurrences;
    fields["repeat"] = repeatLine(example.injection, report, repeat);
    return fields;
}

} // namespace

std::int64_t timeoutSeconds(const search::Report& report) {
    return std::chrono::ceil<std::chrono::seconds>(report.timeout.value_or(Duration())).count();
}

Result<void> checkSearchCompleted(const search::Report& report) {
    const auto incomplete = [](const char* reason) { return makeError(Sentence::data(reason)); };

    if (report.wasInterrupted())
        return incomplete("The search was interrupted, so its results are incomplete.");
    if (report.error) return *report.error;
    if (report.baseline && report.baseline->status == 127)
        return incomplete(
            "A program was not found, so no fault was injected. Check the command, and pass each of its "
            "arguments as a separate word.");
    if (hasFailedBaseline(report))
        return incomplete(
            report.baselineRuns == 1
                ? "The command failed without faults, so none was injected. Make it pass first."
                : "The command passed once and then failed without faults, so none was injected. It must "
                  "pass every time on a new lab.");
    using enum search::Verdict;
    if (report.count(Passed) + report.count(Failed) + report.count(Unchecked) > 0) return {};

    if (!report.outcomes.empty()) return incomplete("Nothing was tested, because no fault was reached.");
    if (!report.baseline) return incomplete("The search has not finished.");
    if (report.baseline->recording.sessions > 0)
        return incomplete(
            "Nothing was tested, because the command sent no request that matches --faults, --path and "
            "--exclude-path. Paths must include the client's chroot.");
    return incomplete(report.baselineRuns == 1
                          ? "Nothing was tested, because the command did not connect to the lab. "
                            "It must use the connect string in ZOOKEEPER_CONNECT, and must not need standard "
                            "input, which a search does not pass on."
                          : "Nothing was tested, because the command connected only in its first "
                            "run. Disable any caching of test results.");
}

std::string searchText(const search::Report& report, const RepeatCommand& repeat, bool isVerbose) {
    if (report.baseline && report.baseline->hasFailed())
        return "Failed without faults:\n" + endingText(*report.baseline, report) + fileLine(*report.baseline);
    if (report.outcomes.empty()) return {};

    std::string text = failuresText(report, repeat, isVerbose);

    // The user who repeats one run after a fix wants to see the recovery.
    const search::Outcome& only = report.outcomes.front();
    const bool hasPassed = only.verdict == search::Verdict::Passed;
    if (!report.baseline && (hasPassed || only.verdict == search::Verdict::Unchecked))
        text += (hasPassed ? "Passed: " : "Unchecked: ") + faultSentence({&only}) + "\n" +
                historyText(only.run.recording.history) +
                prefixedLines(evidenceText({}, only.run.keptDirectory), "  ") + "\n";
    return text + untestedText(report) + searchTotals(report);
}

boost::json::object searchJson(const search::Report& report, const RepeatCommand& repeat) {
    boost::json::object fields{{"version", 2},
                               {"problem", reportable(errorMessage(checkSearchCompleted(report)).english())},
                               {"coverageWarnings", coverageWarnings(report)},
                               {"interrupted", report.wasInterrupted()},
                               {"timeoutMs", 1000 * timeoutSeconds(report)},
                               {"unrecordedRequests", unrecordedRequests(report)}};
    using enum search::Verdict;
    for (const search::Verdict verdict : {Passed, Failed, NotReached, NotRun, Unchecked})
        fields[verdictKey(verdict)] = report.count(verdict);
    fields["withoutFaults"] =
        report.baseline ? boost::json::value(endingJson(*report.baseline)) : boost::json::value();

    boost::json::array runs, failures;
    for (const search::Outcome& outcome : report.outcomes)
        runs.push_back(boost::json::object{{"fault", idOf(outcome.injection)},
                                           {"verdict", verdictKey(outcome.verdict)},
                                           {"durationMs", outcome.run.took / std::chrono::milliseconds(1)}});
    for (const EndingGroup& ending : report.endings())
        for (const FailureGroup& group : ending)
            failures.push_back(failureJson(group, report, repeat));
    fields["runs"] = std::move(runs);
    fields["failures"] = std::move(failures);
    return fields;
}

std::string searchJunit(const search::Report& report, const RepeatCommand& repeat) {
    using boost::property_tree::ptree;
    using enum search::Verdict;
    const std::string problem = reportable(errorMessage(checkSearchCompleted(report)).english());
    const std::size_t errors = problem.empty() ? 0 : 1;

    ptree document;
    ptree& suite = document.add("testsuites.testsuite", "");
    // A CI server identifies a test by its class and name, and keeps only one test of each.
    const std::string command = reportable(fmt::format("{}", fmt::join(repeat.command, " ")));
    suite.put("<xmlattr>.name", "ZooKeeper fault search: " + command);
    suite.put("<xmlattr>.tests", report.outcomes.size() + errors);
    suite.put("<xmlattr>.failures", report.count(Failed));
    suite.put("<xmlattr>.errors", errors);
    suite.put("<xmlattr>.skipped", report.count(NotReached) + report.count(NotRun) + report.count(Unchecked));
    const auto addCase = [&](const std::string& name, Duration took) -> ptree& {
        ptree& test = suite.add("testcase", "");
        test.put("<xmlattr>.classname", "faults: " + command);
        test.put("<xmlattr>.name", reportable(name));
        test.put("<xmlattr>.time", fmt::format("{:.3f}", std::chrono::duration<double>(took).count()));
        return test;
    };

    if (errors > 0)
        addCase("search", {})
            .add("error", hasFailedBaseline(report) ? endingText(report.baseline.value(), report) : "")
            .put("<xmlattr>.message", problem);
    for (const search::Outcome& outcome : report.outcomes) {
        ptree& test = addCase(idOf(outcome.injection), outcome.run.took);
        if (outcome.verdict == Failed) {
            // Some CI servers show only the text of a failure, and others only its message.
            const std::string fault = faultSentence({&outcome});
            const std::string details = failureText(outcome, runDetails(outcome.run, report), report, repeat);
            test.add("failure", "Failed: " + fault + "\n" + details)
                .put("<xmlattr>.message", fault + "; " + outcome.ending.headline);
            test.add("system-out", reportable(outcome.run.output));
        }
        if (outcome.verdict == NotRun || outcome.verdict == NotReached)
            test.put("skipped.<xmlattr>.message", outcome.verdict == NotRun ? "not run" : "not reached");
        if (outcome.verdict == Unchecked)
            test.put("skipped.<xmlattr>.message", "unchecked: no request was sent after the fault");
    }
    if (hasFailedBaseline(report)) suite.add("system-out", reportable(report.baseline.value().output));
    suite.add("system-err", coverageWarnings(report));

    std::ostringstream text;
    write_xml(text, document, boost::property_tree::xml_writer_make_settings<std::string>(' ', 2));
    return text.str();
}

} // namespace zk::viv
