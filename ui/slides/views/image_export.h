// Turns a slide into a PNG or SVG image. Use these functions on the GUI thread only.
#pragma once

#include "ui/common/models/theme.h"
#include "ui/slides/models/slide.h"

#include <QByteArray>
#include <QImage>

#include <utility>
#include <vector>

namespace viv {

// The size of an exported slide, in pixels.
inline constexpr QSize kExportedSlideSize(1280, 720);

// Lays out a slide as presentation mode does on a screen of that size.
Frame layOutExportedSlide(const Slide& slide, const DiagramInput& input);
// Returns an image in Format_RGB32. The frame is scaled to fit.
QImage imageOfFrame(const Frame& frame, const Theme& theme, QSize pixels);
// Returns a PNG file of twice the size of an exported slide.
QByteArray pngOfFrame(const Frame& frame, const Theme& theme);
// Returns an SVG file. Its texts remain text, and are fitted to their measured widths in any font.
QByteArray svgOfFrame(const Frame& frame, const Theme& theme, const QString& title);

// Returns the SVG presentation attributes of a shape, which are also valid as CSS properties.
using SvgStyle = std::vector<std::pair<QString, QString>>;
SvgStyle svgStyleOf(const Shape& shape, const Theme& theme);

} // namespace viv
