#include "ui/classroom/views/vote_panel.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/tally.h"
#include "ui/common/models/state_look.h"
#include "ui/common/views/style.h"

#include <QPainter>

#include <algorithm>
#include <iterator>
#include <utility>

namespace viv {

using zk::trace::ServerState;

namespace {
constexpr double kIndent = 16, kRow = 26, kWhyRow = 18, kSign = 14;
constexpr double kBeneath = 165; // The height reserved below the rows for the tally and the prediction.
// Column positions, as fractions of the width.
constexpr double kVoter = 0, kFor = 0.17, kZxid = 0.4, kEpoch = 0.66, kRound = 0.84;
constexpr std::pair<double, Meanings::OfVotes> kColumns[] = {{kVoter, Meanings::OfVotes::Voter},
                                                             {kFor, Meanings::OfVotes::For},
                                                             {kZxid, Meanings::OfVotes::Zxid},
                                                             {kEpoch, Meanings::OfVotes::Epoch},
                                                             {kRound, Meanings::OfVotes::Round}};
} // namespace

VotePanel::VotePanel(QWidget* parent) : Picture(parent) {
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(tr("Votes"));
}

void VotePanel::show(StagedEnsemble* staged) {
    if (staged_) staged_->playback().disconnect(this);
    staged_ = staged;
    if (staged != nullptr) connect(&staged->playback(), &Playback::moved, this, &VotePanel::follow);
    refresh();
}

void VotePanel::setPredicts(bool predicts) {
    if (std::exchange(predicts_, predicts) != predicts) refresh();
}

// Refreshes only when the scene changes, because the votes are constant between events.
void VotePanel::follow() {
    if (staged_->scene() != shown_) refresh();
}

void VotePanel::refresh() {
    shown_ = staged_ ? staged_->scene() : ElectionScene();
    describe();
    update();
}

void VotePanel::describe() {
    QStringList all;
    if (staged_) {
        const ElectionScene& scene = staged_->scene();
        for (const auto& [sid, server] : scene.servers)
            if (server.vote) all += tr("Server %1 votes for server %2").arg(sid).arg(server.vote->leader);
        const Words::Told told = Words::of(scene.predict(), scene);
        if (predicts_) all += {told.title, told.reason};
    }
    const QString told = all.join(QStringLiteral(". "));
    if (told != accessibleDescription()) setAccessibleDescription(told);
}

double VotePanel::room() const {
    return area().width() - 2 * kIndent;
}

void VotePanel::cell(QPainter& painter, double column, double top, const QString& text) const {
    painter.drawText(QRectF(kIndent + column * room(), top, room(), kRow), Qt::AlignLeft | Qt::AlignVCenter,
                     text);
}

// Draws a server's row and, if `roomy` is set, the reason for its last change of vote. Returns the bottom
// edge.
double VotePanel::row(QPainter& painter, double top, Sid sid, const SceneServer& server, bool roomy) const {
    const Theme& theme = themeOf(*this);
    const QString why = Words::whyChanged(server);
    const double height = kRow + (roomy && !why.isEmpty() ? kWhyRow : 0);
    if (server.before && server.state == ServerState::Looking) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme.raised);
        painter.drawRoundedRect(QRectF(kIndent / 2, top, room() + kIndent, height), 4, 4);
    }
    paintState(painter, QRectF(kIndent, top + (kRow - kSign) / 2, kSign, kSign), server.state,
               server.inferred, theme);
    QFont bold = baseFont(), fixed = scaled(fixedFont(), 0.94);
    bold.setBold(true);
    painter.setPen(theme.text);
    painter.setFont(bold);
    const double id = (kSign + 8) / room();
    const QString number = QString::number(sid);
    cell(painter, kVoter + id, top, number);
    if (server.observer || !server.vote) {
        painter.setPen(theme.quiet);
        painter.setFont(baseFont());
        cell(painter, kFor, top, server.observer ? tr("observer, does not vote") : QStringLiteral("\u2013"));
        // For a server that is down, shows the zxid and the epoch that it will restart with.
        if (!server.observer && !server.inferred && !server.isUp()) {
            painter.setFont(fixed);
            cell(painter, kZxid, top, zxidText(server.zxid));
            cell(painter, kEpoch, top, QString::number(server.epoch));
        }
        return top + height;
    }
    if (shown_.votesInGroups()) {
        painter.setPen(theme.quiet);
        painter.setFont(scaled(baseFont(), 0.88));
        cell(painter, kVoter + id + (QFontMetricsF(bold).horizontalAdvance(number) + 4) / room(), top,
             QStringLiteral("\u00d7%1").arg(server.weight));
        painter.setPen(theme.text);
    }
    const auto& [leader, zxid, round, epoch] = *server.vote;
    fixed.setBold(true);
    painter.setFont(fixed);
    cell(painter, kFor, top, QString::number(leader));
    fixed.setBold(false);
    painter.setFont(fixed);
    cell(painter, kZxid, top, zxidText(zxid));
    if (!server.polls) { // Votes in the older election have no epoch or round.
        cell(painter, kEpoch, top, QString::number(epoch));
        cell(painter, kRound, top, QString::number(round));
    }
    painter.setPen(theme.quiet);
    const double arrow = QFontMetricsF(fixed).horizontalAdvance(QString::number(leader) + QLatin1Char(' '));
    if (server.before && server.before->leader != leader)
        cell(painter, kFor + arrow / room(), top, QStringLiteral("\u2190 %1").arg(server.before->leader));
    if (height > kRow) {
        painter.setFont(scaled(baseFont(), 0.88));
        painter.drawText(QRectF(kIndent + kFor * room(), top + kRow - 5, area().width(), kWhyRow),
                         Qt::AlignLeft | Qt::AlignVCenter, why);
    }
    return top + height;
}

