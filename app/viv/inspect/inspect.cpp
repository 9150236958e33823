// viv inspect: the parts that all subcommands share, and viv inspect log.
#include "viv/inspect/inspect.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/escaping.h"
#include "viv/common/terminal.h"

#include "inspect/moment.h"
#include "inspect/operations.h"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <chrono>
#include <cstdio>

namespace zk::viv {

namespace {

// One line on standard error that is overwritten with each report, and erased at the end.
class InspectProgressLine {
  public:
    InspectProgressLine() = default;
    InspectProgressLine(const InspectProgressLine&) = delete;
    InspectProgressLine& operator=(const InspectProgressLine&) = delete;
    ~InspectProgressLine() {
        if (width_ > 0) std::cerr << '\r' + std::string(width_, ' ') + '\r';
    }

    void show(const inspect::Progress& progress) {
        constexpr std::size_t kLongestStage = 50; // A line that wraps could not be overwritten.
        const auto now = std::chrono::steady_clock::now();
        if (now < due_) return;
        due_ = now + std::chrono::milliseconds(100);
        std::string line = shortened(withoutControls(progress.stage.english()), kLongestStage);
        if (progress.total > 0) line += ": " + std::to_string(progress.done * 100 / progress.total) + "%";
        width_ = std::max(width_, line.size());
        line.resize(width_, ' ');
        std::cerr << '\r' + line;
    }

