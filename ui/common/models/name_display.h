// Displays the names and paths of znodes in the tree and in tables. Only the secrets in URLs are masked,
// because the user must be able to distinguish the names. GUI thread only.
#pragma once

#include <QFontMetrics>
#include <QModelIndex>
#include <QString>

#include <string_view>

namespace viv {

// Returns a name or path, percent-decoded if `decodes` is true, with visible symbols for control characters.
// Spaces at the beginning or end of each name are shown as "␣", and other invisible characters as their
// codes, such as "<U+200B>".
QString displayedName(std::string_view nameOrPath, bool decodes = true);

// Returns `name` without the leading words that it shares with both neighbours. An empty neighbour is
// ignored. For "dubbo://10.0.3.7:20880" next to "dubbo://10.0.3.8:20880", the result is "10.0.3.7:20880".
std::string_view distinctSuffix(std::string_view name, std::string_view before, std::string_view after);

// Shortens the name that the cell has for `role` to `width` pixels. A URL loses the beginning that it shares
// with the adjacent rows, and any other name loses its middle.
QString elidedName(const QModelIndex& cell, int role, const QFontMetrics& metrics, int width);

// Shortens the path in a cell with a kZnodeNameRole to `width` pixels. The last name gets most of the width.
// If the row above or below would then look the same, the result shows where they differ instead.
QString elidedPath(const QModelIndex& cell, const QFontMetrics& metrics, int width);

// Returns `elided`, which is a shortened form of `whole`, if it still contains `match`. Otherwise returns the
// part of `whole` around the last occurrence of `match` that fits into `width` pixels.
QString keepingMatch(const QString& elided, const QString& whole, const QString& match,
                     const QFontMetrics& metrics, int width);

} // namespace viv
