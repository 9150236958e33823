#include "shell/consent.h"

#include "base/bytes.h"
#include "formats/znode_text.h"
#include "plan/access.h"
#include "plan/replica_loss.h"
#include "shell/decoding.h"
#include "shell/subtrees.h"
#include "tree/acl.h"
#include "values/acl_validity.h"
#include "values/validity.h"

namespace zk::shell {
namespace {

// A read-only connection rejects the write anyway, unless it is to a file.
bool isWaived(const Task& task, const std::string& option) {
    return task.command.has(option) || (task.environment.readOnly && task.command.spec->verb != Verb::Export);
}

void refuse(Task task, const Objection& objection, const Sentence& message) {
    task.finish = [reason = objection.reason, finish = task.finish](Outcome outcome) {
        outcome.objection = reason;
        finish(std::move(outcome));
    };
    task.fail("Refused", message);
}

// A short text needs no decoder, so checking it takes less time than passing it to another thread.
bool isQuickToCheck(const Buffer& value) {
    constexpr std::size_t kShortTextBytes = 1024;
    return !value || (value->size() <= kShortTextBytes && formats::isPlainText(*value));
}

void checkAgainst(const Task& task, const std::shared_ptr<const Buffer>& before, const Buffer& value,
                  const std::function<void()>& write) {
    // The name of a sequential znode ends with its number, so it has no extension.
    const bool isSequential = task.command.spec->verb == Verb::Create && task.command.has("s");
    auto check = [path = task.path + (isSequential ? "0000000000" : ""), before, value,
                  decode = contentDecoder(task.environment)] {
        return values::checkValue(path, before.get(), value, decode);
    };
    auto decide = [task, write](const Sentence& problem) {
        if (scheduling::isStopped(task.stopped)) return task.finish(interrupted(task.json));
        requireConsent(task, {problem ? Core::tr("%1: %2", task.path, problem) : Sentence()}, write);
    };

    if (isQuickToCheck(value) && (!before || isQuickToCheck(*before))) return decide(check());
    offload(task, std::move(check), std::move(decide));
}

void checkValidity(const Task& task, const Buffer& value, const std::function<void()>& write) {
    if (isWaived(task, "no-check")) return write();

    // A lesson, which has no background, must not send additional requests.
    if (task.command.spec->verb == Verb::Create || !task.environment.background)
        return checkAgainst(task, nullptr, value, write);

    checkingClientOf(task).getData(task.path, {}, [task, value, write](const Result<client::Data>& old) {
        if (!old && !client::is(old.error(), jute::ErrorCode::NoAuth)) return task.fail(old.error());
        checkAgainst(task, old ? std::make_shared<const Buffer>(old->bytes) : nullptr, value, write);
    });
}

// Calls `consented` if the user overrules the objection, and `otherwise` if there is none.
void checkReplicas(const Task& task, plan::NewValues writes, const std::function<void()>& consented,
                   const std::function<void()>& otherwise) {
    if (isWaived(task, kEraseIndexesOption)) return otherwise();

    const auto decide = [task, consented, otherwise](const subtrees::PathSet& losses) {
        if (losses.empty()) return otherwise();

        Task asking = task;
        asking.environment.isZkCli = false;
        requireConsent(asking, {plan::replicaLossWarning(*losses.begin()), kEraseIndexesOption}, consented);
    };
    plan::findReplicaLosses(checkingClientOf(task), std::move(writes), decide);
}

// whoAmI is sent only if necessary, because servers before 3.7 close the connection when they receive it.
void checkLockout(const Task& task, const std::vector<jute::Acl>& acl, const std::function<void()>& write) {
    const std::vector<jute::Id> digests = plan::possibleDigests(task.environment.identities);
    if (!values::locksOut(acl, digests)) return write();

    task.client.whoAmI([=](const Result<std::vector<jute::ClientInfo>>& reported) {
        if (scheduling::isStopped(task.stopped)) return task.finish(interrupted(task.json));

        std::vector<jute::Id> identities = digests;
        if (reported)
            for (const jute::ClientInfo& info : *reported)
                identities.push_back({info.authScheme, info.user});
        if (!values::locksOut(acl, identities)) return write();
        if (reported) return requireConsent(task, objectionToLockout(task.path), write);

        const Sentence reason =
            Core::tr("The server did not report this session's identities, so the new ACL of %1 "
                     "may prevent you from changing or undoing it.",
                     task.path);
        requireConsent(task, {reason}, write);
    });
}

} // namespace

bool followsZkCli(const Task& task) {
    const Command& command = task.command;
    const bool hasOwnOption =
        command.has("file") || (command.spec->verb == Verb::Create && (command.has("p") || command.has("b")));
    return task.environment.isZkCli && !isExtension(command.spec->verb) && !hasOwnOption;
}

client::Client& checkingClientOf(const Task& task) {
    return task.environment.checkingClient != nullptr ? *task.environment.checkingClient : task.client;
}

Objection objectionToWholeEnsemble(const std::string& path, const std::string& chroot) {
    if (path != "/" || !chroot.empty()) return {};
    return {Core::tr("The path is the root (/), so this command applies to every znode of this ensemble."),
            "yes"};
}

Objection objectionToLockout(const std::string& path) {
    return {Core::tr("The new ACL of %1 does not give this session the admin permission, so you "
                     "could not change or undo it.",
                     path)};
}

std::string dryRunNote(const Objection& objection, std::string_view printed) {
    const std::string reason = objection.reason.english() + "\n";
    const std::string remedy =
        Core::tr("Without -n, the command needs --%1.", objection.option).english() + "\n";
    return printed.find(reason) == std::string_view::npos ? reason + remedy : remedy;
}

void requireConsent(const Task& task, const Objection& objection, const std::function<void()>& write) {
    const Environment& environment = task.environment;
    const bool isOverruled = isWaived(task, objection.option) || objection.reason == environment.overruled;
    if (!objection.reason || isOverruled) return write();

    if (followsZkCli(task)) {
        *task.warnings += Core::tr("Warning: %1", objection.reason).english() + "\n";
        return write();
    }
    if (!environment.confirm)
        return refuse(task, objection,
                      Core::tr("%1\nNothing was changed. To proceed anyway, add --%2.", objection.reason,
                               objection.option));

    const std::string question = withoutControls(objection.reason.english()) + " Proceed anyway?";
    offload(
        task, [confirm = environment.confirm, question] { return confirm(question); },
        [task, objection, write](bool isConfirmed) {
            if (isConfirmed && !scheduling::isStopped(task.stopped)) return write();
            refuse(task, objection, Core::tr("Nothing was changed."));
        });
}

void requireEachConsent(const Task& task, std::vector<Objection> objections,
                        const std::function<void()>& write) {
    if (objections.empty()) return write();

    const Objection first = std::move(objections.front());
    objections.erase(objections.begin());
    requireConsent(task, first, [=] { requireEachConsent(task, objections, write); });
}

void checkDeletion(const Task& task, const std::vector<std::string>& paths,
                   const std::function<void()>& write) {
    plan::NewValues deletions;
    for (const std::string& path : paths)
        deletions.try_emplace(path);
    checkReplicas(task, std::move(deletions), write, write);
}

// The console remembers only one overruled objection, so a loss of replicas is the only question.
void checkNewValue(const Task& task, const Buffer& value, const std::function<void()>& write) {
    if (task.command.spec->verb == Verb::Create) return checkValidity(task, value, write);
    checkReplicas(task, {{task.path, value.value_or("")}}, write,
                  [task, value, write] { checkValidity(task, value, write); });
}

void checkNewAcl(const Task& task, const std::vector<jute::Acl>& acl, const std::function<void()>& write) {
    if (isWaived(task, "no-check")) return write();

    std::vector<jute::Id> digests;
    for (const auto& [scheme, credentials] : task.environment.identities)
        if (scheme == "digest") digests.push_back({scheme, tree::digestId(credentials)});
    if (const Sentence problem = values::checkAclEntries(acl, digests))
        return requireConsent(task, {problem}, write);

    // The parent's ACL decides who can delete a new znode, so creating one is never a lockout.
    if (task.command.spec->verb == Verb::Create || followsZkCli(task)) return write();
    checkLockout(task, acl, write);
}

} // namespace zk::shell
