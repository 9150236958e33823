#include "ui/labs/views/ensemble_panel.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/cut_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/faults/views/fault_menu.h"
#include "ui/labs/models/labs_model.h"
#include "ui/labs/views/client_settings_dialog.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/server_card.h"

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
using zk::trace::ServerState;

EnsemblePanel::EnsemblePanel(QWidget* parent)
    : QFrame(parent), menu_(new LabMenu(this)), question_(new Question(this)), scroll_(new QScrollArea(this)),
      cards_(new QWidget(this)), empty_(makeEmpty()), column_(new QVBoxLayout(cards_)) {
    setObjectName(QStringLiteral("sidebar"));
    setAccessibleName(tr("Lab"));
    cards_->setObjectName(QStringLiteral("cards"));
    column_->setContentsMargins(12, 0, 12, 4);
    column_->addStretch(1);
    makeSeamless(*scroll_);
    scroll_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll_->setWidget(cards_);
    scroll_->viewport()->installEventFilter(this);
    auto* whole = makeInnerColumn(this, 0);
    whole->addWidget(makeHead());
    whole->addWidget(question_);
    whole->addWidget(empty_, 1);
    whole->addWidget(scroll_, 1);
    connect(menu_, &LabMenu::addAsked, this, &EnsemblePanel::askToAdd);
    connect(menu_, &LabMenu::removeAsked, this, &EnsemblePanel::askToRemove);
    connect(menu_, &LabMenu::clientSettingsRequested, this, [this] {
        if (lab() != nullptr) (new ClientSettingsDialog(lab_->ensemble()->view(), window()))->open();
    });
    connect(menu_, &LabMenu::browseAsked, this, [this] {
        if (lab_) Q_EMIT browseAsked(lab_);
    });
    refresh();
}

QWidget* EnsemblePanel::makeHead() {
    auto* head = new QWidget(this);
    title_ = new CutLabel(head);
    makeCaption(*title_);
    standing_ = new QLabel(head);
    standing_->setObjectName(QStringLiteral("standing"));
    leader_ = new QLabel(head);
    leader_->setObjectName(QStringLiteral("leader"));
    leader_->setWordWrap(true);
    makeQuiet(*leader_);
    leader_->setAlignment(Qt::AlignTop);
    security_ = new QPushButton(icon(QStringLiteral("padlock")), QString(), head);
    security_->setObjectName(QStringLiteral("labSecurity"));
    security_->setToolTip(tr("Show the settings that other programs need to connect to this lab"));
    makeLink(*security_);
    connect(security_, &QPushButton::clicked, menu_, &LabMenu::clientSettingsRequested);
    startAll_ = new QPushButton(icon(QStringLiteral("play")), tr("Start all"), head);
    startAll_->setObjectName(QStringLiteral("startAll"));
    connect(startAll_, &QPushButton::clicked, this, [this] {
        if (lab_) lab_->ensemble()->actOnAll(Verb::Start);
    });
    menuButton_ = makeIconButton(QStringLiteral("more"), tr("Lab actions"), head);
    menuButton_->setPopupMode(QToolButton::InstantPopup);
    menuButton_->setMenu(menu_);
    title_->setMinimumHeight(
        menuButton_->sizeHint().height()); // in line with the others, with the button or not
    auto* row = new QHBoxLayout;
    row->addWidget(title_, 1);
    row->addWidget(menuButton_);
    auto* column = new QVBoxLayout(head);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(2);
    column->addLayout(row);
    column->addWidget(security_, 0, Qt::AlignLeft);
    column->addWidget(standing_);
    column->addWidget(leader_);
    column->addWidget(startAll_, 0, Qt::AlignLeft);
    return head;
}

QWidget* EnsemblePanel::makeEmpty() {
    auto* place = new QWidget(this);
    labs_ = new QWidget(place);
    labsColumn_ = makeInnerColumn(labs_, 8);
    startLab_ = new QPushButton(icon(QStringLiteral("lab")), tr("Start a lab"), place);
    startLab_->setToolTip(tr("A lab is a ZooKeeper ensemble that runs on this machine."));
    connect(startLab_, &QPushButton::clicked, this, &EnsemblePanel::startLabAsked);
    savedLabs_ = new QPushButton(tr("Saved labs\u2026"), place);
    connect(savedLabs_, &QPushButton::clicked, this, &EnsemblePanel::labsAsked);
    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(12, 0, 12, 8);
    column->setSpacing(8);
    column->addWidget(labs_);
    column->addWidget(startLab_, 0, Qt::AlignLeft);
    column->addWidget(savedLabs_, 0, Qt::AlignLeft);
    column->addStretch(1);
    return place;
}

