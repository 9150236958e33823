#include "ui/diagram/models/diagram_goals.h"

#include <QCoreApplication>
#include <QPolygonF>

#include <algorithm>

namespace viv {

namespace {

class GoalText {
    Q_DECLARE_TR_FUNCTIONS(GoalText)
};

constexpr double kGoalsGap = 6, kGoalsPadding = 18, kLeastGoalsCard = 112;
constexpr double kGoalMark = 26, kGoalIndent = kGoalsPadding + kGoalMark + 12;
constexpr double kGoalLine = 34, kGoalNoteLine = 28, kGoalsMargin = 7;
constexpr QSizeF kHintButton(96, 36);

void drawGoalMark(Canvas& canvas, QPointF centre, bool isMet) {
    const QRectF circle(centre - QPointF(kGoalMark, kGoalMark) / 2, QSizeF(kGoalMark, kGoalMark));
    if (!isMet) return canvas.ellipse(circle, {Hue::Ground}, {{Hue::Quiet}, 2.5});

    canvas.ellipse(circle, {Hue::Leading});
    canvas.line(QPolygonF({{-6, 0}, {-2, 5}, {6, -5}}).translated(centre), {{Hue::Ground}, 3});
}

// Returns the goals and the note. The frame is as tall as they need.
Frame layOutGoals(const SlideExercise& exercise, double width) {
    const double room =
        width - kGoalIndent - 2 * kGoalsPadding - (exercise.offersHint ? kHintButton.width() : 0);
    Canvas canvas({width, 0});
    double top = 0;
    const auto drawLines = [&](const QString& text, const TextStyle& style, double height) {
        for (const QString& line : wrapText(text, style, room)) {
            canvas.text(line, style, {kGoalIndent, top + height / 2});
            top += height;
        }
    };

    for (qsizetype index = 0; index < exercise.goals.size(); ++index) {
        const bool isCurrent = index == exercise.met;
        canvas.begin(FrameItem::Role::Label, QStringLiteral("goal:%1").arg(index));
        drawGoalMark(canvas, {kGoalsPadding + kGoalMark / 2, top + kGoalLine / 2}, index < exercise.met);
        drawLines(exercise.goals[index],
                  {.size = 22, .tint = {isCurrent ? Hue::Text : Hue::Quiet}, .bold = isCurrent}, kGoalLine);
    }

    if (!exercise.note.isEmpty()) {
        const Hue ink = exercise.isNoteAnError ? Hue::Crashed : Hue::Text;
        canvas.begin(FrameItem::Role::Label, QStringLiteral("goalNote"));
        drawLines(exercise.note, {.size = 20, .tint = {ink}, .bold = exercise.isSolved()}, kGoalNoteLine);
    }

    Frame frame = canvas.releaseFrame();
    frame.size.setHeight(top);
    return frame;
}

} // namespace

// The card always has room for a note, so that the servers do not move when one appears.
double goalsHeight(const SlideExercise& exercise, double width) {
    const double reserved = exercise.note.isEmpty() ? kGoalNoteLine : 0;
    const double needed = layOutGoals(exercise, width).size.height() + reserved + 2 * kGoalsMargin;
    return kGoalsGap + std::max(kLeastGoalsCard, needed);
}

void drawGoals(Canvas& canvas, const SlideExercise& exercise, const QRectF& area) {
    const QRectF card = area.adjusted(0, kGoalsGap, 0, 0);
    const Stroke edge = exercise.isSolved() ? Stroke{{Hue::Leading}, 3} : Stroke{{Hue::Line, 60}, 1};
    canvas.begin(FrameItem::Role::Background, QStringLiteral("card"));
    canvas.box(card, {Hue::Raised}, edge, 10);

    const Frame goals = layOutGoals(exercise, card.width());
    canvas.add(goals, {card.left(), card.center().y() - goals.size.height() / 2});
    for (const QString& sentence : goalSentencesOf(exercise))
        canvas.describe(sentence);

    if (!exercise.offersHint) return;
    const QPointF corner(card.right() - kGoalsPadding - kHintButton.width(),
                         card.center().y() - kHintButton.height() / 2);
    canvas.begin(FrameItem::Role::Background, QStringLiteral("hint")).bounds = QRectF(corner, kHintButton);
}

QStringList goalSentencesOf(const SlideExercise& exercise) {
    QStringList sentences;
    for (qsizetype index = 0; index < exercise.goals.size(); ++index)
        sentences += (index < exercise.met ? GoalText::tr("Goal met: %1") : GoalText::tr("Goal: %1"))
                         .arg(exercise.goals[index]);
    if (!exercise.note.isEmpty()) sentences += exercise.note;
    return sentences;
}

} // namespace viv
