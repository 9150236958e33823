#include "ui/labs/views/ensemble_panel.h"

#include "ensemble/lab_settings.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/faults/models/lab_faults.h"
#include "ui/labs/models/labs_model.h"
#include "ui/labs/views/client_settings_dialog.h"
#include "ui/labs/views/lab_list.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/lab_settings_dialog.h"
#include "ui/labs/views/server_card.h"
#include "ui/labs/views/server_menu.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QTimer>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

using zk::ensemble::ServerView;
using zk::ensemble::Verb;

EnsemblePanel::EnsemblePanel(QWidget* parent)
    : QFrame(parent), menu_(new LabMenu(this)), list_(new LabList(this)), question_(new Question(this)),
      scroll_(new QScrollArea(this)), cards_(new QWidget(this)), empty_(makeEmpty()),
      column_(new QVBoxLayout(cards_)) {
    setObjectName(QStringLiteral("sidebar"));
    setAccessibleName(tr("Lab"));
    cards_->setObjectName(QStringLiteral("cards"));
    column_->setContentsMargins(12, 0, 12, 4);
    column_->setSpacing(6);
    column_->addLayout(makeButtons());
    leader_ = new QLabel(cards_);
    leader_->setObjectName(QStringLiteral("leader"));
    leader_->setWordWrap(true);
    leader_->setFont(scaled(font(), 0.88));
    makeQuiet(*leader_);
    column_->addWidget(leader_);
    column_->addStretch(1);
    makeSeamless(*scroll_);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setWidget(cards_);
    auto* whole = makeInnerColumn(this, 0);
    whole->addWidget(makeHead());
    whole->addWidget(question_);
    whole->addWidget(empty_, 1);
    whole->addWidget(scroll_, 1);
    whole->addWidget(list_->makeListOfCommands(this));
    connect(menu_, &LabMenu::addRequested, this, &EnsemblePanel::askToAdd);
    connect(menu_, &LabMenu::clientSettingsRequested, this, [this] {
        if (lab() != nullptr) (new ClientSettingsDialog(lab_->ensemble()->view(), window()))->open();
    });
    connect(menu_, &LabMenu::settingsRequested, this, [this] {
        if (lab() != nullptr) (new LabSettingsDialog(*lab_, window()))->open();
    });
    connect(list_, &LabList::showRequested, this, &EnsemblePanel::browseAsked);
    question_->installEventFilter(this);
    connect(menu_, &LabMenu::browseRequested, this, [this] {
        if (lab_) Q_EMIT browseAsked(lab_);
    });
    refresh();
}

QWidget* EnsemblePanel::makeHead() {
    auto* head = new QWidget(this);
    auto* title = new QLabel(tr("LABS"), head);
    makeCaption(*title);
    auto* add = makeIconButton(QStringLiteral("add"), tr("New lab"), head);
    connect(add, &QToolButton::clicked, menu_, &LabMenu::newLabRequested);
    nameRow_ = makeNameRow();
    addressRow_ = makeAddressRow();
    project_ = new ElidedLabel(head);
    project_->setObjectName(QStringLiteral("labProject"));
    project_->setTextFormat(Qt::PlainText);
    project_->setFont(scaled(font(), 0.88));
    makeQuiet(*project_);
    security_ = new QPushButton(icon(QStringLiteral("padlock")), QString(), head);
    security_->setObjectName(QStringLiteral("labSecurity"));
    security_->setToolTip(tr("Show the settings that other programs need to connect to this lab"));
    makeLink(*security_);
    connect(security_, &QPushButton::clicked, menu_, &LabMenu::clientSettingsRequested);
    exposure_ = new QLabel(tr("Open to other machines without authentication"), head);
    exposure_->setObjectName(QStringLiteral("labExposure"));
    exposure_->setFont(scaled(font(), 0.88));
    makeProblemText(*exposure_);
    warnings_ = new QLabel(tr("Some settings are not in effect on all servers"), head);
    warnings_->setObjectName(QStringLiteral("labWarnings"));
    warnings_->setFont(exposure_->font());
    makeProblemText(*warnings_);
    startAll_ = new QPushButton(icon(QStringLiteral("play")), tr("Start all"), head);
    startAll_->setObjectName(QStringLiteral("startAll"));
    connect(startAll_, &QPushButton::clicked, this, [this] {
        if (lab_) lab_->ensemble()->actOnAll(Verb::Start);
    });
    menuButton_ = makeIconButton(QStringLiteral("more"), tr("Lab actions"), head);
    menuButton_->setPopupMode(QToolButton::InstantPopup);
    menuButton_->setMenu(menu_);
    auto* row = new QHBoxLayout;
    row->addWidget(title, 1);
    row->addWidget(menuButton_);
    row->addWidget(add);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(6);
    column->addLayout(row);
    column->addWidget(list_);
    column->addWidget(nameRow_);
    column->addWidget(project_);
    column->addWidget(addressRow_);
    column->addWidget(exposure_);
    column->addWidget(warnings_);
    column->addWidget(security_, 0, Qt::AlignLeft);
    column->addWidget(startAll_, 0, Qt::AlignLeft);
    return head;
}

