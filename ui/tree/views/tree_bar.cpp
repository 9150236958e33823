#include "ui/tree/views/tree_bar.h"

#include "ui/common/views/banner.h"
#include "ui/common/views/moving_bar.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

TreeBar::TreeBar(QWidget* parent)
    : QFrame(parent), text_(new QLabel(this)), moving_(new MovingBar(this)), yes_(new QPushButton(this)),
      no_(new QPushButton(this)) {
    markAsBanner(*this, BannerText::Counting);
    setAccessibleName(tr("Subtree status"));
    text_->setWordWrap(true);
    moving_->setRange(0, 0);
    moving_->setTextVisible(false);
    moving_->setAccessibleName(tr("Search progress"));
    yes_->setObjectName(QStringLiteral("yes"));
    no_->setObjectName(QStringLiteral("no"));
    connect(yes_, &QPushButton::clicked, this, [this] { answer(onYes_); });
    connect(no_, &QPushButton::clicked, this, [this] { answer(onNo_); });
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(moving_, 1);
    buttons->addStretch(1);
    buttons->addWidget(no_);
    buttons->addWidget(yes_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 6, 8, 6);
    column->setSpacing(6);
    column->addWidget(text_);
    column->addLayout(buttons);
    hide();
}

void TreeBar::ask(const std::string& path, const QString& sentence, const QString& yes,
                  std::function<void()> onYes, const QString& no, std::function<void()> onNo) {
    path_ = path;
    text_->setText(sentence);
    setAccessibleDescription(sentence);
    moving_->hide();
    yes_->setText(yes);
    no_->setText(no);
    onYes_ = std::move(onYes), onNo_ = std::move(onNo);
    yes_->show();
    show();
}

void TreeBar::tell(const std::string& path, const QString& sentence, std::function<void()> onStop) {
    ask(path, sentence, {}, {}, tr("Stop"), std::move(onStop));
    yes_->hide();
    moving_->show();
}

void TreeBar::end(const std::string& path) {
    if (path.empty() || path == path_) hide();
}

void TreeBar::answer(const std::function<void()>& what) {
    const auto held = what; // what it does may ask the next question here
    hide();
    if (held) held();
}

} // namespace viv
