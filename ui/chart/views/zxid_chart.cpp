#include "ui/chart/views/zxid_chart.h"

#include "ui/chart/views/history_plot.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QToolButton>

#include <algorithm>

namespace viv {

using zk::health::MetricHistory;

// The delays before the chart reloads. A live slide is on screen for a whole class, so it reloads less often.
constexpr std::chrono::milliseconds kChartDelay(150), kSlideChartDelay(1200);

ZxidChart::ZxidChart(QWidget* parent)
    : QWidget(parent), tools_(new QWidget(this)), canvas_(new QWidget(this)), corner_(new QWidget(canvas_)),
      plot_(new HistoryPlot(canvas_)), metrics_(new QButtonGroup(this)), ranges_(new QComboBox(tools_)),
      idle_(new QLabel(corner_)), load_(new QPushButton(tr("Generate load"), corner_)),
      pause_(makeIconButton(QStringLiteral("pause"), tr("Pause the chart"), tools_)),
      menu_(makeIconButton(QStringLiteral("more"), tr("Chart commands"), corner_)),
      leave_(makeIconButton(QStringLiteral("close"), tr("Leave presentation mode (Esc)"), corner_)) {
    for (QWidget* panel : {static_cast<QWidget*>(this), canvas_}) {
        panel->setObjectName(QStringLiteral("panel"));
        panel->setAttribute(Qt::WA_StyledBackground);
    }
    canvas_->setWindowTitle(tr("Zxid progress"));
    canvas_->setAttribute(Qt::WA_QuitOnClose, false);
    plot_->setAccessibleName(tr("Zxid progress"));
    plot_->setNavigable(true);
    makeTools();
    addCommands();
    makeCorner();
    auto* layers = new QGridLayout(canvas_);
    layers->setContentsMargins(0, 0, 0, 0);
    layers->addWidget(plot_, 0, 0);
    layers->addWidget(corner_, 0, 0, Qt::AlignRight | Qt::AlignBottom);
    corner_->raise();
    auto* column = makeInnerColumn(this, 4);
    column->setContentsMargins(4, 6, 4, 2);
    column->addWidget(tools_);
    column->addWidget(canvas_, 1);
    canvas_->installEventFilter(this);
    plot_->installEventFilter(this);

    connect(plot_, &HistoryPlot::selectionRequested, plot_, &HistoryPlot::select);
    connect(plot_, &HistoryPlot::electionActivated, this, [this](zk::Instant during) {
        setPresented(false);
        Q_EMIT electionActivated(during);
    });
    connect(plot_, &HistoryPlot::pauseRequested, this, [this] { setPaused(!range_.pausedAt()); });
    connect(plot_, &HistoryPlot::zoomRequested, this, &ZxidChart::zoom);
    connect(plot_, &HistoryPlot::scrollRequested, this, [this](double share) {
        if (share < 0) setPaused(true);
        range_.scroll(share);
        reload();
    });
    pace_.setSingleShot(true);
    connect(&pace_, &QTimer::timeout, this, [this] {
        if (plot_->isBeingAimedAt()) return pace_.start(kChartDelay);
        reload();
    });
}

void ZxidChart::follow(OpenLab* lab, EnsembleHealth* health) {
    if (lab != nullptr) health = nullptr;
    const bool isOther = lab != lab_ || health != health_;
    if (lab_) lab_->disconnect(this);
    if (health_) health_->disconnect(this);
    lab_ = lab;
    health_ = health;
    if (lab_) connect(lab_, &OpenLab::sampled, this, &ZxidChart::onSampled);
    if (lab_) connect(lab_, &OpenLab::changed, this, &ZxidChart::invalidate);
    if (health_) connect(health_, &EnsembleHealth::updated, this, &ZxidChart::invalidate);
    if (isOther) setPaused(false);
    reload();
}

void ZxidChart::setSource(std::function<MetricHistory(std::chrono::seconds)> source) {
    source_ = std::move(source);
    setPaused(false);
    reload();
}

void ZxidChart::setElectionsActivatable(bool activatable) {
    plot_->setElectionsActivatable(activatable);
}

void ZxidChart::makeCompact() {
    isCompact_ = true;
    plot_->setCompact(true);
    fitControls();
}

void ZxidChart::setPaused(bool paused) {
    pause_->setChecked(paused);
    if (paused == range_.pausedAt().has_value()) return;
    reload(); // The pause begins at the end of what this shows.
    range_.setPaused(paused);
    pausedLab_.reset();
    pausedSource_.clear();
    if (paused && lab_) pausedLab_ = lab_->progress();
    if (paused && source_)
        for (const int seconds : ChartRange::kLengths)
            if (seconds >= range_.length().count())
                pausedSource_.push_back(source_(std::chrono::seconds(seconds)));
    reload();
}

void ZxidChart::zoom(bool in, double anchor) {
    range_.zoom(in, anchor);
    const QSignalBlocker blocker(ranges_);
    ranges_->setCurrentIndex(ranges_->findData(int(range_.length().count())));
    reload();
}

void ZxidChart::invalidate() {
    if (plot_->isVisible() && !range_.pausedAt() && !pace_.isActive())
        pace_.start(isCompact_ && lab_ ? kSlideChartDelay : kChartDelay);
}

// The chart of an idle lab only scrolls, and is constant once the last change has left the time range.
void ZxidChart::onSampled() {
    const zk::Duration idleWhenDrawn = reloaded_ - lab_->progress().lastChange();
    const zk::Duration interval = std::min<zk::Duration>(range_.length(), std::chrono::minutes(1)) / 60;
    const bool scrolls = (idleWhenDrawn < range_.length() * 1.1 || lab_->progress().hasOutage()) &&
                         LiveEnsemble::now() - reloaded_ > interval;
    if (scrolls || idleWhenDrawn < std::chrono::seconds(1)) invalidate();
}

void ZxidChart::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    fitControls();
    pace_.start(kChartDelay);
}

