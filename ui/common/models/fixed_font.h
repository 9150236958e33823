// The fixed-width font for paths, values and zxids. Use it on the GUI thread only.
#pragma once

#include <QFont>

namespace viv {

// Returns the font at the current zoom.
QFont fixedFont();
// Returns the font at the size that the system specifies.
QFont unzoomedFixedFont();

} // namespace viv
