#include "ui/requests/views/client_entry_list.h"

#include "ui/common/views/style.h"

#include <QPainter>
#include <QStyledItemDelegate>

namespace viv {

namespace {

class ClientEntryDelegate : public QStyledItemDelegate {
  public:
    ClientEntryDelegate(const ClientEntries& entries, QObject* parent)
        : QStyledItemDelegate(parent), entries_(entries) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        return {0, zoomed(entries_.at(index.row()).details.isEmpty() ? 30 : 44)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const ClientEntry& entry = entries_.at(index.row());
        const Theme& theme = themeOf(option.palette);
        painter->save();
        paintRowBackground(*painter, option);

        QRect title = option.rect.adjusted(zoomed(14), 0, -zoomed(6), 0);
        if (!entry.details.isEmpty())
            title = {title.left(), title.top() + zoomed(3), title.width(), zoomed(20)};
        title.setLeft(title.left() + paintMarker(*painter, option, entry, title));

        // The end of a path distinguishes it from its siblings.
        const bool isPath = !entry.path.empty();
        painter->setFont(isPath ? fixedFont() : option.font);
        painter->setPen(entry.dot == ClientEntry::Dot::Ended ? theme.quiet : theme.text);
        paintLine(*painter, title, entry.title, isPath ? Qt::ElideLeft : Qt::ElideRight);

        painter->setFont(scaled(option.font, 0.88));
        painter->setPen(theme.quiet);
        paintLine(*painter, title.translated(0, zoomed(18)), entry.details, Qt::ElideRight);
        painter->restore();
    }

  private:
    static void paintLine(QPainter& painter, const QRect& room, const QString& text, Qt::TextElideMode mode) {
        painter.drawText(room, Qt::AlignVCenter, painter.fontMetrics().elidedText(text, mode, room.width()));
    }

    // Draws a client's dot or a watch's owner at the left of `room`, and returns the width that it needs.
    static int paintMarker(QPainter& painter, const QStyleOptionViewItem& option, const ClientEntry& entry,
                           const QRect& room) {
        const Theme& theme = themeOf(option.palette);
        if (!entry.owner.isEmpty()) {
            painter.setFont(option.font);
            painter.setPen(theme.text);
            painter.drawText(room, Qt::AlignVCenter, entry.owner);
            return option.fontMetrics.horizontalAdvance(entry.owner) + zoomed(10);
        }
        if (entry.dot == ClientEntry::Dot::None) return 0;

        QColor colour = entry.dot == ClientEntry::Dot::Ended ? theme.stopped : theme.looking;
        if (entry.dot == ClientEntry::Dot::Connected) colour = theme.leading;
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colour);
        painter.drawEllipse(QPoint(room.left() + zoomed(5), room.center().y() + 1), zoomed(5), zoomed(5));
        return zoomed(18);
    }

    const ClientEntries& entries_;
};

} // namespace

ClientEntryList::ClientEntryList(const QString& accessibleName, QWidget* parent)
    : Table(accessibleName, {}, parent), entries_(new ClientEntries(this)) {
    setItemDelegate(new ClientEntryDelegate(*entries_, this));
    setUniformRowHeights(false);
    setHeaderHidden(true);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    Table::setModel(entries_);
}

} // namespace viv
