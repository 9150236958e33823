// WebFrames encodes frames for an exported page, where resources/player/diagram.js draws them. Most of a
// frame also occurs in other frames, so everything is stored once in a pool and referred to by its index:
//
//   texts    strings; the first is empty
//   shapes   [Shape::Kind, style, text, numbers...]
//   figures  the shapes of an item: [shape...]
//   items    [key, explanation, figure, x, y]
//
// A frame is [width, height, item...], in which -N stands for the N items that follow the previous one.
// The numbers of a shape are its points, or else its box and its amount, which is in degrees for an arc. All
// lengths are in tenths, and coordinates are relative to the item's x and y. Style N is the CSS class sN.
#pragma once

#include "ui/diagram/models/frame.h"

#include <QByteArray>
#include <QHash>
#include <QJsonArray>
#include <QJsonObject>

#include <vector>

namespace viv {

class WebFrames {
  public:
    WebFrames() { addText({}); }

    // Adds the items of a frame to the pool, and returns the encoded frame. Use it on the GUI thread only.
    QJsonArray add(const Frame& frame);
    // Adds a text to the pool, and returns its index.
    int addText(const QString& text);

    QJsonObject pool() const;
    // Returns the CSS classes of the shapes, for the light and the dark theme.
    QByteArray styleSheet() const;
    // Returns an estimate of the size of the pool and all encoded frames, in bytes.
    qsizetype size() const { return size_; }

  private:
    struct Table {
        QHash<QByteArray, int> indexes; // The keys are the bytes of the rows.
        QJsonArray rows;
    };
    int addRow(Table& table, const std::vector<int>& row);
    int addStyle(const Shape& shape);
    int addShape(const Shape& shape, QPointF origin);
    int addItem(const FrameItem& item);

    QHash<QString, int> textIndexes_;
    QJsonArray texts_;
    Table styles_, shapes_, figures_, items_;
    std::vector<Shape> styleSamples_; // A shape for each row of styles_.
    qsizetype size_ = 0;
};

} // namespace viv
