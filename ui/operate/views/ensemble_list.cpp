#include "ui/operate/views/ensemble_list.h"

#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

#include <utility>

namespace viv {
namespace {

constexpr int kOneLineHeight = 30, kTwoLineHeight = 44, kSideMargin = 16, kDotWidth = 19, kStatusGap = 6;
constexpr double kStatusScale = 0.88;

class EnsembleRowDelegate : public QStyledItemDelegate {
  public:
    explicit EnsembleRowDelegate(EnsembleList* list) : QStyledItemDelegate(list), list_(*list) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const EnsembleList::Row& row = list_.rows()[std::size_t(index.row())];
        if (row.kind == EnsembleList::Row::Kind::Heading) return {120, zoomed(index.row() == 0 ? 36 : 44)};

        // The status moves to a second line if it would shorten the name.
        const int needed = 2 * kSideMargin + kDotWidth * (row.isProduction ? 2 : 1) +
                           option.fontMetrics.horizontalAdvance(row.name) + kStatusGap +
                           QFontMetrics(scaled(option.font, kStatusScale)).horizontalAdvance(row.status);
        const bool fits = row.status.isEmpty() || needed < list_.viewport()->width();
        return {120, zoomed(fits ? kOneLineHeight : kTwoLineHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        const EnsembleList::Row& row = list_.rows()[std::size_t(index.row())];
        QFont small = scaled(option.font, kStatusScale);
        QRect room = option.rect.adjusted(kSideMargin, 0, -kSideMargin, 0);

        painter->save();
        if (row.kind == EnsembleList::Row::Kind::Heading) {
            small.setWeight(QFont::DemiBold);
            painter->setFont(small);
            painter->setPen(theme.quiet);
            painter->drawText(room.adjusted(0, 0, 0, -5), Qt::AlignLeft | Qt::AlignBottom, row.name);
            return painter->restore();
        }

        if (row.kind == EnsembleList::Row::Kind::Group) {
            painter->setFont(inBold(option.font));
            painter->setPen(theme.quiet);
            painter->drawText(room, Qt::AlignLeft | Qt::AlignVCenter,
                              painter->fontMetrics().elidedText(row.name, Qt::ElideMiddle, room.width()));
            return painter->restore();
        }

        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen((option.state & QStyle::State_HasFocus) ? QPen(theme.accent) : QPen(Qt::NoPen));
        if (row.inFront)
            painter->setBrush(theme.selection);
        else if (option.state & QStyle::State_MouseOver)
            painter->setBrush(theme.hover);
        else
            painter->setBrush(QBrush());
        painter->drawRoundedRect(QRectF(option.rect).adjusted(8.5, 1.5, -8.5, -1.5), 6, 6);

        if (row.kind == EnsembleList::Row::Kind::Action) {
            painter->setFont(option.font);
            painter->setPen(theme.accent);
            painter->drawText(room, Qt::AlignLeft | Qt::AlignVCenter,
                              option.fontMetrics.elidedText(row.name, Qt::ElideRight, room.width()));
            return painter->restore();
        }

        const QColor colour = healthColour(row.level, theme);
        const bool closed = row.kind == EnsembleList::Row::Kind::Closed;
        painter->setPen(QPen(colour, 1.2));
        painter->setBrush(closed ? QBrush() : QBrush(colour));
        painter->drawEllipse(QPointF(room.left() + 5, room.top() + room.height() / 2.0), 4.4, 4.4);
        room.setLeft(room.left() + kDotWidth);
        if (row.isProduction) {
            icon(QStringLiteral("padlock"), theme.crashed)
                .paint(painter, QRect(room.left() - 2, room.center().y() - 8, 16, 16));
            room.setLeft(room.left() + kDotWidth);
        }

        painter->setFont(small);
        painter->setPen(row.level >= HealthLevel::Warning ? colour : theme.quiet);
        if (room.height() > zoomed(kOneLineHeight)) {
            room.adjust(0, zoomed(5), 0, -zoomed(5));
            painter->drawText(room, Qt::AlignLeft | Qt::AlignBottom, row.status);
            room.setHeight(option.fontMetrics.height());
        } else {
            painter->drawText(room, Qt::AlignRight | Qt::AlignVCenter, row.status);
            room.setRight(room.right() - painter->fontMetrics().horizontalAdvance(row.status) - kStatusGap);
        }

        painter->setFont(option.font);
        painter->setPen(closed ? theme.quiet : theme.text);
        painter->drawText(room, Qt::AlignLeft | Qt::AlignVCenter,
                          option.fontMetrics.elidedText(row.name, Qt::ElideMiddle, room.width()));
        painter->restore();
    }

  private:
    const EnsembleList& list_;
};

} // namespace

EnsembleList::EnsembleList(QWidget* parent) : QListWidget(parent) {
    setObjectName(QStringLiteral("ensembles"));
    setAccessibleName(tr("Connections, labs and data directories"));
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setWordWrap(true); // This makes the view measure its rows again when it is resized.
    setMouseTracking(true);
    setProperty(kFramesCurrentRow, true);
    setItemDelegate(new EnsembleRowDelegate(this));
    connect(this, &QListWidget::clicked, this, [this](const QModelIndex& index) { choose(index.row()); });
    connect(this, &QListWidget::currentRowChanged, this, [this](int current) {
        if (!updating_ && current >= 0 && rows_[std::size_t(current)].kind == Row::Kind::Open)
            choose(current);
    });
}

void EnsembleList::setRows(std::vector<Row> rows) {
    const QScopedValueRollback<bool> guard(updating_, true);
    while (count() > int(rows.size()))
        delete takeItem(count() - 1);
    rows_ = std::move(rows);

    int front = -1;
    for (int index = 0; index < int(rows_.size()); ++index) {
        const Row& shown = rows_[std::size_t(index)];
        if (index == count()) addItem(QString());
        const bool heading = shown.kind == Row::Kind::Heading || shown.kind == Row::Kind::Group;
        const QString described =
            shown.status.isEmpty() ? shown.name : tr("%1: %2").arg(shown.name, shown.status);
        item(index)->setText(shown.name);
        item(index)->setData(Qt::AccessibleTextRole,
                             shown.isProduction ? tr("%1 (production)").arg(described) : described);
        item(index)->setToolTip(heading ? QString() : described);
        item(index)->setFlags(heading ? Qt::ItemFlags() : Qt::ItemIsEnabled | Qt::ItemIsSelectable);
        if (shown.inFront) front = index;
    }

    if (std::exchange(front_, front) != front) setCurrentRow(front);
    doItemsLayout();
}

void EnsembleList::choose(int row) {
    if (row < 0) return;
    // The function is copied because calling it replaces the rows.
    if (const std::function<void()> action = rows_[std::size_t(row)].choose) action();
}

void EnsembleList::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        choose(currentRow());
    else
        QListWidget::keyPressEvent(event);
}

} // namespace viv
