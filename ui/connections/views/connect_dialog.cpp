#include "ui/connections/models/stored_secrets.h"
#include "ui/connections/views/connect_dialog.h"

#include "base/address.h"
#include "base/text_file.h"
#include "client/typed_input.h"
#include "config/connect.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/file_choice.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connection_text.h"
#include "ui/connections/views/containers_page.h"
#include "ui/connections/views/identities_page.h"
#include "ui/connections/views/sasl_page.h"
#include "ui/connections/views/tls_page.h"
#include "ui/connections/views/tunnel_page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPixmap>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <tuple>
#include <utility>

namespace viv {

namespace {

// All of them are on this machine.
bool isHere(const QString& hosts) {
    const auto parsed = zk::client::parseConnectString(hosts.toStdString());
    return parsed && std::all_of(parsed->servers.begin(), parsed->servers.end(),
                                 [](const auto& server) { return zk::isLoopback(server.host); });
}

QString typedConnectString(const QComboBox& field) {
    return fromUtf8(zk::client::plainConnectString(field.currentText().trimmed().toStdString()));
}

bool hasChroot(const QString& hosts) {
    return hosts.contains(QLatin1Char('/'));
}

// A scroll area that takes the size of the other pages instead of asking for its own.
class ScrollingPage : public QScrollArea {
  public:
    QSize sizeHint() const override { return minimumSizeHint(); }
};

// Lets the page scroll, so that many identities or warnings do not make the dialog taller than the screen.
QScrollArea* scrolling(QWidget* page) {
    auto* area = new ScrollingPage;
    area->setWidget(page);
    makeSeamless(*area);
    const auto showFocus = [area, page] {
        if (QWidget* focus = page->focusWidget()) area->ensureWidgetVisible(focus);
    };
    QObject::connect(area->verticalScrollBar(), &QScrollBar::rangeChanged, area, showFocus,
                     Qt::QueuedConnection);
    return area;
}

// Adds a row with two labelled fields. The row's field is the parent of both.
void addTwoFields(QFormLayout& form, const QString& firstLabel, QWidget* first, const QString& secondLabel,
                  QWidget* second) {
    auto* both = new QWidget;
    auto* left = new QLabel(firstLabel);
    auto* right = new QLabel(secondLabel, both);
    left->setBuddy(first);
    right->setBuddy(second);
    auto* row = makeInnerRow(both, 12);
    row->addWidget(first);
    row->addSpacing(8);
    row->addWidget(right);
    row->addWidget(second);
    row->addStretch(1);
    form.addRow(left, both);
}

QPixmap squareOf(const QColor& colour) {
    QPixmap square(12, 12);
    square.fill(colour);
    return square;
}

} // namespace

// Widgets without a parent join the Tab order when a layout adds them.
ConnectDialog::ConnectDialog(const QStringList& recent, const Connections* saved, QWidget* parent)
    : QDialog(parent), saved_(saved), hosts_(new QComboBox), kind_(new QComboBox), group_(new QComboBox),
      colour_(new QComboBox), form_(new QFormLayout), chroot_(new QLineEdit), name_(new QLineEdit),
      notes_(new QLineEdit), timeout_(new QSpinBox), readOnly_(new QCheckBox),
      keep_(new QCheckBox(tr("&Keep passwords in the system keychain"))),
      keepHistory_(new QCheckBox(tr("Keep histor&y on disk"))), care_(new QLabel(this)),
      note_(new QLabel(this)), problem_(new QLabel(this)), connect_(nullptr), diagnose_(nullptr),
      pages_(new QTabWidget(this)), identities_(new IdentitiesPage(this)), sasl_(new SaslPage(this)),
      tls_(new TlsPage(this)), tunnel_(new TunnelPage(this)) {
    setWindowTitle(tr("Connect to ZooKeeper"));
    setMinimumWidth(660);
    pages_->setObjectName(QStringLiteral("pages"));
    pages_->setDocumentMode(true);
    pages_->tabBar()->setDrawBase(false);
    pages_->setAccessibleName(tr("Connection settings"));
    pages_->tabBar()->setAccessibleName(pages_->accessibleName());
    pages_->addTab(makeGeneral(recent), tr("&General"));
    pages_->addTab(scrolling(identities_), tr("&Identities"));
    pages_->addTab(scrolling(sasl_), tr("SASL/Ker&beros"));
    pages_->addTab(tls_, tr("&TLS"));
    pages_->addTab(tunnel_, tr("SSH &tunnel"));
    keep_->setObjectName(QStringLiteral("keepSecrets"));
    keep_->setToolTip(tr("Passwords are never written to a file. Without a keychain, you must enter them "
                         "each time you connect."));
    keepHistory_->setObjectName(QStringLiteral("keepHistory"));
    keepHistory_->setChecked(true);
    keepHistory_->setToolTip(
        tr("The undo history contains the previous values of the znodes that you change.\nThe health history "
           "contains the servers' metrics and their clients' addresses.\nIf they are not kept on disk, they "
           "are lost when the tab closes."));
    note_->setObjectName(QStringLiteral("note"));
    note_->setWordWrap(true);
    note_->hide();
    makeProblemText(*problem_);
    auto* column = makeDialogColumn(*this);
    column->addWidget(pages_);
    auto* kept = new QHBoxLayout;
    kept->setSpacing(16);
    kept->addWidget(keepHistory_);
    kept->addWidget(keep_);
    kept->addStretch(1);
    column->addLayout(kept);
    column->addWidget(note_);
    deletedSecrets_ = new QLabel(this);
    deletedSecrets_->setObjectName(QStringLiteral("deletedSecrets"));
    deletedSecrets_->setWordWrap(true);
    column->addWidget(deletedSecrets_);
    column->addWidget(problem_);
    question_ = new Question(this);
    column->addWidget(question_);
    makeButtons();
    listen();
    judge();
    hosts_->setFocus();
}

void ConnectDialog::addContainers(std::shared_ptr<const zk::ensemble::DeploymentFinder> finder) {
    containers_ = new ContainersPage(std::move(finder), this);
    pages_->setTabToolTip(pages_->addTab(containers_, tr("Containers")),
                          tr("Find an ensemble in Kubernetes, Docker or Podman"));
    containers_->setPreviousTabStop(*pages_->tabBar());
    const auto takeTarget = [this] {
        const QString target = containers_->target();
        if (!target.isEmpty() && hosts_->currentText().section(u'/', 0, 0) != target)
            hosts_->setCurrentText(target);
        judge();
    };
    connect(pages_, &QTabWidget::currentChanged, this, &ConnectDialog::judge);
    connect(containers_, &ContainersPage::targetChanged, this, takeTarget);
    connect(containers_, &ContainersPage::connectRequested, this, takeTarget);
    connect(containers_, &ContainersPage::connectRequested, connect_, &QPushButton::click);
}

void ConnectDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    connect_ = addAcceptButton(*buttons, tr("Connect"), "connect");
    save_ = buttons->addButton(tr("&Save only"), QDialogButtonBox::ApplyRole);
    save_->setObjectName(QStringLiteral("saveOnly"));
    save_->setToolTip(tr("Save the connection without connecting"));
    save_->setAutoDefault(false);
    connect(save_, &QPushButton::clicked, this, [this] {
        confirmHosts([this] {
            savesOnly_ = true;
            QDialog::accept();
        });
    });
    diagnose_ = buttons->addButton(tr("&Diagnose\u2026"), QDialogButtonBox::HelpRole);
    diagnose_->setObjectName(QStringLiteral("diagnose"));
    diagnose_->setToolTip(tr("Test the connection step by step to find the cause of a failure"));
    connect(diagnose_, &QPushButton::clicked, this,
            [this] { confirmHosts([this] { Q_EMIT diagnosisAsked(); }); });
    connect(tls_, &TlsPage::filesAsked, this, &ConnectDialog::filesAsked);
    connect(tls_, &TlsPage::serverAsked, this, [this] { confirmHosts([this] { Q_EMIT serverAsked(); }); });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout()->addWidget(buttons);
}

