// Copying, moving, exporting and importing subtrees. The source is read, a preview is shown, and the
// destination is written. A move then deletes the source znodes that were copied successfully.
#include "acts/protection.h"
#include "tree/path.h"
#include "ui/bridge/branch_disk.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/tree/views/carried_znodes.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/place_dialog.h"
#include "ui/tree/views/transfer.h"
#include "ui/tree/views/tree_bar.h"
#include "ui/tree/views/tree_view.h"

#include <QClipboard>
#include <QDrag>
#include <QDropEvent>
#include <QFileDialog>
#include <QGuiApplication>
#include <QMimeData>

#include <algorithm>

namespace viv {
namespace {

QString fileKinds() {
    return NodeTree::tr("Diff-friendly text (*.txt);;JSON (*.json)");
}

// Returns a warning if the export contains values with restricted read access, or ACLs with password digests.
// Otherwise returns an empty string.
QString exportWarning(const Images& znodes) {
    const Protection protection = protectionOf(znodes);
    if (protection.unreadable + protection.withDigests == 0) return {};
    return NodeTree::tr("The file contains protected data, so it is readable only by you. Values with "
                        "restricted read access: %1. ACLs with password digests: %2.")
        .arg(countText(protection.unreadable), countText(protection.withDigests));
}

void askWhereToImport(NodeTree& tree, const QString& name, const zk::formats::BranchFile& file) {
    if (file.problem) return Q_EMIT tree.said(fromCore(file.problem));
    if (!tree.mayWrite()) return;
    const std::string place = commonPlace(file.branch.roots);
    auto* dialog =
        new PlaceDialog({NodeTree::tr("Import %Ln znodes", nullptr, int(file.branch.znodes.size())),
                         NodeTree::tr("&Show preview"),
                         place,
                         {}},
                        &tree);
    QObject::connect(dialog, &PlaceDialog::placed, &tree, [&tree, name, file, place](const std::string& to) {
        WriteDialog::Plan plan{WriteDialog::Why::Import, file.branch,
                               movedFrom(place, file.branch.roots, to)};
        plan.warning = fromCore(file.warning);
        plan.reread = [name, roots = file.branch.roots](QObject* receiver,
                                                        const WriteDialog::Plan::Read& done) {
            openBranch(name, receiver, [roots, done](const zk::formats::BranchFile& now) {
                if (now.problem || now.branch.roots == roots) return done(now.branch, fromCore(now.problem));
                done(
                    {},
                    NodeTree::tr(
                        "The file has changed and now contains different subtrees. Start the import again."));
            });
        };
        if (tree.mayWrite()) showPlan(tree, std::move(plan), nullptr);
    });
    dialog->open();
}

} // namespace

void NodeTree::connectMoves() {
    view_->setTaking([this](const QDropEvent& event) { return mayWrite() && znodesOf(event.mimeData()); });
    connect(view_, &TreeView::dragAsked, this, [this] {
        if (chosenToGo().empty()) return;
        auto* drag = new QDrag(view_);
        drag->setMimeData(carried(false));
        drag->exec(Qt::CopyAction | Qt::MoveAction, Qt::MoveAction);
    });
    // Dragging moves within a tree and copies to another one. Ctrl and Shift override this.
    connect(view_, &TreeView::dropped, this, [this](const QModelIndex& row, const QDropEvent& event) {
        auto znodes = znodesOf(event.mimeData());
        if (!znodes) return;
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
    QStringList text;
    for (const std::string& path : chosen())
        text += fromUtf8(wholePath(path));
    return toMime({key_, chosen(), moves}, text.join(QLatin1Char('\n')));
}

void NodeTree::copy() {
    if (!chosen().empty()) QGuiApplication::clipboard()->setMimeData(carried(false));
}

void NodeTree::cut() {
    if (mayWrite() && !chosenToGo().empty()) QGuiApplication::clipboard()->setMimeData(carried(true));
}

void NodeTree::paste() {
    if (!mayWrite()) return;
    const auto znodes = znodesOf(QGuiApplication::clipboard()->mimeData());
    if (!znodes) return Q_EMIT missing(tr("There are no znodes on the clipboard. Copy a znode first."));
    bring(*znodes, currentPath());
}

NodeTree* NodeTree::treeOf(const CarriedZnodes& znodes) const {
    for (NodeTree* each : window()->findChildren<NodeTree*>())
        if (each->session_ && each->key_ == znodes.tree) return each;
    return nullptr;
}

void NodeTree::bring(const CarriedZnodes& znodes, const std::string& parent) {
    NodeTree* from = treeOf(znodes);
    if (from == nullptr)
        return Q_EMIT missing(tr(
            "These znodes were copied from a connection that is now closed. Reconnect and copy them again."));
    std::vector<std::string> roots = znodes.paths;
    const bool moves = znodes.moves && !from->session_->readOnly();
    if (moves) std::erase_if(roots, [&](const std::string& root) { return !from->mayGo(root); });
    if (moves && from == this) // Skips the znodes that are already children of the destination.
        std::erase_if(roots, [&](const std::string& root) { return zk::tree::parentOf(root) == parent; });
    if (roots.empty()) return;
    bringTo(*from, roots,
            targetsBelow(parent, roots, from == this,
                         [this](const std::string& path) { return model_->indexOf(path).isValid(); }),
            moves);
}

void NodeTree::duplicate() {
    const std::string path = currentPath();
    if (!mayWrite() || !mayGo(path)) return;
    const std::string parent(zk::tree::parentOf(path));
    const auto exists = [this](const std::string& other) { return model_->indexOf(other).isValid(); };
    auto* dialog = new PlaceDialog({tr("Copy %1").arg(fromUtf8(path)), tr("&Show preview"),
                                    targetsBelow(parent, {path}, true, exists).front(),
                                    [path](const std::string& to) {
                                        return to == path ? tr("The destination must differ from the source.")
                                                          : QString();
                                    }},
                                   this);
    connect(dialog, &PlaceDialog::placed, this,
            [this, path](const std::string& to) { bringTo(*this, {path}, {to}, false); });
    dialog->open();
}

void NodeTree::rename() {
    const std::string path = currentPath();
    if (!mayWrite() || !mayGo(path)) return;
    auto* dialog =
        new PlaceDialog({tr("Rename or move %1").arg(fromUtf8(path)), tr("&Show preview"), path,
                         [path](const std::string& to) {
                             if (to == path)
                                 return tr("This is the current path. Enter a different name or path.");
                             return zk::tree::isAtOrBelow(to, path)
                                        ? tr("A znode cannot be moved into its own subtree.")
                                        : QString();
                         }},
                        this);
    connect(dialog, &PlaceDialog::placed, this,
            [this, path](const std::string& to) { bringTo(*this, {path}, {to}, true); });
    dialog->open();
}

// Reading the source and running the operation.

void NodeTree::bringTo(NodeTree& from, const std::vector<std::string>& roots,
                       const std::vector<std::string>& targets, bool moves) {
    for (std::size_t at = 0; moves && &from == this && at < roots.size(); ++at)
        if (zk::tree::isAtOrBelow(targets[at], roots[at]))
            return Q_EMIT said(
                tr("%1 was not moved: a znode cannot be moved into its own subtree. Copy it instead.")
                    .arg(fromUtf8(roots[at])));
    std::map<std::string, std::string> places; // The branch sorts its roots and removes duplicates.
    for (std::size_t at = 0; at < roots.size(); ++at)
        places[roots[at]] = targets[at];
    from.read(roots, this, [this, places, moves, source = QPointer<NodeTree>(&from)](const Branch& branch) {
        if (source && source->session_) write(planTransfer(*source, branch, places, moves), source);
    });
}

void NodeTree::read(const std::vector<std::string>& roots, QObject* receiver,
                    std::function<void(const Branch& branch)> then) {
    const std::string about = roots.front();
    auto* reader = new BranchReader(*session_, roots, session_);
    connect(reader, &BranchReader::progressed, this, [this, reader, about] {
        bar_->tell(about,
                   tr("Reading %1: %Ln znodes so far.", nullptr, int(reader->read())).arg(fromUtf8(about)),
                   [reader = QPointer<BranchReader>(reader)] {
                       if (reader) reader->cancel();
                   });
    });
    connect(reader, &BranchReader::finished, this,
            [this, reader, about](const Branch&, const QString& problem) {
                bar_->end(about);
                reader->deleteLater();
                if (!problem.isEmpty()) Q_EMIT said(problem);
            });
    connect(reader, &BranchReader::finished, receiver,
            [then = std::move(then)](const Branch& branch, const QString& problem) {
                if (problem.isEmpty()) then(branch);
            });
}

void NodeTree::write(WriteDialog::Plan plan, NodeTree* from) {
    if (mayWrite()) showPlan(*this, std::move(plan), from);
}

// Files.

void NodeTree::askToExport() {
    if (chosen().empty()) return;
    const std::string path = chosen().front();
    const QString name = path == "/" ? tr("znodes") : fromUtf8(zk::tree::nameOf(path));
    auto* dialog = new QFileDialog(this, tr("Export %1").arg(rootsText(chosen())), {}, fileKinds());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("txt"));
    dialog->selectFile(name + QStringLiteral(".txt"));
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString& kind) {
        const QString end =
            kind.contains(QLatin1String("json")) ? QStringLiteral("json") : QStringLiteral("txt");
        dialog->setDefaultSuffix(end);
        const QFileInfo file(dialog->selectedFiles().value(0));
        dialog->selectFile(file.completeBaseName() + QLatin1Char('.') + end);
    });
    connect(dialog, &QFileDialog::fileSelected, this, &NodeTree::exportTo);
    dialog->open();
}

void NodeTree::exportTo(const QString& file) {
    if (!session_ || chosen().empty()) return;
    read(chosen(), this, [this, file](const Branch& branch) {
        const QString warning = exportWarning(branch.znodes);
        const QString left = oneAfterTheOther({leftOutText(branch), warning});
        const QString sentence =
            tr("Exported %Ln znodes to %1. %2", nullptr, int(branch.znodes.size())).arg(file, left);
        saveBranch(
            file, branch.znodes, this,
            [this, sentence, whole = branch.leftOut == 0 && warning.isEmpty()](const QString& problem) {
                if (!problem.isEmpty()) return Q_EMIT said(problem);
                whole ? Q_EMIT done(sentence.trimmed()) : Q_EMIT said(sentence);
            });
    });
}

void NodeTree::askToImport() {
    if (!mayWrite()) return;
    auto* dialog = new QFileDialog(this, tr("Import a subtree"), {},
                                   tr("Exported subtrees (*.txt *.json *.gz);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &NodeTree::importFrom);
    dialog->open();
}

void NodeTree::importFrom(const QString& file) {
    if (!mayWrite()) return;
    openBranch(file, this,
               [this, file](const zk::formats::BranchFile& read) { askWhereToImport(*this, file, read); });
}

} // namespace viv
