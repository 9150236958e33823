#include "ui/common/views/quiet_message.h"

#include "ui/common/views/cut_label.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace viv {

static constexpr int kFromTheEdge = 16;

QuietMessage::QuietMessage(QWidget& place, Placement placement)
    : QFrame(&place), placement_(placement), text_(new CutLabel(this)),
      undo_(new QPushButton(tr("&Undo"), this)) {
    setObjectName(QStringLiteral("quietMessage"));
    setAccessibleName(tr("Last completed operation"));
    setAutoFillBackground(true);
    undo_->setObjectName(QStringLiteral("undoThis"));
    undo_->setFlat(true);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(placement == Placement::Overlay ? QMargins(12, 4, 8, 4) : QMargins(8, 1, 1, 1));
    row->setSpacing(12);
    row->addWidget(text_, 1);
    row->addWidget(undo_);
    away_.setSingleShot(true);
    away_.setInterval(kShownMs);
    connect(&away_, &QTimer::timeout, this, [this] {
        if (underMouse() || undo_->hasFocus())
            away_.start();
        else
            hide();
    });
    connect(undo_, &QPushButton::clicked, this, [this] {
        hide();
        if (back_) back_();
    });
    place.installEventFilter(this);
    hide();
}

void QuietMessage::tell(const QString& sentence, std::function<void()> undo) {
    back_ = std::move(undo);
    text_->setText(sentence);
    setAccessibleDescription(sentence);
    undo_->setVisible(back_ != nullptr);
    text_->setContentsMargins(0, 0, back_ ? 0 : 6, 0);
    show();
    raise();
    settle();
    away_.start();
}

QString QuietMessage::sentence() const {
    return isHidden() ? QString() : text_->text();
}

void QuietMessage::settle() {
    if (placement_ != Placement::Overlay) return;
    const QSize room = parentWidget()->size();
    const QSize wanted = sizeHint().boundedTo({std::max(0, room.width() - 2 * kFromTheEdge), room.height()});
    setGeometry((room.width() - wanted.width()) / 2, room.height() - wanted.height() - kFromTheEdge,
                wanted.width(), wanted.height());
}

bool QuietMessage::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && !isHidden()) settle();
    return QFrame::eventFilter(watched, event);
}

void QuietMessage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape)
        hide();
    else
        QFrame::keyPressEvent(event);
}

} // namespace viv
