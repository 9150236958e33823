// The subcommands of viv inspect that look for problems and differences: check and diff.
#include "viv/inspect/inspect.h"

#include "viv/common/terminal.h"

#include "base/verdict_json.h"
#include "inspect/diverge.h"
#include "inspect/moment.h"
#include "inspect/past_tree.h"
#include "inspect/repair.h"
#include "shell/text.h"

#include <fmt/format.h>

namespace zk::viv {

namespace {

struct CheckArguments : InspectArguments {
    std::optional<std::uint32_t> maxBuffer;
    std::optional<std::string> repairInto;
    bool plan = false;
};

struct DiffArguments : InspectArguments {
    std::vector<std::string> others, logDirectories;
    std::optional<std::string> to;
};

template <class Texts>
boost::json::array checkedTextsJson(const Texts& texts) {
    boost::json::array out;
    for (const auto& text : texts) {
        if constexpr (std::is_same_v<Texts, std::vector<Sentence>>)
            out.emplace_back(asValidUtf8(text.english()));
        else
            out.emplace_back(asValidUtf8(text));
    }
    return out;
}

boost::json::value optionalZxidJson(const std::optional<Zxid>& zxid) {
    return zxid ? boost::json::value(hex(*zxid)) : boost::json::value();
}

boost::json::object checkFindingJson(const inspect::Finding& finding) {
    return {{"severity", inspect::name(finding.severity)},
            {"kind", inspect::name(finding.kind)},
            {"file", asPrintableUtf8(finding.file)},
            {"offset", finding.offset ? boost::json::value(*finding.offset) : boost::json::value()},
            {"zxid", optionalZxidJson(finding.zxid)},
            {"problem", asPrintableUtf8(finding.problem)},
            {"consequence", asPrintableUtf8(finding.consequence)},
            {"remedy", asPrintableUtf8(finding.remedy)},
            {"apacheError", finding.apacheError}};
}

boost::json::object checkReportJson(const inspect::CheckReport& report) {
    boost::json::array verdicts, findings;
    for (const inspect::StartPrediction& prediction : report.predictions)
        verdicts.push_back(boost::json::object{{"server", inspect::name(prediction.server)},
                                               {"mode", prediction.member ? "member" : "standalone"},
                                               {"outcome", inspect::name(prediction.outcome)},
                                               {"problem", asPrintableUtf8(prediction.reason)}});
    for (const inspect::Finding& finding : report.findings)
        findings.push_back(checkFindingJson(finding));

    boost::json::object out{
        {"recoverableZxid", report.recoverable ? optionalZxidJson(report.recoverable->zxid) : nullptr},
        {"digestsCompared", report.digestsCompared},
        {"verdicts", std::move(verdicts)},
        {"findings", std::move(findings)},
        {"omittedFindings", report.omittedFindings}};
    addAssessment(out, report.verdict);
    return out;
}

boost::json::object repairPlanJson(const inspect::RepairPlan& plan) {
    boost::json::array ranges;
    for (const inspect::LostRange& range : plan.lostRanges)
        ranges.push_back(boost::json::object{{"first", hex(range.first)},
                                             {"last", hex(range.last)},
                                             {"count", range.count()},
                                             {"readable", range.readable}});

    boost::json::object out{{"zxid", hex(plan.state.zxid)},
                            {"znodes", plan.state.znodes},
                            {"exact", plan.state.doubts.empty()},
                            {"lostRanges", std::move(ranges)},
                            {"discarded", plan.lostReadable},
                            {"missing", plan.lostMissing},
                            {"paths", checkedTextsJson(plan.lostPaths)},
                            {"morePaths", plan.morePaths},
                            {"emptied", checkedTextsJson(plan.state.oversized)},
                            {"losses", checkedTextsJson(plan.losses)},
                            {"notes", checkedTextsJson(plan.notes)},
                            {"directory", nullptr}};
    addAssessment(out, plan.verdict);
    return out;
}

void printCheckReport(const inspect::CheckReport& report, const inspect::DataDirectory& directory) {
    printVerdict(std::cout, report.verdict);
    std::cout << fmt::format("Snapshots: {}. Logs: {}. Transactions: {}. Digests compared: {}.\n",
                             directory.files().snapshots.size(), directory.files().logs.size(),
                             directory.size(), report.digestsCompared);

    // A zoo.cfg can lead to other files than the user expects.
    const inspect::Files& files = directory.files();
    if (!files.singleFile) std::cout << "Directory: " << asPrintableUtf8(files.snapshotDirectory) << "\n";
    if (files.logDirectory != files.snapshotDirectory)
        std::cout << "Log directory: " << asPrintableUtf8(files.logDirectory) << "\n";

    const auto printRow = [](const std::string& server, const std::string& alone, const std::string& member) {
        std::cout << fmt::format("{:38}{:24}{}\n", server, alone, member);
    };
    if (!report.hasOnlyNotes() && !report.predictions.empty()) {
        std::cout << "\n";
        printRow("Server", "Standalone", "Ensemble member");
        for (std::size_t index = 0; index + 1 < report.predictions.size(); index += 2)
            printRow(inspect::describe(report.predictions[index].server).english(),
                     inspect::describe(report.predictions[index].outcome).english(),
                     inspect::describe(report.predictions[index + 1].outcome).english());
    }

    for (const inspect::Finding& finding : report.findings) {
        std::cout << "\n"
                  << inspect::describe(finding.severity) << ": " << asPrintableUtf8(finding.problem) << "\n"
                  << "  File:        " << asPrintableUtf8(finding.file)
                  << (finding.offset ? ", offset " + std::to_string(*finding.offset) : "") << "\n"
                  << "  Consequence: " << asPrintableUtf8(finding.consequence) << "\n";
        if (finding.remedy) std::cout << "  Remedy:      " << asPrintableUtf8(finding.remedy) << "\n";
    }

    if (report.omittedFindings > 0)
        std::cout << Core::tr("\n%1 similar {finding is|findings are} not listed.\n", report.omittedFindings);
}

void printRepairPlan(const inspect::RepairPlan& plan) {
    std::cout << "\nRepair plan\n" << plan.contents << "\n";
    printVerdict(std::cout, plan.verdict);
    if (!plan.losses.empty()) std::cout << "The repair loses:\n";
    for (const Sentence& loss : plan.losses)
        std::cout << "  " << asPrintableUtf8(loss) << "\n";
    for (const Sentence& note : plan.notes)
        std::cout << asPrintableUtf8(note) << "\n";
    if (!plan.lostPaths.empty()) std::cout << "The discarded transactions change these znodes:\n";
    for (const std::string& path : plan.lostPaths)
        std::cout << "  " << asPrintableUtf8(path) << "\n";
    if (plan.morePaths) std::cout << "  and others; viv inspect log lists them all.\n";
    std::cout.flush();
}

// Returns the exit status of a check. Its text output already states which evidence is missing.
int checkedStatus(const InspectArguments& arguments, const Verdict& verdict) {
    return arguments.json ? reportStatus(verdict, kStatusProblem) : exitStatus(verdict, kStatusProblem);
}

// Prints the plan or adds it to `json`, and then writes the copy if one was requested. Returns the exit
// status.
int planAndRepair(const CheckArguments& arguments, const inspect::DataDirectory& directory,
                  const inspect::CheckReport& report, boost::json::object& json) {
    const auto plan = inspect::planRepair(directory, report, terminalProgress());
    if (!plan) return failInspection(plan.error());
    json["repair"] = repairPlanJson(*plan);
    if (!arguments.json) printRepairPlan(*plan);
    if (!arguments.repairInto) return checkedStatus(arguments, report.verdict);

    if (plan->isIncomplete()) {
        if (arguments.json) printVerdict(std::cerr, plan->verdict);
        if (!acceptsIncomplete(arguments, "Write the incomplete copy anyway?"))
            return exitStatus(plan->verdict, kStatusProblem);
    }

    const auto written = inspect::repairInto(directory, *plan, *arguments.repairInto, terminalProgress());
    if (!written) return failInspection(written.error());
    json["repair"].as_object()["directory"] = asPrintableUtf8(*arguments.repairInto);
    if (!arguments.json)
        std::cout << "\nWrote the repaired copy to " << asPrintableUtf8(*arguments.repairInto)
                  << ". Use it as the server's dataDir. Only you can read it, so change its owner if the "
                     "server runs as another user.\n";
    return kStatusOk;
}

Result<inspect::CheckReport> checkServer(const CheckArguments& arguments,
                                         const inspect::DataDirectory& directory) {
    const auto limit = arguments.maxBuffer ? arguments.maxBuffer : directory.files().maxBuffer;
    return inspect::check(directory, {limit.value_or(inspect::kDefaultMaxBuffer)}, terminalProgress());
}

// The verdicts for Apache ZooKeeper depend on a setting that it does not read from that file.
void warnAboutConfiguredLimit(const CheckArguments& arguments, const inspect::Files& files) {
    if (arguments.maxBuffer || !files.maxBuffer) return;
    warnInspection(Sentence::data(
        fmt::format("The check uses jute.maxbuffer={0} from zoo.cfg. Apache ZooKeeper ignores it there, and "
                    "needs the JVM option -Djute.maxbuffer={0}.",
                    *files.maxBuffer)));
}

// Checks every server of a lab. The JSON describes the first one with problems, or else the first one that
// lacks evidence, or else `newest`.
int checkLab(const CheckArguments& arguments, const inspect::Files& newest) {
    auto servers = inspect::findMembers(arguments.location(), terminalProgress());
    if (!servers) return failInspection(servers.error());

    int labStatus = kStatusOk;
    boost::json::object json;
    boost::json::array members;
    for (inspect::Files& files : *servers) {
        const auto directory = inspect::DataDirectory::open(std::move(files), terminalProgress());
        if (!directory) return failInspection(directory.error());
        const auto report = checkServer(arguments, **directory);
        if (!report) return failInspection(report.error());

        const std::string& name = (*directory)->files().name;
        if (!arguments.json) {
            std::cout << (members.empty() ? "" : "\n") << "Server: " << asPrintableUtf8(name) << "\n";
            printCheckReport(*report, **directory);
        }

        const int status = checkedStatus(arguments, report->verdict);
        const bool isSound = status == kStatusOk;
        const bool isWorse = !isSound && status != labStatus && labStatus != kStatusProblem;
        if (isWorse) labStatus = status;
        if (isWorse || (labStatus == kStatusOk && name == newest.name)) json = checkReportJson(*report);
        members.push_back(boost::json::object{{"name", asPrintableUtf8(name)},
                                              {"sound", isSound},
                                              {"message", asPrintableUtf8(report->verdict.summary())}});
    }

    json["members"] = std::move(members);
    if (arguments.json) printInspectedJson(json);
    return labStatus;
}

int inspectCheck(const CheckArguments& arguments) {
    auto files = inspect::findFiles(arguments.location(), terminalProgress());
    if (!files) return failInspection(files.error());
    warnAboutConfiguredLimit(arguments, *files);
    const bool plansRepair = arguments.plan || arguments.repairInto;
    if (files->otherMembers > 0 && !plansRepair) return checkLab(arguments, *files);

    const auto directory = inspect::DataDirectory::open(std::move(*files), terminalProgress());
    if (!directory) return failInspection(directory.error());
    if (arguments.repairInto) {
        const auto usable = inspect::checkRepairDestination((*directory)->files(), *arguments.repairInto);
        if (!usable) return fail("--repair-into: " + asPrintableUtf8(usable.error().sentence()));
    }

    const auto report = checkServer(arguments, **directory);
    if (!report) return failInspection(report.error());
    boost::json::object json = checkReportJson(*report);
    if (!arguments.json) printCheckReport(*report, **directory);

    const int status = plansRepair ? planAndRepair(arguments, **directory, *report, json)
                                   : checkedStatus(arguments, report->verdict);
    if (arguments.json) printInspectedJson(json);
    return status;
}

// Returns the aspects in which a znode that exists on both sides differs.
std::vector<std::string> differingAspects(const inspect::ZnodeDifference& difference) {
    std::vector<std::string> aspects;
    if (difference.recreated) aspects.emplace_back("recreated");
    if (difference.value) aspects.emplace_back("value");
    if (difference.acl) aspects.emplace_back("acl");
    if (difference.rewritten) aspects.emplace_back("version");
    return aspects;
}

// `names` has one name for each ZnodeDifference::Kind.
using DifferenceNames = std::array<const char*, 3>;

boost::json::object znodeDifferenceJson(const inspect::ZnodeDifference& difference,
                                        const DifferenceNames& names) {
    return {{"path", asValidUtf8(difference.path)},
            {"change", names[static_cast<std::size_t>(difference.kind)]},
            {"aspects", checkedTextsJson(differingAspects(difference))}};
}

void printZnodeDifference(const inspect::ZnodeDifference& difference, const DifferenceNames& names) {
    std::string aspects;
    for (const std::string& aspect : differingAspects(difference))
        aspects += (aspects.empty() ? " (" : ", ") + aspect;
    std::cout << fmt::format("{:7} {}{}{}\n", names[static_cast<std::size_t>(difference.kind)],
                             asPrintableUtf8(difference.path), aspects, aspects.empty() ? "" : ")");
}

// Resolves --at and --to. If either is a time, it prints the result on standard error.
Result<std::pair<InspectedMoment, InspectedMoment>> comparedMoments(const DiffArguments& arguments,
                                                                    const inspect::DataDirectory& directory) {
    const auto range = inspectedRange({"--at", arguments.at}, {"--to", arguments.to}, directory);
    if (!range) return range.error();

    const inspect::TypedMoment latest{directory.lastZxid(), {}, {}};
    const inspect::TypedMoment start = range->from.value_or(latest), end = range->to.value_or(latest);
    const auto from = inspectedMoment("--at", start, directory);
    const auto to =
        range->to ? inspectedMoment("--to", end, directory) : InspectedMoment{directory.lastZxid()};
    if (!from || !to) return (from ? to : from).error();

    // The times can be in order although the zxids are not, because the clocks of leaders differ.
    if (from->zxid > to->zxid)
        return Error{Errc::Malformed, Sentence::data(fmt::format(
                                          "The range runs backwards: --at is zxid {}, and --to is zxid {}.",
                                          hex(from->zxid), hex(to->zxid)))};

    const auto text = [](const inspect::TypedMoment& moment, Zxid zxid) {
        return moment.zxid ? "zxid " + hex(zxid)
                           : fmt::format("{} (zxid {})", inspect::isoTime(moment.first), hex(zxid));
    };
    if (!start.zxid || !end.zxid)
        std::cerr << "Range: from " << text(start, from->zxid) << " to " << text(end, to->zxid) << ".\n";
    return std::pair(*from, *to);
}

int diffMoments(DiffArguments arguments) {
    if (arguments.others.size() > 1 || arguments.logDirectories.size() > 1) {
        fail("--at compares two points in time in one directory. Give one DIR and at most one PATH.");
        return kStatusUsage;
    }

    const std::string path = arguments.others.empty() ? "/" : arguments.others.front();
    if (const Sentence fault = tree::pathFault(path)) {
        fail(asPrintableUtf8(fault));
        return kStatusUsage;
    }

    if (!arguments.logDirectories.empty()) arguments.logDirectory = arguments.logDirectories.front();
    const auto directory = openInspected(arguments);
    if (!directory) return failInspection(directory.error());
    const auto moments = comparedMoments(arguments, **directory);
    if (!moments) return failInspection(moments.error());
    const auto [from, to] = *moments;

    std::vector<std::shared_ptr<const inspect::PastTree>> trees;
    for (const InspectedMoment& moment : {from, to}) {
        auto past = inspect::PastTree::at(*directory, moment.zxid, terminalProgress());
        if (!past) return failInspection(past.error());
        trees.push_back(std::move(*past));
    }

    Verdict verdict = trees[0]->verdict(from.chosen);
    const Verdict later = trees[1]->verdict(to.chosen);
    for (const Verdict::Omission& omission : later.omissions())
        verdict.omit(omission);

    if (trees[0]->tree().find(path) == nullptr && trees[1]->tree().find(path) == nullptr)
        return failAsAbsent(
            path + " does not exist at zxid " + hex(from.zxid) + " or at " + hex(to.zxid) + ".", verdict);

    const auto print = [&](const inspect::ZnodeDifference& difference) {
        constexpr DifferenceNames kNames{"deleted", "created", "changed"};
        if (!arguments.json) {
            printZnodeDifference(difference, kNames);
        } else {
            boost::json::object line = znodeDifferenceJson(difference, kNames);
            line["exact"] = verdict.isClean();
            printInspectedJson(line);
        }
        return static_cast<bool>(std::cout);
    };
    const auto done = inspect::compareTrees(trees[0]->tree(), trees[1]->tree(), path, print);
    return done ? reportStatus(verdict, kStatusOk) : failInspection(done.error());
}

constexpr DifferenceNames kMemberDifferenceNames{"first", "second", "both"};

boost::json::object memberComparisonJson(const inspect::MemberComparison& result) {
    boost::json::array members;
    for (const inspect::MemberComparison::Member& member : result.members) {
        boost::json::array operations;
        for (const inspect::Operation& operation : member.operations)
            operations.push_back(boost::json::object{{"zxid", hex(operation.zxid)},
                                                     {"time", inspect::isoTime(operation.time)},
                                                     {"session", hex(operation.session)},
                                                     {"op", operation.op},
                                                     {"path", asValidUtf8(operation.path)},
                                                     {"details", asPrintableUtf8(operation.details)},
                                                     {"rolledBack", operation.rolledBack}});
        members.push_back(boost::json::object{{"name", asPrintableUtf8(member.name)},
                                              {"firstZxid", optionalZxidJson(member.firstLogged)},
                                              {"lastZxid", hex(member.last)},
                                              {"operations", std::move(operations)}});
    }

    boost::json::value divergence;
    if (result.divergence) {
        boost::json::array znodes;
        for (const inspect::ZnodeDifference& difference : result.divergence->znodes)
            znodes.push_back(znodeDifferenceJson(difference, kMemberDifferenceNames));
        divergence = boost::json::object{{"kind", inspect::name(result.divergence->kind)},
                                         {"zxid", hex(result.divergence->zxid)},
                                         {"first", result.divergence->first},
                                         {"second", result.divergence->second},
                                         {"znodes", std::move(znodes)}};
    }

    boost::json::object out{{"diverged", result.divergence.has_value()},
                            {"message", asPrintableUtf8(result.verdict.summary())},
                            {"divergence", std::move(divergence)},
                            {"members", std::move(members)},
                            {"transactionsCompared", result.transactionsCompared},
                            {"treesCompared", result.treesCompared},
                            {"notes", checkedTextsJson(result.notes)}};
    addAssessment(out, result.verdict);
    return out;
}

void printMemberComparison(const inspect::MemberComparison& result) {
    printVerdict(std::cout, result.verdict);
    if (result.advice) std::cout << asPrintableUtf8(result.advice) << "\n";
    for (const Sentence& note : result.notes)
        std::cout << asPrintableUtf8(note) << "\n";

    for (const inspect::MemberComparison::Member& member : result.members) {
        std::cout << (result.divergence ? "\n" : "") << asPrintableUtf8(member.name) << ": "
                  << (member.firstLogged ? "logs from " + hex(*member.firstLogged) : "no transactions")
                  << ", last zxid " << hex(member.last) << "\n";
        for (const inspect::Operation& operation : member.operations)
            std::cout << fmt::format("  {}  {}  {}  {} {}  {}\n", hex(operation.zxid),
                                     inspect::isoTime(operation.time), hex(operation.session), operation.op,
                                     asPrintableUtf8(operation.path), asPrintableUtf8(operation.details));
    }

    if (!result.divergence || result.divergence->znodes.empty()) return;
    std::cout << "\nZnodes that differ (each line starts with the members that have the znode):\n";
    for (const inspect::ZnodeDifference& difference : result.divergence->znodes)
        printZnodeDifference(difference, kMemberDifferenceNames);
}

int diffMembers(const DiffArguments& arguments) {
    std::vector<inspect::Location> locations{{arguments.directory}};
    for (const std::string& other : arguments.others)
        locations.push_back({other});

    if (!arguments.logDirectories.empty() && arguments.logDirectories.size() != locations.size()) {
        fail("Give --log-dir once for each DIR, in the same order.");
        return kStatusUsage;
    }
    for (std::size_t index = 0; index < arguments.logDirectories.size(); ++index)
        locations[index].logPath = arguments.logDirectories[index];

    const auto members = inspect::openMembers(locations, terminalProgress());
    const auto result = members ? inspect::compareMembers(*members, terminalProgress())
                                : Result<inspect::MemberComparison>(members.error());
    if (!result && locations.size() <= 2)
        return fail(asPrintableUtf8(result.error().sentence()) +
                    "\nTo compare two points in time in one directory, add --at.");
    if (!result) return failInspection(result.error());

    if (arguments.json)
        printInspectedJson(memberComparisonJson(*result));
    else
        printMemberComparison(*result);
    return checkedStatus(arguments, result->verdict);
}

void addInspectDiffCommand(CLI::App& parent, Action& chosen) {
    const auto arguments = std::make_shared<DiffArguments>();
    CLI::App* const command = parent.add_subcommand(
        "diff",
        "Find the first zxid at which members differ, or list the znodes that differ between two moments");

    command
        ->add_option("DIR", arguments->directory,
                     "A data directory, a snapshot or log file, a zoo.cfg, or a lab")
        ->required();
    command->add_option("OTHER", arguments->others,
                        "The directories of the other members or, with --at, the path of a subtree");
    command
        ->add_option("--log-dir", arguments->logDirectories,
                     "The dataLogDir; give it once for each directory")
        ->allow_extra_args(false);
    command->add_flag("--json", arguments->json, "Print JSON");

    addAtOption(*command, *arguments);
    command->get_option("--at")->description("Compare the tree at this zxid or time with a later one");
    command->add_option("--to", arguments->to, "The second moment for --at (default: the last zxid)")
        ->type_name("ZXID|TIME")
        ->needs("--at");

    command->footer(
        R"(Exit status:
  0  the members have not diverged or, with --at, the list of differences is complete
  1  the command failed
  4  the members have diverged
  5  files are missing or damaged, so the comparison is incomplete)");
    command->callback([&chosen, arguments] {
        chosen = [arguments] {
            return arguments->at.empty() ? diffMembers(*arguments) : diffMoments(*arguments);
        };
    });
}

} // namespace

void addInspectCheckCommands(CLI::App& parent, Action& chosen) {
    const auto arguments = std::make_shared<CheckArguments>();
    CLI::App* const command = addInspectSubcommand(
        parent, "check", "Check the files, and report whether a server would start on them", *arguments);

    command
        ->add_option("--jute-maxbuffer", arguments->maxBuffer,
                     "The server's jute.maxbuffer in bytes (default: from zoo.cfg, or 1048575)")
        ->type_name("BYTES")
        ->check(CLI::Range(1024, INT32_MAX).description(""));
    command->add_flag("--plan", arguments->plan,
                      "Print what a repair would keep and lose, without writing a copy");
    command
        ->add_option("--repair-into", arguments->repairInto, "Write a repaired copy into this new directory")
        ->type_name("NEW")
        ->excludes("--plan");
    command->add_flag("--incomplete", arguments->incomplete, "Write the copy even if it lacks data, or may")
        ->needs("--repair-into");

    command->footer(
        R"(Exit status:
  0  the directory is sound, or a repaired copy was written
  1  the command failed
  4  the directory has problems or, with --repair-into, the copy would lose data
  5  files are missing or cannot be opened, so the check is incomplete)");
    command->callback([&chosen, arguments] { chosen = [arguments] { return inspectCheck(*arguments); }; });

    addInspectDiffCommand(parent, chosen);
}

} // namespace zk::viv
