// Exporting subtrees to a file or a folder, and importing them from one.
#include "subtrees/protection.h"
#include "tree/path.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/subtree_file.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/download_review.h"
#include "ui/changes/models/import_review.h"
#include "ui/changes/models/known_folders.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/source_reading.h"
#include "ui/tree/views/transfer.h"
#include "ui/tree/views/tree_bar.h"

#include <QFileDialog>

#include <atomic>

namespace viv {
namespace {

// Shows above the tree that a file is being written, with a Stop button.
class FileProgress {
  public:
    FileProgress(NodeTree& tree, const QString& text)
        : bar_(tree.findChild<TreeBar*>()), key_(text.toStdString()) {
        bar_->tell(key_, text, [flag = stopped_] { *flag = true; });
    }
    // The result may be called on any thread.
    Stopped stopped() const {
        return [flag = stopped_] { return flag->load(); };
    }
    // Hides the progress, and returns true if the user has pressed Stop.
    bool end() const {
        bar_->end(key_);
        return *stopped_;
    }

  private:
    TreeBar* bar_;
    std::string key_;
    std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
};

// The export dialog offers this as a file type, because a native dialog cannot have a check box.
QString versionControlKind() {
    return NodeTree::tr("For version control: text without sequence counters (*.txt)");
}

QString fileKinds() {
    return NodeTree::tr("Diff-friendly text (*.txt);;JSON (*.json)") + QStringLiteral(";;") +
           versionControlKind();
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

void exportSubtrees(NodeTree& tree, const SourceRequest& source, const QString& file) {
    readSource(tree, source, [&tree, file](const std::shared_ptr<const SubtreeContents>& branch) {
        const QString warning =
            oneAfterTheOther({fromCore(unknownCountersWarning(*branch)), exportWarning(branch->znodes)});
        const QString report =
            NodeTree::tr("Exported %Ln znodes to %1. %2", nullptr, int(branch->znodes.size()))
                .arg(file, oneAfterTheOther({skippedZnodesText(*branch), warning}));

        const FileProgress progress(tree, NodeTree::tr("Writing %1…").arg(file));
        const auto saved = [&tree, progress, report,
                            warns = branch->leftOut > 0 || !branch->quotas.empty() ||
                                    !warning.isEmpty()](const zk::Result<void>& written) {
            if (progress.end() && !written)
                return Q_EMIT tree.said(NodeTree::tr("The operation was stopped."));
            if (!written) return Q_EMIT tree.said(errorText(written));
            if (warns) return Q_EMIT tree.said(report);
            Q_EMIT tree.done(report.trimmed());
        };
        saveSubtree(file, branch, &tree, saved, progress.stopped());
    });
}

QFileDialog* openFolderDialog(NodeTree& tree, const QString& title, const QString& start = {}) {
    auto* dialog = new QFileDialog(&tree, title, start);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->open();
    return dialog;
}

} // namespace

void NodeTree::askToExport() {
    askToExportPaths(chosen());
}

void NodeTree::askToExportPaths(const std::vector<std::string>& roots) {
    if (roots.empty()) return;

    const std::string& path = roots.front();
    const QString name = path == "/" ? tr("znodes") : fromUtf8(zk::tree::nameOf(path));
    auto* dialog = new QFileDialog(this, tr("Export %1").arg(rootsText(roots)), {}, fileKinds());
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
    connect(dialog, &QFileDialog::fileSelected, this, [this, roots, dialog](const QString& file) {
        const bool omits = dialog->selectedNameFilter() == versionControlKind();
        exportSubtrees(*this, {.session = session_, .roots = roots, .omitsCounters = omits}, file);
    });
    dialog->open();
}

void NodeTree::exportTo(const QString& file) {
    if (!chosen().empty()) exportSubtrees(*this, {session_, chosen()}, file);
}

void NodeTree::askToDownload() {
    const std::string path = currentPath();
    QFileDialog* dialog = openFolderDialog(*this, tr("Download %1 to a folder").arg(fromUtf8(path)),
                                           KnownFolders::of(*session_).folderOf(path));
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, path](const QString& folder) { downloadTo(folder, path); });
}

void NodeTree::downloadTo(const QString& folder, const std::string& path) {
    if (!session_) return;

    auto download = std::make_unique<DownloadReview>(*session_, path, folder);
    connect(download.get(), &Review::succeeded, this,
            [this, review = download.get()] { Q_EMIT done(review->resultText()); });
    openReview(*this, std::move(download));
}

void NodeTree::askToImport() {
    if (!mayReview()) return;
    auto* dialog = new QFileDialog(this, tr("Import a subtree"), {},
                                   tr("Exported subtrees (*.txt *.json *.gz);;All files (*)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& file) { importFrom(file); });
    dialog->open();
}

void NodeTree::askToUpload() {
    if (!mayReview()) return;
    connect(openFolderDialog(*this, tr("Upload a folder")), &QFileDialog::fileSelected, this,
            [this, path = openPath()](const QString& folder) { importFrom(folder, path); });
}

void NodeTree::importFrom(const QString& file, const std::string& parent) {
    if (mayReview()) openWritingReview(*this, std::make_unique<ImportReview>(*session_, file, parent));
}

void NodeTree::uploadAgain() {
    if (!mayReview()) return;
    if (const auto link = KnownFolders::of(*session_).containing(currentPath()))
        importFrom(fromUtf8(link->folder), link->znode);
}

} // namespace viv
