// Draws the table of votes and the tally.
#include "ui/diagram/models/diagram.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/classroom_tooltips.h"
#include "ui/diagram/models/diagram_panels.h"
#include "ui/diagram/models/server_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <vector>

namespace viv {

using zk::trace::ServerState;

namespace {

class VoteText {
    Q_DECLARE_TR_FUNCTIONS(VoteText)
};

constexpr double kVoteHeaderHeight = 26, kVoteLineHeight = 22;
constexpr double kLargestVoteRow = 72, kTwoLineVoteRow = 47, kVoteIndent = 6;
constexpr double kLargeTallyHeight = 70, kWidestServerName = 130;

// The heights of the panel's parts, which depend only on the area and the number of servers. A part that does
// not fit has a height of 0.
struct VoteHeights {
    double row = kVoteLineHeight, tally = 0;
};

VoteHeights voteHeights(const ElectionScene& scene, double height, bool keepsDetails) {
    const double rows = std::max(double(scene.servers.size()), 1.0);
    VoteHeights heights;
    double rest = height - kVoteHeaderHeight - rows * heights.row;

    const auto take = [&rest](double needed) {
        if (needed > rest) return 0.0;
        rest -= needed;
        return needed;
    };
    const auto growRows = [&](double limit) {
        const double more = std::clamp(rest / rows, 0.0, limit - heights.row);
        heights.row += more;
        rest -= more * rows;
    };

    // The parts get their room in the order of their importance.
    if (scene.voters() > 1 && !ProtocolText::isPolled(scene))
        heights.tally = take(scene.votesInGroups() ? 70 : 44);
    growRows(25);
    // The large tally must not take the second line of the reasons.
    const double forReasons = keepsDetails ? rows * (kTwoLineVoteRow - heights.row) : 0;
    if (heights.tally > 0 && rest - forReasons >= kLargeTallyHeight - heights.tally)
        heights.tally += take(kLargeTallyHeight - heights.tally);
    growRows(kLargestVoteRow);
    return heights;
}

bool isElecting(const SceneServer& server) {
    return !server.observer && server.state == ServerState::Looking;
}

// Returns the server's vote during an election, and its role afterwards.
QString voteCell(const SceneServer& server, bool showsChange) {
    if (server.isOutsider) return QStringLiteral("\u2013");
    if (server.observer) return VoteText::tr("observer");
    if (server.state == ServerState::Leading) return VoteText::tr("leads");
    if (server.inferred && server.state == ServerState::Following) return VoteText::tr("follows");
    if (!server.vote || !server.isUp() || server.state == ServerState::Standalone)
        return QStringLiteral("\u2013");
    const Sid leader = server.vote->leader;
    if (!isElecting(server)) return VoteText::tr("follows %1").arg(leader);
    if (!showsChange || !server.before || server.before->leader == leader) return QString::number(leader);
    return QStringLiteral("%1 \u2192 %2").arg(server.before->leader).arg(leader);
}

// Returns the reason why a server's role no longer matches the network, or an empty string.
QString voteWarning(const ElectionScene& scene, ServerKey key, const SceneServer& server) {
    if (ProtocolText::lacksQuorum(scene, key)) return VoteText::tr("has no quorum");
    if (server.state != ServerState::Following || !server.vote || server.inferred) return {};
    const auto leader = scene.servers.find(server.vote->leader);
    const bool reachable = leader != scene.servers.end() &&
                           (leader->second.isUp() || leader->second.hasNoLog) &&
                           scene.joined(key, leader->first);
    return reachable ? QString() : VoteText::tr("lost its leader");
}

QString describeVote(const ElectionScene& scene, ServerKey key, const SceneServer& server) {
    const QString name = nameOf(scene, key);
    if (server.isOutsider)
        return VoteText::tr("Server %1 is not a member, so its vote does not count.").arg(name);
    if (server.observer) return VoteText::tr("Server %1 is an observer and does not vote.").arg(name);
    if (!server.vote || !server.isUp() || server.state == ServerState::Standalone) return {};
    if (server.state == ServerState::Leading) return VoteText::tr("Server %1 is the leader.").arg(name);
    return (isElecting(server) ? VoteText::tr("Server %1 votes for server %2.")
                               : VoteText::tr("Server %1 follows server %2."))
        .arg(name, nameOf(scene, server.vote->leader));
}

// Returns the tooltip of a row. Only this shows the numbers in the vote, which belong to the candidate.
QString explainVote(const ElectionScene& scene, ServerKey key) {
    const SceneServer& server = scene.servers.at(key);
    if (server.hasNoLog) return ProtocolText::missingLogs(scene);

    QStringList lines = {describeVote(scene, key, server), ProtocolText::reasonOf(scene, key).sentence};
    if (isElecting(server) && server.vote) lines += ProtocolText::of(*server.vote);
    if (!server.isUp())
        lines += server.inferred ? ClassroomTooltips::of(ClassroomTooltips::InDiagram::Inferred)
                                 : ClassroomTooltips::of(server.state);
    lines.removeAll(QString());
    return lines.join(QLatin1Char('\n'));
}

class VoteTable {
  public:
    VoteTable(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene, const QRectF& area,
              double rowHeight);
    void drawHeader() const;
    void drawRow(ServerKey key, double top, bool selected) const;