void ConnectDialog::accept() {
    confirmHosts([this] { QDialog::accept(); });
}

// Calls `then`, but asks first if that could send a password to hosts for which it was not entered.
void ConnectDialog::confirmHosts(const std::function<void()>& then) {
    const Connection entered = connection();
    const Secrets current = secrets();
    const bool reusesPassword = std::ranges::any_of(current.byName.keys(), [&](const QString& name) {
        const bool isSent = name != keyPassword() && name != trustStorePassword();
        return isSent && !current.of(name).isEmpty() && current.of(name) == given_.of(name);
    });
    if (!reusesPassword || entered.route().isWithin(givenFor_.route())) return then();

    const auto route = [](const Connection& one) {
        return one.tunnel.on ? tr("%1 through %2").arg(one.hosts, sshRouteText(one.tunnel)) : one.hosts;
    };
    question_->ask(
        tr("The passwords were entered for %1. Use them for %2 too? If not, replace them on the Identities "
           "or SASL/Kerberos tab.")
            .arg(route(givenFor_), route(entered)),
        tr("Use the same passwords"),
        [this, entered, then] {
            givenFor_ = entered;
            then();
        },
        Question::Focus::Takes);
}

QWidget* ConnectDialog::makeGeneral(const QStringList& recent) {
    makeFields(recent);
    auto* page = new QWidget(this);
    auto* fromFile = makeIconButton(QStringLiteral("folder"), tr("Read the hosts from a zoo.cfg file"), {});
    fromFile->setObjectName(QStringLiteral("fromZooCfg"));
    connect(fromFile, &QToolButton::clicked, this, &ConnectDialog::chooseZooCfg);
    auto* hosts = new QHBoxLayout;
    hosts->setSpacing(4);
    hosts->addWidget(hosts_, 1);
    hosts->addWidget(fromFile);
    form_->setHorizontalSpacing(12);
    form_->setVerticalSpacing(8);
    form_->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);
    form_->addRow(tr("&Hosts"), hosts);
    static_cast<QLabel*>(form_->labelForField(hosts))->setBuddy(hosts_);
    form_->addRow(tr("&Chroot"), chroot_);
    addTwoFields(*form_, tr("E&nvironment"), kind_, tr("Session time&out"), timeout_);
    form_->addRow(QString(), readOnly_);
    form_->addRow(QString(), care_);
    form_->addRow(tr("Na&me"), name_);
    addTwoFields(*form_, tr("Grou&p"), group_, tr("Co&lour"), colour_);
    form_->addRow(tr("Not&es"), notes_);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 12, 0, 0);
    column->addLayout(form_);
    column->addStretch(1);
    return page;
}