QWidget* EnsemblePanel::makeNameRow() {
    auto* frame = new QFrame(this);
    frame->setObjectName(QStringLiteral("labRow"));
    dot_ = new QLabel(QStringLiteral("\u25cf"), frame);
    name_ = new ElidedLabel(frame);
    name_->setObjectName(QStringLiteral("labTitle"));
    name_->setFont(inBold(font()));
    standing_ = new ElidedLabel(frame);
    standing_->setObjectName(QStringLiteral("standing"));
    standing_->setFont(scaled(font(), 0.88));
    auto* row = makeInnerRow(frame, 6);
    row->setContentsMargins(8, 6, 8, 6);
    row->addWidget(dot_);
    row->addWidget(name_, 1);
    row->addWidget(standing_);
    return frame;
}

QWidget* EnsemblePanel::makeAddressRow() {
    auto* frame = new QFrame(this);
    frame->setObjectName(QStringLiteral("card"));
    address_ = new ElidedLabel(frame);
    address_->setObjectName(QStringLiteral("labConnectString"));
    address_->setFont(scaled(fixedFont(), 0.88));
    auto* row = makeInnerRow(frame, 0);
    row->addSpacing(8);
    row->addWidget(address_, 1);
    QPushButton* copy = appendButton(*row, tr("Copy"), "copyConnectString");
    copy->setAccessibleName(tr("Copy the connect string"));
    makeLink(*copy);
    connect(copy, &QPushButton::clicked, this, [this] {
        if (lab() != nullptr) QGuiApplication::clipboard()->setText(lab_->connectString());
    });
    return frame;
}

QLayout* EnsemblePanel::makeButtons() {
    crashLeader_ = new QPushButton(tr("Crash the leader"), cards_);
    crashLeader_->setObjectName(QStringLiteral("crashLeader"));
    connect(crashLeader_, &QPushButton::clicked, this, [this] {
        if (lab_ && lab_->leader() != nullptr) lab_->ensemble()->act(Verb::Crash, lab_->leader()->sid);
    });
    load_ = new QPushButton(tr("Generate load"), cards_);
    load_->setObjectName(QStringLiteral("generateLoad"));
    load_->setToolTip(
        tr("Write to an ephemeral znode up to %1 times per second").arg(LoadGenerator::kWritesPerSecond));
    connect(load_, &QPushButton::clicked, this, [this] {
        if (lab_) lab_->load().setRunning(!lab_->load().isRunning());
    });
    addButtonCommand(*crashLeader_,
                     {.id = "lab.crashLeader", .icon = "crash", .section = MenuSection::LabFaults});
    addButtonCommand(*load_, {.id = "lab.generateLoad", .section = MenuSection::LabMore, .checked = [this] {
                                  return lab_ && lab_->load().isRunning();
                              }});
    auto* row = new QHBoxLayout;
    row->addWidget(crashLeader_, 1);
    row->addWidget(load_, 1);
    return row;
}

QWidget* EnsemblePanel::makeEmpty() {
    auto* place = new QWidget(this);
    startLab_ = new QPushButton(icon(QStringLiteral("lab")), tr("Start a lab"), place);
    startLab_->setToolTip(tr("A lab is a ZooKeeper ensemble that runs on this machine."));
    connect(startLab_, &QPushButton::clicked, this, &EnsemblePanel::startLabAsked);
    savedLabs_ = new QPushButton(tr("Saved labs\u2026"), place);
    connect(savedLabs_, &QPushButton::clicked, this, &EnsemblePanel::labsAsked);
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(12, 0, 12, 8);
    column->setSpacing(8);
    column->addWidget(startLab_, 0, Qt::AlignLeft);
    column->addWidget(savedLabs_, 0, Qt::AlignLeft);
    column->addStretch(1);
    return place;
}

