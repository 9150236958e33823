// The buttons and commands of the ZxidChart, and its presentation on the full screen.
#include "ui/chart/views/zxid_chart.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/chart/views/history_plot.h"

#include <QButtonGroup>
#include <QComboBox>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QToolButton>

#include <algorithm>

namespace viv {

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
        ranges_->addItem(seconds < 60    ? tr("Last %n seconds", nullptr, seconds)
                         : seconds == 60 ? tr("Last minute")
                                         : tr("Last %n minutes", nullptr, seconds / 60),
                         seconds);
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
    const bool isLow = hasTools && height() < kRowsForTools * row;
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
    const int width = std::max(qRound(kCornerRows * row * factor), corner_->minimumSizeHint().width());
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
    pace_.start();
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
