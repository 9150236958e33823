// create: creates one znode and, with -p, its missing ancestors.
#include "base/base64.h"
#include "formats/subtree_file.h"
#include "plan/creation_acl.h"
#include "shell/consent.h"
#include "shell/print.h"
#include "shell/task.h"

#include <boost/json/array.hpp>

#include <algorithm>
#include <utility>

namespace zk::shell {

namespace {

using CreatedPaths = std::vector<std::string>;

jute::CreateMode modeOf(const Command& command) {
    using jute::CreateMode;
    if (command.has("t")) return command.has("s") ? CreateMode::TtlSequential : CreateMode::Ttl;
    if (command.has("c")) return CreateMode::Container;
    return static_cast<CreateMode>((command.has("e") ? 1 : 0) + (command.has("s") ? 2 : 0));
}

// The message of a refusal is that of zkCli, so the explanation follows on a line of its own.
void failCreation(Task task, const Error& error) {
    if (!task.json && error.detail == plan::unknownParentAcl().detail)
        task.finish = [error, finish = task.finish](Outcome outcome) {
            outcome.err += Core::tr("The znode was not created: %1", error).english() + "\n";
            finish(std::move(outcome));
        };
    task.fail(error);
}

void createZnode(Task task, const client::CreateOp& op) {
    const auto parents = std::make_shared<CreatedPaths>();
    // The parents remain if a later step fails, so they are reported in any case.
    task.finish = [parents, json = task.json, finish = task.finish](Outcome outcome) {
        std::string lines;
        for (const std::string& parent : *parents)
            lines += "Created " + parent + "\n";
        if (!json)
            outcome.out.insert(0, lines);
        else if (outcome.status != kStatusOk)
            outcome.err += lines;
        finish(std::move(outcome));
    };

    const auto report = [task, parents, value = op.data](const Result<client::Created>& created) {
        if (!created) return failCreation(task, created.error());
        task.noteFollowUp(value);

        boost::json::object out{{"path", created->path}, {"stat", statJson(created->stat)}};
        if (task.command.has("p")) out["parents"] = boost::json::array(parents->begin(), parents->end());
        task.print("Created " + created->path + "\n", out);
    };
    if (!task.command.has("p")) return client::create(task.client, op, report);
    plan::createWithAncestors(
        task.client, op, Buffer(), [parents](const client::Created& each) { parents->push_back(each.path); },
        report);
}

// `op` has no ACL if the command gives none.
void createWithDefaultAcl(const Task& task, client::CreateOp op) {
    if (op.acl.empty() && followsZkCli(task)) op.acl = jute::openAcl();
    if (!op.acl.empty()) return createZnode(task, op);

    plan::readInheritedAcl(checkingClientOf(task), plan::parentOfNew(op.path),
                           [task, op](const Result<plan::Acl>& acl) mutable {
                               if (!acl) return failCreation(task, acl.error());
                               op.acl = *acl;
                               createZnode(task, op);
                           });
}

} // namespace

void Task::create() const {
    const bool sequential = command.has("s"), ephemeral = command.has("e"), container = command.has("c"),
               lifetime = command.has("t");
    if (container && (sequential || ephemeral))
        return misuse(
            Core::tr("-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential."));
    if (lifetime && ephemeral) return misuse(Core::tr("TTLs cannot be used with Ephemeral znodes"));
    if (lifetime && container) return misuse(Core::tr("TTLs cannot be used with Container znodes"));
    if (command.has("p") && std::cmp_greater(std::ranges::count(path, '/'), formats::kMaxImportDepth))
        return misuse(Core::tr("-p supports paths of at most %1 levels.", formats::kMaxImportDepth));

    client::CreateOp op{path, {}, {}, modeOf(command), std::chrono::milliseconds(command.number("t", 0))};
    if (command.arguments.size() > 1) {
        op.data = command.has("b") ? fromBase64(command.arguments[1]) : command.arguments[1];
        if (!op.data) return misuse(Core::tr("\"%1\" is not valid Base64", command.arguments[1]));
    }
    if (command.arguments.size() > 2) {
        auto parsed = parseAcl(command.arguments[2]);
        if (!parsed && command.arguments[2].find(':') == std::string::npos)
            return misuse(Core::tr("%1\nThe word after the data is the ACL. Put data that contains spaces in "
                                   "straight quotes, and a comment on its own line.",
                                   parsed.error()));
        if (!parsed) return finish(misunderstood(parsed.error(), json));
        op.acl = std::move(*parsed);
    }

    checkNewAcl(*this, op.acl, [task = *this, op] {
        checkNewValue(task, op.data, [task, op] { createWithDefaultAcl(task, op); });
    });
}

} // namespace zk::shell
