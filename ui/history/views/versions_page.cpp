#include "ui/history/views/versions_page.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/history/models/versions_model.h"
#include "ui/value/views/diff_dialog.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QResizeEvent>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <climits>

namespace viv {

VersionsPage::VersionsPage(QWidget* parent)
    : QWidget(parent), model_(new VersionsModel(this)), splitter_(new QSplitter(Qt::Vertical, this)),
      list_(new Table(tr("Versions of the znode"),
                      {VersionsModel::Time, VersionsModel::Author, VersionsModel::Number}, splitter_)),
      omitted_(new ElidedLabel(this)) {
    list_->setObjectName(QStringLiteral("versions"));
    list_->setModel(model_);
    list_->header()->setResizeContentsPrecision(100);
    list_->setMinimumSize(160, 2 * zoomed(kRowHeight));

    splitter_->setHandleWidth(1);
    splitter_->setChildrenCollapsible(false);
    difference_ = makeDifference();
    omitted_->setContentsMargins(12, 2, 12, 2);
    makeQuiet(*omitted_);

    auto* column = makeInnerColumn(this, 0);
    column->addWidget(splitter_, 1);
    column->addWidget(omitted_);

    connect(list_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &VersionsPage::compare);
    connect(list_, &QTreeView::activated, this, [this] { requestTree(); });
    connect(&readTask_, &BackgroundTask::progressChanged, this, [this] {
        const auto& progress = readTask_.progress();
        if (!progress) return;
        list_->setEmptyText(progress->done == 0 || progress->done > progress->total
                                ? tr("Reading the versions…")
                                : tr("Reading the versions… %1%")
                                      .arg(int(100 * double(progress->done) / double(progress->total))));
    });

    clearList({});
}

QWidget* VersionsPage::makeDifference() {
    auto* place = new QWidget(splitter_);
    summary_ = new ElidedLabel(place);
    summary_->setObjectName(QStringLiteral("versionSummary"));
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeQuiet(*summary_);

    showTree_ = new QPushButton(place);
    showTree_->setObjectName(QStringLiteral("showTreeAtVersion"));
    makeLink(*showTree_);
    connect(showTree_, &QPushButton::clicked, this, [this] { requestTree(); });
    connect(&momentTask_, &BackgroundTask::progressChanged, this, [this] {
        showTree_->setCursor(momentTask_.isRunning() ? Qt::BusyCursor : Qt::PointingHandCursor);
    });

    lines_ = new CodeEditor(tr("Changes from the previous version"), place);
    lines_->setObjectName(QStringLiteral("versionLines"));
    lines_->setReadOnly(true);
    lines_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    lines_->setMinimumSize(120, 24);

    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    row->addWidget(summary_, 1);
    row->addWidget(showTree_);
    edit_ = appendButton(*row, tr("Edit this version"), "editVersion");
    makeLink(*edit_);
    edit_->hide();
    connect(edit_, &QPushButton::clicked, this, [this] {
        const zk::inspect::Version* const version = model_->versionAt(list_->currentIndex().row());
        if (version != nullptr && version->value) Q_EMIT editRequested(zk::Buffer(*version->value));
    });

    auto* column = new QVBoxLayout(place);
    column->setContentsMargins(12, 0, 8, 8);
    column->setSpacing(0);
    column->addLayout(row);
    column->addWidget(lines_, 1);
    return place;
}

void VersionsPage::offerEditing() {
    edit_->show();
}

void VersionsPage::showVersions(std::shared_ptr<const zk::inspect::DataDirectory> directory,
                                const std::string& path) {
    if (directory == directory_ && path == path_) return;
    if (path != path_ || !directory) clearList({});
    directory_ = std::move(directory);
    path_ = path;
    readTask_.cancel();
    outdated_ = true;
    read();
}

void VersionsPage::showMessage(const QString& message) {
    directory_.reset();
    path_.clear();
    clearList(message);
}

void VersionsPage::clearList(const QString& message) {
    for (BackgroundTask* task : {&readTask_, &compareTask_, &momentTask_})
        task->cancel();
    model_->setVersions(nullptr, {});
    list_->setEmptyText(message);
    omitted_->hide();
    summary_->clear();
    showDifferences(*lines_, {});
    showTree_->setText(tr("Show tree at this version"));
    showTree_->setEnabled(false);
    edit_->setEnabled(false);
    if (!message.isEmpty()) difference_->hide();
}

void VersionsPage::setMoment(zk::Zxid zxid) {
    if (std::exchange(moment_, zxid) != zxid) select(model_->rowAt(zxid));
}

void VersionsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    read();
}

