#include "ui/chart/views/history_plot_layout.h"

#include "ensemble/election_scene.h"
#include "ensemble/ensemble.h"
#include "ui/bridge/text.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/style.h"

#include <QDateTime>
#include <QFontInfo>
#include <QFontMetricsF>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace viv {
namespace {

// Returns true if the key names its member by an ID. Otherwise its style only selects a colour, even if the
// history has an ID that was known earlier.
bool isNamedById(const zk::health::ChartKey& key) {
    return key.shortName == std::to_string(key.style);
}

constexpr int kSmallestPlotText = 8; // In pixels.
// In a larger ensemble, members with the same states share a lane if the text would otherwise shrink.
constexpr std::size_t kMaxSeparateLanes = 5;

std::chrono::seconds historyUtcOffset(zk::WallTime time) {
    return std::chrono::seconds(QDateTime::fromMSecsSinceEpoch(time.ms).offsetFromUtc());
}

// Returns the font, reduced to fit a row of this height.
QFont fontForPlotRow(QFont font, double height) {
    if (height < QFontMetricsF(font).height())
        font.setPixelSize(
            std::max(kSmallestPlotText, std::min(QFontInfo(font).pixelSize(), int(height) - 3)));
    return font;
}

// Lists sorted IDs, and abbreviates three or more consecutive ones: "1, 2, 4–9".
QString serverIdRanges(const std::vector<zk::Sid>& ids) {
    QStringList parts;
    for (std::size_t first = 0; first < ids.size(); ++first) {
        std::size_t last = first;
        while (last + 1 < ids.size() && ids[last + 1] == ids[last] + 1)
            ++last;
        parts += QString::number(ids[first]);
        if (last < first + 2) continue;
        parts.back() += u'\u2013' + QString::number(ids[last]);
        first = last;
    }
    return listed(parts);
}

// Narrows the span from `first` to `last` so that it keeps `gap` from the other bands, but includes `own`.
std::pair<double, double> roomBetweenBands(const std::vector<HistoryPlotLayout::Band>& bands,
                                           const HistoryPlotLayout::Band& own, double first, double last,
                                           double gap) {
    for (const HistoryPlotLayout::Band& other : bands) {
        if (other.note < own.note) first = std::max(first, std::min(own.box.left(), other.box.right() + gap));
        if (other.note > own.note) last = std::min(last, std::max(own.box.right(), other.box.left() - gap));
    }
    return {first, last};
}

// Returns true if both lanes end in the same state, and differ for too short a time to see in this chart.
bool lanesLookEqual(const std::vector<zk::health::StatePhase>& one,
                    const std::vector<zk::health::StatePhase>& other, const zk::health::Chart& chart) {
    if (one.empty() || other.empty() || one.back().state != other.back().state) return false;

    const auto visibleMs = [&chart](std::int64_t from, std::int64_t to) {
        return std::max<std::int64_t>(0, std::min(to, chart.to.ms) - std::max(from, chart.from.ms));
    };
    std::int64_t differentMs = visibleMs(std::min(one.front().from.ms, other.front().from.ms),
                                         std::max(one.back().to.ms, other.back().to.ms));
    for (const zk::health::StatePhase& first : one)
        for (const zk::health::StatePhase& second : other)
            if (first.state == second.state)
                differentMs -=
                    visibleMs(std::max(first.from.ms, second.from.ms), std::min(first.to.ms, second.to.ms));
    return differentMs <= (chart.to.ms - chart.from.ms) / 100;
}

// Returns the epoch of the last zxid that a member reported up to this time, or -1 if there is none.
std::int64_t reportedEpochAt(const zk::health::MemberHistory& member, std::int64_t ms) {
    const auto next =
        std::ranges::upper_bound(member.points, ms, {}, [](const auto& each) { return each.time.ms; });
    const auto last = std::find_if(std::make_reverse_iterator(next), member.points.rend(),
                                   [](const auto& each) { return each.zxid.has_value(); });
    return last == member.points.rend() ? -1 : last->zxid.value_or(zk::Zxid()).epoch();
}

// Returns a member's phases. Polls miss most elections, so a polled learner's phase is divided wherever its
// leader changes.
std::vector<zk::health::StatePhase> phasesByLeader(const HistoryPlotData& data, std::size_t member) {
    using enum zk::trace::ServerState;
    if (!data.history->polled) return data.lanes[member];

    std::set<std::int64_t> elections;
    for (const std::vector<zk::health::StatePhase>& lane : data.lanes)
        for (const zk::health::StatePhase& phase : lane)
            if (phase.state == Leading) elections.insert(phase.from.ms);

    std::vector<zk::health::StatePhase> phases;
    for (const zk::health::StatePhase& phase : data.lanes[member]) {
        phases.push_back(phase);
        if (phase.state != Following && phase.state != Observing) continue;

        for (auto next = elections.upper_bound(phase.from.ms); next != elections.end() && *next < phase.to.ms;
             ++next) {
            const std::int64_t end = std::next(next) == elections.end() ? phase.to.ms : *std::next(next);
            if (data.leaderOf(member, {*next - 1}) == data.leaderOf(member, {std::min(end, phase.to.ms) - 1}))
                continue;
            phases.back().to = {*next};
            phases.push_back({{*next}, phase.to, phase.state});
        }
    }
    return phases;
}

// Returns whom a polled learner followed at the last time in this period at which any member was LEADING.
std::optional<std::size_t> polledLeaderIn(const HistoryPlotData& data, std::size_t learner,
                                          std::int64_t fromMs, std::int64_t toMs) {
    std::int64_t lastMs = fromMs - 1;
    std::vector<std::size_t> leaders;
    for (std::size_t member = 0; member < data.lanes.size(); ++member)
        for (const zk::health::StatePhase& phase : data.lanes[member]) {
            if (phase.state != zk::trace::ServerState::Leading || phase.from.ms > toMs) continue;

            const std::int64_t endMs = std::min(toMs, std::max(phase.from.ms, phase.to.ms - 1));
            if (endMs < fromMs || endMs < lastMs) continue;
            if (std::exchange(lastMs, endMs) < endMs) leaders.clear();
            leaders.push_back(member);
        }

    std::vector<std::int64_t> epochs;
    epochs.reserve(leaders.size());
    for (const std::size_t leader : leaders)
        epochs.push_back(reportedEpochAt(data.history->members[leader], lastMs));
    const auto index =
        zk::ensemble::leaderOfPolled(reportedEpochAt(data.history->members[learner], lastMs), epochs);
    return index ? std::optional(leaders[*index]) : std::nullopt;
}

} // namespace

