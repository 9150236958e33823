// A Login belongs to one open connection. It owns the tunnel that the connection's sessions and monitor
// share, answers ssh's questions, asks again for a rejected password, and stores passwords after they have
// worked. Use it on the GUI thread.
#pragma once

#include "ensemble/examiner.h"
#include "ensemble/shared_tunnel.h"
#include "ui/bridge/keychain.h"
#include "ui/connections/models/secrets.h"
#include "ui/connections/views/login_prompt.h"

#include <QMap>
#include <QObject>
#include <QPointer>

#include <memory>
#include <optional>

namespace viv {

class Session;

class Login : public QObject {
    Q_OBJECT

  public:
    // `keychain`, `examiner` and `saved` may be null, and must outlive the login.
    Login(Connection connection, Keychain* keychain, zk::ensemble::Examiner* examiner, Connections* saved,
          QObject* parent);
    ~Login() override;
    // Returns the login of a tab's session, or null if it has none, as in a lab.
    static Login* of(const Session& session);

    // Returns true if the session's connection has been saved with other servers, another tunnel or other
    // credentials than the session uses.
    static bool isOutdated(const Session& session);

    // Sets the window above which the prompts appear.
    void setWindow(QWidget& window) { window_ = &window; }
    // Makes the options use this login's tunnel, if they have one.
    void shareTunnel(zk::client::Options& options) const;
    // Makes the login a child of the session, which it follows from now on.
    void attach(Session& session);

    // Returns true if the connection is saved, and the system has a keychain.
    bool canRemember() const;
    // Returns true if the saved connection has this digest user, and stores its passwords.
    bool keepsPasswordOf(const QString& user) const;
    // Opens a prompt for this connection. If the user selects Remember, the connection keeps secrets.
    LoginPrompt* prompt(const QString& reason, const std::vector<LoginPrompt::Field>& fields,
                        bool mayBeStored = true);
    // If `remembers` is true, stores these passwords when the session is next connected. In any case, they
    // replace earlier ones with the same names that are still waiting for that.
    void storeWhenConnected(const Secrets& secrets, bool remembers);
    // If the SASL password was rejected and these settings change nothing else about the login, logs the
    // session in again with their password and returns true.
    bool retryWith(const Connection& entered, const Secrets& secrets);
    // Stores a digest password that has worked, and adds its user to the saved connection.
    void rememberIdentity(const QString& user, const QString& password);

  Q_SIGNALS:
    // Emitted with a message for the user if a password could not be read, stored or deleted.
    void keychainFailed(const QString& message);
    void outdatedChanged();
    // Emitted when the user wants to edit the connection's login.
    void editRequested();

  private:
    struct SshSecret {
        QString text;
        bool remembers = false, hasWorked = false;
    };

    const Connection* savedConnection() const;
    bool keepsSecrets() const;
    void store(const Secrets& secrets);
    void compareWithSaved();
    void followStatus();
    void recover();
    void askForSaslPassword();
    void useSaslPassword(const QString& password, bool remembers);
    QStringList lockedStores() const;
    void checkStores();
    void askForStorePasswords(const QStringList& names, bool isRetry = false);

    void answerSsh(const zk::TunnelQuestion& question, int attempt, const zk::TunnelOptions::Answer& answer);
    void askUser(const zk::TunnelQuestion& question, int attempt, const zk::TunnelOptions::Answer& answer);
    bool isReconnectingAutomatically() const;
    void showSshNotice(const std::string& text);
    void withdrawSshPrompt();
    void tunnelOpened();
    void storeSshSecrets(const QMap<QString, QString>& verified, QList<Connection> holders);
    void tunnelFailed(const zk::Sentence& cause, bool isFinal);
    QWidget* front() const;

    Connection connection_; // The settings that the session uses.
    Keychain* const keychain_;
    zk::ensemble::Examiner* const examiner_;
    Connections* const saved_;
    const std::shared_ptr<zk::ensemble::SharedTunnel> tunnel_;
    QPointer<QWidget> window_;
    QPointer<QDialog> prompt_;
    QPointer<QDialog> sshPrompt_; // The question or notice of ssh. A question is also prompt_.
    int withdrawnSshPrompts_ = 0;
    Session* session_ = nullptr;
    Secrets unverified_;
    Secrets storedSinceOpening_; // The saved connection's passwords that were replaced after attach().
    bool isOutdated_ = false;
    std::size_t failedAttempts_ = 0; // The session's count when its status last changed.
    QMap<QString, SshSecret> ssh_;   // The key is sshSecretOwner().
    bool asksIfRejected_ = true;     // A prompt opens by itself only in response to the user's own attempt.

    // The tunnel's retries() when ssh last failed. While it is current, the user has requested no new login.
    std::optional<int> retriesAtFailure_;
    bool hasDeclinedPrompt_ = false; // True if the console, not the user, has cancelled the SSH login.
    bool hasAskedForCode_ = false;   // True if the last SSH prompt was not for a password or a passphrase.
};

} // namespace viv
