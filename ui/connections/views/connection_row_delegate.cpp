#include "ui/connections/views/connection_row_delegate.h"

#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QPainter>

#include <array>

namespace viv {
namespace {

using ListRow = ConnectionList::Row;

// These sizes are in pixels at the normal zoom.
constexpr int kWideRowHeight = 30, kHeadingGap = 8, kListMargin = 8, kMarkLeft = 20, kMarkWidth = 20;
constexpr int kMenuLinkWidth = 36, kEditLinkWidth = 56, kAgeWidth = 124, kColumnGap = 12;

void drawListText(QPainter& painter, const QRect& rect, const QString& text, const QColor& colour,
                  Qt::Alignment side = Qt::AlignLeft) {
    painter.setPen(colour);
    painter.drawText(rect, int(Qt::AlignVCenter | side),
                     painter.fontMetrics().elidedText(text, Qt::ElideMiddle, rect.width()));
}

QRect squareIn(const QRect& rect, int size) {
    QRect square(0, 0, zoomed(size), zoomed(size));
    square.moveCenter(rect.center());
    return square;
}

// The dot is hollow unless the lab runs or the session is connected.
void drawActivityDot(QPainter& painter, const QRect& rect, ListRow::Activity activity, const Theme& theme) {
    const bool isRunning = activity == ListRow::Activity::Running;
    const QColor idle = activity == ListRow::Activity::Waiting ? theme.looking : theme.stopped;
    painter.setPen(QPen(isRunning ? theme.leading : idle, 1.5));
    painter.setBrush(isRunning ? QBrush(theme.leading) : QBrush());
    painter.drawEllipse(squareIn(rect, 7));
}

QRect menuLinkIn(const QRect& row) {
    return {row.right() - zoomed(kMenuLinkWidth), row.top(), zoomed(kMenuLinkWidth), row.height()};
}

QRect editLinkIn(const QRect& row) {
    return {menuLinkIn(row).left() - zoomed(kEditLinkWidth), row.top(), zoomed(kEditLinkWidth), row.height()};
}

} // namespace

ConnectionRowDelegate::ConnectionRowDelegate(const ConnectionList& list, Layout layout, QObject* parent)
    : QStyledItemDelegate(parent), list_(list), layout_(layout) {}

int ConnectionRowDelegate::heightOf(int row) const {
    if (layout_ == Layout::Compact) return zoomed(kRowHeight);
    return zoomed(kWideRowHeight) + (list_.at(row).kind == ListRow::Kind::Heading ? zoomed(kHeadingGap) : 0);
}

ConnectionRowDelegate::Link ConnectionRowDelegate::linkAt(const QRect& rect, const QPoint& point) const {
    if (layout_ == Layout::Compact) return Link::None;
    if (menuLinkIn(rect).contains(point)) return Link::Menu;
    return editLinkIn(rect).contains(point) ? Link::Edit : Link::None;
}

QSize ConnectionRowDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
    return {zoomed(kAgeWidth), heightOf(index.row())};
}

void ConnectionRowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                                  const QModelIndex& index) const {
    const Theme& theme = themeOf(option.palette);
    const ListRow& row = list_.at(index.row());
    const bool isWide = layout_ == Layout::Wide;
    QRect rect = option.rect;
    if (isWide)
        rect.setTop(rect.bottom() + 1 - zoomed(kWideRowHeight));
    else
        rect.adjust(kListMargin, 0, -kListMargin, 0);

    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setFont(option.font);
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    const bool isHovered = option.state.testFlag(QStyle::State_MouseOver);
    const bool isHighlighted = isSelected || isHovered;

    // In the sidebar, a filled row is the connection that the window shows. Selecting a row only shades it.
    const bool isFilled = isWide ? isSelected : row.kind == ListRow::Kind::Saved && row.key == frontId_;
    const bool isOutlined = option.state.testFlag(QStyle::State_HasFocus);
    const bool isShaded = isHovered || (isSelected && option.widget != nullptr && option.widget->hasFocus());
    painter->setPen(isOutlined ? QPen(theme.accent) : QPen(Qt::NoPen));
    painter->setBrush(isFilled ? QBrush(theme.selection) : isShaded ? QBrush(theme.hover) : QBrush());
    painter->drawRoundedRect(rect.adjusted(0, 1, 0, -1), 6, 6);

    if (row.kind == ListRow::Kind::Heading) {
        paintHeading(*painter, rect, row, theme);
    } else {
        paintMarks(*painter, rect, index.row(), theme);
        if (isWide && !row.address.isEmpty())
            paintColumns(*painter, rect, row, isHighlighted && row.kind == ListRow::Kind::Saved, theme);
        else
            drawListText(*painter, rect, row.name, theme.text);
    }
    painter->restore();
}

