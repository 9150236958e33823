#include "ui/labs/views/zxid_chart.h"

#include "ui/common/views/command.h"
#include "ui/common/views/cut_label.h"
#include "ui/common/views/style.h"
#include "ui/operate/views/history_plot.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QToolButton>

namespace viv {

ZxidChart::ZxidChart(QWidget* parent)
    : QWidget(parent), plot_(new HistoryPlot(this)), metrics_(new QButtonGroup(this)),
      ranges_(new QComboBox(this)), idle_(new CutLabel(this)),
      load_(new QPushButton(tr("Generate load"), this)) {
    setObjectName(QStringLiteral("panel"));
    setAttribute(Qt::WA_StyledBackground);
    plot_->setAccessibleName(tr("Zxid progress"));
    connect(plot_, &HistoryPlot::selectionRequested, plot_, &HistoryPlot::select);
    connect(plot_, &HistoryPlot::electionActivated, this, &ZxidChart::electionActivated);
    auto* column = makeInnerColumn(this, 4);
    column->setContentsMargins(4, 6, 12, 2);
    column->addWidget(makeTools());
    // The offer covers the top left corner of the plot, which rising lines leave empty.
    auto* offer = new QHBoxLayout;
    offer->setContentsMargins(8 * fontMetrics().height(), 2 * fontMetrics().height(), 0, 0);
    offer->setSpacing(8);
    offer->addWidget(idle_);
    offer->addWidget(load_);
    auto* layers = new QGridLayout;
    layers->addWidget(plot_, 0, 0);
    layers->addLayout(offer, 0, 0, Qt::AlignLeft | Qt::AlignTop);
    column->addLayout(layers, 1);
    idle_->setObjectName(QStringLiteral("panel")); // Its background hides the grid line.
    load_->setObjectName(QStringLiteral("chartLoad"));
    load_->hide();
    connect(load_, &QPushButton::clicked, this, [this] {
        if (lab_) lab_->load().setRunning(true);
    });
    pace_.setSingleShot(true);
    pace_.setInterval(150);
    connect(&pace_, &QTimer::timeout, this, &ZxidChart::reload);
}

QWidget* ZxidChart::makeTools() {
    using zk::health::Metric;
    auto* tools = new QWidget(this);
    tools->setObjectName(QStringLiteral("panelTools")); // A Dock moves this widget into its title bar.
    auto* row = makeInnerRow(tools, 4);
    row->addStretch(1);
    const CommandSet commands{*this, MenuSection::LabTools, CommandContext::Visible, tr("Zxid chart")};
    const auto addMetric = [&](Metric shown, const QString& id, const QString& text) {
        auto* button = new QToolButton(tools);
        button->setObjectName(QStringLiteral("chart-") + id);
        button->setText(text);
        button->setCheckable(true);
        button->setChecked(shown == Metric::Zxid);
        metrics_->addButton(button, int(shown));
        row->addWidget(button);
        commands.addChoice(
            QStringLiteral("chart.%1").arg(id), text, [button] { button->click(); },
            [button] { return button->isChecked(); });
    };
    addMetric(Metric::Zxid, QStringLiteral("progress"), tr("Progress"));
    addMetric(Metric::Lag, QStringLiteral("lag"), tr("Lag"));
    addMetric(Metric::Writes, QStringLiteral("commits"), tr("Commits/s"));
    const auto addRange = [&](int seconds, const QString& text) {
        const int index = ranges_->count();
        ranges_->addItem(text, seconds);
        commands.addChoice(
            QStringLiteral("chart.last%1Seconds").arg(seconds), text,
            [this, index] { ranges_->setCurrentIndex(index); },
            [this, index] { return ranges_->currentIndex() == index; });
    };
    addRange(60, tr("Last minute"));
    addRange(5 * 60, tr("Last 5 minutes"));
    addRange(15 * 60, tr("Last 15 minutes"));
    ranges_->setObjectName(QStringLiteral("chartRange"));
    ranges_->setAccessibleName(tr("Time range of the chart"));
    row->addWidget(ranges_);
    connect(metrics_, &QButtonGroup::idClicked, this, &ZxidChart::reload);
    connect(ranges_, &QComboBox::currentIndexChanged, this, &ZxidChart::reload);
    return tools;
}

void ZxidChart::follow(OpenLab* lab, EnsembleHealth* health) {
    if (lab_) lab_->disconnect(this);
    if (health_) health_->disconnect(this);
    lab_ = lab;
    health_ = lab == nullptr ? health : nullptr;
    if (lab_) connect(lab_, &OpenLab::sampled, this, &ZxidChart::onSampled);
    if (lab_) connect(lab_, &OpenLab::changed, this, &ZxidChart::invalidate);
    if (health_) connect(health_, &EnsembleHealth::updated, this, &ZxidChart::invalidate);
    reload();
}

void ZxidChart::setSource(std::function<zk::health::MetricHistory(std::chrono::seconds)> source) {
    source_ = std::move(source);
    reload();
}

void ZxidChart::setElectionsActivatable(bool activatable) {
    plot_->setElectionsActivatable(activatable);
}

void ZxidChart::highlightElection(std::optional<zk::Instant> during) {
    plot_->highlightElection(during);
}

std::chrono::seconds ZxidChart::range() const {
    return std::chrono::seconds(ranges_->currentData().toInt());
}

void ZxidChart::invalidate() {
    if (isVisible() && !pace_.isActive()) pace_.start();
}

// The chart of an idle lab only scrolls, and is constant once the last change has left the time range.
void ZxidChart::onSampled() {
    const zk::Duration idleWhenDrawn = reloaded_ - lab_->progress().lastChange();
    const bool scrolls =
        idleWhenDrawn < range() * 1.1 && LiveEnsemble::now() - reloaded_ > std::chrono::seconds(1);
    if (scrolls || idleWhenDrawn < std::chrono::seconds(1)) invalidate();
}

void ZxidChart::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    invalidate();
}

void ZxidChart::reload() {
    constexpr std::size_t kPolledPoints = 180;
    constexpr std::chrono::seconds kShortestSpan(20);
    if (!isVisible() || window()->isMinimized()) return;
    // Qt moves a panel out of the window while another tab is in front, and sends no event when it returns.
    if (visibleRegion().isEmpty()) return invalidate();
    reloaded_ = LiveEnsemble::now();
    if (lab_) return display(lab_->progress().history(reloaded_, range(), kShortestSpan));
    if (!health_ || health_->report()->time.ms == 0)
        return display(source_ ? source_(range()) : zk::health::MetricHistory());
    const zk::WallTime to = health_->report()->time;
    health_->archive().history({to.ms - range().count() * 1000}, to, kPolledPoints, this,
                               [this, requested = health_](zk::health::MetricHistory history) {
                                   if (health_ && health_ == requested) display(std::move(history));
                               });
}

void ZxidChart::display(zk::health::MetricHistory history) {
    const bool idle = !source_ && zk::health::isIdle(history) && !(lab_ && lab_->load().isRunning());
    idle_->setText(lab_ ? tr("Nothing is being written.") : tr("The last poll found no new writes."));
    idle_->setVisible(idle);
    load_->setVisible(idle && lab_);
    auto keys = zk::health::chartKeys(history, health_ ? health_->report()->members
                                                       : std::vector<zk::health::Member>());
    plot_->display(std::make_shared<const zk::health::MetricHistory>(std::move(history)), std::move(keys),
                   zk::health::Metric(metrics_->checkedId()));
}

} // namespace viv
