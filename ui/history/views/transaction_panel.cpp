#include "ui/history/views/transaction_panel.h"

#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/success_message.h"
#include "ui/history/models/history_moments.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/views/transaction_table.h"

#include <QDir>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <climits>

namespace viv {

static constexpr int kTransactionFilterPauseMs = 400, kTransactionProgressSteps = 1000;

TransactionPanel::TransactionPanel(OpenDirectory& directory, QWidget* parent)
    : QWidget(parent), open_(directory), model_(new TransactionModel(directory, this)) {
    auto* column = makeInnerColumn(this, 0);
    column->addLayout(makeBar());
    problem_ = new QLabel(this);
    problem_->setObjectName(QStringLiteral("transactionProblem"));
    markAsProblem(*problem_, true);
    auto* range = new QLabel(this);
    range->setObjectName(QStringLiteral("transactionRange"));
    makeQuiet(*range);
    range->hide();
    connect(model_, &TransactionModel::statusChanged, range, [this, range] {
        range->setText(model_->rangeText());
        range->setVisible(!range->text().isEmpty());
    });
    for (QLabel* label : {problem_, range}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        label->setContentsMargins(20, 0, 12, 4);
        column->addWidget(label);
    }
    auto* scrollBar = new QScrollBar(Qt::Vertical, this);
    scrollBar->setObjectName(QStringLiteral("transactionScrollBar"));
    table_ = new TransactionTable(*model_, *scrollBar, this);
    table_->setMenuEntries([this](QMenu& menu, const QModelIndex& cell) { addMenuEntries(menu, cell); });
    auto* row = new QHBoxLayout;
    row->setSpacing(0);
    row->addWidget(table_, 1);
    row->addWidget(scrollBar);
    column->addLayout(row, 1);
    done_ = new SuccessMessage(*this);

    typingPause_.setSingleShot(true);
    typingPause_.setInterval(kTransactionFilterPauseMs);
    connect(&typingPause_, &QTimer::timeout, this, &TransactionPanel::applyFilter);
    connect(table_, &QTreeView::activated, this, [this](const QModelIndex& cell) {
        if (const auto* operation = model_->operationAt(cell.row()))
            Q_EMIT treeRequested(operation->zxid, std::string(operation->path));
    });
    connect(model_, &TransactionModel::statusChanged, this, &TransactionPanel::showStatus);
    connect(model_, &TransactionModel::exported, this, [this](const QString& file, std::size_t count) {
        done_->showMessage(
            tr("Exported %Ln operations to %1.", nullptr, int(std::min<std::size_t>(count, INT_MAX)))
                .arg(QDir::toNativeSeparators(file)));
    });
    connect(&open_, &OpenDirectory::zxidChanged, this, &TransactionPanel::refresh);
    connect(&open_, &OpenDirectory::directoryChanged, this, [this] {
        outdated_ = true;
        refresh();
    });
    showStatus();
}

QLayout* TransactionPanel::makeBar() {
    auto* caption = new QLabel(tr("TRANSACTIONS"), this);
    makeCaption(*caption);

    filter_ = new QLineEdit(this);
    filter_->setObjectName(QStringLiteral("transactionFilter"));
    filter_->setAccessibleName(tr("Filter for the transactions"));
    filter_->setPlaceholderText(tr("Filter, such as op:delete path:/app"));
    filter_->setFont(fixedFont());
    filter_->setClearButtonEnabled(true);
    connect(filter_, &QLineEdit::textChanged, &typingPause_, qOverload<>(&QTimer::start));
    connect(filter_, &QLineEdit::returnPressed, this, &TransactionPanel::applyFilter);

    QWidget* const help = makeFilterHelp();
    count_ = new QLabel(this);
    count_->setObjectName(QStringLiteral("transactionCount"));
    makeQuiet(*count_);

    progress_ = new MovingBar(this);
    progress_->setAccessibleName(tr("Progress"));
    progress_->setTextVisible(false);
    progress_->setFixedWidth(100);

    export_ = new QPushButton(this);
    export_->setObjectName(QStringLiteral("exportTransactions"));
    connect(export_, &QPushButton::clicked, this, [this] {
        if (model_->progress())
            model_->cancel();
        else
            confirmExport();
    });

    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(12, 4, 12, 4);
    bar->setSpacing(8);
    bar->addWidget(caption);
    bar->addWidget(filter_, 1);
    for (QWidget* each : std::initializer_list<QWidget*>{help, count_, progress_, export_})
        bar->addWidget(each);
    return bar;
}

// The menu explains each kind of condition, and starts one in the field.
QWidget* TransactionPanel::makeFilterHelp() {
    auto* button = makeIconButton(QStringLiteral("filter"), tr("Add a filter condition"), this);
    button->setObjectName(QStringLiteral("transactionFilterHelp"));
    button->setPopupMode(QToolButton::InstantPopup);

    auto* menu = new QMenu(button);
    const std::pair<const char*, QString> conditions[] = {
        {"path:/", tr("A znode and its descendants\tpath:/app")},
        {"op:", tr("Kinds of operation\top:create,setData,delete")},
        {"session:", tr("The writes of a session\tsession:0x1000a2b")},
        {"from:", tr("From a time or zxid\tfrom:20:14")},
        {"to:", tr("Up to a time or zxid\tto:0x700000012")},
        {"", tr("Paths that contain a word\tconfig")}};

    for (const auto& condition : conditions)
        menu->addAction(condition.second, this, [this, start = QString::fromLatin1(condition.first)] {
            const QString before = filter_->text().trimmed();
            filter_->setText(before.isEmpty() ? start : before + QLatin1Char(' ') + start);
            typingPause_.stop(); // The condition is not complete yet.
            filter_->setFocus();
        });
    button->setMenu(menu);
    return button;
}

void TransactionPanel::addMenuEntries(QMenu& menu, const QModelIndex& cell) {
    const zk::inspect::Operation* const operation = model_->operationAt(cell.row());
    if (operation == nullptr || !open_.directory()) return;

    const auto addMoment = [&](const QString& text, zk::Zxid zxid) {
        menu.addAction(text, this,
                       [this, zxid, path = operation->path] { Q_EMIT treeRequested(zxid, path); });
    };
    addMoment(tr("Show tree after this transaction"), operation->zxid);
    addMoment(tr("Show tree before this transaction"), zxidBefore(*open_.directory(), operation->zxid));
    menu.addSeparator();

    const auto addCondition = [&](const QString& text, const char* key, const QString& value) {
        QAction* const action =
            menu.addAction(text, this, [this, key, value] { setCondition(QString::fromLatin1(key), value); });
        // The filter has no way to escape a quotation mark.
        action->setEnabled(!value.isEmpty() && !value.contains(QLatin1Char('"')));
    };
    addCondition(tr("Filter by this path"), "path", fromUtf8(operation->path));
    addCondition(tr("Filter by this session"), "session", fromUtf8(zk::hex(operation->session)));
    addCondition(tr("Filter by this operation"), "op", fromUtf8(operation->op));
}

void TransactionPanel::setCondition(const QString& key, const QString& value) {
    filter_->setText(withFilterCondition(filter_->text(), key, value));
    applyFilter();
}

void TransactionPanel::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void TransactionPanel::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && model_->progress())
        model_->cancel();
    else
        QWidget::keyPressEvent(event);
}

