// diff: compares two subtrees, each on the server, in an export file or in a folder.
#include "base/verdict_json.h"
#include "formats/import_destination.h"
#include "queries/compare.h"
#include "shell/subtrees.h"
#include "tree/path.h"

#include <boost/json/array.hpp>
#include <fmt/format.h>

#include <array>

namespace zk::shell {

namespace {

struct DiffOperand {
    std::string name; // The path of the znode or the name of the file.
    queries::CompareSide side;
    Sentence warning = {};
};
using DiffOperands = std::array<DiffOperand, 2>;

struct DifferenceName {
    std::string_view json, text;
};

DifferenceName differenceName(queries::Difference::Kind kind) {
    using Kind = queries::Difference::Kind;
    switch (kind) {
    case Kind::OnlyLeft: return {"onlyLeft", "Only in"};
    case Kind::OnlyRight: return {"onlyRight", "Only in"};
    case Kind::Value: return {"value", "Different value"};
    case Kind::Acl: return {"acl", "Different ACL"};
    case Kind::ValueAndAcl: return {"valueAndAcl", "Different value and ACL"};
    case Kind::Unreadable: break;
    }
    return {"unreadable", "Cannot be compared"};
}

Outcome diffOutcome(const DiffOperands& operands, const queries::CompareResult& result, bool json) {
    using Kind = queries::Difference::Kind;
    const Verdict verdict = result.verdict();
    Outcome outcome;
    outcome.status = exitStatus(verdict, kStatusDifferent);

    boost::json::array differences;
    for (const queries::Difference& difference : result.differences) {
        const DifferenceName name = differenceName(difference.kind);
        const DiffOperand& operand = operands[difference.kind == Kind::OnlyRight ? 1 : 0];
        const std::string path = operand.side.pathOf(difference.path);
        const std::string problem = difference.problem.english();
        if (json)
            differences.push_back(
                boost::json::object{{"path", difference.path}, {"kind", name.json}, {"problem", problem}});
        else if (difference.kind == Kind::OnlyLeft || difference.kind == Kind::OnlyRight)
            outcome.out += fmt::format("{} {}: {}\n", name.text, operand.name, path);
        else
            outcome.out +=
                fmt::format("{}: {}{}\n", name.text, path, problem.empty() ? "" : " (" + problem + ")");
    }

    if (json) {
        boost::json::object line({{"left", operands[0].side.root},
                                  {"right", operands[1].side.root},
                                  {"compared", result.compared},
                                  {"differing", result.differing},
                                  {"ephemerals", result.ephemerals},
                                  {"differences", differences}});
        addAssessment(line, verdict);
        outcome.out = jsonLine(line);
    } else {
        outcome.out +=
            fmt::format("Znodes compared: {}. Differences: {}.\n", result.compared, result.differing);
        if (result.ephemerals > 0)
            outcome.out += fmt::format("Ephemeral znodes skipped: {}.\n", result.ephemerals);
        for (const Verdict::Omission& omission : verdict.omissions())
            if (omission.id != "ephemerals") outcome.err += omission.reason.english() + "\n";
        if (const Sentence remedy = verdict.remedy()) outcome.err += remedy.english() + "\n";
    }
    if (result.differing > result.differences.size())
        outcome.err += fmt::format("Only the first {} differences are listed.\n", result.differences.size());

    for (const DiffOperand& operand : operands) {
        if (!operand.side.file || !operand.side.file->isFolder) continue;
        outcome.err += skippedText(*operand.side.file);
        if (operand.warning) outcome.err += operand.warning.english() + "\n";
    }
    return outcome;
}

// `report` receives the result. The task's own `finish` receives the errors.
void compareOperands(const Task& task, DiffOperands operands, const Finish& report) {
    // If the znode on the other side is within the file's subtree, only that part of the file is compared.
    for (std::size_t index = 0; index < operands.size(); ++index) {
        queries::CompareSide& side = operands[index].side;
        const queries::CompareSide& other = operands[1 - index].side;
        const bool hasSamePaths =
            side.file && !other.file && formats::usesPathsOf(*side.file, task.client.status().chroot);
        if (hasSamePaths && tree::isAtOrBelow(other.root, side.root)) side.root = other.root;
    }
    queries::compareSubtrees(task.client, {operands[0].side, operands[1].side}, task.stopped,
                             [task, operands, report](const Result<queries::CompareResult>& result) {
                                 if (!result) return failAt(task, operands[0].side.root, result.error());
                                 report(diffOutcome(operands, *result, task.json));
                             });
}

void openZnodeOperand(const Task& task, const std::string& argument,
                      const std::function<void(DiffOperand)>& then) {
    const auto root = znodeArgument(task, argument);
    if (!root || !isOrdinaryZnode(task, *root)) return;
    task.client.exists(
        *root, nullptr, [task, path = *root, then](const Result<std::optional<jute::Stat>>& stat) {
            if (!stat) return failAt(task, path, stat.error());
            if (*stat) return then({path, {path}});
            Task located = task;
            located.path = path;
            located.fail("NoNode",
                         Core::tr("Node does not exist: %1. To compare with a file, write file:%1", path));
        });
}

void openOperand(const Task& task, const std::string& argument,
                 const std::function<void(DiffOperand)>& then) {
    if (argument.starts_with('/')) return openZnodeOperand(task, argument, then);
    if (argument.starts_with("zk://"))
        return task.misuse(Core::tr("To compare with another ensemble, export its subtree to a file, and "
                                    "compare with that file."));

    std::string name = argument;
    if (name.starts_with("file://"))
        name = argument.substr(7);
    else if (name.starts_with("file:"))
        name = argument.substr(5);

    readExportFile(task, name, [name, then](formats::SubtreeFile file) {
        // A folder has only some ACLs, and none of their digests.
        if (file.branch.isFolder)
            for (acts::Image& znode : file.branch.znodes)
                znode.acl.clear();

        const auto source = std::make_shared<const subtrees::SubtreeContents>(std::move(file.branch));
        then({name, {subtrees::commonParent(source->roots), source}, file.warning});
    });
}

} // namespace

void runDiff(const Task& given) {
    // Status 1 means that the subtrees differ, so a failure needs another status.
    Task task = given;
    task.finish = [report = given.finish](Outcome outcome) {
        if (outcome.status == kStatusFailed) outcome.status = kStatusNotCompared;
        report(std::move(outcome));
    };
    openOperand(task, task.command.arguments[0], [task, report = given.finish](const DiffOperand& left) {
        openOperand(task, task.command.arguments[1], [task, report, left](const DiffOperand& right) {
            compareOperands(task, {left, right}, report);
        });
    });
}

} // namespace zk::shell
