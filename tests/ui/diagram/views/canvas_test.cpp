// Tests how frames are built, measured, searched and painted.
#include "ui/diagram/models/canvas.h"
#include "ui/diagram/models/frame_painter.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QImage>
#include <QPainter>

namespace viv::test {
namespace {

// Returns the bounding box of the pixels that differ from the ground.
QRectF inkOfFrame(const Frame& frame, int scale) {
    QImage image(frame.size.toSize() * scale, QImage::Format_RGB32);
    QPainter painter(&image);
    painter.scale(scale, scale);
    paintFrame(painter, frame, darkTheme());
    painter.end();
    QRect ink;
    for (int y = 0; y < image.height(); ++y)
        for (int x = 0; x < image.width(); ++x)
            if (image.pixel(x, y) != darkTheme().ground.rgb()) ink |= QRect(x, y, 1, 1);
    return {QPointF(ink.topLeft()) / scale, QSizeF(ink.size()) / scale};
}

TEST(FrameCanvas, TextIsPaintedInsideItsExtentInEveryScriptAndAtEveryScale) {
    for (const QString& text :
         {QStringLiteral("Synchronising (LEADING)"), QStringLiteral("纪元 2，zxid 更大")})
        for (const bool fixed : {false, true})
            for (const int scale : {1, 2}) {
                Canvas canvas({340, 40});
                const QRectF extent = canvas.text(text, {.fixed = fixed}, {10, 20});
                const QRectF ink = inkOfFrame(canvas.frame(), scale);
                EXPECT_TRUE(extent.adjusted(-1.5, -1.5, 1.5, 1.5).contains(ink)) << text.toStdString();
                EXPECT_GT(ink.width(), extent.width() - 10) << text.toStdString();
            }
}

TEST(FrameCanvas, MeasurementsFollowTheApplicationFont) {
    const QString text = QStringLiteral("FOLLOWING");
    const QFont usual = QApplication::font();
    const double before = measureText(text, {}).width();
    QFont spaced = usual;
    spaced.setLetterSpacing(QFont::AbsoluteSpacing, 3);
    QApplication::setFont(spaced);
    const double changed = measureText(text, {}).width();
    QApplication::setFont(usual);
    EXPECT_GT(changed, before + 20);
    EXPECT_EQ(measureText(text, {}).width(), before);
}

TEST(FrameCanvas, WrappingLosesNothingAndKeepsPathsWhole) {
    const auto widthOf = [](const char* text) { return measureText(QString::fromUtf8(text), {}).width(); };
    EXPECT_EQ(wrapText(QStringLiteral("create /lock/n-1\nnow"), {}, widthOf("create /lock/n-")),
              (QStringList{QStringLiteral("create"), QStringLiteral("/lock/n-1"), QStringLiteral("now")}));
    for (const QString& text :
         {QStringLiteral("服务器甲已经是领导者，其他服务器跟随它。"), QString(50, u'm')})
        for (const double width : {1.0, 60.0, 185.0}) {
            const QStringList lines = wrapText(text, {}, width);
            EXPECT_EQ(lines.join(QString()), text);
            for (const QString& line : lines)
                EXPECT_TRUE(line.size() == 1 || (measureText(line, {}).width() <= width && line[0] != u'，'));
        }
    EXPECT_LE(measureText(elideText(QString(50, u'm'), {}, 100), {}).width(), 100);
}

TEST(FrameCanvas, ControlCharactersAreReplaced) {
    Canvas canvas({200, 40});
    canvas.text(QStringLiteral("a\nb") + QChar(0x1B) + QChar(0x202E), {}, {});
    EXPECT_EQ(canvas.frame().items.at(0).shapes.at(0).text, QStringLiteral("a b\uFFFD\uFFFD"));
}

TEST(FrameCanvas, ALinkIsFoundNearItsLineAndOtherItemsByTheirBounds) {
    Canvas inner({100, 100});
    inner.begin(FrameItem::Role::Link, QStringLiteral("link")).server = 1;
    inner.line(QPolygonF() << QPointF(0, 0) << QPointF(100, 100), {{Hue::Line}});
    inner.begin(FrameItem::Role::Server, QStringLiteral("server")).server = 2;
    inner.ellipse({0, 0, 20, 20}, {Hue::Ground});
    inner.begin(FrameItem::Role::Label); // There is nothing to explain or select.
    inner.box({0, 0, 100, 100}, {});
    Canvas outer({200, 200});
    outer.add(inner.frame(), {100, 0});
    const auto keyAt = [&outer](QPointF point) {
        const FrameItem* const item = outer.frame().itemAt(point);
        return item == nullptr ? std::string() : item->key.toStdString();
    };
    EXPECT_EQ(keyAt({110, 10}), "server");
    EXPECT_EQ(keyAt({153, 50}), "link");
    EXPECT_EQ(keyAt({190, 10}), "");
}

} // namespace
} // namespace viv::test
