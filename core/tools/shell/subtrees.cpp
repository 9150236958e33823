#include "shell/subtrees.h"

#include "acts/znode_kind.h"
#include "base/path.h"
#include "formats/folder.h"
#include "plan/executor.h"
#include "subtrees/subtree_reading.h"
#include "tree/path.h"

#include <fmt/format.h>

#include <cstdlib>

namespace zk::shell {

namespace {

constexpr std::string_view kValuesOnlyAdvice =
    "To include the znodes whose ACLs are hidden, use --values-only.\n";

void failToRead(Task task, const std::string& root, const Error& error, bool hasHiddenAcls) {
    if (hasHiddenAcls)
        task.finish = [finish = task.finish](Outcome outcome) {
            outcome.err += kValuesOnlyAdvice;
            finish(std::move(outcome));
        };
    failAt(task, root, error);
}

void deliverSubtree(const Task& task, subtrees::SubtreeContents source,
                    const std::function<void(subtrees::SubtreeContents)>& then) {
    if (scheduling::isStopped(task.stopped)) return task.finish(interrupted(task.json));
    if (!source.znodes.empty()) return then(std::move(source));
    const std::string& root = source.roots.front();
    if (!source.unread.empty())
        return failToRead(task, root, source.unread.front().error, source.hasHiddenAcls);
    if (task.command.spec->verb == Verb::Replace)
        return task.fail("Refused",
                         Core::tr("%1 is an ephemeral znode. To change its value, use set.", root));
    task.fail("Refused", Core::tr("%1 is an ephemeral znode, which cannot be copied or exported.", root));
}

// Returns a function that shows the progress of a long advance of sequence counters, if it has changed. It
// clears the line once the executor has ended.
std::function<void()> counterProgress(const Task& task, const std::shared_ptr<plan::Executor>& executor) {
    constexpr std::int64_t kNotableSteps = 20'000;
    const std::int64_t total = executor->plan().summary.counterSteps;
    if (!task.environment.showProgress || total < kNotableSteps) return [] {};

    return [show = task.environment.showProgress, executor, total, shown = std::make_shared<std::string>()] {
        const plan::Progress& progress = executor->progress();
        std::string line;
        if (!progress.hasEnded() && progress.counterSteps > 0)
            line = fmt::format("Advancing sequence counters: {}% of {} steps. Press Ctrl-C to stop.",
                               100 * progress.counterSteps / total, total);
        if (std::exchange(*shown, line) != line) show(line);
    };
}

// Keeps a request outstanding until the executor has ended, so that cancelling the client's requests wakes an
// executor that is waiting to reconnect.
void awaitExecutor(client::Client& client, const std::shared_ptr<plan::Executor>& executor,
                   const std::shared_ptr<bool>& sessionEnded, const std::function<void()>& showProgress,
                   const OnApplied& then) {
    executor->stop(client); // This has no effect unless the task has been stopped or the session has ended.
    showProgress();
    if (executor->progress().hasEnded()) {
        executor->giveUp(); // The command ends now, so it cannot verify lost writes later.
        return then(executor);
    }

    client.exists("/", nullptr, [&client, executor, sessionEnded, showProgress, then](const auto& stat) {
        if (!stat && (client::is(stat.error(), jute::ErrorCode::SessionExpired) ||
                      client::is(stat.error(), jute::ErrorCode::AuthFailed)))
            *sessionEnded = true;
        awaitExecutor(client, executor, sessionEnded, showProgress, then);
    });
}

} // namespace

std::optional<std::string> znodeArgument(const Task& task, std::string argument) {
    if (argument.size() > 1 && argument.ends_with('/')) argument.pop_back();
    const Sentence fault = tree::pathFault(argument);
    if (!fault) return argument;
    task.misuse(Core::tr("%1: %2", argument, fault));
    return std::nullopt;
}

std::filesystem::path fileArgument(const std::string& argument) {
    std::filesystem::path file = pathOf(argument);
    if (argument.starts_with("~/")) {
        const char* home = std::getenv("HOME");
        if (home == nullptr) home = std::getenv("USERPROFILE");
        if (home != nullptr) file = std::filesystem::path(home) / pathOf(argument.substr(2));
    }
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(file, error);
    return error ? file : absolute;
}

void failAt(const Task& task, const std::string& path, const Error& error) {
    if (scheduling::isStopped(task.stopped)) return task.finish(interrupted(task.json));
    Task located = task;
    located.path = path;
    located.fail(error);
}

bool mayUseFiles(const Task& task) {
    if (task.environment.background) return true;
    task.fail("Refused", Core::tr("This shell cannot read or write files."));
    return false;
}

bool isOrdinaryZnode(const Task& task, const std::string& path) {
    if (!acts::isReserved(task.client.status().chroot, path)) return true;
    task.fail("Refused", Core::tr("%1 is reserved for ZooKeeper. Choose another path.", path));
    return false;
}

bool mayWriteZnodes(const Task& task) {
    if (!task.environment.readOnly || task.command.has("n")) return true;
    task.fail("NotReadOnly", Core::tr("This connection is read-only, so %1 is not allowed. Use --dry-run to "
                                      "see what it would change.",
                                      task.command.spec->name));
    return false;
}

void applyPlan(const Task& task, std::shared_ptr<const plan::Plan> plan,
               std::shared_ptr<plan::UndoRecord> undo, OnApplied then) {
    const auto sessionEnded = std::make_shared<bool>(false);
    const auto executor = std::make_shared<plan::Executor>(
        std::move(plan), std::move(undo),
        [stopped = task.stopped, sessionEnded] { return *sessionEnded || scheduling::isStopped(stopped); });

    executor->start(task.client);
    awaitExecutor(task.client, executor, sessionEnded, counterProgress(task, executor), then);
}

void readSubtree(const Task& task, const std::string& root, bool recursive,
                 std::function<void(subtrees::SubtreeContents)> then) {
    if (!isOrdinaryZnode(task, root)) return;

    const subtrees::SubtreeReading reading{.stopped = task.stopped,
                                           .recursive = recursive,
                                           .valuesOnly = task.command.has("values-only"),
                                           .keepsHiddenAcls = task.command.text("format") == "folder"};
    subtrees::readSubtrees(task.client, {root}, reading,
                           [task, then = std::move(then)](acts::OrFailure<subtrees::SubtreeContents> read) {
                               if (!read) return failAt(task, read.error().path, read.error().error);
                               deliverSubtree(task, std::move(*read), then);
                           });
}

bool mayReadFile(const Task& task, const std::string& name) {
    if (!mayUseFiles(task)) return false;
    if (name != "-") return true;
    task.misuse(Core::tr("\"-\" reads standard input only if the command is given on the command line of viv "
                         "shell. Name a file instead."));
    return false;
}

Result<void> checkInputFile(const std::string& file, bool console) {
    std::error_code ignored;
    if (!console || !std::filesystem::is_other(pathOf(file), ignored)) return {};
    return Error{Errc::Malformed, Core::tr("%1 is not a regular file. Choose another file.", file)};
}

void readExportFile(const Task& task, const std::string& name,
                    std::function<void(formats::SubtreeFile)> then) {
    if (!mayReadFile(task, name)) return;

    offload(
        task,
        [task, name]() -> formats::SubtreeFile {
            const std::string file = pathText(fileArgument(name));
            if (const auto readable = checkInputFile(file, task.environment.console); !readable)
                return {{}, readable.error().sentence()};
            return formats::openFileOrFolder(file, task.stopped);
        },
        [task, then = std::move(then)](formats::SubtreeFile file) {
            if (scheduling::isStopped(task.stopped)) return task.finish(interrupted(task.json));
            if (file.problem) return task.fail("File", file.problem);
            then(std::move(file));
        });
}

std::string skippedText(const subtrees::SubtreeContents& source) {
    std::string text;
    if (source.ephemerals > 0) text += fmt::format("Ephemeral znodes skipped: {}.\n", source.ephemerals);

    constexpr std::size_t kMostListed = 50;
    std::size_t omitted = 0;
    for (const subtrees::Omission& omission : source.omissions)
        if (!omission.expected && ++omitted <= kMostListed)
            text += fmt::format("Omitted {}: {}\n", omission.path, omission.reason.english());
    if (omitted > kMostListed)
        text += fmt::format("Only the first {} of {} omissions are listed.\n", kMostListed, omitted);

    if (!source.unread.empty())
        text += Core::tr("Skipped %1 {znode|znodes}, because {it|they} or an ancestor could not be read.\n",
                         source.leftOut)
                    .english();
    if (source.hasHiddenAcls) text += kValuesOnlyAdvice;
    return text;
}

} // namespace zk::shell
