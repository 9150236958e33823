#include "ui/slides/views/web_frames.h"

#include "ui/slides/views/image_export.h"

#include <cmath>

namespace viv {

namespace {

constexpr qsizetype kBytesPerEncodedNumber = 5;

int inTenths(double value) {
    return int(std::lround(value * 10));
}

QString shapeRule(const QString& selector, const SvgStyle& style) {
    QString rule = selector + QLatin1Char('{');
    for (const auto& [name, value] : style)
        rule += name + QLatin1Char(':') + value + QLatin1Char(';');
    return rule + QLatin1String("}\n");
}

} // namespace

int WebFrames::addText(const QString& text) {
    if (const int known = textIndexes_.value(text, -1); known >= 0) return known;
    size_ += text.toUtf8().size();
    texts_.append(text);
    return textIndexes_[text] = int(texts_.size()) - 1;
}

int WebFrames::addRow(Table& table, const std::vector<int>& row) {
    const QByteArray key(reinterpret_cast<const char*>(row.data()), qsizetype(row.size() * sizeof(int)));
    if (const int known = table.indexes.value(key, -1); known >= 0) return known;
    QJsonArray numbers;
    for (const int number : row)
        numbers.append(number);
    size_ += numbers.size() * kBytesPerEncodedNumber;
    table.rows.append(numbers);
    return table.indexes[key] = int(table.rows.size()) - 1;
}

int WebFrames::addStyle(const Shape& shape) {
    const TextStyle& font = shape.style;
    const Stroke& stroke = shape.stroke;
    const int index =
        shape.kind == Shape::Kind::Text
            ? addRow(styles_, {int(font.tint.hue), font.tint.percent, font.size, font.bold, font.fixed})
            : addRow(styles_, {int(shape.fill.hue), shape.fill.percent, int(stroke.tint.hue),
                               stroke.tint.percent, inTenths(stroke.width), int(stroke.dash)});
    if (std::size_t(index) == styleSamples_.size()) styleSamples_.push_back(shape);
    return index;
}

int WebFrames::addShape(const Shape& shape, QPointF origin) {
    const int kind = int(shape.kind), style = addStyle(shape);
    if (shape.kind == Shape::Kind::Polygon || shape.kind == Shape::Kind::Line) {
        std::vector<int> row{kind, style, 0};
        for (const QPointF& point : shape.points)
            row.insert(row.end(), {inTenths(point.x() - origin.x()), inTenths(point.y() - origin.y())});
        return addRow(shapes_, row);
    }
    const QRectF& box = shape.box;
    return addRow(shapes_, {kind, style, addText(shape.text), inTenths(box.x() - origin.x()),
                            inTenths(box.y() - origin.y()), inTenths(box.width()), inTenths(box.height()),
                            inTenths(shape.kind == Shape::Kind::Arc ? shape.amount * 360 : shape.amount)});
}

int WebFrames::addItem(const FrameItem& item) {
    const QPointF origin = item.bounds.topLeft();
    std::vector<int> figure;
    figure.reserve(item.shapes.size());
    for (const Shape& shape : item.shapes)
        figure.push_back(addShape(shape, origin));
    return addRow(items_, {addText(item.key), addText(item.explanation), addRow(figures_, figure),
                           inTenths(origin.x()), inTenths(origin.y())});
}

QJsonArray WebFrames::add(const Frame& frame) {
    std::vector<int> numbers{inTenths(frame.size.width()), inTenths(frame.size.height())};
    int previous = -2;
    for (const FrameItem& item : frame.items) {
        const int index = addItem(item);
        if (index != previous + 1)
            numbers.push_back(index);
        else if (numbers.back() < 0)
            --numbers.back();
        else
            numbers.push_back(-1);
        previous = index;
    }

    QJsonArray encoded;
    for (const int number : numbers)
        encoded.append(number);
    size_ += encoded.size() * kBytesPerEncodedNumber;
    return encoded;
}

QJsonObject WebFrames::pool() const {
    return {{QStringLiteral("texts"), texts_},
            {QStringLiteral("shapes"), shapes_.rows},
            {QStringLiteral("figures"), figures_.rows},
            {QStringLiteral("items"), items_.rows}};
}

QByteArray WebFrames::styleSheet() const {
    QString sheet;
    for (std::size_t index = 0; index < styleSamples_.size(); ++index) {
        const QString name = QStringLiteral(".s%1").arg(index);
        sheet += shapeRule(name, svgStyleOf(styleSamples_[index], lightTheme()));
        SvgStyle dark = svgStyleOf(styleSamples_[index], darkTheme());
        std::erase_if(dark,
                      [](const auto& property) { return !property.second.startsWith(QLatin1Char('#')); });
        sheet += shapeRule(QLatin1String("[data-theme=dark] ") + name, dark);
    }
    return sheet.toUtf8();
}

} // namespace viv
