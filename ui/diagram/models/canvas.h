// Canvas builds a Frame. It measures text with the application's fonts, so use it on the GUI thread only.
#pragma once

#include "trace/trace.h"
#include "ui/diagram/models/frame.h"

#include <QFont>
#include <QLineF>
#include <QStringList>

#include <utility>
#include <vector>

namespace viv {

// Returns the font of a style. Its metrics scale linearly, so a frame can be painted at any size.
QFont fontOf(const TextStyle& style);
// Returns the size of one line of text, in units. The height is 1.2 times the style's size for every font and
// script, so vertical layout does not depend on the language. Results are cached.
QSizeF measureText(const QString& text, const TextStyle& style);
// Returns the text, shortened with an ellipsis if it is wider than `width`. Use it for users' text only.
QString elideText(const QString& text, const TextStyle& style, double width,
                  Qt::TextElideMode mode = Qt::ElideRight);
// Breaks text into lines of at most `width`, by the line breaking rules of Unicode. Line feeds are kept.
// A path or a word is split only if it is wider than a whole line. Empty text has no lines.
QStringList wrapText(const QString& text, const TextStyle& style, double width);
// Returns a server's colour (Theme::lineOf()), which its supporters and the votes for it have. Nine
// consecutive IDs have different colours.
Hue hueOfCandidate(zk::Sid sid);
// Returns the pale version of a colour. Text in the colour is legible on it.
Tint softTintOf(Hue hue);

// An entry of a legend: a sample of a mark, and its meaning.
struct LegendEntry {
    Shape::Kind kind = Shape::Kind::Box; // The sample is a Box, an Ellipse, an Arc or a Line.
    Tint fill{};
    Stroke stroke{};
    QString text{};
    bool crossed = false; // Adds a cross to the sample.
    QString explanation{};
};
// Returns the height that Canvas::legend() needs at this width.
double legendHeight(const std::vector<LegendEntry>& entries, double width);

class Canvas {
  public:
    explicit Canvas(QSizeF size);

    // Starts an item. The following shapes belong to it and extend its bounds. The reference is valid until
    // the next item starts.
    FrameItem& begin(FrameItem::Role role, const QString& key = {}, const QString& explanation = {});

    void box(const QRectF& box, Tint fill, const Stroke& stroke = {}, double corner = 8);
    void ellipse(const QRectF& box, Tint fill, const Stroke& stroke = {});
    void arc(const QRectF& box, double fraction, const Stroke& stroke);
    void polygon(const QPolygonF& points, Tint fill, const Stroke& stroke = {});
    void line(const QPolygonF& points, const Stroke& stroke);
    // Draws a line with an arrowhead at its end.
    void arrow(const QLineF& line, const Stroke& stroke);
    // Draws a diagonal cross that extends `reach` from its centre along both axes.
    void cross(QPointF centre, double reach, const Stroke& stroke);
    // Draws one line of text, and returns its extent. `align` says which point of the extent is at `anchor`.
    // Control characters are replaced. Empty text draws nothing.
    QRectF text(const QString& text, const TextStyle& style, QPointF anchor,
                Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter);
    // Draws the icon of a server state, such as the leader's star, inside a square. The icon of an
    // inferred state is only an outline.
    void stateIcon(zk::trace::ServerState state, const QRectF& square, bool inferred = false,
                   Hue hue = Hue::Quiet);
    // Draws the label of a message: text in a pill that is filled with `hue`. If `dash` is not solid, the
    // pill is only an outline. See tagSize().
    void tag(const QString& text, Hue hue, QPointF centre, Stroke::Dash dash = Stroke::Dash::Solid);
    static QSizeF tagSize(const QString& text);
    // Adds one item for each entry, in rows from the top left of the area.
    void legend(const std::vector<LegendEntry>& entries, const QRectF& area);

    // Appends a sentence to the frame's description.
    void describe(const QString& sentence);
    // Adds all items and the description of another frame, moved by `offset`.
    void add(const Frame& other, QPointF offset);
    const Frame& frame() const { return frame_; }
    Frame releaseFrame() { return std::move(frame_); }

  private:
    void append(Shape shape);

    Frame frame_;
};

} // namespace viv
