// Connector: how a Connection becomes the Options of a session. What it needs to know comes from the keychain
// or from a person; passwords go nowhere but into the Options and, where that is wanted, the keychain.
#pragma once

#include "ensemble/deployment.h"
#include "ensemble/examiner.h"
#include "ui/bridge/keychain.h"
#include "ui/connections/models/secrets.h"
#include "ui/connections/models/ssh_asker.h"

#include <QObject>
#include <QPointer>
#include <QStringList>

#include <functional>
#include <memory>

class QWidget;

namespace zk::health {
class MonitorService;
}

namespace viv {

class ConnectDialog;
class Session;

class Connector : public QObject {
    Q_OBJECT

  public:
    // Where a port is null there is nothing behind it: no keychain, no diagnosis.
    struct Ports {
        Keychain* keychain = nullptr;
        zk::ensemble::Examiner* examiner = nullptr;
        zk::health::MonitorService* monitors = nullptr; // Without it, there is no Operate workspace.
        std::shared_ptr<const zk::ensemble::DeploymentFinder> finder = {}; // For the Containers tab.
    };

    explicit Connector(QWidget& window);

    void setPorts(Ports ports) { ports_ = ports; }
    void setSaved(Connections* saved) { saved_ = saved; }
    void setRecent(const QStringList& connectStrings) { recent_ = connectStrings; }
    const QStringList& recent() const { return recent_; }

    // At once where nothing has to be asked, otherwise by the dialog.
    void open(const Connection& connection);
    // Opens the dialog with these fields. If the connection has an ID, saving replaces that connection.
    ConnectDialog* ask(const Connection& connection, const Secrets& secrets = {}, const QString& note = {});

    // These act on the saved connection with this ID, and do nothing if there is none.
    void openSaved(const QString& id);
    void edit(const QString& id);
    // Opens the dialog for a copy, with the same passwords and an unused name.
    void duplicate(const QString& id);
    // Emits removed(), for which the workspace offers Restore.
    void remove(const QString& id);

    // Returns null if the system has no keychain.
    Keychain* keychain() const { return ports_.keychain; }
    // Opens the dialog for the connection of an open tab, at the login if its authentication has failed.
    // `replaced` is called if the user then connects, which opens another tab.
    void change(const Connection& connection, const Session& session, std::function<void()> replaced);
    // Of a saved connection, which may need passwords first; and of one whose Options are known.
    void diagnose(const Connection& connection);
    void diagnose(const zk::client::Options& options, const QString& name);
    // Looks at the certificates that the first server shows.
    void showServerCertificate(const zk::client::Options& options);
    // It is not saved any more: neither are its passwords.
    void forget(const Connection& connection);

  Q_SIGNALS:
    void ready(const zk::client::Options& options, const viv::Connection& connection);
    void removed(const viv::Connection& connection);
    void said(const QString& sentence);

  private:
    using Then = std::function<void(const Secrets&, const QString& problem)>;
    struct SshMemory;

    void withSecrets(const Connection& connection, Then then);
    void keep(const Connection& connection, const Secrets& secrets);
    void forgetUnused(const Connection& connection, const Secrets& secrets);
    void finish(zk::client::Options options, const Connection& connection);
    void letAsk(zk::client::Options& options, const Connection& connection);
    void answerSsh(const Connection& connection, const std::shared_ptr<SshMemory>& memory, SshUser user,
                   const zk::TunnelQuestion& question, const zk::TunnelOptions::Answer& answer);
    void askPerson(const Connection& connection, const std::shared_ptr<SshMemory>& memory, SshUser user,
                   const zk::TunnelQuestion& question, const zk::TunnelOptions::Answer& answer);
    void showFiles(const Connection& connection, const Secrets& secrets, QWidget* above);

    QWidget& window_;
    Ports ports_;
    Connections* saved_ = nullptr;
    QStringList recent_;
    std::unique_ptr<zk::ensemble::Examiner::Examination> looking_; // at a server's certificates
};

} // namespace viv
