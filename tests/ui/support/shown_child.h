// Finds a visible child widget by name. Several widgets can share a name, and a user can press only one.
#pragma once

#include <QString>
#include <QWidget>

namespace viv::test {

// Returns null if no such widget is visible.
template <class T>
T* shownChild(const QWidget& of, const char* name) {
    for (T* each : of.findChildren<T*>(QString::fromLatin1(name)))
        if (each->isVisible()) return each;
    return nullptr;
}

} // namespace viv::test