void EnsemblePanel::show(OpenLab* lab, const std::vector<OpenLab*>& all) {
    listLabs(all);
    if (lab == lab_ && lab != nullptr) return refresh();
    if (lab_) lab_->disconnect(this);
    if (lab_) lab_->servers().disconnect(this);
    lab_ = lab;
    menu_->setLab(lab);
    question_->end();
    portsAsked_ = false;
    dropCards();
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

// Each leads to its tab, which may have been closed.
void EnsemblePanel::listLabs(const std::vector<OpenLab*>& all) {
    for (auto* old : labs_->findChildren<QPushButton*>()) {
        old->hide();
        old->deleteLater(); // perhaps it is what calls
    }
    for (OpenLab* lab : all) {
        auto* button = new QPushButton(icon(QStringLiteral("lab")), tr("Show %1").arg(lab->name()), labs_);
        connect(button, &QPushButton::clicked, this, [this, lab = QPointer<OpenLab>(lab)] {
            if (lab) Q_EMIT browseAsked(lab);
        });
        labsColumn_->addWidget(button, 0, Qt::AlignLeft);
    }
    labs_->setVisible(!all.empty());
}

void EnsemblePanel::dropCards() {
    for (const auto& [sid, card] : bySid_)
        card->deleteLater();
    bySid_.clear();
    leaderInSight_ = 0;
}

ServerCard* EnsemblePanel::makeCard(zk::Sid sid) {
    auto* card = new ServerCard(cards_);
    const auto after = std::ranges::count_if(bySid_, [&](const auto& each) { return each.first < sid; });
    column_->insertWidget(int(after), card);
    connect(card, &ServerCard::asked, this, [this, sid](Verb verb) {
        if (lab_) lab_->ensemble()->act(verb, sid);
    });
    const auto server = [this, sid]() -> ServerView {
        const auto& servers = lab_->servers().servers();
        const auto at = std::ranges::find_if(servers, [sid](const auto& each) { return each.sid == sid; });
        return at != servers.end() ? *at : ServerView{};
    };
    connect(card, &ServerCard::openFolder, this, [server] { openFolder(server().directory); });
    connect(card, &ServerCard::copyAddress, this, [server] {
        const ServerView view = server();
        QGuiApplication::clipboard()->setText(
            QStringLiteral("%1:%2").arg(fromUtf8(view.host)).arg(view.clientPort));
    });
    connect(card, &ServerCard::pageAsked, this, [this, sid] { Q_EMIT serverAsked(lab_, sid); });
    connect(card, &ServerCard::removeAsked, this, [this, sid] { askToRemove(sid); });
    connect(card, &ServerCard::faultActionsRequested, this, [this, sid](QMenu* menu) {
        if (lab_) addFaultCommands(*menu, serverFaultCommands(lab_->faults(), sid, *this));
    });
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
    fitCards();
    const auto& servers = lab_->servers().servers();
    const auto leads = std::ranges::find(servers, ServerState::Leading, &ServerView::state);
    const zk::Sid leader = leads == servers.end() ? 0 : leads->sid;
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
        card->setRemovable(servers.size() > 1);
    }
}

void EnsemblePanel::refreshHead() {
    const bool shown = lab_ && lab_->ensemble() != nullptr;
    standing_->setVisible(shown);
    const QString protection = shown ? protectionText(lab_->ensemble()->view().clientTls.has_value(),
                                                      lab_->ensemble()->view().clientSasl.has_value())
                                     : QString();
    security_->setText(tr("Secured with %1").arg(protection));
    security_->setVisible(!protection.isEmpty());
    title_->setText(!shown                         ? tr("LABS")
                    : lab_->ensemble()->attached() ? tr("ATTACHED LAB \u00b7 %1").arg(lab_->name())
                                                   : tr("LAB \u00b7 %1").arg(lab_->name()));
    const Standing::State state = shown ? lab_->standing().state() : Standing::State::Serving;
    startAll_->setVisible(state == Standing::State::Stopped);
    const QString leader = shown ? lab_->standing().leader() : QString();
    leader_->setText(leader);
    // Its place is kept through an election: cards that move are missed by who clicks.
    leader_->setMinimumHeight(2 * leader_->fontMetrics().lineSpacing());
    leader_->setVisible(shown && lab_->standing().voters() > 1 && state != Standing::State::Stopped);
    if (!shown) return;
    standing_->setText(lab_->standing().summary());
    standing_->setToolTip(
        quorumText(lab_->standing().voters()) +
        (lab_->ensemble()->attached() ? tr("\nThis lab runs in another process.") : QString()));
    const Theme& theme = themeOf(*this);
    const QColor colour = state == Standing::State::Lacking    ? theme.crashed
                          : state == Standing::State::Electing ? theme.looking
                                                               : theme.text;
    standing_->setStyleSheet(QStringLiteral("color: %1").arg(colour.name()));
}

// All of them are in sight, smaller where they would not be otherwise.
void EnsemblePanel::fitCards() {
    constexpr int kSpacing = 8, kSmallSpacing = 4;
    int whole = column_->contentsMargins().bottom() - kSpacing;
    for (const auto& [sid, card] : bySid_)
        whole += card->wholeHeight() + kSpacing;
    const bool small = whole > scroll_->viewport()->height();
    column_->setSpacing(small ? kSmallSpacing : kSpacing);
    for (const auto& [sid, card] : bySid_)
        card->setSmall(small);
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
    const QString joins = lab_->standing().isStandalone()
                              ? tr("The standalone server will restart to form an ensemble.")
                              : tr("No other server has to restart.");
    question_->ask(
        observer ? tr("An observer serves clients but does not vote. %1").arg(joins)
                 : tr("%1 %2").arg(quorumText(lab_->standing().voters() + 1), joins),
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
    const QString rest = at->observer ? QString() : quorumText(lab_->standing().voters() - 1);
    question_->ask(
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

void EnsemblePanel::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) refresh();
}

bool EnsemblePanel::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) fitCards();
    return QFrame::eventFilter(watched, event);
}

} // namespace viv
