// Every dialog, asked for as a person does, or, where that would take a machine of its own, by what asks for
// it.
#include "tests/ui/screens/tour.h"

#include "tests/ui/support/changes.h"
#include "tests/ui/support/reviews.h"
#include "tests/ui/support/shown_child.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/views/mask_warning.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/command.h"
#include "ui/common/views/question.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/connections/views/certificate_dialog.h"
#include "ui/connections/views/connect_dialog.h"
#include "ui/connections/views/diagnosis_dialog.h"
#include "ui/connections/views/login_prompt.h"
#include "ui/connections/views/tunnel_dialog.h"
#include "ui/labs/views/client_settings_dialog.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_dialog.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/lab_removal_dialog.h"
#include "ui/labs/views/lab_settings_dialog.h"
#include "ui/labs/views/labs_dialog.h"
#include "ui/labs/views/quit_dialog.h"
#include "ui/labs/views/server_card.h"
#include "ui/labs/views/server_page.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/tree/views/destination_dialog.h"
#include "ui/tree/views/path_list_dialog.h"
#include "ui/tree/views/transfer.h"
#include "ui/value/views/code_editor.h"
#include "ui/value/views/codec_rules_dialog.h"
#include "ui/value/views/conflict_dialog.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/window/views/command_palette.h"
#include "ui/window/views/help_window.h"
#include "ui/window/views/settings_dialog.h"
#include "ui/window/views/shortcuts_dialog.h"
#include "ui/znode/views/owned_dialog.h"
#include "ui/znode/views/value_editor.h"

#include <QCheckBox>
#include <QTabWidget>

