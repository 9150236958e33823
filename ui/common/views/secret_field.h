// Hides the text of a field from the screen and from screen readers. GUI thread only.
#pragma once

class QLineEdit;

namespace viv {

// Use this instead of QLineEdit::setEchoMode(), with which Qt sends each typed character to screen readers.
void setSecret(QLineEdit& field, bool isSecret = true);

} // namespace viv
