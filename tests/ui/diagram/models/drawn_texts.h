// Reads the texts of a frame.
#pragma once

#include "ui/diagram/models/frame.h"

#include <QStringList>

namespace viv::test {

// Returns the lines of text that a frame draws for the item with this key. A changed vote, such as
// "1 → 3", counts as one line, although its candidate is in a chip.
inline QStringList drawnTexts(const Frame& frame, const QString& key) {
    QStringList texts;
    for (const FrameItem& item : frame.items)
        for (const Shape& shape : item.shapes) {
            if (item.key != key || shape.kind != Shape::Kind::Text) continue;
            if (!texts.isEmpty() && texts.back().endsWith(u'→'))
                texts.back() += u' ' + shape.text;
            else
                texts += shape.text;
        }
    return texts;
}

} // namespace viv::test
