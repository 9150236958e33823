#include "ui/history/views/deleted_dialog.h"

#include "inspect/current_files.h"
#include "ui/bridge/text.h"
#include "ui/common/models/table_model.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/history/models/history_moments.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/views/directory_progress.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace viv {
namespace {

constexpr int kDeletedSearchPauseMs = 250;
enum DeletedColumn { DeletedPath, DeletedCount, DeletedTime, DeletedSession, DeletedClient, DeletedNote };

QString deletionDetails(const zk::inspect::Deletion& deletion) {
    QStringList details;
    if (deletion.olderSiblings > 0)
        details +=
            DeletedDialog::tr("latest of %1 sequential znodes").arg(countText(deletion.olderSiblings + 1));
    if (const auto& root = deletion.deletedWith)
        details += DeletedDialog::tr("deleted with %1 (%2 znodes)")
                       .arg(singleLineText(root->path), countText(root->znodes));

    if (deletion.ephemeral)
        details += DeletedDialog::tr("ephemeral");
    else if (deletion.recreated)
        details += DeletedDialog::tr("created again later");
    return listed(details);
}

} // namespace

DeletedDialog::DeletedDialog(OpenDirectory& directory, const QString& text, QWidget* parent)
    : QDialog(parent), open_(directory), text_(new QLineEdit(text, this)) {
    setWindowTitle(tr("Find deleted znodes"));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(1040, 420);
    text_->setObjectName(QStringLiteral("deletedName"));
    text_->setAccessibleName(tr("Part of the name or path"));
    text_->setPlaceholderText(text_->accessibleName());
    text_->setClearButtonEnabled(true);
    text_->installEventFilter(this);
    makeList();
    progress_ = new DirectoryProgress(this);
    count_ = new ElidedLabel(this);
    count_->setObjectName(QStringLiteral("deletedCount"));
    count_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeQuiet(*count_);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    cancel->setAutoDefault(false);
    show_ = new QPushButton(tr("&Show tree before deletion"), this);
    show_->setObjectName(QStringLiteral("showBeforeDeletion"));
    show_->setDefault(true);
    makePrimary(*show_);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(count_, 1);
    buttons->addWidget(cancel);
    buttons->addWidget(show_);
    auto* column = makeDialogColumn(*this);
    column->addWidget(text_);
    column->addWidget(list_, 1);
    column->addWidget(progress_);
    column->addLayout(buttons);

    typingPause_.setSingleShot(true);
    typingPause_.setInterval(kDeletedSearchPauseMs);
    connect(&typingPause_, &QTimer::timeout, this, &DeletedDialog::search);
    connect(text_, &QLineEdit::textChanged, this, [this] {
        typingPause_.start();
        showStatus();
    });
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(show_, &QPushButton::clicked, this, &QDialog::accept);
    connect(list_, &QTreeView::activated, show_, &QPushButton::click);
    connect(&task_, &BackgroundTask::progressChanged, this, &DeletedDialog::showStatus);
    connect(&open_, &OpenDirectory::directoryChanged, this, [this] {
        isCurrent_ = true;
        search();
    });
    connect(&open_, &OpenDirectory::clientsFound, this, &DeletedDialog::showClients);
    search();
}

void DeletedDialog::makeList() {
    rows_ = new QStandardItemModel(0, DeletedNote + 1, this);
    rows_->setHorizontalHeaderLabels(
        {tr("Path"), tr("Znodes"), tr("Deleted at"), tr("Session"), tr("Client"), tr("Details")});
    list_ = new Table(tr("Deleted znodes"), {DeletedPath, DeletedTime, DeletedSession, DeletedClient}, this);
    list_->setObjectName(QStringLiteral("deletions"));
    list_->setModel(rows_);
    list_->header()->setStretchLastSection(false);
    list_->header()->setSectionResizeMode(DeletedPath, QHeaderView::Stretch);
}

void DeletedDialog::readFiles() {
    if (task_.isRunning()) return showStatus();

    task_.start(
        [location = open_.location(), known = open_.directory()](const zk::inspect::OnProgress& report) {
            return zk::inspect::readCurrentFiles(location, known, report);
        },
        [this](zk::Result<std::shared_ptr<const zk::inspect::DataDirectory>> current) {
            if (!current) return progress_->setProblem(fromCore(current.error().sentence()));
            isCurrent_ = true;
            open_.adopt(std::move(*current));
            search();
        });
}