void TransactionPanel::refresh() {
    if (!isVisible() || !open_.directory()) return;
    table_->setMoment(open_.zxid());
    if (outdated_) applyFilter();
}

void TransactionPanel::applyFilter() {
    typingPause_.stop();
    outdated_ = !isVisible() || !open_.directory();
    if (!outdated_) model_->setFilter(filter_->text());
}

QString TransactionPanel::countLabel() const {
    const int count = int(std::min<std::size_t>(model_->size(), INT_MAX));
    const auto total = model_->total();
    if (model_->isFiltered() && total)
        return tr("%1 of %2").arg(countText(model_->size()), countText(*total));
    return tr("%Ln operations", nullptr, count);
}

void TransactionPanel::showStatus() {
    const auto& progress = model_->progress();
    progress_->setVisible(progress.has_value());
    if (progress) {
        progress_->setRange(0, progress->total == 0 ? 0 : kTransactionProgressSteps);
        const double share = double(progress->done) / double(std::max<std::uint64_t>(progress->total, 1));
        progress_->setValue(int(kTransactionProgressSteps * std::min(share, 1.0)));
    }

    count_->setText(countLabel());
    count_->setVisible(model_->isCurrent() && !progress);
    export_->setText(progress ? tr("Cancel") : tr("Export…"));
    export_->setEnabled(progress || (model_->isCurrent() && model_->size() > 0));
    problem_->setText(model_->problem());
    problem_->setVisible(!model_->problem().isEmpty());

    QString emptyText;
    if (model_->isCurrent())
        emptyText = model_->isFiltered() ? tr("No transaction matches the filter.")
                                         : tr("These files contain no transactions.");
    table_->setEmptyText(emptyText);
}

void TransactionPanel::confirmExport() {
    const zk::Verdict verdict = model_->verdict();
    if (verdict.isClean()) return askToExport();

    auto* question =
        new QMessageBox(QMessageBox::NoIcon, tr("Export the listed transactions"),
                        oneAfterTheOther({fromCore(verdict.summary()), fromCore(verdict.remedy())}),
                        QMessageBox::NoButton, this);
    question->setTextFormat(Qt::PlainText);
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question->addButton(tr("&Export the incomplete list"), QMessageBox::AcceptRole),
            &QPushButton::clicked, this, &TransactionPanel::askToExport);
    question->setDefaultButton(question->addButton(tr("Cancel"), QMessageBox::RejectRole));
    question->open();
}

void TransactionPanel::askToExport() {
    const QStringList kinds{tr("CSV (*.csv)"), tr("JSON Lines (*.jsonl)"), tr("Text (*.txt)")};
    const QStringList suffixes{QStringLiteral("csv"), QStringLiteral("jsonl"), QStringLiteral("txt")};
    auto* dialog = new QFileDialog(this, tr("Export the listed transactions"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters(kinds);
    dialog->setDefaultSuffix(suffixes.front());
    dialog->selectFile(QStringLiteral("transactions"));
    connect(dialog, &QFileDialog::filterSelected, dialog, [dialog, kinds, suffixes](const QString& kind) {
        dialog->setDefaultSuffix(suffixes.value(kinds.indexOf(kind)));
    });
    connect(dialog, &QFileDialog::fileSelected, model_, &TransactionModel::exportTo);
    dialog->open();
}

} // namespace viv
