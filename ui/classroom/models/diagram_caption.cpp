// Draws the card that describes the current step of a replay, or else the scene.
#include "ui/classroom/models/diagram.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/diagram_panels.h"
#include "ui/classroom/models/live_caption.h"
#include "ui/classroom/models/replay_text.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace viv {

static LiveCaption captionOfDiagram(const DiagramInput& input) {
    if (input.step != nullptr) return {ReplayText::captionOf(input.recording, *input.replay, *input.step)};
    if (input.now) return liveCaptionOf(input.recording, input.moment, *input.now);
    return {ProtocolText::summaryOf(input.recording, input.scene(), input.predicts)};
}

void drawCaption(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    constexpr double kPadding = 14, kLeading = 1.22;
    constexpr QSizeF kReplayButton(116, 38);
    const LiveCaption described = captionOfDiagram(input);
    const ProtocolText::Caption& caption = described.text;

    const QRectF card = area.adjusted(0, 6, 0, 0);
    QRectF inner = card.adjusted(kPadding, 6, -kPadding, -4);
    if (described.election != nullptr) {
        inner.setRight(inner.right() - kReplayButton.width() - kPadding);
        canvas.begin(FrameItem::Role::Background, QStringLiteral("replay")).bounds = QRectF(
            QPointF(inner.right() + kPadding, card.center().y() - kReplayButton.height() / 2), kReplayButton);
    }

    std::vector<std::pair<QString, TextStyle>> lines;
    double height = 0;
    // The text gets the largest size that fits. If none does, the last lines are left out.
    for (const auto& [title, detail] : {std::pair(25, 20), std::pair(22, 18), std::pair(18, 18)}) {
        lines.clear();
        height = 0;
        for (const auto& [text, style] : {std::pair(caption.title, TextStyle{.size = title, .bold = true}),
                                          std::pair(caption.reason, TextStyle{.size = detail})})
            for (const QString& line : wrapText(text, style, inner.width())) {
                lines.emplace_back(line, style);
                height += style.size * kLeading;
            }
        if (height <= inner.height()) break;
    }
    canvas.begin(FrameItem::Role::Label, QStringLiteral("caption"), caption.reason);
    canvas.box(card, {Hue::Raised}, {{Hue::Line}}, 10);
    const double gap = std::clamp((inner.height() - height) / double(lines.size()), 0.0, 12.0);
    double top = inner.top() + gap / 2;
    for (const auto& [line, style] : lines) {
        if (top + style.size * kLeading > inner.bottom() + 1) break;
        canvas.text(line, style, {inner.left(), top}, Qt::AlignLeft | Qt::AlignTop);
        top += style.size * kLeading + gap;
    }
    canvas.describe(oneAfterTheOther({ReplayText::tr("%1.").arg(caption.title), caption.reason}));
}

} // namespace viv
