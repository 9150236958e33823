#include "ui/common/views/notice_bar.h"

#include "ui/bridge/session.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/plain_text.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace viv {

Notice::Notice(QString says, const Session* of, QObject* parent)
    : QObject(parent), sentence(std::move(says)), about(of) {}

NoticeBar::NoticeBar(QWidget* parent)
    : QFrame(parent), text_(new QLabel(this)), button_(new QPushButton(this)), close_(new QToolButton(this)) {
    markAsBanner(*this);
    setAccessibleName(tr("Notice"));
    QWidget* const sign = makeWarningIcon(20, this);
    text_->setWordWrap(true);
    text_->setMinimumWidth(200); // A long path must not widen the window.
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    close_->setIcon(icon(QStringLiteral("close")));
    close_->setAccessibleName(tr("Close the notice"));
    close_->setToolTip(tr("Close"));
    connect(close_, &QToolButton::clicked, this, [this] { drop(inSight()); });
    connect(button_, &QPushButton::clicked, this, [this] {
        Notice* const notice = inSight();
        if (notice == nullptr || !notice->action) return;
        const auto action = notice->action;
        drop(notice);
        action();
    });
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 6, 8, 6);
    row->setSpacing(12);
    row->addWidget(sign);
    row->addWidget(text_, 1);
    row->addWidget(button_);
    row->addWidget(close_);
    hide();
}

Notice* NoticeBar::say(const QString& sentence, const Session* about) {
    return offer(sentence, {}, {}, about);
}

Notice* NoticeBar::offer(const QString& sentence, const QString& button, std::function<void()> action,
                         const Session* about) {
    dismiss(about);
    auto* notice = new Notice(sentence, about, this);
    notice->button = button;
    notice->action = std::move(action);
    connect(notice, &Notice::over, this, [this, notice] { drop(notice); });
    if (about != nullptr) notice->until(about, &QObject::destroyed);
    if (about != nullptr) followObstacle(*notice);
    all_.push_back(notice);
    refresh();
    return notice;
}

static bool isUnavailable(const std::optional<Obstacle>& obstacle) {
    return obstacle && obstacle->kind == Obstacle::Kind::Unavailable;
}

// A refusal outlasts the outage, because the user may expect the command to run afterwards. Its description
// of the outage is then no longer true.
void NoticeBar::followObstacle(Notice& notice) {
    const std::optional<Obstacle> obstacle = notice.about->whyNot(Need::Write);
    if (!obstacle || !isUnavailable(obstacle)) return;

    connect(notice.about, &Session::availabilityChanged, &notice, [this, &notice, outage = obstacle->text()] {
        if (isUnavailable(notice.about->whyNot(Need::Write))) return;
        notice.sentence.replace(outage, tr("The connection was unavailable at that time."));
        refresh();
    });
}

void NoticeBar::dismiss(const Session* about) {
    const auto found = std::ranges::find(all_, about, &Notice::about);
    if (found != all_.end()) drop(*found);
}

void NoticeBar::drop(Notice* notice) {
    if (std::erase(all_, notice) == 0) return;
    notice->deleteLater(); // perhaps it is what calls
    refresh();
}

void NoticeBar::setFront(const Session* session) {
    front_ = session;
    refresh();
}

Notice* NoticeBar::inSight() const {
    const auto newest = std::find_if(all_.rbegin(), all_.rend(), [this](const Notice* each) {
        return each->about == nullptr || each->about == front_;
    });
    return newest == all_.rend() ? nullptr : *newest;
}

void NoticeBar::refresh() {
    const Notice* notice = inSight();
    if (notice == nullptr) {
        returnFocus();
        return hide();
    }

    constexpr int kLongWord = 80; // A shorter path can be copied without invisible break points.
    text_->setText(breakableText(notice->sentence, kLongWord));
    setAccessibleDescription(notice->sentence);
    button_->setText(notice->button);
    button_->setVisible(!notice->button.isEmpty());
    show();
}

void NoticeBar::takeFocus() {
    if (isHidden() || isAncestorOf(window()->focusWidget())) return;

    previousFocus_ = window()->focusWidget();
    close_->setFocus();
}

void NoticeBar::returnFocus() {
    const QPointer<QWidget> previous = std::exchange(previousFocus_, nullptr);
    if (previous && previous->isVisible() && isAncestorOf(window()->focusWidget())) previous->setFocus();
}

QString NoticeBar::sentence() const {
    return isHidden() ? QString() : accessibleDescription();
}

void NoticeBar::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape)
        drop(inSight());
    else
        QFrame::keyPressEvent(event);
}

} // namespace viv
