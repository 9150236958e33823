#include "ui/requests/views/requests_panel.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/faults/views/fault_menu.h"
#include "ui/requests/models/request_text.h"
#include "ui/requests/views/client_entry_list.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

namespace viv {

using zk::ensemble::FaultKind;
using zk::ensemble::LabClient;

static QFrame* makeRequestsDivider(QFrame::Shape shape, QWidget* parent) {
    auto* line = new QFrame(parent);
    line->setObjectName(QStringLiteral("requestsDivider"));
    if (shape == QFrame::HLine)
        line->setFixedHeight(1);
    else
        line->setFixedWidth(1);
    return line;
}

// Returns the znode that a record concerns, or an empty path.
static std::string znodeOfRecord(const zk::ensemble::RequestRecord& record) {
    return record.isOperation() && !record.detail.empty() ? record.detail : record.path;
}

static bool isCommandOfFault(const Command& command, FaultKind kind) {
    return command.id == QStringLiteral("fault.") + QLatin1String(zk::ensemble::findFaultType(kind)->command);
}

RequestsPanel::RequestsPanel(QWidget* parent) : QWidget(parent), rows_(new RequestRows(this)) {
    QHBoxLayout* const row = makeInnerRow(this, 0);
    row->addWidget(makeSidebar());
    row->addWidget(makeRequestsDivider(QFrame::VLine, this));

    auto* column = new QVBoxLayout;
    row->addLayout(column, 1);
    column->addLayout(makeToolBar());
    setUpTable();
    column->addWidget(table_, 1);
    column->addWidget(makeRequestsDivider(QFrame::HLine, this));
    column->addLayout(makeFooter());
    setProperty("panelInput", QVariant::fromValue<QWidget*>(filter_));

    connect(&feed_, &RequestFeed::restarted, this, &RequestsPanel::restart);
    connect(&feed_, &RequestFeed::failed, this, [this] {
        clients_.clear();
        showClients();
    });
    connect(&feed_, &RequestFeed::received, this, [this](const zk::ensemble::LabRequests& read) {
        const QScopedValueRollback<bool> updating(isUpdating_, true);
        rows_->append(read);
        clients_ = read.clients;
        showClients();
    });
    restart();
}

// --- Construction ---

QWidget* RequestsPanel::makeSidebar() {
    auto* sidebar = new QWidget(this);
    sidebar->setMaximumWidth(zoomed(250));
    clientList_ = new ClientEntryList(tr("Clients"), sidebar);
    clientList_->setObjectName(QStringLiteral("requestClients"));
    watchList_ = new ClientEntryList(tr("Watches"), sidebar);
    watchList_->setObjectName(QStringLiteral("requestWatches"));
    watchList_->setEmptyText(tr("No watches are set."));

    auto* caption = new QLabel(tr("WATCHES"), sidebar);
    makeCaption(*caption);
    caption->setContentsMargins(zoomed(14), 6, 0, 2);

    QVBoxLayout* const column = makeInnerColumn(sidebar, 0);
    column->addWidget(clientList_, 1);
    column->addWidget(makeRequestsDivider(QFrame::HLine, sidebar));
    column->addWidget(caption);
    column->addWidget(watchList_, 1);

    connect(clientList_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                if (current.isValid() && !isUpdating_)
                    chooseClient(clientList_->entries().at(current.row()).session);
            });
    connect(watchList_, &Table::activated, this, [this](const QModelIndex& index) {
        const std::string path = watchList_->entries().at(index.row()).path;
        if (!path.empty()) Q_EMIT znodeRequested(path);
    });
    return sidebar;
}

QLayout* RequestsPanel::makeToolBar() {
    filter_ = new QLineEdit(this);
    filter_->setObjectName(QStringLiteral("requestFilter"));
    filter_->setAccessibleName(tr("Filter the requests"));
    filter_->setPlaceholderText(tr("Filter by path or operation"));
    filter_->setClearButtonEnabled(true);
    connect(filter_, &QLineEdit::textChanged, this, &RequestsPanel::applyFilter);

    writesOnly_ = new QCheckBox(tr("Writes only"), this);
    writesOnly_->setObjectName(QStringLiteral("writesOnly"));
    connect(writesOnly_, &QCheckBox::toggled, this, &RequestsPanel::applyFilter);

    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(8, 6, 8, 6);
    bar->setSpacing(8);
    bar->addWidget(filter_, 1);
    bar->addWidget(writesOnly_);

    pause_ = appendButton(*bar, tr("Pause"), "pauseRequests");
    pause_->setToolTip(tr("Freeze the panel. The lab continues to record requests."));
    connect(pause_, &QPushButton::clicked, this, [this] { setPaused(!isPaused_); });
    connect(appendButton(*bar, tr("Clear"), "clearRequests"), &QPushButton::clicked, this, [this] {
        rows_->clear();
        showStatus();
    });
    bar->addWidget(makeMoreButton());
    return bar;
}

