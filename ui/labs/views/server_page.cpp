#include "ui/labs/views/server_page.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/link_strip.h"
#include "ui/faults/models/lab_session_list.h"
#include "ui/faults/views/fault_menu.h"
#include "ui/labs/views/log_panel.h"

#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QStandardItemModel>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

using zk::admin::NodeStatus;
using zk::ensemble::ServerView;

namespace {

constexpr int kServerPagePollMs = 1000;

Table* makeRows(QStandardItemModel* rows, const QString& title, const QStringList& columns,
                std::vector<int> monospaced, QWidget* parent) {
    rows->setHorizontalHeaderLabels(columns);
    auto* table = new Table(title, std::move(monospaced), parent);
    table->setModel(rows);
    return table;
}

// Updates the cells in place, to preserve the selection.
void fillRows(QStandardItemModel& rows, const QList<QStringList>& cells) {
    rows.setRowCount(int(cells.size()));
    for (int row = 0; row < cells.size(); ++row)
        for (int column = 0; column < cells[row].size(); ++column) {
            const QModelIndex index = rows.index(row, column);
            if (index.data().toString() != cells[row][column]) rows.setData(index, cells[row][column]);
        }
}

// Returns the zoo.cfg that the server read, or its effective settings if the server does not report the file.
QString configurationText(const NodeStatus& status) {
    if (!status.initialConfiguration.empty()) return fromUtf8(status.initialConfiguration);
    QString text;
    for (const auto& [key, value] : status.configuration)
        text += QStringLiteral("%1=%2\n").arg(fromUtf8(key), fromUtf8(value));
    return text + fromUtf8(status.ensembleText);
}

QList<QStringList> connectionRows(const std::vector<zk::admin::ConnectionStatus>& connections,
                                  const LabFaults& faults) {
    const LabFaults::SessionIds own = faults.consoleSessions();
    QList<QStringList> all;
    for (const auto& each : connections)
        all.push_back(QStringList{
            fromUtf8(each.address), each.session == 0 ? QString() : fromUtf8(zk::hex(each.session)),
            each.session == 0 ? QString() : spanText(std::chrono::milliseconds(each.timeoutMs)),
            countText(std::size_t(each.received)), countText(std::size_t(each.sent)),
            ServerPage::tr("%1 ms").arg(each.avgLatencyMs, 0, 'f', 1),
            sessionMarks(own.contains(each.session), faults.ofSession(each.session))});
    return all;
}

} // namespace

ServerPage::ServerPage(OpenLab& lab, zk::Sid sid, QWidget* parent)
    : QDialog(parent), lab_(&lab), sid_(sid), state_(new ElidedLabel(this)), tabs_(new QTabWidget(this)),
      facts_(new QStandardItemModel(0, 2, this)), connections_(new QStandardItemModel(0, 7, this)),
      configuration_(new QPlainTextEdit(this)) {
    setWindowTitle(tr("Server %1 in lab %2").arg(sid).arg(lab.name()));
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("serverPage"));
    resize(880, 480);

    tabs_->setAccessibleName(tr("Server details"));
    state_->setObjectName(QStringLiteral("serverState"));
    state_->setFont(scaled(state_->font(), 1.2));

    Table* facts = makeRows(facts_, tr("Server status"), {tr("Property"), tr("Value")}, {1}, this);
    facts->header()->resizeSection(0, zoomed(180));
    Table* connections = makeRows(connections_, tr("Connected clients"),
                                  {tr("Address"), tr("Session"), tr("Timeout"), tr("Received"), tr("Sent"),
                                   tr("Latency"), tr("Status")},
                                  {0, 1}, this);
    const int widths[] = {150, 170, 80, 90, 80, 80};
    for (int column = 0; column < int(std::size(widths)); ++column)
        connections->header()->resizeSection(column, zoomed(widths[column]));

    configuration_->setObjectName(QStringLiteral("zoo.cfg"));
    configuration_->setReadOnly(true);
    configuration_->setFont(fixedFont());
    configuration_->setAccessibleName(tr("Configuration"));

    auto* log = new LogPanel(this);
    log_.copy(lab.log());
    log->show(log_, nullptr, sid);
    connect(lab.ensemble(), &LiveEnsemble::told, &log_, &LogModel::append);

    tabs_->addTab(facts, tr("&Status"));
    tabs_->addTab(connections, tr("&Connections"));
    tabs_->addTab(configuration_, tr("Con&figuration"));
    tabs_->addTab(log, tr("&Log"));
    connectionsTable_ = connections;
    if (lab.faults().isAvailable()) addFaultActions();

    auto* column = makeDialogColumn(*this);
    column->addWidget(state_);
    column->addWidget(tabs_, 1);

    connect(&lab, &OpenLab::changed, this, &ServerPage::refresh);
    connect(&lab, &QObject::destroyed, this, &QDialog::close);
    connect(&pollTimer_, &QTimer::timeout, this, &ServerPage::refresh);
    pollTimer_.start(kServerPagePollMs);
    refresh();
}

