#include "ui/znode/views/children_page.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/children_bar.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

ChildrenPage::ChildrenPage(QWidget* parent)
    : QWidget(parent), model_(new ChildrenModel(this)), table_(new ChildrenTable(*model_, this)),
      bar_(new ChildrenBar(*model_, *table_, this)), reveal_(new QPushButton(tr("Reveal secrets"), this)),
      editor_(new ChildEditor(*model_, *table_)) {
    setObjectName(QStringLiteral("children"));
    setFocusProxy(table_);
    table_->installEventFilter(this);
    table_->viewport()->installEventFilter(this);
    makeLink(*reveal_);
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(table_, 1);
    auto* bottom = new QHBoxLayout;
    bottom->addWidget(bar_, 1);
    bottom->addWidget(reveal_);
    column->addLayout(bottom);

    QAction* const editValue = addCommand(*table_, {.id = "znode.editChild",
                                                    .text = tr("Edit the child's value"),
                                                    .keys = "F2",
                                                    .section = MenuSection::EditValue,
                                                    .context = CommandContext::Focus,
                                                    .run = [this] { startEdit(); }});
    table_->setMenuEntries([this, editValue](QMenu& menu, const QModelIndex& cell) {
        menu.addAction(tr("Open znode"), this,
                       [this, path = model_->pathAt(cell.row())] { Q_EMIT openRequested(path); });
        menu.addAction(editValue);
        for (const char* id : {"children.copy", "children.delete"})
            if (QAction* command = findCommand(*table_, id)) menu.addAction(command);
        refreshOnShow(menu);
    });
    connect(table_, &Table::doubleClicked, this, [this](const QModelIndex& cell) {
        if (cell.column() == ChildrenModel::Value)
            startEdit();
        else
            Q_EMIT openRequested(model_->pathAt(cell.row()));
    });
    connect(model_, &ChildrenModel::emptied, table_, &Table::setEmptyText);
    connect(model_, &ChildrenModel::secretMasked, reveal_, &QWidget::show);
    connect(reveal_, &QPushButton::clicked, this, [this] {
        model_->revealSecrets();
        table_->setFocus();
        reveal_->hide();
    });
}

void ChildrenPage::attach(NodeTree& tree, QWidget& page) {
    model_->setDecodingCondition([names = QPointer(&tree.model())] { return !names || names->decoded(); });
    connect(&tree, &NodeTree::lookChanged, table_, [this] { table_->viewport()->update(); });

    CommandSet{page, MenuSection::None, CommandContext::Visible}.add(
        "children.filter", tr("Filter the Children table"), "filter", {}, [this] { bar_->focusFilter(); },
        [this] { return isVisible() && isEnabled(); });
    CommandSet{*table_, MenuSection::None, CommandContext::Focus}.add(
        "children.copy", tr("Copy the selected children"), "copy", "Ctrl+C",
        [this, &tree] { tree.copyPaths(table_->selectedPaths(), table_->selectedText()); },
        [this] { return table_->selectionModel()->hasSelection(); });

    const auto erase = [this, &tree] {
        std::vector<std::string> paths = table_->selectedPaths();
        std::erase_if(paths, [&tree](const std::string& path) { return !tree.mayGo(path); });
        if (paths.empty())
            return Q_EMIT failed(tr("The selected znodes belong to ZooKeeper, and cannot be deleted."));
        connect(&tree.confirmDelete(paths)->review(), &Review::worked, model_, &ChildrenModel::poll);
    };
    CommandSet{*table_, MenuSection::ZnodeDelete, CommandContext::Focus}
        .add("children.delete", tr("Delete the selected children…"), "trash", standardKeys(Shortcut::Delete),
             erase, [this] { return session_ && table_->selectionModel()->hasSelection(); })
        ->require(Need::Review, [&tree] { return tree.session(); });
}

void ChildrenPage::open(Session* session, const std::string& path) {
    if (session != nullptr && session == session_ && path == model_->path()) return model_->refresh();
    editor_->close();
    session_ = session;
    reveal_->hide();
    model_->open(session, path);
    if (session == nullptr) return;
    connect(&Journal::of(*session), &Journal::entered, model_, &ChildrenModel::poll, Qt::UniqueConnection);
    connect(&Journal::of(*session), &Journal::undone, model_, &ChildrenModel::poll, Qt::UniqueConnection);
    if (isVisible()) model_->reload();
}

bool ChildrenPage::showsAsCurrent(const std::string& path) const {
    const QModelIndex row = table_->currentIndex();
    return row.isValid() && model_->pathAt(row.row()) == path &&
           table_->viewport()->visibleRegion().intersects(table_->visualRect(row));
}

void ChildrenPage::startEdit() {
    if (!session_) return;
    if (!table_->currentIndex().isValid())
        return Q_EMIT failed(tr("No child is selected. If you selected one, it may have been deleted."));
    editor_->open(*session_, table_->currentIndex().row());
}

bool ChildrenPage::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Paint && watched == table_->viewport())
        model_->setVisibleRows(std::max(table_->indexAt({0, 0}).row(), 0),
                               table_->viewport()->height() / zoomed(kRowHeight) + 2);
    if (event->type() != QEvent::KeyPress) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (isEnter && table_->currentIndex().isValid())
        Q_EMIT openRequested(model_->pathAt(table_->currentIndex().row()));
    return isEnter;
}

} // namespace viv
