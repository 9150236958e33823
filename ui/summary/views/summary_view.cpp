#include "ui/summary/views/summary_view.h"

#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/summary/models/summary_table_model.h"

#include <QDateTime>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QStackedWidget>
#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

namespace {

constexpr int kWidestSummaryColumn = 240;
constexpr qsizetype kLongestSummaryFact = 60;

void setSummaryLines(QLabel& label, const std::vector<zk::Sentence>& sentences, const QString& pattern) {
    QStringList lines;
    for (const zk::Sentence& sentence : sentences)
        lines += pattern.arg(fromCore(sentence));
    label.setText(lines.join(QLatin1Char('\n')));
    label.setVisible(!lines.isEmpty());
}

// Ages are shown in seconds only for the first two minutes.
bool hasRecentAge(const zk::summary::Summary& summary) {
    const auto isRecent = [since =
                               QDateTime::currentMSecsSinceEpoch() - 121'000](const zk::summary::Cell& cell) {
        return cell.type == zk::summary::Cell::Type::Age && cell.number > since;
    };
    for (const auto& table : summary.tables)
        for (const auto& row : table.rows)
            if (std::ranges::any_of(row.cells, isRecent)) return true;
    return std::ranges::any_of(summary.facts, isRecent, &zk::summary::Fact::value);
}

// Returns the width that each column's content needs. Long text is elided, and has a tooltip. The last column
// takes the remaining width, so it asks for less.
std::vector<int> summaryColumnWidths(const QAbstractItemView& view, const SummaryTableModel& model) {
    constexpr int kPadding = 20, kSortIndicator = 16, kLastColumn = 120;
    const QFontMetrics metrics = view.fontMetrics();

    std::vector<int> widths;
    for (int column = 0; column < model.columnCount(); ++column) {
        const QString title = model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        int width = view.sizeHintForColumn(column) + 4;
        const auto isAge = [column](const zk::summary::Row& row) {
            return row.cells[std::size_t(column)].type == zk::summary::Cell::Type::Age;
        };
        if (std::ranges::any_of(model.table().rows, isAge))
            width = metrics.horizontalAdvance(ageText(119 * 60'000)) + kPadding;

        width = std::min(width, column + 1 == model.columnCount() ? kLastColumn : kWidestSummaryColumn);
        widths.push_back(std::max(width, metrics.horizontalAdvance(title) + kPadding + kSortIndicator));
    }
    return widths;
}

} // namespace

SummaryView::SummaryView(QWidget* parent)
    : QWidget(parent), titleRow_(new QHBoxLayout), title_(new ElidedLabel(this)), facts_(new QLabel(this)),
      warnings_(new QLabel(this)), gaps_(new QLabel(this)), tableNames_(new QTabBar(this)),
      tables_(new QStackedWidget(this)) {
    title_->setFont(inBold(title_->font()));
    title_->setObjectName(QStringLiteral("summaryTitle"));
    facts_->setObjectName(QStringLiteral("summaryFacts"));
    warnings_->setObjectName(QStringLiteral("summaryWarnings"));
    gaps_->setObjectName(QStringLiteral("summaryGaps"));
    titleRow_->addWidget(title_, 1);

    auto* head = new QVBoxLayout;
    head->setContentsMargins(12, 6, 12, 6);
    head->setSpacing(4);
    head->addLayout(titleRow_);
    for (QLabel* label : {facts_, warnings_, gaps_}) {
        label->setWordWrap(true);
        label->setMinimumWidth(200); // A long path must not widen the page.
        head->addWidget(label);
    }

    tableNames_->setAccessibleName(tr("Tables of the summary"));
    tableNames_->setDrawBase(false);
    tableNames_->setExpanding(false);
    connect(tableNames_, &QTabBar::currentChanged, tables_, &QStackedWidget::setCurrentIndex);
    shrinkBeforePageScrolls(*tables_, 80);

    auto* column = makeScrollingColumn(*this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(head);
    column->addWidget(tableNames_);
    column->addWidget(tables_, 1);

    ageTimer_.setSingleShot(true);
    connect(&ageTimer_, &QTimer::timeout, this, &SummaryView::showTexts);
    showMessage({});
}

void SummaryView::addToTitle(QWidget* widget) {
    titleRow_->addWidget(widget);
}

Table* SummaryView::currentTable() const {
    return static_cast<Table*>(tables_->currentWidget());
}

// The tables stay, without their rows, so that the focus and the sort order survive until the next summary.
void SummaryView::showMessage(const QString& message) {
    summary_ = {};
    for (SummaryTableModel* model : models_)
        model->setTable({model->table().label, model->table().columns});
    for (Table* table : tables_->findChildren<Table*>()) {
        table->setEmptyText({});
        table->setHeaderHidden(true);
    }
    tableNames_->hide();
    showTexts();
    facts_->setText(message);
}

void SummaryView::showSummary(const zk::summary::Summary& summary) {
    summary_ = summary;
    showTables();
    showTexts();
}

void SummaryView::showTables() {
    const auto fits = [](const SummaryTableModel* model, const zk::summary::Table& table) {
        return model->table().label == table.label && model->table().columns == table.columns;
    };
    const bool hadFocus = tables_->isAncestorOf(window()->focusWidget());
    const bool rebuilt = !std::ranges::equal(models_, summary_.tables, fits);

    if (rebuilt) {
        models_.clear();
        while (tables_->count() > 0) {
            QWidget* const old = tables_->widget(0);
            tables_->removeWidget(old);
            old->hide();
            // An open context menu is a local variable of the table, which must therefore outlive it.
            if (auto* menu = old->findChild<QMenu*>()) {
                connect(menu, &QObject::destroyed, old, &QObject::deleteLater);
                menu->close();
            } else {
                old->deleteLater();
            }
            tableNames_->removeTab(0);
        }

        for (const zk::summary::Table& content : summary_.tables)
            addTable(content);
        if (hadFocus && currentTable() != nullptr) currentTable()->setFocus();
    }

    for (std::size_t index = 0; index < models_.size(); ++index) {
        auto& table = static_cast<Table&>(*tables_->widget(int(index)));
        SummaryTableModel& model = *models_[index];
        const bool wasEmpty = rebuilt || model.rowCount() == 0;
        const std::vector<int> before = wasEmpty ? std::vector<int>() : summaryColumnWidths(table, model);
        model.setTable(summary_.tables[index]);
        table.setHeaderHidden(false);
        table.setEmptyText(summary_.gaps.empty() ? tr("There are no entries.") : tr("No entries were read."));

        // A column keeps the width that the user has chosen, until its content grows.
        const std::vector<int> after = summaryColumnWidths(table, model);
        for (std::size_t column = 0; column < after.size(); ++column)
            if (wasEmpty || after[column] > std::max(before[column], table.columnWidth(int(column))))
                table.setColumnWidth(int(column), after[column]);
    }

    tableNames_->setVisible(models_.size() > 1);
}

void SummaryView::addTable(const zk::summary::Table& content) {
    auto* table = new Table(fromCore(content.label.title), {}, tables_);
    auto* model = new SummaryTableModel(content, table);
    table->setModel(model);
    table->header()->setSortIndicator(-1, Qt::AscendingOrder);
    table->header()->setSortIndicatorClearable(true);
    table->setSortingEnabled(true);
    table->installEventFilter(this);

    // Opening a znode replaces the rows, so the path is copied.
    const auto open = [this, model](const QModelIndex& cell) {
        Q_EMIT openRequested(std::string(model->rowAt(cell.row()).path));
    };
    connect(table, &Table::doubleClicked, this, open);

    table->setMenuEntries([this, model](QMenu& menu, const QModelIndex& cell) {
        const zk::summary::Row& row = model->rowAt(cell.row());
        menu.addAction(tr("Open znode"), this, [this, path = row.path] { Q_EMIT openRequested(path); });
        const auto session =
            std::ranges::find(row.cells, zk::summary::Cell::Type::Session, &zk::summary::Cell::type);
        if (session != row.cells.end())
            menu.addAction(tr("Show session"), this,
                           [this, id = session->number] { Q_EMIT sessionRequested(id); });
    });

    models_.push_back(model);
    tables_->addWidget(table);
    tableNames_->addTab(fromCore(content.label.title));
}

void SummaryView::showTexts() {
    title_->setText(fromCore(summary_.kind.title));

    QStringList facts;
    for (const auto& [label, value] : summary_.facts) {
        QString text = SummaryTableModel::textOf(value);
        // Generated names often differ only at their end.
        if (text.size() > kLongestSummaryFact)
            text =
                text.left(kLongestSummaryFact / 3) + QChar(0x2026) + text.right(2 * kLongestSummaryFact / 3);
        // No-break spaces keep each fact on one line.
        if (!text.isEmpty())
            facts += tr("%1: %2").arg(fromCore(label.title), text).replace(QLatin1Char(' '), QChar::Nbsp);
    }
    if (summary_.kind.title) facts_->setText(facts.join(QStringLiteral("  \u00b7  ")));

    setSummaryLines(*warnings_, summary_.warnings, QStringLiteral("%1"));
    setSummaryLines(*gaps_, summary_.gaps, tr("Incomplete: %1"));
    setTextColour(*warnings_, themeOf(*this).crashed);
    setTextColour(*gaps_, themeOf(*this).looking);

    if (Table* table = currentTable()) table->viewport()->update();
    if (isVisible() && summary_.kind.title) ageTimer_.start(hasRecentAge(summary_) ? 1000 : 20'000);
}

bool SummaryView::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return QWidget::eventFilter(watched, event);

    auto* key = static_cast<QKeyEvent*>(event);
    const auto* table = static_cast<Table*>(watched);
    if ((key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) && table->currentIndex().isValid()) {
        const auto* model = static_cast<SummaryTableModel*>(table->model());
        Q_EMIT openRequested(std::string(model->rowAt(table->currentIndex().row()).path));
        return true;
    }

    // On Windows, AltGr is reported as Ctrl with Alt.
    const bool isCommand =
        key->modifiers().testFlag(Qt::ControlModifier) != key->modifiers().testFlag(Qt::AltModifier);
    const bool types = !isCommand && !key->text().trimmed().isEmpty() && key->text().front().isPrint();
    if (!types && !key->matches(QKeySequence::Paste)) return false;
    Q_EMIT textEntered(key);
    return true;
}

void SummaryView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showTexts();
}

void SummaryView::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) ageTimer_.start(0); // The warnings need the new colours.
}

} // namespace viv
