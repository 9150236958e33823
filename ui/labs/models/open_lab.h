// OpenLab: a lab that this window has open: its ensemble, what is known of its servers, and the session that
// its tab stands on. Several stand side by side, and what happens to one is nothing to the others.
//
// All calls on the GUI thread; none waits.
#pragma once

#include <QObject>
#include <QPointer>
#include <QTimer>

#include "ui/bridge/live_ensemble.h"
#include "ui/bridge/session.h"
#include "ui/labs/models/log_model.h"
#include "ui/labs/models/progress.h"
#include "ui/labs/models/servers_model.h"
#include "ui/labs/models/standing.h"

#include <functional>
#include <memory>
#include <optional>

namespace viv {

class OpenLab : public QObject {
    Q_OBJECT

  public:
    using Options = zk::ensemble::LabOptions;

    OpenLab(zk::ensemble::Stage& stage, Options asked, QObject* parent = nullptr);
    ~OpenLab() override;

    // Hosts it and starts its servers, or attaches to it where another process does; opened() or refused()
    // follows. OnlyIfHosted: it is refused, without a word, where nobody hosts it.
    enum class When { Always, OnlyIfHosted };
    void open(When when = When::Always);
    // Stops its servers, or leaves them where another process hosts them; then `next`. What is under way goes
    // before.
    void close(std::function<void()> next);

    // As it was asked for, and once it is there, how to open it again.
    const Options& asked() const { return asked_; }
    void rename(const std::string& name);
    // What a kept lab is found by: its name, or the directory where it has none.
    static QString placeOf(const Options& lab);
    QString place() const { return placeOf(asked_); }
    // As the window calls it.
    QString name() const;
    bool isKept() const { return asked_.data == Options::Data::Kept; }

    // Null until it is open; its view stays when it is closed.
    LiveEnsemble* ensemble() const { return ensemble_.get(); }
    bool isClosed() const { return closed_; }
    // By this process: closing the lab stops its servers.
    bool isHostedHere() const { return ensemble_ && !closed_ && !ensemble_->attached(); }
    ServersModel& servers() { return servers_; }
    LogModel& log() { return log_; }
    const Progress& progress() const { return progress_; }
    const Standing& standing() const { return standing_; }
    // Returns true if a server has failed to start and its client port is in use.
    bool hasPortConflict() const { return !portProblems_.isEmpty(); }

    // Reaches its servers, once it is open.
    zk::ensemble::Dialer& dialer() const { return *dialer_; }
    // Of its tab; null where that is closed.
    Session* session() const { return session_; }
    void setSession(Session* session);
    // Where clients find its servers: those that have their port. Who holds the port of another is not ours.
    zk::client::ConnectString addresses() const;

  Q_SIGNALS:
    void opened();
    void refused(const QString& sentence);
    // Its servers, or how it stands.
    void changed();
    // A verb that was refused: a sentence.
    void said(const QString& sentence);

  private:
    void take(zk::Result<zk::ensemble::Stage::Opened> result, When when);
    void show(const zk::ensemble::Stage::Opened& opened);
    void goOn();
    void sample();
    void onView();
    void onEvents(const std::vector<zk::trace::Event>& events);
    void leadSession();
    void findPortConflicts();
    void reportRefusal(const QString& sentence);
    // Of the clock of its servers, which run in real time.
    static double seconds() {
        return Progress::secondsOf(zk::Instant(std::chrono::steady_clock::now().time_since_epoch()));
    }

    zk::ensemble::Stage& stage_;
    Options asked_;
    QTimer sampler_;
    ServersModel servers_;
    LogModel log_;
    Progress progress_;
    Standing standing_;
    std::unique_ptr<LiveEnsemble> ensemble_;
    std::shared_ptr<zk::ensemble::Dialer> dialer_;
    QPointer<Session> session_;
    QStringList portProblems_; // The error messages of the servers whose client port is in use.
    bool starting_ = false, closed_ = false;
    bool busy_ = false;             // on its way up or down
    std::function<void()> waiting_; // until it is not
};

} // namespace viv
