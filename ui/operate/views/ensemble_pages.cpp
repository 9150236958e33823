#include "ui/operate/views/ensemble_pages.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/style.h"
#include "ui/connections/views/link_strip.h"
#include "ui/monitoring/models/health_summary.h"
#include "ui/monitoring/views/monitor_settings_dialog.h"
#include "ui/operate/views/activity_page.h"
#include "ui/operate/views/commands_page.h"
#include "ui/operate/views/health_page.h"
#include "ui/operate/views/history_charts.h"
#include "ui/operate/views/sessions_page.h"
#include "ui/operate/views/space_page.h"
#include "ui/tree/views/node_tree.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

static constexpr QSize kSmallestOperatePage(360, 120); // A page that needs more than it gets scrolls.
static constexpr int kWidestEnsembleName = 280; // A long connect string must leave room for the quorum.

void EnsemblePages::focusPage() {
    const QWidget& page = currentPage();
    for (QWidget* each = page.nextInFocusChain(); each != &page; each = each->nextInFocusChain())
        if (page.isAncestorOf(each) && each->isVisibleTo(&page) && each->isEnabled() &&
            (each->focusPolicy() & Qt::TabFocus) != 0)
            return each->setFocus(Qt::ShortcutFocusReason);
}

EnsemblePages::EnsemblePages(EnsembleHealth& health, ConnectionTabs& connections, QWidget* parent)
    : QFrame(parent), health_(health), connections_(connections) {
    setObjectName(QStringLiteral("page"));
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(connections.makeBanner(&health.session(), this));
    column->addLayout(makeHeader());

    tabs_ = new QTabBar(this);
    tabs_->setObjectName(QStringLiteral("operateTabs"));
    tabs_->setAccessibleName(tr("Pages of the Operate workspace"));
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);
    for (const QString& title : {tr("Health"), tr("Sessions"), tr("Activity"), tr("Space"), tr("Commands")}) {
        const int tab = tabs_->addTab(title);
        const QKeySequence keys(Qt::ALT | Qt::Key(Qt::Key_0 + shortcutDigitOf(OperatePage(tab))));
        tabs_->setTabToolTip(tab, tr("%1 (%2)").arg(title, keys.toString(QKeySequence::NativeText)));
    }

    auto* tabsRow = new QHBoxLayout;
    tabsRow->setContentsMargins(8, 0, 8, 0);
    tabsRow->addWidget(tabs_, 1);
    column->addLayout(tabsRow);

    auto* hairline = new QFrame(this);
    hairline->setObjectName(QStringLiteral("hairline"));
    hairline->setFixedHeight(1);
    column->addWidget(hairline);

    stack_ = new QStackedWidget(this);
    column->addWidget(stack_, 1);
    connect(tabs_, &QTabBar::currentChanged, this, [this](int tab) { showPage(OperatePage(tab)); });
    showPage(OperatePage::Health);
    refresh();
}

QLayout* EnsemblePages::makeHeader() {
    name_ = new ElidedLabel(this);
    name_->setObjectName(QStringLiteral("ensembleName"));
    name_->setFont(inBold(scaled(font(), 1.35)));
    name_->setMaximumWidth(kWidestEnsembleName);

    production_ = new QLabel(tr("Production"), this);
    production_->setObjectName(QStringLiteral("badge"));
    summary_ = new ElidedLabel(this);
    summary_->setObjectName(QStringLiteral("quorum"));
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // The name has priority.
    makeQuiet(*summary_);

    range_ = new QComboBox(this);
    range_->setObjectName(QStringLiteral("range"));
    range_->setAccessibleName(tr("Time range of the charts and events"));
    const std::pair<QString, int> minutes[] = {{tr("Last 10 minutes"), 10},
                                               {tr("Last hour"), 60},
                                               {tr("Last 6 hours"), 6 * 60},
                                               {tr("Last 24 hours"), 24 * 60},
                                               {tr("Last 7 days"), 7 * 24 * 60}};
    for (const auto& [text, count] : minutes)
        range_->addItem(text, count);
    range_->setCurrentIndex(1);

    auto* save = new QPushButton(tr("Save report…"), this);
    save->setObjectName(QStringLiteral("saveReport"));
    save->setToolTip(tr("Save the findings, members, charts and events as one HTML file"));
    connect(save, &QPushButton::clicked, this, &EnsemblePages::saveReport);

    auto* row = new QHBoxLayout;
    row->setContentsMargins(20, 10, 12, 2);
    row->setSpacing(8);
    row->addWidget(name_);
    row->addWidget(production_, 0, Qt::AlignVCenter);
    row->addSpacing(4);
    row->addWidget(summary_, 1);
    row->addWidget(range_);
    row->addWidget(save);
    row->addWidget(makeMenuButton());
    return row;
}

QWidget* EnsemblePages::makeMenuButton() {
    auto* button = makeIconButton(QStringLiteral("more"), tr("Exports and monitoring settings"), this);
    button->setObjectName(QStringLiteral("operateMenu"));
    button->setPopupMode(QToolButton::InstantPopup);

    auto* menu = new QMenu(button);
    const CommandSet set{*menu, MenuSection::ViewPages, CommandContext::Visible, tr("Operate")};
    set.add("operate.exportCharts", tr("Export the charts as PNG…"), nullptr, {},
            [this] { showCharts().exportImage(); });
    set.add("operate.exportHistory", tr("Export the history as CSV…"), nullptr, {},
            [this] { showCharts().exportCsv(); });
    menu->addSeparator();
    menu->addAction(window()->findChild<QAction*>(QStringLiteral("operate.settings")));

    refreshOnShow(*menu);
    button->setMenu(menu);
    return button;
}

