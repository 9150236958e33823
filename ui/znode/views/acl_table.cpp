#include "ui/znode/views/acl_table.h"

#include "ui/common/views/check_table.h"
#include "ui/common/views/style.h"
#include "ui/value/models/acl_model.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QStyledItemDelegate>

namespace viv {
namespace {

constexpr const char* kTextBeforeEdit = "textBeforeEdit"; // A property of a cell's editor.

class AclDelegate : public QStyledItemDelegate {
  public:
    explicit AclDelegate(Table* table)
        : QStyledItemDelegate(table), table_(*table), box_(new QCheckBox(table)) {
        box_->hide();
    }

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {zoomed(kRowHeight), zoomed(kRowHeight) + 4};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        if (option.state & QStyle::State_Selected) painter->fillRect(option.rect, theme.selection);

        if (const QVariant checked = index.data(Qt::CheckStateRole); checked.isValid()) {
            QStyleOptionButton box;
            box.rect = QStyle::alignedRect(option.direction, Qt::AlignCenter, {16, 16}, option.rect);
            box.state = QStyle::State_Enabled | (checked.toBool() ? QStyle::State_On : QStyle::State_Off);
            return box_->style()->drawPrimitive(QStyle::PE_IndicatorCheckBox, &box, painter, box_);
        }

        painter->save();
        painter->setFont(index.column() == AclModel::Id ? fixedFont() : option.font);
        painter->setPen(theme.text);
        const QRect room = option.rect.adjusted(6, 0, -4, 0);
        painter->drawText(
            room, Qt::AlignVCenter,
            painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideRight, room.width()));
        painter->restore();
    }

    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem&,
                          const QModelIndex& index) const override {
        QComboBox* const schemes = index.column() == AclModel::Scheme ? makeSchemeBox(parent) : nullptr;
        QLineEdit* const line = schemes != nullptr ? schemes->lineEdit() : makeIdField(parent, index);
        QWidget* const editor = schemes != nullptr ? static_cast<QWidget*>(schemes) : line;
        editor->setAccessibleName(index.model()->headerData(index.column(), Qt::Horizontal).toString());
        editor->setProperty(kTextBeforeEdit, index.data());
        if (schemes != nullptr) schemes->setCurrentIndex(schemes->findText(index.data().toString()));
        line->setText(index.data().toString());
        line->selectAll();
        // Qt declares this function const, although an editor has to emit the delegate's signals.
        auto* self = const_cast<AclDelegate*>(this); // NOLINT(cppcoreguidelines-pro-type-const-cast)
        connect(line, &QLineEdit::textChanged, self, [self, editor] { Q_EMIT self->commitData(editor); });
        return editor;
    }

    // The editor has its text from the start. Setting it again after each keystroke would move the cursor.
    void setEditorData(QWidget*, const QModelIndex&) const override {}

    void updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                              const QModelIndex&) const override {
        editor->setGeometry(option.rect);
    }

    // The space bar, or a click anywhere in the cell, toggles a permission.
    bool editorEvent(QEvent* event, QAbstractItemModel*, const QStyleOptionViewItem&,
                     const QModelIndex& index) override {
        const bool toggles =
            (event->type() == QEvent::MouseButtonRelease &&
             static_cast<QMouseEvent*>(event)->button() == Qt::LeftButton) ||
            (event->type() == QEvent::KeyPress && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Space);
        if (!toggles || !index.flags().testFlag(Qt::ItemIsUserCheckable)) return false;

        toggleCheckBox(table_, index);
        return true;
    }

  private:
    static QComboBox* makeSchemeBox(QWidget* parent) {
        auto* box = new QComboBox(parent);
        box->setObjectName(QStringLiteral("aclScheme"));
        box->setEditable(true); // A server can have other schemes.
        for (const AclScheme& scheme : aclSchemes()) {
            box->addItem(scheme.name);
            box->setItemData(box->count() - 1, scheme.description, Qt::ToolTipRole);
        }
        return box;
    }

    static QLineEdit* makeIdField(QWidget* parent, const QModelIndex& index) {
        auto* line = new QLineEdit(parent);
        line->setObjectName(QStringLiteral("aclId"));
        line->setFont(fixedFont());
        for (const AclScheme& scheme : aclSchemes())
            if (scheme.name == index.siblingAtColumn(AclModel::Scheme).data().toString())
                line->setPlaceholderText(scheme.idHint);
        return line;
    }

    Table& table_;
    QCheckBox* box_; // The style sheet draws a check box only for a widget of this class.
};

} // namespace

AclTable::AclTable(AclModel& acl, QWidget* parent) : Table(tr("ACL"), {}, parent) {
    setModel(&acl);
    setItemDelegate(new AclDelegate(this));
    setSelectionBehavior(SelectItems); // The arrow keys must reach every check box.
    setAllColumnsShowFocus(false);
    setEditTriggers(EditKeyPressed | AnyKeyPressed);
    header()->setStretchLastSection(false);
    header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    header()->setSectionResizeMode(AclModel::Scheme, QHeaderView::Fixed);
    header()->resizeSection(AclModel::Scheme, fontMetrics().horizontalAdvance(QStringLiteral("digest")) + 50);
    header()->setSectionResizeMode(AclModel::Id, QHeaderView::Stretch);
    connect(this, &Table::clicked, this, &AclTable::editCell);
}

void AclTable::editCell(const QModelIndex& cell) {
    setCurrentIndex(cell);
    edit(cell, AllEditTriggers, nullptr);
}

// Escape restores the cell's text, and Tab continues in the same entry.
void AclTable::closeEditor(QWidget* editor, QAbstractItemDelegate::EndEditHint hint) {
    const QModelIndex cell = currentIndex();
    const QVariant before = editor->property(kTextBeforeEdit);
    Table::closeEditor(editor, QAbstractItemDelegate::NoHint);
    if (hint == QAbstractItemDelegate::RevertModelCache) model()->setData(cell, before);
    if (hint == QAbstractItemDelegate::EditNextItem) editCell(cell.siblingAtColumn(cell.column() + 1));
    if (hint == QAbstractItemDelegate::EditPreviousItem) editCell(cell.siblingAtColumn(AclModel::Scheme));
}

} // namespace viv