void EnsemblePanel::show(OpenLab* lab, const std::vector<OpenLab*>& all) {
    list_->setOpenLabs(all, lab);
    if (lab == lab_ && lab != nullptr) return refresh();
    if (lab_) lab_->disconnect(this);
    if (lab_) lab_->servers().disconnect(this);
    lab_ = lab;
    menu_->setLab(lab);
    question_->end();
    portsAsked_ = false;
    dropCards();
    focusedServer_.reset();
    if (lab_) {
        connect(lab_, &OpenLab::changed, this, &EnsemblePanel::refresh);
        connect(&lab_->servers(), &QAbstractItemModel::modelReset, this, &EnsemblePanel::dropCards);
        connect(&lab_->servers(), &QAbstractItemModel::dataChanged, this, &EnsemblePanel::refreshCards);
    }
    refresh();
}

void EnsemblePanel::setOffersLabs(bool offers) {
    startLab_->setVisible(offers);
    savedLabs_->setVisible(offers);
}

void EnsemblePanel::dropCards() {
    for (const auto& [sid, card] : bySid_) {
        if (card->isAncestorOf(window()->focusWidget())) focusedServer_ = sid;
        card->deleteLater();
    }
    bySid_.clear();
    leaderInSight_ = 0;
}

// Focuses the server's card, or else the nearest one.
void EnsemblePanel::focusCard(zk::Sid sid) {
    if (bySid_.empty()) return;
    const auto next = bySid_.lower_bound(sid);
    ServerCard* const card = (next != bySid_.end() ? next : std::prev(next))->second;
    card->show(); // A new card would otherwise appear only in the next turn of the event loop.
    card->setFocus();
}

ServerCard* EnsemblePanel::makeCard(zk::Sid sid) {
    auto* card = new ServerCard(*lab_, sid, cards_);
    const auto after = std::ranges::count_if(bySid_, [&](const auto& each) { return each.first < sid; });
    column_->insertWidget(int(after), card);
    connect(&card->menu(), &ServerMenu::detailsRequested, this,
            [this, sid] { Q_EMIT serverAsked(lab_, sid); });
    connect(&card->menu(), &ServerMenu::removalRequested, this, [this, sid] { askToRemove(sid); });
    return card;
}

void EnsemblePanel::refresh() {
    const bool shown = lab_ && lab_->ensemble() != nullptr;
    empty_->setVisible(!shown);
    scroll_->setVisible(shown);
    menuButton_->setVisible(shown);
    refreshHead();
    if (!shown) return;
    refreshCards();
    for (const auto& [sid, card] : bySid_)
        card->setFaults(serverFaultLabels(lab_->faults().view(), sid));
    menu_->refresh();
    judgePorts();
    const zk::Sid leader = lab_->leader() != nullptr ? lab_->leader()->sid : 0;
    if (leader == std::exchange(leaderInSight_, leader) || leader == 0) return;
    QTimer::singleShot(0, this, [this, leader] { // where it stands is known by then
        if (const auto card = bySid_.find(leader); card != bySid_.end())
            scroll_->ensureWidgetVisible(card->second, 0, 8);
    });
}

void EnsemblePanel::refreshCards() {
    const auto& servers = lab_->servers().servers();
    for (const ServerView& server : servers) {
        ServerCard*& card = bySid_[server.sid];
        if (card == nullptr) card = makeCard(server.sid);
        card->setServer(server);
    }
    if (!bySid_.empty() && focusedServer_) focusCard(*std::exchange(focusedServer_, {}));
}

