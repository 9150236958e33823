// The subcommands of viv inspect that show znodes as they were: get, ls, export, history and deleted.
#include "viv/inspect/inspect.h"

#include "viv/common/terminal.h"

#include "base/path.h"
#include "formats/subtree_file.h"
#include "inspect/moment.h"
#include "inspect/versions.h"
#include "shell/print.h"
#include "shell/text.h"
#include "storage/disk.h"
#include "subtrees/protection.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <fmt/format.h>

#include <set>

namespace zk::viv {

namespace {

using inspect::PastTree;

struct PastArguments : InspectArguments {
    std::string path = "/";
    std::string text;         // The argument of deleted.
    std::string file, format; // The options of export.
    bool stat = false, recursive = false;
    std::size_t limit = 100;
    bool hasLimit = false; // True if --limit was given.
};

std::vector<jute::Acl> printableAcl(std::vector<jute::Acl> acl) {
    for (jute::Acl& entry : acl)
        entry.id = {asPrintableUtf8(entry.id.scheme), asPrintableUtf8(entry.id.id)};
    return acl;
}

// Returns the ACL in the form that setAcl accepts.
std::string aclOnOneLine(const std::vector<jute::Acl>& acl) {
    std::string text;
    for (const jute::Acl& entry : printableAcl(acl))
        text += fmt::format("{}{}:{}:{}", text.empty() ? "" : ",", entry.id.scheme, entry.id.id,
                            shell::permsText(entry.perms));
    return text;
}

// Returns the fields that identify the state in every JSON result.
boost::json::object pastStateJson(const PastTree& past, const std::string& path) {
    boost::json::object out{{"path", path}, {"zxid", hex(past.zxid())}, {"time", nullptr}};
    if (const auto time = past.time()) out["time"] = inspect::isoTime(*time);
    out["accuracy"] = inspect::name(past.accuracy());
    if (past.caveat()) out["caveat"] = asPrintableUtf8(past.caveat().english());
    return out;
}

boost::json::object deletionJson(const inspect::Deletion& deletion) {
    boost::json::object out{{"path", deletion.path},
                            {"zxid", hex(deletion.zxid)},
                            {"time", inspect::isoTime(deletion.time)},
                            {"session", hex(deletion.session)},
                            {"znodes", deletion.znodes},
                            {"lastIntact", hex(deletion.lastIntact)},
                            {"ephemeral", deletion.ephemeral}};
    if (const auto& root = deletion.deletedWith)
        out["deletedWith"] = boost::json::object{{"path", root->path}, {"znodes", root->znodes}};
    return out;
}

// Returns a sentence that names the root of the recursive delete.
std::string deletedWithText(const std::string& path, const inspect::Deletion::Ancestor& root) {
    return fmt::format("{} was deleted with {} ({} znodes).", path, root.path, root.znodes);
}

// Reports that the znode does not exist, and how to get it if it was deleted. Returns the exit status.
int reportMissingZnode(const PastArguments& arguments, const PastTree& past, const Verdict& verdict) {
    std::string message = fmt::format("{} does not exist at zxid {}.", arguments.path, hex(past.zxid()));
    const auto deletion =
        inspect::deletionBefore(*past.directory(), arguments.path, past.zxid(), terminalProgress());

    boost::json::object out = pastStateJson(past, arguments.path);
    if (deletion && *deletion) {
        const inspect::Deletion& found = **deletion;
        message += fmt::format(" It was deleted at {} (zxid {}, session {}). Use --at {} to read it as it "
                               "was before the deletion.",
                               inspect::isoTime(found.time), hex(found.zxid), hex(found.session),
                               hex(found.lastIntact));
        if (found.deletedWith) message += " " + deletedWithText(found.path, *found.deletedWith);
        out["deletion"] = deletionJson(found);
    } else {
        message +=
            " Use viv inspect history to see when it existed, or viv inspect deleted to search by name.";
    }

    out["error"] = "NoNode";
    out["message"] = message;
    if (arguments.json) printInspectedJson(out);
    return failAsAbsent(message, verdict);
}

// The znode at PATH, in the tree at --at.
struct PastZnode {
    const PastTree& past;
    PastTree::Chosen chosen;
    const tree::Znode& znode;
};

// Rebuilds the tree, and calls `show` if the znode exists. Both functions return the exit status.
int withPastZnode(const PastArguments& arguments, int (*show)(const PastArguments&, const PastZnode&)) {
    const auto directory = openInspected(arguments);
    if (!directory) return failInspection(directory.error());
    const auto moment = inspectedMoment(arguments, **directory);
    if (!moment) return failInspection(moment.error());
    const auto rebuilt = PastTree::at(*directory, moment->zxid, terminalProgress());
    if (!rebuilt) return failInspection(rebuilt.error());

    const PastTree& past = **rebuilt;
    const tree::Znode* const znode = past.tree().find(arguments.path);
    if (znode == nullptr) return reportMissingZnode(arguments, past, past.verdict(moment->chosen));
    return show(arguments, {past, moment->chosen, *znode});
}

int showPastValue(const PastArguments& arguments, const PastZnode& found) {
    const auto& [past, chosen, znode] = found;
    if (arguments.json) {
        boost::json::object out = pastStateJson(past, arguments.path);
        shell::addDataJson(out, Buffer(znode.data()));
        out["stat"] = shell::statJson(znode.stat());
        out["acl"] = shell::aclJson(printableAcl(past.tree().acl(znode)));
        printInspectedJson(out);
        return reportStatus(past.verdict(chosen), kStatusOk);
    }

    const std::string_view value = znode.data().value_or("");
    if (!terminals().out && !arguments.stat) {
        std::cout << value;
    } else if (shell::isPlainText(value)) {
        printInspected(value);
        std::cout << (value.ends_with('\n') ? "" : "\n");
    } else {
        std::cout << shell::hexDump(value);
    }

    if (arguments.stat)
        std::cout << shell::statText(znode.stat()) << "acl = " << aclOnOneLine(past.tree().acl(znode))
                  << "\n";
    return reportStatus(past.verdict(chosen), kStatusOk);
}

int showPastChildren(const PastArguments& arguments, const PastZnode& found) {
    const auto& [past, chosen, znode] = found;
    boost::json::array list;
    const auto print = [&](std::string_view line) {
        if (arguments.json)
            list.emplace_back(line);
        else
            printInspected(fmt::format("{}\n", line));
        return std::cout.good();
    };

    if (arguments.recursive) {
        inspect::walkSubtree(past.tree(), arguments.path,
                             [&print](const std::string& path, const tree::Znode&) { return print(path); });
    } else {
        std::vector<std::string_view> names(znode.children().begin(), znode.children().end());
        std::ranges::sort(names);
        std::ranges::for_each(names, print);
    }

    if (arguments.json) {
        boost::json::object out = pastStateJson(past, arguments.path);
        out[arguments.recursive ? "paths" : "children"] = std::move(list);
        out["stat"] = shell::statJson(znode.stat());
        printInspectedJson(out);
    }
    return reportStatus(past.verdict(chosen), kStatusOk);
}

// The file is never replaced, because it could be one of the files that are being inspected.
Result<void> checkPastExportFile(const std::string& file) {
    std::error_code ignored; // Creating the file reports any other problem.
    if (!std::filesystem::exists(std::filesystem::symlink_status(pathOf(file), ignored))) return {};
    return Error{storage::Errc::Io,
                 Sentence::data(file + " already exists. Choose another name, or delete it.")};
}

void warnOfMissingZnodes(const PastTree& past, const std::string& path) {
    const auto fuller = inspect::findFullerTree(past, path, terminalProgress());
    if (!fuller) return warnInspection(fuller.error().sentence());
    if (!*fuller) return;

    warnInspection(Sentence::data(fmt::format("{} To export the earlier tree, use --at {}.",
                                              inspect::missingZnodesWarning(**fuller, path).english(),
                                              hex((*fuller)->zxid))));
}

int exportPastSubtree(const PastArguments& arguments, const PastZnode& found) {
    const PastTree& past = found.past;
    const int status = reportStatus(past.verdict(found.chosen), kStatusOk);
    if (status != kStatusOk && !acceptsIncomplete(arguments, "Write the incomplete export anyway?"))
        return status;

    const auto branch = past.subtree(arguments.path, terminalProgress(), found.chosen);
    if (!branch) return failInspection(branch.error());
    if (branch->znodes.empty() && branch->leftOut > 0) {
        fail("Nothing was written, because the files contain no complete znode of " +
             asPrintableUtf8(arguments.path) + ".");
        return kStatusCannotTell;
    }
    if (branch->znodes.empty())
        return fail(arguments.path +
                    " is an ephemeral znode, which cannot be exported. Use viv inspect get to "
                    "read its value.");
    warnOfMissingZnodes(past, arguments.path);

    const bool toFile = !arguments.file.empty();
    bool asJson = toFile ? arguments.file.ends_with(".json") : arguments.json;
    if (!arguments.format.empty()) asJson = arguments.format == "json";
    const auto form = asJson ? formats::ExportForm::Json : formats::ExportForm::Text;

    if (branch->ephemerals > 0) std::cerr << "Ephemeral znodes skipped: " << branch->ephemerals << ".\n";
    if (const Sentence warning = subtrees::omittedQuotasWarning(*branch)) std::cerr << warning << "\n";
    if (toFile)
        if (const auto unused = checkPastExportFile(arguments.file); !unused)
            return failInspection(unused.error());

    const auto print = [](std::string_view piece) {
        printInspected(piece);
        return std::cout.good();
    };
    const auto size = toFile ? formats::saveSubtreeFile(arguments.file, *branch, form)
                             : Result<std::uint64_t>(formats::writeSubtree(*branch, form, print));
    if (!size) return failInspection(size.error());
    if (*size > formats::kSubtreeFileLimit)
        return fail("The export is too large for import. Export smaller subtrees instead.");
    if (!toFile) return kStatusOk;

    if (const auto counts = subtrees::protectionOf(branch->znodes);
        counts.unreadable + counts.withDigests > 0)
        std::cerr << Core::tr("The export contains protected data: %1 {value|values} with restricted read "
                              "access and %2 {ACL|ACLs} with password digests.",
                              counts.unreadable, counts.withDigests)
                  << "\n";

    const std::size_t count = branch->znodes.size();
    boost::json::object out = pastStateJson(past, arguments.path);
    out.insert(
        {{"file", arguments.file}, {"znodes", count}, {"bytes", *size}, {"ephemerals", branch->ephemerals}});
    if (arguments.json)
        printInspectedJson(out);
    else
        std::cout << Core::tr("Exported %1 {znode|znodes} (%2 {byte|bytes}) at zxid %3 to %4\n", count, *size,
                              hex(past.zxid()), arguments.file);
    return kStatusOk;
}

int inspectGet(const PastArguments& arguments) {
    return withPastZnode(arguments, showPastValue);
}

int inspectLs(const PastArguments& arguments) {
    return withPastZnode(arguments, showPastChildren);
}

int inspectExport(const PastArguments& given) {
    PastArguments arguments = given;
    if (arguments.file == "-") arguments.file.clear();
    if (tree::isReserved(arguments.path))
        return fail(arguments.path + " is reserved for ZooKeeper. Choose another path.");
    if (arguments.file.empty() && arguments.json && arguments.format == "text") {
        std::cerr << "With --json, --format text requires --output.\n";
        return kStatusUsage;
    }
    // The file is checked first, because rebuilding the tree can take a long time.
    if (!arguments.file.empty())
        if (const auto unused = checkPastExportFile(arguments.file); !unused)
            return failInspection(unused.error());
    return withPastZnode(arguments, exportPastSubtree);
}

std::string_view versionChangeName(const inspect::Version& version) {
    switch (version.change) {
    case inspect::Version::Change::Snapshot: return "snapshot";
    case inspect::Version::Change::Created: return "create";
    case inspect::Version::Change::ValueSet: return "setData";
    case inspect::Version::Change::AclSet: return "setACL";
    case inspect::Version::Change::Deleted: return "delete";
    case inspect::Version::Change::Expired: break;
    }

    // The same transaction ends a session that expires and one that its client closes.
    return version.ephemeral ? "sessionEnd" : "expire";
}

void printVersionJson(const std::string& path, const inspect::Version& version) {
    boost::json::object out{{"path", path},
                            {"zxid", hex(version.zxid)},
                            {"time", inspect::isoTime(version.time)},
                            {"session", hex(version.session)},
                            {"op", versionChangeName(version)},
                            {"version", version.version},
                            {"ephemeral", version.ephemeral},
                            {"afterGap", version.afterGap}};
    if (version.value) shell::addDataJson(out, *version.value);
    if (version.acl) out["acl"] = shell::aclJson(printableAcl(*version.acl));
    printInspectedJson(out);
}

std::string versionDetails(const inspect::Version& version) {
    constexpr std::size_t kLongestValue = 60;
    if (version.change == inspect::Version::Change::AclSet && version.acl) return aclOnOneLine(*version.acl);
    if (!version.value) return {};
    const Buffer& value = *version.value;
    std::string text = fmt::format("version {}{}: ", version.version, version.ephemeral ? ", ephemeral" : "");
    if (!value) return text + "null";
    if (!shell::isPlainText(*value))
        return text + Core::tr("binary, %1 {byte|bytes}", value->size()).english();
    return text + '"' + withoutControls(shortened(*value, kLongestValue)) + '"';
}

// Reports that a list was cut. That makes the result incomplete, unless the user has chosen the limit.
void omitUnlisted(const PastArguments& arguments, const Sentence& reason, Verdict& verdict) {
    const Sentence remedy = Core::tr("Use --limit to see more.");
    if (arguments.hasLimit)
        std::cerr << reason << " " << remedy << "\n";
    else
        verdict.omit({"limit", reason, remedy});
}

int inspectHistory(const PastArguments& arguments) {
    const auto directory = openInspected(arguments);
    if (!directory) return failInspection(directory.error());
    const auto moment = inspectedMoment(arguments, **directory);
    if (!moment) return failInspection(moment.error());

    inspect::VersionLimits limits;
    limits.versions = arguments.limit;
    limits.upTo = moment->zxid;
    const auto versions = inspect::versionsOf(**directory, arguments.path, limits, terminalProgress());
    if (!versions) return failInspection(versions.error());

    inspect::TypedRange range;
    if (!arguments.at.empty()) range.to = inspect::readMoment(arguments.at, **directory).value();
    Verdict verdict = inspect::historyVerdict(**directory, range, *versions);
    if (versions->list.empty())
        return failAsAbsent(
            fmt::format("No version of {} was found up to zxid {}. Use viv inspect deleted to search by "
                        "name.",
                        arguments.path, hex(moment->zxid)),
            verdict);
    if (versions->omitted > 0)
        omitUnlisted(arguments,
                     Core::tr("About %1 older {version is|versions are} not shown.", versions->omitted),
                     verdict);

    for (const inspect::Version& version : versions->list) {
        if (arguments.json) {
            printVersionJson(arguments.path, version);
            continue;
        }

        if (version.afterGap) std::cout << "(Transactions are missing here.)\n";
        const std::string details = versionDetails(version);
        std::cout << fmt::format("{:<12}  {}  {:<18}  {:<{}}{}\n", hex(version.zxid),
                                 inspect::isoTime(version.time),
                                 version.session != 0 ? hex(version.session) : "-",
                                 versionChangeName(version), details.empty() ? 1 : 10, details);
    }
    return reportStatus(verdict, kStatusOk);
}

std::string deletionLine(const inspect::Deletion& deletion) {
    std::string details = Core::tr("%1 {znode|znodes}", deletion.znodes).english();
    if (deletion.ephemeral) details += ", ephemeral";
    if (deletion.recreated) details += ", created again";
    if (deletion.olderSiblings > 0)
        details += fmt::format(", latest of {} sequential znodes", deletion.olderSiblings + 1);

    return fmt::format("{}  {:<18}  --at {:<12}  {} ({})\n", inspect::isoTime(deletion.time),
                       hex(deletion.session), hex(deletion.lastIntact), deletion.path, details);
}

int inspectDeleted(const PastArguments& arguments) {
    const auto directory = openInspected(arguments, false);
    if (!directory) return failInspection(directory.error());

    // A person gets the likeliest deletions first, and one line for the turnover of each lock or queue.
    const bool isRanked = !arguments.hasLimit && !arguments.json;
    const inspect::DeletionLimits limits{arguments.limit, arguments.hasLimit ? 0 : inspect::kNotableDeletions,
                                         isRanked};
    auto found = inspect::findDeleted(**directory, arguments.text, limits, terminalProgress());
    if (!found) return failInspection(found.error());
    if (!isRanked) std::ranges::stable_sort(*found, std::greater(), &inspect::Deletion::zxid);

    for (const inspect::Deletion& deletion : *found) {
        boost::json::object out = deletionJson(deletion);
        out["recreated"] = deletion.recreated;
        if (arguments.json)
            printInspectedJson(out);
        else
            printInspected(deletionLine(deletion));
    }

    std::set<std::pair<Zxid, std::string>> roots;
    for (const inspect::Deletion& deletion : *found) {
        const auto& root = deletion.deletedWith;
        if (root && !arguments.json && roots.emplace(deletion.lastIntact, root->path).second)
            std::cerr << withoutControls(deletedWithText(deletion.path, *root)) << "\n";
    }
    if (std::ranges::any_of(*found, &inspect::Deletion::olderSiblings))
        std::cerr << "To list each sequential znode, use --limit.\n";

    Verdict verdict = inspect::deletionVerdict(**directory, found->size());
    if (found->size() >= arguments.limit)
        omitUnlisted(arguments, Core::tr("There may be other deletions."), verdict);
    const int status = reportStatus(verdict, kStatusOk);
    if (found->empty() && status == kStatusOk) printVerdict(std::cerr, verdict);
    return status;
}

// Adds PATH, which may end with a slash, and --at.
void addPastPathOptions(CLI::App& command, PastArguments& arguments, const std::string& description,
                        bool required) {
    const auto normalise = [](std::string& path) {
        if (path.size() > 1 && path.back() == '/') path.pop_back();
        return tree::pathFault(path).english();
    };
    command.add_option("PATH", arguments.path, description)
        ->required(required)
        ->transform(CLI::Validator(normalise, ""));
    addAtOption(command, arguments);
}

void addPastLimitOption(CLI::App& command, PastArguments& arguments, const std::string& description) {
    command.add_option("--limit", arguments.limit, description)
        ->check(CLI::Range(1, 1'000'000))
        ->each([&arguments](const std::string&) { arguments.hasLimit = true; })
        ->capture_default_str();
}

} // namespace

void addInspectTreeCommands(CLI::App& parent, Action& chosen) {
    const auto arguments = std::make_shared<PastArguments>();
    const auto add = [&](const std::string& name, const std::string& description,
                         int (*run)(const PastArguments&)) -> CLI::App& {
        CLI::App* const command = addInspectSubcommand(parent, name, description, *arguments);
        command->footer("Exit status: 5 if the result may be incomplete, for example because files are "
                        "missing or damaged.");
        command->callback(
            [&chosen, arguments, run] { chosen = [arguments, run] { return run(*arguments); }; });
        return *command;
    };
    CLI::App& get = add("get", "Print the value of a znode as it was", inspectGet);
    addPastPathOptions(get, *arguments, "The znode", true);
    get.add_flag("-s,--stat", arguments->stat, "Also print the Stat and the ACL");

    CLI::App& ls = add("ls", "List the children of a znode as they were", inspectLs);
    addPastPathOptions(ls, *arguments, "The znode (default: /)", false);
    ls.add_flag("-R,--recursive", arguments->recursive, "List the paths of the whole subtree");

    CLI::App& history = add("history", "List the versions of a znode, oldest first", inspectHistory);
    addPastPathOptions(history, *arguments, "The znode, which may have been deleted", true);
    addPastLimitOption(history, *arguments, "List at most this many of the newest versions");

    CLI::App& deleted = add("deleted", "Find deleted znodes by name", inspectDeleted);
    deleted.add_option("TEXT", arguments->text, "List only the paths that contain this text, ignoring case");
    addPastLimitOption(
        deleted, *arguments,
        "List this many of the latest deletions, instead of exact matches and large subtrees first");

    CLI::App& exporter =
        add("export", "Export a subtree as it was, for the shell's import command", inspectExport);
    addPastPathOptions(exporter, *arguments, "The root of the subtree (default: /)", false);
    exporter
        .add_option("-o,--output", arguments->file,
                    "Write a new file that only you can read, instead of standard output")
        ->type_name("FILE");
    exporter
        .add_option("--format", arguments->format,
                    "The format of the export (default: json if FILE ends with .json)")
        ->check(CLI::IsMember({"text", "json"}));
    exporter.add_flag("--incomplete", arguments->incomplete,
                      "Export a state that is not exact. The file lists unknown znodes as omitted, and "
                      "import --delete rejects it");
    exporter.footer(
        "Exit status: 5 if the state is not exact. Nothing is then written, unless --incomplete is given.");
}

} // namespace zk::viv