QWidget* RequestsPanel::makeMoreButton() {
    QToolButton* const button = makeIconButton(QStringLiteral("more"), tr("More options for requests"), this);
    button->setObjectName(QStringLiteral("requestOptions"));
    auto* menu = new QMenu(button);
    button->setMenu(menu);
    button->setPopupMode(QToolButton::InstantPopup);

    showsConsole_ = menu->addAction(tr("Show the console's sessions"));
    showsConsole_->setObjectName(QStringLiteral("showConsoleSessions"));
    showsConsole_->setCheckable(true);
    connect(showsConsole_, &QAction::toggled, this, &RequestsPanel::showClients);

    QAction* const copy = menu->addAction(tr("Copy all rows"), this, [this] {
        table_->selectAll();
        QGuiApplication::clipboard()->setText(table_->selectedText());
    });
    copy->setObjectName(QStringLiteral("copyRequests"));
    return button;
}

void RequestsPanel::setUpTable() {
    table_ = new Table(tr("Requests"), {RequestRows::Time, RequestRows::Path}, this);
    table_->setObjectName(QStringLiteral("tracedRequests"));
    table_->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    table_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    table_->setModel(rows_);

    QHeaderView& header = *table_->header();
    header.setStretchLastSection(false);
    const int widths[RequestRows::Columns] = {100, 64, 126, 0, 186};
    for (int column = 0; column < RequestRows::Columns; ++column)
        header.resizeSection(column, zoomed(widths[column]));
    header.setSectionResizeMode(RequestRows::Path, QHeaderView::Stretch);

    // The table follows the newest request, unless the user has scrolled up.
    QScrollBar* const scroll = table_->verticalScrollBar();
    connect(scroll, &QScrollBar::valueChanged, this,
            [this, scroll](int value) { followsEnd_ = value == scroll->maximum(); });
    connect(scroll, &QScrollBar::rangeChanged, this, [this, scroll](int, int maximum) {
        if (followsEnd_ || maximum == 0) scroll->setValue(maximum);
    });

    // If the selected row is dropped, another client must not become the target of a fault.
    connect(rows_, &RequestRows::rowsAboutToBeRemoved, this, [this](const QModelIndex&, int, int last) {
        if (table_->currentIndex().row() <= last) table_->selectionModel()->clear();
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& current) {
                if (current.isValid() && !isUpdating_) setTarget(rows_->at(current.row()).session);
            });

    connect(table_, &Table::activated, this, [this](const QModelIndex& index) { openRow(index.row()); });
    table_->setMenuEntries([this](QMenu& menu, const QModelIndex& cell) {
        if (!cell.isValid()) return;
        const zk::ensemble::RequestRecord& record = rows_->at(cell.row());
        if (const std::string path = znodeOfRecord(record); !path.empty())
            menu.addAction(tr("Go to the znode"), this, [this, path] { Q_EMIT znodeRequested(path); });

        setTarget(record.session);
        if (expire_->isEnabled()) addFaultCommands(menu, sessionFaultCommands(*feed_.lab(), target_, *this));
    });
}

QLayout* RequestsPanel::makeFooter() {
    auto* footer = new QHBoxLayout;
    footer->setContentsMargins(12, 4, 12, 4);
    footer->setSpacing(8);
    targetName_ = new QLabel(this);
    targetName_->setObjectName(QStringLiteral("requestTarget"));
    makeQuiet(*targetName_);
    footer->addWidget(targetName_);

    expire_ = appendButton(*footer, tr("Expire the session"), "expireClient");
    connect(expire_, &QPushButton::clicked, this, [this] { runFault(FaultKind::Expire); });
    disconnect_ = appendButton(*footer, tr("Disconnect"), "disconnectClient");
    connect(disconnect_, &QPushButton::clicked, this, [this] { runFault(FaultKind::Disconnect); });

    const auto fill = [this](QMenu& menu) {
        if (feed_.lab() == nullptr) return;
        std::vector<Command> commands = sessionFaultCommands(*feed_.lab(), target_, *this);
        std::erase_if(commands, [](const Command& command) {
            return isCommandOfFault(command, FaultKind::Expire) ||
                   isCommandOfFault(command, FaultKind::Disconnect);
        });
        addFaultCommands(menu, commands);
    };
    moreFaults_ = appendButton(*footer, tr("More faults"), "moreClientFaults");
    makeMenuButton(*moreFaults_);
    moreFaults_->setMenu(new FaultMenu(fill, this));

    status_ = new ElidedLabel(this);
    status_->setObjectName(QStringLiteral("requestStatus"));
    status_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    makeQuiet(*status_);
    footer->addWidget(status_, 1);
    return footer;
}

