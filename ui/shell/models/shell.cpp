#include "ui/shell/models/shell.h"

#include "base/path.h"
#include "health/command_risk.h"
#include "shell/complete.h"
#include "shell/print.h"
#include "shell/servers.h"
#include "shell/subtrees.h"
#include "shell/words.h"
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/shell/models/watch_session.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/value_display.h"

#include <algorithm>

namespace viv {

using zk::jute::ErrorCode;
using zk::shell::Outcome;
using zk::shell::Verb;

namespace {

constexpr int kEventsEveryMs = 100;
constexpr std::int32_t kCompletedAtMost = 20000; // children that are fetched to complete a path

// Returns the subtree of an export that writes a folder, which its review then records. For any other command,
// and for invalid arguments, which the command reports itself, it returns nothing.
std::optional<std::string> reviewedDownloadRoot(const zk::shell::Command& command) {
    const bool exportsFolder = command.spec->verb == Verb::Export && command.text("format") == "folder" &&
                               command.arguments.size() == 2 && !command.arguments[1].empty() &&
                               command.arguments[1] != "-";
    if (!exportsFolder || command.has("n")) return std::nullopt;

    std::string root = command.arguments[0];
    if (root.size() > 1 && root.ends_with('/')) root.pop_back();
    if (!zk::tree::pathFault(root).empty()) return std::nullopt;
    return root;
}

// As much as can be shown: without what would tear a text view apart. Called on the dialer's thread, where it
// keeps nobody waiting. Null for no text at all, which is not an empty line.
QString shownText(std::string_view text) {
    if (text.empty()) return {};
    while (text.ends_with('\n'))
        text.remove_suffix(1);
    QString shown = QStringLiteral("");
    std::size_t at = 0;
    while (at < text.size() && at < Shell::kShownBytes) {
        const std::size_t end = std::min(text.find('\n', at), text.size());
        const std::size_t most = std::min(end - at, Shell::kShownOfALine);
        if (at > 0) shown += QLatin1Char('\n');
        shown += fromUtf8(text.substr(at, most));
        if (most < end - at) shown += viv::Shell::tr(" … and %Ln more bytes", nullptr, int(end - at - most));
        at = end + 1;
    }
    for (QChar& letter : shown)
        if (letter.category() == QChar::Other_Control && letter != QLatin1Char('\n') &&
            letter != QLatin1Char('\t'))
            letter = QChar::ReplacementCharacter;
    if (at < text.size())
        shown += viv::Shell::tr("\n… and %Ln more lines", nullptr,
                                int(std::count(text.begin() + std::ptrdiff_t(at), text.end(), '\n') + 1));
    return shown;
}

std::string errorOf(ErrorCode code, const std::string& path) {
    return zk::shell::errorText({zk::client::toErrorCode(code), {}}, path);
}

} // namespace

Shell::Shell(std::chrono::milliseconds patience, QObject* parent)
    : QObject(parent), events_(std::make_shared<zk::ensemble::Mailbox<Event>>(kEventsAtATime)) {
    patience_.setSingleShot(true);
    patience_.setInterval(patience);
    connect(&patience_, &QTimer::timeout, this, [this] {
        if (spoken_ && !spoken_->unknownWrites().empty())
            return decided(tr("The result is unknown. It will be checked after reconnecting, and the change "
                              "will appear in the Changes panel if it was applied."));
        // Otherwise it would be done once there is a server, when nobody expects it any more.
        withdraw();
        if (spoken_)
            show(zk::shell::notConnected(spoken_->options().connect, spoken_->status().lastError, false));
        setBusy(false);
    });
    pace_.setSingleShot(true);
    pace_.setInterval(kEventsEveryMs);
    connect(&pace_, &QTimer::timeout, this, &Shell::showEvents);
}

Shell::~Shell() {
    withdraw();
}

// Prevents further requests of the running command. Returns false if a write has already been sent. That
// write is not cancelled, so that its result still reaches the undo history.
bool Shell::withdraw() {
    if (write_) return write_->withdraw();
    Session::giveUp(asked_);
    return true;
}

void Shell::setSession(Session* session, const QString& name, bool careful) {
    name_ = name, careful_ = careful;
    if (session == session_) return;
    session_ = session;
    confirmed_.clear();
}

void Shell::setBusy(bool busy, Session* session) {
    ++command_;
    asked_.reset();
    write_.reset();
    if (serverCommandEnded_) *std::exchange(serverCommandEnded_, nullptr) = true;
    patience_.stop();
    spoken_ = session;
    if (spoken_) {
        connect(spoken_, &Session::statusChanged, this, &Shell::watchServer, Qt::UniqueConnection);
        connect(spoken_, &Session::renewed, this, &Shell::onRenewed, Qt::UniqueConnection);
        connect(session_, &Session::renewed, this, &Shell::onRenewed, Qt::UniqueConnection);
        connect(spoken_, &QObject::destroyed, this, &Shell::onClosed, Qt::UniqueConnection);
        watchServer();
    }
    busy_ = busy;
    Q_EMIT busyChanged();
}

void Shell::watchServer() {
    if (!spoken_ || serverCommandEnded_ || spoken_->status().state != zk::client::SessionState::Connecting)
        patience_.stop();
    else if (!patience_.isActive())
        patience_.start();
}

// Of any session that was spoken to: what it was given here has gone with the old one.
void Shell::onRenewed() {
    if (qobject_cast<WatchSession*>(sender()) != nullptr)
        Q_EMIT printed(Kind::Note, tr("The session that held this shell's watches expired. Set them again."));
    else
        Q_EMIT printed(Kind::Note,
                       tr("The session expired and a new one was opened. The watches and ephemeral "
                          "znodes that you created in this shell no longer exist."));

    if (spoken_ && spoken_ == sender() && !serverCommandEnded_ && spoken_->unknownWrites().empty())
        loseCommand();
}

void Shell::onClosed() {
    if (busy_ && !spoken_) loseCommand();
}

// It will never be answered.
void Shell::loseCommand() {
    Q_EMIT printed(Kind::Error, tr("The session has ended. The command may or may not have been executed."));
    setBusy(false);
}

template <class Then>
auto Shell::whileUnderWay(Then then) {
    return [this, then = std::move(then), mine = command_](auto&&... values) mutable {
        if (mine == command_) then(std::forward<decltype(values)>(values)...);
    };
}

void Shell::show(const Outcome& outcome) {
    if (!outcome.out.empty()) Q_EMIT printed(Kind::Answer, shownText(outcome.out));
    if (!outcome.err.empty()) Q_EMIT printed(Kind::Error, shownText(outcome.err));
}

void Shell::showOutput(const ShellOutput& output) {
    if (!output.text.isNull()) Q_EMIT printed(Kind::Answer, output.text);
    if (output.secrets > 0) Q_EMIT secretsMasked(output);
}

void Shell::requestRepetition(Kind kind, const QString& question) {
    Q_EMIT printed(kind, question);
    Q_EMIT repetitionRequested();
}

void Shell::take(const QString& line) {
    line_ = line.toStdString();
    const std::string shown = zk::shell::withoutSecrets(line_);
    Q_EMIT printed(Kind::Typed, (name_.isEmpty() ? QString() : name_ + QLatin1Char(' ')) +
                                    QStringLiteral("› ") + fromUtf8(shown));
    const auto step = interpreter_.read(line_);
    if (const auto* outcome = std::get_if<Outcome>(&step)) return show(*outcome);
    const zk::shell::Command& command = std::get<zk::shell::Command>(step);
    switch (command.spec->verb) {
    case Verb::Connect:
        return Q_EMIT connectAsked(command.arguments.empty() ? QString() : fromUtf8(command.arguments[0]));
    case Verb::Quit: return Q_EMIT quitAsked();
    default: break;
    }
    if (!session_)
        return Q_EMIT printed(Kind::Error,
                              tr("Not connected. Type connect HOST:PORT or choose File > Connect."));
    if (command.spec->verb == Verb::Close) return Q_EMIT closeAsked();
    begin(command);
}

// A lock refuses by itself, and what the command lacks is best said by the command.
void Shell::begin(const zk::shell::Command& command) {
    const Verb verb = command.spec->verb;
    const bool path = !command.arguments.empty() && zk::tree::pathFault(command.arguments[0]).empty();
    const bool again = std::exchange(confirmed_, {}) == line_;
    if (!again) objection_ = {};
    if (verb == Verb::Reconfig && careful_ && !session_->readOnly() && !again) {
        confirmed_ = line_;
        return requestRepetition(
            Kind::Note,
            tr("This command changes the ensemble membership of %1. Enter it again to confirm.").arg(name_));
    }
    if (zk::shell::isServerCommand(verb)) return askServers(command, again);
    if (const auto obstacle = session_->whyNot(Need::Review); obstacle && zk::shell::writesZnodes(verb))
        return Q_EMIT printed(Kind::Error, oneAfterTheOther({tr("Nothing was written."), obstacle->text()}));
    if (careful_ && !again &&
        zk::health::riskOfRequest(command.spec->name) == zk::health::CommandRisk::Expensive) {
        confirmed_ = line_;
        return requestRepetition(
            Kind::Note,
            tr("This command can stall a busy server of %1. Enter it again to confirm.").arg(name_));
    }
    setBusy(true, WatchSession::isNeededFor(command) ? &WatchSession::of(*session_) : session_.data());
    if (const auto root = reviewedDownloadRoot(command)) {
        const std::string folder = zk::pathText(zk::shell::fileArgument(command.arguments[1]));
        return Q_EMIT downloadRequested(*root, fromUtf8(folder), command.has("values-only"));
    }
    if (zk::shell::isSubtreeCommand(verb)) return runOnSubtree(command);
    if (session_->readOnly() || !path) return run(command);
    switch (verb) {
    case Verb::DeleteAll: return checkDelete(command);
    case Verb::Delete:
        if (careful_) return checkDelete(command);
        return again ? run(command) : deleteWhatCanReturn(command);
    case Verb::Set:
    case Verb::SetAcl:
        if (command.has("R")) return checkAcl(command);
        return command.has("v") ? run(command) : writeOverWhatWasSeen(command);
    case Verb::SetQuota:
    case Verb::DelQuota: return runOnQuota(command);
    default: return run(command);
    }
}

zk::shell::Environment Shell::makeEnvironment() {
    // A renewed session ends the command, so `then` never runs after its client has been replaced.
    const auto resume = whileUnderWay(
        [this](const std::function<void()>& then) { spoken_->use([then](zk::client::Client&) { then(); }); });
    Session& tab = WatchSession::tabOf(*spoken_);
    zk::shell::Environment environment;
    environment.readOnly = tab.readOnly();
    environment.console = true;
    environment.identities = tab.options().identities;
    environment.overruled = objection_;
    if (const HistoryFolder* const history = Journal::of(tab).folder())
        environment.folderRecords = history->exportRecords();
    environment.now = [] { return zk::WallTime{QDateTime::currentMSecsSinceEpoch()}; };
    environment.background =
        guarded(this, [this, resume](const std::function<void()>& work, const std::function<void()>& then) {
            const auto perform = [work, then] {
                work();
                return then;
            };
            BackgroundTask::run(this, perform, resume);
        });
    environment.decode = [decode = decoderFor(ZnodeEdits::of(tab).choices())](const std::string& path,
                                                                              const std::string& bytes) {
        return shellText(decode(bytes, path));
    };
    environment.encode = [decode = decoderFor(ZnodeEdits::of(tab).choices())](
                             const auto& path, const auto& bytes, const auto& text) {
        return shellBytes(decode(bytes, path), text);
    };
    return environment;
}

void Shell::run(const zk::shell::Command& command, const std::function<void()>& changed) {
    const auto ended = guarded(
        this, whileUnderWay([=, this](const ShellOutput& out, const QString& err, const Outcome& request) {
            if (request.objection) return askToOverrule(request.objection);
            if (!request.subtreeAcl.empty()) return handOnAcl(command.arguments[0], request.subtreeAcl);

            if (changed) changed();
            if (command.spec->verb == Verb::AddAuth && err.isNull())
                spoken_->noteIdentity({command.arguments[0], command.arguments[1]});
            showOutput(out);
            if (!err.isNull()) Q_EMIT printed(Kind::Error, err);
            setBusy(false);
        }));
    const auto post = guarded(this, [this] {
        if (!pace_.isActive()) pace_.start();
    });
    const auto watched = interpreter_.watcher([box = events_, name = name_, post](const std::string& text) {
        if (box->put({name, text})) post();
    });

    if (zk::shell::writesZnodes(command.spec->verb)) write_.emplace();
    asked_ = spoken_->ask(
        [command, watched, ended, environment = makeEnvironment(), writer = spoken_->writer(), write = write_,
         decode = decoderFor(ZnodeEdits::of(WatchSession::tabOf(*spoken_)).choices()),
         recorder = RecordingClient::recorderOf(WatchSession::tabOf(*spoken_))](
            zk::client::Client& client, const Session::GivenUp& givenUp) {
            // The watch session may use another server, which must first catch up with the shell's writes.
            if (WatchSession::isNeededFor(command) && command.spec->verb != Verb::RemoveWatches)
                client.sync("/", [](const zk::Result<void>&) {});

            const auto gate = write ? makeWriteGate(writer, *write, {}) : nullptr;
            const auto recording = std::make_shared<RecordingClient>(gate ? *gate : client, recorder);
            zk::shell::Runner runner{*recording, false, watched, givenUp, environment};
            runner.environment.checkingClient = gate ? gate.get() : &client;
            runner.run(command, [ended, decode, recording, gate](Outcome outcome) {
                const ShellOutput out = maskedOutput(outcome, decode, shownText);
                outcome.out.clear();
                ended(out, shownText(outcome.err), outcome);
            });
        },
        [ended] { ended(ShellOutput(), tr("The command was cancelled before it started."), Outcome()); });
}

void Shell::askToOverrule(const zk::Sentence& objection) {
    if (spoken_ == session_) confirmed_ = line_;
    objection_ = objection;
    requestRepetition(Kind::Note, tr("Nothing was written. %1 Enter the command again to proceed anyway.")
                                      .arg(fromCore(objection)));
    setBusy(false);
}

// These commands do not use a RecordingClient. The values that they read are not shown, so they must not
// count as seen, and the preview dialog records the writes.
void Shell::runOnSubtree(const zk::shell::Command& command) {
    using Plan = std::shared_ptr<zk::shell::WriteCommand>;
    const auto ended = guarded(
        this, whileUnderWay([this](const ShellOutput& out, const QString& err, Kind errKind, const Plan& plan) {
            if (plan && spoken_ != session_)
                return decided(tr("Nothing was written, because you switched to another connection."));
            if (plan) return Q_EMIT writeRequested(plan);
            showOutput(out);
            if (!err.isNull()) Q_EMIT printed(errKind, err);
            setBusy(false);
        }));
    const zk::shell::Finish finish = [ended, decode = decoderFor(ZnodeEdits::of(*spoken_).choices())](
                                         const Outcome& outcome) {
        const bool failed = outcome.status != zk::kStatusOk && outcome.out.empty();
        ended(maskedOutput(outcome, decode, shownText), shownText(outcome.err), failed ? Kind::Error : Kind::Note,
              outcome.plan);
    };
    asked_ = spoken_->ask(
        [command, environment = makeEnvironment(), finish](zk::client::Client& client,
                                                           const Session::GivenUp& givenUp) {
            zk::shell::Runner{client, false, {}, givenUp, environment}.run(command, finish);
        },
        [finish] { finish(zk::shell::interrupted(false)); });
}

void Shell::askServers(const zk::shell::Command& command, bool confirmed) {
    using zk::health::CommandRisk;
    const auto parsed = zk::shell::serverRequest(command, false, session_->readOnly());
    if (const auto* refusal = std::get_if<Outcome>(&parsed)) return show(*refusal);
    const auto& request = std::get<zk::shell::ServerRequest>(parsed);
    const CommandRisk risk = zk::health::riskOf(request.command);
    if (careful_ && !confirmed && risk != CommandRisk::None && risk != CommandRisk::Refused) {
        confirmed_ = line_;
        return requestRepetition(
            Kind::Note, (risk == CommandRisk::Expensive
                             ? tr("This command can stall a busy server of %1. Enter it again to confirm.")
                             : tr("This command may change the servers of %1. Enter it again to confirm."))
                            .arg(name_));
    }
    zk::health::Monitor* const monitor = monitors_ ? monitors_(session_) : nullptr;
    if (monitor == nullptr)
        return Q_EMIT printed(Kind::Error, tr("Server commands are not available for this connection."));
    setBusy(true, session_);
    serverCommandEnded_ = std::make_shared<std::atomic<bool>>(false);
    watchServer(); // The command does not wait for a session.
    const auto ended = guarded(this, whileUnderWay([this](const ShellOutput& out, const QString& err) {
                                   showOutput(out);
                                   if (!err.isNull()) Q_EMIT printed(Kind::Error, err);
                                   setBusy(false);
                               }));
    zk::shell::askServers(
        *monitor, request, [flag = serverCommandEnded_] { return flag->load(); },
        [ended](const Outcome& outcome) {
            ended(maskedOutput({}, outcome.out, shownText), shownText(outcome.err));
        });
}

// Its limits are a znode of the servers' own, which is written in several steps: the journal has what they
// were before the first one, and are after the last one.
void Shell::runOnQuota(const zk::shell::Command& command) {
    const std::string path = command.arguments[0];
    readQuota(*spoken_, path, this, whileUnderWay([this, path, command](const zk::Result<Quota>& before) {
        run(command, [this, path, before] {
            Journal& journal = Journal::of(*spoken_);
            readQuota(*spoken_, path, &journal, [&journal, path, before](const auto& after) {
                if (before && after && before->limitsIfSet() != after->limitsIfSet())
                    journal.add(zk::undo::changeOf(path, {before->limitsIfSet(), after->limitsIfSet()}));
            });
        });
    }));
}

// What was seen, in the version that it had then: whatever somebody writes from now on stays.
void Shell::writeOverWhatWasSeen(zk::shell::Command command) {
    const std::string path = command.arguments[0];
    const bool ofAcl = command.spec->verb == Verb::SetAcl;
    const SeenVersions::Part part = ofAcl ? SeenVersions::Part::Acl : SeenVersions::Part::Value;
    auto judge = [this, path, part, ofAcl, command](const auto& read, const auto& textOf) mutable {
        if (!read && zk::client::toErrorCode(read.error()) == ErrorCode::NoAuth) return run(command);
        if (!read) return refuse(zk::shell::errorText(read.error(), path));
        const bool empty = !ofAcl && read->stat.dataLength == 0;
        if (!empty && !SeenVersions::of(*spoken_).isLatest(part, path, read->stat))
            return showFirst(path, part, read->stat, textOf(*read));
        command.options["v"] = std::to_string(ofAcl ? read->stat.aversion : read->stat.version);
        run(command);
    };
    if (ofAcl)
        return spoken_->acl(path, this, whileUnderWay([judge](const auto& read) mutable {
                                judge(read, [](const auto& is) { return ShellOutput{aclText(is.acl)}; });
                            }));
    spoken_->data(path, false, this, whileUnderWay([judge, path](const auto& read) mutable {
                      judge(read, [&](const auto& is) { return maskedOutput(path, *is.bytes, shownText); });
                  }));
}

void Shell::showFirst(const std::string& path, SeenVersions::Part part, const zk::jute::Stat& stat,
                      const ShellOutput& held) {
    SeenVersions::of(*spoken_).record(part, path, stat);
    showOutput(held);
    requestRepetition(Kind::Note, (part == SeenVersions::Part::Acl
                                       ? tr("The current ACL of %1 (version %2) is shown above. Review "
                                            "it, then enter the command again to overwrite it.")
                                       : tr("The current value of %1 (version %2) is shown above. "
                                            "Review it, then enter the command again to overwrite it."))
                                      .arg(fromUtf8(path), QString::number(part == SeenVersions::Part::Acl
                                                                               ? stat.aversion
                                                                               : stat.version)));
    setBusy(false);
}

void Shell::deleteWhatCanReturn(const zk::shell::Command& command) {
    const std::string path = command.arguments[0];
    const auto read = [this, path, command](const zk::Result<Image>& image) {
        if (!image && zk::client::toErrorCode(image.error()) == ErrorCode::NoAuth) {
            if (spoken_ == session_) confirmed_ = line_;
            requestRepetition(Kind::Error,
                              tr("%1 To delete the znode permanently, without undo, enter the command again.")
                                  .arg(failureSentence(OperationType::Delete, path, image.error())));
            return setBusy(false);
        }
        run(command);
    };
    spoken_->use([path, back = guarded(this, whileUnderWay(read))](zk::client::Client& client) {
        readBeforeDeletion(client, path, back);
    });
}

void Shell::refuse(const std::string& why) {
    show({zk::kStatusFailed, {}, why});
    setBusy(false);
}

void Shell::giveUp() {
    if (!busy_) return;
    if (asked_ && !write_) return Session::giveUp(asked_);
    if (serverCommandEnded_ || !withdraw())
        return decided(tr("Cancelled. The servers may already have received the command."));
    decided(tr("Cancelled: nothing was changed.")); // it was still being looked at
}

void Shell::decided(const QString& sentence) {
    if (!busy_) return;
    Q_EMIT printed(Kind::Note, sentence);
    setBusy(false);
}

// What the command would be refused for anyway is said at once; otherwise there is something to be asked.
void Shell::checkDelete(const zk::shell::Command& command) {
    const std::string path = command.arguments[0];
    spoken_->stat(path, this,
                  whileUnderWay([this, path, command](const zk::Result<std::optional<zk::jute::Stat>>& stat) {
                      const bool single = command.spec->verb == Verb::Delete;
                      std::string why;
                      if (!stat)
                          why = zk::shell::errorText(stat.error(), path);
                      else if (!*stat)
                          why = errorOf(ErrorCode::NoNode, path);
                      else if (single && command.has("v") && command.number("v", -1) != (*stat)->version)
                          why = errorOf(ErrorCode::BadVersion, path);
                      else if (single && (*stat)->numChildren > 0)
                          why = errorOf(ErrorCode::NotEmpty, path);
                      why.empty() ? askToDelete(path) : refuse(why);
                  }));
}

// "/" itself stays, and so does what the servers keep there.
void Shell::askToDelete(const std::string& path) {
    if (path != "/") return handOn({path});
    spoken_->children(path, false, this,
                      whileUnderWay([this](const zk::Result<zk::client::Children>& children) {
                          std::vector<std::string> paths;
                          if (children)
                              for (const std::string& name : children->names)
                                  if (!isReserved(spoken_->options().connect.chroot, "/" + name))
                                      paths.push_back("/" + name);
                          std::sort(paths.begin(), paths.end());
                          if (!paths.empty()) return handOn(paths);
                          decided(tr("There is nothing to delete."));
                      }));
}

// Who is asked sees the connection in front, which may be another one by now.
void Shell::handOn(const std::vector<std::string>& paths) {
    if (spoken_ == session_) return Q_EMIT deleteAsked(paths);
    decided(tr("Nothing was deleted, because you switched to another connection."));
}

void Shell::checkAcl(const zk::shell::Command& command) {
    if (!command.has("v")) return run(command);
    decided(tr("In the console, -v cannot be combined with -R, because -R shows a preview and checks each "
               "znode's version automatically."));
}

void Shell::handOnAcl(const std::string& path, const std::vector<zk::jute::Acl>& acl) {
    if (spoken_ == session_) return Q_EMIT aclAsked(path, acl);
    decided(tr("Nothing was written, because you switched to another connection."));
}

void Shell::showEvents() {
    const auto taken = events_->take();
    QStringList lines;
    for (const Event& event : taken.values)
        lines +=
            event.connection + QStringLiteral(": ") + shownText(event.text).section(QLatin1Char('\n'), -1);
    if (taken.overflowed) lines += tr("Further events were omitted because too many arrived at once.");
    if (!lines.isEmpty()) Q_EMIT printed(Kind::Event, lines.join(QLatin1Char('\n')));
}

void Shell::complete(const QString& line) {
    const zk::shell::CompletionQuery query = zk::shell::completionQuery(line.toStdString());
    if (query.parent.empty()) return offer(line, query.commands);
    if (!session_ || !zk::tree::pathFault(query.parent).empty()) return;
    // Asked first how many they are: a million names are no help to anybody.
    session_->stat(query.parent, this, [this, line, query, asked = session_](const auto& stat) {
        if (!asked || !stat || !*stat) return;
        if ((*stat)->numChildren > kCompletedAtMost)
            return Q_EMIT completed(
                line, {}, {tr("Too many children for Tab completion (%1)").arg((*stat)->numChildren)});
        asked->children(query.parent, false, this, [this, line, query](const auto& children) {
            if (children) offer(line, zk::shell::matchingPaths(query, children->names));
        });
    });
}

void Shell::offer(const QString& line, std::vector<std::string> candidates) {
    if (candidates.empty()) return;
    const QString replacement = fromUtf8(zk::shell::completedLine(line.toStdString(), candidates));
    if (replacement != line) return Q_EMIT completed(line, replacement, {});
    QStringList ways;
    for (std::size_t at = 0; at < std::min(candidates.size(), kCandidates); ++at)
        ways += fromUtf8(candidates[at]);
    if (candidates.size() > kCandidates) ways += tr("and %1 more").arg(candidates.size() - kCandidates);
    Q_EMIT completed(line, {}, ways);
}

} // namespace viv