void EnsemblePanel::refreshHead() {
    const bool shown = lab_ && lab_->ensemble() != nullptr;
    nameRow_->setVisible(shown);
    addressRow_->setVisible(shown);
    project_->setVisible(shown && !lab_->project().isEmpty());
    project_->setText(shown ? tr("Project: %1").arg(lab_->project()) : QString());
    crashLeader_->setEnabled(shown && lab_->leader() != nullptr && !lab_->quorumStatus().isStandalone());
    load_->setEnabled(shown);
    load_->setText(shown && lab_->load().isRunning() ? tr("Stop the load") : tr("Generate load"));
    const QString protection = shown ? protectionText(lab_->ensemble()->view().clientTls.has_value(),
                                                      lab_->ensemble()->view().clientSasl.has_value())
                                     : QString();
    security_->setText(tr("Secured with %1").arg(protection));
    security_->setVisible(!protection.isEmpty());
    const zk::Sentence exposure =
        shown ? zk::ensemble::exposureWarning(lab_->ensemble()->view().setup) : zk::Sentence();
    exposure_->setToolTip(fromCore(exposure));
    exposure_->setVisible(!exposure.empty());
    QStringList warnings;
    if (shown)
        for (const zk::Sentence& warning : zk::ensemble::configurationWarnings(lab_->ensemble()->view()))
            warnings += fromCore(warning);
    warnings_->setToolTip(warnings.join(u'\n'));
    warnings_->setVisible(!warnings.isEmpty());
    const QuorumStatus::State state = shown ? lab_->quorumStatus().state() : QuorumStatus::State::Serving;
    startAll_->setVisible(state == QuorumStatus::State::Stopped);
    if (!shown) return;
    leader_->setText(lab_->quorumStatus().leader());
    name_->setText(lab_->name());
    QString address = fromUtf8(lab_->ensemble()->view().connectString);
    address_->setToolTip(address);
    if (address.count(u',') > 2)
        address = address.section(u',', 0, 0) + QStringLiteral(" \u2026 :") + address.section(u':', -1);
    const QString repeatedHost = QStringLiteral(",%1:").arg(address.section(u':', 0, 0));
    address_->setText(address.replace(repeatedHost, QStringLiteral(",\u2026:")));
    standing_->setText(lab_->summary());
    standing_->setToolTip(quorumText(lab_->quorumStatus().voters()) +
                          (lab_->runsElsewhere() ? tr("\nThis lab runs in another process.") : QString()));
    const Theme& theme = themeOf(*this);
    const bool healthy = state == QuorumStatus::State::Serving &&
                         lab_->quorumStatus().running() == lab_->quorumStatus().voters();
    const QColor colour = healthy                                  ? theme.leading
                          : state == QuorumStatus::State::NoQuorum ? theme.crashed
                          : state == QuorumStatus::State::Stopped  ? theme.quiet
                                                                   : theme.looking;
    setTextColour(*dot_, colour);
    setTextColour(*standing_, healthy ? theme.quiet : colour);
}

// What is in the way of a port says the card; here is the way out.
void EnsemblePanel::judgePorts() {
    const bool lacking = lab_->hasPortConflict();
    if (lacking && !portsAsked_) Q_EMIT portsWanted(lab_);
    if (!lacking && portsAsked_) question_->end();
    portsAsked_ = lacking;
}

void EnsemblePanel::offerPorts(OpenLab* lab, std::uint16_t first) {
    if (lab != lab_ || !portsAsked_) return;
    question_->ask(
        tr("Another program is using a client port of this lab."),
        tr("Use %1 instead").arg(portsInRow(first, lab->servers().rowCount())),
        [lab = QPointer<OpenLab>(lab), first] {
            if (!lab) return;
            lab->ensemble()->act(Verb::MovePorts, first, [lab](bool moved) {
                if (moved && lab) lab->ensemble()->actOnAll(Verb::Start);
            });
        },
        Question::Focus::Leaves);
}

void EnsemblePanel::askToAdd(bool observer) {
    if (!lab_) return;
    const QString joins = lab_->quorumStatus().isStandalone()
                              ? tr("The standalone server will restart to form an ensemble.")
                              : tr("No other server has to restart.");
    memberQuestion_->ask(
        observer ? tr("An observer serves clients but does not vote. %1").arg(joins)
                 : tr("%1 %2").arg(quorumText(lab_->quorumStatus().voters() + 1), joins),
        observer ? tr("Add observer") : tr("Add server"),
        [this, observer] {
            if (lab_) lab_->ensemble()->act(Verb::AddServer, observer);
        },
        Question::Focus::Takes);
}

void EnsemblePanel::askToRemove(zk::Sid sid) {
    if (!lab_) return;
    const auto& servers = lab_->servers().servers();
    const auto at = std::ranges::find_if(servers, [sid](const auto& each) { return each.sid == sid; });
    if (at == servers.end()) return;
    const QString rest = at->observer ? QString() : quorumText(lab_->quorumStatus().voters() - 1);
    memberQuestion_->ask(
        tr("Server %1 and its directory will be deleted. The other servers keep their copies of the data. %2")
            .arg(sid)
            .arg(rest)
            .trimmed(),
        tr("Remove server %1").arg(sid),
        [this, sid] {
            if (lab_) lab_->ensemble()->act(Verb::RemoveServer, sid);
        },
        Question::Focus::Takes);
}

// When a question closes, Qt would move its focus to "Crash the leader", which a second Enter would press.
bool EnsemblePanel::eventFilter(QObject* watched, QEvent* event) {
    if (watched == question_ && event->type() == QEvent::Hide && question_->isHidden() &&
        question_->isAncestorOf(window()->focusWidget()))
        focusCard(0);
    return QFrame::eventFilter(watched, event);
}

void EnsemblePanel::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) refresh();
}

} // namespace viv
