#include "ui/tree/views/tree_view.h"

#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/tree/models/tree_model.h"

#include <QHeaderView>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace viv {
namespace {

constexpr int kBadge = 16, kLookAfterMs = 30, kOpenAfterMs = 700, kSearchedAtMost = 20000;
constexpr int kWidths[] = {260, 80, 80, 64, 150, 150, 160};

// A row's name, its badges, and at the end how many children it has, unless a column says that.
class NodeDelegate : public QStyledItemDelegate {
  public:
    explicit NodeDelegate(TreeView* view) : QStyledItemDelegate(view), view_(view) {}

    // A click on the padlock.
    bool editorEvent(QEvent* event, QAbstractItemModel*, const QStyleOptionViewItem& option,
                     const QModelIndex& index) override {
        if (event->type() != QEvent::MouseButtonRelease || index.column() != TreeModel::Name) return false;
        const auto* mouse = static_cast<QMouseEvent*>(event);
        if (mouse->button() != Qt::LeftButton || mouse->modifiers() != Qt::NoModifier) return false;
        for (const Badge& badge : lay(nameRect(option), index, themeOf(option.palette)).badges)
            if (badge.role == TreeModel::ProtectedRole && badge.place.contains(mouse->position().toPoint())) {
                Q_EMIT view_->identityAsked();
                return true;
            }
        return false;
    }

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {120, zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        view_->paintGround(*painter, option.rect, index, option.state.testFlag(QStyle::State_MouseOver));
        const QRect rect = nameRect(option);
        painter->save();
        painter->setFont(fixedFont());
        if (index.column() == TreeModel::Name)
            paintName(painter, rect, index, theme);
        else
            paintDetail(painter, rect, index, theme);
        painter->restore();
    }

    // Returns the width that a row needs to show its whole name.
    int wholeWidth(const QModelIndex& index, const Theme& theme) const {
        const QFontMetrics metrics(fixedFont());
        const int badges = int(badgesOf(index, theme).size() + trackingIconsOf(index).size()) * (kBadge + 4);
        return metrics.horizontalAdvance(index.data().toString()) +
               metrics.horizontalAdvance(countOf(index)) + badges + 24;
    }

  private:
    struct Badge {
        TreeModel::Role role;
        const char* sign;
        QColor colour;
        QRect place;
    };
    // Where the parts of a row stand.
    struct Laid {
        QString count, name;
        QRect mark, text; // the mark's is empty where there is none
        std::vector<Badge> badges;
    };

    static QRect nameRect(const QStyleOptionViewItem& option) { return option.rect.adjusted(4, 0, -8, 0); }

    static void paintDetail(QPainter* painter, const QRect& rect, const QModelIndex& index,
                            const Theme& theme) {
        const bool number = index.column() <= TreeModel::Version;
        painter->setPen(theme.quiet);
        painter->drawText(
            rect, Qt::AlignVCenter | (number ? Qt::AlignRight : Qt::AlignLeft),
            painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideRight, rect.width()));
    }

    QString countOf(const QModelIndex& index) const {
        if (index.data(TreeModel::LoadingRole).toBool()) return QStringLiteral("\u2026");
        if (const QString note = index.data(TreeModel::NoteRole).toString(); !note.isEmpty()) return note;
        const int children = index.data(TreeModel::ChildrenRole).toInt();
        const int shown = index.data(TreeModel::FilteredRole).toInt();
        if (shown >= 0)
            return TreeModel::tr("%1 of %2").arg(QLocale().toString(shown), QLocale().toString(children));
        if (children <= 0 || !view_->isColumnHidden(TreeModel::Children)) return {};
        return QLocale().toString(children);
    }

    static std::vector<Badge> badgesOf(const QModelIndex& index, const Theme& theme) {
        std::vector<Badge> badges{{TreeModel::DraftRole, "unsaved", theme.accent, {}},
                                  {TreeModel::PinnedRole, "pin", theme.accent, {}},
                                  {TreeModel::ProtectedRole, "padlock", theme.crashed, {}},
                                  {TreeModel::EphemeralRole, "clock", theme.looking, {}},
                                  {TreeModel::ContainerRole, "box", theme.quiet, {}},
                                  {TreeModel::TtlRole, "hourglass", theme.looking, {}},
                                  {TreeModel::SequentialRole, "sequence", theme.quiet, {}},
                                  {TreeModel::QuotaRole, "quota", theme.quiet, {}}};
        std::erase_if(badges, [&](const Badge& each) { return !index.data(each.role).toBool(); });
        return badges;
    }