// During a partition, two members of a lab can be LEADING. A learner's leader is then in the learner's epoch,
// and has led for most of the learner's phase.
std::optional<std::size_t> HistoryPlotData::leaderOf(std::size_t member, zk::WallTime time) const {
    using enum zk::trace::ServerState;
    const auto own = std::find_if(lanes[member].rbegin(), lanes[member].rend(), [&](const auto& phase) {
        return phase.from.ms <= time.ms &&
               (phase.state == Leading || phase.state == Following || phase.state == Observing);
    });
    if (own == lanes[member].rend()) return {};
    if (own->state == Leading) return member;
    if (history->polled) return polledLeaderIn(*this, member, own->from.ms, std::min(own->to.ms, time.ms));

    std::optional<std::size_t> leader;
    const std::int64_t epoch = reportedEpochAt(history->members[member], std::min(own->to.ms, time.ms));
    std::tuple<bool, std::int64_t, std::int64_t> best;
    for (std::size_t other = 0; other < lanes.size(); ++other)
        for (const zk::health::StatePhase& phase : lanes[other]) {
            const std::int64_t from = std::max(phase.from.ms, own->from.ms),
                               to = std::min({phase.to.ms, own->to.ms, time.ms});
            if (phase.state != Leading || to < from) continue;

            const std::tuple rank(reportedEpochAt(history->members[other], to) == epoch, to - from,
                                  phase.from.ms);
            if (leader && rank < best) continue;
            leader = other;
            best = rank;
        }
    return leader;
}

void HistoryPlotLayout::update(QSize size, const QFont& labelFont, const Theme& theme) {
    size_ = size;
    labelFont_ = labelFont;
    theme_ = &theme;
    placeAreas();
    marks_ = {};
    const bool hasPhases = std::ranges::any_of(data_.lanes, [](const auto& lane) { return !lane.empty(); });
    if (data_.lines.runs.empty() && !hasPhases && !data_.statesOnly) return;
    placeValueAxis();
    placeTimeAxis();
    placeElections();
    placeEnds();
    placeLanes();
}