// Draws the leading candidate's votes against the quorum, with one row per group if servers vote in groups.
// Returns the bottom edge.
double VotePanel::tally(QPainter& painter, double top, const ElectionScene& scene) const {
    const Theme& theme = themeOf(*this);
    const auto [leader, votes] = scene.front();
    painter.setPen(QPen(theme.line, hairline()));
    painter.drawLine(QPointF(kIndent, top + 6), QPointF(kIndent + room(), top + 6));
    top += 14;
    if (votes.empty()) return top;
    QFont bold = baseFont();
    bold.setBold(true);
    painter.setFont(bold);
    painter.setPen(theme.text);
    cell(painter, 0, top, Words::isEven(scene) ? tr("Each") : tr("For %1").arg(leader));
    const double left = kIndent + kFor * room();
    const bool decided =
        scene.servers.contains(leader) && scene.servers.at(leader).state == ServerState::Leading;
    const auto shares = scene.shares(votes);
    const bool grouped = scene.votesInGroups();
    for (const Share& share : shares) {
        const double width = std::min(38.0 * double(share.all), 0.45 * room());
        paintShare(painter, QRectF(left, top + kRow / 2 - 6, width, 12), scene, share, votes,
                   decided ? theme.leading : theme.looking, theme);
        const QString count = share.isEnough() ? (grouped ? tr("group %1 agrees").arg(share.group.value_or(0))
                                                          : tr("quorum reached"))
                                               : tr("has %1, needs %2").arg(share.votes).arg(share.needed());
        painter.setPen(theme.quiet);
        painter.setFont(scaled(baseFont(), 0.94));
        cell(painter, (left - kIndent + width + 12) / room(), top, count);
        top += kRow;
    }
    if (!grouped) return top;
    const auto agree = std::ranges::count_if(shares, &Share::isEnough);
    painter.drawText(
        QRectF(left, top, room(), kWhyRow), Qt::AlignLeft | Qt::AlignVCenter,
        scene.isMajority(votes)
            ? tr("%1 of %2 groups: quorum reached").arg(agree).arg(shares.size())
            : tr("%1 of %2 groups, quorum %3").arg(agree).arg(shares.size()).arg(shares.size() / 2 + 1));
    return top + kWhyRow;
}

