#include "ui/slides/views/image_export.h"

#include "ui/diagram/models/canvas.h"
#include "ui/diagram/models/frame_painter.h"

#include <QBuffer>
#include <QFontInfo>
#include <QPainter>
#include <QRegularExpression>
#include <QStringList>
#include <QXmlStreamWriter>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace viv {

namespace {

QString svgNumber(double value) {
    return QString::number(std::round(value * 100) / 100);
}

QString svgColour(Tint tint, const Theme& theme) {
    return tint.hue == Hue::None ? QStringLiteral("none") : colourOf(tint, theme).name();
}

// Names the font that was measured, and then the generic family that every viewer has.
QString svgFontFamily(const TextStyle& style) {
    static const QRegularExpression kUnsafe(QStringLiteral("[^A-Za-z0-9 -]"));
    const QString generic = style.fixed ? QStringLiteral("monospace") : QStringLiteral("sans-serif");
    const QString measured = QFontInfo(fontOf(style)).family();
    return measured.isEmpty() || measured.contains(kUnsafe)
               ? generic
               : QStringLiteral("'%1', %2").arg(measured, generic);
}

// XML cannot contain most control characters.
QString svgText(QString text) {
    static const QRegularExpression kInvalid(QStringLiteral("[\\x00-\\x1f\\x{fffe}\\x{ffff}]"));
    return text.replace(kInvalid, QStringLiteral(" "));
}

QString svgArcPath(const QRectF& box, double fraction) {
    const double angle = 2 * std::numbers::pi * std::min(fraction, 0.9999);
    const double rx = box.width() / 2, ry = box.height() / 2;
    const QPointF end = box.center() + QPointF(rx * std::sin(angle), -ry * std::cos(angle));
    return QStringLiteral("M%1,%2A%3,%4 0 %5 1 %6,%7")
        .arg(svgNumber(box.center().x()), svgNumber(box.top()), svgNumber(rx), svgNumber(ry),
             svgNumber(fraction > 0.5 ? 1 : 0), svgNumber(end.x()), svgNumber(end.y()));
}

void writeSvgShape(QXmlStreamWriter& svg, const Shape& shape, const Theme& theme) {
    const auto element = [&svg](const char* tag, const std::vector<std::pair<const char*, double>>& numbers) {
        svg.writeStartElement(QString::fromLatin1(tag));
        for (const auto& [name, value] : numbers)
            svg.writeAttribute(QString::fromLatin1(name), svgNumber(value));
    };

    const QRectF& box = shape.box;
    const double width = box.width(), height = box.height();
    QStringList points;
    for (const QPointF& point : shape.points)
        points << svgNumber(point.x()) << svgNumber(point.y());

    switch (shape.kind) {
    case Shape::Kind::Box: {
        const double corner = std::min({shape.amount, width / 2, height / 2});
        element("rect",
                {{"x", box.x()}, {"y", box.y()}, {"width", width}, {"height", height}, {"rx", corner}});
        break;
    }
    case Shape::Kind::Ellipse:
        element("ellipse",
                {{"cx", box.center().x()}, {"cy", box.center().y()}, {"rx", width / 2}, {"ry", height / 2}});
        break;
    case Shape::Kind::Arc:
        element("path", {});
        svg.writeAttribute(QStringLiteral("d"), svgArcPath(box, shape.amount));
        break;
    case Shape::Kind::Polygon:
    case Shape::Kind::Line:
        element(shape.kind == Shape::Kind::Line ? "polyline" : "polygon", {});
        svg.writeAttribute(QStringLiteral("points"), points.join(QLatin1Char(' ')));
        break;
    case Shape::Kind::Text:
        element("text", {{"x", box.x()}, {"y", box.y() + shape.amount}, {"textLength", width}});
        svg.writeAttribute(QStringLiteral("lengthAdjust"), QStringLiteral("spacingAndGlyphs"));
        svg.writeAttribute(QStringLiteral("xml:space"), QStringLiteral("preserve"));
        break;
    }

    for (const auto& [name, value] : svgStyleOf(shape, theme))
        svg.writeAttribute(name, value);
    if (shape.kind == Shape::Kind::Text) svg.writeCharacters(svgText(shape.text));
    svg.writeEndElement();
}

} // namespace