    // These icons are at the right end of the row, the first one outermost.
    static QStringList trackingIconsOf(const QModelIndex& index) {
        QStringList icons;
        if (index.data(TreeModel::TrackedRole).toBool()) icons += QStringLiteral("tracked");
        if (index.data(TreeModel::UnseenRole).toBool()) icons += QStringLiteral("unsaved");
        return icons;
    }

    Laid lay(QRect rect, const QModelIndex& index, const Theme& theme) const {
        const QFontMetrics metrics(fixedFont());
        Laid laid;
        const auto sign = [&](int x) { return QRect(x, rect.center().y() - kBadge / 2 + 1, kBadge, kBadge); };
        laid.count = countOf(index);
        const bool isNote = index.data(TreeModel::NoteRole).isValid();
        const QFontMetrics ofCount(isNote ? view_->font() : fixedFont());
        if (isNote) { // A long name gets at least half of the row.
            const int spare = rect.width() - metrics.horizontalAdvance(index.data().toString()) - 12;
            laid.count = ofCount.elidedText(laid.count, Qt::ElideRight, std::max(spare, rect.width() / 2));
        }
        rect.setRight(rect.right() - ofCount.horizontalAdvance(laid.count) - 8);
        if (index.data(TreeModel::MarkedRole).toBool()) {
            laid.mark = sign(rect.left());
            rect.setLeft(rect.left() + kBadge + 4);
        }
        laid.badges = badgesOf(index, theme);
        const int room = rect.width() - int(laid.badges.size()) * (kBadge + 4);
        laid.name = elidedName(index, Qt::DisplayRole, metrics, room);
        laid.text = rect;
        int x = rect.left() + metrics.horizontalAdvance(laid.name) + 8;
        for (Badge& badge : laid.badges) {
            badge.place = sign(x);
            x += kBadge + 4;
        }
        return laid;
    }

    void paintName(QPainter* painter, QRect rect, const QModelIndex& index, const Theme& theme) const {
        for (const QString& name : trackingIconsOf(index)) {
            const QRect place(rect.right() - kBadge + 1, rect.center().y() - kBadge / 2 + 1, kBadge, kBadge);
            icon(name, theme.accent).paint(painter, place);
            rect.setRight(rect.right() - kBadge - 4);
        }

        const Laid laid = lay(rect, index, theme);
        const QVariant noteColour = index.data(TreeModel::NoteColourRole);
        painter->setPen(noteColour.isValid() ? noteColour.value<QColor>() : theme.quiet);
        if (noteColour.isValid()) painter->setFont(view_->font());
        painter->drawText(rect, Qt::AlignVCenter | Qt::AlignRight, laid.count);
        painter->setFont(fixedFont());
        if (!laid.mark.isEmpty()) icon(QStringLiteral("marked"), theme.accent).paint(painter, laid.mark);
        painter->setPen(theme.text);
        painter->drawText(laid.text, Qt::AlignVCenter | Qt::AlignLeft, laid.name);
        for (const Badge& badge : laid.badges)
            icon(QString::fromLatin1(badge.sign), badge.colour).paint(painter, badge.place);
    }

    TreeView* view_;
};

} // namespace

TreeView::TreeView(QWidget* parent) : QTreeView(parent) {
    setUniformRowHeights(true);
    setItemDelegate(new NodeDelegate(this));
    setIndentation(16);
    setExpandsOnDoubleClick(true);
    setAnimated(false);
    setAcceptDrops(true);
    setAutoExpandDelay(kOpenAfterMs);
    sight_.setSingleShot(true);
    sight_.setInterval(kLookAfterMs);
    connect(&sight_, &QTimer::timeout, this, &TreeView::look);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &TreeView::lookSoon);
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, &TreeView::lookSoon);
    connect(this, &QTreeView::expanded, this, &TreeView::lookSoon);
    connect(this, &QTreeView::collapsed, this, &TreeView::lookSoon);
}

void TreeView::setModel(QAbstractItemModel* model) {
    QTreeView::setModel(model);
    for (const auto signal : {&QAbstractItemModel::rowsInserted, &QAbstractItemModel::rowsRemoved})
        connect(model, signal, this, &TreeView::lookSoon);
    connect(model, &QAbstractItemModel::layoutChanged, this, &TreeView::lookSoon);
    connect(model, &QAbstractItemModel::modelReset, this, &TreeView::lookSoon);
    header()->setAccessibleName(tr("Columns"));
    header()->setMinimumSectionSize(48);
    for (int column = 0; column < TreeModel::ColumnCount; ++column)
        header()->resizeSection(column, zoomed(kWidths[column]));
    setColumns({});
}

