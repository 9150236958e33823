#include "ui/operate/views/health_page.h"

#include "ui/bridge/text.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/monitoring/views/finding_cards.h"
#include "ui/operate/views/events_table.h"
#include "ui/operate/views/gaps_dialog.h"
#include "ui/operate/views/history_charts.h"
#include "ui/operate/views/member_dialog.h"
#include "ui/operate/views/members_table.h"

#include <QDateTime>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

namespace viv {

static constexpr int kLowestHealthCharts = 160, kHighestHealthCharts = 320;

static QLabel* makeHealthCaption(const QString& text, QWidget* parent) {
    auto* label = new QLabel(text, parent);
    makeCaption(*label);
    return label;
}

// Returns what was not checked, and then the known defects in the same form.
static std::vector<zk::health::Gap> detailsOf(const zk::health::Report& report) {
    std::vector<zk::health::Gap> details = report.gapsAndOmissions();
    for (const zk::health::Finding& each : report.findings)
        if (each.id == zk::health::kKnownDefects)
            details.push_back({zk::Core::tr("%1.", each.title),
                               zk::Core::tr("%1 %2", each.evidence, each.remedy),
                               {},
                               false});
    return details;
}

HealthPage::HealthPage(EnsembleHealth& health, QWidget* parent) : QWidget(parent), health_(health) {
    auto* scroll = new QScrollArea(this);
    makeSeamless(*scroll);
    scroll->setWidget(makeContent(scroll->viewport()));
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(scroll, 1);
    column->addWidget(makeFooter());
    connect(&health_, &EnsembleHealth::updated, this, &HealthPage::refresh);
    connect(&health_.session(), &Session::statusChanged, this, [this] {
        if (health_.session().status().state == zk::client::SessionState::AuthFailed) refresh();
    });
}

QWidget* HealthPage::makeContent(QWidget* parent) {
    auto* content = new QFrame(parent);
    content->setObjectName(QStringLiteral("page"));
    findings_ = new FindingCards(content);
    connect(findings_, &FindingCards::pageRequested, this, [this](const zk::health::Finding& finding) {
        if (!health_.repairInLab(finding)) Q_EMIT pageRequested(finding);
    });
    sources_ = new ElidedLabel(content);
    sources_->setObjectName(QStringLiteral("sources"));
    sources_->setFont(scaled(font(), 0.88));
    makeQuiet(*sources_);
    QLayout* membersHead = makeMembersHead(content);
    members_ = new MembersTable(content);
    connect(members_, &MembersTable::changeRequested, this, &HealthPage::changeMembers);

    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(20, 12, 20, 4);
    column->setSpacing(0);
    column->addWidget(findings_);
    column->addSpacing(14);
    column->addLayout(membersHead);
    column->addSpacing(2);
    column->addWidget(members_);
    column->addSpacing(12);
    column->addWidget(makeHistory(content), 1);
    return content;
}

QLayout* HealthPage::makeMembersHead(QWidget* parent) {
    auto* row = new QHBoxLayout;
    row->addWidget(makeHealthCaption(tr("MEMBERS"), parent));
    row->addSpacing(12);

    const auto addLink = [this, parent, row](const char* name, const QString& text, MemberDialog::Kind kind) {
        auto* link = new QPushButton(text, parent);
        link->setObjectName(QLatin1String(name));
        makeLink(*link);
        connect(link, &QPushButton::clicked, this, [this, kind] { changeMembers(kind); });
        CommandSet{*this, MenuSection::ViewPages, CommandContext::Visible, tr("Operate")}.addButton(
            *link, std::string("operate.") + name, text);
        row->addWidget(link);
        return link;
    };

    addLink("addMember", MembersTable::tr("Add member…"), MemberDialog::Kind::Add);
    addLink("removeMember", MembersTable::tr("Remove member…"), MemberDialog::Kind::Remove);
    changeRole_ = addLink("changeRole", MembersTable::tr("Change role…"), MemberDialog::Kind::ChangeRole);
    row->addStretch(1);
    row->addWidget(sources_);
    return row;
}

void HealthPage::changeMembers(MemberDialog::Kind kind) {
    auto* dialog = new MemberDialog(health_, kind, members_->selectedId(), this);
    connect(dialog, &MemberDialog::applied, this, &HealthPage::membersChanged);
    dialog->open();
}

// The scroll area scrolls as soon as a widget does not get its preferred height. The preferred height of this
// container is therefore the minimum height of its charts and events.
QWidget* HealthPage::makeHistory(QWidget* parent) {
    auto* history = new QWidget(parent);
    charts_ = new HistoryCharts(health_, history);
    charts_->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    charts_->setMinimumHeight(kLowestHealthCharts);
    charts_->setMaximumHeight(kHighestHealthCharts);

    events_ = new EventsTable(history);
    events_->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    events_->setMinimumHeight(2 * zoomed(kRowHeight));

    auto* column = makeInnerColumn(history, 0);
    column->addWidget(charts_, 3);
    column->addSpacing(10);
    column->addWidget(makeHealthCaption(tr("EVENTS"), history));
    column->addSpacing(4);
    column->addWidget(events_, 2);
    return history;
}

QWidget* HealthPage::makeFooter() {
    footer_ = new QFrame(this);
    footer_->setObjectName(QStringLiteral("panelBar"));
    gaps_ = new ElidedLabel(footer_);
    gaps_->setObjectName(QStringLiteral("gaps"));
    makeQuiet(*gaps_);

    auto* explain = new QPushButton(tr("Details"), footer_);
    explain->setObjectName(QStringLiteral("explainGaps"));
    makeLink(*explain);
    connect(explain, &QPushButton::clicked, this, [this] {
        auto* dialog = new GapsDialog(detailsOf(*health_.report()), this);
        connect(dialog, &GapsDialog::settingsRequested, this, &HealthPage::settingsRequested);
        dialog->open();
    });

    auto* row = new QHBoxLayout(footer_);
    row->setContentsMargins(20, 2, 20, 2);
    row->setSpacing(8);
    row->addWidget(gaps_);
    row->addWidget(explain);
    row->addStretch(1);
    return footer_;
}

void HealthPage::setRange(std::chrono::seconds range) {
    range_ = range;
    charts_->setRange(range);
    refresh();
}

void HealthPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

QString HealthPage::sourcesText() const {
    QStringList names;
    for (const zk::health::Member& member : health_.report()->members) {
        if (member.sources.srvr) names += QStringLiteral("srvr");
        if (member.sources.mntr) names += QStringLiteral("mntr");
        if (member.sources.cons) names += QStringLiteral("cons");
        if (member.sources.adminServer) names += QStringLiteral("AdminServer");
    }
    names.removeDuplicates();
    const int seconds = health_.settings().intervalSeconds;
    return names.isEmpty() ? tr("Polled every %1 s").arg(seconds)
                           : tr("From %1, every %2 s").arg(listed(names)).arg(seconds);
}

void HealthPage::refresh() {
    if (!isVisible()) return;
    const zk::health::Report& report = *health_.report();
    const bool loginFailed = health_.session().status().state == zk::client::SessionState::AuthFailed;
    findings_->setReport(report, loginFailed);

    members_->setReport(health_.report());
    members_->setRolesChangeable(health_.lab() == nullptr);
    changeRole_->setVisible(health_.lab() == nullptr);
    sources_->setText(sourcesText());

    QStringList notes;
    for (const zk::health::Gap& gap : detailsOf(report))
        notes += fromCore(gap.omission ? gap.omission->reason : gap.missing);
    notes.removeDuplicates();
    if (notes.size() > 2) notes = {notes.front(), notes.back()};
    gaps_->setText(oneAfterTheOther(notes));
    footer_->setVisible(!notes.isEmpty() && !loginFailed); // The banner has the remedy.

    // The archive has already received the events of this report.
    const std::int64_t now = report.time.ms != 0 ? report.time.ms : QDateTime::currentMSecsSinceEpoch();
    health_.archive().events(
        {now - std::chrono::milliseconds(range_).count()}, kMostEvents, this,
        [this](std::vector<zk::health::Event> all) { events_->setEvents(std::move(all)); });
}

} // namespace viv
