#include "ui/value/views/image_view.h"

#include "ui/common/views/style.h"

#include <QBuffer>
#include <QImageReader>
#include <QPainter>

namespace viv {

ImageView::ImageView(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("image"));
    setAccessibleName(tr("Value as an image"));
    setMinimumSize(80, 80);
}

bool ImageView::show(std::string_view bytes) {
    QByteArray held = QByteArray::fromRawData(bytes.data(), qsizetype(bytes.size()));
    QBuffer buffer(&held);
    QImageReader reader(&buffer);
    const QSize size = reader.size();
    if (size.width() > kWidestSide || size.height() > kWidestSide)
        reader.setScaledSize(size.scaled(kWidestSide, kWidestSide, Qt::KeepAspectRatio));
    const QString format = QString::fromLatin1(reader.format()).toUpper();
    image_ = reader.read();
    problem_ = image_.isNull() ? tr("This image cannot be shown: %1.").arg(reader.errorString()) : QString();
    words_ = image_.isNull() ? QString() : tr("%1, %2 × %3").arg(format).arg(size.width()).arg(size.height());
    setAccessibleDescription(words_ + problem_);
    update();
    return !image_.isNull();
}

void ImageView::paintEvent(QPaintEvent*) {
    if (image_.isNull()) return;
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    QSize size = image_.size();
    if (size.width() > width() || size.height() > height()) size.scale(this->size(), Qt::KeepAspectRatio);
    const QRect place(QPoint((width() - size.width()) / 2, (height() - size.height()) / 2), size);
    // Squares show where the picture lets the ground through.
    constexpr int kSquare = 8;
    painter.setClipRect(place);
    painter.fillRect(place, theme.ground);
    for (int y = 0; y * kSquare < size.height(); ++y)
        for (int x = y % 2; x * kSquare < size.width(); x += 2)
            painter.fillRect(QRect(place.x() + x * kSquare, place.y() + y * kSquare, kSquare, kSquare),
                             theme.hover);
    painter.setRenderHint(QPainter::SmoothPixmapTransform);
    painter.drawImage(place, image_);
}

} // namespace viv
