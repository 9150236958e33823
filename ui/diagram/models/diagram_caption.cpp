#include "ui/diagram/models/diagram_caption.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_overview.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/replay/models/live_caption.h"
#include "ui/replay/models/replay_text.h"

#include <QCoreApplication>
#include <QTextBoundaryFinder>

#include <algorithm>
#include <utility>
#include <vector>

namespace viv {

namespace {

class CaptionText {
    Q_DECLARE_TR_FUNCTIONS(CaptionText)
};

constexpr double kCaptionHeight = 96, kLessonCaptionHeight = 118, kStackedCaptionHeight = 160;
constexpr double kCaptionGap = 6; // The space above the card.
constexpr QMarginsF kCaptionPadding(14, 6, 14, 4);
constexpr double kCaptionLeading = 1.22;

struct CaptionLines {
    std::vector<std::pair<QString, TextStyle>> lines;
    double height = 0;
};

// Returns true if the input has a question that replaces the caption.
bool asksInCaption(const DiagramInput& input) {
    return input.lesson && input.lesson->question && questionInPanel(input) == nullptr;
}

ProtocolText::Caption captionOfLesson(const SlideStep& step) {
    if (!step.question || !step.question->revealed) return {step.title, step.text};

    const SlideQuestion& question = *step.question;
    const QString answer = question.answers.value(qsizetype(question.right));
    if (!question.chosen) return {CaptionText::tr("The correct answer is “%1”").arg(answer), question.why};
    return {(question.chosen == question.right ? CaptionText::tr("Correct: %1")
                                               : CaptionText::tr("Incorrect. The answer is “%1”"))
                .arg(answer),
            question.why};
}

LiveCaption captionOfDiagram(const DiagramInput& input) {
    if (asksInCaption(input)) return {};
    if (input.lesson) return {captionOfLesson(*input.lesson)};
    if (input.step != nullptr) return {ReplayText::captionOf(input.recording, *input.replay, *input.step)};
    if (input.now) return liveCaptionOf(input.recording, input.moment, *input.now, input.predicts);
    return {ProtocolText::summaryOf(input.recording, input.scene(), input.predicts)};
}

// Returns the lines in the largest size that fits the room, or else in the smallest size.
CaptionLines wrapCaption(const ProtocolText::Caption& caption, const QString& problem, QSizeF room,
                         Hue ink = Hue::Text) {
    CaptionLines wrapped;
    for (const auto& [title, detail] : {std::pair(25, 20), {22, 20}, {22, 18}, {20, 18}}) {
        wrapped = {};
        for (const auto& [text, style] : {std::pair(caption.title, TextStyle{.size = title, .bold = true}),
                                          {caption.reason, {.size = detail, .tint = {ink}}},
                                          {problem, {.tint = {Hue::Crashed}, .bold = true}}})
            for (const QString& line : wrapText(text, style, room.width())) {
                wrapped.lines.emplace_back(line, style);
                wrapped.height += style.size * kCaptionLeading;
            }
        if (wrapped.height <= room.height()) break;
    }
    return wrapped;
}

// Drops whole sentences from the end of a generated caption until it fits. The tooltip still has them all.
CaptionLines wrapSentences(ProtocolText::Caption caption, QSizeF room) {
    while (true) {
        CaptionLines wrapped = wrapCaption(caption, {}, room, Hue::Quiet);
        QTextBoundaryFinder sentences(QTextBoundaryFinder::Sentence, caption.reason);
        sentences.toEnd();
        const qsizetype last = sentences.toPreviousBoundary();
        if (wrapped.height <= room.height() + 1 || last <= 0) return wrapped;
        caption.reason = caption.reason.left(last).trimmed();
    }
}

QRectF insideOfCaption(const QRectF& area) {
    return area.adjusted(0, kCaptionGap, 0, 0).marginsRemoved(kCaptionPadding);
}

} // namespace

double captionHeight(const DiagramInput& input, double width, bool stacked) {
    if (!input.captioned) return 0;
    if (input.lesson && input.lesson->exercise) return goalsHeight(*input.lesson->exercise, width);
    if (!input.lesson) return stacked ? kStackedCaptionHeight : kCaptionHeight;

    const double usual = stacked ? kStackedCaptionHeight : kLessonCaptionHeight;
    const QSizeF room = insideOfCaption({0, 0, width, usual}).size();
    double needed = wrapCaption(captionOfDiagram(input).text, input.lesson->problem, room).height;
    if (asksInCaption(input))
        needed += layOutQuestion(input.lesson.value().question.value(), room.width(), true).size.height();
    return usual + std::max(0.0, needed - room.height());
}

QStringList captionPartsOf(const SlideStep& step) {
    if (step.exercise) return goalSentencesOf(*step.exercise);
    if (!step.question || step.question->revealed) {
        const ProtocolText::Caption caption = captionOfLesson(step);
        return {caption.title, caption.reason, step.problem};
    }

    const SlideQuestion& question = *step.question;
    QStringList parts{question.ask};
    for (qsizetype each = 0; each < question.answers.size(); ++each)
        parts += QStringLiteral("%1: %2").arg(question.keys.value(each), question.answers[each]);
    return parts;
}

void drawCaption(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    if (input.lesson && input.lesson->exercise) return drawGoals(canvas, *input.lesson->exercise, area);

    constexpr QSizeF kReplayButton(116, 38);
    const LiveCaption described = captionOfDiagram(input);
    const ProtocolText::Caption& caption = described.text;
    const QString problem = input.lesson ? input.lesson->problem : QString();

    const QRectF card = area.adjusted(0, kCaptionGap, 0, 0);
    QRectF inner = insideOfCaption(area);
    if (described.election != nullptr) {
        canvas.begin(FrameItem::Role::Background, QStringLiteral("replay")).bounds = QRectF(
            QPointF(inner.right() - kReplayButton.width(), card.center().y() - kReplayButton.height() / 2),
            kReplayButton);
        inner.setRight(inner.right() - kReplayButton.width() - kCaptionPadding.right());
    }

    canvas.begin(FrameItem::Role::Background, QStringLiteral("card"));
    canvas.box(card, {Hue::Raised}, {{Hue::Line, 60}, 1}, 10);
    if (hasSentenceCaption(input)) return drawSentenceCaption(canvas, caption.title, inner);
    if (asksInCaption(input)) {
        const Frame question = layOutQuestion(input.lesson.value().question.value(), inner.width(), true);
        const double spare = problem.isEmpty() ? inner.height() - question.size.height() : 0;
        canvas.add(question, inner.topLeft() + QPointF(0, spare / 2));
        inner.setTop(inner.top() + question.size.height());
    }

    const CaptionLines wrapped =
        input.lesson ? wrapCaption(caption, problem, inner.size()) : wrapSentences(caption, inner.size());
    if (wrapped.lines.empty()) return;

    canvas.begin(FrameItem::Role::Label, QStringLiteral("caption"),
                 input.lesson ? QString() : caption.reason);
    const double gap =
        std::clamp((inner.height() - wrapped.height) / double(wrapped.lines.size()), 0.0, 12.0);
    double top = inner.top() + gap / 2;
    for (const auto& [line, style] : wrapped.lines) {
        if (top + style.size * kCaptionLeading > inner.bottom() + 1) break;
        canvas.text(line, style, {inner.left(), top}, Qt::AlignLeft | Qt::AlignTop);
        top += style.size * kCaptionLeading + gap;
    }

    const QString title = caption.title.isEmpty() ? QString() : ReplayText::tr("%1.").arg(caption.title);
    canvas.describe(oneAfterTheOther({title, caption.reason, problem}));
}

} // namespace viv