void ZxidChart::reload() {
    constexpr std::size_t kPolledPoints = 180;
    constexpr std::chrono::seconds kShortestSpan(20);
    if (!plot_->isVisible() || plot_->window()->isMinimized()) return;
    // Qt moves a panel out of the window while another tab is in front, and sends no event when it returns.
    if (plot_->viewport()->visibleRegion().isEmpty()) return pace_.start(kChartDelay);

    reloaded_ = LiveEnsemble::now();
    const bool paused = range_.pausedAt().has_value();
    const std::chrono::seconds span((range_.to().ms - range_.from().ms) / 1000);
    if (pausedLab_ && span.count() > 0)
        return display(
            pausedLab_->history(zk::Instant(std::chrono::milliseconds(range_.to().ms)), span, span));
    if (!pausedSource_.empty()) {
        const auto covers = [this](const MetricHistory& each) { return each.from.ms <= range_.from().ms; };
        const auto finest = std::find_if(pausedSource_.begin(), pausedSource_.end() - 1, covers);
        return display(zk::health::cropped(*finest, range_.from(), range_.to()));
    }

    if (lab_) return display(lab_->progress().history(reloaded_, range_.length(), kShortestSpan));
    if (!health_ || health_->report()->time.ms == 0)
        return display(source_ ? source_(range_.length()) : MetricHistory());

    const zk::WallTime to = paused ? range_.to() : health_->report()->time;
    health_->archive().history({to.ms - range_.length().count() * 1000}, to, kPolledPoints, this,
                               [this, requested = health_](MetricHistory history) {
                                   if (health_ && health_ == requested) display(std::move(history));
                               });
}

std::vector<zk::health::ChartKey> chartKeysOf(const MetricHistory& history,
                                              const std::vector<zk::health::Member>& members) {
    auto keys = zk::health::chartKeys(history, members);
    zk::Sid style = 0;
    for (std::size_t index = 0; index < keys.size(); ++index) {
        const zk::health::MemberHistory& member = history.members[index];
        if (member.id || member.address.port != 0) continue;
        ++style;
        while (std::ranges::any_of(history.members, [style](const auto& each) { return each.id == style; }))
            ++style;
        keys[index] = {style, member.address.host, member.address.host};
    }
    return keys;
}

zk::health::Metric ZxidChart::selectedMetric() const {
    return zk::health::Metric(metrics_->checkedId());
}

