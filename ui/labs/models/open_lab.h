// OpenLab is a lab (a local ensemble) that is open in the console: its ensemble, the state of its servers,
// and the session of its tab. Several labs can be open, and they are independent of each other.
//
// All calls must be made on the GUI thread. None of them blocks.
#pragma once

#include <QObject>
#include <QPointer>
#include <QTimer>

#include "health/zxid_recorder.h"
#include "ui/bridge/lab_dialer.h"
#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/session.h"
#include "ui/labs/models/load_generator.h"
#include "ui/labs/models/log_model.h"
#include "ui/labs/models/quorum_status.h"
#include "ui/labs/models/servers_model.h"

#include <functional>
#include <memory>
#include <optional>

namespace viv {

class LabFaults;

class OpenLab : public QObject {
    Q_OBJECT

  public:
    using Options = zk::ensemble::LabOptions;

    OpenLab(zk::ensemble::Stage& stage, Options requested, QObject* parent = nullptr);
    ~OpenLab() override;

    // open() runs the lab's servers in this process, or attaches to the process that already hosts them. It
    // then emits opened() or refused(). With OnlyIfHosted, it emits refused() with an empty message if no
    // process hosts the lab. If the hosting process exits later, the lab attaches to the next one by itself,
    // or is hosted here when a command needs that. It then emits opened() again.
    // WithoutHosting shows a lab that no process hosts as stopped, and counts as a replacement.
    enum class When { Always, OnlyIfHosted, WithoutHosting };
    void open(When when = When::Always);
    // Keeps the open() that is in progress from starting the servers.
    void leaveStopped() {
        request_ = [](LiveEnsemble&) {};
    }
    // Stops the servers, or detaches if another process hosts them, then calls `next`. Waits for an open or
    // close in progress first.
    void close(std::function<void()> next);

    // Returns the requested options. Once the lab is open, they describe how to reopen it.
    const Options& options() const { return options_; }
    void rename(const std::string& name);
    // Returns the key that identifies a saved lab: its directory if one was given, or else its name.
    static QString placeOf(const Options& lab);
    // Returns the options that open the lab at this place, and never create one.
    static Options existingAt(const std::string& place);
    QString place() const { return placeOf(options_); }
    // Returns the name that the whole console uses. For a saved lab, it is also the name on the command line.
    QString name() const;
    // Returns the directory of the project that defines the lab, or an empty text.
    const QString& project() const { return project_; }
    bool isSaved() const { return options_.data == Options::Data::Kept; }

    // Returns true if the lab runs in another process, and its data would survive the end of that process.
    bool canBeHostedHere() const;
    // Returns true if a running server of this lab listens at the address, as seen from this machine.
    bool runsServerAt(const zk::client::Address& address) const;

    // Returns null until the lab has opened. After the lab closes, the object keeps the servers' last status.
    LiveEnsemble* ensemble() const { return ensemble_.get(); }
    bool isClosed() const { return closed_; }
    // Returns true if this process hosts the lab, so that closing it stops its servers.
    bool isHostedHere() const { return ensemble_ && !closed_ && !ensemble_->attached(); }
    // Returns true if another process hosts the lab now.
    bool runsElsewhere() const { return ensemble_ && ensemble_->attached() && !isUnhosted(); }
    // Returns true if the process that hosted the lab has exited, and no other has replaced it.
    bool isUnhosted() const { return ensemble_ && ensemble_->view().hostExited; }
    // Returns true if the latest opened() only replaced the ensemble of a lab that was already open.
    bool wasReplaced() const { return wasReplaced_; }
    ServersModel& servers() { return servers_; }
    LogModel& log() { return log_; }
    LabFaults& faults() const { return *faults_; }
    const zk::health::ZxidRecorder& progress() const { return progress_; }
    LoadGenerator& load() { return load_; }
    const QuorumStatus& quorumStatus() const { return quorumStatus_; }
    // Returns the status that the sidebar shows next to the name.
    QString summary() const;
    // Returns the leader with the latest epoch, the standalone server, or null. Do not store the pointer.
    const zk::ensemble::ServerView* leader() const;
    // Returns true if a server has failed to start and its client port is in use.
    bool hasPortConflict() const { return !portProblems_.isEmpty(); }

    // Returns a dialer whose sessions reach only the lab's running servers. The lab must have been opened.
    LabDialer& dialer() const { return *dialer_; }
    std::shared_ptr<zk::ensemble::Dialer> sharedDialer() const { return dialer_; }
    // Returns the session of the lab's tab, or null if the tab is closed.
    Session* session() const { return session_; }
    void setSession(Session* session);
    // Returns the lab whose tab has this session, or null.
    static OpenLab* ownerOf(const Session& session);
    // Returns the connect string for other programs. It omits the ports that another program is using.
    QString connectString() const;
    // Returns the client addresses. Omits servers that failed to start, as another program may own the port.
    zk::client::ConnectString addresses() const;

  Q_SIGNALS:
    void opened();
    void refused(const QString& sentence);
    // Emitted when the servers or the lab's status change.
    void changed();
    // Emitted when the data of all servers has been wiped, by any program.
    void wasReset();
    // Emitted each time progress() has sampled the zxids.
    void sampled();
    // Emitted with the error message when an operation on a server fails.
    void operationFailed(const QString& sentence);

  private:
    void finishOpening(zk::Result<zk::ensemble::Stage::Opened> result, When when);
    void show(const zk::ensemble::Stage::Opened& opened, bool isReplacement);
    void runDeferred();
    void host(const LiveEnsemble::Request& request);
    void lookForHost();
    void sample();
    void onView();
    void onEvents(const std::vector<zk::trace::Event>& events);
    void updatePorts();
    void setGone(bool isGone);
    void updateSession();
    void detectReset(const std::vector<zk::trace::Event>& events);
    void replaceSessionAfterReset();
    void findPortConflicts();
    void reportRefusal(const QString& sentence);

    zk::ensemble::Stage& stage_;
    Options options_;
    QString project_;
    LabFaults* faults_;
    QTimer sampler_, hostPoll_;
    ServersModel servers_;
    LogModel log_;
    zk::health::ZxidRecorder progress_;
    LoadGenerator load_{*this};
    QuorumStatus quorumStatus_;
    std::unique_ptr<LiveEnsemble> ensemble_;
    std::shared_ptr<LabDialer> dialer_;
    QPointer<Session> session_;
    QStringList portProblems_; // The error messages of the servers whose client port is in use.
    std::set<zk::Sid> wiped_;  // These servers are stopped and have no data.
    bool starting_ = false, closed_ = false, wasReplaced_ = false;
    bool isGone_ = false;           // True if the lab was open, and its files can no longer be read.
    LiveEnsemble::Request request_; // It is performed instead of starting all servers once the lab is open.
    bool busy_ = false;             // True while the lab is opening or closing.
    std::function<void()> waiting_; // This function runs when `busy_` becomes false.
};

// Returns the element of `servers` that leads with the latest epoch or runs standalone, or null.
const zk::ensemble::ServerView* findLeader(const std::vector<zk::ensemble::ServerView>& servers);

} // namespace viv