  private:
    std::chrono::steady_clock::time_point due_ =
        std::chrono::steady_clock::now() + std::chrono::milliseconds(300);
    std::size_t width_ = 0;
};

void warnAboutDamage(const inspect::DataDirectory& directory) {
    constexpr std::size_t kMostOfEach = 5;
    const std::size_t places = std::min(directory.damage().size(), kMostOfEach);
    const std::size_t gaps = std::min(directory.gaps().size(), kMostOfEach);
    for (std::size_t at = 0; at < places; ++at)
        warnInspection(directory.damage()[at].text);
    for (std::size_t at = 0; at < gaps; ++at)
        warnInspection(Sentence::data("Transactions are missing between " + hex(directory.gaps()[at].after) +
                                      " and " + hex(directory.gaps()[at].before) + "."));
    const std::size_t others =
        directory.damage().size() + directory.unlistedDamage() + directory.gaps().size() - places - gaps;
    if (others > 0)
        warnInspection(Sentence::data("Further problems: " + std::to_string(others) +
                                      ". Run viv inspect check for details."));
}

Error errorOfOption(const std::string& option, const Error& error) {
    return {error.code, Sentence::data(option + ": " + error.message())};
}

struct InspectLogArguments : InspectArguments {
    std::string path, from, to;
    std::vector<std::string> ops, sessions;
    bool csv = false;
};

// Prints the reason and returns nothing if an option is invalid.
std::optional<inspect::Filter> inspectLogFilter(const InspectLogArguments& arguments,
                                                const inspect::DataDirectory& directory) {
    std::vector<std::pair<std::string, std::string>> conditions;
    if (!arguments.path.empty()) conditions.emplace_back("path", arguments.path);
    for (const std::string& op : arguments.ops)
        conditions.emplace_back("op", op);
    for (const std::string& session : arguments.sessions)
        conditions.emplace_back("session", session);

    inspect::Filter filter;
    for (const auto& [key, value] : conditions)
        if (const auto added = inspect::addCondition(filter, key, value); !added) {
            std::cerr << (key == "path" ? "" : "--" + key + ": ") << withoutControls(added.error().message())
                      << "\n";
            return std::nullopt;
        }

    const auto given = [](const std::string& text) {
        return text.empty() ? std::nullopt : std::optional(text);
    };
    const bool hasAt = !arguments.at.empty();
    const auto range =
        inspectedRange({"--from", given(arguments.from)},
                       {hasAt ? "--at" : "--to", given(hasAt ? arguments.at : arguments.to)}, directory);
    const Result<void> possible = range ? inspect::checkCanMatch(filter) : Result<void>(range.error());
    if (!possible) {
        failInspection(possible.error());
        return std::nullopt;
    }

    filter.range = *range;
    return filter;
}

int inspectLog(const InspectLogArguments& arguments) {
    using Format = inspect::Selection::Format;
    const auto directory = openInspected(arguments);
    if (!directory) return failInspection(directory.error());

    // An invalid --at has the same exit status as in the other subcommands.
    if (!arguments.at.empty() && !inspect::readMoment(arguments.at, **directory))
        return failInspection(inspectedMoment(arguments, **directory).error());
    auto filter = inspectLogFilter(arguments, **directory);
    if (!filter) return kStatusUsage;

    inspect::TypedRange shown = filter->range;
    if (std::optional<inspect::TypedMoment>& end = filter->range.to; end && !arguments.at.empty()) {
        const auto moment = inspectedMoment("--at", *end, **directory);
        if (!moment) return failInspection(moment.error());
        if (!end->truncated) end->last = end->first; // Unlike --to, --at names an instant.
        shown.to = end;
        end->zxid = moment->zxid;
    }

    if (const Sentence range = inspect::describeRange(shown, **directory)) std::cerr << range << "\n";

    const auto selection = inspect::Selection::of(*directory, *filter, terminalProgress());
    if (!selection) return failInspection(selection.error());
    if ((*selection)->size() == 0 && (*directory)->size() > 0 && terminals().err)
        std::cerr << "No transactions match.\n";

    Format format = Format::Text;
    if (arguments.json)
        format = Format::JsonLines;
    else if (arguments.csv)
        format = Format::Csv;

    // Progress would be mixed with the output of a pager or grep, so it is shown only for a file.
    const bool toFile = !terminals().out && std::ftell(stdout) >= 0;
    const auto written =
        (*selection)->write(std::cout, format, toFile ? terminalProgress() : inspect::OnProgress());
    if (!std::cout) return kStatusFailed; // main() prints the error.
    if (!written) return failInspection(written.error());
    return reportStatus(inspect::logVerdict(**directory, shown), kStatusOk);
}

void addInspectLogCommand(CLI::App& parent, Action& chosen) {
    const auto arguments = std::make_shared<InspectLogArguments>();
    CLI::App* const command = addInspectSubcommand(
        parent, "log", "List the transactions, with one line for each operation", *arguments);

    command->add_option("PATH", arguments->path,
                        "List only the operations on this znode and its descendants");
    command
        ->add_option("--op", arguments->ops,
                     "List only these operations, separated by commas: create, delete, setData, setACL, "
                     "check, reconfig, "
                     "createSession, closeSession, error or multi")
        ->allow_extra_args(false);
    command
        ->add_option("--session", arguments->sessions,
                     "List only the operations of these session IDs, separated by commas")
        ->allow_extra_args(false);

    command->add_option("--from", arguments->from, "Start at this zxid or time")->type_name("ZXID|TIME");
    CLI::Option* const to =
        command->add_option("--to", arguments->to, "End with this zxid or time")->type_name("ZXID|TIME");
    addAtOption(*command, *arguments);
    to->excludes("--at");

    command->add_flag("--csv", arguments->csv, "Print CSV for a spreadsheet")->excludes("--json");
    command->footer("Exit status: 5 if transactions in the range are missing or cannot be read.");
    command->callback([&chosen, arguments] { chosen = [arguments] { return inspectLog(*arguments); }; });
}

} // namespace

CLI::App* addInspectSubcommand(CLI::App& parent, const std::string& name, const std::string& description,
                               InspectArguments& arguments) {
    CLI::App* const command = parent.add_subcommand(name, description);
    command
        ->add_option("DIR", arguments.directory,
                     "A data directory, a snapshot or log file, a zoo.cfg, or a lab")
        ->required();
    command->add_option("--log-dir", arguments.logDirectory,
                        "The dataLogDir, if the logs are in a separate directory");
    command->add_flag("--json", arguments.json, "Print JSON");
    return command;
}

void addAtOption(CLI::App& command, InspectArguments& arguments) {
    command
        .add_option("--at", arguments.at,
                    "Ignore the transactions after this zxid or time, such as 0x100000012, 20:14 or "
                    "2026-03-01T20:14:07")
        ->type_name("ZXID|TIME");
}

inspect::OnProgress terminalProgress() {
    if (!terminals().err) return {};
    return [line = std::make_shared<InspectProgressLine>()](const inspect::Progress& progress) {
        line->show(progress);
        return true;
    };
}

Result<std::shared_ptr<const inspect::DataDirectory>> openInspected(const InspectArguments& arguments,
                                                                    bool warn) {
    auto files = inspect::findFiles(arguments.location(), terminalProgress());
    if (!files) return files.error();
    auto directory = inspect::DataDirectory::open(std::move(*files), terminalProgress());
    if (directory && warn) warnAboutDamage(**directory);
    return directory;
}

Result<InspectedMoment> inspectedMoment(const InspectArguments& arguments,
                                        const inspect::DataDirectory& directory) {
    if (arguments.at.empty()) return InspectedMoment{directory.lastZxid()};
    const auto moment = inspect::readMoment(arguments.at, directory);
    if (!moment) return errorOfOption("--at", moment.error());
    return inspectedMoment("--at", *moment, directory);
}

Result<InspectedMoment> inspectedMoment(const std::string& option, const inspect::TypedMoment& moment,
                                        const inspect::DataDirectory& directory) {
    using enum inspect::PastTree::Chosen;
    const auto zxid = inspect::zxidOfMoment(moment, directory);
    if (!zxid) return errorOfOption(option, zxid.error());
    return InspectedMoment{*zxid, moment.zxid ? ByZxid : ByTime};
}

Result<inspect::TypedRange> inspectedRange(const RangeOption& from, const RangeOption& to,
                                           const inspect::DataDirectory& directory) {
    for (const RangeOption& option : {from, to}) {
        if (!option.value) continue;
        if (const auto moment = inspect::readMoment(*option.value, directory); !moment)
            return errorOfOption(option.name, moment.error());
    }
    auto range = inspect::readRange(from.value, to.value, directory);
    if (!range) return errorOfOption(from.name + " and " + to.name, range.error());
    return range;
}

int failInspection(const Error& error) {
    return fail(withoutControls(error.message()));
}

int failAsAbsent(const std::string& message, const Verdict& verdict) {
    const int failed = fail(withoutControls(message));
    const int status = reportStatus(verdict, kStatusOk);
    return status == kStatusOk ? failed : status;
}

void warnInspection(const Sentence& text) {
    std::cerr << "Warning: " << withoutControls(text.english()) << "\n";
}

void printVerdict(std::ostream& out, const Verdict& verdict) {
    out << asPrintableUtf8(verdict.summary()) << "\n";
    if (const Sentence remedy = verdict.remedy()) out << asPrintableUtf8(remedy) << "\n";
}

void printInspected(std::string_view text) {
    static const bool toTerminal = terminals().out;
    if (toTerminal)
        std::cout << withoutControls(text, "\n\t");
    else
        std::cout << text;
}

void printInspectedJson(const boost::json::object& object) {
    std::cout << escapedJson(boost::json::serialize(object)) << "\n";
}

bool acceptsIncomplete(const InspectArguments& arguments, const std::string& question) {
    if (arguments.incomplete || (canAskUser() && askYesOrNo(question))) return true;
    std::cerr << "Nothing was written. To accept an incomplete result, add --incomplete.\n";
    return false;
}

void addInspectCommand(CLI::App& program, Action& chosen) {
    CLI::App* const command = program.add_subcommand(
        "inspect", "Read the transactions and past states in a server's data directory, without changing it");
    command->require_subcommand(1);
    addInspectLogCommand(*command, chosen);
    addInspectTreeCommands(*command, chosen);
    addInspectCheckCommands(*command, chosen);
}

std::string asValidUtf8(std::string text) {
    if (!isUtf8(text)) std::ranges::replace_if(text, [](unsigned char byte) { return byte >= 0x80; }, '?');
    return text;
}

std::string asPrintableUtf8(std::string_view text) {
    return asValidUtf8(withoutControls(text));
}

} // namespace zk::viv