void ZxidChart::display(MetricHistory history) {
    const bool idle = !source_ && !isCompact_ && !range_.pausedAt() && zk::health::isIdle(history) &&
                      !(lab_ && lab_->load().isRunning());
    idle_->setText(tr("The last poll found no new writes."));
    idle_->setVisible(idle);
    load_->setVisible(idle && lab_);
    fitControls();

    range_.setShown(history.recorded ? history.from
                                     : zk::WallTime{history.to.ms - range_.length().count() * 1000},
                    history.to);

    auto keys =
        chartKeysOf(history, health_ ? health_->report()->members : std::vector<zk::health::Member>());
    plot_->setPausedAt(range_.pausedAt());
    plot_->display(std::make_shared<const MetricHistory>(std::move(history)), std::move(keys),
                   selectedMetric());
}

// --- Buttons, commands and full-screen presentation ---

void ZxidChart::makeTools() {
    using zk::health::Metric;
    tools_->setObjectName(QStringLiteral("panelTools")); // A Dock moves this widget into its title bar.
    auto* row = makeInnerRow(tools_, 4);
    row->addStretch(1);

    const CommandSet commands{*this, MenuSection::LabTools, CommandContext::Visible, tr("Zxid chart")};
    const auto addMetric = [&](Metric shown, const QString& id, const QString& text) {
        auto* button = new QToolButton(tools_);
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
    connect(metrics_, &QButtonGroup::idClicked, this, &ZxidChart::reload);
    addRanges();

    pause_->setObjectName(QStringLiteral("pauseChart"));
    pause_->setCheckable(true);
    connect(pause_, &QToolButton::clicked, this, &ZxidChart::setPaused);

    auto* present = makeIconButton(QStringLiteral("present"), tr("Present the chart"), tools_);
    present->setObjectName(QStringLiteral("presentChart"));
    connect(present, &QToolButton::clicked, this, [this] { setPresented(true); });

    QWidget* previous = metrics_->buttons().back();
    for (QWidget* control : std::initializer_list<QWidget*>{ranges_, pause_, present}) {
        row->addWidget(control);
        setTabOrder(std::exchange(previous, control), control);
    }
}

void ZxidChart::addRanges() {
    const CommandSet commands{*this, MenuSection::LabTools, CommandContext::Visible, tr("Zxid chart")};
    for (const int seconds : ChartRange::kLengths) {
        const int index = ranges_->count();
        if (seconds < 60)
            ranges_->addItem(tr("Last %n seconds", nullptr, seconds), seconds);
        else if (seconds == 60)
            ranges_->addItem(tr("Last minute"), seconds);
        else
            ranges_->addItem(tr("Last %n minutes", nullptr, seconds / 60), seconds);
        if (seconds == range_.length().count()) ranges_->setCurrentIndex(index);

        if (seconds < 60) continue; // The zoom commands reach these.
        commands.addChoice(
            QStringLiteral("chart.last%1Seconds").arg(seconds), ranges_->itemText(index),
            [this, index] { ranges_->setCurrentIndex(index); },
            [this, index] { return ranges_->currentIndex() == index; });
    }

    ranges_->setObjectName(QStringLiteral("chartRange"));
    ranges_->setMinimumWidth(zoomed(80)); // Otherwise its longest entry keeps a detached panel wide.
    ranges_->setAccessibleName(tr("Time range of the chart"));
    connect(ranges_, &QComboBox::currentIndexChanged, this, [this] {
        range_.setLength(std::chrono::seconds(ranges_->currentData().toInt()));
        reload();
    });
}

void ZxidChart::addCommands() {
    const CommandSet commands{*this, MenuSection::LabTools, CommandContext::Visible, tr("Zxid chart")};
    commands.add("chart.zoomIn", tr("Show a shorter time range"), nullptr, {}, [this] { zoom(true, 1); });
    commands.add("chart.zoomOut", tr("Show a longer time range"), nullptr, {}, [this] { zoom(false, 1); });
    commands.addChoice(
        "chart.pause", tr("Pause the chart"), [this] { setPaused(!range_.pausedAt()); },
        [this] { return range_.pausedAt().has_value(); });
    commands.addChoice(
        "chart.present", tr("Present the chart"), [this] { setPresented(!canvas_->isWindow()); },
        [this] { return canvas_->isWindow(); });
}

// The corner is in the plot's right margin, below the labels of the latest zxids.
void ZxidChart::makeCorner() {
    idle_->setWordWrap(true);
    idle_->setAlignment(Qt::AlignRight);
    makeQuiet(*idle_);

    load_->setObjectName(QStringLiteral("chartLoad"));
    makeLink(*load_);
    connect(load_, &QPushButton::clicked, this, [this] {
        if (lab_) lab_->load().setRunning(true);
    });

    auto* commands = new QMenu(this);
    commands->addActions(actions());
    refreshOnShow(*commands);
    menu_->setObjectName(QStringLiteral("chartMenu"));
    menu_->setPopupMode(QToolButton::InstantPopup);
    menu_->setMenu(commands);
    connect(leave_, &QToolButton::clicked, this, [this] { setPresented(false); });

    auto* column = makeInnerColumn(corner_, 0);
    column->setContentsMargins(8, 0, 2, 2);
    column->addWidget(idle_);

    auto* row = new QHBoxLayout;
    column->addLayout(row);
    row->addStretch(1);
    for (QWidget* button : std::initializer_list<QWidget*>{load_, menu_, leave_}) {
        row->addWidget(button);
        button->hide();
    }
    idle_->hide();
}

// Each widget gets its own font, because widgets with a style sheet do not inherit fonts.
void ZxidChart::fitControls() {
    constexpr int kRowsForTools = 14, kRowsOnScreen = 26, kCornerRows = 9;
    constexpr double kSmallestEnlargement = 1.5;
    const bool presented = canvas_->isWindow(), hasTools = tools_->parentWidget() == this;
    const int row = fontMetrics().height();
    const double factor =
        presented ? std::max(kSmallestEnlargement, double(canvas_->height()) / kRowsOnScreen / row) : 1;

    const bool isLow = isCompact_ || (hasTools && height() < kRowsForTools * row);
    if (isVisible()) tools_->setHidden(isLow);
    menu_->setVisible(isLow || presented);
    leave_->setVisible(presented);

    if (const QFont wanted = scaled(font(), factor);
        plot_->font() != wanted || !corner_->testAttribute(Qt::WA_SetFont)) {
        plot_->setFont(wanted);
        for (QWidget* widget : std::initializer_list<QWidget*>{corner_, idle_, load_})
            widget->setFont(scaled(wanted, 0.85));
    }

    corner_->layout()->invalidate();
    const int width =
        std::max(isCompact_ ? 0 : qRound(kCornerRows * row * factor), corner_->minimumSizeHint().width());
    const QSize size(width, std::max(corner_->heightForWidth(width), corner_->minimumSizeHint().height()));
    corner_->setFixedSize(size);
    plot_->reserveCorner(size);
}

void ZxidChart::setPresented(bool presented) {
    constexpr int kScreenMargin = 24;
    if (presented == canvas_->isWindow()) return;

    const int margin = presented ? kScreenMargin : 0;
    canvas_->layout()->setContentsMargins(margin, margin, margin, margin);
    if (!presented) canvas_->setWindowState(Qt::WindowNoState);
    canvas_->setWindowFlag(Qt::Window, presented);
    if (presented) {
        canvas_->setGeometry(screen()->geometry());
        canvas_->showFullScreen();
    } else {
        canvas_->show();
        layout()->invalidate();
    }

    canvas_->activateWindow();
    plot_->setFocus();
    fitControls();
    pace_.start(kChartDelay);
}

void ZxidChart::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitControls();
}

void ZxidChart::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange && corner_->layout() != nullptr) fitControls();
}

bool ZxidChart::eventFilter(QObject* watched, QEvent* event) {
    if (!canvas_->isWindow()) return false;
    const QEvent::Type type = event->type();
    if (watched == canvas_ && type == QEvent::Resize) fitControls();
    const bool isEscape = (type == QEvent::KeyPress || type == QEvent::ShortcutOverride) &&
                          static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape;
    if (!isEscape && type != QEvent::Close) return false;
    // Accepting the key overrides any shortcut. Ignoring the close event keeps the plot from being hidden.
    event->setAccepted(isEscape);
    if (type != QEvent::ShortcutOverride) QTimer::singleShot(0, this, [this] { setPresented(false); });
    return true;
}

} // namespace viv
