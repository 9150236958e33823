#include "ui/connections/views/connector.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/connections/models/key_stores.h"
#include "ui/connections/models/password_edits.h"
#include "ui/connections/views/certificate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/diagnosis_dialog.h"
#include "ui/connections/views/login.h"

#include <QWidget>

#include <tuple>
#include <utility>

namespace viv {

namespace {

// What is in front of the window: a dialog of the kind that may ask for another, or the window itself.
template <class Dialog>
QWidget* frontOf(QWidget& window) {
    for (Dialog* each : window.findChildren<Dialog*>())
        if (each->isVisible()) return each;
    return &window;
}

QString noteAbout(const StoredSecrets& stored) {
    if (!stored.problem.isEmpty())
        return Connector::tr("Cannot read the saved passwords: %1. Enter them to connect.")
            .arg(stored.problem);
    if (!stored.lacksHosts) return {};
    return Connector::tr("An older version of Vivarium saved the passwords for “%1” without "
                         "recording which hosts they are for. Check the hosts before you connect.")
        .arg(stored.owner.name);
}

auto loginSettingsOf(const Connection& connection) {
    return std::tie(connection.hosts, connection.tunnel, connection.tls, connection.users, connection.sasl);
}

// Returns true if the connections differ, but only in their name, group, notes or colour.
bool differOnlyInLabels(const Connection& before, Connection after) {
    if (before == after) return false;
    std::tie(after.name, after.group, after.notes, after.colour) =
        std::tie(before.name, before.group, before.notes, before.colour);
    return before == after;
}

QString concurrentEditNote(const Connection& saved, bool discardsPasswords) {
    return oneAfterTheOther(
        {Connector::tr("“%1” was changed elsewhere while you were editing it. Your changes were merged with "
                       "those, and the stricter protection was kept.")
             .arg(saved.name),
         discardsPasswords ? Connector::tr("The passwords that you entered were not used or saved.")
                           : QString()});
}

} // namespace

Connector::Connector(QWidget& window) : QObject(&window), window_(window) {}

Connector::~Connector() {
    forgetRemoved();
}

Login& Connector::makeLogin(const Connection& connection, QObject* parent) {
    auto* const login = new Login(connection, ports_.keychain, ports_.examiner, saved_, parent);
    adopt(*login);
    return *login;
}

void Connector::adopt(Login& login) {
    login.setWindow(window_);
    connect(&login, &Login::keychainFailed, this, &Connector::said);
}

OnKeychainFailure Connector::keychainReporter() {
    return [this](const QString& message) { Q_EMIT said(message); };
}

// Collects the passwords from the keychain and from the user. `then` is not called if the user cancels.
void Connector::logIn(const Connection& connection, const Then& then) {
    readSecrets(ports_.keychain, connection, this, [=, this](const StoredSecrets& stored) {
        if (stored.lacksHosts || !optionsOf(connection, stored.secrets))
            return void(showDialog(connection, stored));
        completeSecrets(connection, stored.secrets, noteAbout(stored), makeLogin(connection, this), then);
    });
}

QStringList Connector::lockedStores(const Connection& connection, const Secrets& secrets) const {
    return lockedStoresOf(connection.tls, secrets, ports_.examiner);
}

void Connector::completeSecrets(const Connection& connection, const Secrets& secrets, const QString& note,
                                Login& login, const Then& then) {
    QStringList names = secrets.missingFor(connection) + lockedStores(connection, secrets);
    names.removeDuplicates();
    if (names.isEmpty()) {
        zk::client::Options options = optionsOf(connection, secrets).value();
        login.shareTunnel(options);
        return then(options, login);
    }

    QString reason = note.isEmpty() ? tr("This connection needs a password.") : note;
    std::vector<LoginPrompt::Field> fields;
    for (const QString& name : std::as_const(names)) {
        fields.push_back(LoginPrompt::fieldFor(name));
        if (!secrets.of(name).isEmpty())
            reason =
                tr("The password of %1 is wrong. Enter it again.").arg(fileOpenedBy(name, connection.tls));
    }

    LoginPrompt* const prompt = login.prompt(reason, fields);
    connect(prompt, &QDialog::rejected, &login, &QObject::deleteLater);
    connect(prompt, &QDialog::accepted, &login, [=, this, &login] {
        Secrets completed = secrets;
        completed.byName.insert(prompt->secrets().byName);
        login.storeWhenConnected(prompt->secrets(), prompt->remembers());
        completeSecrets(connection, completed, {}, login, then);
    });
}

void Connector::open(const Connection& connection) {
    logIn(connection, [this, connection](const zk::client::Options& options, Login& login) {
        Q_EMIT ready(options, connection, &login);
    });
}

void Connector::openSaved(const QString& id) {
    if (const Connection* saved = saved_->find(id)) open(Connection(*saved));
}

void Connector::edit(const QString& id) {
    if (const Connection* saved = saved_->find(id))
        readSecrets(ports_.keychain, *saved, this,
                    [this](const StoredSecrets& stored) { showDialog(stored.owner, stored)->showGeneral(); });
}

void Connector::duplicate(const QString& id) {
    if (const Connection* saved = saved_->find(id))
        readSecrets(ports_.keychain, *saved, this, [this](const StoredSecrets& stored) {
            showDialog(saved_->copyOf(stored.owner), stored);
        });
}

void Connector::remove(const QString& id) {
    for (int row = 0; row < saved_->rowCount(); ++row) {
        if (saved_->at(row).id != id) continue;
        const Removed former{saved_->at(row),
                             row + 1 < saved_->rowCount() ? saved_->at(row + 1).id : QString()};
        saved_->remove(former.connection.id);
        removed_.push_back(former);
        return Q_EMIT removedChanged();
    }
}

QStringList Connector::removedNames() const {
    QStringList names;
    for (const Removed& former : removed_)
        names += former.connection.name;
    return names;
}

void Connector::restoreLast() {
    if (removed_.empty()) return;

    const Removed former = removed_.back();
    removed_.pop_back();
    saved_->move(saved_->put(former.connection), former.connection.group, former.nextId);
    Q_EMIT removedChanged();
}

void Connector::restoreAll() {
    while (!removed_.empty())
        restoreLast();
}

void Connector::forgetRemoved() {
    for (const Removed& former : std::exchange(removed_, {}))
        if (ports_.keychain != nullptr && saved_->find(former.connection.id) == nullptr)
            eraseSecrets(*ports_.keychain, former.connection, this, keychainReporter());
}

void Connector::change(const Connection& connection, const Session& session, std::function<void()> replaced) {
    const auto open = [this, status = session.status(), tab = EditedTab{&session, std::move(replaced)}](
                          const Connection& shown, StoredSecrets stored, Secrets used) {
        if (status.authProblem == zk::client::AuthProblem::WrongPassword) {
            const QString rejected = saslPasswordOf(shown.sasl.user);
            used.byName.remove(rejected);
            stored.secrets.byName.remove(rejected);
        }
        ConnectDialog* dialog = showDialog(shown, stored, used, tab);
        if (const QStringList locked = lockedStores(shown, dialog->secrets()); !locked.isEmpty())
            dialog->showStorePassword(locked.first());
        else if (status.state == zk::client::SessionState::AuthFailed)
            dialog->showLogin(status.authProblem);
    };

    // A tab can have the name of a saved connection without its login, so the saved settings are edited.
    const Connection* const saved = saved_ != nullptr ? saved_->find(connection.labelId()) : nullptr;
    if (saved == nullptr) {
        Connection unsaved = withCredentialsOf(connection, session.options());
        unsaved.id.clear(); // The connection may have been removed.
        return open(unsaved, {}, secretsOf(session.options()));
    }

    const bool sameServers = saved->route().isWithin(connection.route());
    readSecrets(ports_.keychain, *saved, this,
                [open, used = sameServers ? secretsOf(session.options()) : Secrets()](
                    const StoredSecrets& stored) { open(stored.owner, stored, used); });
}

ConnectDialog* Connector::ask(const Connection& connection, const QString& note) {
    ConnectDialog* const dialog = showDialog(connection, {});
    dialog->say(note);
    return dialog;
}

// `used` has the passwords of an open session, which fill the fields for which none is stored.
ConnectDialog* Connector::showDialog(const Connection& connection, const StoredSecrets& stored,
                                     const Secrets& used, const EditedTab& tab) {
    Secrets secrets = used;
    secrets.byName.insert(stored.secrets.byName);

    auto* dialog = new ConnectDialog(recent_, saved_, &window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (ports_.finder) dialog->addContainers(ports_.finder);
    dialog->setConnection(connection, secrets);
    dialog->say(noteAbout(stored));

    const auto options = [this, dialog] {
        zk::client::Options entered = dialog->options();
        makeLogin(dialog->connection(), dialog).shareTunnel(entered);
        return entered;
    };
    connect(dialog, &QDialog::accepted, this, [this, dialog, connection, stored, tab] {
        Connection entered = dialog->connection();
        entered.learned = connection.learned;
        Login* const login = tab.session ? Login::of(*tab.session) : nullptr;
        const bool mayKeepTab = login != nullptr && !dialog->savesOnly() && entered == connection;
        if (mayKeepTab && login->retryWith(connection, dialog->secrets())) return;

        finishDialog(*dialog, connection, stored);
        if (tab.replaced && !dialog->savesOnly()) tab.replaced();
    });
    connect(dialog, &ConnectDialog::diagnosisAsked, this, [this, dialog, options] {
        const Connection entered = dialog->connection();
        diagnose(options(), entered.name.isEmpty() ? entered.hosts : entered.name);
    });
    connect(dialog, &ConnectDialog::filesAsked, this,
            [this, dialog] { showFiles(dialog->connection(), dialog->secrets(), dialog); });
    connect(dialog, &ConnectDialog::serverAsked, this, [this, options] { showServerCertificate(options()); });
    dialog->open();
    return dialog;
}

// `shown` is the connection with which the dialog was opened.
void Connector::finishDialog(const ConnectDialog& dialog, const Connection& shown,
                             const StoredSecrets& stored) {
    Connection entered = dialog.connection();
    const Secrets secrets = dialog.secrets();
    Secrets typed = secrets;
    typed.byName.removeIf([&stored](QMap<QString, QString>::iterator each) {
        return each->isEmpty() || *each == stored.secrets.of(each.key());
    });

    if (!entered.name.isEmpty() && saved_ != nullptr) {
        const Connection* const found = saved_->find(entered.id);
        const std::optional<Connection> before = found != nullptr ? std::optional(*found) : std::nullopt;
        entered.id = saved_->put(entered, &shown);
        if (const Connection* const now = saved_->find(entered.id); now != nullptr && *now != entered) {
            const bool isOtherLogin = loginSettingsOf(*now) != loginSettingsOf(entered);
            entered = *now;
            Q_EMIT said(concurrentEditNote(entered, isOtherLogin && !typed.byName.isEmpty()));
            if (isOtherLogin)
                return finishWithoutPasswords(before.value_or(shown), entered, dialog.savesOnly());
        }
        if (!stored.owner.id.isEmpty() && stored.owner.id != entered.id)
            Q_EMIT duplicated(stored.owner.id, entered.id);

        const OnKeychainFailure failed = keychainReporter();
        if (ports_.keychain != nullptr) {
            updateSecrets(*ports_.keychain, before ? &*before : nullptr, entered, stored, secrets, this,
                          failed);
            // Without a session, nothing can verify these passwords.
            if (dialog.savesOnly() && entered.keepSecrets) {
                writeSecrets(*ports_.keychain, entered, typed, this, failed);
                Q_EMIT PasswordEdits::of(*saved_).stored(entered.id, typed);
            }
        } else if (entered.keepSecrets) {
            Q_EMIT said(
                tr("This system has no keychain, so you must enter the passwords each time you connect."));
        }
    }
    if (dialog.savesOnly()) return;

    const bool needsNoNewLogin =
        !shown.id.isEmpty() && differOnlyInLabels(shown, entered) && secrets.byName == stored.secrets.byName;
    if (needsNoNewLogin) return Q_EMIT relabelled(entered.id);

    Login& login = makeLogin(entered, this);
    login.storeWhenConnected(typed, entered.keepSecrets);
    completeSecrets(entered, secrets, {}, login,
                    [this, entered](const zk::client::Options& options, Login& own) {
                        Q_EMIT ready(options, entered, &own);
                    });
}

// The dialog's passwords were confirmed only for the settings that it showed, so they are neither stored nor
// sent if another edit has changed those settings.
void Connector::finishWithoutPasswords(const Connection& before, const Connection& saved, bool savesOnly) {
    if (ports_.keychain != nullptr)
        updateSecrets(*ports_.keychain, &before, saved, {}, {}, this, keychainReporter());
    if (!savesOnly) open(saved);
}

void Connector::diagnose(const Connection& connection) {
    logIn(connection, [this, name = connection.name](const zk::client::Options& options, Login& login) {
        if (QObject* const dialog = diagnose(options, name)) login.setParent(dialog);
    });
}

QObject* Connector::diagnose(const zk::client::Options& options, const QString& name) {
    if (ports_.examiner == nullptr) return nullptr;
    if (const auto shared = options.tunnel ? zk::ensemble::sharedTunnelOf(*options.tunnel) : nullptr)
        shared->retry(); // The diagnosis must not report an old failure.

    auto* const dialog =
        new DiagnosisDialog(*ports_.examiner, options, name, frontOf<ConnectDialog>(window_));
    dialog->open();
    return dialog;
}

void Connector::showFiles(const Connection& connection, const Secrets& secrets, QWidget* above) {
    if (ports_.examiner == nullptr) return;
    std::vector<zk::CertificateInfo> all;
    for (const QString& name : {keyPassword(), trustStorePassword()}) {
        const zk::KeyStore store = storeOpenedBy(name, connection.tls, secrets);
        if (store.location.empty()) continue;
        const auto read = ports_.examiner->certificatesIn(store);
        if (!read) {
            if (auto* dialog = qobject_cast<ConnectDialog*>(above))
                dialog->say(fromCore(read.error().sentence()));
            return;
        }
        all.insert(all.end(), read->begin(), read->end());
    }
    if (!all.empty()) (new CertificateDialog(std::move(all), above))->open();
}

void Connector::showServerCertificate(const zk::client::Options& options) {
    if (ports_.examiner == nullptr) return;
    auto shown = std::make_shared<bool>(false);
    looking_ = ports_.examiner->examine(
        options,
        guarded(this,
                [this, shown](const zk::ensemble::Finding& finding) {
                    if (finding.chain.empty() || std::exchange(*shown, true)) return;
                    (new CertificateDialog(finding.chain, frontOf<ConnectDialog>(window_)))->open();
                }),
        guarded(this, [this, shown, options] {
            if (!*shown) diagnose(options, tr("the server's certificate"));
        }));
}

} // namespace viv
