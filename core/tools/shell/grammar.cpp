#include "shell/grammar.h"

#include "base/encoding.h"
#include "base/error_category.h"
#include "base/parse.h"

#include <algorithm>
#include <limits>
#include <optional>

namespace zk::shell {

namespace {

constexpr Spec kSpecs[] = {
    {Verb::AddWatch, "addWatch", "[-m mode] path",
     "Add a persistent watch. -m sets the mode: PERSISTENT or PERSISTENT_RECURSIVE (the default).", "m=text",
     1, 1, true},
    {Verb::AddAuth, "addauth", "scheme auth",
     "Authenticate the session, for example: addauth digest user:password", "", 2, 2, false},
    {Verb::Close, "close", "", "Close the session.", "", 0, 0, false},
    {Verb::Config, "config", "[-c] [-w] [-s]",
     "Print the ensemble's configuration. -c prints only the version and client addresses, -w sets a watch, "
     "-s also prints the stat.",
     "c w s", 0, 0, false},
    {Verb::Connect, "connect", "host:port,...[/chroot]", "Close the session and open a new one.", "", 0, 1,
     false},
    {Verb::Create, "create", "[-s] [-e] [-c] [-t ttl] [-p] [-b] [--no-check] path [data|-file file] [acl]",
     "Create a znode. -s makes it sequential, -e ephemeral, -c a container; -t sets a time to live in "
     "milliseconds. -p creates missing parents, -b decodes the data from Base64, -file reads it from a file. "
     "Without an ACL, the znode takes its parent's. --no-check allows an invalid value or ACL.",
     "s e c t=long p b file=text no-check", 1, 3, true},
    {Verb::Delete, "delete", "[-v version] [--erase-indexes] path",
     "Delete a znode that has no children. -v requires the znode to have the given version. "
     "--erase-indexes allows removing replicas from a Solr collection.",
     "v=int erase-indexes", 1, 1, true},
    {Verb::DeleteAll, "deleteall", "path [-b batch size] [--yes] [--erase-indexes]",
     "Delete a znode and all its descendants. -b limits the number of requests in flight, --yes allows the "
     "path /. --erase-indexes allows removing replicas from a Solr collection.",
     "b=int yes erase-indexes", 1, 1, true},
    {Verb::DelQuota, "delquota", "[-n|-b|-N|-B] path",
     "Remove a subtree's quota. To remove only one limit, use -n (znode count), -b (bytes), -N (hard count) "
     "or -B (hard bytes).",
     "n b N B", 1, 1, true},
    {Verb::Get, "get", "[-s] [-w] [-b] [-x] [--decode] [-file file [-f]] path",
     "Print a znode's data. -s also prints the stat, -w sets a watch, -b prints Base64, -x prints a hex "
     "dump, --decode decompresses and decodes the data. -file writes the exact bytes to a file, and -f "
     "replaces an existing one.",
     "s w b x -decode file=text f", 1, 1, true},
    {Verb::GetAcl, "getAcl", "[-s] path", "Print a znode's ACL. -s also prints the stat.", "s", 1, 1, true},
    {Verb::GetAllChildrenNumber, "getAllChildrenNumber", "path",
     "Print the number of descendants of a znode.", "", 1, 1, true},
    {Verb::GetEphemerals, "getEphemerals", "path",
     "List this session's ephemeral znodes. If a path is given, list only those that start with it.", "", 0,
     1, true},
    {Verb::Help, "help", "[command]", "List all commands, or describe one command.", "", 0, 1, false},
    {Verb::History, "history", "", "List the most recent commands.", "", 0, 0, false},
    {Verb::ListQuota, "listquota", "path", "Print a subtree's quota and current usage.", "", 1, 1, true},
    {Verb::Ls, "ls", "[-s] [-w] [-R] path",
     "List a znode's children. -s also prints the stat, -w sets a watch, -R lists the whole subtree.",
     "s w R", 1, 1, true},
    {Verb::PrintWatches, "printwatches", "on|off",
     "Turn the printing of watch events on or off. Without an argument, print the current setting.", "", 0, 1,
     false},
    {Verb::Quit, "quit", "", "Close the session and exit the shell. You can also type exit.", "", 0, 0,
     false},
    {Verb::Reconfig, "reconfig",
     "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | "
     "[-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]",
     "Change the ensemble's membership. -add and -remove change individual servers; -members or -file (a "
     "file of server.N=... lines) replaces the whole list. -v requires the given configuration version "
     "(hexadecimal), -s also prints the stat.",
     "s v=text file=text members=text add=text remove=text", 0, 0, false},
    {Verb::Redo, "redo", "cmdno", "Run the command with the given history number again.", "", 1, 1, false},
    {Verb::RemoveWatches, "removewatches", "path [-c|-d|-a] [-l]",
     "Remove this session's watches on a znode: -c child watches, -d data watches, -a all (the default). -l "
     "removes them locally even if the server is unreachable.",
     "c d a l", 1, 1, true},
    {Verb::Set, "set", "path data|-file file [-s] [-v version] [-b] [--no-check] [--erase-indexes]",
     "Set a znode's data. -s prints the stat, -v requires the given version, -b decodes the data from "
     "Base64, -file reads it from a file. --no-check allows an invalid value. "
     "--erase-indexes allows removing replicas from a Solr collection.",
     "s b v=int file=text no-check erase-indexes", 2, 2, true},
    {Verb::SetAcl, "setAcl",
     "[-s] [-v version] [-R [--keep-acls|--replace-acls] [--yes]] [--no-check] path acl",
     "Set a znode's ACL to a comma-separated list of scheme:id:perms entries. -s prints the stat, -v "
     "requires the given ACL version, -R applies to the whole subtree. --keep-acls skips descendants with a "
     "stricter ACL, --replace-acls includes them, and --yes allows the path /. --no-check allows an invalid "
     "ACL, or one that locks you out.",
     "s R v=int keep-acls replace-acls yes no-check", 2, 2, true},
    {Verb::SetQuota, "setquota", "-n|-b|-N|-B val path",
     "Set a subtree's quota. -n (znode count) and -b (bytes) are soft limits that only log a warning; -N and "
     "-B are the hard limits. Limits take effect only on servers with enforceQuota=true.",
     "n=long b=long N=long B=long", 1, 1, true},
    {Verb::Stat, "stat", "[-w] path", "Print a znode's stat. -w sets a watch.", "w", 1, 1, true},
    {Verb::Sync, "sync", "path", "Wait until the connected server has caught up with the leader.", "", 1, 1,
     true},
    {Verb::Version, "version", "", "Print the version of the shell.", "", 0, 0, false},
    {Verb::WhoAmI, "whoami", "", "List the identities that this session is authenticated as.", "", 0, 0,
     false},
    // zkCli does not have the following commands.
    {Verb::Word, "4lw", "word [member]",
     "Send a four-letter word to all members, or to the member with the given ID or address. Common words, "
     "such as srvr, mntr, cons, conf and ruok, also work without 4lw.",
     "", 1, 2, false},
    {Verb::Admin, "admin", "[-p port] [-scheme http|https] [-trust file] command [member]",
     "Send an AdminServer command to all members, or to the member with the given ID or address. -p sets "
     "the AdminServer's port, -scheme its scheme, and -trust the certificate authorities for HTTPS.",
     "p=int scheme=text trust=text", 1, 2, false},
    {Verb::Cp, "cp",
     "[-r] [-f] [-n] [--delete [--yes]] [--keep-acls|--replace-acls] [--prefer-acl source|parent] [--no-check] "
     "[--no-counters|--all-counters] "
     "[--values-only] [--erase-indexes] source target",
     "Copy a znode to the target, or below it if that ends with a slash. -r copies the whole subtree, -f overwrites znodes that differ, -n (or "
     "--dry-run) only prints what would change, --values-only copies no ACLs. --delete deletes the znodes "
     "that the source lacks, and needs --yes if that is everything below the target, or a child of the ensemble's root. --keep-acls accepts the target's ACLs, "
     "--replace-acls writes the source's, and --prefer-acl chooses between two protected ones. --no-check "
     "allows invalid values, and writes that may exceed a quota or the request limit. "
     "--no-counters advances no sequence counters, and --all-counters also advances "
     "those of existing empty znodes. --erase-indexes allows removing replicas from a Solr collection.",
     "r f n delete yes keep-acls replace-acls prefer-acl=text no-check no-counters all-counters values-only erase-indexes",
     2, 2, true},
    {Verb::Diff, "diff", "path|file|folder path|file|folder",
     "Compare the values and ACLs of two subtrees. Either can be an export file or a folder; write an "
     "absolute file name as file:/name.",
     "", 2, 2, true},
    {Verb::Du, "du", "[-d depth] [-s] [-h] [-S] [path]",
     "Print the size of a subtree and of each child's subtree. -d sets the number of levels, -s prints only "
     "the total, -h prints KiB and MiB, -S sorts by size.",
     "d=int s h S", 0, 1, true},
    {Verb::Export, "export",
     "[-f] [-n] [-format text|json|folder] [--delete [--yes]] [--overwrite-newer] [--no-counters] [--values-only] path [file]",
     "Write a subtree to a file or folder, or print it. It is not an atomic snapshot, ephemeral znodes are skipped, and the ACLs in a folder have no password digests. -f replaces existing files, -n (or --dry-run) writes "
     "nothing, -format overrides the format that the file name implies, --values-only exports no ACLs. "
     "--no-counters exports no sequence counters. --delete deletes a folder's files that have no znode, and needs --yes if that is all of them. "
     "--overwrite-newer also replaces or deletes the files that have been edited since the last export.",
     "f n format=text delete yes overwrite-newer no-counters values-only", 1, 2, true},
    {Verb::Find, "find",
     "[path] [-name glob] [-iname glob] [-regex re] [-value text] [-grep re] [-i] [-ephemeral] [-owner "
     "session] [-size n] [-children n] [-mindepth n] [-maxdepth n] [-ls]",
     "List the znodes that pass all tests. -name and -iname match the name, -regex the path, -value and "
     "-grep the data; -i ignores case. -ephemeral and -owner select ephemeral znodes. -size and -children "
     "take n, +n (more) or -n (less). -mindepth and -maxdepth limit the levels. -ls also prints the size, "
     "child count and owner.",
     "name=text iname=text regex=text value=text grep=text i ephemeral owner=text size=text children=text "
     "mindepth=int maxdepth=int ls",
     0, 1, true},
    {Verb::Import, "import",
     "[-f] [-n] [--delete] [--yes] [--keep-acls|--replace-acls] [--prefer-acl source|parent] [--no-check] "
     "[--no-counters|--all-counters] "
     "[--overwrite-newer] [--erase-indexes] file|folder [path]",
     "Create the znodes of an export file or a folder, at their original path or at the given one, which is "
     "required if the export has another chroot. If an export contains that path, only that part is imported. A path that ends with a slash is the parent. -f "
     "overwrites znodes that differ, -n (or --dry-run) only prints what would change. --delete deletes the "
     "znodes that the source lacks, and needs --yes if that is everything below the target, or a child of the ensemble's root. --keep-acls accepts the target's "
     "ACLs, --replace-acls writes the source's (for a restore), and --prefer-acl chooses between two protected ones (parent, for a promotion). "
     "--no-check allows invalid values (for an exact restore), and writes that may exceed a quota or the request limit. --no-counters advances no sequence counters, and "
     "--all-counters also advances those of existing empty znodes. "
     "--overwrite-newer also reverts the changes and deletions on the server since a folder was exported. "
     "--erase-indexes allows removing replicas from a Solr collection.",
     "f n delete yes keep-acls replace-acls prefer-acl=text no-check no-counters all-counters overwrite-newer "
     "erase-indexes",
     1, 2, false},
    {Verb::Replace, "replace", "[-n] [-i] [-regex] [--secrets] [--no-check] [--yes] [--erase-indexes] path old new",
     "Replace text in all values of a subtree. -n (or --dry-run) only prints the lines that would change, -i "
     "ignores case. -regex makes old a regular expression, and $1 in new is its first group. --secrets "
     "also replaces text in passwords and other secrets, --no-check allows invalid results, and --yes "
     "allows the path /. --erase-indexes allows removing replicas from a Solr collection.",
     "n i regex secrets no-check yes erase-indexes", 3, 3, true},
    {Verb::Summary, "summary", "path",
     "Explain a known structure, such as a lock, a queue or an application's cluster. For any other znode, "
     "print a table of its children.",
     "", 1, 1, true},
};

// "stat" is missing, because it is also a command of zkCli.
constexpr std::string_view kWordShortcuts[] = {"conf", "cons", "crst", "dirs", "dump", "envi",
                                               "gtmk", "hash", "isro", "mntr", "ruok", "srst",
                                               "srvr", "wchc", "wchp", "wchs"};

// Other names for the options of the commands that zkCli does not have.
constexpr std::pair<std::string_view, std::string_view> kOptionAliases[] = {
    {"dry-run", "n"}, {"force", "f"}, {"recursive", "r"}, {"R", "r"}, {"max-depth", "d"}, {"port", "p"}};

Error misused(const Spec& spec, const Sentence& why) {
    const Sentence usage = Sentence::data(usageLine(spec));
    return {GrammarErrc::Usage, why ? Core::tr("%1\n%2", why, usage) : usage};
}

bool isOption(std::string_view word) {
    return word.size() >= 2 && word[0] == '-' && !(word[1] >= '0' && word[1] <= '9');
}

// Whether the value is one of that kind.
bool fits(const std::string& value, std::string_view kind) {
    if (kind == "text") return true;
    return kind == "long" ? parseInteger(value).has_value() : parseInteger<std::int32_t>(value).has_value();
}

// Reads a command's words one after the other.
struct Parse {
    const std::vector<std::string>& words;
    Command command;
    std::vector<Option> known;
    std::size_t index = 1;