void ConnectDialog::makeFields(const QStringList& recent) {
    hosts_->setEditable(true);
    hosts_->addItems(recent);
    hosts_->setCurrentText(recent.isEmpty() ? QStringLiteral("127.0.0.1:2181") : recent.first());
    hosts_->setFont(fixedFont());
    hosts_->setAccessibleName(tr("Hosts"));
    hosts_->lineEdit()->setPlaceholderText(tr("host:port,host:port"));
    hosts_->lineEdit()->setAccessibleName(tr("Hosts"));
    hosts_->setCompleter(nullptr); // half a connect string must not become another ensemble's
    hosts_->lineEdit()->selectAll();
    chroot_->setObjectName(QStringLiteral("chroot"));
    chroot_->setFont(fixedFont());
    timeout_->setRange(1, 3600);
    timeout_->setValue(30);
    timeout_->setSuffix(tr(" s"));
    timeout_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    for (const Connection::Kind kind :
         {Connection::Kind::Development, Connection::Kind::Test, Connection::Kind::Production})
        kind_->addItem(kindWord(kind), int(kind));
    kind_->setObjectName(QStringLiteral("kind"));
    kind_->setAccessibleName(tr("Environment"));
    readOnly_->setObjectName(QStringLiteral("readOnly"));
    readOnly_->setText(tr("&Read-only: block all writes on this connection"));
    care_->setObjectName(QStringLiteral("care"));
    care_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    care_->setWordWrap(true);
    name_->setObjectName(QStringLiteral("saveAs"));
    name_->setPlaceholderText(tr("enter a name to save this connection"));
    name_->setAccessibleName(tr("Name"));
    group_->setEditable(true);
    group_->setMinimumContentsLength(14);
    if (saved_ != nullptr) group_->addItems(saved_->groups());
    group_->setCurrentText({});
    group_->lineEdit()->setPlaceholderText(tr("none"));
    group_->setAccessibleName(tr("Group"));
    group_->lineEdit()->setAccessibleName(tr("Group"));
    notes_->setPlaceholderText(tr("none"));
    // As the themes have them, in their order.
    const QString names[] = {tr("Default"), tr("Blue"),   tr("Orange"), tr("Green"),
                             tr("Pink"),    tr("Yellow"), tr("Violet")};
    const auto& marks = themeOf(*this).marks;
    for (std::size_t each = 0; each < std::size(names); ++each)
        colour_->addItem(squareOf(marks.at(each)), names[each], int(each));
    colour_->setObjectName(QStringLiteral("colour"));
    colour_->setAccessibleName(tr("Colour"));
}