double HistoryPlotLayout::xOf(zk::WallTime time) const {
    const double share =
        double(time.ms - data_.lines.from.ms) / double(data_.lines.to.ms - data_.lines.from.ms);
    return area_.left() + area_.width() * std::clamp(share, 0.0, 1.0);
}

double HistoryPlotLayout::yOf(double value) const {
    return area_.bottom() - area_.height() * (value - data_.lines.low) / (data_.lines.high - data_.lines.low);
}

QString HistoryPlotLayout::laneText(zk::trace::ServerState state) const {
    if (data_.history->polled && state == zk::trace::ServerState::Crashed) return tr("NO RESPONSE");
    if (data_.history->polled && state == zk::trace::ServerState::Stopped) return tr("UNKNOWN");
    return stateWord(state);
}

// A slide shows zxids without thousands separators, as its table and its captions do.
QString HistoryPlotLayout::numberText(const std::string& label) const {
    QString text = fromUtf8(label);
    return data_.compact && text.contains(u'\u00b7') ? text.remove(u',') : text;
}

QString HistoryPlotLayout::laneName(std::size_t member) const {
    const QString name = fromUtf8(data_.keys[member].shortName);
    return isNamedById(data_.keys[member]) && !data_.compact ? tr("Server %1").arg(name) : name;
}

// A member without an ID is identified by its colour, because addresses are too long.
QString HistoryPlotLayout::endText(const zk::health::ChartEnd& end) const {
    std::vector<zk::Sid> ids;
    for (const std::size_t member : end.members)
        if (isNamedById(data_.keys[member])) ids.push_back(data_.keys[member].style);
    QString value = numberText(zk::health::zxidLabel(end.zxid));
    if (end.status) value = end.isBehind ? fromCore(end.status) : listed({value, fromCore(end.status)});
    const int count = int(end.members.size());
    if (count == 1) return ids.empty() ? value : tr("%1: %2").arg(laneName(end.members.front()), value);
    return tr("%1: %2").arg(std::ssize(ids) < count ? tr("%Ln servers", nullptr, count)
                                                    : tr("Servers %1").arg(serverIdRanges(ids)),
                            value);
}

// A compact plot has the members above their zxid or their status, so that its margin is narrow.
QStringList HistoryPlotLayout::endLines(const zk::health::ChartEnd& end) const {
    if (!data_.compact) return {endText(end)};
    // A bare range of IDs would look like a zxid.
    const bool isList =
        end.members.size() > 1 && std::ranges::all_of(end.members, [this](std::size_t member) {
            return isNamedById(data_.keys[member]);
        });
    return {isList ? tr("Servers %1").arg(rowName(end.members)) : rowName(end.members),
            end.status ? fromCore(end.status) : numberText(zk::health::zxidLabel(end.zxid))};
}

// Returns the height at which a member's line ends.
double HistoryPlotLayout::lastYOf(std::size_t member) const {
    const auto last = std::find_if(data_.lines.runs.rbegin(), data_.lines.runs.rend(),
                                   [&](const auto& run) { return run.member == member; });
    return yOf(last == data_.lines.runs.rend() ? data_.lines.low : last->points.back().value);
}

QString HistoryPlotLayout::rowName(const std::vector<std::size_t>& members) const {
    if (members.size() == 1) return laneName(members.front());

    std::vector<zk::Sid> ids;
    ids.reserve(members.size());
    for (const std::size_t member : members) {
        if (!isNamedById(data_.keys[member])) return tr("%Ln servers", nullptr, int(members.size()));
        ids.push_back(data_.keys[member].style);
    }
    std::ranges::sort(ids);
    return data_.compact ? serverIdRanges(ids) : tr("Servers %1").arg(serverIdRanges(ids));
}

// Gives each lane a row. If `combines` is true, members with IDs share a row if their lanes look equal.
void HistoryPlotLayout::assignRows(bool combines) {
    rows_.clear();
    for (std::size_t member = 0; member < data_.lanes.size(); ++member) {
        const auto shared = std::ranges::find_if(rows_, [&](const std::vector<std::size_t>& row) {
            return combines && isNamedById(data_.keys[member]) && isNamedById(data_.keys[row.front()]) &&
                   lanesLookEqual(data_.lanes[row.front()], data_.lanes[member], data_.lines);
        });
        (shared != rows_.end() ? *shared : rows_.emplace_back()).push_back(member);
    }
}

