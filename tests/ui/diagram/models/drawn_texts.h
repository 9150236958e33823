// Reads the texts of a frame.
#pragma once

#include "ui/diagram/models/frame.h"

#include <QStringList>

namespace viv::test {

// Returns the lines of text that a frame draws for the item with this key.
inline QStringList drawnTexts(const Frame& frame, const QString& key) {
    QStringList texts;
    for (const FrameItem& item : frame.items)
        for (const Shape& shape : item.shapes)
            if (item.key == key && shape.kind == Shape::Kind::Text) texts += shape.text;
    return texts;
}

} // namespace viv::test
