// What can be done in the tree, with the znode that is current and with those that are marked, and how it is
// shown.
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"
#include "ui/changes/models/replace_review.h"
#include "ui/changes/models/undo_move_review.h"
#include "ui/changes/models/undo_review.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/subtree_expansion.h"
#include "ui/tree/views/transfer.h"
#include "ui/tree/views/tree_bar.h"
#include "ui/tree/views/tree_view.h"
#include "ui/tree/views/znode_mime_data.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QMenu>
#include <QToolButton>

#include <algorithm>

namespace viv {

bool NodeTree::mayReview() const {
    return session_ && view_->currentIndex().isValid();
}

bool NodeTree::mayGo(const std::string& path) const {
    return session_ && path.size() > 1 && !isReserved(session_->options().connect.chroot, path);
}

std::vector<std::string> NodeTree::chosen() const {
    std::vector<std::string> paths = model_->markedPaths();
    if (paths.empty() && !currentPath().empty()) paths.push_back(currentPath());
    return paths;
}

std::vector<std::string> NodeTree::chosenToGo() const {
    std::vector<std::string> paths = chosen();
    std::erase_if(paths, [this](const std::string& path) { return !mayGo(path); });
    return paths;
}

// As in any list: a click chooses one, with Ctrl one more, with Shift all up to there.
void NodeTree::connectChoosing() {
    using Pick = TreeView::Pick;
    connect(view_, &TreeView::picked, this,
            [this](const QModelIndex& row, Pick how, const QModelIndex& before) {
                const bool first = model_->marked() == 0;
                if (how == Pick::Alone) {
                    if (!first) model_->clearMarks();
                } else if (how == Pick::Beside) {
                    const bool marked = row.data(TreeModel::MarkedRole).toBool();
                    if (first && before.isValid() && before != row) model_->setMarked(before, true);
                    model_->setMarked(row, !marked);
                } else {
                    if (first || !anchor_.isValid()) anchor_ = before;
                    model_->clearMarks();
                    if (anchor_.isValid()) model_->mark(view_->rowsBetween(anchor_, row));
                    return;
                }
                anchor_ = row;
            });
}

void NodeTree::create() {
    if (!create_->isEnabled()) return;

    // A user who adds several settings in a row wants them to be siblings.
    const std::string path = currentPath();
    const std::string parent(path == createdLeaf_ ? zk::tree::parentOf(path) : std::string_view(path));
    auto* dialog = new CreateDialog(*session_, parent, this);
    connect(dialog, &CreateDialog::created, this, [this](const std::string& created, bool isLeaf) {
        model_->reveal(created);
        if (isLeaf) createdLeaf_ = created;
    });
    dialog->open();
}

bool NodeTree::isKnownLeaf(const std::string& path) const {
    const QModelIndex row = model_->indexOf(path);
    return row.isValid() && !model_->hasChildren(row);
}

ReviewDialog* NodeTree::confirmDelete(const std::vector<std::string>& paths) {
    return reviewDeletion(deletionRequest(paths));
}

ReviewDialog* NodeTree::reviewDeletion(ReviewRequest request) {
    request.isSimple = request.roots.size() == 1 && isKnownLeaf(request.roots.front());
    return openDeletion(std::move(request));
}

ReviewDialog* NodeTree::openDeletion(ReviewRequest request) {
    const std::vector<std::string> neighbours = survivingNeighbours(request.roots);
    ReviewDialog* dialog = openReview(*this, std::move(request));

    // The parent is never selected instead of a sibling, because a repeated Del would then delete much more.
    connect(dialog, &QDialog::accepted, this, [this, neighbours, review = &dialog->review()] {
        if (review->count() < review->model().totals().selectable) return;
        for (const std::string& path : neighbours)
            if (const QModelIndex row = model_->indexOf(path); row.isValid()) return openRow(row);
    });
    return dialog;
}

// If the open znode is in one of the deleted subtrees, returns the next and the previous sibling of that
// subtree which remain in the tree.
std::vector<std::string> NodeTree::survivingNeighbours(const std::vector<std::string>& deleted) const {
    const auto root = std::ranges::find_if(
        deleted, [this](const std::string& path) { return zk::tree::isAtOrBelow(openPath_, path); });
    if (root == deleted.end()) return {};

    return model_->nearestSiblingsExcept(*root, deleted);
}

void NodeTree::confirmUndo(int id) {
    if (!session_ || Journal::of(*session_).change(id) == nullptr) return;

    std::vector<Session*> open;
    for (const NodeTree* tree : window()->findChildren<NodeTree*>())
        if (tree->session_) open.push_back(tree->session_);
    zk::Result<std::unique_ptr<Review>> review = undoReviewOf(*session_, id, open);
    if (!review) return Q_EMIT said(fromCore(review.error().sentence()));

    if (const auto* move = dynamic_cast<const UndoMoveReview*>(review->get()))
        connect(move, &Review::worked, this, [this, move] {
            if (const std::string path = move->restoredPathOf(openPath_); !path.empty()) model_->reveal(path);
        });

    if ((*review)->request().kind == Review::Kind::UndoCreation)
        openDeletion((*review)->request());
    else
        openReview(*this, std::move(*review));
}

void NodeTree::replaceText() {
    if (mayReview() && !chosen().empty())
        openReview(*this, std::make_unique<ReplaceReview>(*session_, chosen()));
}

// Returns true if there are marks, but neither the open znode nor any row on screen has one.
bool NodeTree::areMarksOutOfView() const {
    const auto isMarked = [](const QModelIndex& row) { return row.data(TreeModel::MarkedRole).toBool(); };
    if (model_->marked() == 0 || isMarked(model_->indexOf(openPath_))) return false;

    for (QModelIndex row = view_->indexAt({1, 1}); row.isValid(); row = view_->indexBelow(row)) {
        if (view_->visualRect(row).top() >= view_->viewport()->height()) break;
        if (isMarked(row)) return false;
    }
    return true;
}

void NodeTree::remove() {
    if (!remove_->isEnabled()) return;
    if (areMarksOutOfView())
        return Q_EMIT missing(tr("Nothing was deleted, because the marked znodes are not on screen. Scroll "
                                 "to one of them and try again, or choose Znode > More > Unmark all."));
    if (const auto paths = chosenToGo(); !paths.empty()) confirmDelete(paths);
}

// A click on the button does not move the focus, so the button deletes what Del and the menu would delete.
void NodeTree::removeAtFocus() {
    const QWidget* const focus = window()->focusWidget();
    for (CommandAction* command : CommandAction::all()) {
        const QWidget& owner = command->owner();
        const bool hasFocus = focus != nullptr && (&owner == focus || owner.isAncestorOf(focus));
        if (command->section != MenuSection::ZnodeDelete || !hasFocus || isAncestorOf(focus)) continue;

        command->refresh();
        if (command->isAvailable()) return command->trigger();
    }
    remove();
}

void NodeTree::removeMarked() {
    if (!session_) return;
    if (model_->marked() == 0)
        return Q_EMIT missing(tr("No znodes are marked. Mark some first with Ctrl+click or Znode > More."));
    if (const auto paths = chosenToGo(); !paths.empty()) confirmDelete(paths);
}

void NodeTree::refresh() {
    model_->refresh(view_->currentIndex());
    Q_EMIT refreshed();
}

void NodeTree::expandSubtree() {
    if (!session_ || currentPath().empty()) return;
    stopExpansion();
    expandedRoot_ = currentPath();
    expansion_ = new SubtreeExpansion(*session_, *model_, *view_, expandedRoot_, this);
    bar_->tell(expandedRoot_, tr("Expanding %1…").arg(fromUtf8(expandedRoot_)), [this] { stopExpansion(); });

    const auto report = [this](int overLimit, int unreadable) {
        std::exchange(expansion_, nullptr)->deleteLater();
        bar_->end(expandedRoot_);

        QStringList sentences;
        if (overLimit > 0)
            sentences += tr("%Ln znodes were not expanded, because the limit is %1 rows.", nullptr, overLimit)
                             .arg(countText(SubtreeExpansion::kMaxZnodes));
        if (unreadable > 0) sentences += tr("%Ln znodes could not be read.", nullptr, unreadable);
        if (!sentences.isEmpty()) Q_EMIT missing(oneAfterTheOther(sentences));
    };
    connect(expansion_, &SubtreeExpansion::ended, this, report);
}

void NodeTree::stopExpansion() {
    if (expansion_ != nullptr) bar_->end(expandedRoot_);
    delete std::exchange(expansion_, nullptr);
}

void NodeTree::collapseAll() {
    stopExpansion();
    view_->collapseAll();
    view_->expand(model_->index(0, 0));
    view_->scrollToTop();
}

void NodeTree::toggleMark() {
    const QModelIndex current = view_->currentIndex();
    if (currentPath().empty()) return;
    model_->setMarked(current, !current.data(TreeModel::MarkedRole).toBool());
    if (const QModelIndex next = view_->indexBelow(current); next.isValid()) view_->setCurrentIndex(next);
}

// Of the branch that one is in: its own children where it is open, otherwise those of its parent.
void NodeTree::markChildren() {
    const QModelIndex current = view_->currentIndex();
    if (!currentPath().empty() || current == filtered_)
        model_->markChildren(view_->isExpanded(current) ? current : current.parent());
}

void NodeTree::togglePin() {
    const QModelIndex current = view_->currentIndex();
    if (!currentPath().empty()) model_->setPinned(current, !current.data(TreeModel::PinnedRole).toBool());
}

void NodeTree::copyPath() {
    if (!openPath_.empty()) QGuiApplication::clipboard()->setText(fromUtf8(wholePath(openPath_)));
}

void NodeTree::copyPaths(const std::vector<std::string>& paths, const QString& text) {
    QGuiApplication::clipboard()->setMimeData(toMime({key_, paths}, text));
}

std::string NodeTree::wholePath(const std::string& path) const {
    const std::string chroot = session_ ? session_->options().connect.chroot : std::string();
    return chroot.empty() ? path : path == "/" ? chroot : chroot + path;
}

void NodeTree::authenticate() {
    if (!session_ || openPath_.empty()) return;
    const std::string path = openPath_;
    auto* dialog = new AuthenticateDialog(*session_, fromUtf8(path), this);
    connect(dialog, &QDialog::accepted, this, [this, path] {
        const QModelIndex index = model_->indexOf(path);
        model_->refresh(index);
        if (model_->canFetchMore(index)) view_->expand(index);
        Q_EMIT admitted(path);
    });
    dialog->open();
}

// How it is shown.

void NodeTree::setLive(TreeModel::Live live) {
    model_->setLive(live);
    Q_EMIT lookChanged();
}

void NodeTree::setOrder(TreeOrder order) {
    model_->setOrder(order);
    Q_EMIT lookChanged();
}

void NodeTree::setDecoded(bool decoded) {
    model_->setDecoded(decoded);
    view_->viewport()->update();
    Q_EMIT lookChanged();
}

void NodeTree::toggleColumn(int column) {
    std::vector<int> columns = view_->columns();
    if (std::erase(columns, column) == 0) columns.push_back(column);
    view_->setColumns(columns);
    Q_EMIT lookChanged();
}

QVariantMap NodeTree::look() const {
    QVariantList columns;
    for (const int column : view_->columns())
        columns += column;
    return {{QStringLiteral("columns"), columns},
            {QStringLiteral("order"), int(model_->order())},
            {QStringLiteral("decoded"), model_->decoded()}};
}

void NodeTree::setLook(const QVariantMap& look) {
    std::vector<int> columns;
    for (const QVariant& column : look.value(QStringLiteral("columns")).toList())
        columns.push_back(column.toInt());
    view_->setColumns(columns);
    const int order = look.value(QStringLiteral("order"), -1).toInt();
    if (order >= 0 && order <= int(TreeOrder::Children)) model_->setOrder(TreeOrder(order));
    model_->setDecoded(look.value(QStringLiteral("decoded"), true).toBool());
}

// These shortcuts need the tree's focus, because text fields use the same keys.
void NodeTree::addCommands() {
    CommandSet set{*view_, MenuSection::ZnodeClipboard, CommandContext::Focus};
    set.enabled = [this] { return view_->currentIndex().isValid(); };
    const auto writable = [this] { return mayReview(); };
    const auto movable = [this] { return mayReview() && mayGo(currentPath()); };
    const auto hasTarget = [this] { return model_->marked() > 0 || !currentPath().empty(); };
    const auto removable = [this] { return remove_->isEnabled(); };
    set.add(
           "znode.cut", tr("Cut znodes"), nullptr, "Ctrl+X", [this] { cut(); }, removable)
        ->shortenInMenus(tr("Cut"));
    set.add(
           "znode.copy", tr("Copy znodes"), "copy", "Ctrl+C", [this] { copy(); }, hasTarget)
        ->shortenInMenus(tr("Copy"));
    set.add(
           "znode.paste", tr("Paste znodes as children…"), nullptr, "Ctrl+V", [this] { paste(); },
           [this] { return mayReview() && !currentPath().empty(); })
        ->shortenInMenus(tr("Paste"));

    set.section = MenuSection::ZnodeEdit;
    set.add(
           "znode.rename", tr("Rename or move the znode…"), nullptr, "F2", [this] { rename(); }, movable)
        ->shortenInMenus(tr("Rename or move…"));
    set.add(
           "znode.duplicate", tr("Duplicate the znode…"), nullptr, {}, [this] { duplicate(); }, movable)
        ->shortenInMenus(tr("Duplicate…"));

    set.section = MenuSection::ZnodeDelete;
    CommandAction* erase = set.add(
        "znode.delete", tr("Delete the znode…"), "trash", standardKeys(Shortcut::Delete),
        [this] { remove(); }, removable);
    erase->shortenInMenus(tr("Delete…"));
    connect(model_, &TreeModel::marksChanged, erase, [this, erase, single = erase->text()] {
        const int marked = int(model_->marked());
        erase->setText(marked < 2 ? single : tr("Delete %Ln marked znodes…", nullptr, marked));
    });

    set.section = MenuSection::ZnodeExport;
    set.add("znode.export", tr("Export znodes…"), "save", {}, [this] { askToExport(); }, hasTarget);
    set.add(
        "znode.download", tr("Download to a folder…"), nullptr, {}, [this] { askToDownload(); },
        [this] { return !currentPath().empty(); });

    set.section = MenuSection::ZnodeImport;
    set.add("znode.import", tr("Import znodes…"), nullptr, {}, [this] { askToImport(); }, writable);
    set.add("znode.upload", tr("Upload a folder…"), nullptr, {}, [this] { askToUpload(); }, writable);
    set.add(
        "znode.uploadAgain", tr("Upload the same folder again…"), nullptr, {}, [this] { uploadAgain(); },
        [this] { return mayReview() && KnownFolders::of(*session_).containing(currentPath()); });

    const auto current = [this] { return session(); };
    for (const char* id : {"znode.export", "znode.download"})
        findCommand(*view_, id)->require(Need::Read, current);
    for (const char* id : {"znode.paste", "znode.rename", "znode.duplicate", "znode.delete", "znode.import",
                           "znode.upload", "znode.uploadAgain"})
        findCommand(*view_, id)->require(Need::Review, current);

    set.section = MenuSection::ZnodeMore;
    set.add("marks.toggle", tr("Mark or unmark the znode"), "marked", "Space", [this] { toggleMark(); });
    set.section = MenuSection::None; // The menus have "Mark all children", which does the same.
    set.add("tree.selectAll", tr("Select all"), nullptr, "Ctrl+A", [this] { markChildren(); });
}

void NodeTree::contextMenuEvent(QContextMenuEvent* event) {
    if (!view_->currentIndex().isValid()) return;

    const auto fill = [this](QMenu& target, std::initializer_list<std::string_view> ids) {
        for (const std::string_view id : ids) {
            if (id.empty()) target.addSeparator();
            if (QAction* command = findCommand(*view_, id)) target.addAction(command);
        }
        refreshOnShow(target);
    };

    QMenu& menu = makeContextMenu(*this);
    fill(menu, {"znode.create", "znode.rename", "znode.duplicate", "znode.delete", ""});
    fill(menu, {"znode.cut", "znode.copy", "znode.paste", "znode.copyPath", ""});
    fill(menu, {"znode.searchSubtree", "znode.replace", "znode.compare", "znode.track", ""});
    fill(*menu.addMenu(submenuTitle(MenuSection::ZnodeImport)),
         {"znode.import", "znode.upload", "znode.uploadAgain"});
    fill(*menu.addMenu(submenuTitle(MenuSection::ZnodeExport)), {"znode.export", "znode.download"});
    fill(*menu.addMenu(submenuTitle(MenuSection::ZnodeMore)),
         {"tree.expand", "window.refresh", "znode.bookmark", "znode.pin", "znode.authenticate", "",
          "marks.toggle", "marks.children", "marks.clear"});
    menu.popup(event->globalPos());
}

} // namespace viv
