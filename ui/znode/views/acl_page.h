// AclPage edits a znode's ACL in a table, and applies it to the znode or to its subtree. A write is based on
// the ACL that was read; if another client has changed it, the page shows both versions. Changes that are not
// applied stay as a draft of the session when another znode is opened.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include "ui/bridge/requests.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/views/conflict_dialog.h"

class QLabel;
class QPushButton;
class QToolButton;

namespace viv {

class AclTable;
struct AclChange;

class AclPage : public QWidget {
    Q_OBJECT

  public:
    explicit AclPage(QWidget* parent = nullptr);

    void setSession(Session* session);
    // As it was read; an error: why it could not be.
    void show(const std::string& path, const zk::Result<zk::client::AclAndStat>& read);
    // It belongs to another znode now: nothing is applied before that one's ACL is shown.
    void freeze();
    // Whose ACL stands there; empty until it has been read.
    const std::string& path() const { return path_; }
    AclModel& model() { return *model_; }
    // As it was read; while it is being changed, what the change stands on.
    const std::vector<zk::jute::Acl>& readAcl() const { return read_.acl; }
    bool modified() const { return model_->acl() != read_.acl; }
    // ACLs that were changed and not applied.
    int unsaved() const;
    // Undoes the latest edit of the table, and gives it the focus. Nothing is written to the server.
    void undo();

  public Q_SLOTS:
    void apply();
    void applyBelow();
    void generateDigest();

  Q_SIGNALS:
    void said(const QString& sentence);
    void changed(const std::string& path); // Emitted if the ACL on the server may differ from the one shown.
    void unsavedChanged();

  protected:
    // A change of an ACL fires no watch, so its version is read once a second while the page is visible.
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent*) override { poll_.stop(); }

  private:
    void pollVersion();
    QLayout* makeEntryButtons();
    QWidget* makeButtons();
    std::vector<zk::jute::Id> identities() const;
    void showPermissions();
    void askWho();
    void enable();
    void addEntry(const zk::jute::Acl& entry, AclModel::Column focus);
    void addOwnIdentity();
    void recordStep();
    void hashPasswords();
    AclChange currentChange() const;
    // Returns true if the page still shows the connection and the znode of the change.
    bool shows(const AclChange& change) const;
    // Returns a warning if the table's ACL would lock this connection out, or else an empty string.
    QString lockOutWarning() const;
    void write(const AclChange& change);
    void onConflict();
    void onChoice(ConflictDialog::Choice choice, const std::string& merged,
                  const zk::client::AclAndStat& theirs);

    QPointer<Session> session_;
    std::string path_;
    zk::client::AclAndStat read_;
    zk::jute::Stat
        latest_; // The newest version that the server has reported. An edit may be based on an older one.
    QTimer poll_;
    bool isPolling_ = false; // True while a request of pollVersion() is in flight.
    std::vector<zk::jute::ClientInfo> told_;
    WriteHandle write_; // The latest write, which Discard withdraws.
    AclModel* model_;
    AclTable* table_;
    QString readProblem_;  // Why the ACL could not be read, or that another client has changed it.
    bool written_ = false; // True from a write until its result has been read back.
    QLabel *mine_, *problem_, *lockOut_, *readBack_;
    QToolButton* presets_;
    QPushButton *add_, *remove_, *generate_, *apply_, *below_, *discard_, *me_, *hash_;
    std::vector<std::vector<zk::jute::Acl>> steps_; // The table after each edit that has not been applied.
};

} // namespace viv
