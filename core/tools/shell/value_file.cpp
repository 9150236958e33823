#include "shell/value_file.h"

#include "base/path.h"
#include "base/text_file.h"
#include "formats/folder.h"
#include "shell/print.h"
#include "shell/subtrees.h"
#include "subtrees/subtree_reading.h"

namespace zk::shell {

Result<void> checkOutputFile(const std::string& file, bool replaces) {
    if (file.empty()) return Error{Errc::Malformed, Core::tr("The file name is empty.")};
    std::error_code ignored; // Writing the file reports any other problem.
    const auto status = std::filesystem::status(pathOf(file), ignored);
    if (!std::filesystem::exists(status)) return {};
    if (!std::filesystem::is_regular_file(status))
        return Error{Errc::Malformed, Core::tr("%1 is not a regular file. Choose another file.", file)};
    if (replaces) return {};
    return Error{Errc::Malformed, Core::tr("%1 already exists. Use -f to replace it.", file)};
}

void runWithValueFile(const Task& task, void (Task::*write)() const) {
    const std::string name = task.command.text("file");
    if (task.command.has("b"))
        return task.misuse(
            Core::tr("-file transfers the exact bytes, so it cannot be combined with -b, -x or --decode."));
    if (!mayReadFile(task, name)) return;

    offload(
        task,
        [name, console = task.environment.console]() -> Result<std::string> {
            const std::string file = pathText(fileArgument(name));
            if (const auto readable = checkInputFile(file, console); !readable) return readable.error();
            return readBytes(file, formats::kValueFileLimit);
        },
        [task, write](Result<std::string> bytes) {
            if (scheduling::isStopped(task.stopped)) return task.finish(interrupted(task.json));
            if (!bytes) return task.fail("File", bytes.error().sentence());

            Task loaded = task;
            loaded.command.arguments[1] = std::move(*bytes);
            (loaded.*write)();
        });
}

// This function blocks.
static Result<void> writeValueFile(const Task& task, const std::string& file, const std::string& bytes,
                                   bool isPublic) {
    if (auto writable = checkOutputFile(file, task.command.has("f")); !writable) return writable;
    if (const auto saved = formats::saveZnodeValue(file, bytes, isPublic); !saved)
        return Error{saved.error().code, Core::tr("The value was not saved to %1: %2", file, saved.error())};
    return {};
}

void saveValueFile(const Task& task, const client::Data& value) {
    const Command& command = task.command;
    if (command.has("b") || command.has("x") || command.has("-decode"))
        return task.misuse(
            Core::tr("-file transfers the exact bytes, so it cannot be combined with -b, -x or --decode."));
    const std::string bytes = value.bytes.value_or("");
    if (command.text("file") == "-") {
        if (task.json || command.has("s"))
            return task.misuse(
                Core::tr("\"-file -\" prints only the value, so it cannot be combined with -s or --json."));
        return task.finish({kStatusOk, bytes, {}});
    }
    if (!mayUseFiles(task)) return;
    const std::string file = pathText(fileArgument(command.text("file")));
    const auto report = [task, file, size = bytes.size(), stat = value.stat](const Result<void>& written) {
        if (!written) return task.fail("File", written.error().sentence());
        task.finish(done(Core::tr("Saved %1 {byte|bytes} to %2", size, file).english() + "\n" +
                             (task.command.has("s") ? statText(stat) : ""),
                         {{"path", task.path}, {"file", file}, {"bytes", size}, {"stat", statJson(stat)}},
                         task.json));
    };
    const auto write = [task, file, bytes, report](const subtrees::PathSet& publicZnodes) {
        const bool isPublic = !publicZnodes.empty();
        offload(task, [=] { return writeValueFile(task, file, bytes, isPublic); }, report);
    };

    // The ACL matters only if a file is replaced.
    if (!command.has("f")) return write({});
    subtrees::findPublicZnodes(task.client, {task.path}, write);
}

} // namespace zk::shell
