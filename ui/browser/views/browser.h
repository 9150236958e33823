// Browser: one connection's place in the window: its tree, and the znode that is open beside it.
//
// Each has a session of its own, so several ensembles can be looked at in turn and each stays as it was left.
#pragma once

#include <QPointer>
#include <QString>
#include <QWidget>

#include "ui/connections/models/connections.h"

#include <string>

class QLabel;

class QSplitter;

namespace viv {

class NodePage;
class NodeTree;
class Notice;
class NoticeBar;
class Session;
class Settings;

class Browser : public QWidget {
    Q_OBJECT

  public:
    // `notices`: where it says what goes wrong.
    explicit Browser(NoticeBar& notices, QWidget* parent = nullptr);

    // Null: there is nothing to browse.
    void setSession(Session* session);
    Session* session() const { return session_; }
    // How the connection is to be treated. A production one shows a band above its tree, and a delete wants
    // the znode's name typed.
    void setConnection(const Connection& connection);
    // What the settings say of trees, values and deletions holds here, now and when it changes.
    void follow(Settings& settings);
    bool isProduction() const { return production_; }
    // What its bookmarks are kept under: the connection's name, or its hosts where it has none.
    const QString& name() const { return name_; }
    const Connection& connection() const { return connection_; }
    NodeTree& tree() { return *tree_; }
    // Returns the page of the open znode. A browser without a session creates it only when it is needed.
    NodePage& page();
    // Values and ACLs that were edited here and not saved, and pending changes.
    int unsaved() const;
    // Returns the znodes of those changes.
    std::vector<std::string> unsavedPaths() const;
    // Until something succeeds here, or it can do more than it could.
    Notice* say(const QString& sentence);
    // Runs the Undo command. It undoes a step of the unsaved edit on screen, or else the latest saved change.
    // If that change is not on screen, it asks first.
    void undo();
    // Undoes the latest saved change, even if it is not on screen. Use it for a control that names the
    // change.
    void undoLatestChange();
    // Lets undo() also revert the latest change of another connection, which the user made from this tab.
    void adoptLatestChangeOf(Session& other);

  Q_SIGNALS:
    void opened(const std::string& path);
    void unsavedChanged();
    void draftsRequested();
    void done(const QString& sentence, bool undoable);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void createPage();
    bool refuseUndoWhileWriting();
    bool undoAdoptedChange(int ownRow);
    void judgeCare();
    void followDrafts();
    void labelSession();
    void showBand();
    void showInterruption();
    void lookForChroot();

    NoticeBar& notices_;
    QPointer<Session> session_;
    std::vector<std::pair<QPointer<Session>, int>> adopted_; // Each has the id of a change in that journal.
    const Settings* settings_ = nullptr;
    NodeTree* tree_;
    QSplitter* across_;
    NodePage* page_ = nullptr;
    QLabel* band_;
    Connection connection_;
    bool production_ = false, chrootKnown_ = false;
    QString name_;
};

} // namespace viv
