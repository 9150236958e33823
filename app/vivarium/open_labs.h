// OpenLabs owns the labs that are open in the console, and gives each a tab. GUI thread only.
#pragma once

#include "vivarium/console_window.h"

#include <map>

namespace viv {

class OpenLabs : public QObject {
    Q_OBJECT

  public:
    // Whether a lab's tab and session are kept while the lab is closed.
    enum class Tab { Closes, Stays };

    OpenLabs(Console& console, zk::ensemble::Stage& stage);
    // Shows the labs in this window from now on.
    void attachTo(ConsoleWindow& window);

    // Opens the lab that the command line names, or else the one that was opened last.
    void start();
    // Opens the lab, or brings it to the front if it is already open. Returns null if the console is closing.
    OpenLab* open(const OpenLab::Options& lab, OpenLab::When when = OpenLab::When::Always);
    // Opens the existing lab in this directory. If it is one of the console's saved labs, it keeps its name.
    void openIn(const QString& directory);
    // Stops the lab in this directory if this process hosts it, and keeps its tab. Another process may then
    // start or delete it.
    void stopHosting(const std::string& directory);
    // Calls OpenLab::close(). `next` must either reopen the lab or forget it.
    void close(OpenLab& lab, Tab tab, std::function<void()> next);
    void forget(OpenLab& lab);
    void rename(OpenLab& lab, const std::string& name);
    // Brings the lab's tab to the front, and opens it first if necessary.
    void browse(OpenLab& lab);

    const std::vector<std::unique_ptr<OpenLab>>& all() const { return open_; }
    // Returns the lab that opened the session for its tab, or null.
    OpenLab* ownerOf(const Session* session) const;
    // Finds out, now and whenever it connects, whether a connection that the user has entered leads to a lab.
    void follow(Session* session);
    // Returns the lab that owns the session, or to whose running server it was last connected, or null.
    OpenLab* of(const Session* session) const;
    // Returns the lab of the current tab, or else a placeholder without servers.
    OpenLab& shown() { return of(window_->session()) != nullptr ? *of(window_->session()) : none_; }

  Q_SIGNALS:
    void opened(viv::OpenLab* lab);
    // Follows the first opened() of a lab that the user has requested. A background lab is restored without
    // it.
    void openedOnRequest(viv::OpenLab* lab);
    // Emitted after a lab has been opened or forgotten, or if of() has another result.
    void changed();

  private:
    QString folder() const;
    QString lastLab() const;
    void remember(const QString& lab);
    OpenLab* find(const OpenLab::Options& lab) const;
    void identify(const Session& session);
    void onOpened(OpenLab& lab);
    void closeIfCommandEnded(OpenLab& lab);
    void onRefused(OpenLab& lab, const QString& why);
    void reportDifferences(OpenLab& lab);
    QString labProblem(const OpenLab::Options& lab, const QString& why) const;

    Console& console_;
    zk::ensemble::Stage& stage_;
    ConsoleWindow* window_ = nullptr;
    OpenLab none_;
    std::vector<std::unique_ptr<OpenLab>> open_;

    // What is known about a session that follow() was called for.
    struct Followed {
        QPointer<OpenLab> lab;
        bool wasConnected = false;
    };
    std::map<const Session*, Followed> followed_;
};

} // namespace viv
