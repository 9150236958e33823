// Marks an input field that must not lose the keyboard focus to a view that finishes loading in the
// background. GUI thread only.
#pragma once

#include <QVariant>
#include <QWidget>

namespace viv {

inline constexpr const char* kKeepsFocusProperty = "keepsFocus";

// Prevents offerFocus() from taking the focus away from `field`.
inline void markAsKeepingFocus(QWidget& field) {
    field.setProperty(kKeepsFocusProperty, true);
}

// Returns true if a marked field has the focus in the window of `widget`.
inline bool isFocusKept(const QWidget& widget) {
    const QWidget* const focus = widget.window()->focusWidget();
    return focus != nullptr && focus->property(kKeepsFocusProperty).toBool();
}

// Gives `view` the focus, unless a marked field of its window has it.
inline void offerFocus(QWidget& view) {
    if (!isFocusKept(view)) view.setFocus();
}

} // namespace viv
