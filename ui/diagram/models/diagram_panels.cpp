#include "ui/diagram/models/diagram_panels.h"

#include "ui/bridge/text.h"

#include <QStringList>

#include <algorithm>

namespace viv {

namespace {

constexpr TextStyle kArrowLabelText{kSmallestText, {Hue::Text}, true, true};

// Chinese text has no spaces between words, so only ASCII characters continue a word.
bool continuesCaptionWord(const QString& caption, qsizetype index) {
    if (index < 0 || index >= caption.size()) return false;
    const QChar character = caption[index];
    return character.unicode() < 128 && character.isLetterOrNumber();
}

} // namespace

void drawPanelHeading(Canvas& canvas, const QString& heading, const QRectF& area, const QString& note) {
    const double y = area.top() + 12;
    canvas.begin(FrameItem::Role::Label);
    const QRectF title =
        canvas.text(heading.toUpper(), {kSmallestText, {Hue::Quiet}, true}, {area.left(), y});
    if (note.isEmpty() || title.right() + 16 + widthOfText(note, kQuietText) > area.right()) return;
    canvas.begin(FrameItem::Role::Label);
    canvas.text(note, kQuietText, {area.right(), y}, Qt::AlignRight | Qt::AlignVCenter);
}

void drawEmptyPanel(Canvas& canvas, const QString& text, const QRectF& area) {
    const TextStyle style{20, {Hue::Quiet}};
    constexpr double kLineHeight = 30;
    const QStringList lines = wrapText(text, style, std::min(area.width() - 32, 640.0));
    double y = area.center().y() - kLineHeight * double(lines.size() - 1) / 2;
    canvas.begin(FrameItem::Role::Label);
    for (const QString& line : lines) {
        canvas.text(line, style, {area.center().x(), y}, Qt::AlignCenter);
        y += kLineHeight;
    }
    canvas.describe(text);
}

double widthOfText(const QString& text, const TextStyle& style) {
    return measureText(text, style).width();
}

double arrowLabelWidth(const QString& text) {
    return widthOfText(text, kArrowLabelText) + 20;
}

void drawArrowLabel(Canvas& canvas, const QString& text, Hue hue, const QRectF& box) {
    TextStyle style = kArrowLabelText;
    style.tint = {hue};
    canvas.box(box.adjusted(1, 1, -1, -1), {Hue::Ground}, {{hue}, 2}, 6);
    canvas.text(text, style, box.center(), Qt::AlignCenter);
}

bool captionHasWord(const QString& caption, const QString& word) {
    if (word.isEmpty()) return false;
    for (qsizetype at = caption.indexOf(word); at >= 0; at = caption.indexOf(word, at + 1))
        if (!continuesCaptionWord(caption, at - 1) && !continuesCaptionWord(caption, at + word.size()))
            return true;
    return false;
}

bool captionHasPath(const QString& caption, std::string_view path) {
    if (path.size() < 2) return false;
    const QString whole = fromUtf8(path), name = whole.section(u'/', -1);
    const bool ordinary = std::ranges::all_of(name, [](QChar character) { return character.isLetter(); });
    return captionHasWord(caption, whole) || (!ordinary && captionHasWord(caption, name));
}

} // namespace viv
