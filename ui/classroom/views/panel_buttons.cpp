#include "ui/classroom/views/panel_buttons.h"

#include "ui/common/views/style.h"
#include "ui/slides/views/diagram_view.h"

#include <QButtonGroup>
#include <QHBoxLayout>
#include <QToolButton>

#include <algorithm>

namespace viv {

PanelButtons::PanelButtons(DiagramView& view, QWidget* parent)
    : QWidget(parent), view_(view), views_(new QButtonGroup(this)) {
    setObjectName(QStringLiteral("panelButtons"));
    auto* row = makeInnerRow(this, 4);
    const auto add = [&](int id, const char* name, const QString& text, const QString& tip) {
        auto* button = new QToolButton(this);
        button->setObjectName(QString::fromLatin1(name));
        button->setText(text);
        button->setToolTip(tip);
        button->setCheckable(true);
        button->setFocusPolicy(Qt::TabFocus);
        views_->addButton(button, id);
        row->addWidget(button);
        return button;
    };

    chart_ = add(-1, "showChart", tr("Chart"), tr("Show each server's zxid and state over time"));
    add(int(View::Votes), "view-votes", tr("Votes"), tr("Show each server's vote"));
    add(int(View::Logs), "view-logs", tr("Logs"), tr("Show each server's transaction log"));
    add(int(View::Timeline), "view-timeline", tr("Timeline"), tr("Show the latest messages in order"));
    add(int(View::Clients), "view-clients", tr("Clients"), tr("Show the clients and znodes of a lesson"));
    add(int(View::Overview), "view-overview", tr("Overview"),
        tr("Show the clients, the servers and their values"));

    connect(views_, &QButtonGroup::idClicked, this, [this](int id) {
        if (id == views_->id(chart_))
            view_.showChart(true);
        else
            view_.setView(View(id));
    });
    connect(&view, &DiagramView::viewChanged, this, &PanelButtons::refresh);
    connect(&view, &DiagramView::statusChanged, this, &PanelButtons::refresh);
    refresh();
}

void PanelButtons::refresh() {
    // These have a button only while they are on the slide, or if the lesson uses them.
    for (const View each : {View::Timeline, View::Clients, View::Overview}) {
        const bool isInLesson =
            view_.lesson() != nullptr && view_.offers(each) &&
            std::ranges::count(view_.lesson()->lesson().steps, each, &zk::lesson::Step::view) > 0;
        const bool isOffered = each == View::Overview && view_.offers(each);
        views_->button(int(each))->setVisible(isInLesson || isOffered || view_.view() == each);
    }

    // The replay of a write has no votes, and always shows the logs.
    const ReplayStep* const step =
        view_.ensemble() != nullptr ? view_.ensemble()->playback().replayStep() : nullptr;
    const bool showsWrite = step != nullptr && step->write != zk::kNever && view_.view() < View::Timeline;
    views_->button(int(View::Votes))->setEnabled(!showsWrite);
    chart_->setEnabled(view_.offersChart());
    (view_.showsChart() ? chart_ : views_->button(int(showsWrite ? View::Logs : view_.view())))
        ->setChecked(true);
}

} // namespace viv