void ConnectionRowDelegate::paintHeading(QPainter& painter, QRect rect, const ListRow& row,
                                         const Theme& theme) const {
    const bool isWide = layout_ == Layout::Wide;
    if (isWide) painter.fillRect(rect.left(), rect.bottom(), rect.width(), 1, theme.line);

    const QPointF centre(rect.left() + zoomed(10), QRectF(rect).center().y());
    const qreal wide = zoomed(4), deep = zoomed(2);
    const auto corner = [&](qreal across, qreal along) {
        return centre + (row.isFolded ? QPointF(along, across) : QPointF(across, along));
    };
    const std::array chevron{corner(-wide, -deep), corner(0, deep), corner(wide, -deep)};
    painter.setPen(QPen(theme.quiet, 1.5));
    painter.drawPolyline(chevron.data(), int(chevron.size()));

    rect.setLeft(rect.left() + zoomed(24));
    const QFont plain = painter.font();
    painter.setFont(inBold(plain));
    drawListText(painter, rect, row.name, isWide ? theme.text : theme.quiet);
    if (!isWide) return;

    rect.setLeft(rect.left() + painter.fontMetrics().horizontalAdvance(row.name) + zoomed(kColumnGap));
    painter.setFont(plain);
    drawListText(painter, rect, countText(std::size_t(row.count)), theme.quiet);
}

// Paints the lock, the colour and the state of a row, and reduces `rect` to the space that remains.
void ConnectionRowDelegate::paintMarks(QPainter& painter, QRect& rect, int row, const Theme& theme) const {
    QRect mark(rect.left() + zoomed(kMarkLeft), rect.top(), zoomed(kMarkWidth), rect.height());
    rect.setLeft(mark.right() + zoomed(6));

    const Connection* const connection = list_.connectionAt(row);
    const bool isProduction = connection != nullptr && connection->kind == Connection::Kind::Production;
    const bool hasColour = connection != nullptr && connection->colour != 0;
    if (isProduction)
        icon(QStringLiteral("padlock"), markOf(*connection, theme)).paint(&painter, squareIn(mark, 16));
    else if (hasColour)
        painter.fillRect(squareIn(mark, 10), markOf(*connection, theme));

    const ListRow::Activity activity = list_.at(row).activity;
    if (activity == ListRow::Activity::None) return;
    if (isProduction || hasColour) mark.translate(-zoomed(16), 0);
    drawActivityDot(painter, mark, activity, theme);
}

void ConnectionRowDelegate::paintColumns(QPainter& painter, const QRect& rect, const ListRow& row,
                                         bool showsLinks, const Theme& theme) const {
    const int width = rect.width() - zoomed(kAgeWidth);
    const auto column = [&](int fromPercent, int toPercent) {
        return QRect(rect.left() + width * fromPercent / 100, rect.top(),
                     width * (toPercent - fromPercent) / 100 - zoomed(kColumnGap), rect.height());
    };
    drawListText(painter, column(0, 26), row.name, theme.text);
    drawListText(painter, column(73, 100), row.detail, theme.quiet);

    if (showsLinks) {
        drawListText(painter, editLinkIn(rect), tr("Edit"), theme.accent, Qt::AlignHCenter);
        icon(QStringLiteral("more"), theme.accent).paint(&painter, squareIn(menuLinkIn(rect), 16));
    } else {
        drawListText(painter, rect.adjusted(width, 0, -zoomed(kColumnGap), 0), lastUseText(row.usedMs),
                     theme.quiet, Qt::AlignRight);
    }

    if (row.kind == ListRow::Kind::Saved) painter.setFont(fixedFont());
    drawListText(painter, column(26, 73), row.address, theme.quiet);
}

} // namespace viv
