// Keeps the minimum size of each window within its screen. A Wayland compositor ends the connection, and
// with it the process, if a maximised window is larger than the size that it was given. GUI thread only.
#pragma once

class QApplication;

namespace viv {

// Applies the limit to all windows whose layout sets their minimum size. A second call does nothing.
void limitWindowsToScreen(QApplication& application);

} // namespace viv