void HistoryPlotLayout::placeAreas() {
    const QFontMetricsF metrics(labelFont_);
    const double row = std::ceil(metrics.height());
    const double gap = data_.lanes.empty() ? 0 : std::ceil(row / 2) + 0.5;
    const double top = row + std::max(0.5, gap);
    // In a compact plot, the margin next to the last lane must be above the corner.
    const double bottom = std::max(row + 6, data_.compact ? data_.corner.height() + 1.0 : 0);
    const double room = std::max(2.0, size_.height() - top - gap - bottom);

    const bool isCrowded =
        data_.lanes.size() > kMaxSeparateLanes && double(data_.lanes.size()) * row > room * 0.45;
    assignRows(isCrowded && !data_.statesOnly);
    const double count = std::max(1.0, double(rows_.size()));

    // Exported charts are stacked, so they get the same margin.
    double labels =
        metrics.horizontalAdvance(data_.live ? QStringLiteral("000") : QStringLiteral("00,000,000"));
    for (const zk::health::ChartLabel& label : data_.lines.labels)
        labels = std::max(labels, metrics.horizontalAdvance(numberText(label.text)));
    if (!data_.lanes.empty() && !data_.compact)
        labels = std::max(labels, metrics.horizontalAdvance(tr("Server %1").arg(1000)));
    for (const std::vector<std::size_t>& members : rows_)
        if (members.size() > 1 || data_.compact)
            labels = std::max(
                labels, std::min(size_.width() * 0.3,
                                 QFontMetricsF(inBold(labelFont_)).horizontalAdvance(rowName(members))));
    const double left = std::ceil(labels) + 10;

    // The minimum keeps the plot from changing its width whenever a label does.
    const QFontMetricsF ends(data_.compact ? inBold(labelFont_) : labelFont_);
    double usual = 8 * row;
    if (data_.compact) {
        usual = ends.horizontalAdvance(stateWord(zk::trace::ServerState::Following)) + 6;
        for (const std::vector<zk::health::StatePhase>& lane : data_.lanes)
            if (!lane.empty())
                usual = std::max(usual, ends.horizontalAdvance(laneText(lane.back().state)) + 6);
    }
    double right = std::max<double>(data_.ends.empty() && data_.live && !data_.compact ? 3 : usual,
                                    data_.corner.width());
    for (const zk::health::ChartEnd& end : data_.ends)
        for (const QString& line : endLines(end))
            right =
                std::max(right, std::min(size_.width() * 0.4, std::ceil(ends.horizontalAdvance(line)) + 12));

    // The lanes take more than their share if that makes their text fit, and the lines keep three rows.
    double lane = std::floor(std::min(row + (data_.compact ? 10 : 4), room * 0.45 / count));
    if (isCrowded) lane = std::max(lane, std::floor(std::min(row, (room - 3 * row) / count)));
    if (lane <= kSmallestPlotText && room - count * (kSmallestPlotText + 1) >= 3 * row)
        lane = kSmallestPlotText + 1;
    const double lanes = double(rows_.size()) * lane;

    area_ = QRectF(left, top, std::max(1.0, size_.width() - left - right),
                   std::max(2.0, 2 * std::floor((room - lanes) / 2)));
    laneArea_ = QRectF(left, area_.bottom() + gap, area_.width(), lanes);
    if (data_.statesOnly)
        area_ = laneArea_ =
            QRectF(left, 0, std::max(1.0, size_.width() - left), std::max(2.0, size_.height() - row - 6));
}

void HistoryPlotLayout::placeValueAxis() {
    const Theme& theme = *theme_;
    const QFontMetricsF metrics(labelFont_);
    double free = size_.height(); // The next label must be above this position.
    for (const zk::health::ChartLabel& label : data_.lines.labels) {
        const double y = std::floor(yOf(label.value)) + 0.5, row = metrics.height();
        if (y > free) continue;
        free = y - row;
        const QString text = numberText(label.text);
        const double length = metrics.horizontalAdvance(text);
        marks_.grid.emplace_back(area_.left(), y, area_.right(), y);
        marks_.labels.push_back(
            {{area_.left() - 6 - length, y - row / 2, length, row}, text, labelFont_, theme.quiet});
    }
}

