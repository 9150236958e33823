// du: the sizes of subtrees.
#include "queries/space.h"
#include "shell/subtrees.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace zk::shell {

namespace {

std::string humanSize(std::int64_t bytes) {
    if (bytes < 1024) return fmt::format("{} B", bytes);
    auto size = static_cast<double>(bytes) / 1024;
    for (const char* const unit : {"KiB", "MiB"}) {
        if (size < 1024) return fmt::format("{:.1f} {}", size, unit);
        size /= 1024;
    }
    return fmt::format("{:.1f} GiB", size);
}

Outcome usageOutcome(const Task& task, queries::Usage& usage) {
    if (task.command.has("S"))
        std::ranges::stable_sort(usage.subtrees, std::greater(), &queries::SubtreeSize::valueBytes);

    Outcome outcome;
    if (task.json) {
        boost::json::array subtrees;
        for (const queries::SubtreeSize& size : usage.subtrees)
            subtrees.push_back(boost::json::object{{"path", size.path},
                                                   {"bytes", size.valueBytes},
                                                   {"znodes", size.znodes},
                                                   {"ephemerals", size.ephemerals}});
        outcome.out =
            jsonLine({{"path", task.path}, {"subtrees", subtrees}, {"unreadable", usage.unreadable}});
    } else {
        const bool human = task.command.has("h");
        const auto addRow = [&](const auto& bytes, const auto& znodes, const auto& ephemerals,
                                const auto& path) {
            outcome.out += fmt::format("{:>12} {:>9} {:>10}  {}\n", bytes, znodes, ephemerals, path);
        };
        addRow(human ? "SIZE" : "BYTES", "ZNODES", "EPHEMERALS", "PATH");
        for (const queries::SubtreeSize& size : usage.subtrees)
            addRow(human ? humanSize(size.valueBytes) : std::to_string(size.valueBytes), size.znodes,
                   size.ephemerals, size.path);
    }

    Verdict verdict;
    verdict.setExamined(Core::tr("The totals are complete."), Core::tr("The totals are incomplete."));
    if (usage.unreadable > 0)
        verdict.omit({"unreadable", Core::tr("%1 {znode|znodes} could not be read.", usage.unreadable),
                      Core::tr("If an ACL denies access, authenticate and try again.")});

    outcome.status = exitStatus(verdict, kStatusOk);
    if (!verdict.isClean())
        outcome.err = verdict.summary().english() + "\n" + verdict.remedy().english() + "\n";
    return outcome;
}

} // namespace

void runDu(const Task& given) {
    const Command& command = given.command;
    const auto root = znodeArgument(given, command.arguments.empty() ? "/" : command.arguments[0]);
    if (!root) return;
    const std::int64_t depth = command.has("s") ? 0 : command.number("d", 1);
    if (depth < 0) return given.misuse(Core::tr("-d argument must not be negative"));
    Task task = given;
    task.path = *root;
    queries::measureUsage(task.client, task.path, static_cast<std::size_t>(depth), task.stopped,
                          [task](Result<queries::Usage> result) {
                              if (!result) return failAt(task, task.path, result.error());
                              const auto usage = std::make_shared<queries::Usage>(std::move(*result));
                              offload(
                                  task, [task, usage] { return usageOutcome(task, *usage); }, task.finish);
                          });
}

} // namespace zk::shell
