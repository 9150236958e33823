#include "ui/connections/views/connector.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/connections/models/ssh_secrets.h"
#include "ui/connections/views/certificate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/diagnosis_dialog.h"
#include "ui/connections/views/tunnel_dialog.h"

#include <QElapsedTimer>
#include <QMap>
#include <QWidget>

namespace viv {

namespace {

// What ssh was given is taken to be wrong where it asks again so soon.
constexpr int kSameLoginMs = 20000;

// What is in front of the window: a dialog of the kind that may ask for another, or the window itself.
template <class Dialog>
QWidget* frontOf(QWidget& window) {
    for (Dialog* each : window.findChildren<Dialog*>())
        if (each->isVisible()) return each;
    return &window;
}

} // namespace

// The secrets that the user has given to ssh during this connection, by sshSecretOwner().
struct Connector::SshMemory {
    struct Told {
        QString secret;
        QMap<SshUser, QElapsedTimer> given;
        bool keychainAsked = false;
    };
    QMap<QString, Told> told;
};

Connector::Connector(QWidget& window) : QObject(&window), window_(window) {}

// Asks the keychain for one secret after the other; `then` comes with what it has, and with a sentence where
// somebody has to look at it before it is sent anywhere.
void Connector::withSecrets(const Connection& connection, Then then) {
    if (ports_.keychain == nullptr || !connection.keepSecrets) return then({}, {});
    struct Collection {
        QStringList left;
        Secrets found;
        QString note;
        std::function<void()> next;
    };
    auto all = std::make_shared<Collection>();
    all->left = secretNames(connection);
    all->left.removeIf(isOfTunnel); // asked for when ssh does
    all->next = [this, connection, then, all = std::weak_ptr(all)] {
        const auto held = all.lock();
        if (held->left.isEmpty()) return then(held->found, held->note);
        const QString name = held->left.takeFirst();
        const auto take = [then, name, held](const Keychain::Reading& reading) {
            if (reading.found) held->found.byName[name] = reading.secret;
            if (!reading.problem.isEmpty())
                return then(
                    held->found,
                    tr("Cannot read the saved passwords: %1. Enter them to connect.").arg(reading.problem));
            held->next();
        };
        ports_.keychain->read(
            inKeychain(connection, name), this, [this, connection, name, held, take](const auto& reading) {
                if (reading.found || !reading.problem.isEmpty()) return take(reading);
                ports_.keychain->read(
                    formerlyInKeychain(connection, name), this, [connection, held, take](const auto& former) {
                        if (former.found)
                            held->note =
                                tr("An older version of Vivarium saved the passwords for “%1” without "
                                   "recording which hosts they are for. Check the hosts before you connect.")
                                    .arg(connection.name);
                        take(former);
                    });
            });
    };
    all->next();
}

void Connector::open(const Connection& connection) {
    withSecrets(connection, [this, connection](const Secrets& secrets, const QString& note) {
        const auto options = optionsOf(connection, secrets);
        if (options && secrets.suffice(connection) && note.isEmpty()) return finish(*options, connection);
        ask(connection, secrets, note);
    });
}

void Connector::openSaved(const QString& id) {
    if (const Connection* saved = saved_->find(id)) open(*saved);
}

void Connector::edit(const QString& id) {
    const Connection* found = saved_->find(id);
    if (found == nullptr) return;
    withSecrets(*found, [this, saved = *found](const Secrets& secrets, const QString& note) {
        ask(saved, secrets, note);
    });
}

void Connector::duplicate(const QString& id) {
    const Connection* found = saved_->find(id);
    if (found == nullptr) return;
    Connection copy = *found;
    copy.id.clear();
    copy.name = tr("%1 (copy)").arg(copy.name);
    withSecrets(*found,
                [this, copy](const Secrets& secrets, const QString& note) { ask(copy, secrets, note); });
}

void Connector::remove(const QString& id) {
    const Connection* found = saved_->find(id);
    if (found == nullptr) return;
    const Connection former = *found;
    saved_->remove(former.id);
    Q_EMIT removed(former);
}

void Connector::change(const Connection& connection, const Session& session, std::function<void()> replaced) {
    const auto open = [this, status = session.status(), replaced = std::move(replaced)](
                          const Connection& shown, Secrets secrets, const QString& note) {
        if (status.authProblem == zk::client::AuthProblem::WrongPassword)
            secrets.byName.remove(saslPasswordOf(shown.sasl.user));
        ConnectDialog* dialog = ask(shown, secrets, note);
        if (status.state == zk::client::SessionState::AuthFailed) dialog->showLogin(status.authProblem);
        connect(dialog, &QDialog::accepted, this, [dialog, replaced] {
            if (!dialog->savesOnly()) replaced();
        });
    };
    // A tab can have the name of a saved connection without its login, so the saved settings are edited.
    const int row = saved_ != nullptr ? saved_->rowOf(connection.name) : -1;
    if (row < 0)
        return open(withCredentialsOf(connection, session.options()), secretsOf(session.options()), {});
    const Connection saved = saved_->at(row);
    const bool sameServers = saved.hosts == connection.hosts && saved.tunnel == connection.tunnel;
    withSecrets(saved, [open, saved, used = sameServers ? secretsOf(session.options()) : Secrets()](
                           const Secrets& stored, const QString& note) {
        Secrets secrets = used;
        secrets.byName.insert(stored.byName);
        open(saved, secrets, note);
    });
}

ConnectDialog* Connector::ask(const Connection& connection, const Secrets& secrets, const QString& note) {
    auto* dialog = new ConnectDialog(recent_, saved_, &window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    if (ports_.finder) dialog->addContainers(ports_.finder);
    dialog->setConnection(connection, secrets);
    dialog->say(note);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        Connection entered = dialog->connection();
        forgetUnused(entered, dialog->secrets());
        if (!entered.name.isEmpty() && saved_ != nullptr) entered.id = saved_->put(entered);
        keep(entered, dialog->secrets());
        if (!dialog->savesOnly()) finish(dialog->options(), entered);
    });
    const auto name = [dialog] {
        const Connection entered = dialog->connection();
        return entered.name.isEmpty() ? entered.hosts : entered.name;
    };
    connect(dialog, &ConnectDialog::diagnosisAsked, this, [this, dialog, name] {
        zk::client::Options options = dialog->options();
        letAsk(options, dialog->connection());
        diagnose(options, name());
    });
    connect(dialog, &ConnectDialog::filesAsked, this,
            [this, dialog] { showFiles(dialog->connection(), dialog->secrets(), dialog); });
    connect(dialog, &ConnectDialog::serverAsked, this, [this, dialog] {
        zk::client::Options options = dialog->options();
        letAsk(options, dialog->connection());
        showServerCertificate(options);
    });
    dialog->open();
    return dialog;
}