// A recorded history has no wall-clock times, so its labels count back from the present.
std::vector<std::pair<zk::WallTime, QString>> HistoryPlotLayout::timeTicks(int limit) const {
    std::vector<std::pair<zk::WallTime, QString>> ticks;
    if (!data_.history->recorded) {
        using Unit = zk::health::ChartTick::Unit;
        //: A date in the format of QDateTime::toString().
        QString date = tr("MMM d");
        const auto formatOf = [&date](Unit unit) -> QString {
            if (unit == Unit::Date) return date;
            return unit == Unit::Seconds ? QStringLiteral("HH:mm:ss") : QStringLiteral("HH:mm");
        };

        for (const auto& tick :
             zk::health::chartTicks(data_.lines.from, data_.lines.to, limit, historyUtcOffset))
            ticks.emplace_back(tick.time, QLocale().toString(QDateTime::fromMSecsSinceEpoch(tick.time.ms),
                                                             formatOf(tick.shows)));
        return ticks;
    }

    std::int64_t step = 0;
    for (const std::int64_t ms : {500, 1000, 2000, 5000, 10'000, 15'000, 30'000, 60'000, 180'000, 300'000}) {
        step = ms;
        if (data_.lines.to.ms - data_.lines.from.ms <= step * std::min(limit, 5)) break;
    }

    const std::int64_t origin = data_.pausedAt.value_or(data_.lines.to).ms;
    for (std::int64_t age = (origin - data_.lines.from.ms) / step * step;
         age > 0 && origin - age <= data_.lines.to.ms; age -= step)
        ticks.emplace_back(zk::WallTime{origin - age},
                           u'\u2212' + (step >= 60'000 ? tr("%1 min").arg(age / 60'000)
                                                       : tr("%L1 s").arg(double(age) / 1000)));
    return ticks;
}

void HistoryPlotLayout::placeTimeAxis() {
    const Theme& theme = *theme_;
    const QFontMetricsF metrics(labelFont_);
    const double top = laneArea_.bottom() + 5;
    double first = 0,
           last = size_.width() - data_.corner.width(); // The next label must be between these positions.

    if (data_.live) {
        const QString text = data_.pausedAt ? tr("paused") : tr("now");
        const double length = metrics.horizontalAdvance(text);
        marks_.labels.push_back({{area_.right() - length, top, length, metrics.height()},
                                 text,
                                 labelFont_,
                                 data_.pausedAt ? theme.accent : theme.quiet});
        last = area_.right() - length - 8;
    }

    const double widest = metrics.horizontalAdvance(QStringLiteral("00:00:00")) + 14;
    for (const auto& [time, text] : timeTicks(std::max(2, int(area_.width() / widest)))) {
        const double x = xOf(time), half = metrics.horizontalAdvance(text) / 2;
        if (x - half < first || x + half > last) continue;
        first = x + half + 8;
        marks_.grid.emplace_back(std::floor(x) + 0.5, top - 4, std::floor(x) + 0.5, top - 2);
        marks_.labels.push_back({{x - half, top, 2 * half, metrics.height()}, text, labelFont_, theme.quiet});
    }
}

// Returns the text of an election's label. Level 0 is the shortest, and any high level is the whole text.
QString HistoryPlotLayout::electionText(const zk::health::HistoryNote& note, std::size_t level) const {
    if (data_.lanes.empty()) return tr("Election");
    const QString text = fromCore(level < note.shorter.size() ? note.shorter[level] : note.text);
    return data_.canActivate(note) ? tr("%1 \u00b7 Replay").arg(text) : text;
}

