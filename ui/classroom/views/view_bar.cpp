#include "ui/classroom/views/view_bar.h"

#include "ui/classroom/views/replay_banner.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/slides/views/diagram_view.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>

namespace viv {

ViewBar::ViewBar(DiagramView& view, QWidget* parent)
    : QWidget(parent), view_(view), views_(new QButtonGroup(this)), title_(new ElidedLabel(this)),
      status_(new ElidedLabel(this)), playback_(new ElidedLabel(this)), banner_(new ReplayBanner(this)),
      chart_(new QToolButton(this)), messages_(new QToolButton(this)) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(20, 4, 12, 2);
    row->setSpacing(2);

    title_->setObjectName(QStringLiteral("lesson")); // Marks the label's text as lesson content.
    title_->setTextFormat(Qt::PlainText);
    title_->setFont(inBold(scaled(font(), 1.6)));
    makeQuiet(*status_);
    makeQuiet(*playback_);
    row->addWidget(title_);
    row->addWidget(status_, 1);
    row->addWidget(banner_, 1);
    row->addSpacing(8);
    row->addWidget(playback_);
    row->addSpacing(8);

    const auto add = [&](View which, const char* name, const QString& text, const QString& tip) {
        auto* button = new QToolButton(this);
        button->setObjectName(QString::fromLatin1(name));
        button->setText(text);
        button->setToolTip(tip);
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        views_->addButton(button, int(which));
        row->addWidget(button);
    };

    chart_->setObjectName(QStringLiteral("showChart"));
    chart_->setText(tr("Chart"));
    chart_->setToolTip(tr("Show each server's zxid and state over time"));
    chart_->setCheckable(true);
    chart_->setFocusPolicy(Qt::TabFocus);
    views_->addButton(chart_);
    row->addWidget(chart_);
    CommandSet{*this, MenuSection::ViewPages, CommandContext::Visible}.add(
        "classroom.chart", tr("Show or hide the zxid chart"), nullptr, {},
        [this] { view_.showChart(!view_.showsChart()); }, [this] { return view_.offersChart(); });

    add(View::Votes, "view-votes", tr("Votes"), tr("Show each server's vote"));
    add(View::Logs, "view-logs", tr("Logs"), tr("Show each server's transaction log"));
    add(View::Timeline, "view-timeline", tr("Timeline"), tr("Show the latest messages in order"));
    add(View::Clients, "view-clients", tr("Clients"), tr("Show the clients and znodes of a lesson"));

    messages_->setObjectName(QStringLiteral("messages"));
    messages_->setText(tr("Timeline"));
    messages_->setToolTip(tr("Show or hide all messages, to inspect them and to move through time"));
    messages_->setIcon(icon(QStringLiteral("collapse")));
    messages_->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    messages_->setCheckable(true);
    messages_->setFocusPolicy(Qt::TabFocus);

    row->addSpacing(8);
    row->addWidget(messages_);
    setTabOrder(views_->button(int(View::Clients)), messages_);

    connect(views_, &QButtonGroup::idClicked, this, [this](int id) {
        if (id == views_->id(chart_))
            view_.showChart(true);
        else
            view_.setView(View(id));
    });
    connect(messages_, &QToolButton::toggled, this, &ViewBar::refresh); // A comparison also opens it.
    connect(&view, &DiagramView::viewChanged, this, &ViewBar::refresh);
    connect(&view, &DiagramView::statusChanged, this, &ViewBar::refresh);
    connect(banner_, &ReplayBanner::presentRequested, this, [this] {
        view_.setFocus(); // The banner is about to disappear.
        if (view_.ensemble() != nullptr) view_.ensemble()->playback().follow();
    });

    refresh();
}

QSize ViewBar::sizeHint() const {
    const QMargins margins = layout()->contentsMargins();
    return QWidget::sizeHint().expandedTo(
        {0, banner_->sizeHint().height() + margins.top() + margins.bottom()});
}

void ViewBar::setLessonTitle(const QString& title) {
    title_->setText(title);
    refresh();
}

void ViewBar::refresh() {
    constexpr int kTipWidth = 380;
    const bool teaches = view_.followsLesson();
    title_->setVisible(teaches);
    status_->setAlignment((teaches ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);

    // A lesson has these two views on its slide if it uses them. Everything else has the interactive
    // timeline.
    for (const View each : {View::Timeline, View::Clients}) {
        const bool isUsed =
            teaches && (view_.view() == each || std::ranges::count(view_.lesson()->lesson().steps, each,
                                                                   &zk::lesson::Step::view) > 0);
        views_->button(int(each))->setVisible(isUsed);
    }
    messages_->setVisible(!teaches || messages_->isChecked());

    // The replay of a write has no votes, and always shows the logs.
    const ReplayStep* const step =
        view_.ensemble() != nullptr ? view_.ensemble()->playback().replayStep() : nullptr;
    const bool showsWrite = step != nullptr && step->write != zk::kNever && view_.view() != View::Timeline;
    views_->button(int(View::Votes))->setEnabled(!showsWrite);
    chart_->setEnabled(view_.offersChart());
    (view_.showsChart() ? chart_ : views_->button(int(showsWrite ? View::Logs : view_.view())))
        ->setChecked(true);

    const auto set = [](QLabel& label, const QString& text, const QString& explanation) {
        if (text == label.text()) return;
        label.setText(text);
        label.setToolTip(
            wrappedText(text + QLatin1Char('\n') + explanation, QToolTip::font(), kTipWidth).trimmed());
    };

    const ClassroomEnsemble* const ensemble = view_.ensemble();
    const bool isPolled = ensemble != nullptr && ensemble->isPolled();
    const QString& replay = view_.status().replay;
    banner_->setText(replay);
    banner_->setVisible(!replay.isEmpty());
    status_->setVisible(replay.isEmpty());
    playback_->setVisible(replay.isEmpty());

    set(*status_, view_.status().ensemble, view_.status().explanation);
    set(*playback_, view_.status().playback,
        ClassroomTooltips::of(isPolled ? ClassroomTooltips::InDiagram::Inferred
                                       : ClassroomTooltips::InDiagram::Time));
}

} // namespace viv
