#include "ui/connections/views/obstacle_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"
#include "ui/connections/views/link_strip.h"
#include "ui/connections/views/lock_button.h"
#include "ui/connections/views/login.h"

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

    // A modal dialog blocks the window's own button for a rejected password.
    const bool needsPassword = session_->status().authProblem == zk::client::AuthProblem::WrongPassword &&
                               Login::of(*session_) != nullptr;
    const QString remedy = needsPassword ? viv::LinkStrip::tr("Enter pass&word\u2026") : obstacle->remedy;
    remedy_->setText(withoutItsKey(remedy)); // The dialog may use the same access key.
    remedy_->setVisible(!remedy.isEmpty());
    show();
}

} // namespace viv
