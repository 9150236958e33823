#include "ui/operate/views/sessions_page.h"

#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/question.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/faults/views/fault_menu.h"
#include "ui/labs/models/open_lab.h"
#include "ui/operate/models/session_table.h"
#include "ui/operate/views/session_details.h"
#include "ui/operate/views/session_notice.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

constexpr std::size_t kStoredSessionsListed = 10'000;
constexpr double kManyWatchesToList = 100'000; // On one member. Listing this many needs a confirmation.

} // namespace

static constexpr std::uint16_t kUsualAdminPort = 8080;

SessionsPage::SessionsPage(EnsembleHealth& health, QWidget* parent)
    : QWidget(parent), health_(health), ownership_(new SessionOwnership(health, this)),
      model_(new SessionTable(*ownership_, this)), filter_(new QLineEdit(this)),
      withEnded_(new QCheckBox(tr("Show ended"), this)), summary_(new ElidedLabel(this)),
      loadEphemerals_(new QPushButton(tr("Load ephemerals (dump)"), this)),
      loadWatches_(new QPushButton(tr("Load watches (wchc)"), this)),
      copy_(new QPushButton(icon(QStringLiteral("copy")), tr("Copy"), this)), question_(new Question(this)),
      notice_(new SessionNotice(this)),
      table_(new Table(tr("Sessions"), {SessionTable::Id, SessionTable::Client, SessionTable::Server}, this)),
      details_(new SessionDetails(health, *ownership_, this)) {
    arrange();
    addFaultActions();

    connect(notice_, &SessionNotice::offerAccepted, this, [this] {
        MonitorSettings settings = health_.settings();
        settings.adminPort = kUsualAdminPort;
        health_.setSettings(settings);
        refresh();
    });

    connect(&health_, &EnsembleHealth::updated, this, [this] {
        if (isVisible()) refresh();
    });
    connect(model_, &SessionTable::headerDataChanged, this, &SessionsPage::fitColumns);
    connect(ownership_, &SessionOwnership::changed, this, &SessionsPage::refresh);
    connect(filter_, &QLineEdit::textChanged, this, &SessionsPage::refresh);
    connect(withEnded_, &QCheckBox::toggled, this, [this](bool on) {
        if (on) loadStored();
        refresh();
    });

    connect(loadEphemerals_, &QPushButton::clicked, this,
            [this] { ownership_->load(SessionOwnership::Ephemerals); });
    connect(loadWatches_, &QPushButton::clicked, this, &SessionsPage::loadWatches);
    connect(copy_, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(model_->asText()); });

    connect(details_, &SessionDetails::znodeRequested, this, &SessionsPage::znodeRequested);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        const zk::health::SessionInfo* session =
            model_->at(table_->selectionModel()->selectedRows().value(0));
        if (refreshing_ || session == nullptr) return;
        selected_ = session->id;
        details_->setSession(selected_, session);
        details_->show();
        faultsButton_->setEnabled(selectedSession() != 0);
    });
}

// Returns the session's id, or 0 if it has ended or `session` is null.
static zk::SessionId idIfOpen(const zk::health::SessionInfo* session) {
    return session != nullptr && session->status != zk::health::SessionInfo::Status::Ended ? session->id : 0;
}

zk::SessionId SessionsPage::selectedSession() const {
    return idIfOpen(model_->at(model_->indexOf(selected_)));
}

LabFaults* SessionsPage::labFaults() const {
    const OpenLab* const lab = health_.lab();
    return lab != nullptr && lab->faults().isAvailable() ? &lab->faults() : nullptr;
}

void SessionsPage::addFaultActions() {
    const auto fill = [this](QMenu& menu, zk::SessionId id) {
        if (labFaults() != nullptr && id != 0)
            addFaultCommands(menu, sessionFaultCommands(*labFaults(), id, *this));
    };
    table_->setMenuEntries(
        [this, fill](QMenu& menu, const QModelIndex& cell) { fill(menu, idIfOpen(model_->at(cell))); });
    faultsButton_ =
        (new FaultMenu([this, fill](QMenu& menu) { fill(menu, selectedSession()); }, details_))->makeButton();
    details_->addButton(faultsButton_);
}

