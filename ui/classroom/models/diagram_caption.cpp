// Draws the card that describes the current step during the replay of an election.
#include "ui/classroom/models/diagram.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/diagram_panels.h"
#include "ui/classroom/models/election_text.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace viv {

void drawStepCaption(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    constexpr double kPadding = 14, kLeading = 1.22;
    const ElectionStep& step = *input.step;
    const ProtocolText::Caption caption =
        ElectionText::captionOf(step, input.recording.sceneAt(input.moment));
    const auto& steps = input.election->steps;
    QString place = ElectionText::tr("Step %1 of %2").arg(&step - steps.data() + 1).arg(steps.size());
    // Steps that happened at the same moment have no length of their own.
    if (step.length >= std::chrono::microseconds(5))
        place =
            ElectionText::tr("%1 · real time: %2").arg(place, ElectionText::stepDurationText(step.length));

    const QRectF card = area.adjusted(0, 6, 0, 0), inner = card.adjusted(kPadding, 6, -kPadding, -4);
    std::vector<std::pair<QString, TextStyle>> lines;
    double height = 0;
    // The text gets the largest size that fits. If none does, the last lines are left out.
    for (const auto& [title, detail] :
         {std::pair(30, 22), std::pair(26, 20), std::pair(22, 18), std::pair(18, 18)}) {
        lines.clear();
        height = 0;
        for (const auto& [text, style] :
             {std::pair(caption.title, TextStyle{.size = title, .bold = true}),
              std::pair(caption.reason, TextStyle{.size = detail}), std::pair(place, kQuietText)})
            for (const QString& line : wrapText(text, style, inner.width())) {
                lines.emplace_back(line, style);
                height += style.size * kLeading;
            }
        if (height <= inner.height()) break;
    }
    canvas.begin(FrameItem::Role::Label, QStringLiteral("caption"), caption.reason);
    canvas.box(card, {Hue::Raised}, {{Hue::Line}}, 10);
    const double gap = std::clamp((inner.height() - height) / double(lines.size()), 0.0, 8.0);
    double top = inner.top() + gap / 2;
    for (const auto& [line, style] : lines) {
        if (top + style.size * kLeading > inner.bottom() + 1) break;
        canvas.text(line, style, {inner.left(), top}, Qt::AlignLeft | Qt::AlignTop);
        top += style.size * kLeading + gap;
    }
    canvas.describe(oneAfterTheOther({ElectionText::tr("%1.").arg(caption.title), caption.reason}));
}

} // namespace viv
