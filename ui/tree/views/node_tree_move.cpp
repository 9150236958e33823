// Copying and moving subtrees. The source is read, a preview is shown, and the
// destination is written. A move then deletes the source znodes that were copied successfully.
#include "tree/path.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/tree/views/destination_dialog.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/tree/views/tree_view.h"
#include "ui/tree/views/znode_mime_data.h"

#include <QClipboard>
#include <QDrag>
#include <QDropEvent>
#include <QFileInfo>
#include <QGuiApplication>
#include <QMimeData>
#include <QUrl>

#include <algorithm>

namespace viv {
namespace {

// Returns the local folder that is being dragged, or an empty string if it is not exactly one folder.
QString draggedFolder(const QDropEvent& event) {
    const QList<QUrl> urls = event.mimeData()->urls();
    if (urls.size() != 1 || !event.possibleActions().testFlag(Qt::CopyAction)) return {};
    const QString path = urls.front().toLocalFile();
    return QFileInfo(path).isDir() ? path : QString();
}

} // namespace

void NodeTree::connectMoves() {
    view_->setTaking([this](const QDropEvent& event) {
        return mayReview() && (znodesOf(event.mimeData()) || !draggedFolder(event).isEmpty());
    });

    connect(view_, &TreeView::dragAsked, this, [this] {
        if (chosenToGo().empty()) return;
        // Qt has no drag without a nested event loop. The tab may be deleted in it, so it must not own the
        // drag.
        auto* drag = new QDrag(window());
        drag->setMimeData(carried(false));
        drag->exec(Qt::CopyAction | Qt::MoveAction, Qt::MoveAction);
    });

    // Dragging moves within a tree and copies to another one. Ctrl and Shift override this.
    connect(view_, &TreeView::dropped, this, [this](const QModelIndex& row, const QDropEvent& event) {
        auto znodes = znodesOf(event.mimeData());
        if (!znodes) return importFrom(draggedFolder(event), model_->pathOf(row));
        znodes->moves = event.modifiers().testFlag(Qt::ShiftModifier) ||
                        (znodes->tree == key_ && !event.modifiers().testFlag(Qt::ControlModifier));

        // The drag runs a nested event loop until this handler returns, so the work is queued.
        QMetaObject::invokeMethod(
            this, [this, znodes = *znodes, parent = model_->pathOf(row)] { bring(znodes, parent); },
            Qt::QueuedConnection);
    });
}

// The clipboard.

QMimeData* NodeTree::carried(bool moves) const {
    std::vector<std::string> paths = chosen();
    std::string text;
    for (const std::string& path : paths)
        text.append(text.empty() ? "" : "\n").append(wholePath(path));
    return toMime({key_, std::move(paths), moves}, fromUtf8(text));
}

void NodeTree::copy() {
    if (!chosen().empty()) QGuiApplication::clipboard()->setMimeData(carried(false));
}

void NodeTree::cut() {
    if (mayReview() && !chosenToGo().empty()) QGuiApplication::clipboard()->setMimeData(carried(true));
}

void NodeTree::paste() {
    if (!mayReview() || currentPath().empty()) return;
    auto znodes = znodesOf(QGuiApplication::clipboard()->mimeData());
    if (!znodes) return Q_EMIT missing(tr("There are no znodes on the clipboard. Copy a znode first."));
    bring(std::move(*znodes), currentPath());
}

NodeTree* NodeTree::treeOf(const ZnodeMimeData& znodes) const {
    for (NodeTree* each : window()->findChildren<NodeTree*>())
        if (each->session_ && each->key_ == znodes.tree) return each;
    return nullptr;
}

void NodeTree::bring(ZnodeMimeData znodes, const std::string& parent) {
    NodeTree* from = treeOf(znodes);
    if (from == nullptr)
        return Q_EMIT missing(tr(
            "These znodes were copied from a connection that is now closed. Reconnect and copy them again."));

    std::vector<std::string> roots = std::move(znodes.paths);
    const bool moves = znodes.moves;
    if (moves) {
        std::erase_if(roots, [&](const std::string& root) { return !from->mayGo(root); });
        if (from == this) // Skips the znodes that are already children of the destination.
            std::erase_if(roots, [&](const std::string& root) { return zk::tree::parentOf(root) == parent; });
    }
    if (roots.empty()) return;

    // Copies from several parents, such as search results, keep their paths below their common ancestor.
    roots = withoutDescendants(std::move(roots));
    const std::string ancestor = commonParent(roots);
    const auto isNested = [&ancestor](const std::string& root) {
        return zk::tree::parentOf(root) != ancestor;
    };
    if (!moves && roots.size() > 1 && std::ranges::any_of(roots, isNested))
        return bringTo(*from, roots, movedFrom(ancestor, roots, parent), false, true);

    const auto exists = [this](const std::string& path) { return model_->indexOf(path).isValid(); };
    std::vector<std::string> targets = targetsBelow(parent, roots, from == this, exists);
    bringTo(*from, std::move(roots), std::move(targets), moves, true);
}

void NodeTree::duplicate() {
    const std::string path = currentPath();
    if (!mayReview() || !mayGo(path)) return;

    const std::string parent(zk::tree::parentOf(path));
    const auto exists = [this](const std::string& other) { return model_->indexOf(other).isValid(); };
    const auto check = [path](const std::string& to) -> zk::Result<void> {
        if (to == path) return translatedError(tr("The destination must differ from the source."));
        return {};
    };
    auto* dialog = new DestinationDialog({tr("Copy %1").arg(fromUtf8(path)), tr("&Show preview"),
                                          targetsBelow(parent, {path}, true, exists).front(), check,
                                          session_->options().connect.chroot},
                                         this);

    connect(dialog, &DestinationDialog::chosen, this,
            [this, path](const std::string& to) { bringTo(*this, {path}, {to}, false); });
    dialog->open();
}

void NodeTree::rename() {
    const std::string path = currentPath();
    if (!mayReview() || !mayGo(path)) return;

    const auto check = [path](const std::string& to) -> zk::Result<void> {
        if (to == path)
            return translatedError(tr("This is the current path. Enter a different name or path."));
        if (zk::tree::isAtOrBelow(to, path))
            return translatedError(tr("A znode cannot be moved into its own subtree."));
        return {};
    };
    auto* dialog = new DestinationDialog({tr("Rename or move %1").arg(fromUtf8(path)), tr("&Show preview"),
                                          path, check, session_->options().connect.chroot},
                                         this);

    connect(dialog, &DestinationDialog::chosen, this,
            [this, path](const std::string& to) { bringTo(*this, {path}, {to}, true); });
    dialog->open();
}

// Reading the source and running the operation.

void NodeTree::bringTo(NodeTree& from, std::vector<std::string> roots, std::vector<std::string> targets,
                       bool moves, bool isPaste) {
    for (std::size_t at = 0; moves && &from == this && at < roots.size(); ++at)
        if (zk::tree::isAtOrBelow(targets[at], roots[at]))
            return Q_EMIT said(
                tr("%1 was not moved: a znode cannot be moved into its own subtree. Copy it instead.")
                    .arg(fromUtf8(roots[at])));
    std::map<std::string, std::string> places; // The branch sorts its roots and removes duplicates.
    for (std::size_t at = 0; at < roots.size(); ++at)
        places.insert_or_assign(places.end(), std::move(roots[at]), std::move(targets[at]));
    if (mayReview() && from.session_) reviewTransfer(from, *this, std::move(places), moves, isPaste);
}

} // namespace viv
