// viv explain: reads text logs, and prints the causes of the problems in them.
#include "viv/commands.h"

#include "viv/common/colours.h"
#include "viv/common/terminal.h"
#include "viv/common/verdict_status.h"
#include "viv/health/health_text.h"
#include "viv/inspect/inspect.h"

#include "base/escaping.h"
#include "base/verdict_json.h"
#include "explain/explain.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

namespace zk::viv {

namespace {

constexpr std::size_t kPrintedLeaders = 10, kPrintedEvents = 50; // The text shows only the latest ones.

struct ExplainArguments {
    std::vector<std::string> paths;
    bool json = false;
};

Result<void> readLogFromStandardInput(const explain::Input::Consumer& take) {
    useBinaryInput();
    std::string piece(64 * 1024, '\0');
    while (const std::size_t count = std::fread(piece.data(), 1, piece.size(), stdin))
        if (!take({piece.data(), count})) break;

    if (std::ferror(stdin) == 0) return {};
    return Error{make_error_code(boost::system::errc::io_error),
                 Sentence::data("Cannot read standard input. Pass the log's path instead.")};
}

// Returns the title and the extent, for use after a colon.
std::string logFindingTitle(const explain::Finding& finding) {
    std::string title = finding.title.english();
    title[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(title[0])));
    return finding.extent ? title + " (" + finding.extent.english() + ")" : title;
}

std::string diagnosisText(const explain::Diagnosis& diagnosis, bool namesSources) {
    constexpr const char* kLabels[] = {"Info", "Warning", "Critical"};
    const explain::Finding& cause = diagnosis.cause;
    const std::string label = cause.clearing ? "Past" : kLabels[static_cast<int>(cause.severity)];
    std::string text = Colours::ofStandardOutput().painted(label) + ": " + logFindingTitle(cause) + "\n";

    for (const explain::SourceLine& line : cause.lines)
        text += fmt::format("  {}line {}: {}\n", namesSources ? withoutControls(*line.source) + ", " : "",
                            line.number, withoutControls(line.text, "\t"));
    text += healthParagraph("", cause.evidence) + healthParagraph("", cause.remedy);

    for (const explain::Finding& related : diagnosis.related)
        text += "  Related: " + logFindingTitle(related) + "\n";
    return text + "\n";
}

template <class Item, class Text>
std::string latestItemsText(const std::string& heading, const std::vector<Item>& items, const Text& textOf,
                            std::size_t limit) {
    if (items.empty()) return {};
    const std::size_t omitted = items.size() - std::min(items.size(), limit);
    std::string text = "\n" + heading + ":\n";
    if (omitted > 0) text += fmt::format("  ({} more before these; --json lists all)\n", omitted);
    for (std::size_t index = omitted; index < items.size(); ++index)
        text += "  " + textOf(items[index]).english() + "\n";
    return text;
}

std::string explanationText(const explain::Explanation& explanation, bool namesSources) {
    std::string text;
    for (const explain::Diagnosis& diagnosis : explanation.diagnoses)
        text += diagnosisText(diagnosis, namesSources);

    text += explanation.summary.english() + "\n";
    for (const explain::ServerSummary& server : explanation.servers)
        text += server.text.english() + "\n";
    if (explanation.hasProblem() && !explanation.omissions.empty()) // Otherwise reportStatus() prints them.
        text += explain::omissionsText(explanation.omissions).english() + "\n";

    text += latestItemsText("Events", explanation.events, explain::eventText, kPrintedEvents);
    text += latestItemsText("Leaders", explanation.leaders, explain::leaderText, kPrintedLeaders);

    std::string notes;
    for (const auto* const sentences : {&explanation.harmless, &explanation.notes})
        for (const Sentence& note : *sentences)
            notes += note.english() + "\n";
    return notes.empty() ? text : text + "\n" + notes;
}

// Scripts may rely on the outcome "none-found", so anything that the logs leave open prevents it.
Verdict assessmentOf(const explain::Explanation& explanation) {
    Verdict verdict;
    verdict.setExamined(explanation.summary, explanation.summary);
    for (const explain::Omission& omission : explanation.omissions)
        verdict.omit({omission.id, omission.reason, omission.remedy});
    if (explanation.hasProblem()) {
        verdict.setFound(Core::tr("%1.", explanation.diagnoses.front().cause.title));
        return verdict;
    }

    for (const explain::ServerSummary& server : explanation.servers)
        if (server.isLost || !server.isServing)
            verdict.omit({server.isLost ? "outdated-log" : "not-serving", server.text,
                          Core::tr("Add its later log, or check its present state with viv health.")});
    for (const explain::Finding& finding : explanation.findings)
        if (!finding.clearing && finding.id == explain::kUnknownError)
            verdict.omit({"unknown-error", Core::tr("%1.", finding.title),
                          Core::tr("Read the quoted lines, and check the present state with viv health.")});
    return verdict;
}

boost::json::value serverIdJson(std::optional<Sid> id) {
    return id ? boost::json::value(*id) : boost::json::value();
}

boost::json::value logTimeJson(std::optional<explain::LogTime> time) {
    return time ? boost::json::value(time->count()) : boost::json::value();
}

boost::json::object logFindingJson(const explain::Finding& finding) {
    boost::json::array lines;
    for (const explain::SourceLine& line : finding.lines)
        lines.push_back(
            boost::json::object{{"source", *line.source}, {"line", line.number}, {"text", line.text}});

    boost::json::object object = findingJson(finding);
    if (finding.since.ms == 0) object["since"] = nullptr;
    object["server"] = serverIdJson(finding.server);
    object["peer"] = serverIdJson(finding.peer);
    object["likely"] = finding.isLikely;
    object["count"] = finding.count;
    object["diagnosis"] = finding.diagnosis;
    object["lines"] = std::move(lines);
    return object;
}

std::string explanationJson(const explain::Explanation& explanation) {
    using boost::json::object, boost::json::value;
    boost::json::array servers, findings, events, leaders, outages, harmless, missing;
    for (const explain::ServerSummary& server : explanation.servers)
        servers.push_back(object{{"id", serverIdJson(server.id)},
                                 {"source", server.source},
                                 {"state", server.state ? value(trace::name(*server.state)) : value()},
                                 {"from", logTimeJson(server.from)},
                                 {"to", logTimeJson(server.to)},
                                 {"message", server.text.english()}});
    for (const explain::Finding& finding : explanation.findings)
        findings.push_back(logFindingJson(finding));
    for (const explain::Event& event : explanation.events)
        events.push_back(object{{"id", event.id},
                                {"time", logTimeJson(event.time)},
                                {"server", serverIdJson(event.server)},
                                {"peer", serverIdJson(event.peer)},
                                {"message", event.text.english()}});
    for (const explain::Leader& leader : explanation.leaders)
        leaders.push_back(object{{"server", leader.server}, {"epoch", leader.epoch}});
    for (const explain::Outage& outage : explanation.outages)
        outages.push_back(object{{"server", serverIdJson(outage.server)},
                                 {"from", logTimeJson(outage.from)},
                                 {"to", logTimeJson(outage.to)},
                                 {"ended", outage.end == explain::Outage::End::Recovery}});
    for (const Sentence& note : explanation.harmless)
        harmless.push_back(object{{"message", note.english()}});
    const Verdict verdict = assessmentOf(explanation);
    for (const Verdict::Omission& omission : verdict.omissions())
        missing.push_back(object{{"message", omission.reason.english()}});
    for (const Sentence& note : explanation.notes)
        missing.push_back(object{{"message", note.english()}});

    object all;
    all["servers"] = std::move(servers);
    all["findings"] = std::move(findings);
    all["events"] = std::move(events);
    all["leaders"] = std::move(leaders);
    all["outages"] = std::move(outages);
    all["harmless"] = std::move(harmless);
    all["missing"] = std::move(missing);
    addAssessment(all, verdict);
    return escapedJson(boost::json::serialize(all)) + "\n";
}

int runExplain(ExplainArguments arguments) {
    if (arguments.paths.empty() && canAskUser()) {
        std::cerr << "Name a log file or a folder, or pass - to read standard input.\n";
        return kStatusUsage;
    }
    if (arguments.paths.empty()) arguments.paths = {"-"};

    std::vector<explain::Input> inputs;
    std::set<std::string> names;
    for (const std::string& path : arguments.paths) {
        auto found = path == "-" ? Result<std::vector<explain::Input>>(std::vector<explain::Input>{
                                       {"standard input", readLogFromStandardInput}})
                                 : explain::inputsAt(path);
        if (!found) return failInspection(found.error());
        for (explain::Input& input : *found)
            if (names.insert(input.name).second) inputs.push_back(std::move(input));
    }

    const auto explanation = explain::explainLogs(inputs, terminalProgress());
    if (!explanation) return failInspection(explanation.error());
    std::cout << (arguments.json ? explanationJson(*explanation)
                                 : explanationText(*explanation, inputs.size() > 1));

    return reportStatus(assessmentOf(*explanation), kStatusProblem);
}

} // namespace

void addExplainCommand(CLI::App& program, Action& chosen) {
    const auto arguments = std::make_shared<ExplainArguments>();
    CLI::App& command = *program.add_subcommand("explain", "Find the causes of problems in ZooKeeper's logs");
    command.add_option(
        "LOG", arguments->paths,
        "Text logs of Apache ZooKeeper or Vivarium: files, gzip files, folders, or - for standard input");
    command.add_flag("--json", arguments->json, "Print the result as one line of JSON");
    command.footer(R"(Exit status:
  0  the logs of all servers end without a problem
  1  a file cannot be opened, or no file has messages of ZooKeeper
  2  invalid options
  4  there is a warning or a critical finding
  5  a log is missing, incomplete or outdated, or has an unknown error)");
    command.callback([arguments, &chosen] { chosen = [arguments] { return runExplain(*arguments); }; });
}

} // namespace zk::viv
