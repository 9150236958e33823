#include "ui/connections/views/login.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/connections/models/key_stores.h"
#include "ui/connections/models/password_edits.h"
#include "ui/connections/models/ssh_secrets.h"
#include "ui/connections/models/stored_secrets.h"
#include "ui/connections/views/diagnosis_dialog.h"
#include "ui/connections/views/tunnel_dialog.h"

#include <QFileInfo>
#include <QMessageBox>

#include <algorithm>
#include <tuple>
#include <utility>

namespace viv {
namespace {

QString sshPromptReason(const zk::TunnelQuestion& question, bool wasRejected, bool followsCode) {
    const QString host = fromUtf8(question.host), key = fromUtf8(question.keyFile);
    if (!key.isEmpty())
        return wasRejected ? Login::tr("The passphrase of the SSH key %1 is wrong. Enter it again.").arg(key)
                           : Login::tr("The SSH key %1 is encrypted.").arg(key);
    if (!question.account.empty() && wasRejected && followsCode)
        return Login::tr("The SSH password or the code of %1 was rejected. Enter the password again.")
            .arg(host);
    if (!question.account.empty())
        return wasRejected ? Login::tr("The SSH password of %1 was rejected. Enter it again.").arg(host)
                           : Login::tr("The SSH tunnel needs the password of %1.").arg(host);
    return Login::tr("The SSH login to %1 asks:").arg(host) + u'\n' + fromUtf8(question.prompt).trimmed();
}

// Returns a line for the prompt if the key file is missing, because ssh then silently asks for a password.
QString missingKeyNote(const QString& keyFile) {
    const bool isExpandedBySsh =
        keyFile.contains(u'%') || keyFile.contains(u'$') || expandedPath(keyFile).startsWith(u'~');
    if (keyFile.isEmpty() || isExpandedBySsh || QFileInfo::exists(expandedPath(keyFile))) return {};
    return Login::tr("The SSH key file %1 does not exist. To use a key, correct the path in the connection.")
               .arg(keyFile) +
           u'\n';
}

LoginPrompt::Field sshPromptField(const zk::TunnelQuestion& question) {
    if (!question.account.empty()) return {{}, Login::tr("Password")};
    // An empty passphrase makes ssh skip the key.
    return {{}, question.keyFile.empty() ? Login::tr("Response") : Login::tr("Passphrase"), true};
}

QDialog* makeSshConfirmation(const QString& text, QWidget* parent) {
    auto* const box = new QMessageBox(QMessageBox::Question, Login::tr("SSH tunnel"), text,
                                      QMessageBox::Yes | QMessageBox::No, parent);
    box->setObjectName(QStringLiteral("sshConfirmation"));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setDefaultButton(QMessageBox::No);
    return box;
}

QString storePasswordRemedy() {
    return Login::tr("Enter pass&word\u2026");
}

// `name` is the secret that does not open `file`.
QString storePasswordReason(const QString& file, const zk::client::Options& options, const QString& name) {
    return secretsOf(options).of(name).isEmpty() ? Login::tr("%1 needs a password.").arg(file)
                                                 : Login::tr("The password of %1 has changed.").arg(file);
}

// A session keeps all digest passwords that were entered, not only the last one of each user.
bool usesSecret(const zk::client::Options& options, const QString& name, const QString& secret) {
    const auto isThatPassword = [&](const zk::client::Identity& identity) {
        const QString credentials = fromUtf8(identity.auth);
        return passwordOf(credentials.section(u':', 0, 0)) == name && credentials.section(u':', 1) == secret;
    };
    return secretsOf(options).of(name) == secret || std::ranges::any_of(options.identities, isThatPassword);
}

// Ignores the label, the protection, and settings that are turned off.
bool connectsAlike(const Connection& first, const Connection& second) {
    const auto settingsOf = [](const Connection& of) {
        return std::tuple(of.route(), of.users, of.timeoutSeconds, of.sasl,
                          of.tls.on ? of.tls : Connection::Tls(),
                          of.tunnel.on ? of.tunnel.keyFile : QString());
    };
    return settingsOf(first) == settingsOf(second);
}

} // namespace

Login::Login(Connection connection, Keychain* keychain, zk::ensemble::Examiner* examiner, Connections* saved,
             QObject* parent)
    : QObject(parent), connection_(std::move(connection)), keychain_(keychain), examiner_(examiner),
      saved_(saved),
      tunnel_(std::make_shared<zk::ensemble::SharedTunnel>(zk::ensemble::TunnelEvents{
          guarded(this,
                  [this](const zk::TunnelQuestion& question, int attempt,
                         const zk::TunnelOptions::Answer& answer) { answerSsh(question, attempt, answer); }),
          guarded(this, [this] { tunnelOpened(); }),
          guarded(this, [this](const zk::Sentence& cause, bool isFinal) { tunnelFailed(cause, isFinal); }),
          guarded(this, [this](const std::string& text) { showSshNotice(text); }),
          guarded(this, [this] { withdrawSshPrompt(); })})) {}

Login::~Login() {
    if (prompt_) prompt_->deleteLater();
    if (sshPrompt_) sshPrompt_->deleteLater();
}

Login* Login::of(const Session& session) {
    return session.findChild<Login*>(QString(), Qt::FindDirectChildrenOnly);
}

bool Login::isOutdated(const Session& session) {
    const Login* const login = of(session);
    return login != nullptr && login->isOutdated_;
}

void Login::shareTunnel(zk::client::Options& options) const {
    if (options.tunnel) options.tunnel->ask = zk::ensemble::AskSharedTunnel{tunnel_};
}

void Login::attach(Session& session) {
    setParent(&session);
    session_ = &session;
    connect(&session, &Session::statusChanged, this, &Login::followStatus);
    connect(&session, &Session::remedyAsked, this, &Login::recover);
    if (saved_ == nullptr) return;

    connect(saved_, &Connections::changed, this, &Login::compareWithSaved);
    connect(&session, &Session::identified, this, &Login::compareWithSaved);
    connect(&PasswordEdits::of(*saved_), &PasswordEdits::stored, this,
            [this](const QString& id, const Secrets& secrets) {
                if (id != connection_.id) return;
                storedSinceOpening_.byName.insert(secrets.byName);
                compareWithSaved();
            });
    compareWithSaved();
}

void Login::compareWithSaved() {
    const Connection* const saved = saved_->find(connection_.id);
    if (saved == nullptr) return;

    const bool usesOtherPassword = std::ranges::any_of(secretNames(*saved), [&](const QString& name) {
        return storedSinceOpening_.byName.contains(name) &&
               !usesSecret(session_->options(), name, storedSinceOpening_.of(name));
    });
    const bool differs = usesOtherPassword || !connectsAlike(connection_, *saved);
    if (std::exchange(isOutdated_, differs) != differs) Q_EMIT outdatedChanged();
}

// Returns null if the connection has been removed, or edited to lead to other hosts.
const Connection* Login::savedConnection() const {
    const Connection* const now = saved_ != nullptr ? saved_->find(connection_.id) : nullptr;
    return now != nullptr && now->route().isWithin(connection_.route()) ? now : nullptr;
}

bool Login::canRemember() const {
    return keychain_ != nullptr && savedConnection() != nullptr;
}

bool Login::keepsSecrets() const {
    return canRemember() && savedConnection()->keepSecrets;
}

bool Login::keepsPasswordOf(const QString& user) const {
    return keepsSecrets() && savedConnection()->users.contains(user);
}

QWidget* Login::front() const {
    if (!window_) return nullptr;
    for (auto* diagnosis : window_->findChildren<DiagnosisDialog*>())
        if (diagnosis->isVisible()) return diagnosis;
    return window_;
}

LoginPrompt* Login::prompt(const QString& reason, const std::vector<LoginPrompt::Field>& fields,
                           bool mayBeStored) {
    if (prompt_ && prompt_->isVisible()) prompt_->reject();

    // The prompt shows the environment of the tab, which another saved connection may have raised.
    Connection shown = savedConnection() != nullptr ? *savedConnection() : connection_;
    const bool isProduction =
        (session_ != nullptr && session_->isProduction()) ||
        (saved_ != nullptr && saved_->careOf(shown).first == Connection::Kind::Production);
    if (isProduction) shown.kind = Connection::Kind::Production;

    auto* const dialog = new LoginPrompt(shown, reason, fields, mayBeStored && canRemember(), front());
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        if (!dialog->remembers() || !canRemember() || keepsSecrets()) return;
        Connection keeping = *savedConnection();
        keeping.keepSecrets = true;
        saved_->put(keeping);
    });
    prompt_ = dialog;
    dialog->open();
    return dialog;
}

