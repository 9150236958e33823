// ConnectionTabs: the connections that are open, each a Browser behind a tab. The bar shows from the second
// one on, and for production always: its tab is marked.
//
// Where none is open, a Browser without a session stands in the place and says how to get one, so there
// always is a current one.
#pragma once

#include <QWidget>

#include "ui/connections/models/connections.h"

#include <map>
#include <vector>

class QStackedWidget;
class QTabBar;

namespace viv {

class Browser;
class NoticeBar;
class Session;
class Settings;
class ViewChoices;

class ConnectionTabs : public QWidget {
    Q_OBJECT

  public:
    // `notices`: where each says what goes wrong.
    explicit ConnectionTabs(NoticeBar& notices, QWidget* parent = nullptr);

    // A tab for this session, brought to the front.
    void add(Session* session, const Connection& connection);
    void remove(Session* session);
    void rename(Session* session, const QString& name);
    void bringToFront(Session* session);
    // Makes the session's tab the last one.
    void moveToEnd(const Session* session);
    // Creates a banner that shows the session's connection problems. Its buttons emit this object's signals.
    // The banner is deleted with the session.
    QWidget* makeBanner(Session* session, QWidget* parent);
    void step(int by); // to the next tab, or the one before
    Browser& current() const;
    int count() const;
    std::vector<Browser*> browsers() const; // in the order of the tabs
    bool hasTab(const Session* session) const { return tabOf(session) >= 0; }
    // Records that the user has worked with a session. Bringing its tab to the front also does so.
    void recordUse(const Session* session);
    // Returns the most recently used session other than this one, or null if there is no other tab.
    Session* lastUsedExcept(const Session* session) const;
    QString titleOf(const Session* session) const;
    QStringList titles() const; // in the order of the tabs
    std::vector<Session*> sessionsOf(const Connection& saved) const;
    void bringToFront(int tab);
    // Values that were edited and not saved, in all of them.
    int unsaved() const;
    int unsaved(const Session* session) const; // of this one alone
    // How values were looked at before.
    void setViewChoices(ViewChoices* choices) { viewChoices_ = choices; }
    ViewChoices* viewChoices() const { return viewChoices_; }
    // Those that are saved: what is said of their servers holds for the tabs that are open, too.
    void setSaved(Connections* saved);
    const Connections* saved() const { return saved_; }
    // Returns the connection of the session's tab, or an empty one if it has no tab.
    const Connection& connectionOf(const Session* session) const;
    // Returns true if a saved connection has stricter settings than are known to apply to the session's tab.
    bool mayNeedProtection(const Session* session) const;
    // Records what the session has learned about its ensemble. Then protects each tab that turns out to share
    // an ensemble with a stricter saved connection. It never unlocks a tab.
    void recognise(const Session* session, const Connection::Learned& learned);
    // What all of them follow.
    void setSettings(Settings* settings) { settings_ = settings; }
    Settings* settings() const { return settings_; }

  Q_SIGNALS:
    void currentChanged();
    void opened(const std::string& path);              // in the current one
    void unsavedChanged();                             // in any of them
    void done(const QString& sentence, bool undoable); // in the current one
    // Requests a tab for the saved connection with this ID.
    void savedRequested(const QString& id);
    void closeAsked(viv::Session* session);
    void diagnosisAsked(viv::Session* session);
    void certificateAsked(viv::Session* session);
    void changeAsked(viv::Session* session); // edited, or saved under a name

  private:
    Browser* browserOf(int tab) const;
    int tabOf(const Session* session) const;
    Browser* makeBrowser(QWidget* place);
    void showState(int tab);
    void showMenu(const QPoint& where);
    void treatAsSaved();
    void treat(int tab, Care care);
    void raiseProtection(int tab, Care care);
    Care settledCare(const Browser& browser) const;
    void showTitle(int tab);
    QString title(int tab) const;
    QWidget* placeOf(Browser* browser) const;
    void showCurrent();

    NoticeBar& notices_;
    QTabBar* bar_;
    QStackedWidget* place_;
    Browser* blank_;
    ViewChoices* viewChoices_ = nullptr;
    Connections* saved_ = nullptr;
    std::map<const Browser*, Care> cares_; // what was known of the servers of each
    std::map<QString, Care> savedCares_;   // The last known settings of each saved connection, by ID.
    Settings* settings_ = nullptr;
    std::vector<Browser*> byUse_; // All tabs, with the most recently used one first.
};

} // namespace viv
