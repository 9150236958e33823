// cp and import: read their source, and request a plan that writes it at the target.
#include "base/path.h"
#include "formats/import_destination.h"
#include "formats/subtree_entry.h"
#include "shell/subtrees.h"
#include "shell/write_command.h"
#include "tree/path.h"

#include <utility>

namespace zk::shell {

namespace {

// Returns true if the options are valid, and the command may run. Otherwise it ends the task with an error.
bool mayCopy(const Task& task) {
    const Command& command = task.command;
    const std::string preferred = command.text("prefer-acl");

    if (command.has("prefer-acl") && preferred != "source" && preferred != "parent")
        task.misuse(Core::tr("\"%1\" is not valid for --prefer-acl. Use source or parent.", preferred));
    else if (command.has("replace-acls") && (command.has("prefer-acl") || command.has("values-only")))
        task.misuse(Core::tr("--replace-acls cannot be combined with %1.",
                             command.has("prefer-acl") ? "--prefer-acl" : "--values-only"));
    else if (command.has("no-counters") && command.has("all-counters"))
        task.misuse(Core::tr("--all-counters cannot be combined with --no-counters."));
    else if (command.spec->verb == Verb::Cp && command.has("delete") && !command.has("r"))
        task.misuse(Core::tr("--delete requires -r."));
    else
        return mayWriteZnodes(task);
    return false;
}

plan::Choices choicesOf(const Command& command) {
    plan::Choices choices;
    if (command.has("replace-acls")) choices.acls = plan::AclRule::Reproduce;
    if (command.text("prefer-acl") == "source") choices.acls = plan::AclRule::PreferSource;
    if (command.text("prefer-acl") == "parent") choices.acls = plan::AclRule::PreferParent;

    if (command.has("no-counters")) choices.counters = plan::CounterRule::None;
    if (command.has("all-counters")) choices.counters = plan::CounterRule::All;
    return choices;
}

WriteCommand copyCommand(const Command& command, subtrees::SubtreeContents source,
                         const std::vector<std::string>& targets, const Sentence& warning) {
    acts::Images znodes = std::exchange(source.znodes, {});
    WriteCommand write{command, {}, source, targets};
    source.znodes = std::move(znodes);

    write.request = plan::requestToWrite(std::move(source), targets);
    write.request.choices = choicesOf(command);
    write.request.findsExtras = command.has("delete");
    if (command.spec->verb == Verb::Cp) write.request.spared.insert(write.source.roots.front());
    if (warning) write.request.warnings.push_back(warning);
    return write;
}

// Writes the source so that `place`, which is the common ancestor of its roots, becomes `target`.
void copyTo(const Task& task, subtrees::SubtreeContents source, const std::string& place,
            const std::string& target, const Sentence& warning, bool isPartOfExport = false) {
    if (!isOrdinaryZnode(task, target)) return;
    if (target == "/" && subtrees::reachesReserved(source, place, target) &&
        !isOrdinaryZnode(task, "/zookeeper"))
        return;

    const auto shared = std::make_shared<subtrees::SubtreeContents>(std::move(source));
    offload(
        task,
        [command = task.command, shared, targets = subtrees::movedFrom(place, shared->roots, target),
         warning] { return copyCommand(command, std::move(*shared), targets, warning); },
        [task, warning, isPartOfExport](WriteCommand write) {
            write.isPartOfExport = isPartOfExport;
            if (write.source.isFolder) write.folder = pathText(fileArgument(task.command.arguments[0]));
            if (write.request.findsExtras && write.request.extrasProblem)
                return task.fail("Refused", formats::joinWarnings(write.request.extrasProblem, warning));
            runWriteCommand(task, std::move(write));
        });
}

// Returns the path of the copy of `source`. An argument that ends with a slash names the copy's parent, so
// "/." names the root itself. rsync ignores that slash, so a command that overwrites or deletes refuses it.
std::optional<std::string> targetArgument(const Task& task, const std::string& argument,
                                          const std::string& source) {
    if (argument == "/.") return "/";

    auto target = znodeArgument(task, argument);
    if (!target || !argument.ends_with('/')) return target;

    const bool replaces = task.command.has("f") || task.command.has("delete");
    if (!replaces || *target == "/")
        return source == "/" ? *target : tree::join(*target, tree::nameOf(source));

    task.misuse(Core::tr("With -f or --delete, the target must be exact, but %1 ends with a slash. Remove "
                         "the slash, or add the copy's name.",
                         argument));
    return std::nullopt;
}

} // namespace

void runCp(const Task& given) {
    const auto source = znodeArgument(given, given.command.arguments[0]);
    const auto target = source ? targetArgument(given, given.command.arguments[1], *source) : std::nullopt;
    if (!target) return;
    Task task = given;
    task.path = *source;
    const bool recursive = task.command.has("r");
    if (recursive ? tree::isAtOrBelow(*target, *source) : *target == *source)
        return task.misuse(
            Core::tr("Cannot copy %1 into itself (%2). Choose another target.", *source, *target));
    if (!mayCopy(task)) return;

    readSubtree(task, *source, recursive, [task, to = *target, recursive](subtrees::SubtreeContents read) {
        Sentence warning;
        if (!recursive && read.znodes.front().stat.numChildren > 0)
            warning = Core::tr("The children of %1 are not copied. To copy them, use -r.", task.path);
        copyTo(task, std::move(read), task.path, to, warning);
    });
}

void runImport(const Task& task) {
    const std::vector<std::string>& given = task.command.arguments;
    if ((given.size() > 1 && !targetArgument(task, given[1], "/")) || !mayCopy(task)) return;
    readExportFile(task, given[0], [task](formats::SubtreeFile file) {
        const std::vector<std::string>& arguments = task.command.arguments;
        const auto stored = formats::defaultDestination(file.branch, task.client.status().chroot);
        if (arguments.size() == 1 && !stored) return task.fail("Refused", stored.error().sentence());

        const std::string place = subtrees::commonParent(file.branch.roots);
        // As in cp(1), "folder/." means the folder's contents, so its name is not appended to the target.
        const std::string named = arguments[0].ends_with("/.") ? "/" : place;
        const std::string target = arguments.size() > 1 ? *targetArgument(task, arguments[1], named) : place;

        formats::keepOnlyTarget(file.branch, target, task.client.status().chroot);
        file.branch.lacksCounters = file.importWarning == formats::missingCountersWarning();

        const std::string root = subtrees::commonParent(file.branch.roots);
        copyTo(task, std::move(file.branch), root, target,
               formats::joinWarnings(file.warning, file.importWarning), root != place);
    });
}

} // namespace zk::shell
