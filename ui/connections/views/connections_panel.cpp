#include "ui/connections/views/connections_panel.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/models/connections.h"

#include <QAction>
#include <QHBoxLayout>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {
namespace {

constexpr int kFewestSavedRows = 2;

// A square in the connection's colour, its name, and for production the word.
class ConnectionDelegate : public QStyledItemDelegate {
  public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override {
        return {120, zoomed(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const Theme& theme = themeOf(option.palette);
        const Connection& one = static_cast<const Connections*>(index.model())->at(index.row());
        paintRowBackground(*painter, option);
        QRect rect = option.rect.adjusted(12, 0, -12, 0);
        painter->save();
        painter->fillRect(QRect(rect.left(), rect.center().y() - 4, 10, 10), markOf(one, theme));
        rect.setLeft(rect.left() + 18);
        if (one.kind == Connection::Kind::Production) {
            const QString word = kindWord(one.kind);
            painter->setPen(theme.crashed);
            painter->drawText(rect, Qt::AlignVCenter | Qt::AlignRight, word);
            rect.setRight(rect.right() - option.fontMetrics.horizontalAdvance(word) - 8);
        }
        painter->setPen(theme.text);
        painter->drawText(
            rect, Qt::AlignVCenter | Qt::AlignLeft,
            option.fontMetrics.elidedText(index.data().toString(), Qt::ElideMiddle, rect.width()));
        painter->restore();
    }
};

// Requests its maximum height, which is that of all its rows.
class SavedConnectionList : public QListView {
  public:
    using QListView::QListView;
    QSize sizeHint() const override { return {QListView::sizeHint().width(), maximumHeight()}; }
};

} // namespace

ConnectionsPanel::ConnectionsPanel(QWidget* parent)
    : QFrame(parent), list_(new SavedConnectionList(this)), hint_(new QLabel(this)) {
    setObjectName(QStringLiteral("sidebar"));
    setAccessibleName(tr("Connections"));
    auto* title = new QLabel(tr("CONNECTIONS"), this);
    makeCaption(*title);
    auto* add = makeIconButton(QStringLiteral("add"), tr("Add a connection"), this);
    connect(add, &QToolButton::clicked, this, &ConnectionsPanel::addAsked);
    auto* hint = static_cast<QLabel*>(hint_);
    hint->setText(tr("Connections that you save appear here."));
    hint->setWordWrap(true);
    hint->setContentsMargins(12, 0, 12, 12);
    makeQuiet(*hint);
    list_->setAccessibleName(tr("Saved connections"));
    list_->setObjectName(QStringLiteral("savedConnections"));
    list_->setFrameShape(QFrame::NoFrame);
    list_->setUniformItemSizes(true);
    list_->setMouseTracking(true);
    list_->setItemDelegate(new ConnectionDelegate(list_));
    list_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(list_, &QListView::activated, this,
            [this](const QModelIndex& index) { Q_EMIT openAsked(connections_->at(index.row())); });
    connect(list_, &QWidget::customContextMenuRequested, this, &ConnectionsPanel::showMenu);
    const CommandSet set{*this, MenuSection::FileConnection, CommandContext::Focus, tr("Saved connection"),
                         [this] { return list_->currentIndex().isValid(); }};
    const auto selected = [this] { return connections_->at(list_->currentIndex().row()); };
    set.add("saved.open", tr("Open"), "connect", {}, [=, this] { Q_EMIT openAsked(selected()); });
    set.add("saved.edit", tr("Edit…"), nullptr, {}, [=, this] { Q_EMIT editAsked(selected()); });
    set.add("saved.duplicate", tr("Duplicate…"), nullptr, {}, [=, this] {
        Connection copy = selected();
        copy.name = tr("%1 (copy)").arg(copy.name);
        Q_EMIT addLikeAsked(copy);
    });
    set.add("saved.diagnose", tr("Diagnose…"), nullptr, {}, [=, this] { Q_EMIT diagnosisAsked(selected()); });
    set.add("connection.remove", tr("Remove"), "trash", standardKeys(Shortcut::Delete), [this] { remove(); });
    auto* head = new QHBoxLayout;
    head->setContentsMargins(12, 8, 12, 4);
    head->addWidget(title, 1);
    head->addWidget(add);
    auto* column = makeInnerColumn(this, 0);
    column->addLayout(head);
    column->addWidget(hint_);
    column->addWidget(list_, 1);
    column->addStretch();
}

void ConnectionsPanel::show(Connections* connections) {
    connections_ = connections;
    list_->setModel(connections);
    const auto fit = [this] {
        const int rows = connections_->rowCount();
        hint_->setVisible(rows == 0);
        list_->setVisible(rows > 0);
        list_->setMinimumHeight(std::min(rows, kFewestSavedRows) * zoomed(kRowHeight) + 8);
        list_->setMaximumHeight(rows * zoomed(kRowHeight) + 8);
    };
    connect(connections, &QAbstractItemModel::modelReset, this, fit);
    connect(connections, &QAbstractItemModel::rowsRemoved, this, fit);
    followZoom(*this, fit);
}

void ConnectionsPanel::remove() {
    if (!list_->currentIndex().isValid()) return;
    const Connection one = connections_->at(list_->currentIndex().row());
    Q_EMIT removed(one);
}

void ConnectionsPanel::showMenu(const QPoint& where) {
    const QModelIndex index = list_->indexAt(where);
    if (!index.isValid()) return;
    list_->setCurrentIndex(index);
    showCommandMenu(*this, list_->viewport()->mapToGlobal(where));
}

} // namespace viv
