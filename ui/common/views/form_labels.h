// Aligns the labels of all forms with the text in their fields. QFormLayout limits a label to 7/4 of its own
// height, which places it a few pixels above the text of our padded fields.
#pragma once

class QApplication;

namespace viv {

// Aligns the labels of every form that is shown from now on. Further calls have no effect.
void alignFormLabels(QApplication& application);

} // namespace viv
