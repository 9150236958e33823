#include "ui/znode/views/history_tab.h"

#include "ui/bridge/background_task.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/value/models/compare_text.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/znode/models/known_versions_model.h"
#include "ui/znode/views/version_restore.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>

namespace viv {

HistoryTab::HistoryTab(QWidget* parent)
    : QWidget(parent), model_(new KnownVersionsModel(this)), splitter_(new QSplitter(Qt::Vertical, this)),
      list_(new Table(tr("Known versions of the value"), {}, splitter_)) {
    list_->setObjectName(QStringLiteral("knownVersions"));
    list_->setModel(model_);
    list_->setMinimumSize(160, 2 * zoomed(kRowHeight));
    for (const auto& [column, width] : {std::pair(KnownVersionsModel::Number, 80),
                                        {KnownVersionsModel::Time, 160},
                                        {KnownVersionsModel::Author, 130}})
        list_->header()->resizeSection(column, zoomed(width));
    // Otherwise the column would grow to fit the rows that name missing versions.
    list_->header()->setSectionResizeMode(KnownVersionsModel::Number, QHeaderView::Fixed);

    makeDifference();
    splitter_->setHandleWidth(1);
    splitter_->setChildrenCollapsible(false);
    splitter_->setSizes({3000, 7000});
    makeInnerColumn(this, 0)->addWidget(splitter_);

    constexpr int kUpdateMs = 100;
    update_.setSingleShot(true);
    update_.setInterval(kUpdateMs);
    connect(&update_, &QTimer::timeout, this, &HistoryTab::listVersions);
    connect(edit_, &QPushButton::clicked, this, &HistoryTab::requestEdit);
    connect(restore_, &QPushButton::clicked, this, &HistoryTab::restore);
    connect(list_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& row) {
                if (const KnownVersion* version = model_->versionAt(row.row())) chosen_ = *version;
                compare();
            });
}

void HistoryTab::makeDifference() {
    auto* pane = new QWidget(splitter_);
    title_ = new ElidedLabel(pane);
    title_->setObjectName(QStringLiteral("historyTitle"));
    title_->setFont(inBold(font()));

    auto* column = makeInnerColumn(pane, 6);
    column->setContentsMargins(12, 6, 12, 8);
    auto* row = new QHBoxLayout;
    column->addLayout(row);
    row->addWidget(title_, 1);
    edit_ = appendButton(*row, tr("Edit this version"), "editKnownVersion");
    restore_ = appendButton(*row, tr("Restore…"), "restoreKnownVersion");

    lines_ = new CodeEditor(tr("Changes since the selected version"), pane);
    lines_->setObjectName(QStringLiteral("historyLines"));
    lines_->setReadOnly(true);
    lines_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    lines_->setMinimumSize(120, 24);
    column->addWidget(lines_, 1);
}

void HistoryTab::open(Session* session, const std::string& path) {
    if (session_) ValueHistory::of(*session_).disconnect(this);
    session_ = session;
    path_ = path;
    chosen_.reset();

    if (session != nullptr)
        connect(&ValueHistory::of(*session), &ValueHistory::changed, this, [this] {
            if (isVisible() && !update_.isActive()) update_.start();
        });
    listVersions();
}

void HistoryTab::replaceWith(QWidget& history) {
    splitter_->hide();
    layout()->addWidget(&history);
}

void HistoryTab::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    listVersions();
}

void HistoryTab::listVersions() {
    if (!isVisible() || splitter_->isHidden()) return;

    const int scrolled = list_->verticalScrollBar()->value();
    const std::optional<KnownVersion> chosen = chosen_;
    if (session_)
        model_->setVersions(path_, ValueHistory::of(*session_).versionsOf(path_),
                            decoderFor(ZnodeEdits::of(*session_).choices()));
    else
        model_->setVersions({}, {}, {});

    bool hasAuthor = false;
    for (int row = 0; row < model_->rowCount(); ++row) {
        const KnownVersion* const version = model_->versionAt(row);
        list_->setFirstColumnSpanned(row, {}, version == nullptr);
        hasAuthor = hasAuthor || (version != nullptr && version->isOwn);
    }
    list_->setColumnHidden(KnownVersionsModel::Author, !hasAuthor);
    list_->setCurrentIndex(model_->index(rowToSelect(), 0));
    list_->verticalScrollBar()->setValue(scrolled);
    chosen_ = chosen;
    if (model_->rowCount() == 0) compare();
}

// Without a choice, the selection is the last value before the current one.
int HistoryTab::rowToSelect() const {
    for (int row = chosen_ ? 0 : 1; row < model_->rowCount(); ++row) {
        const KnownVersion* const version = model_->versionAt(row);
        if (version != nullptr && (chosen_ ? version->isSameAs(*chosen_) : version->value != nullptr))
            return row;
    }
    return 0;
}

void HistoryTab::compare() {
    comparison_ = std::make_unique<QObject>();
    const KnownVersion *selected = model_->versionAt(list_->currentIndex().row()),
                       *current = model_->versionAt(0);
    const bool hasValue = session_ && selected != nullptr && selected->value && current->value;
    edit_->setEnabled(hasValue && selected != current);
    restore_->setEnabled(edit_->isEnabled());
    title_->clear();
    showDifferences(*lines_, {});
    if (!hasValue) return;

    title_->setText(selected == current ? tr("Current value")
                                        : tr("From version %1 to the current value").arg(selected->number));
    BackgroundTask::run(
        comparisonCostOf(*selected->value, *current->value), comparison_.get(),
        [before = selected->value, after = current->value, path = path_,
         decode = decoderFor(ZnodeEdits::of(*session_).choices())] {
            const TextChange texts = textsForComparison({decode(*before, path), decode(*after, path)});
            return before == after ? Differences{0, texts.after, {}} : differencesOf(texts);
        },
        [this](const Differences& found) { showDifferences(*lines_, found); });
}

void HistoryTab::requestEdit() {
    const KnownVersion* const version = model_->versionAt(list_->currentIndex().row());
    if (version != nullptr && version->value) Q_EMIT editRequested(zk::Buffer(*version->value));
}

void HistoryTab::restore() {
    const KnownVersion* const version = model_->versionAt(list_->currentIndex().row());
    if (session_ && version != nullptr && version->value)
        reviewVersionRestore(*session_, path_, *version, *model_->versionAt(0), *this);
}

} // namespace viv
