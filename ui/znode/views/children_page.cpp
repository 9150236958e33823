#include "ui/znode/views/children_page.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/tree/views/node_tree.h"
#include "ui/value/models/value_display.h"
#include "ui/value/models/znode_edits.h"
#include "ui/znode/views/children_bar.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

ChildrenPage::ChildrenPage(QWidget* parent)
    : QWidget(parent), model_(new ChildrenModel(this)), table_(new ChildrenTable(*model_, this)),
      bar_(new ChildrenBar(*model_, *table_, this)), reveal_(new QPushButton(tr("Reveal secrets"), this)) {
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
                                                    .section = MenuSection::ZnodeValue,
                                                    .context = CommandContext::Focus,
                                                    .run = [this] { startEdit(); }});
    table_->setMenuEntries([this, editValue](QMenu& menu, const QModelIndex& cell) {
        menu.addAction(tr("Open znode"), this,
                       [this, path = model_->pathAt(cell.row())] { Q_EMIT openRequested(path); });
        menu.addAction(editValue);
        if (QAction* erase = findCommand(*table_, "children.delete")) menu.addAction(erase);
        refreshOnShow(menu);
    });
    connect(table_, &Table::doubleClicked, this, [this](const QModelIndex& cell) {
        cell.column() == ChildrenModel::Value ? startEdit()
                                              : Q_EMIT openRequested(model_->pathAt(cell.row()));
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
    const auto erase = [this, &tree] {
        std::vector<std::string> paths = table_->selectedPaths();
        std::erase_if(paths, [](const std::string& path) { return zk::tree::isReserved(path); });
        if (paths.empty())
            return Q_EMIT failed(tr("The selected znodes belong to ZooKeeper, and cannot be deleted."));
        connect(tree.confirmDelete(paths), &PreviewDialog::worked, model_, &ChildrenModel::poll);
    };
    CommandSet{*table_, MenuSection::ZnodeValue, CommandContext::Focus}.add(
        "children.delete", tr("Delete the selected children…"), "trash", standardKeys(Shortcut::Delete),
        erase,
        [this] { return session_ && !session_->readOnly() && table_->selectionModel()->hasSelection(); });
}

void ChildrenPage::open(Session* session, const std::string& path) {
    if (session != nullptr && session == session_ && path == model_->path()) return model_->refresh();
    closeField();
    session_ = session;
    reveal_->hide();
    model_->open(session, path);
    if (session == nullptr) return;
    connect(&Journal::of(*session), &Journal::entered, model_, &ChildrenModel::poll, Qt::UniqueConnection);
    connect(&Journal::of(*session), &Journal::undone, model_, &ChildrenModel::poll, Qt::UniqueConnection);
    if (isVisible()) model_->reload();
}

ZnodeEdit* ChildrenPage::edit() const {
    return field_ ? edit_.data() : nullptr;
}

// Reads the value again, so that the field starts with the version that saving will check.
void ChildrenPage::startEdit() {
    if (!session_ || !table_->currentIndex().isValid()) return;
    if (session_->readOnly())
        return Q_EMIT failed(tr("This connection is read-only. Unlock it to edit the value."));
    closeField();
    cell_ = table_->currentIndex().siblingAtColumn(ChildrenModel::Value);
    edit_ = &ZnodeEdits::of(*session_).openChild(model_->pathAt(cell_.row()));
    connect(edit_, &ZnodeEdit::came, this, &ChildrenPage::showField);
    connect(edit_, &ZnodeEdit::documentChanged, this, &ChildrenPage::showField);
    connect(edit_, &ZnodeEdit::aclRead, this, [this](const ZnodeEdit::AclRead& read) {
        acl_ = read.acl ? read.acl->acl : std::vector<zk::jute::Acl>();
    });
    connect(edit_, &ZnodeEdit::unreadable, this, [this](const zk::Error& error) {
        Q_EMIT failed(failureSentence(Deed::Read, edit_->path(), error));
    });
    connect(edit_, &ZnodeEdit::faulty, this, [this](const Fault& fault) {
        Q_EMIT failed(tr("Not saved: your edit makes this %1 invalid. %2 Save again to write it anyway.")
                          .arg(nameOf(edit_->reading().syntax), sentenceOf(fault)));
    });
    connect(edit_, &ZnodeEdit::saved, this, [this] {
        if (!edit_->modified()) closeField();
        model_->poll();
    });
    Q_EMIT editStarted(edit_);
}

void ChildrenPage::showField() {
    constexpr std::size_t kLongestField = 4096; // In bytes.
    if (edit_->underWay() || !cell_.isValid()) return;
    const ValueDocument& document = edit_->document();
    const std::string text =
        edit_->shown()->size() > kLongestField ? *edit_->shown() : document.storedText(*edit_->shown());
    if (!edit_->isText() || text.size() > kLongestField || text.find_first_of("\r\n") != std::string::npos) {
        const std::string path = edit_->path();
        closeField();
        return Q_EMIT editorRequested(path);
    }
    if (!field_ && !model_->isRevealed() &&
        (model_->isMasked(cell_.row()) || maskedText(document, text) != text)) {
        closeField();
        reveal_->show();
        return Q_EMIT failed(tr("This value contains a secret. Click “Reveal secrets” to edit it."));
    }
    if (field_ && field_->text() != fromUtf8(text)) field_->setText(fromUtf8(text));
    if (field_) return;
    field_ = new QLineEdit(fromUtf8(text));
    field_->setMaxLength(std::numeric_limits<int>::max()); // The default would cut a long paste.
    field_->setFont(fixedFont());
    field_->setStyleSheet(QStringLiteral("QLineEdit { padding: 0 8px; }")); // It must fit the row.
    field_->setAccessibleName(tr("Value of %1").arg(fromUtf8(edit_->path())));
    field_->setToolTip(tr("Enter saves the value. Esc discards the edit."));
    connect(field_, &QLineEdit::textEdited, edit_,
            [this](const QString& now) { edit_->type(now.toStdString()); });
    table_->setIndexWidget(cell_, field_);
    field_->installEventFilter(this);
    field_->selectAll();
    field_->setFocus();
}

void ChildrenPage::closeField() {
    if (field_) {
        if (window()->focusWidget() == field_) table_->setFocus();
        std::exchange(field_, nullptr)->hide();
        table_->setIndexWidget(cell_, nullptr);
    }
    if (!edit_) return;
    std::exchange(edit_, nullptr)->disconnect(this);
    if (session_) ZnodeEdits::of(*session_).closeChild();
}

bool ChildrenPage::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Paint && watched == table_->viewport())
        model_->setVisibleRows(std::max(table_->indexAt({0, 0}).row(), 0),
                               table_->viewport()->height() / zoomed(kRowHeight) + 2);
    if (event->type() != QEvent::KeyPress) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (ZnodeEdit* const current = edit();
        current != nullptr && watched == field_ && (isEnter || key == Qt::Key_Escape)) {
        if (!isEnter) current->discard();
        current->modified() ? Q_EMIT saveRequested() : closeField();
        return true;
    }
    if (isEnter && table_->currentIndex().isValid())
        Q_EMIT openRequested(model_->pathAt(table_->currentIndex().row()));
    return isEnter;
}

} // namespace viv