QWidget* EnsemblePages::makeHealthPage(QWidget* parent) {
    auto* made = new HealthPage(health_, parent);
    connect(made, &HealthPage::pageRequested, this, &EnsemblePages::investigate);
    connect(made, &HealthPage::settingsRequested, this, &EnsemblePages::showSettings);
    connect(made, &HealthPage::membersChanged, this, &EnsemblePages::saved);
    connect(&made->charts(), &HistoryCharts::saved, this, &EnsemblePages::saved);
    connect(&made->charts(), &HistoryCharts::failed, this, &EnsemblePages::failed);
    connect(range_, &QComboBox::currentIndexChanged, made,
            [this, made] { made->setRange(std::chrono::minutes(range_->currentData().toInt())); });
    return made;
}

QWidget* EnsemblePages::makePage(OperatePage page, QWidget* parent) {
    const auto browse = [this](const std::string& path) { Q_EMIT znodeRequested(&health_.session(), path); };
    if (page == OperatePage::Health) return makeHealthPage(parent);

    if (page == OperatePage::Sessions) {
        auto* made = new SessionsPage(health_, parent);
        connect(made, &SessionsPage::znodeRequested, this, browse);
        return made;
    }

    if (page == OperatePage::Activity) {
        auto* made = new ActivityPage(health_, parent);
        made->proposePathsFrom([this] {
            Browser& front = connections_.current();
            return front.session() == &health_.session() ? front.tree().openPath() : std::string();
        });
        connect(made, &ActivityPage::znodeRequested, this, browse);
        connect(made, &ActivityPage::sessionRequested, this, &EnsemblePages::showSession);
        return made;
    }

    if (page == OperatePage::Space) {
        auto* made = new SpacePage(health_, parent);
        connect(made, &SpacePage::znodeRequested, this, browse);
        return made;
    }

    auto* made = new CommandsPage(health_, parent);
    connect(made, &CommandsPage::settingsRequested, this, &EnsemblePages::showSettings);
    return made;
}

QWidget& EnsemblePages::showPage(OperatePage page) {
    Made& made = pages_[std::size_t(page)];
    if (made.page == nullptr) {
        auto* area = new OverflowArea(kSmallestOperatePage, stack_);
        made.page = makePage(page, area->widget());
        area->setContent(made.page);
        made.index = stack_->addWidget(area);
    }
    tabs_->setCurrentIndex(int(page));
    stack_->setCurrentIndex(made.index);
    range_->setVisible(page == OperatePage::Health);
    return *made.page;
}

OperatePage EnsemblePages::page() const {
    return OperatePage(tabs_->currentIndex());
}

void EnsemblePages::showSession(zk::SessionId id) {
    static_cast<SessionsPage&>(showPage(OperatePage::Sessions)).showSession(id);
}

HistoryCharts& EnsemblePages::showCharts() {
    return static_cast<HealthPage&>(showPage(OperatePage::Health)).charts();
}

void EnsemblePages::saveReport() {
    showCharts().saveReport();
}

void EnsemblePages::showSettings() {
    (new MonitorSettingsDialog(health_, this))->open();
}

void EnsemblePages::investigate(const zk::health::Finding& finding) {
    switch (finding.page) {
    case zk::health::Finding::Page::Sessions:
        return static_cast<SessionsPage&>(showPage(OperatePage::Sessions))
            .showBusiest(fromUtf8(finding.client.empty() && finding.member
                                      ? zk::client::toString(*finding.member)
                                      : finding.client));
    case zk::health::Finding::Page::Activity:
        return static_cast<ActivityPage&>(showPage(OperatePage::Activity))
            .follow(finding.path.empty() ? "/" : finding.path);
    case zk::health::Finding::Page::Space: {
        auto& space = static_cast<SpacePage&>(showPage(OperatePage::Space));
        if (!finding.path.empty()) space.showPath(finding.path);
        return;
    }
    case zk::health::Finding::Page::Commands: showPage(OperatePage::Commands); return;
    case zk::health::Finding::Page::Logs: Q_EMIT logsRequested(); return;
    case zk::health::Finding::Page::None: return;
    }
}

void EnsemblePages::refresh() {
    const zk::health::Report& report = *health_.report();
    name_->setText(health_.session().name());
    production_->setVisible(health_.session().isProduction());
    QStringList parts{fromCore(report.quorum.summary), productsText(report)};
    parts.removeAll(QString());
    summary_->setText(parts.join(QStringLiteral("  \u00b7  ")));

    // The client can only guess why a server closes its connection, but the polls show it.
    const bool isLeaderless =
        !report.quorum.exists &&
        std::ranges::count(report.members, zk::health::State::NotServing, &zk::health::Member::state) > 0;
    findChild<LinkStrip*>()->setKnownCause(
        isLeaderless ? tr("The servers that respond accept no sessions, because they are not serving.")
                     : QString());
}

} // namespace viv
