#include "ui/common/views/success_message.h"

#include "ui/common/views/banner.h"
#include "ui/common/views/elided_label.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace viv {

static constexpr int kMessageEdgeMargin = 16;

SuccessMessage::SuccessMessage(QWidget& place, Placement placement)
    : QFrame(&place), placement_(placement), text_(new ElidedLabel(this)),
      undo_(new QPushButton(tr("Undo"), this)) {
    setObjectName(QStringLiteral("quietMessage"));
    announceAsBanner(*this);
    setAccessibleName(tr("Last completed operation"));
    setAutoFillBackground(true);
    undo_->setObjectName(QStringLiteral("undoThis"));
    undo_->setFlat(true);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(placement == Placement::Overlay ? QMargins(12, 4, 8, 4) : QMargins(8, 1, 1, 1));
    row->setSpacing(12);
    row->addWidget(text_, 1);
    row->addWidget(undo_);

    hideTimer_.setSingleShot(true);
    hideTimer_.setInterval(kShownMs);
    connect(&hideTimer_, &QTimer::timeout, this, [this] {
        if (underMouse() || undo_->hasFocus())
            hideTimer_.start();
        else
            hide();
    });

    connect(undo_, &QPushButton::clicked, this, [this] {
        hide();
        if (onUndo_) onUndo_();
    });

    place.installEventFilter(this);
    hide();
}

void SuccessMessage::showMessage(const QString& sentence, std::function<void()> undo) {
    onUndo_ = std::move(undo);
    text_->setText(sentence);
    setAccessibleDescription(sentence);
    undo_->setVisible(onUndo_ != nullptr);
    text_->setContentsMargins(0, 0, onUndo_ ? 0 : 6, 0);
    show();
    raise();
    updatePosition();
    hideTimer_.start();
}

QString SuccessMessage::sentence() const {
    return isHidden() ? QString() : text_->text();
}

void SuccessMessage::updatePosition() {
    if (placement_ != Placement::Overlay) return;
    const QSize room = parentWidget()->size();
    const QSize wanted =
        sizeHint().boundedTo({std::max(0, room.width() - 2 * kMessageEdgeMargin), room.height()});
    setGeometry((room.width() - wanted.width()) / 2, room.height() - wanted.height() - kMessageEdgeMargin,
                wanted.width(), wanted.height());
}

bool SuccessMessage::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && !isHidden()) updatePosition();
    return QFrame::eventFilter(watched, event);
}

void SuccessMessage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape)
        hide();
    else
        QFrame::keyPressEvent(event);
}

} // namespace viv