void SessionsPage::arrange() {
    filter_->setObjectName(QStringLiteral("sessionFilter"));
    filter_->setAccessibleName(tr("Filter the sessions"));
    filter_->setPlaceholderText(tr("Session or address"));
    filter_->setClearButtonEnabled(true);
    filter_->setMinimumWidth(120);
    filter_->setMaximumWidth(240);
    withEnded_->setObjectName(QStringLiteral("showEnded"));
    summary_->setObjectName(QStringLiteral("sessionCount"));
    makeQuiet(*summary_);
    loadEphemerals_->setObjectName(QStringLiteral("loadEphemerals"));
    loadEphemerals_->setToolTip(
        tr("Send dump to one member, to list the ephemeral znodes of every session."));
    loadWatches_->setObjectName(QStringLiteral("loadWatches"));
    loadWatches_->setToolTip(tr("Send wchc to every member. It lists data watches only, not child watches."));
    copy_->setObjectName(QStringLiteral("copySessions"));
    copy_->setToolTip(tr("Copy all listed sessions. To copy one row, select it and press Ctrl+C."));
    table_->setObjectName(QStringLiteral("sessionTable"));
    table_->setModel(model_);
    table_->header()->setSortIndicator(SessionTable::Rate, Qt::DescendingOrder);
    table_->setSortingEnabled(true);
    table_->header()->setSortIndicatorShown(false);
    details_->hide();

    auto* bar = new QHBoxLayout;
    bar->addWidget(filter_, 1);
    bar->addWidget(withEnded_);
    bar->addSpacing(8);
    bar->addWidget(summary_, 1);
    bar->addWidget(loadEphemerals_);
    bar->addWidget(loadWatches_);
    bar->addWidget(copy_);
    auto* splitter = new QSplitter(Qt::Vertical, this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(table_);
    splitter->addWidget(details_);
    splitter->setSizes({1300, 700});
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 12);
    column->setSpacing(8);
    column->addLayout(bar);
    column->addWidget(question_);
    column->addWidget(notice_);
    column->addWidget(splitter, 1);
}

void SessionsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void SessionsPage::showSession(zk::SessionId id) {
    filter_->clear();
    select(id);
    if (model_->indexOf(id).isValid()) return;
    health_.archive().session(id, this, [this, id](std::optional<zk::health::SessionInfo> found) {
        if (!found || id != selected_) return;
        auto all = stored_ ? *stored_ : std::vector<zk::health::SessionInfo>();
        std::erase_if(all, [id](const auto& each) { return each.id == id; });
        all.push_back(std::move(*found));
        stored_ = std::make_shared<const std::vector<zk::health::SessionInfo>>(std::move(all));
        select(id);
    });
}

void SessionsPage::showBusiest(const QString& filter) {
    filter_->setText(filter);
    table_->sortByColumn(SessionTable::Rate, Qt::DescendingOrder);
    select(0);
    table_->scrollToTop();
}

void SessionsPage::select(zk::SessionId id) {
    selected_ = id;
    refresh();
    if (!table_->currentIndex().isValid()) return;
    table_->scrollTo(table_->currentIndex());
    table_->setFocus();
}

void SessionsPage::loadStored() {
    health_.archive().sessions(kStoredSessionsListed, this, [this](std::vector<zk::health::SessionInfo> all) {
        // The selected session may be older than all of these.
        const zk::health::SessionInfo* selected = model_->at(model_->indexOf(selected_));
        if (selected != nullptr && std::ranges::count(all, selected_, &zk::health::SessionInfo::id) == 0)
            all.push_back(*selected);
        stored_ = std::make_shared<const std::vector<zk::health::SessionInfo>>(std::move(all));
        refresh();
    });
}

void SessionsPage::refresh() {
    const QScopedValueRollback guard(refreshing_, true);
    Session& connection = health_.session();
    std::set<zk::SessionId> own{connection.status().session};
    for (const Session* further : connection.findChildren<Session*>())
        own.insert(further->status().session);

    SessionTable::Contents contents{health_.report(),        stored_,  std::move(own), filter_->text(),
                                    withEnded_->isChecked(), selected_};
    if (const LabFaults* faults = labFaults()) {
        contents.own.merge(faults->consoleSessions());
        contents.faults = faults->view().faults.bySession();
        connect(faults, &LabFaults::changed, this, &SessionsPage::refresh, Qt::UniqueConnection);
    }
    model_->setContents(std::move(contents));

    faultsButton_->setVisible(labFaults() != nullptr);
    faultsButton_->setEnabled(selectedSession() != 0);

    const QModelIndex row = model_->indexOf(selected_);
    if (!row.isValid())
        table_->selectionModel()->clear();
    else if (table_->selectionModel()->selectedRows().value(0) != row)
        table_->setCurrentIndex(row);

    // If the filter hides the selected session, its details are hidden too.
    const bool hasDetails = selected_ != 0 && (row.isValid() || filter_->text().isEmpty());
    if (hasDetails) details_->setSession(selected_, model_->at(row));
    details_->setVisible(hasDetails);

    fitColumns();
    refreshSummary();
    refreshNotice();
}

