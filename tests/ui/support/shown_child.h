// The window has several buttons of one name, such as the answers to a question: one presses what one sees.
#pragma once

#include <QString>
#include <QWidget>

namespace viv::test {

// Null: none is in sight.
template <class T>
T* shownChild(const QWidget& of, const char* name) {
    for (T* each : of.findChildren<T*>(QString::fromLatin1(name)))
        if (each->isVisible()) return each;
    return nullptr;
}

} // namespace viv::test