void ServerPage::addFaultActions() {
    const auto fill = [this](QMenu& menu, const QModelIndex& row) {
        if (lab_ && sessionAt(row) != 0)
            addFaultCommands(menu, sessionFaultCommands(lab_->faults(), sessionAt(row), *this));
    };
    connectionsTable_->setMenuEntries(fill);

    QWidget* const button =
        (new FaultMenu([this, fill](QMenu& menu) { fill(menu, connectionsTable_->currentIndex()); }, this))
            ->makeButton();
    tabs_->setCornerWidget(button);
    setTabOrder(tabs_->tabBar(), button);

    const auto update = [this, button] {
        button->setVisible(tabs_->currentWidget() == connectionsTable_);
        button->setEnabled(sessionAt(connectionsTable_->currentIndex()) != 0);
    };
    connect(tabs_, &QTabWidget::currentChanged, button, update);
    connect(connectionsTable_->selectionModel(), &QItemSelectionModel::currentChanged, button, update);
    update();
}

zk::SessionId ServerPage::sessionAt(const QModelIndex& index) const {
    return index.isValid() && index.row() < std::ssize(sessions_) ? sessions_[std::size_t(index.row())] : 0;
}

// The selection follows its session, so that a fault never affects a session that has moved into its row.
void ServerPage::showConnections(const std::vector<zk::admin::ConnectionStatus>& connections) {
    const zk::SessionId selected = sessionAt(connectionsTable_->currentIndex());
    sessions_.clear();
    for (const auto& each : connections)
        sessions_.push_back(each.session);
    fillRows(*connections_, connectionRows(connections, lab_->faults()));
    if (sessionAt(connectionsTable_->currentIndex()) == selected) return;
    const auto row = selected != 0 ? std::ranges::find(sessions_, selected) : sessions_.end();
    connectionsTable_->setCurrentIndex(connections_->index(int(row - sessions_.begin()), 0));
}

void ServerPage::refresh() {
    if (lab_ && lab_->ensemble() != nullptr)
        lab_->ensemble()->status(sid_, [page = QPointer<ServerPage>(this)](const auto& status) {
            if (page) page->showStatus(status);
        });
}

void ServerPage::showStatus(const std::optional<NodeStatus>& status) {
    if (!lab_) return;
    const auto& servers = lab_->servers().servers();
    const auto server = std::ranges::find(servers, sid_, &ServerView::sid);
    if (server == servers.end()) { // The server was removed from the lab.
        close();
        return;
    }

    state_->setText(tr("Server %1 \u00b7 %2").arg(sid_).arg(stateWord(server->state)));
    fillRows(*facts_, facts(*server, status));
    showConnections(status ? status->connections : std::vector<zk::admin::ConnectionStatus>());

    const QString configuration = status ? configurationText(*status) : QString();
    if (!configuration.isEmpty() && configuration != configuration_->toPlainText())
        configuration_->setPlainText(configuration);
    configuration_->setPlaceholderText(tr("The configuration appears here while the server is running."));
}

QList<QStringList> ServerPage::facts(const ServerView& server,
                                     const std::optional<NodeStatus>& status) const {
    QList<QStringList> all;
    const auto addFact = [&all](const QString& what, const QString& now) {
        all.push_back(QStringList{what, now});
    };

    addFact(tr("State"), stateWord(server.state));
    addFact(tr("Clients"), server.serving
                               ? tr("serving on %1:%2").arg(fromUtf8(server.host)).arg(server.clientPort)
                               : tr("not serving"));
    addFact(tr("Peer ports"),
            tr("quorum port %1, election port %2").arg(server.quorumPort).arg(server.electionPort));
    if (hasReportedPosition(server)) {
        addFact(tr("Epoch"), QString::number(server.epoch));
        addFact(tr("Zxid"),
                QStringLiteral("%1 (%2)").arg(zxidText(server.zxid), fromUtf8(zk::hex(server.zxid))));
    }
    if (!server.problem.empty()) addFact(tr("Problem"), fromCore(server.problem));
    if (!server.directory.empty()) addFact(tr("Directory"), fromUtf8(server.directory));
    if (!status) return all;

    if (status->leader) addFact(tr("Leader"), tr("server %1").arg(*status->leader));
    if (server.state == zk::trace::ServerState::Leading)
        addFact(tr("Synced followers"), countText(status->syncedFollowers));
    addFact(tr("Uptime"), spanText(std::chrono::milliseconds(status->uptimeMs)));
    addFact(tr("Latency"), tr("average %1 ms, min %2 ms, max %3 ms")
                               .arg(status->avgLatencyMs, 0, 'f', 1)
                               .arg(status->minLatencyMs)
                               .arg(status->maxLatencyMs));

    addFact(tr("Outstanding requests"), countText(std::size_t(status->outstanding)));
    addFact(tr("Sessions (whole lab)"), countText(status->sessions));
    addFact(tr("Client connections"), countText(status->connections.size()));
    addFact(tr("Watches"), countText(status->watches));
    addFact(tr("Znodes"),
            tr("%1 (%2 ephemeral)").arg(countText(status->znodes), countText(status->ephemerals)));
    addFact(tr("Data"), sizeText(qint64(status->dataSize)));
    return all;
}

} // namespace viv
