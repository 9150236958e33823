// replace: replaces text in the values of a subtree.
#include "lines/change_listing.h"
#include "shell/decoding.h"
#include "shell/subtrees.h"
#include "shell/write_command.h"
#include "values/replacement.h"

namespace zk::shell {
namespace {

// This function blocks.
Result<WriteCommand> replacementCommand(const Task& task, subtrees::SubtreeContents source,
                                        const matching::Replacer& replacer) {
    subtrees::PathSet unread;
    for (const subtrees::Omission& omission : source.omissions)
        unread.insert(omission.path);

    WriteCommand write{task.command, {}, {source.roots, {}, source.ephemerals, {}, 0}, source.roots};
    values::ReplaceOptions options{.decode = contentDecoder(task.environment),
                                   .encode = task.environment.encode,
                                   .stopped = task.stopped,
                                   .secrets = task.command.has("secrets") ? values::Secrets::Replace
                                                                          : values::Secrets::Keep};
    if (task.command.has("n") && !task.json)
        options.changed = [&write](const std::string& path, std::string_view before, std::string_view after) {
            write.changedLines[path] = lines::listChanges(path, before, after);
        };

    auto replacement = replaceInSubtrees(std::move(source), replacer, options);
    if (!replacement) return replacement.error();
    write.request = std::move(replacement->request);
    write.search = std::move(replacement->verdict);
    write.source.omissions = write.request.omissions;

    // The console's review lists the omissions itself.
    const bool printsOmissions = !task.environment.console || task.command.has("n");
    for (const auto& [path, reason, expected] : write.source.omissions) {
        if (!expected) ++write.source.leftOut;
        if (!expected && unread.contains(path)) ++write.unsearched;
        if (expected && printsOmissions && !unread.contains(path))
            write.request.warnings.push_back(Core::tr("%1 was not searched: %2", path, reason));
    }
    return write;
}

} // namespace

void runReplace(const Task& given) {
    const Command& command = given.command;
    const auto root = znodeArgument(given, command.arguments[0]);
    if (!root || !mayWriteZnodes(given)) return;

    const matching::Pattern pattern{command.arguments[1], command.has("regex"), command.has("i")};
    const auto compiled = matching::Replacer::compile(pattern, command.arguments[2]);
    if (!compiled) return given.misuse(compiled.error().sentence());

    Task task = given;
    task.path = *root;
    task.command.options["values-only"];
    readSubtree(task, *root, true, [task, replacer = *compiled](subtrees::SubtreeContents read) {
        offload(
            task,
            [task, replacer, source = std::make_shared<subtrees::SubtreeContents>(std::move(read))] {
                return replacementCommand(task, std::move(*source), replacer);
            },
            [task](Result<WriteCommand> write) {
                if (!write) return failAt(task, task.path, write.error());
                runWriteCommand(task, std::move(*write));
            });
    });
}

} // namespace zk::shell
