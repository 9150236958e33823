// Draws the Timeline panel: a sequence diagram of the step so far, in which time runs downwards.
#include "ui/diagram/models/diagram_timeline_rows.h"

#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_panels.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <utility>

namespace viv {

namespace {

class TimelinePanel {
    Q_DECLARE_TR_FUNCTIONS(TimelinePanel)

  public:
    TimelinePanel(Canvas& canvas, const DiagramInput& input, const QRectF& area)
        : canvas_(canvas), input_(input), area_(area) {}
    void draw();

  private:
    using Role = FrameItem::Role;
    using State = zk::trace::ServerState;
    enum class Delivery { None, Lost, InFlight, Received }; // If arrows coincide, the last of these is drawn.

    static constexpr double kTimesWidth = 88, kMinPitch = 26, kStateWidth = 150, kLabelColumn = 164;

    void layOutLanes();
    void drawLifelines(double bottom);
    void drawServers();
    void drawArrows(const TimelineRow& row, double y);
    void drawMessageLabel(const TimelineRow& row, double y);
    void drawStates(const TimelineRow& row, double y);
    void drawIdle(const TimelineRow& row, Duration later, double y);
    void drawTime(const TimelineRow& row, double y);

    const Recording::Message& messageAt(std::size_t index) const {
        return input_.recording.messages()[index];
    }
    const zk::trace::Event& sendingOf(std::size_t index) const {
        return input_.recording.events()[messageAt(index).sending];
    }
    Delivery deliveryOf(const Recording::Message& message) const;
    static QString labelOf(const zk::trace::Event& sending);
    QString labelOf(const TimelineRow& row) const;
    QString summaryOf(const TimelineRow& row) const;
    static QString keyOf(const char* part, const TimelineRow& row);
    static Stroke strokeOf(Delivery delivery, Hue hue);
    static QString timeText(Duration time);