void Connector::finish(zk::client::Options options, const Connection& connection) {
    letAsk(options, connection);
    Q_EMIT ready(options, connection);
}

void Connector::keep(const Connection& connection, const Secrets& secrets) {
    if (connection.name.isEmpty() || ports_.keychain == nullptr) {
        if (connection.keepSecrets)
            Q_EMIT said(
                tr("This system has no keychain, so you must enter the passwords each time you connect."));
        return;
    }
    if (!connection.keepSecrets) return forget(connection);
    for (auto at = secrets.byName.cbegin(); at != secrets.byName.cend(); ++at) {
        if (at.value().isEmpty()) continue;
        ports_.keychain->erase(formerlyInKeychain(connection, at.key()));
        ports_.keychain->write(
            inKeychain(connection, at.key()), at.value(), this, [this](const QString& problem) {
                if (!problem.isEmpty())
                    Q_EMIT said(
                        tr("The passwords could not be saved: %1. You must enter them each time you connect.")
                            .arg(problem));
            });
    }
}

// Deletes the stored passwords that an edited connection no longer uses, such as that of a former SASL user.
void Connector::forgetUnused(const Connection& connection, const Secrets& secrets) {
    const int row = saved_ != nullptr ? saved_->rowOf(connection.name) : -1;
    if (ports_.keychain == nullptr || row < 0 || !saved_->at(row).keepSecrets) return;
    const Connection& before = saved_->at(row);
    const QStringList used = secretNames(connection);
    for (const QString& name : secretNames(before)) {
        // A JKS trust store needs no password, but rejects a wrong one, so the user must be able to clear it.
        const bool isCleared = name == trustStorePassword() && secrets.of(name).isEmpty();
        if (!isOfTunnel(name) && (!used.contains(name) || isCleared))
            ports_.keychain->erase(inKeychain(before, name));
    }
}

void Connector::forget(const Connection& connection) {
    if (ports_.keychain == nullptr || saved_ == nullptr || connection.name.isEmpty()) return;
    const int row = saved_->rowOf(connection.name);
    const bool wasKept = row >= 0 ? saved_->at(row).keepSecrets : connection.keepSecrets;
    if (!wasKept) return;
    const Connection& kept = row >= 0 ? saved_->at(row) : connection;
    for (const QString& name : secretNames(kept)) {
        ports_.keychain->erase(inKeychain(kept, name));
        ports_.keychain->erase(formerlyInKeychain(kept, name));
    }
    ports_.keychain->erase(formerlyInKeychain(kept, QStringLiteral("ssh")));
}

