#include "ui/operate/views/events_table.h"

#include "ui/bridge/text.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/monitoring/models/health_summary.h"

#include <QHeaderView>
#include <QPainter>
#include <QStandardItemModel>
#include <QStyledItemDelegate>

#include <algorithm>

namespace viv {
namespace {

constexpr int kEventLevelRole = Qt::UserRole, kEventToolTipWidth = 520;

// The first column has the time. The second has the severity's icon and the text.
class HealthEventDelegate : public QStyledItemDelegate {
  public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {80, zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        if (option.state & QStyle::State_Selected) painter->fillRect(option.rect, theme.selection);

        QRect room = option.rect.adjusted(6, 0, -6, 0);
        painter->save();
        if (index.column() == 1) {
            paintHealthLevel(*painter, QRectF(room.left(), room.center().y() - 6, 14, 14),
                             HealthLevel(index.data(kEventLevelRole).toInt()), theme);
            room.setLeft(room.left() + 22);
        }

        painter->setFont(index.column() == 0 ? fixedFont() : option.font);
        painter->setPen(index.column() == 0 ? theme.quiet : theme.text);
        painter->drawText(
            room, Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine,
            painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideRight, room.width()));
        painter->restore();
    }
};

} // namespace

EventsTable::EventsTable(QWidget* parent)
    : Table(tr("Events"), {}, parent), model_(new QStandardItemModel(0, 2, this)) {
    setObjectName(QStringLiteral("events"));
    model_->setHorizontalHeaderLabels({tr("Time"), tr("Event")});
    setModel(model_);
    setItemDelegate(new HealthEventDelegate(this));
    setEmptyText(tr("There are no events in this time range."));
    header()->hide();
}

void EventsTable::setEvents(std::vector<zk::health::Event> events) {
    zk::health::sortLatestFirst(events);

    // Most new events arrive at the top and old ones leave at the bottom, so the rows between them are
    // reused.
    const auto same = [](const zk::health::Event& one, const zk::health::Event& other) {
        return one.time.ms == other.time.ms && one.text == other.text;
    };
    const auto firstKnown = std::ranges::find_if(events, [&](const zk::health::Event& each) {
        return !events_.empty() && same(each, events_.front());
    });
    const auto afterKnown =
        std::mismatch(firstKnown, events.end(), events_.begin(), events_.end(), same).first;
    const int first = int(firstKnown - events.begin()), kept = int(afterKnown - firstKnown);

    model_->setRowCount(kept);
    for (int row = 0; row < int(events.size()); ++row) {
        const zk::health::Event& each = events[std::size_t(row)];
        if (row < first || row >= first + kept) {
            auto* text = new QStandardItem(fromCore(each.text));
            const HealthLevel level = each.kind == zk::health::Event::Kind::FindingCleared
                                          ? HealthLevel::Healthy
                                          : healthLevelOf(each.severity);
            text->setData(int(level), kEventLevelRole);
            text->setToolTip(wrappedText(text->text(), font(), kEventToolTipWidth));
            model_->insertRow(row, QList<QStandardItem*>{new QStandardItem, text});
        }
        model_->item(row, 0)->setText(momentText(each.time)); // It gains a date at midnight.
    }

    events_ = std::move(events);
    if (!events_.empty())
        setColumnWidth(0, QFontMetrics(fixedFont()).horizontalAdvance(momentText(events_.back().time)) + 20);
}

} // namespace viv
