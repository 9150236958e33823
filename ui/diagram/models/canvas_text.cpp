// Measures, shortens and wraps text for Canvas. Shaping text is slow, so the results are cached.
#include "ui/diagram/models/canvas.h"

#include "ui/common/models/fixed_font.h"

#include <QFontMetricsF>
#include <QGuiApplication>
#include <QHash>
#include <QLocale>
#include <QRegularExpression>
#include <QTextBoundaryFinder>

#include <algorithm>

namespace viv {

namespace {

constexpr double kTextLineHeight = 1.2, kTextBaseline = 0.95; // As multiples of the font's size.
constexpr qsizetype kMaxCachedTexts = 2048;                   // For each font.

struct MeasuredText {
    QString printable;
    double width = 0;
};

struct MeasuredFont {
    QFont font;
    QHash<QString, MeasuredText> texts;
    QHash<std::pair<QString, double>, QStringList> wrapped;
};

// Returns the cache of a style's font. The reference is valid until the next call. All caches are discarded
// when the application's font changes, or its locale, which selects the fallback fonts.
MeasuredFont& measuredFont(const TextStyle& style) {
    static QFont base;
    static QLocale locale;
    static QHash<int, MeasuredFont> fonts;
    if (base != QGuiApplication::font() || locale != QLocale()) {
        base = QGuiApplication::font();
        locale = QLocale();
        fonts.clear();
    }

    const int key = style.size * 4 + (style.bold ? 2 : 0) + (style.fixed ? 1 : 0);
    if (const auto found = fonts.find(key); found != fonts.end()) return *found;

    QFont font = style.fixed ? fixedFont() : base;
    font.setPixelSize(std::max(style.size, 1));
    font.setBold(style.bold);
    font.setHintingPreference(QFont::PreferNoHinting); // Hinted advances do not scale linearly.
    return *fonts.insert(key, {font, {}, {}});
}

// Replaces the characters that would break a line, reorder it, or be invalid in an SVG file.
QString printableLine(QString text) {
    for (QChar& each : text) {
        const char16_t code = each.unicode();
        const bool reorders = (code >= 0x202A && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
        if (code == '\t' || code == '\n' || code == '\r' || code == 0x2028 || code == 0x2029)
            each = QLatin1Char(' ');
        else if (each.category() == QChar::Other_Control || reorders || code >= 0xFFFE)
            each = QChar::ReplacementCharacter;
    }
    return text;
}

MeasuredText measuredText(const QString& text, const TextStyle& style) {
    MeasuredFont& cache = measuredFont(style);
    if (const auto found = cache.texts.constFind(text); found != cache.texts.constEnd()) return *found;
    if (cache.texts.size() >= kMaxCachedTexts) cache.texts.clear();
    const QString printable = printableLine(text);
    return *cache.texts.insert(text, {printable, QFontMetricsF(cache.font).horizontalAdvance(printable)});
}

// Returns the last boundary after `start` up to which the text fits, or `start` if there is none.
qsizetype lastFittingBoundary(QTextBoundaryFinder& finder, const QString& text, qsizetype start,
                              const QFontMetricsF& metrics, double width) {
    qsizetype fitting = start;
    finder.setPosition(start);
    for (qsizetype end = finder.toNextBoundary(); end > 0; end = finder.toNextBoundary()) {
        if (metrics.horizontalAdvance(text.mid(start, end - start).trimmed()) > width) break;
        fitting = end;
    }
    return fitting;
}

QStringList wrapParagraph(const QString& text, const QFontMetricsF& metrics, double width) {
    if (text.isEmpty()) return {QString()};

    // Unicode allows a break after a slash or a hyphen, and none before it. In a path they count as letters,
    // and so does the space in "200 ms".
    static const QRegularExpression kUnbroken(QStringLiteral("[/-]|(?<=\\d) (?=ms\\b)"));
    QTextBoundaryFinder words(QTextBoundaryFinder::Line,
                              QString(text).replace(kUnbroken, QStringLiteral("a")));
    QTextBoundaryFinder characters(QTextBoundaryFinder::Grapheme, text);

    QStringList lines;
    for (qsizetype start = 0; start < text.size();) {
        qsizetype end = lastFittingBoundary(words, text, start, metrics, width);
        if (end == start) end = lastFittingBoundary(characters, text, start, metrics, width);
        if (end == start) { // Not even one character fits.
            characters.setPosition(start);
            end = std::max(characters.toNextBoundary(), start + 1);
        }
        lines += text.mid(start, end - start).trimmed();
        start = end;
    }
    return lines;
}

} // namespace

QFont fontOf(const TextStyle& style) {
    return measuredFont(style).font;
}

QSizeF measureText(const QString& text, const TextStyle& style) {
    return {measuredText(text, style).width, style.size * kTextLineHeight};
}

QString elideText(const QString& text, const TextStyle& style, double width, Qt::TextElideMode mode) {
    const MeasuredText whole = measuredText(text, style);
    if (whole.width <= width) return text;
    // Kerning next to the ellipsis can make Qt's result slightly wider than requested.
    return QFontMetricsF(fontOf(style)).elidedText(whole.printable, mode, std::max(width - 1, 0.0));
}

QStringList wrapText(const QString& text, const TextStyle& style, double width) {
    if (text.isEmpty()) return {};
    MeasuredFont& cache = measuredFont(style);
    const std::pair key(text, width);
    if (const auto found = cache.wrapped.constFind(key); found != cache.wrapped.constEnd()) return *found;
    if (cache.wrapped.size() >= kMaxCachedTexts) cache.wrapped.clear();
    const QFontMetricsF metrics(cache.font);
    QStringList lines;
    for (const QString& paragraph : text.split(QLatin1Char('\n')))
        lines += wrapParagraph(printableLine(paragraph), metrics, width);
    return *cache.wrapped.insert(key, lines);
}

QRectF Canvas::text(const QString& text, const TextStyle& style, QPointF anchor, Qt::Alignment align) {
    if (text.isEmpty()) return {anchor, QSizeF(0, 0)};

    const MeasuredText measured = measuredText(text, style);
    const QSizeF size(measured.width, style.size * kTextLineHeight);

    // The share of the text's width that is left of the anchor.
    double left = 0;
    if (align.testFlag(Qt::AlignRight))
        left = 1;
    else if (align.testFlag(Qt::AlignHCenter))
        left = 0.5;

    // The share of its height that is above the anchor.
    double above = 0.5;
    if (align.testFlag(Qt::AlignBottom))
        above = 1;
    else if (align.testFlag(Qt::AlignTop))
        above = 0;

    const QRectF extent(anchor - QPointF(left * size.width(), above * size.height()), size);
    append({.kind = Shape::Kind::Text,
            .box = extent,
            .amount = style.size * kTextBaseline,
            .text = measured.printable,
            .style = style});
    return extent;
}

} // namespace viv
