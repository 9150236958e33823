// Keeps a form from being submitted with another number than the one that the user typed. QSpinBox silently
// restores its previous value if its text is empty or below the minimum.
#pragma once

class QApplication;

namespace viv {

// From now on, neither Enter nor a primary button has an effect while the focused number field holds such a
// text. The field shows its range instead. Further calls have no effect.
void guardNumberFields(QApplication& application);

} // namespace viv
