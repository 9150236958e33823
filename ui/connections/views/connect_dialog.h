// ConnectDialog: where to connect, as whom, by what way, and whether to save it under a name. Gives a
// Connection, its Secrets and client::Options; dials and saves nothing itself.
//
// If a saved connection has the same servers, the dialog names it, and takes over its environment and its
// lock if they are stricter. The user can still change both.
#pragma once

#include <QDialog>

#include "client/client.h"
#include "ensemble/deployment.h"
#include "ui/connections/models/secrets.h"

#include <optional>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QTabWidget;

namespace viv {

class ContainersPage;
class IdentitiesPage;
class Question;
class SaslPage;
class TlsPage;
class TunnelPage;

class ConnectDialog : public QDialog {
    Q_OBJECT

  public:
    // `recent`: connect strings, newest first. `saved`: outlives the dialog; null: nothing is.
    explicit ConnectDialog(const QStringList& recent, const Connections* saved = nullptr,
                           QWidget* parent = nullptr);

    // Adds the tab that lists the ensembles in Kubernetes, Docker and Podman.
    void addContainers(std::shared_ptr<const zk::ensemble::DeploymentFinder> finder);
    zk::client::Options options() const { return options_; }
    // What was entered; the name is empty where it is not to be saved.
    Connection connection() const;
    Secrets secrets() const;
    // As if typed. The first password that is missing is asked for.
    void setConnection(const Connection& connection, const Secrets& secrets = {});
    // Shows the first tab, even if a password is missing.
    void showGeneral();
    // Shows the tab on which the user can correct this problem.
    void showLogin(zk::client::AuthProblem problem);
    // Shows the field of keyPassword() or trustStorePassword(), and gives it the focus.
    void showStorePassword(const QString& name);
    // It is to be saved under its name, and not opened now.
    bool savesOnly() const { return savesOnly_; }
    // A sentence above the buttons: why it is asked for, say.
    void say(const QString& sentence);
    void accept() override;

  Q_SIGNALS:
    void diagnosisAsked();
    void filesAsked();  // to look at the certificates of its files
    void serverAsked(); // and of the server

  private:
    enum Page { GeneralTab, IdentitiesTab, SaslTab, TlsTab, TunnelTab };

    QWidget* makeGeneral(const QStringList& recent);
    void makeFields(const QStringList& recent);
    void makeButtons();
    void listen();
    void recognise();
    void treatAs(const Connection& like);
    QString careText() const;
    void showTarget(const Connection& entered);
    void judge();
    void chooseZooCfg();
    void readZooCfg(const QString& path);
    QString problemOf(const Connection& entered);
    bool hasTakenName(const Connection& entered) const;
    void confirmHosts(const std::function<void()>& then);

    const Connections* saved_;
    QString id_; // The ID of the saved connection that is edited, if any.
    Secrets given_;       // The passwords that the user did not type into this dialog.
    Connection givenFor_; // The connection to whose hosts they may be sent.
    Question* question_ = nullptr;
    QComboBox *hosts_, *kind_, *group_, *colour_;
    QFormLayout* form_;
    QLineEdit *chroot_, *name_, *notes_;
    QSpinBox* timeout_;
    QCheckBox *readOnly_, *keep_, *keepHistory_;
    QLabel *care_, *note_, *problem_;
    QLabel* deletedSecrets_ = nullptr;
    QPushButton *connect_, *save_ = nullptr, *diagnose_;
    bool savesOnly_ = false;
    QTabWidget* pages_;
    IdentitiesPage* identities_;
    SaslPage* sasl_;
    TlsPage* tls_;
    TunnelPage* tunnel_;
    ContainersPage* containers_ = nullptr;
    bool readOnlyChosen_ = false; // by the user: only production changes it any more
    Connection known_;            // the saved one that has these servers, too; without a name there is none
    std::optional<Connection> before_; // what stood here before it was known, until a person chooses
    zk::client::Options options_;
};

} // namespace viv