// The columns only grow, so that they do not move with each update.
void SessionsPage::fitColumns() {
    QHeaderView& header = *table_->header();
    for (int column = 0; column < SessionTable::Columns; ++column) {
        const QString title = model_->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        int width = header.fontMetrics().horizontalAdvance(title) + 26;
        for (int row = 0; row < std::min(model_->rowCount(), 50); ++row)
            width = std::max(width, table_->sizeHintForIndex(model_->index(row, column)).width() + 2);
        if (width > fitted_[column]) header.resizeSection(column, width);
        fitted_[column] = std::max(fitted_[column], width);
    }
}

void SessionsPage::refreshSummary() {
    const zk::health::Report& report = *health_.report();
    const bool isLoading = ownership_->listing(SessionOwnership::Ephemerals).loading ||
                           ownership_->listing(SessionOwnership::Watches).loading;
    const bool isPartial = std::ranges::any_of(report.gaps, &zk::health::Gap::affectsSessions);
    const int count = model_->rowCount();
    if (isLoading)
        summary_->setText(tr("Loading\u2026"));
    else if (count == 0 && (isPartial || !report.quorum.exists))
        summary_->setText(tr("Number of sessions unknown"));
    else
        summary_->setText(isPartial ? tr("%Ln visible sessions", nullptr, count)
                                    : tr("%Ln sessions", nullptr, count));
    copy_->setEnabled(model_->rowCount() > 0);

    if (!filter_->text().isEmpty())
        table_->setEmptyText(tr("No session matches the filter."));
    else if (report.rounds == 0)
        table_->setEmptyText(tr("Waiting for the members to respond\u2026"));
    else if (isPartial)
        table_->setEmptyText(tr("No session is visible, because some members do not list theirs."));
    else
        table_->setEmptyText(tr("No member reports a session."));
}

void SessionsPage::refreshNotice() {
    QStringList lines;
    QString setting;
    for (const auto kind : {SessionOwnership::Ephemerals, SessionOwnership::Watches}) {
        const QStringList& problems = ownership_->listing(kind).problems;
        if (problems.isEmpty()) continue;
        const int others = int(problems.size()) - 1;
        lines += oneAfterTheOther(
            {problems.front(),
             others > 0 ? tr("The command also failed on %Ln other members.", nullptr, others) : QString(),
             kind == SessionOwnership::Ephemerals
                 ? tr("You can still select a session and search for its ephemerals.")
                 : QString()});
    }
    for (const zk::health::Gap& gap : health_.report()->gaps) {
        if (!gap.affectsSessions) continue;
        lines += oneAfterTheOther({fromCore(gap.missing), fromCore(gap.remedy)});
        if (setting.isEmpty()) setting = fromUtf8(gap.setting);
    }
    notice_->setText(lines.join(QLatin1Char('\n')), setting);

    const auto lacksAdminServer = [](const zk::health::Member& member) {
        return !member.dialect().hasAdminServer || member.version.starts_with("3.4.");
    };
    const bool offersAdminServer = !setting.isEmpty() && health_.lab() == nullptr &&
                                   !health_.settings().adminPort && !health_.report()->adminPort &&
                                   std::ranges::none_of(health_.report()->members, lacksAdminServer);
    notice_->setOffer(offersAdminServer ? tr("Use the AdminServer on port %1").arg(kUsualAdminPort)
                                        : QString());
}

void SessionsPage::loadWatches() {
    double most = 0;
    bool isUnknown = false;
    for (const zk::health::Member& member : health_.report()->members) {
        const std::optional<double> watches = member.value(zk::health::Metric::Watches);
        most = std::max(most, watches.value_or(0));
        isUnknown |=
            !watches && (zk::health::isServing(member.state) || member.state == zk::health::State::Unknown);
    }

    const auto load = [this] { ownership_->load(SessionOwnership::Watches); };
    if (most < kManyWatchesToList && !isUnknown) return load();

    const QString reason = most < kManyWatchesToList
                               ? tr("The number of watches is unknown.")
                               : tr("One member has %Ln watches.", nullptr, int(std::min(most, 2e9)));
    question_->ask(oneAfterTheOther({health_.session().describe(reason),
                                     tr("A server that is listing many watches can stall, and its clients' "
                                        "sessions can expire.")}),
                   tr("Send wchc anyway"), load, Question::Focus::Takes);
}

} // namespace viv
