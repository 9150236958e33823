#include "ui/common/views/question.h"

#include "ui/common/views/banner.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace viv {

Question::Question(QWidget* parent)
    : QFrame(parent), text_(new QLabel(this)), yes_(new QPushButton(this)),
      no_(new QPushButton(tr("Not now"), this)) {
    setObjectName(QStringLiteral("question"));
    announceAsBanner(*this);
    text_->setObjectName(QStringLiteral("questionText"));
    text_->setWordWrap(true);
    yes_->setObjectName(QStringLiteral("questionYes"));
    no_->setObjectName(QStringLiteral("questionNo"));

    connect(no_, &QPushButton::clicked, this, &Question::end);
    connect(yes_, &QPushButton::clicked, this, [this] {
        end();
        if (const auto act = std::exchange(onYes_, nullptr)) act();
    });

    auto* answers = new QHBoxLayout;
    answers->setSpacing(8);
    answers->addWidget(yes_);
    answers->addWidget(no_);
    answers->addStretch(1);

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 4, 12, 12);
    column->setSpacing(8);
    column->addWidget(text_);
    column->addLayout(answers);
    hide();
}

void Question::ask(const QString& sentence, const QString& yes, std::function<void()> onYes, Focus focus) {
    text_->setText(sentence);
    setAccessibleName(sentence);
    yes_->setText(yes);
    onYes_ = std::move(onYes);
    if (focus == Focus::Takes) Q_EMIT focusRequested();
    show();
    makeRoom();
    if (focus == Focus::Takes) yes_->setFocus();
}

// Reserves the height of the wrapped text. Otherwise a small window would clip its last line.
void Question::makeRoom() {
    const int width = layout()->contentsRect().width();
    text_->setMinimumHeight(width > 0 ? std::max(0, text_->heightForWidth(width)) : 0); // 0 before layout
}

void Question::resizeEvent(QResizeEvent*) {
    makeRoom();
}

void Question::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape)
        end();
    else
        QFrame::keyPressEvent(event);
}

} // namespace viv