void ConnectDialog::listen() {
    for (QComboBox* each : {hosts_, group_})
        connect(each, &QComboBox::editTextChanged, this, &ConnectDialog::judge);
    for (QLineEdit* field : {chroot_, name_})
        connect(field, &QLineEdit::textChanged, this, &ConnectDialog::judge);
    connect(timeout_, &QSpinBox::valueChanged, this, &ConnectDialog::judge);
    connect(readOnly_, &QCheckBox::clicked, this, [this] {
        readOnlyChosen_ = true;
        before_.reset();
    });
    connect(keepHistory_, &QCheckBox::clicked, this, [this](bool keep) {
        if (before_) before_->keepHistory = keep;
    });
    connect(readOnly_, &QCheckBox::toggled, this, &ConnectDialog::judge);
    connect(kind_, &QComboBox::activated, this, [this] { before_.reset(); });
    connect(kind_, &QComboBox::currentIndexChanged, this, [this] {
        const bool production =
            Connection::Kind(kind_->currentData().toInt()) == Connection::Kind::Production;
        if (production || !readOnlyChosen_) readOnly_->setChecked(production);
        Connection unmarked;
        unmarked.kind = Connection::Kind(kind_->currentData().toInt());
        colour_->setItemIcon(0, squareOf(markOf(unmarked, themeOf(*this))));
        judge();
    });
    connect(identities_, &IdentitiesPage::changed, this, &ConnectDialog::judge);
    connect(sasl_, &SaslPage::changed, this, &ConnectDialog::judge);
    connect(tls_, &TlsPage::changed, this, &ConnectDialog::judge);
    connect(tunnel_, &TunnelPage::changed, this, &ConnectDialog::judge);
}

Connection ConnectDialog::connection() const {
    Connection one;
    one.hosts = typedConnectString(*hosts_);
    if (const QString chroot = chroot_->text().trimmed();
        !hasChroot(one.hosts) && chroot != QLatin1String("/"))
        one.hosts += fromUtf8(zk::client::withoutTrailingSlash(chroot.toStdString()));
    one.name = name_->text().trimmed();
    if (!one.name.isEmpty()) one.id = id_;
    one.group = group_->currentText().trimmed();
    one.notes = notes_->text().trimmed();
    one.users = identities_->users();
    one.kind = Connection::Kind(kind_->currentData().toInt());
    one.colour = colour_->currentData().toInt();
    one.timeoutSeconds = timeout_->value();
    one.readOnly = readOnly_->isChecked();
    one.keepHistory = keepHistory_->isChecked();
    one.sasl = sasl_->login();
    one.tls = tls_->tls();
    one.tunnel = tunnel_->tunnel();
    one.keepSecrets = keep_->isChecked() && !one.name.isEmpty();
    return one;
}

Secrets ConnectDialog::secrets() const {
    Secrets secrets;
    identities_->into(secrets);
    sasl_->addPasswordTo(secrets);
    if (tls_->tls().on) tls_->into(secrets);
    return secrets;
}

void ConnectDialog::setConnection(const Connection& connection, const Secrets& secrets) {
    id_ = connection.id;
    given_ = secrets;
    givenFor_ = connection;
    hosts_->setCurrentText(connection.hosts);
    chroot_->clear();
    name_->setText(connection.name);
    group_->setCurrentText(connection.group);
    notes_->setText(connection.notes);
    identities_->show(connection.users, secrets);
    sasl_->setLogin(connection.sasl, secrets);
    tls_->show(connection.tls, secrets);
    tunnel_->show(connection.tunnel);
    timeout_->setValue(connection.timeoutSeconds);
    keep_->setChecked(connection.keepSecrets);
    treatAs(connection);
    before_.reset();
    if (connection.name.isEmpty()) known_ = {}; // a saved one is treated as it is saved
    hosts_->lineEdit()->selectAll();
    if (QWidget* empty = identities_->firstEmpty()) {
        pages_->setCurrentIndex(IdentitiesTab);
        empty->setFocus();
    } else if (sasl_->lacksPassword()) {
        pages_->setCurrentIndex(SaslTab);
        sasl_->focusLogin();
    } else if (!secrets.suffice(connection)) {
        showStorePassword(keyPassword());
    }
    judge();
}

void ConnectDialog::showGeneral() {
    pages_->setCurrentIndex(GeneralTab);
    hosts_->setFocus();
}

void ConnectDialog::showStorePassword(const QString& name) {
    pages_->setCurrentIndex(TlsTab);
    tls_->passwordField(name)->setFocus();
}

