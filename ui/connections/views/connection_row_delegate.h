// ConnectionRowDelegate paints the rows of a ConnectionList. GUI thread only.
#pragma once

#include "ui/connections/models/connection_list.h"

#include <QStyledItemDelegate>

namespace viv {

class ConnectionRowDelegate : public QStyledItemDelegate {
    Q_OBJECT

  public:
    // A Compact row has only a name. A Wide row adds columns, and links for the row under the pointer.
    enum class Layout { Compact, Wide };
    enum class Link { None, Edit, Menu };

    ConnectionRowDelegate(const ConnectionList& list, Layout layout, QObject* parent);

    Layout layout() const { return layout_; }
    // Sets the ID of the saved connection that the window shows. The compact layout highlights its row.
    void setFrontId(const QString& id) { frontId_ = id; }
    // Returns the height of a row in pixels.
    int heightOf(int row) const;
    // Returns the link at `point` in the row of a saved connection that occupies `rect`.
    Link linkAt(const QRect& rect, const QPoint& point) const;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

  private:
    void paintHeading(QPainter& painter, QRect rect, const ConnectionList::Row& row,
                      const Theme& theme) const;
    void paintMarks(QPainter& painter, QRect& rect, int row, const Theme& theme) const;
    void paintColumns(QPainter& painter, const QRect& rect, const ConnectionList::Row& row, bool showsLinks,
                      const Theme& theme) const;

    const ConnectionList& list_;
    const Layout layout_;
    QString frontId_;
};

} // namespace viv
