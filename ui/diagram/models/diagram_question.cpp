// Lays out the question of a lesson. Each answer is a card with its key, its text and its raised hands.
#include "ui/diagram/models/diagram_caption.h"

#include "ui/diagram/models/diagram_panels.h"

#include <algorithm>
#include <vector>

namespace viv {

namespace {

constexpr double kAnswerGap = 6, kAnswerPadding = 7, kAnswerKey = 24, kAnswerLine = 22;
constexpr double kHandsWidth = 44;
constexpr TextStyle kAskStyle{.size = 20, .bold = true}, kAnswerStyle{};

// Returns the width of a card without its text.
double answerOverhead(const SlideQuestion& question) {
    return 3 * kAnswerPadding + kAnswerKey + (question.hands.empty() ? 0 : kHandsWidth);
}

// Returns the widths of the cards in each row. A row has as many cards as fit, and they fill it.
std::vector<std::vector<double>> answerRows(const SlideQuestion& question, double width) {
    std::vector<std::vector<double>> rows;
    std::vector<double> spare;
    for (const QString& answer : question.answers) {
        const double needed =
            std::min(width, widthOfText(answer, kAnswerStyle) + answerOverhead(question) + 2);
        if (rows.empty() || spare.back() < needed + kAnswerGap) {
            rows.emplace_back();
            spare.push_back(width + kAnswerGap);
        }
        rows.back().push_back(needed);
        spare.back() -= needed + kAnswerGap;
    }

    for (std::size_t row = 0; row < rows.size(); ++row)
        for (double& each : rows[row])
            each += spare[row] / double(rows[row].size());
    return rows;
}

void drawVerdict(Canvas& canvas, const QRectF& badge, bool isRight) {
    canvas.ellipse(badge, {isRight ? Hue::Leading : Hue::Crashed});
    const auto stroke = [&](const QList<QPointF>& points) {
        canvas.line(QPolygonF(points).translated(badge.center()), {{Hue::Ground}, 3});
    };
    if (isRight) return stroke({QPointF(-6, 0), QPointF(-2, 5), QPointF(6, -5)});
    stroke({QPointF(-5, -5), QPointF(5, 5)});
    stroke({QPointF(-5, 5), QPointF(5, -5)});
}

// Draws a count, and a bar along the card's lower edge whose length is that count's share of the largest.
void drawHands(Canvas& canvas, const SlideQuestion& question, std::size_t index, const QRectF& card,
               Hue hue) {
    const int hands = question.hands[index];
    canvas.text(QString::number(hands), {.bold = true}, {card.right() - kAnswerPadding, card.center().y()},
                Qt::AlignRight | Qt::AlignVCenter);
    if (hands == 0) return;

    const double length = (card.width() - 2 * kAnswerPadding) * hands / std::ranges::max(question.hands);
    canvas.box({card.left() + kAnswerPadding, card.bottom() - 5, length, 4}, {hue}, {}, 2);
}

// Draws an answer at the top of `place`, and returns the bottom of its card.
double drawAnswer(Canvas& canvas, const SlideQuestion& question, std::size_t index, QRectF place) {
    const QString &text = question.answers[qsizetype(index)], key = question.keys.value(qsizetype(index));
    const QStringList lines = wrapText(text, kAnswerStyle, place.width() - answerOverhead(question));
    place.setHeight(kAnswerLine * double(std::max<qsizetype>(lines.size(), 1)) + 2 * kAnswerPadding);

    const bool isRight = question.revealed && index == question.right;
    const bool isWrong = question.revealed && !isRight && question.chosen == index;
    const bool isMarked = isRight || isWrong || question.counting == index;
    Hue hue = question.revealed ? Hue::Quiet : Hue::Accent;
    if (isRight || isWrong) hue = isRight ? Hue::Leading : Hue::Crashed;

    canvas.begin(FrameItem::Role::Answer, QStringLiteral("answer:%1").arg(index)).index = index;
    canvas.box(place, isMarked ? Tint{hue, 12} : Tint{Hue::Ground},
               {{hue, hue == Hue::Quiet ? 45 : 100}, isMarked ? 3.0 : 1.5});

    const QRectF badge(place.left() + kAnswerPadding, place.center().y() - kAnswerKey / 2, kAnswerKey,
                       kAnswerKey);
    if (isRight || isWrong) {
        drawVerdict(canvas, badge, isRight);
    } else if (key != text) {
        canvas.box(badge, {hue}, {}, 6);
        canvas.text(key, {.tint = {Hue::OnAccent}, .bold = true}, badge.center(), Qt::AlignCenter);
    }

    QPointF start(badge.right() + kAnswerPadding, place.top() + kAnswerPadding + kAnswerLine / 2);
    for (const QString& line : lines) {
        canvas.text(line, kAnswerStyle, start);
        start.ry() += kAnswerLine;
    }

    if (!question.hands.empty()) drawHands(canvas, question, index, place, hue);
    if (!question.revealed || isRight) canvas.describe(QStringLiteral("%1: %2").arg(key, text));
    return place.bottom();
}

} // namespace

Frame layOutQuestion(const SlideQuestion& question, double width, bool explains) {
    const bool showsWhy = explains && question.revealed && !question.why.isEmpty();
    const QString& heading = showsWhy ? question.why : question.ask;
    const TextStyle style = showsWhy ? kAnswerStyle : kAskStyle;

    Canvas canvas({width, 0});
    canvas.begin(FrameItem::Role::Label, showsWhy ? QStringLiteral("why") : QStringLiteral("ask"));
    canvas.describe(heading);
    double bottom = 0;
    for (const QString& line : wrapText(heading, style, width))
        bottom = canvas.text(line, style, {0, bottom}, Qt::AlignLeft | Qt::AlignTop).bottom();

    std::size_t index = 0;
    for (const std::vector<double>& row : answerRows(question, width)) {
        QPointF corner(0, bottom + kAnswerGap);
        for (const double each : row) {
            bottom = std::max(bottom, drawAnswer(canvas, question, index++, {corner, QSizeF(each, 0)}));
            corner.rx() += each + kAnswerGap;
        }
    }

    Frame frame = canvas.releaseFrame();
    frame.size.setHeight(bottom + 2);
    return frame;
}

// The decision assumes a projector, so that a question does not change its place with the window's size.
const SlideQuestion* questionInPanel(const DiagramInput& input) {
    constexpr QSizeF kPanelOnProjector(500, 360), kClientsOnProjector(1000, 390);
    if (!input.hasQuestion() || input.view == View::Overview) return nullptr;

    const bool showsClients = input.view == View::Clients;
    const QSizeF room = showsClients ? kClientsOnProjector : kPanelOnProjector;
    const QSizeF least = showsClients ? minimumClientsSize(false, true) : minimumPanelSize(input);

    SlideQuestion question = input.lesson.value().question.value();
    question.hands.assign(std::size_t(question.answers.size()), 0); // Counting must not move it either.
    const double height = layOutQuestion(question, room.width(), false).size.height();
    const bool fits = least.height() + height <= room.height();
    return fits ? &input.lesson.value().question.value() : nullptr;
}

} // namespace viv
