// The commands that work on whole subtrees, and the steps that they share. Each command has its own file.
// Call the functions on the client's thread.
#pragma once

#include "base/result.h"
#include "formats/subtree_file.h"
#include "shell/task.h"

#include <filesystem>

namespace zk::plan {
class Executor;
struct Plan;
class UndoRecord;
} // namespace zk::plan

namespace zk::shell {

void runDu(const Task& task);
void runFind(const Task& task);
void runDiff(const Task& task);
void runExport(const Task& task);
void runImport(const Task& task);
void runCp(const Task& task);
void runSummary(const Task& task);
void runReplace(const Task& task);
void runRecursiveAcl(const Task& task, const std::vector<jute::Acl>& acl);

// Returns the argument as the path of a znode, without a trailing slash. If it is not a valid path, the
// function ends the task with a usage error and returns nothing.
std::optional<std::string> znodeArgument(const Task& task, std::string argument);
// Returns the absolute path of a file that the user has named. "~/" is the home directory.
std::filesystem::path fileArgument(const std::string& argument);

// Ends the task with an error about this znode. If the task has been stopped, it reports that instead.
void failAt(const Task& task, const std::string& path, const Error& error);
// Returns true unless the path belongs to the server's /zookeeper, which ends the task with an error.
bool isOrdinaryZnode(const Task& task, const std::string& path);
// Returns true if the task may write, or is a dry run. Otherwise it ends the task with an error.
bool mayWriteZnodes(const Task& task);
// Returns true if the task may use files. Otherwise it ends the task with an error.
bool mayUseFiles(const Task& task);
// Like mayUseFiles(), but also rejects the name "-". The program replaces it if standard input is available.
bool mayReadFile(const Task& task, const std::string& name);
// Fails if the console could wait forever for this file, as for a pipe. This function blocks.
Result<void> checkInputFile(const std::string& file, bool console);

// Calls `work` in the background if the environment allows it, and then `then` with its result on the
// client's thread. `work` must not use the client.
template <class Work, class Then>
void offload(const Task& task, Work work, Then then) {
    if (!task.environment.background) return then(work());
    const auto result = std::make_shared<std::optional<decltype(work())>>();
    task.environment.background([work = std::move(work), result] { result->emplace(work()); },
                                [then = std::move(then), result] { then(std::move(**result)); });
}

using OnApplied = std::function<void(const std::shared_ptr<const plan::Executor>& executor)>;
// Applies a plan, and calls `then` when it has finished, the task has been stopped or the session has ended.
// `undo` may be null.
void applyPlan(const Task& task, std::shared_ptr<const plan::Plan> plan,
               std::shared_ptr<plan::UndoRecord> undo, OnApplied then);

// Reads a subtree, or only its root if `recursive` is false. If nothing can be read, the function ends the
// task with an error and does not call `then`.
void readSubtree(const Task& task, const std::string& root, bool recursive,
                 std::function<void(subtrees::SubtreeContents)> then);
// Reads an export file or a folder in the background. It fails in the same way as readSubtree().
void readExportFile(const Task& task, const std::string& name,
                    std::function<void(formats::SubtreeFile)> then);
// Returns the number of ephemeral znodes that were skipped, and a line for each other omission.
std::string skippedText(const subtrees::SubtreeContents& source);

} // namespace zk::shell