void Login::storeWhenConnected(const Secrets& secrets, bool remembers) {
    for (const QString& name : secrets.byName.keys())
        unverified_.byName.remove(name);
    if (remembers) unverified_.byName.insert(secrets.byName);
}

void Login::store(const Secrets& secrets) {
    if (!keepsSecrets()) return;
    writeSecrets(*keychain_, *savedConnection(), secrets, this,
                 [this](const QString& message) { Q_EMIT keychainFailed(message); });
    Q_EMIT PasswordEdits::of(*saved_).stored(connection_.id, secrets);
}

void Login::rememberIdentity(const QString& user, const QString& password) {
    if (!canRemember()) return;
    Connection keeping = *savedConnection();
    keeping.keepSecrets = true;
    if (!keeping.users.contains(user)) keeping.users += user;
    if (!connection_.users.contains(user)) connection_.users += user;
    saved_->put(keeping);
    store({{{passwordOf(user), password}}});
}

void Login::followStatus() {
    const std::size_t failed = session_->status().failedAttempts;
    const bool hasFailedAgain = failed > std::exchange(failedAttempts_, failed);

    if (session_->connected()) {
        asksIfRejected_ = false;
        if (!unverified_.byName.isEmpty()) store(std::exchange(unverified_, {}));
        if (session_->absence().remedy == storePasswordRemedy()) session_->setAbsence({});
    } else if (session_->status().authProblem == zk::client::AuthProblem::WrongPassword) {
        unverified_.byName.remove(saslPasswordOf(connection_.sasl.user));
        if (std::exchange(asksIfRejected_, false)) askForSaslPassword();
    } else if (hasFailedAgain) {
        checkStores();
    }
}

