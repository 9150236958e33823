#include "ui/classroom/views/view_bar.h"

#include "ui/classroom/views/panel_buttons.h"
#include "ui/classroom/views/replay_banner.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/slides/views/diagram_view.h"

#include <QHBoxLayout>
#include <QToolTip>

namespace viv {

ViewBar::ViewBar(DiagramView& view, QWidget* parent)
    : QWidget(parent), view_(view), title_(new ElidedLabel(this)), status_(new ElidedLabel(this)),
      playback_(new ElidedLabel(this)), banner_(new ReplayBanner(this)),
      panels_(new PanelButtons(view, this)) {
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
    row->addWidget(panels_);

    CommandSet{*this, MenuSection::ViewPages, CommandContext::Visible}.add(
        "classroom.chart", tr("Show or hide the zxid chart"), nullptr, {},
        [this] { view_.showChart(!view_.showsChart()); }, [this] { return view_.offersChart(); });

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

void ViewBar::setShowsAllControls(bool shows) {
    showsAllControls_ = shows;
    refresh();
}

void ViewBar::refresh() {
    constexpr int kTipWidth = 380;
    const bool teaches = view_.lesson() != nullptr;
    title_->setVisible(teaches);
    status_->setAlignment((teaches ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter);
    panels_->refresh();
    const bool isPlain =
        teaches && view_.lesson()->shown().isSentence() && view_.view() == view_.lesson()->shown().view;
    panels_->setVisible(showsAllControls_ || !isPlain);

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
