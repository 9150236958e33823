#include "ui/window/views/welcome.h"

#include "ensemble/ensemble.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connection_text.h"
#include "ui/connections/views/connection_list_view.h"
#include "ui/labs/models/lab_name.h"
#include "ui/labs/models/labs_model.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

static constexpr int kWelcomeWidth = 980;

Welcome::Welcome(Connections& saved, QSettings& settings, QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    auto* content = new QWidget(this);
    followZoom(*content, [content] { content->setMaximumWidth(zoomed(kWelcomeWidth)); });
    (new QHBoxLayout(this))->addWidget(content);

    column_ = makeInnerColumn(content, 6);
    column_->setContentsMargins(8, 24, 8, 12);
    column_->addStretch();
    addHeading();
    column_->addWidget(cards_ = makeCards());
    column_->addWidget(listPage_ = makeListPage(saved, settings));
    column_->addSpacing(6);
    column_->addWidget(importOffer_ = makeImportOffer());
    column_->addStretch();

    CommandSet{*this, MenuSection::Help, CommandContext::Page}.add(
        "lesson.first", tr("Take a lesson"), nullptr, "Alt+W", [this] { Q_EMIT classroomAsked(); });
    showLastLab({});
    offerTabs({});
    offerImport({});
    showListOrCards();
}

void Welcome::addHeading() {
    auto* title = new QLabel(tr("Vivarium"), this);
    title->setFont(inBold(scaled(title->font(), 2)));
    auto* heading = new QHBoxLayout;
    column_->addLayout(heading);
    heading->setSpacing(12);
    heading->addWidget(title, 1);
    reopen_ = appendButton(*heading, {}, "reopenTabs");
    makePrimary(*reopen_);
    connect(reopen_, &QPushButton::clicked, this, &Welcome::previousTabsRequested);

    buttons_ = new QWidget(this);
    heading->addWidget(buttons_);
    QHBoxLayout* const row = makeInnerRow(buttons_, 12);
    const auto add = [this, row](const Choice& choice, const char* name) {
        QPushButton* const button = appendButton(*row, choice.text, name);
        connect(button, &QPushButton::clicked, this, choice.signal);
        return button;
    };
    newConnection_ = add({tr("New &connection…"), &Welcome::connectAsked}, "newConnection");
    add({tr("&New lab…"), &Welcome::newLabAsked}, "startPageNewLab");
    add({tr("Take a lesson"), &Welcome::classroomAsked}, "startPageLesson");

    QPushButton* const more = appendButton(*row, tr("More"), "startPageMore");
    auto* menu = new QMenu(more);
    for (const Choice& choice : {Choice{tr("Start a &lab"), &Welcome::startLabAsked},
                                 {tr("&Saved labs…"), &Welcome::labsAsked},
                                 {tr("Open &data directory…"), &Welcome::directoryRequested},
                                 {tr("&Open a recording…"), &Welcome::openRecordingAsked},
                                 {tr("&Import connections…"), &Welcome::importRequested},
                                 {tr("&Export connections…"), &Welcome::exportRequested}})
        connect(menu->addAction(choice.text), &QAction::triggered, this, choice.signal);
    connect(menu, &QMenu::aboutToShow, this,
            [this, menu] { menu->actions().back()->setEnabled(list_->rows().saved().rowCount() > 0); });
    more->setMenu(menu);
    makeMenuButton(*more);
}

QWidget* Welcome::makeCards() {
    auto* page = new QWidget(this);
    auto* words = new QLabel(tr("A ZooKeeper console with a built-in server."), page);
    makeQuiet(*words);
    auto* cards = new QHBoxLayout;
    cards->setSpacing(16);
    QVBoxLayout* const column = makeInnerColumn(page, 18);
    column->addWidget(words);
    column->addLayout(cards);

    labWords_ = new QLabel(page);
    cards->addWidget(
        makeCard("welcome-lab", labWords_, {tr("Start a &lab"), &Welcome::startLabAsked},
                 {{tr("&New lab…"), &Welcome::newLabAsked}, {tr("&Saved labs…"), &Welcome::labsAsked}}),
        1);
    lab_ = page->findChild<QPushButton*>();
    cards->addWidget(makeCard("welcome-connect",
                              new QLabel(tr("Browse, edit and monitor an existing ZooKeeper ensemble.")),
                              {tr("&Connect…"), &Welcome::connectAsked},
                              {{tr("Open &data directory…"), &Welcome::directoryRequested}}),
                     1);
    cards->addWidget(makeCard("welcome-lesson",
                              new QLabel(tr("Watch simulated servers elect a leader, one vote at a time.")),
                              {tr("Take a lesson"), &Welcome::classroomAsked},
                              {{tr("&Open a recording…"), &Welcome::openRecordingAsked}}),
                     1);
    return page;
}

