#include "shell/subtrees.h"

#include "acts/znode_kind.h"
#include "base/path.h"
#include "formats/folder.h"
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

void deliverSubtree(const Task& task, acts::SubtreeContents source,
                    const std::function<void(acts::SubtreeContents)>& then) {
    if (acts::isStopped(task.stopped)) return task.finish(interrupted(task.json));
    if (!source.znodes.empty()) return then(std::move(source));
    const std::string& root = source.roots.front();
    if (!source.unread.empty())
        return failToRead(task, root, source.unread.front().error, source.hasHiddenAcls);
    task.fail("Refused", Core::tr("%1 is an ephemeral znode, which cannot be copied or exported.", root));
}

// Runs acts::reading() on the root alone.
void readOneZnode(const Task& task, const std::string& root,
                  const std::function<void(acts::SubtreeContents)>& then) {
    const auto read = std::make_shared<acts::SubtreeReading>();
    read->valuesOnly = task.command.has("values-only");
    acts::reading(read).run(task.client, {.path = root}, 0, [=](const Result<void>& result) {
        if (!result) return failToRead(task, root, result.error(), read->hasHiddenAcls);
        if (acts::isEphemeral(read->znodes.front().stat)) read->znodes.clear();
        deliverSubtree(task, {{root}, std::move(read->znodes), 0, {}, 0}, then);
    });
}

void readCountedSubtree(const Task& task, const SubtreeRun& run, const std::string& root,
                        const std::function<void(acts::SubtreeContents)>& then) {
    const auto read = std::make_shared<acts::SubtreeReading>();
    read->valuesOnly = task.command.has("values-only");
    run->perform(task.client, acts::reading(read));
    run.whenSettled([=] {
        if (!run.reached(acts::Subtree::Stage::Finished, task)) return;
        offload(
            task,
            [root, read, report = run->report()] {
                // A znode may have been replaced by an ephemeral one after it was counted.
                read->ephemerals += std::erase_if(
                    read->znodes, [](const acts::Image& znode) { return acts::isEphemeral(znode.stat); });
                return acts::subtreeContentsOf({root}, std::move(*read), report);
            },
            [task, then](acts::SubtreeContents source) { deliverSubtree(task, std::move(source), then); });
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
    if (acts::isStopped(task.stopped)) return task.finish(interrupted(task.json));
    Task located = task;
    located.path = path;
    located.fail(error);
}

bool mayUseFiles(const Task& task) {
    if (task.environment.background) return true;
    task.fail("Refused", Core::tr("This shell cannot read or write files."));
    return false;
}

SubtreeRun::SubtreeRun(const Task& task)
    : client_(task.client),
      subtree_(std::make_shared<acts::Subtree>(
          task.client.status().session,
          [stopped = task.stopped, ended = sessionEnded_] { return *ended || acts::isStopped(stopped); })) {}

void SubtreeRun::whenSettled(std::function<void()> then) const {
    using Stage = acts::Subtree::Stage;
    subtree_->stop(client_); // This has no effect unless the task has been stopped.
    const Stage stage = subtree_->report().stage;
    if (stage != Stage::Counting && stage != Stage::Working) {
        subtree_->giveUp(); // The command ends now, so it cannot verify lost writes later.
        return then();
    }
    // Responses arrive in order, so this checks the stage again once per round trip.
    client_.exists("/", nullptr, [run = *this, then = std::move(then)](const auto& stat) {
        if (!stat && (client::is(stat.error(), jute::ErrorCode::SessionExpired) ||
                      client::is(stat.error(), jute::ErrorCode::AuthFailed)))
            *run.sessionEnded_ = true;
        run.whenSettled(then);
    });
}

bool SubtreeRun::reached(acts::Subtree::Stage stage, const Task& task) const {
    const acts::Subtree::Report& report = subtree_->report();
    if (report.stage == stage) return true;
    if (report.problem)
        failAt(task, report.problem->path, report.problem->error);
    else if (report.stage == acts::Subtree::Stage::TooMany)
        task.fail("Refused", Core::tr("The subtree has more than %1 znodes. Choose a smaller subtree.",
                                      kMaxCopiedZnodes));
    else
        failAt(task, task.path, {client::toErrorCode(jute::ErrorCode::SessionExpired), {}});
    return false;
}

void readSubtree(const Task& task, const std::string& root, bool recursive,
                 std::function<void(acts::SubtreeContents)> then) {
    if (tree::isReserved(root))
        return task.fail("Refused", Core::tr("%1 is reserved for ZooKeeper. Choose another path.", root));
    if (!recursive) return readOneZnode(task, root, then);
    const SubtreeRun run(task);
    run->count(task.client, {root}, kMaxCopiedZnodes, {});
    run.whenSettled([task, run, root, then = std::move(then)] {
        if (!run.reached(acts::Subtree::Stage::Counted, task)) return;
        if (run->report().survey.bytes <= kMaxCopiedBytes) return readCountedSubtree(task, run, root, then);
        task.fail("Refused", Core::tr("The subtree has more than %1 MiB of values. Choose a smaller subtree.",
                                      kMaxCopiedBytes >> 20));
    });
}

bool mayReadFile(const Task& task, const std::string& name) {
    if (!mayUseFiles(task)) return false;
    if (name != "-") return true;
    task.misuse(Core::tr("\"-\" reads standard input only if the command is given on the command line of viv "
                         "shell. Name a file instead."));
    return false;
}

Sentence inputFileProblem(const std::string& file, bool console) {
    std::error_code ignored;
    if (!console || !std::filesystem::is_other(pathOf(file), ignored)) return {};
    return Core::tr("%1 is not a regular file. Choose another file.", file);
}

void readExportFile(const Task& task, const std::string& name,
                    std::function<void(formats::SubtreeFile)> then) {
    if (!mayReadFile(task, name)) return;
    offload(
        task,
        [task, name]() -> formats::SubtreeFile {
            const std::string file = pathText(fileArgument(name));
            if (const Sentence problem = inputFileProblem(file, task.environment.console))
                return {{}, problem};
            if (task.command.spec->verb == Verb::Import) return formats::openFileOrFolder(file, task.stopped);
            return formats::openSubtreeFile(file);
        },
        [task, then = std::move(then)](formats::SubtreeFile file) {
            if (acts::isStopped(task.stopped)) return task.finish(interrupted(task.json));
            if (file.problem) return task.fail("File", file.problem);
            then(std::move(file));
        });
}

std::string skippedText(const acts::SubtreeContents& source) {
    std::string text;
    if (source.ephemerals > 0) text += fmt::format("Ephemeral znodes skipped: {}.\n", source.ephemerals);
    for (const acts::Omission& omission : source.omissions)
        if (!omission.expected)
            text += fmt::format("Omitted {}: {}\n", omission.path, omission.reason.english());
    if (!source.unread.empty())
        text += Core::tr("Skipped %1 {znode|znodes}, because {it|they} or an ancestor could not be read.\n",
                         source.leftOut)
                    .english();
    if (source.hasHiddenAcls) text += kValuesOnlyAdvice;
    return text;
}

} // namespace zk::shell