// Responds to the button of the banner.
void Login::recover() {
    if (session_->status().authProblem == zk::client::AuthProblem::WrongPassword) return askForSaslPassword();
    if (const QStringList locked = lockedStores(); !locked.isEmpty()) return askForStorePasswords(locked);

    tunnel_->retry();
    session_->setAbsence({});
    if (session_->status().session == 0) session_->retry(); // An existing session may still be resumed.
}

QStringList Login::lockedStores() const {
    return lockedStoresOf(connection_.tls, secretsOf(session_->options()), examiner_);
}

// A renewed store may have another password, and then no further attempt can read it.
void Login::checkStores() {
    const Session::Absence& absence = session_->absence();
    const bool showsTunnelProblem = !absence.sentence.isEmpty() && absence.remedy != storePasswordRemedy();
    if (showsTunnelProblem) return;

    const QStringList locked = lockedStores();
    if (locked.isEmpty()) return session_->setAbsence({});

    const QString file = fileOpenedBy(locked.first(), connection_.tls);
    session_->setAbsence(
        {storePasswordReason(file, session_->options(), locked.first()), storePasswordRemedy()});
    if (std::exchange(asksIfRejected_, false)) askForStorePasswords(locked);
}

void Login::askForStorePasswords(const QStringList& names, bool isRetry) {
    std::vector<LoginPrompt::Field> fields;
    for (const QString& name : names)
        fields.push_back(LoginPrompt::fieldFor(name));
    const QString file = fileOpenedBy(names.first(), connection_.tls);

    const QString reason = isRetry ? tr("The password of %1 is wrong. Enter it again.").arg(file)
                                   : storePasswordReason(file, session_->options(), names.first());
    LoginPrompt* const dialog = prompt(reason, fields);
    connect(dialog, &QDialog::accepted, this, [this, dialog, names] {
        Secrets secrets = secretsOf(session_->options());
        secrets.byName.insert(dialog->secrets().byName);
        if (QStringList locked = lockedStoresOf(connection_.tls, secrets, examiner_); !locked.isEmpty()) {
            locked += names;
            locked.removeDuplicates();
            return askForStorePasswords(locked, true);
        }

        storeWhenConnected(dialog->secrets(), dialog->remembers());
        asksIfRejected_ = true;

        zk::TlsOptions tls = session_->options().tls.value_or(zk::TlsOptions());
        tls.keyStore.password = secrets.of(keyPassword()).toStdString();
        tls.trustStore.password = secrets.of(trustStorePassword()).toStdString();
        tunnel_->retry();
        session_->setAbsence({});
        session_->setCredentials(tls, session_->options().sasl);
    });
}

void Login::askForSaslPassword() {
    if (connection_.sasl.method != Connection::Sasl::Method::Password) return;

    const QString name = saslPasswordOf(connection_.sasl.user);
    LoginPrompt* const dialog =
        prompt(tr("The server rejected the user name or the password."), {LoginPrompt::fieldFor(name)});
    connect(dialog, &QDialog::accepted, this,
            [this, dialog, name] { useSaslPassword(dialog->secrets().of(name), dialog->remembers()); });
}

