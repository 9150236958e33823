// Connector turns a Connection into the Options of a session, and edits, duplicates and removes saved
// connections. Passwords come from the keychain or from the user. Use it on the GUI thread.
#pragma once

#include "ensemble/deployment.h"
#include "ensemble/examiner.h"
#include "health/local_server.h"
#include "ui/bridge/keychain.h"
#include "ui/bridge/session.h"
#include "ui/connections/models/stored_secrets.h"

#include <QObject>
#include <QPointer>
#include <QStringList>

#include <functional>
#include <memory>
#include <vector>

class QWidget;

namespace zk::health {
class MonitorService;
}

namespace viv {

class ConnectDialog;
class Login;

class Connector : public QObject {
    Q_OBJECT

  public:
    // Where a port is null there is nothing behind it: no keychain, no diagnosis.
    struct Ports {
        Keychain* keychain = nullptr;
        zk::ensemble::Examiner* examiner = nullptr;
        zk::health::MonitorService* monitors = nullptr; // Without it, there is no Operate workspace.
        std::shared_ptr<const zk::ensemble::DeploymentFinder> finder = {}; // For the Containers tab.
        zk::health::PollLocalServer pollLocalServer = {}; // For the exercise on a student's own servers.
    };

    explicit Connector(QWidget& window);
    ~Connector() override;

    void setPorts(Ports ports) { ports_ = ports; }
    void setSaved(Connections* saved) { saved_ = saved; }
    void setRecent(const QStringList& connectStrings) { recent_ = connectStrings; }
    const QStringList& recent() const { return recent_; }

    // Asks for any password that is missing, and then emits ready(). Invalid settings open the dialog.
    void open(const Connection& connection);
    // Opens the dialog with these fields. If the connection has an ID, saving replaces that connection.
    ConnectDialog* ask(const Connection& connection, const QString& note = {});

    // These act on the saved connection with this ID, and do nothing if there is none.
    void openSaved(const QString& id);
    void edit(const QString& id);
    // Opens the dialog for a copy, with the same passwords and an unused name.
    void duplicate(const QString& id);
    // The passwords remain until forgetRemoved() is called, or this object is destroyed.
    void remove(const QString& id);

    // Returns the names of the removed connections that can still be restored, the oldest first.
    QStringList removedNames() const;
    // These put removed connections back in their places, and do nothing if there is none.
    void restoreLast();
    void restoreAll();
    // Deletes the passwords of the removed connections, which can then no longer be restored.
    void forgetRemoved();

    // Returns null if the system has no keychain.
    Keychain* keychain() const { return ports_.keychain; }
    // Opens the dialog for the connection of an open tab, at the login if its authentication has failed.
    // `replaced` is called if the user then connects, which opens another tab. If the user only corrects a
    // rejected SASL password, the tab reconnects instead.
    void change(const Connection& connection, const Session& session, std::function<void()> replaced);
    // Of a saved connection, which may need passwords first; and of one whose Options are known.
    void diagnose(const Connection& connection);
    QObject* diagnose(const zk::client::Options& options,
                      const QString& name); // Returns the dialog, or null.
    // Looks at the certificates that the first server shows.
    void showServerCertificate(const zk::client::Options& options);
    // Makes a login show its prompts and messages in this connector's window.
    void adopt(Login& login);

  Q_SIGNALS:
    // The receiver attaches `login` to the session that it opens.
    void ready(const zk::client::Options& options, const viv::Connection& connection, viv::Login* login);
    // Emitted instead of ready() if the user has changed only the labels of a saved connection. The receiver
    // shows that connection, and opens it if it has no tab.
    void relabelled(const QString& id);
    void duplicated(const QString& originalId, const QString& copyId);
    // Emitted when a connection has been removed or restored.
    void removedChanged();
    void said(const QString& sentence);

  private:
    struct Removed {
        Connection connection;
        QString nextId; // The connection that followed it in the list.
    };
    using Then = std::function<void(const zk::client::Options&, Login&)>;
    // The tab for which change() has opened a dialog.
    struct EditedTab {
        QPointer<const Session> session;
        std::function<void()> replaced;
    };

    Login& makeLogin(const Connection& connection, QObject* parent);
    void logIn(const Connection& connection, const Then& then);
    void completeSecrets(const Connection& connection, const Secrets& secrets, const QString& note,
                         Login& login, const Then& then);
    QStringList lockedStores(const Connection& connection, const Secrets& secrets) const;
    ConnectDialog* showDialog(const Connection& connection, const StoredSecrets& stored,
                              const Secrets& used = {}, const EditedTab& tab = {});
    void finishDialog(const ConnectDialog& dialog, const Connection& shown, const StoredSecrets& stored);
    void finishWithoutPasswords(const Connection& before, const Connection& saved, bool savesOnly);
    OnKeychainFailure keychainReporter();
    void showFiles(const Connection& connection, const Secrets& secrets, QWidget* above);

    QWidget& window_;
    Ports ports_;
    Connections* saved_ = nullptr;
    QStringList recent_;
    std::vector<Removed> removed_; // The connections that can still be restored, the oldest first.
    std::unique_ptr<zk::ensemble::Examiner::Examination> looking_; // at a server's certificates
};

} // namespace viv
