// export: writes a subtree to a file or to standard output.
#include "acts/protection.h"
#include "base/characters.h"
#include "base/path.h"
#include "shell/subtrees.h"
#include "storage/disk.h"

#include <fmt/format.h>

#include <algorithm>

namespace zk::shell {

namespace {

// Returns why the file must not be written, or an empty message.
Sentence exportObstacle(const std::string& file, bool replaces) {
    std::error_code ignored; // Writing the file reports any other problem.
    const auto status = std::filesystem::status(pathOf(file), ignored);
    if (!std::filesystem::exists(status)) return {};
    if (!std::filesystem::is_regular_file(status))
        return Core::tr("%1 is not a regular file. Choose another file.", file);
    return replaces ? Sentence() : Core::tr("%1 already exists. Use -f to replace it.", file);
}

// Writes a file that only this user can read. The file may have appeared while the subtree was being read.
Result<void> writeExportFile(const std::string& file, std::string_view text, bool replaces) {
    if (const Sentence obstacle = exportObstacle(file, replaces)) return Error{Errc::Malformed, obstacle};
    return storage::replaceFile(*storage::systemDisk(), file, text, storage::kPrivateFile);
}

// `file` is empty for standard output.
bool exportsJson(const Task& task, const std::string& file) {
    if (task.command.has("format")) return task.command.text("format") == "json";
    if (file.empty()) return task.json;
    return lowered(file).ends_with(".json");
}

// Formats and writes the export. This function blocks.
Result<Outcome> exportSubtree(const Task& task, const acts::Branch& source, const std::string& file) {
    Outcome outcome{source.leftOut > 0 ? kStatusFailed : kStatusOk, {}, skippedText(source)};
    const bool dryRun = task.command.has("n");
    std::string text = exportsJson(task, file) ? formats::branchAsJson(source.znodes)
                                               : formats::branchAsLines(source.znodes);
    if (file.empty() && !dryRun) {
        // Line breaks within JSON strings are escaped, so this only joins the lines.
        if (task.json && std::erase(text, '\n') > 0) text += '\n';
        outcome.out = std::move(text);
        return outcome;
    }
    if (!dryRun)
        if (const auto result = writeExportFile(file, text, task.command.has("f")); !result)
            return result.error();
    const acts::Protection protection = acts::protectionOf(source.znodes);
    if (protection.unreadable + protection.withDigests > 0)
        outcome.err += Core::tr("The export contains protected data: %1 {value|values} with restricted read "
                                "access and %2 {ACL|ACLs} with password digests.\n",
                                protection.unreadable, protection.withDigests)
                           .english();
    const std::size_t count = source.znodes.size();
    const Sentence size = Core::tr("%1 {znode|znodes} (%2 {byte|bytes})", count, text.size());
    outcome.out = task.json
                      ? jsonLine({{"path", task.path},
                                  {"file", file},
                                  {"dryRun", dryRun},
                                  {"znodes", count},
                                  {"bytes", text.size()},
                                  {"ephemerals", source.ephemerals},
                                  {"unreadable", source.leftOut}})
                      : fmt::format("{} {} to {}\n", dryRun ? "Would export" : "Exported", size.english(),
                                    file.empty() ? std::string("standard output") : file);
    return outcome;
}

void readAndExport(const Task& task, const std::string& file) {
    readSubtree(task, task.path, true, [task, file](acts::Branch read) {
        const auto source = std::make_shared<const acts::Branch>(std::move(read));
        offload(
            task, [task, source, file] { return exportSubtree(task, *source, file); },
            [task, file](Result<Outcome> outcome) {
                if (outcome) return task.finish(std::move(*outcome));
                task.fail("File", Core::tr("The export to %1 failed: %2", file, outcome.error()));
            });
    });
}

} // namespace

void runExport(const Task& given) {
    const Command& command = given.command;
    const auto root = znodeArgument(given, command.arguments[0]);
    if (!root) return;
    const std::string format = command.text("format");
    if (command.has("format") && format != "text" && format != "json")
        return given.misuse(Core::tr("Unknown format: %1. Use text or json.", format));
    Task task = given;
    task.path = *root;
    if (command.arguments.size() == 1 || command.arguments[1] == "-") {
        if (task.json && format == "text")
            return task.misuse(Core::tr("With --json, -format text requires a file."));
        return readAndExport(task, {});
    }
    if (!mayUseFiles(task)) return;
    // The file is checked first, because reading the subtree can take a long time.
    offload(
        task,
        [name = command.arguments[1], replaces = command.has("f")] {
            const std::string file = pathText(fileArgument(name));
            return std::pair(file, file.empty() ? Core::tr("The file name is empty.")
                                                : exportObstacle(file, replaces));
        },
        [task](const std::pair<std::string, Sentence>& checked) {
            checked.second ? task.fail("File", checked.second) : readAndExport(task, checked.first);
        });
}

} // namespace zk::shell