void Login::useSaslPassword(const QString& password, bool remembers) {
    const QString name = saslPasswordOf(connection_.sasl.user);
    storeWhenConnected({{{name, password}}}, remembers);
    storedSinceOpening_.byName.remove(
        name); // The user's entry is newer, so it does not make the tab outdated.
    asksIfRejected_ = true;

    zk::SaslOptions sasl = session_->options().sasl.value_or(zk::SaslOptions());
    sasl.login.password = password.toStdString();
    if (sasl == session_->options().sasl) return session_->retry();
    session_->setCredentials(session_->options().tls, sasl);
}

bool Login::retryWith(const Connection& entered, const Secrets& secrets) {
    const bool wasRejected = session_ != nullptr &&
                             connection_.sasl.method == Connection::Sasl::Method::Password &&
                             session_->status().authProblem == zk::client::AuthProblem::WrongPassword;
    if (!wasRejected || !connectsAlike(connection_, entered)) return false;

    const QString name = saslPasswordOf(connection_.sasl.user);
    const bool changesOtherSecret = std::ranges::any_of(secrets.byName.keys(), [&](const QString& each) {
        return each != name && !usesSecret(session_->options(), each, secrets.of(each));
    });
    if (changesOtherSecret || secrets.of(name).isEmpty()) return false;

    useSaslPassword(secrets.of(name), entered.keepSecrets);
    return true;
}

void Login::answerSsh(const zk::TunnelQuestion& question, int attempt,
                      const zk::TunnelOptions::Answer& answer) {
    const QString owner = sshSecretOwner(connection_, question);
    if (attempt > 1) ssh_.remove(owner);

    const auto answerOrAsk = [=, this] {
        if (!ssh_.contains(owner)) return askUser(question, attempt, answer);
        answer(ssh_[owner].text.toStdString());
    };

    // Another tab may have replaced a stored secret, so the keychain overrides this login's copy of it.
    const bool isOnlyKnownHere = ssh_.contains(owner) && !(ssh_[owner].remembers && ssh_[owner].hasWorked);
    const Connection* const saved = saved_ != nullptr ? saved_->find(connection_.id) : nullptr;
    const bool usesKeychain = keychain_ != nullptr && saved != nullptr && saved->keepSecrets;
    if (attempt > 1 || isOnlyKnownHere || !usesKeychain) return answerOrAsk();

    const int withdrawn = withdrawnSshPrompts_;
    readSshSecret(*keychain_, connection_, question, this, [=, this](const Keychain::Reading& stored) {
        if (withdrawn != withdrawnSshPrompts_) return;

        if (stored.found) ssh_[owner] = {.text = stored.secret, .remembers = true, .hasWorked = true};
        if (!stored.problem.isEmpty() && !ssh_.contains(owner))
            Q_EMIT keychainFailed(
                tr("Cannot read the saved SSH password: %1. Enter it to connect.").arg(stored.problem));
        answerOrAsk();
    });
}

// If this is true, no dialog may open, because it would take the keyboard from an editor or an open prompt.
bool Login::isReconnectingAutomatically() const {
    return session_ != nullptr && retriesAtFailure_ == tunnel_->retries();
}

void Login::askUser(const zk::TunnelQuestion& question, int attempt,
                    const zk::TunnelOptions::Answer& answer) {
    if (isReconnectingAutomatically()) {
        hasDeclinedPrompt_ = true;
        return answer(std::nullopt);
    }

    if (session_ != nullptr) session_->setAbsence({tr("Waiting for the SSH login\u2026"), {}});

    // The dialog may also be destroyed with its parent, which cancels the login.
    const auto once =
        [pending = std::make_shared<zk::TunnelOptions::Answer>(answer)](std::optional<std::string> text) {
            if (const auto reply = std::exchange(*pending, nullptr)) reply(std::move(text));
        };

    if (question.kind == zk::TunnelQuestion::Kind::UnknownHost) {
        prompt_ = new TunnelDialog(question, front());
        connect(prompt_, &QDialog::accepted, this, [once] { once("yes"); });
        prompt_->open();
    } else if (question.kind == zk::TunnelQuestion::Kind::Confirmation) {
        prompt_ = makeSshConfirmation(sshPromptReason(question, false, false), front());
        connect(prompt_, &QDialog::accepted, this, [once] { once("yes"); });
        prompt_->open();
    } else {
        const QString owner = sshSecretOwner(connection_, question);
        const bool followsCode = std::exchange(hasAskedForCode_, owner.isEmpty());
        LoginPrompt* const dialog = prompt(missingKeyNote(connection_.tunnel.keyFile) +
                                               sshPromptReason(question, attempt > 1, followsCode),
                                           {sshPromptField(question)}, !owner.isEmpty());

        // After the last wrong passphrase, ssh may log in by other means, so success proves nothing.
        const bool isVerifiable = question.keyFile.empty() || attempt < zk::ensemble::kSshAttempts;
        connect(dialog, &QDialog::accepted, this, [=, this] {
            const QString text = dialog->secrets().of({});
            if (!owner.isEmpty() && !text.isEmpty())
                ssh_[owner] = {text, dialog->remembers() && isVerifiable};
            once(text.toStdString());
        });
    }
    connect(prompt_, &QDialog::rejected, this, [once] { once(std::nullopt); });
    connect(prompt_, &QObject::destroyed, this, [once] { once(std::nullopt); });
    sshPrompt_ = prompt_;
}

