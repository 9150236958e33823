#include "ui/operate/views/session_notice.h"

#include "ui/common/views/banner.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>

namespace viv {

SessionNotice::SessionNotice(QWidget* parent)
    : QFrame(parent), text_(new QLabel(this)), setting_(new ElidedLabel(this)), offer_(new QPushButton(this)),
      copy_(new QPushButton(tr("Copy setting"), this)) {
    markAsBanner(*this);
    text_->setObjectName(QStringLiteral("pageNotice"));
    text_->setWordWrap(true);
    setting_->setFont(fixedFont());

    copy_->setObjectName(QStringLiteral("copySetting"));
    connect(copy_, &QPushButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(setting_->text()); });
    offer_->setObjectName(QStringLiteral("noticeOffer"));
    offer_->hide();
    connect(offer_, &QPushButton::clicked, this, &SessionNotice::offerAccepted);

    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(12, 8, 12, 8);
    grid->setVerticalSpacing(4);
    grid->addWidget(text_, 0, 0);
    grid->addWidget(setting_, 1, 0);
    grid->addWidget(offer_, 0, 1);
    grid->addWidget(copy_, 1, 1);
    grid->setColumnStretch(0, 1);
    hide();
}

void SessionNotice::setText(const QString& text, const QString& setting) {
    text_->setText(text);
    setting_->setText(setting);
    setting_->setVisible(!setting.isEmpty());
    copy_->setVisible(!setting.isEmpty());
    setVisible(!text.isEmpty());
}

void SessionNotice::setOffer(const QString& text) {
    offer_->setText(text);
    offer_->setVisible(!text.isEmpty());
}

} // namespace viv