// The labels share the row above the lines, and each is above its band. They first get their shortest text,
// and then grow while there is room. The newest election has priority.
void HistoryPlotLayout::placeElections() {
    constexpr std::size_t kLevels = 4;
    const Theme& theme = *theme_;
    const double row = std::ceil(QFontMetricsF(labelFont_).height());

    std::vector<std::size_t> order;
    for (std::size_t note = data_.notes.size(); note-- > 0;)
        if (!data_.notes[note].member) order.push_back(note);

    const double bottom = data_.compact ? area_.bottom() + 3 : laneArea_.bottom();
    for (const std::size_t note : order) {
        const double from = xOf(data_.notes[note].from), to = xOf(data_.notes[note].to);
        const double band = std::max(std::round(row * (data_.activatable ? 0.5 : 0.35)), to - from);
        marks_.bands.push_back({{(from + to - band) / 2, row + 1, band, bottom - row - 1}, note});
    }

    std::map<std::size_t, Label> placed;
    for (std::size_t level = 0; level < kLevels; ++level)
        for (const Band& band : marks_.bands) {
            const double anchor = std::max(area_.left(), band.box.left());
            double first = area_.left(), last = size_.width() - 4;
            for (const auto& [note, other] : placed) {
                if (note < band.note) first = std::max(first, other.box.right() + row);
                if (note > band.note) last = std::min(last, other.box.left() - row);
            }

            const QString text = electionText(data_.notes[band.note], level);
            const double length = QFontMetricsF(labelFont_).horizontalAdvance(text);
            const bool isBelowOthers = first > band.box.right() || last < anchor;
            if (isBelowOthers || length > last - first) continue;

            // A label above several bands is ambiguous, so only the shortest text may need that place.
            const auto [from, to] = roomBetweenBands(marks_.bands, band, first, last, row);
            if (length <= to - from)
                std::tie(first, last) = std::pair(from, to);
            else if (level > 0)
                continue;

            const bool isLink = data_.canActivate(data_.notes[band.note]);
            placed[band.note] = {
                {std::max(first, std::min(anchor - length / 2, last - length)), 0, length, row},
                text,
                labelFont_,
                isLink && !data_.compact ? theme.accent : theme.quiet,
                band.note};
        }

    for (const auto& [note, label] : placed)
        marks_.labels.push_back(label);
}

// A leader's lane is solid, and a learner's is soft. All other lanes are neutral.
HistoryPlotLayout::PhaseColours HistoryPlotLayout::coloursOf(std::size_t member,
                                                             const zk::health::StatePhase& phase) const {
    using enum zk::trace::ServerState;
    const Theme& theme = *theme_;
    const QColor grey = mixed(theme.ground, theme.quiet, 0.1), own = theme.lineOf(data_.keys[member].style);
    if (phase.state == Leading || phase.state == Standalone) return {own, theme.ground, own};
    if (phase.state == Looking) return {theme.ground, theme.quiet, theme.quiet};
    if (!zk::ensemble::isAwake(phase.state)) return {grey, theme.quiet, theme.quiet};

    const auto leader = data_.leaderOf(member, {std::max(phase.from.ms, phase.to.ms - 1)});
    if (!leader) return {grey, theme.text, theme.text};
    const zk::Sid style = data_.keys[*leader].style;
    return {theme.softOf(style), theme.lineOf(style), theme.lineOf(style)};
}

// Names the state of one phase, and how much a single member caught up in it, as far as that fits. Returns
// false if nothing fits.
bool HistoryPlotLayout::placePhase(const std::vector<std::size_t>& members,
                                   const zk::health::StatePhase& phase, const QRectF& cell,
                                   const QFont& font) {
    QStringList texts{laneText(phase.state)};
    for (const zk::health::HistoryNote& note : data_.notes)
        if (members.size() == 1 && note.member == members.front() && note.from.ms == phase.from.ms &&
            !note.shorter.empty())
            texts.prepend(QStringLiteral("%1 \u00b7 %2").arg(texts.back(), fromCore(note.shorter.front())));

    for (const QString& text : texts) {
        const QRectF box(cell.left() + 6, cell.top(), QFontMetricsF(font).horizontalAdvance(text),
                         cell.height());
        if (box.right() + 2 > cell.right()) continue;
        marks_.labels.push_back({box, text, font, coloursOf(members.front(), phase).text, {}, true});
        return true;
    }
    return false;
}

// Names a state that is too recent to fit in its lane in the right margin, unless another label is there.
void HistoryPlotLayout::placePresentState(std::size_t member, const zk::health::StatePhase& phase,
                                          const QRectF& cell, const QFont& font) {
    const QString text = laneText(phase.state);
    const QRectF box(area_.right() + 4, cell.top(), QFontMetricsF(font).horizontalAdvance(text),
                     cell.height());
    const auto overlaps = [&box](const Label& label) { return label.box.intersects(box); };
    if (box.right() > size_.width() || std::ranges::any_of(marks_.labels, overlaps)) return;

    marks_.labels.push_back({box, text, font, coloursOf(member, phase).beside});
}

