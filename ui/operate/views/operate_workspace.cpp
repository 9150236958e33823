#include "ui/operate/views/operate_workspace.h"

#include "ui/common/views/icons.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/history/models/open_directories.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/labs/models/open_lab.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/operate/models/monitored_ensembles.h"
#include "ui/operate/views/ensemble_pages.h"
#include "ui/browser/views/browser.h"
#include "ui/window/views/browse_workspace.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

static constexpr int kEnsembleListWidth = 208, kNarrowestEnsembleList = 150;

// A connection whose login has failed is not healthy, whatever its servers report.
static void markFailedLogin(EnsembleList::Row& row, const Session* session) {
    if (session == nullptr || session->status().state != zk::client::SessionState::AuthFailed) return;
    row.status = OperateWorkspace::tr("login failed");
    row.level = HealthLevel::Critical;
}

OperateWorkspace::OperateWorkspace(MainWindow& window, BrowseWorkspace& browse, MonitoredEnsembles& monitored,
                                   OpenDirectories& directories, const Connections& saved)
    : QFrame(&window), window_(window), browse_(browse), monitored_(monitored), directories_(directories),
      tabs_(browse.connections()), saved_(saved) {
    setObjectName(QStringLiteral("page"));
    auto* across = new QSplitter(Qt::Horizontal, this);
    across->setHandleWidth(1);
    across->setChildrenCollapsible(false);
    list_ = new EnsembleList(across);
    list_->setMinimumWidth(kNarrowestEnsembleList);
    stack_ = new QStackedWidget(across);
    stack_->addWidget(makeEmptyState());
    across->setStretchFactor(1, 1);
    across->setSizes({kEnsembleListWidth, 4 * kEnsembleListWidth});
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(across);
    connect(&monitored_, &MonitoredEnsembles::updated, this, &OperateWorkspace::refresh);
    connect(&monitored_, &MonitoredEnsembles::aboutToRemove, this, [this](const EnsembleHealth* health) {
        if (const auto removed = pages_.extract(health)) delete removed.mapped();
    });
    connect(&saved_, &Connections::changed, this, &OperateWorkspace::refresh);
    connect(&directories_, &OpenDirectories::changed, this, &OperateWorkspace::refresh);
    connect(&directories_, &OpenDirectories::aboutToClose, this, &OperateWorkspace::removeDirectory);
    joinWindow();
    addCommands();
}

QWidget* OperateWorkspace::makeEmptyState() {
    auto* empty = new QWidget(this);
    auto* title = new QLabel(tr("Monitor an ensemble"), empty);
    title->setFont(inBold(scaled(font(), 1.35)));
    auto* text = new QLabel(tr("Connect to ZooKeeper or start a lab to see the state of its servers, its "
                               "problems and their remedies, its sessions, and what uses its space."),
                            empty);
    text->setWordWrap(true);
    text->setAlignment(Qt::AlignCenter);
    text->setFixedWidth(420);
    makeQuiet(*text);
    followZoom(*text, [text] {
        text->setMinimumHeight(
            text->fontMetrics().boundingRect(0, 0, 420, 0, Qt::TextWordWrap, text->text()).height());
    });
    auto* open = new QPushButton(tr("Connect to ZooKeeper…"), empty);
    open->setObjectName(QStringLiteral("operateConnect"));
    makePrimary(*open);
    connect(open, &QPushButton::clicked, this, &OperateWorkspace::connectRequested);
    auto* start = new QPushButton(icon(QStringLiteral("lab")), tr("Start a lab"), empty);
    start->setObjectName(QStringLiteral("operateStartLab"));
    connect(start, &QPushButton::clicked, &browse_, &BrowseWorkspace::startLabRequested);
    auto* files = new QPushButton(icon(QStringLiteral("folder")), tr("Open data directory…"), empty);
    files->setObjectName(QStringLiteral("operateOpenDirectory"));
    files->setToolTip(
        tr("Browse earlier states of the tree in a server's files, and restore deleted znodes"));
    connect(files, &QPushButton::clicked, this, &OperateWorkspace::askForDirectory);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(open);
    buttons->addWidget(start);
    buttons->addWidget(files);
    buttons->addStretch(1);
    auto* column = new QVBoxLayout(empty);
    column->setSpacing(12);
    column->addStretch(2);
    column->addWidget(title, 0, Qt::AlignHCenter);
    column->addWidget(text, 0, Qt::AlignHCenter);
    column->addLayout(buttons);
    column->addStretch(3);
    return empty;
}

void OperateWorkspace::setLabs(const std::vector<OpenLab*>& labs) {
    labs_.assign(labs.begin(), labs.end());
    for (const OpenLab* lab : labs)
        connect(lab, &OpenLab::changed, this, &OperateWorkspace::refresh, Qt::UniqueConnection);
    if (OpenLab* lab = browse_.ensemblePanel().lab()) addHistoryTab(*lab);
    refresh();
}

EnsemblePages* OperateWorkspace::current() {
    EnsembleHealth* const health = monitored_.of(tabs_.current().session());
    if (health == nullptr) return nullptr;
    if (const auto known = pages_.find(health); known != pages_.end()) return known->second;
    if (health->lab() != nullptr) health->start();
    auto* made = new EnsemblePages(*health, tabs_, stack_);
    pages_[health] = made;
    made->addActions(stack_->widget(0)->actions());
    stack_->addWidget(made);
    connect(made, &EnsemblePages::znodeRequested, this, &OperateWorkspace::znodeRequested);
    connect(&health->session(), &Session::statusChanged, made, [this, health] {
        if (health->session().status().state == zk::client::SessionState::AuthFailed) refresh();
    });
    connect(made, &EnsemblePages::saved, this, &OperateWorkspace::saved);
    connect(made, &EnsemblePages::failed, this,
            [this, health](const QString& message) { Q_EMIT failed(&health->session(), message); });
    return made;
}