Frame layOutExportedSlide(const Slide& slide, const DiagramInput& input) {
    return layOutSlide(slide, input, projectedSize(slide, input, kExportedSlideSize));
}

QImage imageOfFrame(const Frame& frame, const Theme& theme, QSize pixels) {
    QImage image(pixels, QImage::Format_RGB32);
    image.fill(theme.ground);
    const double scale = std::min(pixels.width() / frame.size.width(), pixels.height() / frame.size.height());
    QPainter painter(&image);
    painter.scale(scale, scale);
    paintFrame(painter, frame, theme);
    painter.end();
    return image;
}

QByteArray pngOfFrame(const Frame& frame, const Theme& theme) {
    QBuffer bytes;
    bytes.open(QIODevice::WriteOnly);
    imageOfFrame(frame, theme, kExportedSlideSize * 2).save(&bytes, "PNG");
    return bytes.data();
}

SvgStyle svgStyleOf(const Shape& shape, const Theme& theme) {
    if (shape.kind == Shape::Kind::Text)
        return {{QStringLiteral("fill"), svgColour(shape.style.tint, theme)},
                {QStringLiteral("font-family"), svgFontFamily(shape.style)},
                {QStringLiteral("font-size"), QStringLiteral("%1px").arg(shape.style.size)},
                {QStringLiteral("font-weight"), svgNumber(shape.style.bold ? 700 : 400)}};
    SvgStyle style{{QStringLiteral("fill"), svgColour(shape.fill, theme)}};
    if (shape.stroke.tint.hue == Hue::None) return style;
    style.emplace_back(QStringLiteral("stroke"), svgColour(shape.stroke.tint, theme));
    style.emplace_back(QStringLiteral("stroke-width"), svgNumber(shape.stroke.width));
    if (const auto [dash, gap] = dashesOf(shape.stroke); gap > 0)
        style.emplace_back(QStringLiteral("stroke-dasharray"),
                           svgNumber(dash) + QLatin1Char(' ') + svgNumber(gap));
    return style;
}

QByteArray svgOfFrame(const Frame& frame, const Theme& theme, const QString& title) {
    QByteArray bytes;
    QXmlStreamWriter svg(&bytes);
    svg.setAutoFormatting(true);
    svg.writeStartDocument();
    svg.writeStartElement(QStringLiteral("svg"));
    svg.writeDefaultNamespace(QStringLiteral("http://www.w3.org/2000/svg"));

    const QString width = svgNumber(frame.size.width()), height = svgNumber(frame.size.height());
    const QSizeF pixels = frame.size.scaled(kExportedSlideSize, Qt::KeepAspectRatio);
    svg.writeAttribute(QStringLiteral("width"), svgNumber(pixels.width()));
    svg.writeAttribute(QStringLiteral("height"), svgNumber(pixels.height()));
    svg.writeAttribute(QStringLiteral("viewBox"), QStringLiteral("0 0 %1 %2").arg(width, height));
    svg.writeAttribute(QStringLiteral("stroke-linecap"), QStringLiteral("round"));
    svg.writeAttribute(QStringLiteral("stroke-linejoin"), QStringLiteral("round"));

    svg.writeTextElement(QStringLiteral("title"), svgText(title));
    svg.writeTextElement(QStringLiteral("desc"), svgText(frame.description));

    writeSvgShape(svg, {.box = QRectF({}, frame.size), .fill = {Hue::Ground}}, theme);
    for (const FrameItem& item : frame.items)
        for (const Shape& shape : item.shapes)
            writeSvgShape(svg, shape, theme);

    svg.writeEndDocument();
    return bytes;
}

} // namespace viv