  private:
    enum Column : std::size_t { Server, Epoch, Zxid, Round, Vote, Reason, Columns };
    QString title(Column column) const;
    QString cell(Column column, ServerKey key) const;
    TextStyle style(Column column) const;
    void placeColumns();
    bool fitsReason(const QString& text, const TextStyle& textStyle) const;
    ProtocolText::Reason shownReason(ServerKey key) const;
    QString whyNoVote(ServerKey key) const;
    void drawVote(ServerKey key, double middle) const;
    void drawReason(ServerKey key, double middle) const;

    Canvas& canvas_;
    const DiagramInput& input_;
    const ElectionScene& scene_;
    const QRectF area_;
    const double rowHeight_;
    int textSize_ = kSmallestText;
    double gap_ = 15;
    bool showsRound_ = false;
    std::array<double, Columns> left_{};
};

VoteTable::VoteTable(Canvas& canvas, const DiagramInput& input, const ElectionScene& scene,
                     const QRectF& area, double rowHeight)
    : canvas_(canvas), input_(input), scene_(scene), area_(area), rowHeight_(rowHeight) {
    // The older election has no rounds, and polled servers do not report theirs. A replay has the round in
    // its footer.
    showsRound_ = input.step == nullptr && std::ranges::none_of(scene.servers, [](const auto& each) {
                      return each.second.polls || each.second.inferred;
                  });

    if (area.width() < 600) gap_ = 12;
    if (rowHeight >= 32) textSize_ = 20;
    if (area.width() >= 900 && rowHeight >= 56) textSize_ = 24;
    placeColumns();

    constexpr double kNarrowestReason = 140;
    const auto reasonWidth = [this] { return area_.right() - left_[Reason]; };
    if (reasonWidth() >= kNarrowestReason) {
        // Room that even the longest reason does not need is added to the gaps.
        gap_ += std::clamp((reasonWidth() - 230) / 5, 0.0, 24.0);
    } else {
        textSize_ = kSmallestText;
        gap_ = 10;
        placeColumns();
        // The reasons are more important than the round.
        showsRound_ = showsRound_ && reasonWidth() >= kNarrowestReason;
    }
    placeColumns();
}

void VoteTable::placeColumns() {
    left_[Server] = area_.left() + kVoteIndent;
    for (const Column column : {Server, Epoch, Zxid, Round, Vote}) {
        // The samples keep the columns in place when the usual values change.
        QString sample;
        if (column == Vote)
            sample = VoteText::tr("follows %1").arg(9);
        else if (column == Zxid)
            sample = QStringLiteral("1\u00b710");

        double width = std::max(measureText(title(column), kQuietText).width(),
                                measureText(sample, style(column)).width());
        if (column == Vote)
            width = std::max(width, measureText(QStringLiteral("9 \u2192 99"), style(Server)).width());
        for (const auto& [key, server] : scene_.servers)
            width = std::max(width, measureText(cell(column, key), style(column)).width());

        // Otherwise the round looks like a part of the zxid.
        if (column == Zxid) width += showsRound_ ? gap_ : 6;
        left_[column + 1] = left_[column] + (column == Round && !showsRound_ ? 0 : width + gap_);
    }
}

QString VoteTable::title(Column column) const {
    switch (column) {
    case Server: return VoteText::tr("Server");
    case Epoch: return VoteText::tr("Epoch");
    case Zxid: return QStringLiteral("zxid");
    case Round: return showsRound_ ? VoteText::tr("Round") : QString();
    case Vote: return VoteText::tr("Vote");
    default: break;
    }

    if (ProtocolText::isPolled(scene_)) return {};
    if (!input_.lesson) return VoteText::tr("Reason");

    const auto hasReason = [this](const auto& each) { return !shownReason(each.first).brief.isEmpty(); };
    if (std::ranges::none_of(scene_.servers, hasReason)) return {};

    const bool electing =
        std::ranges::any_of(scene_.servers, [](const auto& each) { return isElecting(each.second); });
    const QString whole = electing || scene_.running().empty() ? VoteText::tr("Reason for change")
                                                               : VoteText::tr("Reason at the time");
    const bool fits = left_[Reason] + measureText(whole, kQuietText).width() <= area_.right();
    return fits ? whole : VoteText::tr("Reason");
}

QString VoteTable::cell(Column column, ServerKey key) const {
    const SceneServer& server = scene_.servers.at(key);
    const QString none = QStringLiteral("\u2013");

    switch (column) {
    case Server:
        if (!scene_.votesInGroups() || server.observer)
            return elideText(input_.nameOf(key), style(Server), kWidestServerName, Qt::ElideMiddle);
        return QStringLiteral("%1 \u00d7%2").arg(input_.nameOf(key)).arg(server.weight);
    case Epoch: return ProtocolText::epochOf(server);
    case Zxid: return ProtocolText::zxidOf(server);
    case Round:
        if (!showsRound_) return {};
        return server.vote && server.vote->round > 0 && !server.observer ? QString::number(server.vote->round)
                                                                         : none;
    default: return voteCell(server, !shownReason(key).brief.isEmpty() || input_.step == nullptr);
    }
}

TextStyle VoteTable::style(Column column) const {
    return {.size = textSize_, .bold = column == Server, .fixed = column != Server && column != Vote};
}

void VoteTable::drawHeader() const {
    using Thing = ClassroomTooltips::InVotes;
    constexpr Thing kMeanings[] = {Thing::Voter, Thing::Epoch, Thing::Zxid,
                                   Thing::Round, Thing::For,   Thing::Reason};
    for (const Column column : {Server, Epoch, Zxid, Round, Vote, Reason}) {
        if (title(column).isEmpty()) continue;
        const bool weighted = column == Server && scene_.votesInGroups();
        canvas_.begin(FrameItem::Role::Label, {},
                      ClassroomTooltips::of(weighted ? Thing::Weight : kMeanings[column]));
        canvas_.text(title(column), kQuietText, {left_[column], area_.top()}, Qt::AlignLeft | Qt::AlignTop);
    }
    const double y = area_.top() + kVoteHeaderHeight - 2;
    canvas_.begin(FrameItem::Role::Background);
    canvas_.line(QPolygonF() << QPointF(area_.left(), y) << QPointF(area_.right(), y), {{Hue::Line}});
}

bool VoteTable::fitsReason(const QString& text, const TextStyle& textStyle) const {
    return left_[Reason] + measureText(text, textStyle).width() <= area_.right() - 2;
}

// A replay shows a reason only in the step that it explains, because the numbers change afterwards. A step of
// a lesson can span a whole election, so it keeps the reasons.
ProtocolText::Reason VoteTable::shownReason(ServerKey key) const {
    const ReplayStep* const step = input_.step;
    if (step == nullptr)
        return !input_.lesson && !isElecting(scene_.servers.at(key)) ? ProtocolText::Reason()
                                                                     : ProtocolText::reasonOf(scene_, key);

    const bool explains =
        step->kind == ReplayStep::Kind::VoteChange ||
        (step->kind == ReplayStep::Kind::Decided && step->established && scene_.servers.at(key).joined);
    return explains && step->involves(key) ? ProtocolText::reasonOf(scene_, key) : ProtocolText::Reason();
}

// Returns why a server has no vote in the table, or an empty string.
QString VoteTable::whyNoVote(ServerKey key) const {
    const SceneServer& server = scene_.servers.at(key);
    if (server.hasNoLog) return VoteText::tr("reported nothing");
    if (server.isOutsider) return VoteText::tr("not a member");
    return server.observer ? VoteText::tr("does not vote") : QString();
}

// Draws the reason for a changed vote, with the compared numbers and a second line if there is room.
void VoteTable::drawReason(ServerKey key, double middle) const {
    const SceneServer& server = scene_.servers.at(key);
    const ProtocolText::Reason reason = shownReason(key);
    const QString warning = voteWarning(scene_, key, server);
    const TextStyle mainStyle{.size = std::max(kSmallestText, textSize_ - 2)};

    std::vector<std::pair<QString, TextStyle>> lines;
    if (!reason.brief.isEmpty())
        lines.emplace_back(fitsReason(reason.compared, mainStyle) ? reason.compared : reason.brief,
                           mainStyle);
    if (!warning.isEmpty()) lines.emplace_back(warning, TextStyle());
    lines.emplace_back(whyNoVote(key), kQuietText);
    if (input_.step == nullptr) lines.emplace_back(reason.detail, kQuietText);

    std::erase_if(lines, [this](const auto& line) {
        return line.first.isEmpty() || !fitsReason(line.first, line.second);
    });
    lines.resize(std::min<std::size_t>(lines.size(), rowHeight_ >= kTwoLineVoteRow ? 2 : 1));

    const double pitch = kVoteLineHeight + (mainStyle.size - kSmallestText);
    double y = middle - pitch * (double(lines.size()) - 1) / 2;
    for (const auto& [text, lineStyle] : lines) {
        canvas_.text(text, lineStyle, {left_[Reason], y});
        y += pitch;
    }
}

// During an election, the candidate is in a chip. Afterwards, the role has the leader's colour.
void VoteTable::drawVote(ServerKey key, double middle) const {
    const SceneServer& server = scene_.servers.at(key);
    const QString text = cell(Vote, key);
    TextStyle voteStyle = style(Vote);
    if (!hasVoteBadge(server)) {
        voteStyle.tint = {supportedHueOf(scene_, key)};
        canvas_.text(text, voteStyle, {left_[Vote], middle});
        return;
    }

    voteStyle.tint = {Hue::Quiet};
    const QRectF before = canvas_.text(text.left(std::max<qsizetype>(0, text.lastIndexOf(u' '))), voteStyle,
                                       {left_[Vote], middle});
    const Sid candidate = server.vote.value().leader;
    const double height = std::clamp(rowHeight_ - 4, kVoteLineHeight - 0.4, 32.0);
    const double left = before.right() + (before.isEmpty() ? 0 : 4);
    drawCandidateChip(canvas_, candidate, {left + candidateChipSize(candidate, height).width() / 2, middle},
                      height);
}

void VoteTable::drawRow(ServerKey key, double top, bool selected) const {
    const SceneServer& server = scene_.servers.at(key);
    const double margin = rowHeight_ >= 25 ? 1.5 : 0.1, middle = top + rowHeight_ / 2;
    const QRectF row(area_.left(), top + margin, area_.width(), rowHeight_ - 2 * margin);
    FrameItem& item = canvas_.begin(FrameItem::Role::Label, QStringLiteral("vote:%1").arg(input_.nameOf(key)),
                                    explainVote(scene_, key));
    item.server = key;
    item.bounds = row;

    const bool changed = isElecting(server) && !shownReason(key).brief.isEmpty();
    if (changed || selected) canvas_.box(row, {Hue::Raised}, {}, 8);

    for (const Column column : {Server, Epoch, Zxid, Round}) {
        TextStyle cellStyle = style(column);
        if (!server.isUp()) cellStyle.tint = {Hue::Quiet};
        canvas_.text(cell(column, key), cellStyle, {left_[column], middle});
    }
    drawVote(key, middle);
    drawReason(key, middle);
    canvas_.describe(describeVote(scene_, key, server));
    canvas_.describe(shownReason(key).sentence);
}

// Draws a bar that counts only the votes for the tally's candidate.
double drawTallyBar(Canvas& canvas, const ElectionScene& scene, const zk::ensemble::VoteShare& share,
                    const ProtocolText::Tally& tally, const QRectF& bar) {
    const Hue hue = tally.votes.empty() ? Hue::Quiet : ownHueOf(scene, tally.candidate);
    return drawQuorumBar(canvas, scene, share, tally.votes, hue, bar);
}

// Draws one bar for each voting group, side by side.
void drawGroupBars(Canvas& canvas, const ElectionScene& scene, const ProtocolText::Tally& tally,
                   const QRectF& area) {
    const auto shares = scene.shares(tally.votes);
    const double width = area.width() / double(std::max<std::size_t>(shares.size(), 1));

    double left = area.left();
    for (const zk::ensemble::VoteShare& share : shares) {
        const QString id = QString::number(share.group.value_or(0));
        canvas.begin(FrameItem::Role::Label, {},
                     VoteText::tr("Group %1: the votes have a weight of %2, and a majority needs %3.")
                         .arg(id, QString::number(share.votes), QString::number(share.needed())));

        const QRectF name = canvas.text(width >= 150 ? VoteText::tr("Group %1").arg(id) : id, kQuietText,
                                        {left, area.center().y()});
        const double room = std::clamp(width - name.width() - 16, 4.0, 160.0);
        drawTallyBar(canvas, scene, share, tally, {name.right() + 6, area.center().y() - 6, room, 12});
        left += width;
    }
}

void drawLargeTally(Canvas& canvas, const ElectionScene& scene, const ProtocolText::Tally& tally,
                    const QRectF& area) {
    const QString text = ProtocolText::tallyText(scene, tally);
    canvas.begin(FrameItem::Role::Label, QStringLiteral("tally"),
                 ClassroomTooltips::of(ClassroomTooltips::InVotes::Tally));

    const double left = area.left() + std::max(area.width() * 0.52, 2 * kVoteIndent + widthOfText(text, {}));
    const QRectF bar(left, area.top() + 34, area.right() - left, 24);
    canvas.text(text, {}, {area.left() + kVoteIndent, bar.center().y()});
    canvas.describe(text);
    const double mark = drawTallyBar(canvas, scene, scene.shares(tally.votes).front(), tally, bar);
    drawQuorumLabel(canvas, scene, mark, area);
}

void drawTally(Canvas& canvas, const ElectionScene& scene, const QRectF& area) {
    const ProtocolText::Tally tally = ProtocolText::talliesOf(scene).front();
    const auto shares = scene.shares(tally.votes);
    if (shares.empty()) return;
    const bool grouped = scene.votesInGroups();
    if (!grouped && area.height() >= kLargeTallyHeight) return drawLargeTally(canvas, scene, tally, area);

    const QString count = ProtocolText::tallyText(scene);
    const QString quorum =
        VoteText::tr("quorum %1").arg(grouped ? qint64(shares.size() / 2 + 1) : qint64(scene.needed()));
    canvas.begin(FrameItem::Role::Background);
    canvas.line(QPolygonF() << area.topLeft() + QPointF(0, 3) << area.topRight() + QPointF(0, 3),
                {{Hue::Line}});
    canvas.begin(FrameItem::Role::Label, QStringLiteral("tally"),
                 ClassroomTooltips::of(grouped ? ClassroomTooltips::InVotes::Weight
                                               : ClassroomTooltips::InVotes::Tally));
    const double middle = area.top() + 23;
    const QRectF left = canvas.text(count, {}, {area.left() + kVoteIndent, middle});
    const QRectF right = canvas.text(quorum, kQuietText, {area.right() - kVoteIndent, middle},
                                     Qt::AlignRight | Qt::AlignVCenter);
    canvas.describe(VoteText::tr("%1, %2.").arg(count, quorum));
    if (grouped) return drawGroupBars(canvas, scene, tally, area.adjusted(kVoteIndent, 38, 0, -6));
    // The bar keeps its width while the count changes, unless the count needs the room.
    const double width =
        std::min({44.0 * scene.voters(), area.width() * 0.34, right.left() - left.right() - 20});
    if (width > 0)
        drawTallyBar(canvas, scene, shares.front(), tally, {right.left() - 8 - width, middle - 7, width, 14});
}

} // namespace

double drawQuorumBar(Canvas& canvas, const ElectionScene& scene, const zk::ensemble::VoteShare& share,
                     const std::set<ServerKey>& counted, Hue hue, const QRectF& bar) {
    std::vector<ServerKey> voters;
    for (const auto& [key, server] : scene.servers)
        if (!server.observer && server.group == share.group) voters.push_back(key);
    std::ranges::stable_partition(voters, [&](ServerKey key) { return counted.contains(key); });

    const double step = bar.width() / double(share.all), gap = std::min(5.0, step / 3);
    double left = bar.left();
    for (const ServerKey key : voters) {
        const double width = step * double(scene.votesInGroups() ? scene.servers.at(key).weight : 1);
        if (width <= 0) continue;
        canvas.box({left, bar.top(), width - gap, bar.height()},
                   counted.contains(key) ? Tint{hue} : Tint{Hue::Quiet, 14}, {}, 4);
        left += width;
    }

    const double mark = bar.left() + step * double(share.needed()) - gap / 2;
    canvas.line(QPolygonF() << QPointF(mark, bar.top() - 4) << QPointF(mark, bar.bottom() + 4),
                {{Hue::Text}, 3});
    return mark;
}

void drawQuorumLabel(Canvas& canvas, const ElectionScene& scene, double mark, const QRectF& area) {
    const QString text = VoteText::tr("quorum %1").arg(scene.needed());
    canvas.text(text, kQuietText,
                {std::min(mark, area.right() - widthOfText(text, kQuietText) / 2), area.top() + 16},
                Qt::AlignCenter);
}

double minimumVotesHeight(std::size_t servers) {
    return kVoteHeaderHeight + kVoteLineHeight * double(servers);
}

void drawVotes(Canvas& canvas, const DiagramInput& input, const QRectF& area) {
    const ElectionScene scene = input.scene();
    const VoteHeights heights = voteHeights(scene, area.height(), input.lesson.has_value());
    const VoteTable table(canvas, input, scene, area, heights.row);
    table.drawHeader();

    double top = area.top() + kVoteHeaderHeight;
    for (const auto& [key, server] : scene.servers) {
        // A replay highlights the servers that its caption is about.
        table.drawRow(key, top, input.step != nullptr ? input.step->involves(key) : input.selected == key);
        top += heights.row;
    }

    if (heights.tally > 0) drawTally(canvas, scene, {area.left(), top, area.width(), heights.tally});
}

} // namespace viv