// A low page has no room for the list above the difference.
void VersionsPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    constexpr int kMinStackedHeight = 250;
    const Qt::Orientation wanted = height() < kMinStackedHeight ? Qt::Horizontal : Qt::Vertical;
    if (splitter_->orientation() == wanted && event->oldSize().isValid()) return;
    splitter_->setOrientation(wanted);
    splitter_->setSizes(wanted == Qt::Horizontal ? QList<int>{6000, 4000} : QList<int>{4200, 5800});
}

void VersionsPage::read() {
    if (!isVisible() || !directory_ || !std::exchange(outdated_, false)) return;
    readTask_.start(
        [files = directory_, path = path_](const zk::inspect::OnProgress& report) {
            return zk::inspect::versionsOf(*files, path, {}, report);
        },
        [this](zk::Result<zk::inspect::Versions> versions) {
            if (!versions) return clearList(fromCore(versions.error().sentence()));
            if (versions->list.empty()) return clearList(tr("The files contain no version of this znode."));
            display(std::move(*versions));
        });
}

void VersionsPage::display(zk::inspect::Versions versions) {
    // If the newest version was selected, the selection follows new ones.
    const int row = list_->currentIndex().row();
    const std::optional<zk::Zxid> kept = row > 0 ? std::optional(model_->versionAt(row)->zxid) : moment_;
    model_->setVersions(directory_, std::move(versions));
    list_->setEmptyText({});

    for (int column = 0; column < VersionsModel::ColumnCount; ++column) {
        list_->resizeColumnToContents(column);
        // The measured width is rounded down. The last column stretches, so it must not be widened.
        if (column != VersionsModel::Number) list_->setColumnWidth(column, list_->columnWidth(column) + 2);
    }

    omitted_->setText(tr("%Ln older versions are not listed.", nullptr,
                         int(std::min<std::size_t>(model_->omitted(), INT_MAX))));
    omitted_->setVisible(model_->omitted() > 0);

    difference_->show();
    select(kept ? model_->rowAt(*kept) : 0);
}

void VersionsPage::select(int row) {
    if (row < 0) return;
    list_->setCurrentIndex(model_->index(row, 0));
    list_->scrollTo(list_->currentIndex());
}

void VersionsPage::compare() {
    const int row = list_->currentIndex().row();
    const zk::inspect::Version* const version = model_->versionAt(row);
    if (version == nullptr) return;

    momentTask_.cancel();
    showTree_->setText(isDeletion(*version) ? tr("Show tree before deletion")
                                            : tr("Show tree at this version"));
    showTree_->setEnabled(true);
    edit_->setEnabled(version->value != nullptr && !isDeletion(*version));

    const zk::inspect::Version* const older = model_->versionAt(row + 1);
    using Shown = std::pair<QString, Differences>;
    compareTask_.start(
        [previous = older != nullptr ? std::optional(*older) : std::nullopt, selected = *version,
         path = path_, decode = decoderFor(choices_)](const zk::inspect::OnProgress&) {
            VersionTexts texts = versionTextsOf(previous, selected, path, decode);
            return zk::Result<Shown>(Shown(
                texts.summary,
                texts.before ? differencesOf(TextChange{*texts.before, texts.after, texts.storageChanges})
                             : Differences{0, std::move(texts.after), {}}));
        },
        [this](const zk::Result<Shown>& shown) {
            summary_->setText(shown ? shown->first : fromCore(shown.error().sentence()));
            showDifferences(*lines_, shown ? shown->second : Differences());
        });
}

bool VersionsPage::hasSelectedAnotherVersion() const {
    const int row = list_->currentIndex().row();
    return row >= 0 && moment_ && row != model_->rowAt(*moment_);
}

void VersionsPage::requestTree(std::function<void(zk::Zxid)> requested) {
    const zk::inspect::Version* const version = model_->versionAt(list_->currentIndex().row());
    if (version == nullptr || !directory_) return;
    momentTask_.start(
        [files = directory_, path = path_, selected = *version](const zk::inspect::OnProgress& report) {
            return momentOfVersion(*files, path, selected, report);
        },
        [this, path = path_, requested = std::move(requested)](const zk::Result<zk::Zxid>& zxid) {
            if (!zxid) return summary_->setText(fromCore(zxid.error().sentence()));
            Q_EMIT treeRequested(*zxid, path);
            if (requested) requested(*zxid);
        });
}

} // namespace viv