    Canvas& canvas_;
    const DiagramInput& input_;
    const QRectF area_;
    TimelineRows timeline_;
    std::map<ServerKey, double> lanes_; // The x coordinate of each lifeline.
    // Labels are on the arrows if the lifelines are far enough apart, and otherwise in a column on the right.
    bool labelsOnArrows_ = false, hasTimes_ = true;
    bool polled_ = false; // The console only polls the servers, so it sees no messages.
    double spacing_ = 0, top_ = 0, pitch_ = 0;
    QString lastTime_;
};

void TimelinePanel::draw() {
    layOutLanes();
    const std::vector<LegendEntry> legend{
        {Shape::Kind::Line, {}, strokeOf(Delivery::Received, Hue::Quiet), tr("received")},
        {Shape::Kind::Line, {}, strokeOf(Delivery::InFlight, Hue::Quiet), tr("in flight")},
        {Shape::Kind::Line, {}, strokeOf(Delivery::Lost, Hue::Quiet), tr("lost"), true}};

    top_ = area_.top() + kPanelHeadingHeight + (spacing_ >= 60 ? 28 : 44);
    const double bottom = area_.bottom() - legendHeight(legend, area_.width()) - 4;
    timeline_ = timelineRowsOf(input_, std::size_t(std::max(0.0, (bottom - top_) / kMinPitch)));
    const auto visible = std::ranges::count(timeline_.rows, false, &TimelineRow::hidden);
    pitch_ = std::min(48.0, (bottom - top_) / double(std::max<std::ptrdiff_t>(visible, 1)));

    const int hidden = int(timeline_.hiddenMessages);
    QString note = hidden > 0 ? tr("%Ln messages not shown", nullptr, hidden) : tr("time runs downwards");
    if (polled_) note = tr("messages are not reported");
    drawPanelHeading(canvas_, tr("Timeline"), area_, note);
    drawLifelines(bottom);
    drawServers();

    double y = top_ + pitch_ / 2;
    for (const TimelineRow& row : timeline_.rows) {
        if (row.hidden) continue;
        if (row.kind == TimelineRow::Kind::Messages) {
            drawArrows(row, y);
            drawMessageLabel(row, y);
        } else if (row.kind == TimelineRow::Kind::State) {
            drawStates(row, y);
        } else {
            // The previous row may combine events of different times, but it shows only the first.
            drawIdle(row, &row == timeline_.rows.data() ? row.idle : row.at - (&row - 1)->at, y);
        }
        drawTime(row, y);
        canvas_.describe(summaryOf(row));
        y += pitch_;
    }

    if (visible == 0) canvas_.describe(tr("No messages have been sent yet."));
    canvas_.legend(legend, QRectF(QPointF(area_.left(), bottom + 4), area_.bottomRight()));
}

void TimelinePanel::layOutLanes() {
    auto servers = input_.recording.sceneAt(input_.moment).servers;
    for (const ServerKey key : input_.timeline.hiddenServers)
        servers.erase(key);

    const double count = std::max(1.0, double(servers.size()));
    double left = area_.left() + kTimesWidth + kStateWidth / 2;
    spacing_ = (area_.right() - kStateWidth / 2 - left) / std::max(1.0, count - 1);

    labelsOnArrows_ = spacing_ >= kLabelColumn + 12;
    if (!labelsOnArrows_) {
        hasTimes_ = (area_.width() - kTimesWidth - kLabelColumn) / count >= 27;
        left = area_.left() + (hasTimes_ ? kTimesWidth : 0);
        spacing_ = (area_.right() - kLabelColumn - left) / count;
        left += spacing_ / 2;
    }

    for (const auto& [key, server] : servers) {
        lanes_[key] = left;
        polled_ |= server.inferred && !server.hasNoLog;
        left += spacing_;
    }
}

// A lifeline changes its style at each change of state, even if that row is hidden.
void TimelinePanel::drawLifelines(double bottom) {
    for (const auto& [key, x] : lanes_) {
        State state = timeline_.before.at(key);
        double from = top_, y = top_;
        const auto extend = [&, lane = x](double to) {
            const bool awake = zk::ensemble::isAwake(state);
            const Stroke stroke{
                {Hue::Quiet, 40}, awake ? 4.0 : 2.0, awake ? Stroke::Dash::Solid : Stroke::Dash::Dotted};
            if (to > from) canvas_.line(QPolygonF() << QPointF(lane, from) << QPointF(lane, to), stroke);
            from = to;
        };

        canvas_.begin(Role::Link, QStringLiteral("timeline:lifeline:%1").arg(input_.nameOf(key)),
                      tr("This line shows server %1 over time. It is dotted while the server is down.")
                          .arg(input_.nameOf(key)));

        for (const TimelineRow& row : timeline_.rows) {
            if (row.servers.contains(key)) {
                extend(row.hidden ? y : y + pitch_ / 2);
                state = row.state;
            }
            if (!row.hidden) y += pitch_;
        }
        extend(bottom - 2);
    }
}

void TimelinePanel::drawServers() {
    for (const auto& [key, server] : input_.recording.sceneAt(input_.moment).servers) {
        if (!lanes_.contains(key)) continue;
        const double x = lanes_.at(key), y = top_ - 16;
        const QString id = input_.nameOf(key);
        const Tint tint{input_.selected == key ? Hue::Accent : Hue::Text};
        canvas_
            .begin(Role::Label, QStringLiteral("timeline:server:%1").arg(input_.nameOf(key)),
                   server.hasNoLog ? ProtocolText::stateOf(server) : ClassroomTooltips::of(server.state))
            .server = key;

        if (spacing_ >= 60 && input_.recording.firstScene().unidentified.empty()) {
            const TextStyle style{22, tint, true};
            const double left = x - (26 + widthOfText(id, style)) / 2;
            if (!server.hasNoLog)
                canvas_.stateIcon(server.state, QRectF(left, y - 10, 20, 20), server.inferred);
            canvas_.text(id, style, {left + 26, y});
        } else {
            if (!server.hasNoLog)
                canvas_.stateIcon(server.state, QRectF(x - 9, y - 30, 18, 18), server.inferred);
            const TextStyle style{kSmallestText, tint, spacing_ >= 27 && id.size() <= 3};
            canvas_.text(id.size() > 3 ? elideText(id, style, spacing_, Qt::ElideLeft) : id, style,
                         {x, y + 2}, Qt::AlignCenter);
        }
    }
}

TimelinePanel::Delivery TimelinePanel::deliveryOf(const Recording::Message& message) const {
    if (message.received <= input_.moment) return Delivery::Received;
    return input_.recording.isLost(message) ? Delivery::Lost : Delivery::InFlight;
}

Stroke TimelinePanel::strokeOf(Delivery delivery, Hue hue) {
    if (delivery == Delivery::Lost) return {{Hue::Quiet}, 2, Stroke::Dash::Dashed};
    return {{hue}, 2.5, delivery == Delivery::Received ? Stroke::Dash::Solid : Stroke::Dash::Dotted};
}

// All messages of a row share one line. It has a dot at each sender, and an arrowhead or a cross at each
// receiver.
void TimelinePanel::drawArrows(const TimelineRow& row, double y) {
    std::map<double, Delivery> segments;                 // The key is the lifeline at the segment's left end.
    std::map<std::pair<double, int>, Delivery> arrivals; // The key is the lifeline and the direction.
    std::set<double> senders;
    for (const std::size_t index : row.messages) {
        const Recording::Message& message = messageAt(index);
        const double from = lanes_.at(message.from), to = lanes_.at(message.to);
        const auto raise = [delivery = deliveryOf(message)](Delivery& drawn) {
            drawn = std::max(drawn, delivery);
        };
        for (const auto& [key, x] : lanes_)
            if (std::min(from, to) <= x && x < std::max(from, to)) raise(segments[x]);
        raise(arrivals[{to, to > from ? 1 : -1}]);
        senders.insert(from);
    }

    const Hue hue = messageHue(sendingOf(row.messages.back()));
    canvas_.begin(Role::Link, keyOf("arrow", row), summaryOf(row)).index = row.messages.back();
    for (const auto& [x, delivery] : segments) {
        // The line ends inside an arrowhead, so that its cap does not blunt the tip.
        const double left = x + (arrivals.contains({x, -1}) ? 8 : 0);
        const auto next =
            std::ranges::find_if(lanes_, [at = x](const auto& lane) { return lane.second > at; });
        const double right = next->second - (arrivals.contains({next->second, 1}) ? 8 : 0);
        canvas_.line(QPolygonF() << QPointF(left, y) << QPointF(right, y), strokeOf(delivery, hue));
    }

    for (const double x : senders)
        canvas_.ellipse(QRectF(x - 4.5, y - 4.5, 9, 9), {hue});

    const double length = std::min(13.0, spacing_ / 3);
    for (const auto& [end, delivery] : arrivals) {
        const double tip = end.first - 2 * end.second, base = tip - length * end.second;
        if (delivery == Delivery::Lost)
            canvas_.cross({(tip + base) / 2, y}, 5, {{Hue::Text}, 3});
        else
            canvas_.polygon(QPolygonF()
                                << QPointF(tip, y) << QPointF(base, y - 5.5) << QPointF(base, y + 5.5),
                            {delivery == Delivery::Received ? hue : Hue::Ground}, {{hue}, 1.5});
    }
}

void TimelinePanel::drawMessageLabel(const TimelineRow& row, double y) {
    const QString text = labelOf(row);
    const zk::trace::Event& sending = sendingOf(row.messages.back());
    const double height = std::min(32.0, pitch_ - 1);
    QRectF box(0, y - height / 2, arrowLabelWidth(text), height);

    QStringList explanation{summaryOf(row), describeMessage(sending).whole,
                            ClassroomTooltips::of(categoryOf(sending))};
    const auto isLost = [this](std::size_t index) { return deliveryOf(messageAt(index)) == Delivery::Lost; };
    if (std::ranges::any_of(row.messages, isLost))
        explanation += ClassroomTooltips::of(ClassroomTooltips::InDiagram::LostMessage);
    canvas_.begin(Role::Message, keyOf("label", row), explanation.join(u'\n')).index = row.messages.back();

    if (labelsOnArrows_) {
        // The label is between the first message's sender and the next lifeline towards its receiver.
        const Recording::Message& first = messageAt(row.messages.front());
        const double side = first.to > first.from ? 1 : -1;
        box.moveCenter({lanes_.at(first.from) + side * (spacing_ / 2 - 4), y});
    } else {
        box.moveLeft(std::min(area_.right() - kLabelColumn + 4, area_.right() - box.width()));
    }
    drawArrowLabel(canvas_, text, messageHue(sending), box);
}

void TimelinePanel::drawStates(const TimelineRow& row, double y) {
    const Hue hue = zk::ensemble::isAwake(row.state) ? Hue::Text : Hue::Quiet;
    const QString word = ProtocolText::of(row.state, polled_);
    const TextStyle style{kSmallestText, {hue}, true};
    const QString explanation = summaryOf(row) + u'\n' +
                                (polled_ ? ClassroomTooltips::of(ClassroomTooltips::InDiagram::Inferred)
                                         : ClassroomTooltips::of(row.state));

    const double height = std::min(30.0, pitch_ - 2);
    for (const ServerKey key : row.servers) {
        canvas_
            .begin(Role::Label, keyOf("state", row) + QStringLiteral(":%1").arg(input_.nameOf(key)),
                   explanation)
            .server = key;

        QRectF box(0, 0, labelsOnArrows_ ? widthOfText(word, style) + 36 : std::min(height, spacing_ - 1),
                   height);
        box.moveCenter({lanes_.at(key), y});
        box.moveRight(std::min(box.right(), area_.right()));
        canvas_.box(box, {hue, labelsOnArrows_ ? 8 : 0}, {}, height / 2);

        const double iconLeft = labelsOnArrows_ ? box.left() + 6 : box.center().x() - 9;
        canvas_.stateIcon(row.state, QRectF(iconLeft, y - 9, 18, 18));
        if (labelsOnArrows_) canvas_.text(word, style, {iconLeft + 21, y});
    }

    if (labelsOnArrows_) return;
    canvas_.begin(Role::Label, keyOf("state", row), explanation);
    canvas_.text(word, style, {area_.right() - kLabelColumn + 14, y});
}

void TimelinePanel::drawIdle(const TimelineRow& row, Duration later, double y) {
    const double height = std::min(30.0, pitch_ - 3), left = area_.left() + (hasTimes_ ? kTimesWidth + 4 : 0);
    const QRectF band(left, y - height / 2, area_.right() - left, height);
    canvas_.begin(Role::Label,
                  QStringLiteral("timeline:idle:%1").arg((row.at - row.idle).time_since_epoch().count()),
                  tr("The timeline skips this period, in which the servers sent at most heartbeats and "
                     "repeated votes."));
    canvas_.box(band, {Hue::Raised}, {{Hue::Line}, 2, Stroke::Dash::Dashed}, 4);
    canvas_.text(tr("%1 later").arg(timeText(later)), kQuietText, band.center(), Qt::AlignCenter);
}

void TimelinePanel::drawTime(const TimelineRow& row, double y) {
    const QString text = timeText(row.at - std::max(input_.since, input_.recording.start()));
    if (!hasTimes_ || row.kind == TimelineRow::Kind::Idle || text == lastTime_) return;
    lastTime_ = text;
    canvas_.begin(
        Role::Label, keyOf("time", row),
        tr("This is the time since the start of the step or the recording. The rows are evenly spaced, "
           "regardless of the time between them."));
    const double right = area_.left() + std::max(kTimesWidth - 10, widthOfText(text, kQuietText));
    canvas_.text(text, kQuietText, {right, y}, Qt::AlignRight | Qt::AlignVCenter);
}

// --- Texts ---

QString TimelinePanel::timeText(Duration time) {
    const double ms = std::chrono::duration<double, std::milli>(time).count();
    if (ms < 999.5) return tr("%1 ms").arg(ms, 0, 'f', ms < 99.95 ? 1 : 0);
    // At most four digits fit, unless the time is several hours.
    return tr("%1 s").arg(ms / 1000, 0, 'f', std::clamp(6 - int(std::log10(ms + 0.5)), 0, 3));
}

QString TimelinePanel::keyOf(const char* part, const TimelineRow& row) {
    return QStringLiteral("timeline:%1:%2").arg(QLatin1String(part)).arg(row.event);
}

// Every label in the timeline starts with the message's name.
QString TimelinePanel::labelOf(const zk::trace::Event& sending) {
    const auto* const vote = sending.as<zk::trace::VoteSent>();
    if (vote == nullptr) return messageLabel(sending);
    return vote->vote.leader < 0 ? tr("VOTE request") : tr("VOTE for %1").arg(vote->vote.leader);
}

QString TimelinePanel::labelOf(const TimelineRow& row) const {
    const zk::trace::Event& last = sendingOf(row.messages.back());
    const QString name = fromUtf8(messageName(last)), label = labelOf(last);
    std::map<std::pair<ServerKey, ServerKey>, int> counts;
    int repeats = 0;
    bool equal = true;
    for (const std::size_t index : row.messages) {
        repeats = std::max(repeats, ++counts[{messageAt(index).from, messageAt(index).to}]);
        equal = equal && labelOf(sendingOf(index)) == label;
    }
    const QString times = repeats > 1 ? QStringLiteral(" ×%1").arg(repeats) : QString();
    const double room = labelsOnArrows_ ? spacing_ - 24 : kLabelColumn - 4;
    if (equal && arrowLabelWidth(label + times) <= room) return label + times;
    return arrowLabelWidth(name + times) <= room ? name + times : name;
}

QString TimelinePanel::summaryOf(const TimelineRow& row) const {
    if (row.kind == TimelineRow::Kind::Idle) return tr("The timeline skips %1.").arg(timeText(row.idle));
    if (row.kind == TimelineRow::Kind::State)
        return (row.servers.size() == 1 ? tr("Server %1 is now %2.") : tr("Servers %1 are now %2."))
            .arg(ProtocolText::list(input_.recording.firstScene(), row.servers),
                 ProtocolText::of(row.state, polled_));

    std::set<Sid> senders, receivers;
    for (const std::size_t index : row.messages) {
        senders.insert(messageAt(index).from);
        receivers.insert(messageAt(index).to);
    }

    const zk::trace::Event& last = sendingOf(row.messages.back());
    if (row.messages.size() == 1)
        return tr("Server %1 sends %2 to server %3.")
            .arg(ProtocolText::list(senders), labelOf(last), ProtocolText::list(receivers));
    return tr("%1 %2 messages. Senders: %3. Receivers: %4.")
        .arg(countText(row.messages.size()), fromUtf8(messageName(last)), ProtocolText::list(senders),
             ProtocolText::list(receivers));
}

} // namespace

QSizeF minimumTimelineSize(const DiagramInput& input) {
    const auto lanes = double(input.recording.sceneAt(input.moment).servers.size());
    return {std::max(440.0, 164 + 23.5 * lanes), input.hasQuestion() ? 240.0 : 340.0};
}

void drawTimeline(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    TimelinePanel(canvas, input, area).draw();
}

} // namespace viv