QWidget* Welcome::makeCard(const char* picture, QLabel* sentence, const Choice& main,
                           const QList<Choice>& others) {
    auto* card = new QFrame(this);
    card->setObjectName(QStringLiteral("card"));
    auto* image = new QLabel(card);
    image->setPixmap(icon(QLatin1String(picture)).pixmap(200, 100));
    sentence->setWordWrap(true);
    sentence->setAlignment(Qt::AlignHCenter | Qt::AlignTop);
    auto* button = new QPushButton(main.text, card);
    button->setAccessibleDescription(sentence->text());
    makePrimary(*button);
    connect(button, &QPushButton::clicked, this, main.signal);
    auto* links = new QHBoxLayout;
    for (const Choice& other : others) {
        auto* link = new QPushButton(other.text, card);
        makeLink(*link);
        connect(link, &QPushButton::clicked, this, other.signal);
        links->addWidget(link);
    }
    auto* column = makeInnerColumn(card, 8);
    column->setContentsMargins(16, 16, 16, 8);
    column->addWidget(image, 0, Qt::AlignHCenter);
    column->addWidget(sentence, 1);
    column->addWidget(button);
    column->addLayout(links);
    return card;
}

QWidget* Welcome::makeListPage(Connections& saved, QSettings& settings) {
    auto* page = new QWidget(this);
    filter_ = new QLineEdit(page);
    filter_->setObjectName(QStringLiteral("connectionFilter"));
    filter_->setPlaceholderText(tr("Type a name, or enter hosts to connect"));
    filter_->setAccessibleName(tr("Name or hosts"));
    filter_->installEventFilter(this);
    noMatch_ =
        new QLabel(tr("Nothing matches. To connect directly, enter hosts such as zk1:2181,zk2:2181."), page);
    makeQuiet(*noMatch_);
    list_ = new ConnectionListView(saved, settings, ConnectionListView::Layout::Wide, page);
    list_->setObjectName(QStringLiteral("startList"));

    QVBoxLayout* const column = makeInnerColumn(page, 10);
    column->setContentsMargins(0, 12, 0, 0);
    column->addWidget(filter_);
    column->addWidget(noMatch_);
    column->addWidget(list_, 1);
    column->addStretch();

    connect(filter_, &QLineEdit::textChanged, this, &Welcome::applyFilter);
    connect(filter_, &QLineEdit::returnPressed, this, [this] {
        if (!list_->currentIndex().isValid()) list_->selectBestMatch();
        list_->activateCurrent();
    });
    connect(list_, &ConnectionListView::labRequested, this,
            [this](const QString& place) { Q_EMIT labRequested(place.toStdString()); });
    connect(&list_->rows(), &ConnectionList::modelReset, this, &Welcome::showListOrCards);
    return page;
}

QWidget* Welcome::makeImportOffer() {
    auto* frame = new QFrame(this);
    frame->setObjectName(QStringLiteral("card"));
    importText_ = new QLabel(frame);
    importText_->setObjectName(QStringLiteral("importOffer"));
    QHBoxLayout* const row = makeInnerRow(frame, 12);
    row->setContentsMargins(16, 6, 10, 6);
    row->addWidget(importText_, 1);

    QPushButton* const accept = appendButton(*row, tr("Import…"), "acceptImportOffer");
    QPushButton* const decline = appendButton(*row, tr("Not now"), "declineImportOffer");
    decline->setToolTip(tr("You can import them later with File > Import connections."));
    makeLink(*accept);
    makeLink(*decline);
    connect(accept, &QPushButton::clicked, this, &Welcome::importOfferAccepted);
    connect(decline, &QPushButton::clicked, this, &Welcome::importOfferDeclined);
    return frame;
}

void Welcome::applyFilter() {
    list_->rows().setFilter(filter_->text());
    const std::vector<Connection> named = connectionsNamed(list_->rows().saved(), filter_->text().trimmed());
    if (filter_->text().isEmpty())
        list_->select({});
    else if (!named.empty())
        list_->select(named.front().id);
    else
        list_->selectBestMatch();
}

