// Shell: the shell of the window: lines in, texts out, by the same tools/shell as `viv shell`. It speaks
// through the session of the connection in front, so whatever holds for that one holds here: its chroot,
// identities, tunnel and lock. One command at a time, which can be given up; watch events come whenever they
// do, many at once. Commands that set or remove watches run on the WatchSession of that connection instead.
//
// What a command has changed goes into the session's journal, and can be undone from there. So what a delete
// takes away is read first, and what could not be put back stays until the line comes a second time. So does
// a value or an ACL that nobody has seen here yet: it is shown before it is written over.
//
// What the window has a way of its own for is handed on by a signal: connections, and whatever deletes or
// changes more than one can see, which is looked at before it is done. GUI thread.
#pragma once

#include <QObject>
#include <QPointer>
#include <QTimer>

#include "ensemble/mailbox.h"
#include "shell/interpreter.h"
#include "ui/bridge/session.h"
#include "ui/changes/models/seen_versions.h"
#include "ui/shell/models/shell_output.h"

#include <atomic>

namespace zk::health {
class Monitor;
}

namespace viv {

class Shell : public QObject {
    Q_OBJECT

  public:
    enum class Kind { Typed, Answer, Error, Event, Note };

    // Of one answer no more is shown.
    static constexpr std::size_t kShownBytes = 256 * 1024, kShownOfALine = 16 * 1024;
    static constexpr std::size_t kEventsAtATime = 200, kCandidates = 200;

    // `patience`: how long a command waits for a server.
    explicit Shell(std::chrono::milliseconds patience = zk::shell::kConnectPatience,
                   QObject* parent = nullptr);
    ~Shell() override;

    // The connection in front, and what it is called; null: there is none. `careful`: one that a delete is
    // asked about. A command that is under way stays with the session that it began on.
    void setSession(Session* session, const QString& name, bool careful);
    // Sets the function that returns the monitor of a session, or null if it has none. Four-letter words and
    // AdminServer commands are sent through that monitor.
    using Monitors = std::function<zk::health::Monitor*(Session*)>;
    void setMonitors(Monitors monitors) { monitors_ = std::move(monitors); }
    // Precondition: not busy.
    void take(const QString& line);
    bool busy() const { return busy_; }
    // The command ends soon, and says what became of it.
    void giveUp();
    // What deleteAsked(), aclAsked(), writeRequested() or downloadRequested() has led to.
    void decided(const QString& sentence);
    // completed() follows, unless there is nothing to say.
    void complete(const QString& line);

  Q_SIGNALS:
    void printed(viv::Shell::Kind kind, const QString& text);
    // The text that has just been printed has masked secrets.
    void secretsMasked(const viv::ShellOutput& output);
    void busyChanged();
    // The latest command has done nothing, and runs only if it is entered again.
    void repetitionRequested();
    // `replacement` replaces that line. If it is empty, `ways` lists the candidates.
    void completed(const QString& line, const QString& replacement, const QStringList& ways);
    // Of the connection in front; decided() answers.
    void deleteAsked(const std::vector<std::string>& paths);
    void aclAsked(const std::string& path, const std::vector<zk::jute::Acl>& acl);
    // The receiver reviews and runs a cp, import or replace.
    void writeRequested(const std::shared_ptr<zk::shell::WriteCommand>& write);
    // The receiver reviews and runs an export that can replace or delete the files of a folder.
    void downloadRequested(const std::string& root, const QString& folder, bool valuesOnly);
    void connectAsked(const QString& hosts); // empty: nothing was said of where to
    void closeAsked();
    void quitAsked();

  private:
    struct Event {
        QString connection;
        std::string text;
    };
    void show(const zk::shell::Outcome& outcome);
    void showOutput(const ShellOutput& output);
    void requestRepetition(Kind kind, const QString& question);
    void askToOverrule(const zk::Sentence& objection);
    void begin(const zk::shell::Command& command);
    // `changed`: told when it has ended, while the session is there.
    void run(const zk::shell::Command& command, const std::function<void()>& changed = {});
    zk::shell::Environment makeEnvironment();
    void runOnSubtree(const zk::shell::Command& command);
    void askServers(const zk::shell::Command& command, bool confirmed);
    void runOnQuota(const zk::shell::Command& command);
    void writeOverWhatWasSeen(zk::shell::Command command);
    void showFirst(const std::string& path, SeenVersions::Part part, const zk::jute::Stat& stat,
                   const ShellOutput& held);
    void deleteWhatCanReturn(const zk::shell::Command& command);
    void refuse(const std::string& why);
    void checkDelete(const zk::shell::Command& command);
    void checkAcl(const zk::shell::Command& command);
    void handOnAcl(const std::string& path, const std::vector<zk::jute::Acl>& acl);
    void askToDelete(const std::string& path);
    void handOn(const std::vector<std::string>& paths);
    // `session` runs the command. It is null unless `busy` is true.
    void setBusy(bool busy, Session* session = nullptr);
    bool withdraw();
    void watchServer();
    void onRenewed();
    void onClosed();
    void loseCommand();
    void showEvents();
    void offer(const QString& line, std::vector<std::string> candidates);
    // Calls `then` with what it is given, unless the command has ended by then.
    template <class Then>
    auto whileUnderWay(Then then);

    zk::shell::Interpreter interpreter_{false};
    QPointer<Session> session_, spoken_; // in front; and that of the command under way
    QString name_;
    bool careful_ = false, busy_ = false;
    int command_ = 0; // counts them, so that a late answer is known
    Session::Asked asked_;
    std::optional<WriteHandle> write_; // It is set while a command that writes is running.
    Monitors monitors_;
    // Exists while a server command is running, and is set to true when that command ends.
    std::shared_ptr<std::atomic<bool>> serverCommandEnded_;
    std::string confirmed_; // the line that is done when it comes a second time
    zk::Sentence objection_; // The objection that repeating that line overrules.
    std::string line_;
    std::shared_ptr<zk::ensemble::Mailbox<Event>> events_;
    QTimer patience_, pace_;
};

} // namespace viv