void ConnectDialog::showLogin(zk::client::AuthProblem problem) {
    if (problem == zk::client::AuthProblem::IdentityRejected) return pages_->setCurrentIndex(IdentitiesTab);
    pages_->setCurrentIndex(SaslTab);
    sasl_->focusLogin();
}

// While the hosts are half typed, what was known of them stands.
void ConnectDialog::recognise() {
    const Connection entered = connection();
    if (saved_ == nullptr || !zk::client::parseServers(entered.hosts.toStdString())) return;
    const Connection* found = saved_->sharingServers(entered);
    const Connection now = found != nullptr ? *found : Connection();
    const bool areHostsEdited = before_ && std::exchange(before_->hosts, entered.hosts) != entered.hosts;
    if (now.id == known_.id && now.name == known_.name) return;

    known_ = now;
    // An edit on another tab must not lower the protection, because the user would not see that.
    if (!areHostsEdited) before_.reset();
    if (found != nullptr) {
        if (!before_) before_ = entered;
        Connection raised = *before_;
        raised.raiseProtectionTo(known_);
        raised.keepHistory = raised.keepHistory && known_.keepHistory;
        if (id_.isEmpty() && raised.kind == known_.kind) raised.colour = known_.colour;
        treatAs(raised);
    } else if (const auto before = std::exchange(before_, std::nullopt)) {
        treatAs(*before);
    }
}

QString ConnectDialog::careText() const {
    if (known_.name.isEmpty() || (!id_.isEmpty() && known_.id == id_)) return {};
    if (known_.hosts.isEmpty())
        return tr("The saved connections cannot be read, so these may be production servers.");
    const QString text = readOnly_->isChecked() ? tr("These servers belong to the saved connection “%1” "
                                                     "(%2). Writes are blocked while “Read-only” is on.")
                                                : tr("These servers belong to the saved connection “%1” "
                                                     "(%2). Your changes will affect its data.");
    return text.arg(known_.name, kindWord(known_.kind).toLower());
}

void ConnectDialog::treatAs(const Connection& like) {
    kind_->setCurrentIndex(kind_->findData(int(like.kind)));
    colour_->setCurrentIndex(like.colour % std::max(1, colour_->count()));
    readOnly_->setChecked(like.readOnly);
    readOnlyChosen_ = like.readOnly;
    keepHistory_->setChecked(like.keepHistory);
}

void ConnectDialog::say(const QString& sentence) {
    note_->setText(sentence);
    note_->setVisible(!sentence.isEmpty());
}

void ConnectDialog::chooseZooCfg() {
    chooseFiles(*this,
                {FileRequest::Kind::File, tr("Read the hosts from a zoo.cfg file"),
                 tr("ZooKeeper configuration (*.cfg);;All files (*)")},
                [this](const QString& path) { readZooCfg(path); });
}

void ConnectDialog::readZooCfg(const QString& path) {
    const auto text = zk::readTextFile(path.toStdString(), zk::kSmallFileLimit);
    if (!text) return say(fromCore(text.error().sentence()));
    const auto hosts = zk::config::connectStringOf(*text, path.toStdString());
    if (!hosts) return say(fromCore(hosts.error().sentence()));
    hosts_->setCurrentText(fromUtf8(hosts->connectString));
    if (hosts->needsTls) {
        Connection::Tls tls = tls_->tls();
        tls.on = true;
        tls_->show(tls, secrets());
    }
    say(oneAfterTheOther(
        {fromCore(hosts->warning), hosts->needsTls ? tr("These servers require TLS, so it has been turned "
                                                        "on. Choose the certificates on the TLS tab.")
                                                   : QString()}));
}

// A connection may keep a name that it already shares, for example after it was dragged into a group.
bool ConnectDialog::hasTakenName(const Connection& entered) const {
    if (saved_ == nullptr || !saved_->isNameTaken(entered)) return false;
    const Connection* const before = saved_->find(id_);
    return before == nullptr || before->name != entered.name || before->group != entered.group;
}