void HistoryPlotLayout::placeLanes() {
    if (data_.lanes.empty()) return;

    const Theme& theme = *theme_;
    const double step = laneArea_.height() / double(rows_.size());
    const QFont font = fontForPlotRow(inBold(labelFont_), step);
    const QFontMetricsF metrics(font);
    const bool hasText = step > kSmallestPlotText;

    for (std::size_t row = 0; row < rows_.size(); ++row) {
        const std::size_t member = rows_[row].front();
        QRectF cell(0, laneArea_.top() + step * double(row), area_.left() - 6,
                    step - std::clamp(std::floor(step / 8), 1.0, 4.0));
        // Outside a slide, the name is also the legend of the member's own line.
        const bool isLegend = rows_[row].size() == 1 && !data_.compact;
        const QColor colour = isLegend ? theme.lineOf(data_.keys[member].style) : theme.text;
        const QString name = metrics.elidedText(rowName(rows_[row]), Qt::ElideMiddle, cell.width());
        cell.setLeft(cell.right() - (hasText ? metrics.horizontalAdvance(name) : 16));
        if (hasText)
            marks_.labels.push_back({cell, name, font, colour});
        else
            marks_.lanes.push_back({cell, colour});

        const std::vector<zk::health::StatePhase> phases = phasesByLeader(data_, member);
        for (const zk::health::StatePhase& phase : phases) {
            cell.setLeft(xOf(phase.from));
            cell.setRight(xOf(phase.to));
            const double gap = cell.width() > 6 ? 1 : 0;
            const bool isDashed = phase.state == zk::trace::ServerState::Looking && gap > 0;
            marks_.lanes.push_back({cell.adjusted(gap, 0, -gap, 0), coloursOf(member, phase).fill, isDashed});
            if (!hasText || placePhase(rows_[row], phase, cell, font)) continue;

            const bool isPresent = &phase == &phases.back() && cell.right() + 1 >= area_.right();
            if (data_.compact && isPresent) placePresentState(member, phase, cell, font);
        }
    }
}

// Each label is next to the end of its line, unless the other labels need that place.
void HistoryPlotLayout::placeEnds() {
    const Theme& theme = *theme_;
    const double row = std::ceil(QFontMetricsF(labelFont_).height());
    const double lines = data_.compact ? 2 : 1, left = area_.right() + 8;
    // A compact plot needs the margin next to the lanes for their present states.
    const bool staysAboveLanes =
        data_.compact && row + lines * row * double(data_.ends.size()) <= laneArea_.top();
    const double room = (staysAboveLanes ? laneArea_.top() : size_.height() - data_.corner.height()) - row;
    const auto count =
        std::min(std::ssize(data_.ends), std::ptrdiff_t(room / lines / (kSmallestPlotText + 1)));

    double top = row;
    for (std::ptrdiff_t index = 0; index < count; ++index) {
        const zk::health::ChartEnd& end = data_.ends[std::size_t(index)];
        const double step = std::min(row, std::floor(room / lines / double(count)));
        const QFont plain = fontForPlotRow(labelFont_, step);
        QFont font = data_.compact ? inBold(plain) : plain;
        const std::size_t first = end.members.front();
        const bool hasOwnLine = end.members.size() == 1 && !data_.compact;
        const auto owner = hasOwnLine ? std::optional(first) : data_.leaderOf(first, data_.lines.to);
        QColor colour = owner ? theme.lineOf(data_.keys[*owner].style) : theme.text;
        if (!data_.lanes[first].empty() && !zk::ensemble::isAwake(data_.lanes[first].back().state))
            colour = theme.quiet;

        top = std::max(top, std::min(lastYOf(first) - step * lines / 2,
                                     row + room - step * lines * double(count - index)));
        for (const QString& line : endLines(end)) {
            const QFontMetricsF metrics(font);
            const QString text = metrics.elidedText(line, Qt::ElideMiddle, size_.width() - left);
            marks_.labels.push_back({{left, top, metrics.horizontalAdvance(text), step}, text, font, colour});
            top += step;
            font = plain;
        }
    }
}

} // namespace viv
