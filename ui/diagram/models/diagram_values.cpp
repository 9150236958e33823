#include "ui/diagram/models/diagram_values.h"

#include "ensemble/scene_values.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace viv {

namespace {

class ServerValueText {
    Q_DECLARE_TR_FUNCTIONS(ServerValueText)
};

constexpr std::size_t kMaxValueRows = 4;
constexpr double kValueBoxHeight = 30, kValueBoxGap = 4, kValueNoteHeight = 23;
constexpr TextStyle kValueStyle{.size = 20, .bold = true};

// A line of text next to a server.
struct ValueRow {
    enum class Kind { Committed, Pending, Note };
    Kind kind = Kind::Note;
    QString text{};

    double height() const { return kind == Kind::Note ? kValueNoteHeight : kValueBoxHeight + kValueBoxGap; }
};
using ValueRows = std::vector<ValueRow>;

// Returns the latest values in at most `limit` boxes, followed by the notes.
ValueRows valueRowsOf(const DiagramInput& input, const SceneServer& server,
                      const zk::lesson::Drawing& drawing, std::size_t limit) {
    using Kind = ValueRow::Kind;
    using zk::lesson::Part;
    ValueRows rows;
    if (drawing.has(Part::Values)) {
        const Recording::Values& known = input.recording.values();
        const zk::ensemble::ServerValues values = zk::ensemble::valuesOf(server, known.writes);
        for (const zk::ensemble::LoggedWrite& write : values.committed)
            rows.push_back({Kind::Committed, writeText(write)});
        for (const zk::ensemble::LoggedWrite& write : values.pending)
            rows.push_back({Kind::Pending, writeText(write)});

        if (rows.empty() && known.areComplete && input.view == View::Overview)
            rows.push_back({Kind::Note, ServerValueText::tr("no data")});
    }
    if (rows.size() > limit) {
        const std::size_t hidden = rows.size() - limit;
        rows.erase(rows.begin(), rows.begin() + std::ptrdiff_t(hidden));
        rows.push_back({Kind::Note, ServerValueText::tr("%1 more").arg(hidden)});
    }

    if (drawing.has(Part::Zxids) && server.zxid)
        rows.push_back({Kind::Note, ServerValueText::tr("zxid %1").arg(ProtocolText::zxidOf(server))});
    if (const QString epoch = ProtocolText::epochOf(server);
        drawing.has(Part::Epochs) && epoch.front().isDigit())
        rows.push_back({Kind::Note, ServerValueText::tr("epoch %1").arg(epoch)});
    return rows;
}

QSizeF sizeOfValueRows(const ValueRows& rows, double widest) {
    QSizeF size(0, 0);
    for (const ValueRow& row : rows) {
        const bool isNote = row.kind == ValueRow::Kind::Note;
        const double width =
            isNote ? widthOfText(row.text, kQuietText) + 4 : widthOfText(row.text, kValueStyle) + 20;
        size = {std::max(size.width(), std::min(width, widest)), size.height() + row.height()};
    }
    return size;
}

// Returns a free place next to a server, preferably on the side that faces away from the ring.
std::optional<QRectF> placeValueRows(const Ring& ring, ServerKey key, QSizeF size, bool isTop,
                                     const LabelSpace& space) {
    constexpr double kGap = 12, kShortReach = 24, kLongReach = 44;
    const QRectF disc = ring.body(key);
    const double outwards = isTop || ring.outside(key).x() > disc.center().x() ? 1 : -1;
    const QPointF sideways((disc.width() + size.width()) / 2 + kGap, 0);
    const QPointF below(0, ring.bounds(key).bottom() - disc.center().y() + size.height() / 2 + kGap / 2);
    const QPointF above(0, -(disc.height() + size.height()) / 2 - kGap);

    for (const double reach : {kShortReach, kLongReach})
        for (const QPointF& offset : {outwards * sideways, below, above}) {
            const QRectF box = centredAt(disc.center() + offset, size);
            if (const auto place = space.nearestFree(box, reach)) return place;
        }
    return {};
}

void drawValueRow(Canvas& canvas, const ElectionScene& scene, ServerKey key, const ValueRow& row,
                  std::size_t index, const QRectF& box) {
    using Kind = ValueRow::Kind;
    const QString name = nameOf(scene, key);
    QString meaning = ServerValueText::tr("Server %1: %2.");
    if (row.kind == Kind::Committed) meaning = ServerValueText::tr("Server %1 has committed %2.");
    if (row.kind == Kind::Pending)
        meaning = ServerValueText::tr("Server %1 has stored %2, but has not committed it.");
    meaning = meaning.arg(name, row.text);

    const QString prefix = row.kind == Kind::Note ? QStringLiteral("note") : QStringLiteral("value");
    canvas.begin(FrameItem::Role::Entry, QStringLiteral("%1:%2:%3").arg(prefix, name).arg(index), meaning);
    canvas.describe(meaning);

    const bool isRunning = zk::ensemble::isRunning(scene.servers.at(key).state);
    TextStyle style = kValueStyle;
    if (row.kind == Kind::Committed) {
        style.tint = {isRunning ? Hue::Text : Hue::Quiet};
        canvas.box(box, {Hue::Quiet, isRunning ? 12 : 5}, {}, 6);
    } else if (row.kind == Kind::Pending) {
        style.tint = {supportedHueOf(scene, key)};
        canvas.box(box, {Hue::Ground}, {style.tint, 2, Stroke::Dash::Dashed}, 6);
    } else {
        style = kQuietText;
    }

    if (widthOfText(row.text, style) > box.width() - 8) style.size = kSmallestText;
    canvas.text(elideText(row.text, style, box.width() - 2, Qt::ElideMiddle), style, box.center(),
                Qt::AlignCenter);
}

} // namespace