QString ConnectDialog::problemOf(const Connection& entered) {
    if (hasTakenName(entered))
        return tr("A connection named “%1” already exists. Choose another name or another group.")
            .arg(entered.name);
    const std::string chroot = chroot_->text().trimmed().toStdString();
    if (const zk::Sentence fault = chroot.empty() ? zk::Sentence() : zk::tree::pathFault(chroot); fault)
        return tr("The chroot is not a valid path: %1").arg(fromCore(fault));
    if (const QString problem = identities_->problem(); !problem.isEmpty()) return problem;
    if (sasl_->lacksPassword()) return tr("Enter the user name and the password on the SASL/Kerberos tab.");
    if (sasl_->lacksKeyTab()) return tr("Choose the keytab file on the SASL/Kerberos tab.");
    const Secrets given = secrets();
    if (!given.suffice(entered)) return tr("The key is encrypted. Enter its password on the TLS tab.");
    auto options = optionsOf(entered, given);
    if (!options) return fromCore(options.error().sentence());
    options_ = *options;
    return {};
}

// A server accepts any digest password, so the user would not notice one that went to the wrong server.
void ConnectDialog::showTarget(const Connection& entered) {
    if (entered.name.isEmpty()) return setWindowTitle(tr("Connect to ZooKeeper"));

    const QString target = tr("%1 (%2) at %3").arg(entered.name, kindWord(entered.kind), entered.hosts);
    setWindowTitle(tr("Connect to %1").arg(target));
}

void ConnectDialog::judge() {
    if (connect_ == nullptr) return; // not made yet
    question_->end();
    recognise();
    // One that is typed behind the hosts is the whole of it.
    const bool withHosts = hasChroot(typedConnectString(*hosts_));
    if (withHosts) chroot_->clear();
    chroot_->setEnabled(!withHosts);
    chroot_->setPlaceholderText(withHosts ? tr("already set in the Hosts field")
                                          : tr("none (show the whole tree)"));
    const QString care = careText();
    care_->setText(care);
    form_->setRowVisible(care_, !care.isEmpty());
    const Connection entered = connection();
    identities_->setInClear(!entered.tls.on && !entered.tunnel.on && !isHere(entered.hosts));
    showTarget(entered);
    const QString problem = problemOf(entered);
    for (QWidget* each : {group_->parentWidget(), static_cast<QWidget*>(notes_)}) {
        each->setEnabled(!entered.name.isEmpty());
        form_->labelForField(each)->setEnabled(!entered.name.isEmpty());
    }
    keep_->setVisible(!entered.name.isEmpty() && !secretNames(entered).isEmpty());
    pages_->setTabText(IdentitiesTab, entered.users.isEmpty()
                                          ? tr("&Identities")
                                          : tr("&Identities (%1)").arg(entered.users.size()));
    const bool usesSasl = entered.sasl.method != Connection::Sasl::Method::None;
    pages_->setTabText(SaslTab, usesSasl ? tr("SASL/Ker&beros (on)") : tr("SASL/Ker&beros"));
    pages_->setTabText(TlsTab, entered.tls.on ? tr("&TLS (on)") : tr("&TLS"));
    pages_->setTabText(TunnelTab, entered.tunnel.on ? tr("SSH t&unnel (on)") : tr("SSH t&unnel"));
    const Connection* const edited =
        saved_ != nullptr && !entered.name.isEmpty() ? saved_->find(id_) : nullptr;
    deletedSecrets_->setText(edited != nullptr ? sshSecretDeletionText(*edited, entered) : QString());
    deletedSecrets_->setVisible(!deletedSecrets_->text().isEmpty());

    // A saved connection need not store its passwords, so their absence is not an error.
    const bool lacksStoredPassword = edited != nullptr && entered.users == edited->users &&
                                     identities_->firstEmpty() != nullptr && !problem.isEmpty() &&
                                     problem == identities_->problem();
    markAsProblem(*problem_, !lacksStoredPassword);
    problem_->setText(lacksStoredPassword ? tr("To connect now, enter the password on the Identities tab.")
                                          : problem);
    problem_->setVisible(!problem.isEmpty());
    // The Containers tab does not show the Hosts field, so it connects only to its own current row.
    const bool hostsShown =
        pages_->currentWidget() != containers_ || containers_->target() == entered.hosts.section(u'/', 0, 0);
    connect_->setEnabled(problem.isEmpty() && hostsShown);
    // Passwords may be given when it is opened.
    const std::string chroot = chroot_->text().trimmed().toStdString();
    save_->setEnabled(!entered.name.isEmpty() && !hasTakenName(entered) && !sasl_->lacksKeyTab() &&
                      (chroot.empty() || zk::tree::isValidPath(chroot)) &&
                      zk::client::parseServers(entered.hosts.toStdString()));
    diagnose_->setEnabled(connect_->isEnabled());
}

} // namespace viv
