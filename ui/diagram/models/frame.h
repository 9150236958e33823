// A Frame describes one image of the classroom as a list of shapes. The window, exported images and exported
// HTML pages all draw the same frames, so they cannot differ in content or layout.
//
// Coordinates are in units: a 1280×720 projector shows 1040×585 units. A view scales the whole frame to
// its own text size. Frames are plain values.
#pragma once

#include "ensemble/server_key.h"

#include <QPolygonF>
#include <QRectF>
#include <QString>

#include <cstddef>
#include <optional>
#include <vector>

namespace viv {

using zk::ensemble::ServerKey;

// No text in a frame is smaller than this, in units. It is 22 pixels on a 1280×720 projector. The exception
// is the state inside a server's disc, which its fill and its edge repeat.
inline constexpr int kSmallestText = 18;

// A colour of the theme. A frame has no fixed colours, so it can be drawn in any theme.
enum class Hue {
    None,
    Ground,
    Raised,
    Line,
    Text,
    Quiet,
    Accent,
    OnAccent,
    Leading,
    Following,
    Observing,
    Looking,
    Stopped,
    Crashed,
    // These are the solid colours of servers. Text on them has the colour Ground. See hueOfCandidate().
    Server0,
    Server1,
    Server2,
    Server3,
    Server4,
    Server5,
    Server6,
    Server7,
    Server8,
    // These are the soft colours of the same servers. See softTintOf().
    SoftServer0,
    SoftServer1,
    SoftServer2,
    SoftServer3,
    SoftServer4,
    SoftServer5,
    SoftServer6,
    SoftServer7,
    SoftServer8,
};
struct Tint {
    Hue hue = Hue::None;
    int percent = 100; // The share of the hue in an opaque mixture with the ground.
    bool operator==(const Tint&) const = default;
};

struct Stroke {
    enum class Dash { Solid, Dashed, Dotted };
    Tint tint{};
    double width = 2;
    Dash dash = Dash::Solid;
    bool operator==(const Stroke&) const = default;
};

struct TextStyle {
    int size = kSmallestText; // The font's pixel size, in units.
    Tint tint{Hue::Text};
    bool bold = false;
    bool fixed = false; // Uses the fixed-width font.
    bool operator==(const TextStyle&) const = default;
};

struct Shape {
    enum class Kind {
        Box,     // The rectangle fills `box`, with corners of radius `amount`.
        Ellipse, // The ellipse fills `box`.
        Arc,     // The fraction `amount` of the ellipse inside `box`, clockwise from the top.
        Polygon, // The outline joins `points` and is closed.
        Line,    // The line joins `points`.
        Text,    // One line of plain text. `box` is its extent, and the baseline is `amount` below the top.
    };
    Kind kind = Kind::Box;
    QRectF box{};
    QPolygonF points{};
    double amount = 0;
    Tint fill{};
    Stroke stroke{};
    QString text{};
    TextStyle style{};
    bool operator==(const Shape&) const = default;
};

// A group of shapes that the audience sees as one thing.
struct FrameItem {
    enum class Role {
        Background, // A region or a panel. Other items may cover it.
        Link,       // A line or an arrow without its label. Other items may cover it.
        Server,
        Message, // The label of a message, a notification or a watch.
        Entry,   // A log entry.
        Client,
        Znode,
        Label, // Any other text, such as a table row, a legend entry or a caption.
        Answer,
    };
    Role role = Role::Label;
    // Identifies the item across frames, such as "server:3", and is unique in its frame. An exported page
    // moves items with the same key smoothly. It may be empty.
    QString key{};
    QRectF bounds{}; // Contains all shapes, without the width of their strokes.
    std::vector<Shape> shapes{};
    QString explanation{};              // The tooltip, as plain text. It may be empty.
    std::optional<ServerKey> server{};  // The server that a click selects.
    std::optional<ServerKey> peer{};    // The user can cut the link between `server` and this peer.
    std::optional<std::size_t> index{}; // The index into Recording::messages(), or of an answer.
    bool operator==(const FrameItem&) const = default;
};

struct Frame {
    QSizeF size{};
    std::vector<FrameItem> items{}; // The items are in painting order.
    QString description{};          // The content in sentences, for screen readers.

    // Returns the topmost item at this point that has an explanation, a server or an index, or null.
    // A link or a background is found by its shapes, and any other item by its bounds.
    const FrameItem* itemAt(QPointF point) const;
    bool operator==(const Frame&) const = default;
};

} // namespace viv
