// Displays the names and paths of znodes in the tree and in tables. Names are never masked, because the user
// must be able to distinguish them. GUI thread only.
#pragma once

#include <QFontMetrics>
#include <QModelIndex>
#include <QString>

#include <string_view>

namespace viv {

// Returns a name or path, percent-decoded if `decodes` is true, with visible symbols for control characters.
QString displayedName(std::string_view nameOrPath, bool decodes = true);

// Shortens the name that the cell has for `role` to `width` pixels. A URL loses the beginning that it shares
// with the adjacent rows, and any other name loses its middle.
QString elidedName(const QModelIndex& cell, int role, const QFontMetrics& metrics, int width);

} // namespace viv