namespace viv::test {
namespace {

void connecting(Tour& tour) {
    tour.window().askToConnect();
    tour.look("connect", *tour.dialog<ConnectDialog>());
    tour.closeDialogs();
    Connection one;
    one.name = tour.text("payments");
    one.hosts = QString::fromStdString("10.0.0.7:2181" + tour.word("/payments"));
    one.kind = Connection::Kind::Production;
    one.readOnly = true;
    tour.console->saved().put(one);
    one = Connection();
    one.hosts = QStringLiteral("10.0.0.7:2181");
    tour.window().askToConnectTo(one);
    tour.look("connect-known", *tour.dialog<ConnectDialog>());
    tour.closeDialogs();
    one.name = tour.text("payments");
    one.group = tour.text("shop");
    one.hosts = QString::fromStdString("10.0.0.7:2281,10.0.0.8:2281" + tour.word("/app"));
    one.kind = Connection::Kind::Production;
    one.readOnly = true;
    one.keepSecrets = true;
    one.users = {tour.text("jo"), tour.text("ann")};
    one.tls = {true, tour.text("/etc/ssl/example.pem"), tour.text("/home/jo/jo.pem"), {}, false};
    one.tunnel = {true, tour.text("jump.example"), tour.text("jo"), {}, 2222};
    one.sasl = {.method = Connection::Sasl::Method::Kerberos, .keyTab = tour.text("/etc/security/jo.keytab")};
    tour.window().askToConnectTo(one);
    auto* dialog = tour.dialog<ConnectDialog>();
    auto* pages = tour.child<QTabWidget>("pages", dialog);
    const char* names[] = {"connect-general", "connect-identities", "connect-kerberos", "connect-tls",
                           "connect-tunnel"};
    for (int page = 0; page < pages->count() - 1; ++page) {
        pages->setCurrentIndex(page);
        tour.look(page < 5 ? names[page] : "connect-page", *dialog);
    }
    pages->setCurrentIndex(pages->count() - 1);
    ASSERT_TRUE(
        tour.wait([&] { return tour.child<QTreeView>("deployments", dialog)->model()->rowCount() > 0; }));
    tour.look("connect-containers", *dialog);
}

// The tour's lab has no SASL, so a login to it fails.
void loggingIn(Tour& tour) {
    zk::client::Options options;
    options.connect = tour.session().options().connect;
    options.sasl = zk::SaslOptions{.login = {.user = tour.word("jo"), .password = "secret"}};
    Connection one;
    one.name = tour.text("warehouse");
    one.hosts = QString::fromStdString(zk::client::toString(options.connect.servers.front()));
    Session* const before = &tour.session();
    tour.console->connectTo(options, one);
    ASSERT_TRUE(
        tour.wait([&] { return tour.session().status().state == zk::client::SessionState::AuthFailed; }));
    tour.look("login-failed", tour.window());
    shownChild<QPushButton>(tour.window(), "changeLink")->click();
    tour.look("connect-sasl", *tour.dialog<ConnectDialog>());
    tour.closeDialogs();
    tour.console->closeSession(&tour.session());
    tour.window().connections().bringToFront(before);
}

void diagnosing(Tour& tour) {
    tour.window().connector().diagnose(tour.session().options(), tour.text("lab"));
    auto* dialog = tour.dialog<DiagnosisDialog>();
    ASSERT_TRUE(tour.wait([&] { return dialog->over(); }));
    tour.look("diagnosis", *dialog);
    tour.closeDialogs();
    zk::client::Options nowhere;
    nowhere.connect.servers = {{"127.0.0.1", 1}};
    tour.window().connector().diagnose(nowhere, tour.text("nowhere"));
    dialog = tour.dialog<DiagnosisDialog>();
    ASSERT_TRUE(tour.wait([&] { return dialog->over(); }));
    tour.look("diagnosis-failed", *dialog);
}

void certificates(Tour& tour) {
    zk::CertificateInfo own, authority;
    own.subject = tour.word("CN=zk1.example");
    own.issuer = authority.subject = authority.issuer = tour.word("CN=Example authority,O=Example");
    own.names = {tour.word("DNS:zk1.example"), tour.word("DNS:zk2.example")};
    authority.authority = true;
    for (zk::CertificateInfo* each : {&own, &authority}) {
        each->notBefore = 1700000000;
        each->notAfter = 1900000000;
        each->serial = tour.word("1F:03:9A");
        each->fingerprint = tour.word("A1:B2:C3:D4:E5:F6:07:18:29:3A:4B:5C:6D:7E:8F:90");
        each->key = tour.word("EC 256 bits");
        each->signature = tour.word("ecdsa-with-SHA256");
    }
    (new CertificateDialog({own, authority}, &tour.window()))->open();
    tour.look("certificate", *tour.dialog<CertificateDialog>());
}

void tunnels(Tour& tour) {
    zk::TunnelQuestion question;
    question.kind = zk::TunnelQuestion::Kind::UnknownHost;
    question.host = tour.word("jo@jump.example");
    question.algorithm = tour.word("ED25519");
    question.fingerprint = tour.word("SHA256:p2QAMXNIC1TJYWeIOttrVc98/R1BUFWu3/LiyKgUfQM");
    (new TunnelDialog(question, &tour.window()))->open();
    tour.look("tunnel-key", *tour.dialog<TunnelDialog>());
    tour.closeDialogs();

    Connection shop;
    shop.name = tour.text("payments");
    shop.hosts = QStringLiteral("10.0.0.7:2181");
    (new LoginPrompt(
         shop, Connector::tr("This connection needs a password."),
         {LoginPrompt::fieldFor(passwordOf(tour.text("jo"))), LoginPrompt::fieldFor(keyPassword())}, true,
         &tour.window()))
        ->open();
    tour.look("login", *tour.dialog<LoginPrompt>());
}

void znodes(Tour& tour) {
    ASSERT_TRUE(tour.go("/app/config"));
    tour.tree().create();
    auto* create = tour.dialog<CreateDialog>();
    tour.child<QLineEdit>("name", create)->setText(tour.text("cache"));
    tour.look("create", *create);
    tour.closeDialogs();
    for (const bool careful : {false, true}) {
        Journal::of(tour.session()).setCareful(careful);
        tour.tree().remove();
        tour.look(careful ? "delete-careful" : "delete", settledReview());
        tour.closeDialogs();
    }
    Journal::of(tour.session()).setCareful(false);
    tour.tree().authenticate();
    tour.look("authenticate", *tour.dialog<AuthenticateDialog>());
}

void moving(Tour& tour) {
    ASSERT_TRUE(tour.go("/app/config"));
    tour.tree().rename();
    tour.look("rename", *tour.dialog<DestinationDialog>());
    tour.closeDialogs();
    SubtreeContents branch;
    branch.roots = {tour.word("/app/config")};
    branch.znodes = {{branch.roots.front(), tour.word("another"), zk::jute::openAcl(), {}},
                     {branch.roots.front() + tour.word("/new"), tour.word("new"), zk::jute::openAcl(), {}}};
    plan::WriteRequest write = plan::requestToWrite(branch, branch.roots, {{branch.roots.front(), plan::Missing()}});
    write.findsExtras = true;
    ReviewRequest request = writingRequest(Review::Kind::Copy, branch.roots);
    request.produce = producerOf(write);
    openReview(tour.tree(), request);
    tour.look("write", settledReview());
    tour.closeDialogs();

    tour.tree().replaceText();
    tour.look("replace", settledReview());
    tour.closeDialogs();
    tour.tree().confirmDelete({tour.word("/old")});
    tour.look("review-result", settledReview());
    tour.closeDialogs();
    tour.tree().downloadTo(tour.text("/downloads/config"), tour.word("/app/config"));
    tour.look("download", settledReview());
    tour.closeDialogs();

    const auto skipped = PathListDialog::rowsOf(
        {{tour.word("/app/lock"), zk::Core::tr("it is an ephemeral znode, which belongs to a session")}});
    const QString text = NodeTree::tr("%Ln znodes of %1 cannot be read completely.", nullptr, 1);
    (new PathListDialog(NodeTree::tr("Skipped znodes"), text.arg(tour.text("/app")), skipped, &tour.window()))
        ->open();
    tour.look("skipped", *tour.dialog<PathListDialog>());
}

void values(Tour& tour) {
    ASSERT_TRUE(tour.go("/app/config/features"));
    tour.page().editor().edit().setPlainText(tour.text("dark-mode=on\nsearch=on\n"));
    tour.page().reviewAndSave();
    tour.look("diff", *tour.dialog<DiffDialog>());
    tour.closeDialogs();
    bool written = false;
    tour.session().set(tour.word("/app/config/features"), tour.word("dark-mode=off\nsearch=off\n"), -1,
                       tour.console.get(), [&](const auto&) { written = true; });
    ASSERT_TRUE(tour.wait([&] { return written; }));
    tour.page().save();
    tour.look("conflict", *tour.dialog<ConflictDialog>());
    tour.closeDialogs();
    tour.page().discard();

    tour.page().replace();
    tour.look("replace", tour.window());
    QTest::keyClick(tour.child<QLineEdit>("findWords"), Qt::Key_Escape);
}

void undoing(Tour& tour) {
    Images images;
    for (const char* path : {"/old", "/old/config", "/old/lock", "/app"})
        images.push_back({tour.word(path), tour.word("host=10.0.0.7\n"), zk::jute::openAcl(), {}});
    images[2].stat.ephemeralOwner = 7;
    Journal& journal = Journal::of(tour.session());
    journal.add(deletionChange({tour.word("/old"), tour.word("/app")}, images));
    journal.undo(0);
    tour.look("undo", settledReview());
}

void committing(Tour& tour) {
    PendingChanges& pending = PendingChanges::of(tour.session());
    for (const char* path : {"/old/config", "/old/lock"})
        pending.add(zk::client::CreateOp{tour.word(path), "3", zk::jute::openAcl()}, {});
    reviewPendingChanges(tour.tree());
    tour.look("commit", settledReview());
    tour.closeDialogs();
    const QString name = tour.session().name();
    tour.session().setLabel(name, true);
    reviewPendingChanges(tour.tree());
    tour.look("commit-production", settledReview());
    tour.closeDialogs();
    confirmZnodeWrite(
        tour.window(), tour.session(), tour.word("/old/config"),
        NodePage::tr("Save your changes to this value?"), NodePage::tr("Save value"), [] {},
        TextChange{"3000", "15000"});
    tour.look("save-production", *tour.dialog<QDialog>("confirmation"));
    tour.closeDialogs();
    confirmIfMasked(tour.window(), tour.session(), tour.word("/old/config"), "password=***", [] {});
    tour.look("save-mask", *tour.dialog<QDialog>("confirmation"));
    tour.session().setLabel(name, false);
    pending.clear();
}

void access(Tour& tour) {
    ASSERT_TRUE(tour.go("/brokers/ids/3"));
    tour.page().tabs().setCurrentWidget(&tour.page().statPage());
    tour.press("owned");
    auto* owned = tour.dialog<OwnedDialog>();
    ASSERT_TRUE(tour.wait([&] { return owned->finished(); }));
    tour.look("owned", *owned);
    tour.closeDialogs();
    tour.page().tabs().setCurrentWidget(&tour.page().aclPage());
    tour.press("aclDigest");
    auto* digest = tour.dialog<QDialog>("digest");
    tour.child<QLineEdit>("digestUser", digest)->setText(tour.text("jo"));
    tour.look("digest", *digest);
    tour.closeDialogs();
    ASSERT_TRUE(tour.go("/app"));
    tour.press("aclBelow");
    tour.look("acl-below", settledReview());
    tour.closeDialogs();
    AclModel& acl = tour.page().aclPage().model();
    acl.setData(acl.index(0, AclModel::Admin), Qt::Unchecked, Qt::CheckStateRole);
    tour.press("aclApply");
    tour.look("acl-lock-out", *tour.dialog<QDialog>("confirmation"));
    tour.closeDialogs();
    acl.add({zk::jute::kPermAll, {"digest", tour.word("bob:secret")}});
    tour.look("acl-password", tour.window());
    tour.press("aclDiscard");
    tour.page().tabs().setCurrentIndex(0);
}

void labServers(Tour& tour) {
    EnsemblePanel& panel = tour.window().ensemblePanel();
    Q_EMIT panel.menu().addRequested(false);
    tour.look("lab-more-servers", tour.window());
    panel.findChild<Question*>()->end();
    tour.lookAtContextMenu("menu-server", *panel.findChild<ServerCard*>());
    Q_EMIT panel.serverAsked(tour.console->lab(), tour.leader());
    auto* page = tour.dialog<ServerPage>();
    for (int tab = 0; tab < page->tabs().count(); ++tab) {
        page->tabs().setCurrentIndex(tab);
        tour.look("server", *page);
    }
    page->close();
    tour.console->shutdown().askToClose();
    tour.look("leave", *tour.dialog<QuitDialog>());
}

void labs(Tour& tour) {
    findCommand(tour.window(), "lab.new")->trigger();
    auto* lab = tour.dialog<LabDialog>();
    tour.child<QLineEdit>("labName", lab)->setText(tour.text("five servers"));
    tour.look("lab-new", *lab);
    tour.closeDialogs();
    findCommand(tour.window(), "lab.settings")->trigger();
    auto* setup = tour.dialog<LabSettingsDialog>();
    tour.child<QCheckBox>("labIsOpen", setup)->click();
    tour.look("lab-settings", *setup);
    tour.closeDialogs();
    zk::ensemble::EnsembleView secured = tour.console->ensemble()->view();
    secured.clientTls = zk::TlsOptions();
    secured.clientSasl = zk::SaslOptions();
    secured.credentialsDirectory = tour.word("/home/jo/labs/lab/credentials");
    secured.setup = {{}, "0.0.0.0", {"192.0.2.7"}, true};
    (new ClientSettingsDialog(secured, &tour.window()))->open();
    auto* settings = tour.dialog<ClientSettingsDialog>();
    const char* const clients[] = {"lab-client-shell", "lab-client-java", "lab-client-python",
                                   "lab-client-compose"};
    for (int page = 0; page < int(std::size(clients)); ++page) {
        settings->findChild<QTabWidget*>()->setCurrentIndex(page);
        tour.look(clients[page], *settings);
    }
    tour.closeDialogs();
    findCommand(tour.window(), "lab.saved")->trigger();
    auto* labs = tour.dialog<LabsDialog>();
    labs->list().setCurrentIndex(labs->list().model()->index(0, 0));
    tour.look("labs", *labs);
    tour.press("deleteLab", labs);
    tour.look("lab-delete", *tour.dialog<LabRemovalDialog>());
}

void program(Tour& tour) {
    tour.window().showPalette();
    tour.look("palette", *tour.dialog<CommandPalette>());
    tour.closeDialogs();
    tour.window().showShortcuts();
    tour.look("shortcuts", *tour.dialog<HelpWindow>());
    tour.dialog<HelpWindow>()->showPage(QStringLiteral("tutorial.md"));
    tour.look("help", *tour.dialog<HelpWindow>());
    tour.closeDialogs();
    tour.window().showSettings();
    tour.look("settings", *tour.dialog<SettingsDialog>());
    tour.press("editShortcuts", tour.dialog<SettingsDialog>());
    tour.look("settings-shortcuts", *tour.dialog<ShortcutsDialog>());
    tour.dialog<ShortcutsDialog>()->close();
    tour.press("codecRules", tour.dialog<SettingsDialog>());
    auto* rules = tour.dialog<CodecRulesDialog>();
    tour.look("codec-rules-empty", *rules);
    rules->showRuleFor(tour.word("/counters/7"), {.format = zk::codecs::findCodec("int64")});
    tour.look("codec-rules", *rules);
}

} // namespace

std::vector<Screen> screensOfDialogs() {
    return {{"connecting", connecting}, {"diagnosing", diagnosing}, {"certificates", certificates},
            {"tunnels", tunnels},       {"znodes", znodes},         {"moving", moving},
            {"values", values},         {"undoing", undoing},       {"committing", committing},
            {"access", access},         {"labServers", labServers}, {"labs", labs},
            {"loggingIn", loggingIn},   {"program", program}};
}

} // namespace viv::test
