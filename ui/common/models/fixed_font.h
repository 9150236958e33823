// The fixed-width font for paths, values and zxids. Use it on the GUI thread only.
#pragma once

#include <QFont>

namespace viv {

QFont fixedFont();

} // namespace viv
