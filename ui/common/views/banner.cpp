#include "ui/common/views/banner.h"

#include "ui/common/views/announcement.h"
#include "ui/common/views/icons.h"

#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QSet>
#include <QTimer>

namespace viv {
namespace {

QString bannerTextOf(const QWidget& banner) {
    QStringList lines;
    for (const QLabel* label : banner.findChildren<QLabel*>())
        if (label->isVisible() && !label->text().isEmpty()) lines += label->text();
    return lines.join(u'\n').remove(u'\u200b'); // These are the break points of breakableText().
}

class BannerAnnouncer : public QObject {
  public:
    BannerAnnouncer(QWidget& banner, BannerText kind) : QObject(&banner), banner_(banner), kind_(kind) {
        // The text is read from the event loop, after all the labels have been set.
        later_.setSingleShot(true);
        connect(&later_, &QTimer::timeout, this, &BannerAnnouncer::announceNewText);
        banner.installEventFilter(this);
    }

  protected:
    bool eventFilter(QObject*, QEvent* event) override {
        const bool appears = event->type() == QEvent::Show && !event->spontaneous();
        if (appears) announced_.clear();

        // A label has no signal for a new text, but it requests a new layout.
        if (appears || event->type() == QEvent::LayoutRequest) later_.start();
        return false;
    }

  private:
    void announceNewText() {
        const QString text = bannerTextOf(banner_);
        QString wording = text;
        if (kind_ == BannerText::Counting)
            wording.removeIf([](QChar character) { return !character.isLetter(); });
        if (announced_.contains(wording)) return;

        if (kind_ == BannerText::Static) announced_.clear();
        announced_.insert(wording);
        announce(banner_, text);
    }

    QWidget& banner_;
    const BannerText kind_;
    QTimer later_;
    QSet<QString> announced_; // These wordings are not repeated until the banner appears again.
};

// A QLabel would keep a pixmap in the colour of the theme that was active when it was created.
class WarningIcon : public QWidget {
  public:
    using QWidget::QWidget;

  protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        icon(QStringLiteral("warning")).paint(&painter, rect());
    }
};

} // namespace

QWidget* makeWarningIcon(int size, QWidget* parent) {
    auto* warning = new WarningIcon(parent);
    warning->setFixedSize(size, size);
    return warning;
}

void markAsBanner(QWidget& frame, BannerText kind) {
    frame.setObjectName(QStringLiteral("notice")); // For the style sheet.
    announceAsBanner(frame, kind);
}

void announceAsBanner(QWidget& banner, BannerText kind) {
    new BannerAnnouncer(banner, kind);
}

} // namespace viv
