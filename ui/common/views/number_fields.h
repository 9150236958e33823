// Prevents a form from submitting a number that the user did not type. QSpinBox silently restores its
// previous value if its text is empty or below the minimum.
#pragma once

class QApplication;

namespace viv {

// Makes Enter and primary buttons do nothing while the focused number field holds invalid text. The field
// shows its valid range instead. Further calls have no effect.
void guardNumberFields(QApplication& application);

} // namespace viv
