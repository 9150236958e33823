// Declares what the Logs, Timeline and Clients panels of a diagram have in common, and the smallest areas
// that they need. All sizes are in units. Use these functions on the GUI thread only.
#pragma once

#include "ui/diagram/models/diagram.h"

#include <QRectF>
#include <QString>

#include <string_view>

namespace viv {

// These return the smallest area in which drawLogs(), drawTimeline() or drawClients() shows all important
// content. The timeline and the clients give up some rows to make room for a question.
QSizeF minimumLogsSize(const DiagramInput& input);
QSizeF minimumTimelineSize(const DiagramInput& input);
QSizeF minimumClientsSize(bool stacked, bool hasQuestion = false);

// Returns the smallest area for the panel next to the servers, without a question and the legend below it.
QSizeF minimumPanelSize(const DiagramInput& input);

inline constexpr double kPanelHeadingHeight = 32;
inline constexpr TextStyle kQuietText{kSmallestText, {Hue::Quiet}};

// Draws a heading in capitals at the top left of the area. `note` is drawn at the top right if it fits.
void drawPanelHeading(Canvas& canvas, const QString& heading, const QRectF& area, const QString& note = {});
// Draws a text that explains why the area is empty, and adds it to the description.
void drawEmptyPanel(Canvas& canvas, const QString& text, const QRectF& area);

// Returns the width of one line of text.
double widthOfText(const QString& text, const TextStyle& style);
// Returns the width of the label of an arrow. Unlike Canvas::tag(), such a label can have any height.
double arrowLabelWidth(const QString& text);
// Adds the shapes of such a label to the current item. They stay inside `box`.
void drawArrowLabel(Canvas& canvas, const QString& text, Hue hue, const QRectF& box);

// Returns true if the caption contains this word. "ACK" is not a word of "ACKEPOCH", nor is "1·2" of "1·20".
bool captionHasWord(const QString& caption, const QString& word);
// Returns true if the caption contains this path, or its last component if that is not an ordinary word.
bool captionHasPath(const QString& caption, std::string_view path);

} // namespace viv