void VotePanel::prediction(QPainter& painter, double top, const ElectionScene& scene) const {
    const Theme& theme = themeOf(*this);
    const Prediction prediction = scene.predict();
    const Words::Told told = Words::of(prediction, scene);
    const bool leads =
        prediction.kind == Prediction::Kind::Will || prediction.kind == Prediction::Kind::Leads;
    const QFont small = scaled(baseFont(), 0.94);
    QFont large = scaled(baseFont(), 1.15);
    large.setBold(true);
    const double inner = room() - 2 * kIndent;
    const QRectF reason =
        QFontMetricsF(small).boundingRect(QRectF(0, 0, inner, 1000), Qt::TextWordWrap, told.reason);
    const double title = QFontMetricsF(large).height(), caption = QFontMetricsF(small).height();
    const QRectF card(kIndent, top, room(), caption + title + reason.height() + 36);
    const bool fits = card.bottom() <= area().height(); // Otherwise only the title is drawn.
    const QRectF text = fits ? card.adjusted(kIndent, 10, -kIndent, 0) : card;
    const double line = fits ? text.top() + caption + 6 : top - 8;
    if (fits) {
        painter.setPen(QPen(theme.line, hairline()));
        painter.setBrush(theme.raised);
        painter.drawRoundedRect(card, 6, 6);
        painter.setFont(small);
        painter.setPen(theme.quiet);
        painter.drawText(text, Qt::AlignLeft | Qt::AlignTop,
                         prediction.kind == Prediction::Kind::Leads ? tr("Election result")
                                                                    : tr("Prediction"));
        painter.drawText(QRectF(text.left(), line + title + 6, inner, reason.height() + 4), Qt::TextWordWrap,
                         told.reason);
    }
    paintState(painter, QRectF(text.left(), line + title / 2 - 8, 16, 16),
               leads ? ServerState::Leading : ServerState::Looking, prediction.kind == Prediction::Kind::Will,
               theme);
    painter.setFont(large);
    painter.setPen(theme.text);
    painter.drawText(QRectF(text.left() + 24, line, inner, title), Qt::AlignLeft | Qt::AlignVCenter,
                     told.title);
}

// Draws the caption and the column titles. Returns the bottom edge.
double VotePanel::head(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    QFont caption = scaled(baseFont(), 0.92);
    painter.setPen(theme.quiet);
    caption.setBold(true);
    painter.setFont(caption);
    cell(painter, 0, 4, tr("Current vote of each server"));
    caption.setBold(false);
    painter.setFont(caption);
    double top = 4 + kRow;
    for (const auto& [column, text] :
         {std::pair(kVoter, tr("voter")), std::pair(kFor, tr("for")), std::pair(kZxid, tr("zxid")),
          std::pair(kEpoch, tr("epoch")), std::pair(kRound, tr("round"))})
        cell(painter, column, top, text);
    top += kRow;
    painter.setPen(QPen(theme.line, hairline()));
    painter.drawLine(QPointF(kIndent, top), QPointF(kIndent + room(), top));
    return top + 4;
}

void VotePanel::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), theme.ground);
    if (!staged_) return;
    painter.scale(zoom(), zoom());
    const ElectionScene& scene = staged_->scene();
    double top = head(painter);
    const bool roomy = top + double(scene.servers.size()) * (kRow + kWhyRow) + kBeneath < area().height();
    for (const auto& [sid, server] : scene.servers)
        top = row(painter, top, sid, server, roomy);
    tally_ = top;
    prediction_ = tally(painter, top, scene) + 14;
    if (predicts_) prediction(painter, prediction_, scene);
    if (!hasFocus()) return;
    painter.setPen(theme.accent);
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(area().adjusted(0.5, 0.5, -0.5, -0.5));
}

QString VotePanel::explain(QPointF place) const {
    if (!staged_) return {};
    if (place.y() >= prediction_) return predicts_ ? Meanings::of(Thing::Prediction) : QString();
    if (place.y() >= tally_) return Meanings::of(shown_.votesInGroups() ? Thing::Weight : Thing::Tally);
    const double share = (place.x() - kIndent) / room();
    const auto next =
        std::ranges::find_if(kColumns, [share](const auto& column) { return column.first > share; });
    return Meanings::of(next == std::begin(kColumns) ? Thing::Voter : std::prev(next)->second);
}

} // namespace viv
