#include "ui/classroom/views/znode_panel.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/classroom/models/meanings.h"
#include "ui/common/views/style.h"

#include <QPainter>

#include <algorithm>

namespace viv {

namespace {
constexpr double kPanelEdge = 16, kCaption = 32, kZnodeRow = 22, kFoot = 8;
constexpr std::size_t kLeastRows = 3, kMostRows = 9;
} // namespace

ZnodePanel::ZnodePanel(QWidget* parent) : Picture(parent) {
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(tr("Znodes"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();
}

void ZnodePanel::follow(LessonPlay* play) {
    if (play_) play_->disconnect(this);
    play_ = play;
    most_ = 0;
    if (play != nullptr) connect(play, &LessonPlay::changed, this, &ZnodePanel::refresh);
    refresh();
}

void ZnodePanel::refresh() {
    shown_ = play_ ? play_->znodes() : zk::lesson::Znodes();
    most_ = play_ && !play_->isLeft() ? std::max(most_, shown_.size()) : 0;
    QStringList told;
    for (const auto& znode : shown_)
        told += QStringList{fromUtf8(znode.path), fromUtf8(znode.value), holdersOf(znode)}
                    .join(u' ')
                    .simplified();
    setAccessibleDescription(told.join(QStringLiteral(". ")));
    setVisible(most_ > 0);
    updateGeometry();
    update();
}

QSize ZnodePanel::sizeHint() const {
    return QSize(0, int(kCaption + kZnodeRow * double(std::clamp(most_, kLeastRows, kMostRows)) + kFoot)) *
           zoom();
}

QSize ZnodePanel::minimumSizeHint() const {
    return QSize(0, int(kCaption + kZnodeRow * kLeastRows + kFoot)) * zoom();
}

// If the znodes do not all fit, the last row is reserved for the number of hidden ones.
std::size_t ZnodePanel::rowsInSight() const {
    const auto room = std::size_t(std::max(1.0, (area().height() - kCaption) / kZnodeRow));
    return shown_.size() <= room ? shown_.size() : room - 1;
}

// Returns the indented name if the parent is listed, and otherwise the full path.
QString ZnodePanel::nameOf(const zk::lesson::Znode& znode) const {
    if (znode.path == "/") return fromUtf8(znode.path);
    const auto parent = std::ranges::find(shown_, zk::tree::parentOf(znode.path), &zk::lesson::Znode::path);
    if (parent == shown_.end() || parent->path == "/") return fromUtf8(znode.path);
    return QString(2 * std::ranges::count(parent->path, '/'), u' ') + fromUtf8(zk::tree::nameOf(znode.path));
}

QString ZnodePanel::holdersOf(const zk::lesson::Znode& znode) {
    QStringList parts, watchers;
    if (!znode.exists) parts += tr("does not exist");
    if (znode.ephemeral)
        parts += znode.owner.empty() ? tr("ephemeral") : tr("ephemeral, owner %1").arg(fromUtf8(znode.owner));
    for (const std::string& client : znode.watchers)
        watchers += fromUtf8(client);
    if (!watchers.isEmpty()) parts += tr("watched by %1").arg(watchers.join(u' '));
    return parts.join(QStringLiteral(" \u00b7 "));
}

void ZnodePanel::row(QPainter& painter, double top, const zk::lesson::Znode& znode) const {
    const Theme& theme = themeOf(*this);
    QRectF rest(kPanelEdge, top, area().width() - 2 * kPanelEdge, kZnodeRow);
    const auto put = [&](const QString& text, const QFont& font, const QColor& colour, Qt::Alignment side) {
        const QFontMetricsF metrics(font);
        const QString fitting = metrics.elidedText(text, Qt::ElideMiddle, rest.width());
        painter.setFont(font);
        painter.setPen(colour);
        painter.drawText(rest, int(side | Qt::AlignVCenter), fitting);
        const double taken = metrics.horizontalAdvance(fitting) + 8;
        side == Qt::AlignLeft ? rest.adjust(taken, 0, 0, 0) : rest.adjust(0, 0, -taken, 0);
    };
    const QFont fixed = scaled(fixedFont(), 0.94);
    put(holdersOf(znode), scaled(baseFont(), 0.88), znode.watchers.empty() ? theme.quiet : theme.accent,
        Qt::AlignRight);
    put(nameOf(znode), fixed, znode.exists ? theme.text : theme.quiet, Qt::AlignLeft);
    if (!znode.value.empty())
        put(QStringLiteral("= ") + fromUtf8(znode.value).simplified(), fixed, theme.quiet, Qt::AlignLeft);
}

void ZnodePanel::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.fillRect(rect(), theme.ground);
    painter.scale(zoom(), zoom());
    painter.setPen(QPen(theme.line, hairline()));
    painter.drawLine(area().topLeft(), area().topRight());
    QFont caption = scaled(baseFont(), 0.92);
    caption.setBold(true);
    painter.setFont(caption);
    painter.setPen(theme.quiet);
    painter.drawText(QRectF(kPanelEdge, 0, area().width(), kCaption), Qt::AlignVCenter, tr("Znodes"));
    const std::size_t rows = rowsInSight();
    for (std::size_t each = 0; each < rows; ++each)
        row(painter, kCaption + kZnodeRow * double(each), shown_[each]);
    painter.setFont(scaled(baseFont(), 0.88));
    painter.setPen(theme.quiet);
    const QRectF last(kPanelEdge, kCaption + kZnodeRow * double(rows), area().width(), kZnodeRow);
    if (shown_.empty()) painter.drawText(last, Qt::AlignVCenter, tr("There are no znodes at this point."));
    if (rows < shown_.size())
        painter.drawText(last, Qt::AlignVCenter, tr("%Ln more znodes", nullptr, int(shown_.size() - rows)));
    if (!hasFocus()) return;
    painter.setPen(theme.accent);
    painter.drawRect(area().adjusted(0.5, 0.5, -0.5, -0.5));
}

QString ZnodePanel::explain(QPointF place) const {
    using Thing = Meanings::OfZnodes;
    const double at = (place.y() - kCaption) / kZnodeRow;
    if (at < 0 || at >= double(rowsInSight())) return Meanings::of(Thing::Znode);
    const zk::lesson::Znode& znode = shown_[std::size_t(at)];
    QStringList lines{fromUtf8(znode.path)};
    if (znode.exists) lines += Meanings::of(znode.ephemeral ? Thing::Ephemeral : Thing::Znode);
    if (!znode.watchers.empty()) lines += Meanings::of(Thing::Watch);
    return lines.join(u'\n');
}

} // namespace viv