QWidget* OperateWorkspace::currentPage() {
    if (directory_ != nullptr) return &directory_->currentPage();
    return current() == nullptr ? nullptr : &current()->currentPage();
}

void OperateWorkspace::focusFilter() {
    if (currentPage() == nullptr) return;
    for (QLineEdit* field : currentPage()->findChildren<QLineEdit*>()) {
        if (!field->isVisible() || !field->isEnabled()) continue;
        field->setFocus(Qt::ShortcutFocusReason);
        return field->selectAll();
    }
}

void OperateWorkspace::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    refresh();
    if (focusWidget() == nullptr && list_->isVisible()) list_->setFocus();
}

EnsembleList::Row OperateWorkspace::rowOf(const Browser& browser) {
    const EnsembleHealth* health = monitored_.of(browser.session());
    EnsembleList::Row row{EnsembleList::Row::Kind::Open, browser.name(), tr("connecting…")};
    if (health != nullptr && health->isStarted()) {
        const HealthSummary summary = summarizeHealth(*health->report());
        row.status = summary.text;
        row.level = summary.level;
    } else if (browser.session()->connected()) {
        row.status = tr("connected");
    }
    markFailedLogin(row, browser.session());
    row.inFront = directory_ == nullptr && &browser == &tabs_.current();
    row.choose = [this, session = QPointer<Session>(browser.session())] {
        tabs_.bringToFront(session.data());
        leaveDirectory();
    };
    return row;
}

// A lab reports its own servers' states, so it has a status even if it is not monitored.
EnsembleList::Row OperateWorkspace::rowOf(OpenLab& lab) {
    const auto& servers = lab.servers().servers();
    const auto serving = std::size_t(std::ranges::count_if(
        servers, [](const auto& server) { return server.serving && zk::ensemble::isAwake(server.state); }));
    EnsembleList::Row row{lab.session() != nullptr ? EnsembleList::Row::Kind::Open
                                                   : EnsembleList::Row::Kind::Closed,
                          lab.name(), tr("%1 of %2").arg(serving).arg(servers.size())};
    row.level = serving == servers.size()                            ? HealthLevel::Healthy
                : lab.standing().state() == Standing::State::Lacking ? HealthLevel::Critical
                                                                     : HealthLevel::Warning;
    const EnsembleHealth* health = monitored_.of(lab.session());
    const HealthSummary summary = health != nullptr ? summarizeHealth(*health->report()) : HealthSummary();
    if (lab.standing().state() == Standing::State::Stopped) {
        row.status = tr("stopped");
        row.level = HealthLevel::Unknown;
    } else if (summary.problems > 0) {
        row.status = summary.text;
        row.level = summary.level;
    }
    markFailedLogin(row, lab.session());
    row.inFront =
        directory_ == nullptr && lab.session() != nullptr && lab.session() == tabs_.current().session();
    row.choose = [this, chosen = QPointer<OpenLab>(&lab)] {
        if (chosen) Q_EMIT browse_.labRequested(chosen);
        leaveDirectory();
    };
    return row;
}

// The saved connections come first and in their own order, so that a row stays in place when it is opened.
std::vector<EnsembleList::Row> OperateWorkspace::connectionRows() {
    std::vector<Browser*> open = tabs_.browsers();
    std::erase_if(open, [this](const Browser* browser) {
        return std::ranges::any_of(
            labs_, [browser](const auto& lab) { return lab && lab->session() == browser->session(); });
    });
    std::vector<EnsembleList::Row> rows;
    for (int index = 0; index < saved_.rowCount(); ++index) {
        const Connection& connection = saved_.at(index);
        const auto isItsTab = [&connection](const Browser* browser) {
            return browser->name() == connection.name;
        };
        for (const Browser* browser : open)
            if (isItsTab(browser)) rows.push_back(rowOf(*browser));
        if (std::erase_if(open, isItsTab) == 0)
            rows.push_back({EnsembleList::Row::Kind::Closed, connection.name, tr("not connected"),
                            HealthLevel::Unknown, false,
                            [this, connection] { Q_EMIT openRequested(connection); }});
    }
    for (const Browser* browser : open)
        rows.push_back(rowOf(*browser));
    return rows;
}

void OperateWorkspace::refresh() {
    if (!isVisible()) return;
    EnsemblePages* const pages = directory_ == nullptr ? current() : nullptr;
    if (pages != nullptr) pages->refresh();
    stack_->setCurrentIndex(directory_ != nullptr ? stack_->indexOf(directory_)
                            : pages != nullptr    ? stack_->indexOf(pages)
                                                  : 0);
    std::vector<EnsembleList::Row> rows = connectionRows();
    if (!rows.empty())
        rows.insert(rows.begin(), EnsembleList::Row{EnsembleList::Row::Kind::Heading, tr("CONNECTIONS")});
    if (!labs_.empty()) rows.push_back({EnsembleList::Row::Kind::Heading, tr("LABS")});
    for (const QPointer<OpenLab>& lab : labs_)
        if (lab) rows.push_back(rowOf(*lab));
    addDirectoryRows(rows);
    list_->setVisible(!rows.empty());
    list_->setRows(std::move(rows));
}

} // namespace viv
