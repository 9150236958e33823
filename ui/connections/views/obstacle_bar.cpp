#include "ui/connections/views/obstacle_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"
#include "ui/connections/views/lock_button.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace viv {

ObstacleBar::ObstacleBar(QWidget* parent)
    : QFrame(parent), text_(new QLabel(this)), unlock_(new LockButton(this)) {
    markAsBanner(*this);
    text_->setObjectName(QStringLiteral("obstacle"));
    text_->setTextFormat(Qt::PlainText);
    text_->setWordWrap(true);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 6, 8, 6);
    row->addWidget(text_, 1);
    row->addWidget(unlock_);
    remedy_ = appendButton(*row, {}, "obstacleRemedy");
    remedy_->setAutoDefault(false);
    connect(remedy_, &QPushButton::clicked, this, [this] {
        if (session_) Q_EMIT session_->remedyAsked();
    });
    hide();
}

void ObstacleBar::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    if (session != nullptr) connect(session, &Session::availabilityChanged, this, &ObstacleBar::refresh);
    refresh();
}

void ObstacleBar::refresh() {
    const std::optional<Obstacle> obstacle = session_ ? session_->whyNot(Need::Write) : std::nullopt;
    if (!obstacle) return hide();

    text_->setText(session_->describe(obstacle->text()));
    setAccessibleName(text_->text());
    unlock_->setSession(obstacle->kind == Obstacle::Kind::Locked ? session_.data() : nullptr);
    remedy_->setText(withoutItsKey(obstacle->remedy)); // The dialog may use the same access key.
    remedy_->setVisible(!obstacle->remedy.isEmpty());
    show();
}

} // namespace viv