void DeletedDialog::search() {
    typingPause_.stop();
    if (!open_.directory()) {
        list_->setEmptyText(tr("The logs have not been read yet."));
        return showStatus();
    }

    if (!isCurrent_) return readFiles();

    list_->setEmptyText({});
    task_.start(
        [files = open_.directory(),
         text = text_->text().trimmed().toStdString()](const zk::inspect::OnProgress& report) {
            return zk::inspect::findDeleted(*files, text, {kMaxResults, zk::inspect::kNotableDeletions, true},
                                            report);
        },
        [this, files = open_.directory()](zk::Result<std::vector<zk::inspect::Deletion>> found) {
            display(found ? std::move(*found) : std::vector<zk::inspect::Deletion>());
            if (!found) return progress_->setProblem(fromCore(found.error().sentence()));

            const zk::Verdict verdict = zk::inspect::deletionVerdict(*files, deletions_.size());
            list_->setEmptyText(oneAfterTheOther({fromCore(verdict.summary()), fromCore(verdict.remedy())}));
            if (verdict.outcome() == zk::Verdict::Outcome::CannotTell) count_->setText({});
            if (!deletions_.empty() && !verdict.omissions().empty())
                count_->setText(fromCore(verdict.summary()));
        });
}

void DeletedDialog::display(std::vector<zk::inspect::Deletion> deletions) {
    deletions_ = std::move(deletions);
    rows_->removeRows(0, rows_->rowCount());

    for (const zk::inspect::Deletion& deletion : deletions_) {
        const QString note = deletionDetails(deletion);
        QList<QStandardItem*> cells;
        for (const QString& text : {singleLineText(deletion.path), countText(deletion.znodes),
                                    shortTimeText(*open_.directory(), deletion.time),
                                    fromUtf8(zk::hex(deletion.session)), QString(), note})
            cells += new QStandardItem(text);

        cells[DeletedPath]->setData(text_->text().trimmed(), kHighlightRole);
        cells[DeletedCount]->setTextAlignment(Qt::AlignRight);
        cells[DeletedTime]->setToolTip(fullTimeText(deletion.time, true));
        rows_->appendRow(cells);
    }

    showClients();
    list_->setCurrentIndex(rows_->index(0, 0));
    count_->setText(deletions_.size() >= kMaxResults
                        ? tr("Only exact matches and the largest and latest deletions are listed.")
                        : tr("%Ln deletions", nullptr, int(deletions_.size())));
}

void DeletedDialog::showClients() {
    bool anyKnown = false;
    for (int row = 0; row < rows_->rowCount(); ++row) {
        const zk::SessionId session = deletions_[std::size_t(row)].session;
        rows_->item(row, DeletedSession)->setToolTip(open_.clientHint(session));
        if (const auto client = open_.clientOf(session)) {
            rows_->item(row, DeletedClient)->setText(client->address);
            anyKnown = true;
        }
    }
    list_->setColumnHidden(DeletedClient, !anyKnown);

    for (int column = DeletedCount; column <= DeletedNote; ++column) {
        if (list_->isColumnHidden(column)) continue;
        list_->resizeColumnToContents(column);
        list_->setColumnWidth(column, list_->columnWidth(column) + 2); // The measured width is rounded down.
    }
    list_->setColumnWidth(DeletedNote, std::min(list_->columnWidth(DeletedNote), width() / 3));
}

// While the list belongs to an earlier text, Enter must not choose from it.
void DeletedDialog::showStatus() {
    progress_->setProgress(task_.progress());
    show_->setEnabled(!deletions_.empty() && !task_.isRunning() && !typingPause_.isActive());
}

bool DeletedDialog::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QDialog::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Up && key != Qt::Key_Down) return false;
    QCoreApplication::sendEvent(list_, event);
    return true;
}

void DeletedDialog::done(int result) {
    if (isHidden()) return QDialog::done(result); // Enter in the list also presses the default button.
    typingPause_.stop();
    task_.cancel();
    const int row = list_->currentIndex().row();
    const auto deletion =
        result == Accepted && row >= 0 ? std::optional(deletions_[std::size_t(row)]) : std::nullopt;
    QDialog::done(result);
    if (deletion)
        Q_EMIT chosen(deletion->lastIntact,
                      deletion->deletedWith ? deletion->deletedWith->path : deletion->path);
}

} // namespace viv