void Connector::diagnose(const Connection& connection) {
    withSecrets(connection, [this, connection](const Secrets& secrets, const QString& note) {
        auto options = optionsOf(connection, secrets);
        if (!options || !secrets.suffice(connection) || !note.isEmpty())
            return void(ask(connection, secrets, note));
        letAsk(*options, connection);
        diagnose(*options, connection.name);
    });
}

void Connector::diagnose(const zk::client::Options& options, const QString& name) {
    if (ports_.examiner == nullptr) return;
    (new DiagnosisDialog(*ports_.examiner, options, name, frontOf<ConnectDialog>(window_)))->open();
}

void Connector::showFiles(const Connection& connection, const Secrets& secrets, QWidget* above) {
    if (ports_.examiner == nullptr) return;
    std::vector<zk::CertificateInfo> all;
    for (const QString& file : {connection.tls.certificate, connection.tls.trust}) {
        if (file.isEmpty()) continue;
        zk::KeyStore store;
        store.location = file.toStdString();
        store.keyLocation = connection.tls.key.toStdString();
        store.password = secrets.of(file == connection.tls.certificate ? keyPassword() : trustStorePassword())
                             .toStdString();
        if (file == connection.tls.trust) store.keyLocation.clear();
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

// --- what ssh asks ---

void Connector::letAsk(zk::client::Options& options, const Connection& connection) {
    if (!options.tunnel) return;
    auto memory = std::make_shared<SshMemory>();
    options.tunnel->ask =
        SshAsker{guarded(this, [this, connection, memory](SshUser user, const zk::TunnelQuestion& question,
                                                          const zk::TunnelOptions::Answer& answer) {
            answerSsh(connection, memory, user, question, answer);
        })};
}

void Connector::answerSsh(const Connection& connection, const std::shared_ptr<SshMemory>& memory,
                          SshUser user, const zk::TunnelQuestion& question,
                          const zk::TunnelOptions::Answer& answer) {
    const QString slot = sshSecretOwner(connection, question);
    if (slot.isEmpty()) return askPerson(connection, memory, user, question, answer);
    SshMemory::Told& told = memory->told[slot];
    const bool again = told.given[user].isValid() && told.given[user].elapsed() < kSameLoginMs;
    if (!told.secret.isEmpty() && !again) {
        told.given[user].start();
        return answer(told.secret.toStdString());
    }
    if (ports_.keychain == nullptr || !connection.keepSecrets || std::exchange(told.keychainAsked, true))
        return askPerson(connection, memory, user, question, answer);
    readSshSecret(
        *ports_.keychain, connection, question, this,
        [this, connection, memory, user, question, answer, slot](const std::optional<QString>& secret) {
            if (!secret) return askPerson(connection, memory, user, question, answer);
            memory->told[slot].secret = *secret;
            memory->told[slot].given[user].start();
            answer(secret->toStdString());
        });
}

void Connector::askPerson(const Connection& connection, const std::shared_ptr<SshMemory>& memory,
                          SshUser user, const zk::TunnelQuestion& question,
                          const zk::TunnelOptions::Answer& answer) {
    auto* dialog = new TunnelDialog(question, frontOf<DiagnosisDialog>(window_));
    connect(dialog, &QDialog::rejected, this, [answer] { answer(std::nullopt); });
    connect(dialog, &QDialog::accepted, this, [this, dialog, connection, memory, user, question, answer] {
        const QString text = dialog->answer();
        const QString slot = sshSecretOwner(connection, question);
        if (!slot.isEmpty()) {
            memory->told[slot].secret = text;
            memory->told[slot].given[user].start();
        }
        const auto store = [this, connection, slot, text](const Keychain::Reading& item) {
            Secrets secrets;
            secrets.byName[kSshSecretsItem] = withSshSecret(item.secret, slot, text);
            keep(connection, secrets);
        };
        if (!slot.isEmpty() && !text.isEmpty() && connection.keepSecrets) {
            if (ports_.keychain == nullptr)
                store({}); // This reports that there is no keychain.
            else
                ports_.keychain->read(inKeychain(connection, kSshSecretsItem), this, store);
        }
        answer(text.toStdString());
    });
    dialog->open();
}

} // namespace viv
