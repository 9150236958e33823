// Console: the window joined to a Stage and a Dialer: what a click asks for is done here, and what the
// servers and sessions tell goes to the models. Labs by name are LabDesk's. It knows neither net nor any
// other implementation; main() and the tests hand them in.
//
// Any number of labs and connections are open, each in a tab of its own. The panels that show a lab show that
// of the tab in front.
#pragma once

#include <QObject>

#include "ui/bridge/session.h"
#include "ui/changes/models/history_folder.h"
#include "ui/classroom/models/classroom_model.h"
#include "ui/common/models/settings.h"
#include "ui/connections/models/connections.h"
#include "ui/connections/views/connector.h"
#include "ui/history/models/open_directories.h"
#include "ui/labs/models/open_lab.h"
#include "ui/value/models/view_choices.h"
#include "vivarium/console_window.h"
#include "vivarium/language.h"

#include <memory>
#include <vector>

namespace viv {

class EnsembleHealth;
class LabDesk;
class BackgroundLabs;
class MonitoredEnsembles;

class Console : public QObject {
    Q_OBJECT

  public:
    struct Choices {
        zk::ensemble::LabOptions lab;
        bool shaped = false; // how many servers the lab is to have was said
        bool startLab = false;
        QString connect;      // a connect string; empty: none
        QString recording;    // a file; empty: none
        QString screenshot;   // a file; empty: none. Of a recording also a film or a page, as its name says
        QString theme;        // "light", "dark", "contrast"; empty: as last time
        QString settingsFile; // empty: the user's own
        QString labsFolder;   // the usual place of labs; empty: the user's data
        QString viv;          // the program that hosts labs without a window; empty: there is none
        std::optional<zk::SaslOptions> sasl =
            {}; // The login for `connect`, from the environment's JAAS file.
    };

    // Without ports: nothing is kept in a keychain, and nothing is diagnosed.
    Console(zk::ensemble::Stage& stage, zk::ensemble::Dialer& dialer, Choices choices,
            Connector::Ports ports = {});
    ~Console() override;

    // Shows the window, finds the labs that went on without it, and does what was chosen on the command line.
    void open();
    // The lab that was chosen on the command line, or the one that was opened last.
    void startLab();
    // In a tab of its own. One that is open already comes to the front. Null while the window closes.
    OpenLab* openLab(const zk::ensemble::LabOptions& lab, OpenLab::When when = OpenLab::When::Always);
    // Stops its servers, or leaves them where another process hosts them; then `next` opens it again, or
    // forgets it.
    enum class Tab { Closes, Stays }; // of its znodes: where the same data comes back, its session does, too
    void closeLab(OpenLab& lab, Tab tab, std::function<void()> next);
    void reopenLab(OpenLab& lab);
    void renameLab(OpenLab& lab, const std::string& name);
    void forgetLab(OpenLab& lab);
    // Brings its tab to the front, or opens it.
    void browseLab(OpenLab& lab);
    // Opens another connection, in a tab of its own.
    void connectTo(const zk::client::Options& options, const Connection& connection);
    // Returns an unsaved connection with the default settings.
    Connection newConnection(const QString& hosts) const;
    void closeSession(Session* session);
    // Closes the window; asks first what becomes of labs that run.
    void askToClose();
    // Stops what is hosted, off the GUI thread; then the window closes and finished() tells.
    void close();

    Settings& settings() { return settings_; }
    HistoryFolder& history() { return history_; }
    // Gives a saved lab's undo and health histories to its new name. If `to` is empty, they are deleted.
    void moveLabHistory(const std::string& from, const std::string& to);
    Connections& saved() { return saved_; }
    ConsoleWindow& window() { return *window_; }
    // Of the connection in front; null where there is none.
    Session* session() { return window_->session(); }
    // Whose servers that connection is to; null where they are no lab's.
    OpenLab* lab() { return labOf(window_->session()); }
    const std::vector<std::unique_ptr<OpenLab>>& openLabs() const { return open_; }
    const std::vector<std::unique_ptr<Session>>& sessions() const { return sessions_; }
    LabDesk& labs() { return *labs_; }
    // Of lab(); null, and without a row, where there is none.
    LiveEnsemble* ensemble() { return shown().ensemble(); }
    ServersModel& servers() { return shown().servers(); }
    LogModel& log() { return shown().log(); }
    // Returns null if the ports have no monitor service.
    MonitoredEnsembles* monitored() { return monitored_.get(); }
    OpenDirectories& directories() { return directories_; }
    // Returns the monitoring state of the connection in front, or null if there is none.
    EnsembleHealth* health();

  Q_SIGNALS:
    void finished();
    void labOpened();
    void screenshotTaken(bool written, const QString& problem = {});

  private:
    void makeWindow();
    void recreateWindow();
    void keepLayout();
    void joinWindow();
    void opened(OpenLab& lab);
    void refused(OpenLab& lab, const QString& why);
    OpenLab* labOf(const Session* session) const;
    OpenLab& shown() { return lab() != nullptr ? *lab() : none_; }
    OpenLab* find(const zk::ensemble::LabOptions& lab) const;
    void showFront();
    std::vector<ClassroomModel::Remote> remotes() const;
    void findBackgroundLabs();
    void leaveRunning();
    void closeAll();
    void finish();
    void keepLabs();
    QString lastLab() const; // the name of the saved lab that was opened last
    void remember(const QString& lab);
    void sayWhatDiffers(OpenLab& lab);
    void connectWithCare(const zk::client::Options& options, const Connection& connection, Care told);
    void connectAsked(const zk::client::Options& options, const Connection& connection);
    void putThemeOn();
    void watchForScreenshot();
    void rememberLabTabs();
    void restoreLabTab(OpenLab& lab);
    QString labProblem(const zk::ensemble::LabOptions& lab, const QString& why) const;

    // The undo and health histories.
    void storeHistory(Session& session, const Connection& connection);
    void storeHistory(OpenLab& lab);
    void applyHistorySettings();
    void openHistoryFolder();
    void findClients(const std::vector<zk::SessionId>& ids, std::function<void(OpenDirectory::Clients)> done);
    void reportInterruption(const std::string& key, const QString& sentence);
    void connectByKey(const std::string& key);
    void closeTab(Session* session);
    std::set<zk::SessionId> ownSessionIds() const;
    void quitUnlessEditsAreLost();
    void quitUnlessHistoryIsLost();

    zk::ensemble::Stage& stage_;
    zk::ensemble::Dialer& dialer_;
    const Choices choices_;
    const Connector::Ports ports_;
    Settings settings_;
    HistoryFolder history_;
    Language language_;
    Connections saved_;
    ViewChoices viewChoices_;
    OpenLab none_; // what the panels show where the tab in front is no lab's
    std::vector<std::unique_ptr<OpenLab>> open_;
    std::vector<std::unique_ptr<Session>> sessions_;
    std::unique_ptr<MonitoredEnsembles> monitored_;
    OpenDirectories directories_;
    ClassroomModel classroom_;
    std::unique_ptr<ConsoleWindow> window_; // shows the above: goes first
    QTimer camera_;
    std::unique_ptr<LabDesk> labs_;
    std::unique_ptr<BackgroundLabs> background_;
    QStringList restoring_; // The places of the labs whose tabs are being restored.
    bool closing_ = false;
    bool movingTabs_ = false; // True while connections move to a new window. They are not closed.
    int looks_ = 0;
};

} // namespace viv
