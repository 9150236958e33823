// Console constructs the parts of the program and connects them. The parts outlive the window, which is
// recreated when the language changes. main() and the tests supply the drivers. GUI thread only.
#pragma once

#include "ui/common/models/settings.h"
#include "ui/history/models/open_directories.h"
#include "ui/value/models/view_choices.h"
#include "vivarium/background_labs.h"
#include "vivarium/lab_desk.h"
#include "vivarium/language.h"
#include "vivarium/open_sessions.h"
#include "vivarium/previous_tabs.h"
#include "vivarium/shutdown.h"
#include "vivarium/stored_histories.h"

namespace viv {

class Console : public QObject {
    Q_OBJECT

  public:
    struct Choices {
        zk::ensemble::LabOptions lab;
        bool shaped = false; // how many servers the lab is to have was said
        bool startLab = false;
        QString project;      // The directory of a project whose lab is to be started. It may be empty.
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

    const Choices& choices() const { return choices_; }
    std::shared_ptr<const zk::ensemble::DeploymentFinder> finder() const { return ports_.finder; }
    const zk::health::PollLocalServer& localServerPoller() const { return ports_.pollLocalServer; }
    Settings& settings() { return settings_; }
    Connections& saved() { return saved_; }
    OpenLabs& openLabs() { return openLabs_; }
    OpenSessions& sessions() { return sessions_; }
    StoredHistories& histories() { return histories_; }
    OpenDirectories& directories() { return directories_; }
    ConsoleWindow& window() { return *window_; }
    LabDesk& labs() { return labs_; }
    BackgroundLabs& background() { return background_; }
    PreviousTabs& previousTabs() { return previousTabs_; }
    Shutdown& shutdown() { return shutdown_; }

    // These are shorthand for functions of the parts. Each pointer that they return may be null.
    void startLab() { openLabs_.start(); }
    void connectTo(const zk::client::Options& how, const Connection& to) { sessions_.connectTo(how, to); }
    void closeSession(Session* session) { sessions_.close(session); }
    void close() { shutdown_.close(); }
    bool isClosing() const { return shutdown_.hasBegun(); }
    MonitoredEnsembles* monitored() { return histories_.monitored(); }
    EnsembleHealth* healthOf(const Session* tab) { return monitored() ? monitored()->of(tab) : nullptr; }
    // These refer to the current tab.
    Session* session() { return window_->session(); }
    EnsembleHealth* health() { return healthOf(session()); }
    OpenLab* lab() { return openLabs_.of(session()); }
    LiveEnsemble* ensemble() { return openLabs_.shown().ensemble(); }
    ServersModel& servers() { return openLabs_.shown().servers(); }

  private:
    void makeWindow();
    void recreateWindow();
    void putThemeOn();
    void showFront();

    const Choices choices_;
    const Connector::Ports ports_;
    Settings settings_;
    Language language_;
    Connections saved_;
    ViewChoices viewChoices_;
    OpenLabs openLabs_;
    OpenSessions sessions_;
    StoredHistories histories_;
    OpenDirectories directories_;
    ClassroomModel classroom_;
    std::unique_ptr<ConsoleWindow> window_; // shows the above: goes first
    LabDesk labs_;
    BackgroundLabs background_{*this};
    PreviousTabs previousTabs_{*this};
    Shutdown shutdown_{*this};
    bool movingTabs_ = false; // True while connections move to a new window. They are not closed.
};

} // namespace viv