// --- State ---

void RequestsPanel::showEvent(QShowEvent*) {
    feed_.setActive(!isPaused_);
}

void RequestsPanel::hideEvent(QHideEvent*) {
    feed_.setActive(false);
}

void RequestsPanel::focusFilter() {
    filter_->setFocus(Qt::ShortcutFocusReason);
}

void RequestsPanel::restart() {
    rows_->clear();
    clients_.clear();
    chosen_ = target_ = 0;
    setPaused(false);
    showClients();
}

void RequestsPanel::setPaused(bool paused) {
    isPaused_ = paused;
    pause_->setText(paused ? tr("Resume") : tr("Pause"));
    feed_.setActive(!paused && isVisible());
    showStatus();
}

void RequestsPanel::chooseClient(zk::SessionId session) {
    chosen_ = target_ = session;
    showClients();
}

void RequestsPanel::showClients() {
    const QScopedValueRollback<bool> updating(isUpdating_, true);
    std::vector<LabClient> listed = clients_;
    if (!showsConsole_->isChecked()) std::erase_if(listed, std::mem_fn(&LabClient::isConsole));

    ClientEntries& entries = clientList_->entries();
    entries.set(clientEntries(listed));
    if (entries.rowOf(chosen_) < 0) chosen_ = 0;
    const QModelIndex chosenRow = entries.index(entries.rowOf(chosen_), 0);
    if (clientList_->currentIndex() != chosenRow) clientList_->setCurrentIndex(chosenRow);

    watchList_->entries().set(watchEntries(listed, chosen_));
    setTarget(target_);
    applyFilter();
}

void RequestsPanel::applyFilter() {
    const RequestRows::Filter filter{filter_->text().trimmed(), chosen_, writesOnly_->isChecked(),
                                     showsConsole_->isChecked()};
    if (filter != rows_->filter()) followsEnd_ = true;
    rows_->setFilter(filter);
    showStatus();
}

void RequestsPanel::showStatus() {
    const RequestRows::Filter& filter = rows_->filter();
    const bool isFiltered = !filter.text.isEmpty() || filter.session != 0 || filter.writesOnly;
    table_->setEmptyText(isFiltered ? tr("No request matches the filter.")
                                    : tr("The requests of the lab's clients appear here."));

    const int dropped = int(std::min<std::int64_t>(rows_->dropped(), std::numeric_limits<int>::max()));
    status_->setText(oneAfterTheOther(
        {isPaused_ ? tr("Paused.") : QString(), feed_.problem(),
         dropped > 0 ? tr("%Ln older requests were dropped.", nullptr, dropped) : QString()}));
}

// --- Actions ---

void RequestsPanel::setTarget(zk::SessionId session) {
    target_ = session;
    const auto client = std::ranges::find(clients_, session, &LabClient::session);
    const bool isListed = client != clients_.end() && (!client->isConsole() || showsConsole_->isChecked());
    targetName_->setText(isListed ? tr("%1:").arg(RequestText::clientName(client->number))
                                  : tr("Select a client:"));

    // A button that is disabled while it has the focus would pass it to a widget outside the panel.
    const bool isAlive = isListed && !client->hasEnded() && feed_.lab() != nullptr;
    for (QPushButton* const button : {expire_, disconnect_, moreFaults_}) {
        if (!isAlive && button->hasFocus()) clientList_->setFocus();
        button->setEnabled(isAlive);
    }
}

void RequestsPanel::runFault(FaultKind kind) {
    if (feed_.lab() == nullptr) return;
    for (const Command& command : sessionFaultCommands(*feed_.lab(), target_, *this))
        if (isCommandOfFault(command, kind)) command.run();
}

void RequestsPanel::openRow(int row) {
    if (const std::string path = znodeOfRecord(rows_->at(row)); !path.empty()) Q_EMIT znodeRequested(path);
}

} // namespace viv