// Closing the notice does not affect the login.
void Login::showSshNotice(const std::string& text) {
    const QString notice = tr("SSH login: %1").arg(fromUtf8(text).trimmed());
    if (session_ != nullptr) session_->setAbsence({tr("Waiting for the SSH login\u2026"), {}, notice});
    if (isReconnectingAutomatically()) return;

    auto* const box =
        new QMessageBox(QMessageBox::Information, tr("SSH tunnel"), notice, QMessageBox::Close, front());
    box->setObjectName(QStringLiteral("sshNotice"));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->open();
    sshPrompt_ = box;
}

void Login::withdrawSshPrompt() {
    ++withdrawnSshPrompts_;
    if (sshPrompt_) sshPrompt_->reject();
    if (session_ != nullptr) session_->setAbsence({});
}

void Login::tunnelOpened() {
    retriesAtFailure_.reset();
    hasDeclinedPrompt_ = false;
    if (session_ != nullptr) session_->setAbsence({});

    QMap<QString, QString> verified;
    for (auto&& [owner, secret] : ssh_.asKeyValueRange())
        if (!std::exchange(secret.hasWorked, true) && secret.remembers) verified[owner] = secret.text;
    if (verified.isEmpty() || !keepsSecrets()) return;

    // Equal tunnel settings run the same ssh command, so the secrets cannot reach another host or account.
    QList<Connection> holders{*savedConnection()};
    for (int row = 0; row < saved_->rowCount(); ++row)
        if (const Connection& other = saved_->at(row);
            other.id != connection_.id && other.keepSecrets && other.tunnel == connection_.tunnel)
            holders += other;
    storeSshSecrets(verified, holders);
}

// Adds the secrets to the keychain item of each saved connection in turn. It stops if one cannot be read.
void Login::storeSshSecrets(const QMap<QString, QString>& verified, QList<Connection> holders) {
    if (holders.isEmpty()) return;

    const Connection holder = holders.takeFirst();
    keychain_->read(inKeychain(holder, kSshSecretsItem), this, [=, this](const Keychain::Reading& item) {
        // Writing the item without having read it would delete its other secrets.
        if (!item.problem.isEmpty()) return Q_EMIT keychainFailed(notStoredText(item.problem));

        QString all = item.secret;
        for (const auto& [owner, secret] : verified.asKeyValueRange())
            all = withSshSecret(all, owner, secret);
        const Connection* const now = saved_->find(holder.id);
        if (now != nullptr && now->keepSecrets && now->tunnel == holder.tunnel)
            writeSecrets(*keychain_, holder, {{{kSshSecretsItem, all}}}, this,
                         [this](const QString& message) { Q_EMIT keychainFailed(message); });
        storeSshSecrets(verified, holders);
    });
}

void Login::tunnelFailed(const zk::Sentence& cause, bool isFinal) {
    retriesAtFailure_ = tunnel_->retries();
    if (isFinal) ssh_.removeIf([](QMap<QString, SshSecret>::iterator each) { return !each->hasWorked; });
    if (session_ == nullptr) return;

    if (!isFinal) return session_->setAbsence({});
    if (std::exchange(hasDeclinedPrompt_, false))
        return session_->setAbsence(
            {tr("The SSH tunnel is not open. Reconnect to log in again."), tr("Reconnect")});
    session_->setAbsence(
        {tr("SSH tunnel: %1.").arg(fromCore(cause)), tr("Reconnect"), tr("The console has stopped trying.")});
}

} // namespace viv
