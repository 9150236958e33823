#include "ui/classroom/views/replay_banner.h"

#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>

namespace viv {

ReplayBanner::ReplayBanner(QWidget* parent) : QWidget(parent), text_(new ElidedLabel(this)) {
    announceAsBanner(*this);
    text_->setObjectName(QStringLiteral("replayText"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 1, 2, 1);
    row->addWidget(text_, 1);
    QPushButton* const back = appendButton(*row, tr("Back to live"), "backToLive");
    makePrimary(*back);
    back->setFocusPolicy(Qt::TabFocus);
    connect(back, &QPushButton::clicked, this, &ReplayBanner::presentRequested);
    CommandSet{*this, MenuSection::ViewPages, CommandContext::Visible, tr("Classroom")}.addButton(
        *back, "classroom.live", back->text());
}

void ReplayBanner::setText(const QString& text) {
    text_->setText(text);
}

void ReplayBanner::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(mixed(theme.ground, theme.looking, 0.16));
    painter.drawRoundedRect(rect(), 6, 6);
}

} // namespace viv
