// The part that cp, import and replace share: they turn their arguments into a request for a plan
// (plan/producers.h). A terminal applies that plan at once, and the console shows it in a review first.
#pragma once

#include "base/verdict.h"
#include "plan/producers.h"
#include "shell/grammar.h"

namespace zk::plan {
class Executor;
}

namespace zk::shell {

struct Outcome;
struct Task;

// What cp, import or replace is about to write.
struct WriteCommand {
    Command command;
    plan::WriteRequest request;       // It has the choices that the command's options imply.
    subtrees::SubtreeContents source; // It has the source's roots, omissions and totals, but no znodes.
    std::vector<std::string> targets; // The destination of each root of `source`.

    std::optional<Verdict> search = {};                   // For replace, it states what was searched.
    std::map<std::string, std::string> changedLines = {}; // For replace -n, it has the text for each path.
    std::size_t unsearched = 0;  // For replace, these znodes of `source.leftOut` could not be read.
    bool isPartOfExport = false; // For import, it is true if the file also has the ancestors of the source.
    std::string folder = {};     // For the import of a folder, this is its absolute path.
};

// Gives the result of plan::planWrite() for a WriteCommand the selection that the command's options imply,
// and evaluates it. It may be called on any thread.
void selectRows(const Command& command, plan::Plan& plan);

// Plans and applies the command, or hands it to the console, and ends the task. Call it on the client's
// thread.
void runWriteCommand(const Task& task, WriteCommand write);

// Returns the output of a command. `executor` has ended, or is null for a dry run. It may be called on any
// thread.
Outcome writeOutcome(const Task& task, const WriteCommand& write, const plan::Plan& plan,
                     const plan::Executor* executor);

} // namespace zk::shell