    bool extended() const { return isExtension(command.spec->verb); }
    const Option* find(std::string_view name) const {
        for (const auto& [alias, meaning] : kOptionAliases)
            if (name == alias && extended()) name = meaning;
        const auto found = std::ranges::find(known, name, &Option::name);
        return found == known.end() ? nullptr : &*found;
    }
    // What is wrong with it; empty where nothing is.
    Sentence take(const Option& option, std::optional<std::string> value) {
        if (option.kind.empty()) {
            command.options[option.name];
            return {};
        }
        if (extended() && command.has(option.name))
            return Core::tr("-%1 can be given only once", option.name);
        if (!value) {
            if (++index == words.size()) return Core::tr("Missing argument for option: %1", option.name);
            value = words[index];
        }
        if (!fits(*value, option.kind))
            return option.kind == "int" ? Core::tr("-%1 argument must be an int value", option.name)
                                        : Core::tr("-%1 argument must be a long value", option.name);
        command.options[option.name] = *value;
        return {};
    }
    // Reads "--name" or "--name=value".
    Sentence takeLongOption(std::string_view word) {
        const std::size_t equals = word.find('=');
        const Option* const option = find(word.substr(0, equals).substr(2));
        if (option && equals == std::string_view::npos) return take(*option, std::nullopt);
        if (option && !option->kind.empty()) return take(*option, std::string(word.substr(equals + 1)));
        return Core::tr("Unrecognized option: %1", word);
    }
    // A word that begins with a dash: an option's whole name, or letters of several, the last perhaps with
    // its value.
    Sentence takeWord(std::string_view word) {
        const bool isLong = word.starts_with("--") && (extended() || (word.size() > 3 && find(word.substr(2))));
        if (isLong) return takeLongOption(word);
        if (const Option* const whole = find(word.substr(1))) return take(*whole, std::nullopt);
        for (std::size_t at = 1; at < word.size(); ++at) {
            const Option* const one = find(word.substr(at, 1));
            if (!one) return Core::tr("Unrecognized option: %1", word);
            const bool rest = !one->kind.empty() && at + 1 < word.size();
            if (Sentence why =
                    take(*one, rest ? std::optional(std::string(word.substr(at + 1))) : std::nullopt);
                !why.empty())
                return why;
            if (!one->kind.empty()) break;
        }
        return {};
    }
};

// How commands that ZooKeeper 3.5 has given other names are written now.
constexpr std::pair<std::string_view, std::string_view> kOldNames[] = {{"ls2", "ls -s"},
                                                                       {"rmr", "deleteall"}};

Sentence unknown(std::string_view name) {
    for (const auto& [old, now] : kOldNames)
        if (name == old)
            return Core::tr("Command not found: %1. Since ZooKeeper 3.5, use \"%2\" instead.", name, now);
    return Core::tr("Command not found: %1. Type \"help\" to list the commands.", name);
}

// Converts the syntax of ZooKeeper 3.4 that the zkCli.sh of 3.9 still runs. That shell takes any word for
// "watch", but other words than these are more likely the rest of a path that lacks its quotes.
void convertDeprecatedForm(Command& command) {
    if (command.arguments.size() != 2) return;
    const Verb verb = command.spec->verb;
    const std::string last = lowered(command.arguments.back());
    const bool meansWatch = last == "watch" || last == "true" || last == "false" || fits(last, "int");
    if ((verb == Verb::Get || verb == Verb::Ls || verb == Verb::Stat) && meansWatch) {
        command.options["w"];
        command.notice = Core::tr("'%1 path [watch]' has been deprecated. Please use '%1 [-w] path' instead.",
                                  command.spec->name);
    } else if (verb == Verb::Delete && !command.has("v") && fits(last, "int")) {
        command.options["v"] = last;
        command.notice = Core::tr(
            "'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.");
    } else {
        return;
    }
    command.arguments.pop_back();
}

// Explains why a command has too many arguments. It quotes none of them, because they may be secret.
Sentence surplusCause(const Command& command) {
    const std::vector<std::string>& arguments = command.arguments;
    const Verb verb = command.spec->verb;
    if (verb == Verb::Set && command.has("file")) return Core::tr("Give either the data or -file, not both.");
    for (const std::string& argument : arguments) {
        if (argument.starts_with('#')) return Core::tr("A comment must be on its own line.");
        if (argument.starts_with("“") || argument.starts_with("‘"))
            return Core::tr("Typographic quotation marks do not group words. Use \" or ' instead.");
        if (argument.starts_with('{') || argument.starts_with('['))
            return Core::tr("Put JSON in single quotes.");
        if (argument.ends_with(',') && std::ranges::count(argument, ':') >= 2)
            return Core::tr("Remove the spaces between the entries of the list.");
    }
    if ((verb == Verb::Set || verb == Verb::SetAcl) && arguments.size() == 3 && fits(arguments.back(), "int"))
        return Core::tr("To require a version, use -v. If an argument contains spaces, put it in quotes.");
    return Core::tr("If an argument contains spaces, put it in quotes.");
}

Result<Command> withCheckedArguments(Command command) {
    const Spec& spec = *command.spec;
    std::vector<std::string>& arguments = command.arguments;
    convertDeprecatedForm(command);
    if ((spec.verb == Verb::Create || spec.verb == Verb::Set) && command.has("file") && !arguments.empty())
        arguments.emplace(arguments.begin() + 1);
    if (arguments.size() < spec.least) return misused(spec, Core::tr("An argument is missing."));
    if (arguments.size() > spec.most)
        return misused(spec, Core::tr("Too many arguments. %1", surplusCause(command)));
    // A line with such text is rejected, but a program may pass any bytes on the command line.
    if ((spec.verb == Verb::Create || spec.verb == Verb::Set) && arguments.size() > 1 &&
        !checkUtf8(arguments[1]))
        command.notice = Core::tr("Warning: The data is not valid UTF-8. Its bytes are used unchanged.");
    if (command.has("keep-acls") && command.has("replace-acls"))
        return misused(spec, Core::tr("--replace-acls cannot be combined with --keep-acls."));
    return command;
}

} // namespace

const boost::system::error_category& grammarCategory() {
    static const ErrorCategory category("shell", [](int value) {
        return value == static_cast<int>(GrammarErrc::UnknownCommand) ? Core::tr("unknown command")
                                                                      : Core::tr("invalid command arguments");
    });
    return category;
}

std::span<const Spec> specs() {
    return kSpecs;
}

std::span<const std::string_view> wordShortcuts() {
    return kWordShortcuts;
}

const Spec* findSpec(std::string_view name) {
    if (std::ranges::count(kWordShortcuts, name) != 0) name = "4lw";
    if (name == "exit") name = "quit";
    const auto* const found = std::ranges::find(kSpecs, name, &Spec::name);
    return found == std::end(kSpecs) ? nullptr : found;
}

std::string usageLine(const Spec& spec) {
    return std::string(spec.name) + (spec.usage.empty() ? "" : " " + std::string(spec.usage));
}

std::vector<Option> optionsOf(const Spec& spec) {
    std::vector<Option> options;
    for (std::string_view one : listItems(spec.options, ' ')) {
        const std::string_view name = takeUntil(one, '=');
        options.push_back({std::string(name), std::string(one)});
    }
    return options;
}

std::int64_t Command::number(const std::string& option, std::int64_t otherwise) const {
    const auto found = options.find(option);
    return found == options.end() ? otherwise : std::stoll(found->second);
}

Result<Command> parseCommand(const std::vector<std::string>& words) {
    const std::string_view name = words.empty() ? std::string_view() : std::string_view(words[0]);
    const Spec* const spec = findSpec(name);
    if (!spec) return Error{GrammarErrc::UnknownCommand, unknown(name)};
    if (words.size() == 2 && words[1] == "--help") return Command{findSpec("help"), {}, {words[0]}};

    Parse parse{words, {spec, {}, {}}, optionsOf(*spec)};
    if (isExtension(spec->verb)) parse.known.push_back({"json", {}});
    if (spec->verb == Verb::Word && name != spec->name) parse.command.arguments.emplace_back(name);
    bool options = true;
    for (; parse.index < words.size(); ++parse.index) {
        const std::string& word = words[parse.index];
        if (options && word == "--") {
            options = false;
        } else if (!options || !isOption(word)) {
            parse.command.arguments.push_back(word);
        } else if (const Sentence why = parse.takeWord(word); !why.empty()) {
            return misused(*spec, why);
        }
    }
    return withCheckedArguments(std::move(parse.command));
}

} // namespace zk::shell