void TreeView::setColumns(const std::vector<int>& columns) {
    for (int column = 1; column < TreeModel::ColumnCount; ++column)
        setColumnHidden(column, std::find(columns.begin(), columns.end(), column) == columns.end());
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(TreeModel::Name,
                                   columns.empty() ? QHeaderView::Stretch : QHeaderView::Interactive);
    if (!columns.empty()) header()->resizeSection(TreeModel::Name, zoomed(kWidths[0]));
    setHeaderHidden(columns.empty());
    setHorizontalScrollBarPolicy(columns.empty() ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
}

std::vector<int> TreeView::columns() const {
    std::vector<int> shown;
    for (int column = 1; column < TreeModel::ColumnCount; ++column)
        if (!isColumnHidden(column)) shown.push_back(column);
    return shown;
}

int TreeView::missingWidth(const std::vector<QModelIndex>& rows) const {
    if (!isHeaderHidden()) return 0; // With columns, the user sets the width of the names.
    const auto* delegate = static_cast<const NodeDelegate*>(itemDelegate());
    int missing = -viewport()->width();
    for (const QModelIndex& row : rows) {
        const QRect place = visualRect(row);
        if (place.top() >= viewport()->height()) break;
        missing =
            std::max(missing, place.left() + delegate->wholeWidth(row, themeOf(*this)) - viewport()->width());
    }
    return missing;
}

// Typing looks through the rows from the current one on, as far as that is quick; a large level has its
// filter.
void TreeView::setCurrentIsOpen(bool open) {
    if (std::exchange(currentIsOpen_, open) != open) viewport()->update();
}

void TreeView::keyboardSearch(const QString& search) {
    if (model()->rowCount(currentIndex().parent()) <= kSearchedAtMost) QTreeView::keyboardSearch(search);
}

void TreeView::paintGround(QPainter& painter, const QRect& rect, const QModelIndex& index,
                           bool hovered) const {
    const Theme& theme = themeOf(palette());
    const QModelIndex row = index.siblingAtColumn(TreeModel::Name);
    const bool several = static_cast<const TreeModel*>(model())->marked() > 0,
               isOpen = currentIsOpen_ && row == currentIndex().siblingAtColumn(TreeModel::Name),
               isAimedAt = aimed_.isValid() && row == aimed_;
    const bool isChosen = several ? row.data(TreeModel::MarkedRole).toBool() : isOpen;
    painter.fillRect(rect, isChosen               ? theme.selection
                           : hovered || isAimedAt ? theme.hover
                                                  : palette().color(QPalette::Base));
    if (!isAimedAt && (!isOpen || isChosen)) return;
    painter.setPen(theme.accent); // it is not among those that are chosen
    painter.drawLine(rect.topLeft(), rect.topRight());
    painter.drawLine(rect.bottomLeft(), rect.bottomRight());
}

// Whether a row can be opened is known only when its details come, after it was laid out.
void TreeView::drawBranches(QPainter* painter, const QRect& rect, const QModelIndex& index) const {
    paintGround(*painter, rect, index, false);
    if (!model()->hasChildren(index)) return;
    const Theme& theme = themeOf(*this);
    const QPointF centre(rect.right() - indentation() / 2.0 + 2, rect.center().y() + 0.5);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(theme.quiet, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    const QPointF right[] = {{-2, -4}, {2, 0}, {-2, 4}}, down[] = {{-4, -2}, {0, 2}, {4, -2}};
    const QPointF* shape = isExpanded(index) ? down : right;
    painter->drawPolyline(QPolygonF{shape[0] + centre, shape[1] + centre, shape[2] + centre});
    painter->restore();
}

void TreeView::focusInEvent(QFocusEvent* event) {
    if (!currentIndex().isValid()) setCurrentIndex(model()->index(0, 0));
    QTreeView::focusInEvent(event);
}

void TreeView::resizeEvent(QResizeEvent* event) {
    QTreeView::resizeEvent(event);
    lookSoon();
}

void TreeView::showEvent(QShowEvent* event) {
    QTreeView::showEvent(event);
    lookSoon();
}

void TreeView::lookSoon() {
    if (!sight_.isActive()) sight_.start();
}

void TreeView::look() {
    std::vector<QModelIndex> rows;
    if (model() != nullptr && isVisible()) {
        const int end = 2 * viewport()->height();
        for (QModelIndex row = indexAt({1, 1}); row.isValid() && rows.size() < TreeModel::kInSight;
             row = indexBelow(row)) {
            if (visualRect(row).top() >= end) break;
            rows.push_back(row);
        }
    }
    Q_EMIT sightChanged(rows);
}

} // namespace viv
