#include "ui/tree/views/bookmark_bar.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/buttons.h"
#include "ui/tree/views/address_bar.h"

#include <QToolButton>

namespace viv {

static constexpr int kSpacing = 2, kWidestText = 120;

BookmarkBar::BookmarkBar(AddressBar& address, QWidget* parent)
    : QWidget(parent), address_(address), more_(new QToolButton(this)) {
    setAccessibleName(tr("Bookmarks"));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    more_->setText(QStringLiteral("\u00bb"));
    describeButton(*more_, tr("All bookmarks (Ctrl+B)"));
    connect(more_, &QToolButton::clicked, &address, &AddressBar::showBookmarks);
    connect(&address, &AddressBar::bookmarksChanged, this, &BookmarkBar::refresh);
    refresh();
}

QSize BookmarkBar::sizeHint() const {
    int width = 0;
    for (const QToolButton* each : buttons_)
        width += each->sizeHint().width() + kSpacing;
    return {width, more_->sizeHint().height()};
}

QSize BookmarkBar::minimumSizeHint() const {
    return more_->sizeHint();
}

void BookmarkBar::refresh() {
    paths_ = address_.bookmarks();
    for (QToolButton* each : buttons_) {
        each->hide();
        each->deleteLater(); // This call may come from the button's own signal.
    }
    buttons_.clear();

    for (const std::string& path : paths_) {
        const QString text = fromUtf8(path);
        auto* button = makeIconButton(QStringLiteral("bookmark"), text, this);
        button->setObjectName(QStringLiteral("openBookmark"));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        const QString name = displayedName(path == "/" ? std::string_view(path) : zk::tree::nameOf(path));
        button->setText(withoutKeys(fontMetrics().elidedText(name, Qt::ElideMiddle, kWidestText)));
        connect(button, &QToolButton::clicked, this, [this, path] { address_.open(path); });
        buttons_.push_back(button);
    }

    setVisible(!paths_.empty());
    updateGeometry();
    arrange();
}

void BookmarkBar::arrange() {
    const bool all = sizeHint().width() <= width() + kSpacing;
    const int end = all ? width() : width() - more_->sizeHint().width();
    int left = 0;
    bool fits = true;
    for (QToolButton* each : buttons_) {
        const QSize size = each->sizeHint();
        fits = fits && left + size.width() <= end;
        each->setGeometry(left, 0, size.width(), size.height());
        each->setVisible(fits);
        if (fits) left += size.width() + kSpacing;
    }
    more_->setGeometry(left, 0, more_->sizeHint().width(), more_->sizeHint().height());
    more_->setVisible(!all);
}

void BookmarkBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

} // namespace viv