bool includesServer(const zk::lesson::Drawing& drawing, const ElectionScene& scene, ServerKey key) {
    if (!scene.servers.contains(key)) return false;
    return drawing.servers.empty() || drawing.servers.contains(scene.idOf(key).value());
}

QString shortZnodeName(const std::string& path) {
    return path == "/" ? QStringLiteral("/") : fromUtf8(path).section(u'/', -1);
}

QString writeText(const zk::ensemble::LoggedWrite& write) {
    constexpr qsizetype kLongestValue = 40;
    QString name = shortZnodeName(write.path);
    if (!write.value) return ServerValueText::tr("Delete %1").arg(name);
    if (write.value->empty()) return name;
    return QStringLiteral("%1 = %2").arg(name, fromUtf8(*write.value).left(kLongestValue).simplified());
}

void drawServerValues(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene,
                      const zk::lesson::Drawing& drawing, const Ring& ring, double widest,
                      LabelSpace& space) {
    const auto isAbove = [&ring](const auto& one, const auto& other) {
        return ring.body(one.first).top() < ring.body(other.first).top();
    };
    const auto top = std::ranges::min_element(scene.servers, isAbove);

    // Either all servers have their rows or none has, because a server without any would look empty.
    for (std::size_t limit = kMaxValueRows; limit > 0; --limit) {
        LabelSpace trial = space;
        std::map<ServerKey, std::pair<ValueRows, QRectF>> placed;
        bool fits = true;
        for (const auto& [key, server] : scene.servers) {
            const ValueRows rows = valueRowsOf(input, server, drawing, limit);
            if (rows.empty() || !includesServer(drawing, scene, key)) continue;

            const auto box =
                placeValueRows(ring, key, sizeOfValueRows(rows, widest), key == top->first, trial);
            fits = box.has_value();
            if (!box) break;
            trial.occupy(*box);
            placed[key] = {rows, *box};
        }
        if (!fits) continue;

        for (const auto& [key, block] : placed) {
            QRectF box = block.second;
            for (std::size_t index = 0; index < block.first.size(); ++index) {
                const ValueRow& row = block.first[index];
                box.setHeight(std::min(row.height(), kValueBoxHeight));
                drawValueRow(canvas, scene, key, row, index, box);
                box.translate(0, row.height());
            }
        }
        space = trial;
        return;
    }
}

} // namespace viv
