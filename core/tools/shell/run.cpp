#include "base/base64.h"
#include "base/escaping.h"
#include "plan/follow_up.h"
#include "plan/replica_loss.h"
#include "shell/consent.h"
#include "shell/print.h"
#include "shell/subtrees.h"
#include "shell/task.h"
#include "shell/text.h"
#include "shell/value_file.h"
#include "subtrees/delete_subtree.h"
#include "writes/lost_write.h"
#include "writes/overwrite.h"
#include "writes/request_limit.h"

#include "formats/packing.h"
#include "tree/path.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <memory>

namespace zk::shell {

using boost::json::object;

std::string jsonLine(const object& value) {
    return escapedJson(boost::json::serialize(value)) + "\n";
}

// Returns the size of the value that create or set writes, and 0 for other commands.
static std::size_t writtenBytes(const Command& command) {
    const Verb verb = command.spec->verb;
    if ((verb != Verb::Create && verb != Verb::Set) || command.arguments.size() < 2) return 0;
    const std::string& value = command.arguments[1];
    return command.has("b") ? fromBase64(value).value_or("").size() : value.size();
}

Outcome requestFailed(const Error& error, const std::string& path, bool json) {
    if (json) return {kStatusFailed, jsonLine(errorJson(error, path)), {}};
    return {kStatusFailed, {}, errorText(error, path)};
}

void Task::fail(const Error& cause) const {
    Error error = writes::explainOversizedWrite(cause, path, writtenBytes(command));
    // Scripts expect ConnectionLoss for a lost write, even if it is known not to have been applied.
    if (writes::isNotApplied(error)) error.code = client::toErrorCode(jute::ErrorCode::ConnectionLoss);
    finish(requestFailed(error, path, json));
}

void Task::fail(std::string_view word, const Sentence& sentence) const {
    if (!json) return finish({kStatusFailed, {}, sentence.english() + "\n"});
    finish({kStatusFailed, jsonLine({{"error", word}, {"message", sentence.english()}, {"path", path}}), {}});
}

void Task::noteFollowUp(const Buffer& value) const {
    if (const Sentence note = plan::followUpOf(path, value ? std::string_view(*value) : std::string_view()))
        *warnings += note.english() + "\n";
}

void Task::misuse(const Sentence& why) const {
    finish(misunderstood({GrammarErrc::Usage, why}, json));
}

void printStat(const Task& task, const jute::Stat& stat, bool wanted) {
    task.print(wanted ? statText(stat) : std::string(), {{"path", task.path}, {"stat", statJson(stat)}});
}

static void printStatOfWrite(const Task& task, const jute::Stat& stat) {
    printStat(task, stat, task.command.has("s"));
}

// A protected znode does not end the listing. It is reported after the others, and the command fails.
static void listRecursively(const Task& task) {
    const auto print = [task](const Result<subtrees::SubtreePaths>& paths) {
        if (!paths) return task.fail(paths.error());

        const auto& [found, denied] = *paths;
        std::string out;
        for (const std::string& path : found)
            out += path + "\n";
        if (denied.empty())
            return task.print(out, {{"paths", boost::json::array(found.begin(), found.end())}});

        const Error noAuth{client::toErrorCode(jute::ErrorCode::NoAuth), {}};
        if (task.json) return task.finish(requestFailed(noAuth, denied.front(), true));
        Outcome outcome{kStatusFailed, std::move(out), {}};
        for (const std::string& path : denied)
            outcome.err += errorText(noAuth, path);
        task.finish(std::move(outcome));
    };
    subtrees::listSubtree(task.client, task.path, task.stopped, print);
}

void Task::ls() const {
    if (command.has("R")) return listRecursively(*this);
    client.getChildren(path, watcher(),
                       answer<client::Children>([](const Task& task, client::Children children) {
                           std::ranges::sort(children.names);
                           const auto& names = children.names;
                           const bool full = task.command.has("s");
                           task.print(childrenText(names) + (full ? statText(children.stat) : ""),
                                      {{"path", task.path},
                                       {"children", boost::json::array(names.begin(), names.end())},
                                       {"stat", statJson(children.stat)}});
                       }));
}

// Decodes a value with the codecs that every program has.
static Result<std::string> decompressedText(const std::string& bytes) {
    if (isPlainText(bytes)) return bytes;
    for (const formats::Packing packing : formats::packings())
        if (packing != formats::Packing::None && isPackedAs(bytes, packing))
            if (auto text = unpacked(bytes, packing); !text || isPlainText(*text)) return text;
    return Error{Errc::Malformed,
                 Core::tr("Only text in gzip, zlib or Snappy can be decoded. For other formats, install the "
                          "console (vivarium) in the same directory as viv.")};
}

static void printDecoded(const Task& task, const std::string& bytes, const jute::Stat& stat, object out) {
    const auto text = std::make_shared<Result<std::string>>();
    auto print = [task, text, stat, fields = std::move(out)]() mutable {
        if (!*text)
            return task.fail("NotDecoded", Core::tr("Cannot decode %1. %2 To see its bytes, use get -x.",
                                                    task.path, text->error()));
        fields["decoded"] = **text;
        task.print(**text + "\n" + (task.command.has("s") ? statText(stat) : ""), fields);
    };
    if (const Decode& decode = task.environment.decode)
        return task.environment.background(
            [text, decode, path = task.path, bytes] { *text = decode(path, bytes); }, print);
    *text = decompressedText(bytes);
    print();
}

// Returns a task whose outcome tells the console which value it shows.
static Task showingValue(Task task, const Buffer& bytes) {
    if (task.environment.console && bytes)
        task.finish = [finish = task.finish, value = std::pair(task.path, *bytes)](Outcome outcome) {
            if (!outcome.out.empty()) outcome.values = {value};
            finish(std::move(outcome));
        };
    return task;
}

void Task::get() const {
    if (command.has("-decode") && (command.has("b") || command.has("x")))
        return misuse(Core::tr("--decode cannot be combined with -b or -x."));
    if (command.has("file")) return client.getData(path, watcher(), answer<client::Data>(&saveValueFile));
    if (command.has("f")) return misuse(Core::tr("-f requires -file."));
    client.getData(path, watcher(), answer<client::Data>([](const Task& given, const client::Data& data) {
                       const Task task = showingValue(given, data.bytes);
                       object out{{"path", task.path}};
                       addDataJson(out, data.bytes);
                       out["stat"] = statJson(data.stat);
                       if (task.command.has("-decode") && data.bytes)
                           return printDecoded(task, *data.bytes, data.stat, std::move(out));
                       std::string text = data.bytes.value_or("null") + "\n";
                       if (task.command.has("b") && data.bytes) text = base64(*data.bytes) + "\n";
                       if (task.command.has("x") && data.bytes) text = hexDump(*data.bytes);
                       task.print(text + (task.command.has("s") ? statText(data.stat) : ""), out);
                   }));
}

void Task::set() const {
    Buffer data = command.arguments[1];
    if (command.has("b")) {
        data = fromBase64(command.arguments[1]);
        if (!data) return misuse(Core::tr("\"%1\" is not valid Base64", command.arguments[1]));
    }

    checkNewValue(*this, data, [task = *this, data] {
        const auto report = [data](const Task& written, const jute::Stat& stat) {
            written.noteFollowUp(data);
            printStatOfWrite(written, stat);
        };
        task.client.setData(task.path, data, static_cast<std::int32_t>(task.command.number("v", -1)),
                            task.answer<jute::Stat>(report));
    });
}

void Task::stat() const {
    client.exists(
        path, watcher(),
        answer<std::optional<jute::Stat>>([](const Task& task, const std::optional<jute::Stat>& found) {
            if (!found) return task.fail({client::toErrorCode(jute::ErrorCode::NoNode), {}});
            printStat(task, *found, true);
        }));
}

void Task::remove() const {
    const auto report = answer<void>([](const Task& task) {
        task.noteFollowUp({});
        task.print("", {{"path", task.path}, {"deleted", 1}});
    });
    checkDeletion(*this, {path}, [task = *this, report] {
        task.client.remove(task.path, static_cast<std::int32_t>(task.command.number("v", -1)), report);
    });
}

// The message of a refusal is that of zkCli, so the number of deleted znodes follows on a line of its own.
static void failDeletion(Task task, const acts::Failure& failure, std::size_t deleted) {
    const bool wasStopped = failure.error.code == boost::system::errc::operation_canceled;
    const bool statesCount = wasStopped || writes::isInDoubt(failure.error);

    task.path = failure.path;
    task.finish = [=, report = task.finish](Outcome outcome) {
        outcome.reportsWrites = wasStopped || deleted > 0;
        if (deleted > 0 && !statesCount)
            outcome.err += Core::tr("Deleted %1 {znode|znodes} before the error.", deleted).english() + "\n";
        report(std::move(outcome));
    };
    task.fail(failure.error);
}

static void deleteAll(const Task& task, std::size_t batch) {
    const auto progress = std::make_shared<std::size_t>(0);
    const auto states = std::make_shared<std::vector<std::string>>();
    subtrees::DeletionObserver observer;
    observer.found = [states](const std::string& path) {
        if (plan::isSolrState(path)) states->push_back(path);
    };
    observer.confirm = [task, states](const auto& proceed) { checkDeletion(task, *states, proceed); };
    observer.deleted = [progress] { ++*progress; };

    subtrees::deleteSubtree(
        task.client, task.path, batch, task.stopped,
        [task, progress](const acts::OrFailure<std::size_t>& deleted) {
            if (!deleted) return failDeletion(task, deleted.error(), *progress);

            task.noteFollowUp({});
            const std::size_t count = *deleted;
            Outcome outcome = done("", {{"path", task.path}, {"deleted", count}}, task.json);
            if (task.path == "/")
                outcome.err =
                    Core::tr("Deleted %1 {znode|znodes} below the root (/).", count).english() + "\n";
            task.finish(std::move(outcome));
        },
        std::move(observer));
}

void Task::removeAll() const {
    const std::int64_t batch = command.number("b", std::numeric_limits<std::int32_t>::max());
    if (batch < 1) return misuse(Core::tr("-b argument must be greater than 0"));

    const auto write = [task = *this, batch] { deleteAll(task, static_cast<std::size_t>(batch)); };
    if (path != "/") return write();

    // Apache's shell fails because it cannot delete /zookeeper, which does not exist below a chroot.
    // Only a script with a chroot can therefore rely on zkCli.sh to proceed.
    const std::string chroot = client.status().chroot;
    Task asking = *this;
    if (chroot.empty() || environment.confirm) asking.environment.isZkCli = false;

    const Sentence reason =
        chroot.empty()
            ? Core::tr("\"deleteall /\" deletes every znode of this ensemble, which cannot be undone.")
            : Core::tr("\"deleteall /\" deletes every znode below the chroot %1, which cannot be undone.",
                       chroot);
    requireConsent(asking, {reason, "yes"}, write);
}

void Task::getAcl() const {
    client.getAcl(path, answer<client::AclAndStat>([](const Task& task, const client::AclAndStat& found) {
                      task.print(
                          aclText(found.acl) + (task.command.has("s") ? statText(found.stat) : ""),
                          {{"path", task.path}, {"acl", aclJson(found.acl)}, {"stat", statJson(found.stat)}});
                  }));
}

void Task::setAcl() const {
    auto acl = parseAcl(command.arguments[1]);
    if (!acl) return finish(misunderstood(acl.error(), json));
    if (!command.has("R") && (command.has("keep-acls") || command.has("replace-acls")))
        return misuse(Core::tr("--keep-acls and --replace-acls require -R."));

    checkNewAcl(*this, *acl, [task = *this, wanted = *acl] {
        if (task.command.has("R")) return runRecursiveAcl(task, wanted);
        task.client.setAcl(task.path, wanted, static_cast<std::int32_t>(task.command.number("v", -1)),
                           task.answer<jute::Stat>(&printStatOfWrite));
    });
}

void Task::sync() const {
    client.sync(path, answer<void>([](const Task& task) {
                    task.print("Sync is OK\n", {{"path", task.path}, {"synced", true}});
                }));
}

void Runner::run(const Command& command, Finish finish) const {
    const auto warnings = std::make_shared<std::string>();
    if (command.notice) *warnings = command.notice.english() + "\n";

    finish = [warnings, &session = client, verb = command.spec->verb, report = std::move(finish)](Outcome outcome) {
        // Such a server may have missed any number of writes, so no result about a subtree is complete.
        if (outcome.status == kStatusOk && isSubtreeCommand(verb) && session.status().readOnlyServer) {
            Verdict verdict;
            verdict.omit({"read-only", Core::tr("Warning: The server is in read-only mode, so its data may be outdated. Connect to a server that has a quorum.")});
            outcome.status = exitStatus(verdict, kStatusFailed);
            outcome.err += verdict.summary().english() + "\n";
        }

        outcome.err.insert(0, *warnings);
        report(std::move(outcome));
    };

    const bool hasPath = command.spec->path && !command.arguments.empty() && !isExtension(command.spec->verb);
    const Task task{client,
                    json || command.has("json"),
                    watched,
                    stopped,
                    command,
                    std::move(finish),
                    hasPath ? command.arguments[0] : std::string(),
                    environment,
                    warnings};
    if (hasPath) {
        const bool sequential = command.spec->verb == Verb::Create && command.has("s");
        const Sentence fault = tree::pathFault(sequential ? task.path + "1" : task.path);
        if (!fault.empty())
            return task.finish(misunderstood({Errc::Malformed, Core::tr("%1: %2", task.path, fault)}, json));
    }
    if (command.has("file") && command.spec->verb == Verb::Create)
        return runWithValueFile(task, &Task::create);
    if (command.has("file") && command.spec->verb == Verb::Set) return runWithValueFile(task, &Task::set);
    switch (command.spec->verb) {
    case Verb::Ls: return task.ls();
    case Verb::Create: return task.create();
    case Verb::Get: return task.get();
    case Verb::Set: return task.set();
    case Verb::Stat: return task.stat();
    case Verb::Delete: return task.remove();
    case Verb::DeleteAll: return task.removeAll();
    case Verb::GetAcl: return task.getAcl();
    case Verb::SetAcl: return task.setAcl();
    case Verb::AddAuth: return task.addAuth();
    case Verb::Sync: return task.sync();
    case Verb::AddWatch: return task.addWatch();
    case Verb::RemoveWatches: return task.removeWatches();
    case Verb::GetEphemerals: return task.getEphemerals();
    case Verb::GetAllChildrenNumber: return task.getAllChildrenNumber();
    case Verb::WhoAmI: return task.whoAmI();
    case Verb::Config: return task.config();
    case Verb::Reconfig: return task.reconfig();
    case Verb::SetQuota: return task.setQuota();
    case Verb::ListQuota: return task.listQuota();
    case Verb::DelQuota: return task.delQuota();
    case Verb::Du: return runDu(task);
    case Verb::Find: return runFind(task);
    case Verb::Cp: return runCp(task);
    case Verb::Diff: return runDiff(task);
    case Verb::Export: return runExport(task);
    case Verb::Import: return runImport(task);
    case Verb::Replace: return runReplace(task);
    case Verb::Summary: return runSummary(task);
    case Verb::Help: return task.finish(help(command, json));
    case Verb::Version: return task.finish(version(json));
    case Verb::Word:
    case Verb::Admin:
    case Verb::History:
    case Verb::Redo:
    case Verb::PrintWatches:
    case Verb::Connect:
    case Verb::Close:
    case Verb::Quit: break;
    }
    task.finish({kStatusUsage,
                 {},
                 std::string(command.spec->name) + " is only available in the interactive shell\n"});
}

Outcome done(const std::string& text, const object& value, bool json) {
    return {kStatusOk, json ? jsonLine(value) : text, {}};
}

Outcome notConnected(const Sentence& sentence, bool json) {
    if (!json) return {kStatusNoConnection, {}, sentence.english() + "\n"};
    return {kStatusNoConnection, jsonLine({{"error", "NotConnected"}, {"message", sentence.english()}}), {}};
}

Outcome notConnected(const client::ConnectString& connect, const Sentence& why, bool json) {
    const std::string servers = toString(connect.servers);
    if (!why) return notConnected(Core::tr("Not connected to %1", servers), json);
    // The client prefixes each cause with the server's address. Do not name a single server twice.
    const bool repeats = !why.values().empty() && why == Core::tr("%1: %2", servers, why.values().back());
    return notConnected(
        Core::tr("Not connected to %1. Last error: %2", servers, repeats ? why.values().back() : why), json);
}

Outcome noChroot(const client::ConnectString& connect, bool json) {
    const std::string& chroot = connect.chroot;
    const std::string once = client::chrootOnce(connect);
    const Sentence sentence =
        once.empty() ? Core::tr("The chroot %1 does not exist on this ensemble. To create it, connect "
                                "without the chroot (\"connect %2\") and run \"create %1\".",
                                chroot, toString(connect.servers.front()))
                     : Core::tr("The chroot %1 does not exist on this ensemble. Specify the chroot only "
                                "once, after the last host: %2",
                                chroot, once);
    if (!json) return {kStatusFailed, {}, sentence.english() + "\n"};
    return {
        kStatusFailed, jsonLine({{"error", "NoNode"}, {"message", sentence.english()}, {"path", "/"}}), {}};
}

Outcome misunderstood(const Error& error, bool json) {
    const int status = error.code == GrammarErrc::UnknownCommand ? kStatusUnknownCommand : kStatusUsage;
    if (json) return {status, jsonLine({{"error", "Usage"}, {"message", error.message()}}), {}};
    return {status, {}, error.message() + "\n"};
}

Outcome interrupted(bool json) {
    if (!json) return {kStatusInterrupted, {}, "Interrupted.\n"};
    return {kStatusInterrupted, jsonLine({{"error", "Interrupted"}, {"message", "Interrupted."}}), {}};
}

Outcome version(bool json) {
    if (json) return {kStatusOk, jsonLine({{"version", VIV_VERSION}}), {}};
    return {
        kStatusOk, "Vivarium CLI version: " VIV_VERSION ", compatible with the ZooKeeper 3.9 commands\n", {}};
}

Outcome help(const Command& command, bool json) {
    std::span<const Spec> wanted = specs();
    if (!command.arguments.empty()) {
        const Spec* const spec = findSpec(command.arguments[0]);
        if (!spec)
            return misunderstood(
                {GrammarErrc::Usage,
                 Core::tr("Unknown command: %1. Type \"help\" to list the commands.", command.arguments[0])},
                json);
        if (!json) return {kStatusOk, usageLine(*spec) + "\n\t" + std::string(spec->summary) + "\n", {}};
        wanted = {spec, 1};
    }
    std::string text;
    boost::json::array all;
    for (const Spec& spec : wanted) {
        std::string usage = usageLine(spec);
        usage.resize(std::max<std::size_t>(usage.size() + 2, 36), ' ');
        text += "\t" + usage + std::string(spec.summary) + "\n";
        all.push_back(object{{"command", spec.name}, {"usage", usageLine(spec)}, {"summary", spec.summary}});
    }
    return {kStatusOk, json ? jsonLine({{"commands", all}}) : text, {}};
}

} // namespace zk::shell