// The cards are centred vertically, and the list starts at the top.
void Welcome::showListOrCards() {
    const bool showsList = !list_->rows().isEmpty() || !filter_->text().isEmpty();
    const bool losesFocus = (showsList ? cards_ : listPage_)->isAncestorOf(window()->focusWidget());
    cards_->setVisible(!showsList);
    buttons_->setVisible(showsList);
    listPage_->setVisible(showsList);
    noMatch_->setVisible(list_->rows().rowCount() == 0);

    column_->setStretch(0, showsList ? 0 : 2);
    column_->setStretchFactor(listPage_, 1);
    column_->setStretch(column_->count() - 1, showsList ? 0 : 3);
    column_->itemAt(0)->spacerItem()->changeSize(0, 0, QSizePolicy::Minimum,
                                                 showsList ? QSizePolicy::Fixed : QSizePolicy::Expanding);
    if (losesFocus && isVisible()) focusFirstControl();
}

void Welcome::focusFirstControl() {
    if (!reopen_->isHidden())
        reopen_->setFocus();
    else if (!listPage_->isHidden())
        filter_->setFocus();
    else
        lab_->setFocus();
}

void Welcome::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (event->spontaneous()) return; // The window was only minimised.

    filter_->clear();
    showListOrCards();
    if (window()->focusWidget() == nullptr || !listPage_->isHidden()) focusFirstControl();
}

void Welcome::keyPressEvent(QKeyEvent* event) {
    const bool isText = !event->text().isEmpty() && event->text().front().isPrint();
    if (!isText || listPage_->isHidden() || filter_->hasFocus()) return QWidget::keyPressEvent(event);

    filter_->setFocus();
    filter_->insert(event->text());
}

bool Welcome::eventFilter(QObject* watched, QEvent* event) {
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
    if (key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_PageUp || key == Qt::Key_PageDown) {
        QCoreApplication::sendEvent(list_, event);
        return true;
    }

    if (key == Qt::Key_Escape) filter_->clear();
    return QWidget::eventFilter(watched, event);
}

void Welcome::offerTabs(const QStringList& names) {
    reopen_->setText(tr("Reopen %Ln previous tabs", nullptr, int(names.size())));
    reopen_->setToolTip(names.join(u'\n'));
    reopen_->setAccessibleDescription(listed(names));
    reopen_->setVisible(!names.isEmpty());
    makePrimary(*newConnection_, names.isEmpty());
}

void Welcome::offerImport(const QString& text) {
    importText_->setText(text);
    importOffer_->setVisible(!text.isEmpty());
}

void Welcome::setRecent(const QStringList& connectStrings) {
    list_->rows().setRecent(connectStrings);
}

void Welcome::setKnownLabs(const std::vector<zk::ensemble::SavedLab>& labs) {
    using Row = ConnectionList::Row;
    std::vector<Row> rows;
    for (const zk::ensemble::SavedLab& lab : labs) {
        const bool isRunning = lab.process != 0 && lab.process != QCoreApplication::applicationPid();
        if (isRunning && !zk::ensemble::commandOfLab(lab.directory).empty()) continue;

        const int servers = lab.servers + lab.observers;
        rows.push_back(
            {.kind = Row::Kind::Lab,
             .key = fromUtf8(lab.name.empty() ? lab.directory : lab.name),
             .name = lab.name.empty() ? unsavedLabName(lab.directory) : fromUtf8(lab.name),
             .address = tr("%Ln servers on ports %1", nullptr, servers).arg(portsText(lab.clientPorts)),
             .detail = isRunning ? tr("Running") : tr("Stopped"),
             .toolTip = fromUtf8(lab.directory),
             .usedMs = lab.writtenMs,
             .activity = isRunning ? Row::Activity::Running : Row::Activity::Stopped});
        if (const QString project = projectOfLab(lab.directory); !project.isEmpty())
            rows.back().address = tr("Project %1, ports %2").arg(project, portsText(lab.clientPorts));
        if (!lab.problem.empty()) rows.back().address = fromCore(lab.problem);
    }
    list_->rows().setLabs(std::move(rows));
}

void Welcome::showLastLab(const QString& name) {
    labWords_->setText(name.isEmpty() ? tr("Run three real servers on this machine, and crash them safely.")
                                      : tr("Reopen your last lab, “%1”.").arg(name));
    lab_->setAccessibleDescription(labWords_->text());
}

} // namespace viv
