// Lays out a slide: the header, the diagram, and the band with the note.
#include "ui/slides/models/slide.h"

#include <algorithm>

namespace viv {

namespace {

constexpr double kSlideHeader = 43, kSlideMargin = 16;
constexpr double kNoteLine = 26, kNotePadding = 8;
constexpr TextStyle kNoteStyle{.size = 20};

double slideHeaderHeight(const Slide& slide) {
    return slide.title.isEmpty() && slide.status.isEmpty() ? 0 : kSlideHeader;
}

QStringList noteLines(const Slide& slide, double width) {
    return wrapText(slide.note.value_or(QString()), kNoteStyle, width - 2 * kSlideMargin);
}

// The band has room for at least two lines, so that the diagram rarely moves from one note to the next.
double noteBandHeight(const Slide& slide, double width) {
    if (!slide.note) return 0;
    return kNoteLine * double(std::max<qsizetype>(noteLines(slide, width).size(), 2)) + 2 * kNotePadding;
}

void drawSlideHeader(Canvas& canvas, const Slide& slide, double width) {
    constexpr double kMiddle = 22;
    double room = width - 2 * kSlideMargin;
    if (!slide.status.isEmpty()) {
        const TextStyle style{.tint = {Hue::Quiet}};
        canvas.begin(FrameItem::Role::Label, QStringLiteral("status"));
        const QRectF extent = canvas.text(elideText(slide.status, style, room * 0.7), style,
                                          {width - kSlideMargin, kMiddle}, Qt::AlignRight | Qt::AlignVCenter);
        room -= extent.width() + 24;
    }
    if (slide.title.isEmpty()) return;

    TextStyle style{.size = 22, .bold = true};
    const QString title = slide.title.simplified();
    while (style.size > kSmallestText && measureText(title, style).width() > room)
        style.size -= 2;
    QStringList lines = wrapText(title, style, room);
    if (lines.size() > 2)
        lines = QStringList{lines[0], elideText(title.mid(lines[0].size()).trimmed(), style, room)};

    canvas.begin(FrameItem::Role::Label, QStringLiteral("title"));
    canvas.text(lines.value(0), style, {kSlideMargin, kMiddle},
                Qt::AlignLeft | (lines.size() > 1 ? Qt::AlignBottom : Qt::AlignVCenter));
    canvas.text(lines.value(1), style, {kSlideMargin, kMiddle}, Qt::AlignLeft | Qt::AlignTop);
}

void drawNoteBand(Canvas& canvas, const Slide& slide, const QRectF& band) {
    canvas.begin(FrameItem::Role::Background, QStringLiteral("band"));
    canvas.box(band, {Hue::Raised}, {}, 0);

    QPointF start = band.topLeft() + QPointF(kSlideMargin, kNotePadding + kNoteLine / 2);
    canvas.begin(FrameItem::Role::Label, QStringLiteral("note"));
    for (const QString& line : noteLines(slide, band.width())) {
        canvas.text(line, kNoteStyle, start);
        start.ry() += kNoteLine;
    }
}

// A wider slide needs fewer lines of text, so this enlarges the size in small steps until the content fits.
QSizeF sizeThatFits(const Slide& slide, const DiagramInput& input, QSizeF size) {
    constexpr int kMaxAttempts = 30;
    constexpr double kLargestStep = 1.06;
    for (int attempt = 1;; ++attempt) {
        const QSizeF around(0, slideHeaderHeight(slide) + noteBandHeight(slide, size.width()));
        const QSizeF least = minimumDiagramSize(input, size - around) + around;
        if (least.width() <= size.width() + 0.5 && least.height() <= size.height() + 0.5) return size;
        if (attempt == kMaxAttempts) return size.expandedTo(least);

        const double needed = std::max(least.width() / size.width(), least.height() / size.height());
        size *= std::min(needed, kLargestStep);
    }
}

} // namespace

QSizeF projectedSize(const Slide& slide, const DiagramInput& input, QSizeF screen) {
    // A presentation has a bar of buttons instead of the header. A lesson has another bar with its title.
    constexpr double kWhole = 585, kBetweenBars = 520;
    QSizeF smallest(900, kWhole);
    if (slideHeaderHeight(slide) == 0)
        smallest.setHeight(input.lesson ? kBetweenBars : kWhole - kSlideHeader);
    return screen.scaled(smallest, Qt::KeepAspectRatioByExpanding);
}

Frame layOutSlide(const Slide& slide, const DiagramInput& input, QSizeF size) {
    size = sizeThatFits(slide, input, size);
    const double header = slideHeaderHeight(slide), band = noteBandHeight(slide, size.width());
    if (header == 0 && band == 0) return layOutDiagram(input, size);

    Canvas canvas(size);
    for (const QString& text : {slide.title, slide.status, slide.note.value_or(QString())})
        canvas.describe(text);
    drawSlideHeader(canvas, slide, size.width());
    canvas.add(layOutDiagram(input, size - QSizeF(0, header + band)), {0, header});
    if (slide.note) drawNoteBand(canvas, slide, {0, size.height() - band, size.width(), band});
    return canvas.releaseFrame();
}

} // namespace viv
