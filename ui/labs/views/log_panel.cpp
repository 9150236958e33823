#include "ui/labs/views/log_panel.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

using zk::trace::Severity;

namespace {

// Warnings and errors stand out by colour and by a word.
class LogTable : public Table {
  public:
    using Table::Table;

  protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option,
                 const QModelIndex& index) const override {
        QStyleOptionViewItem coloured = option;
        const auto severity = static_cast<Severity>(index.data(LogModel::SeverityRole).toInt());
        const Theme& theme = themeOf(*this);
        if (severity == Severity::Warning) coloured.palette.setColor(QPalette::Text, theme.looking);
        if (severity == Severity::Error) coloured.palette.setColor(QPalette::Text, theme.crashed);
        QTreeView::drawRow(painter, coloured, index);
    }
};

} // namespace

LogPanel::LogPanel(QWidget* parent)
    : QWidget(parent), table_(new LogTable(tr("Log"), {LogModel::Time}, this)), words_(new QLineEdit(this)),
      kind_(new QComboBox(this)), server_(new QComboBox(this)), empty_(makeEmpty()) {
    table_->setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    words_->setObjectName(QStringLiteral("logWords"));
    words_->setPlaceholderText(tr("Filter the log"));
    words_->setAccessibleName(tr("Filter the log by text"));
    words_->setClearButtonEnabled(true);
    kind_->setObjectName(QStringLiteral("logKind"));
    kind_->addItems({tr("All lines"), tr("Elections"), tr("Warnings and errors"), tr("Errors")});
    kind_->setAccessibleName(tr("Filter the log by message type"));
    server_->setAccessibleName(tr("Filter the log by server"));
    auto* clear = makeIconButton(QStringLiteral("trash"), tr("Clear the log"), this);
    connect(clear, &QToolButton::clicked, this, [this] { model_->clear(); });
    auto* bar = new QHBoxLayout;
    bar->setContentsMargins(8, 6, 8, 6);
    bar->setSpacing(8);
    bar->addWidget(words_, 1);
    bar->addWidget(kind_);
    bar->addWidget(server_);
    bar->addWidget(clear);
    auto* column = makeInnerColumn(this, 0);
    column->addLayout(bar);
    column->addWidget(empty_, 1);
    column->addWidget(table_, 1);
    setTabOrder(clear, table_);
    connect(words_, &QLineEdit::textChanged, this, &LogPanel::filter);
    connect(kind_, &QComboBox::currentIndexChanged, this, &LogPanel::filter);
    connect(server_, &QComboBox::currentIndexChanged, this, &LogPanel::filter);
    show(none_, nullptr);
}

QWidget* LogPanel::makeEmpty() {
    auto* place = new QWidget(this);
    emptyText_ = new QLabel(place);
    emptyText_->setObjectName(QStringLiteral("logEmpty"));
    makeQuiet(*emptyText_);
    clearFilter_ = new QPushButton(tr("Show all lines"), place);
    clearFilter_->setObjectName(QStringLiteral("clearLogFilter"));
    connect(clearFilter_, &QPushButton::clicked, this, &LogPanel::clearFilter);
    auto* column = new QVBoxLayout(place);
    column->setSpacing(8);
    column->addStretch(1);
    column->addWidget(emptyText_, 0, Qt::AlignHCenter);
    column->addWidget(clearFilter_, 0, Qt::AlignHCenter);
    column->addStretch(1);
    return place;
}

void LogPanel::show(LogModel& model, const ServersModel* servers, std::optional<zk::Sid> only) {
    model_->disconnect(this);
    if (servers_) servers_->disconnect(this);
    model_ = &model;
    servers_ = servers;
    only_ = only;
    table_->setModel(model_);
    table_->header()->resizeSection(LogModel::Time, zoomed(120));
    table_->header()->resizeSection(LogModel::Server, zoomed(70));
    connect(model_, &QAbstractItemModel::rowsAboutToBeInserted, this, [this] {
        const QScrollBar* scroll = table_->verticalScrollBar();
        following_ = scroll->value() >= scroll->maximum() - 1;
    });
    connect(model_, &LogModel::appended, this, &LogPanel::follow);
    connect(model_, &QAbstractItemModel::modelReset, this, &LogPanel::follow);
    if (servers != nullptr) {
        connect(servers, &QAbstractItemModel::rowsInserted, this, &LogPanel::listServers);
        connect(servers, &QAbstractItemModel::modelReset, this, &LogPanel::listServers);
    }
    server_->setVisible(servers != nullptr);
    listServers();
    filter();
}

void LogPanel::follow() {
    const bool any = model_->total() != 0, seen = any && model_->rowCount() != 0;
    empty_->setVisible(!seen);
    table_->setVisible(seen);
    emptyText_->setText(any ? tr("No lines match the filter.")
                            : tr("Log messages from the lab's servers appear here."));
    clearFilter_->setVisible(any);
    if (seen && following_) table_->scrollToBottom();
}

void LogPanel::filter() {
    using zk::trace::Severity;
    constexpr Severity kAtLeast[] = {Severity::Info, Severity::Info, Severity::Warning, Severity::Error};
    LogModel::Filter filter;
    filter.words = words_->text();
    filter.atLeast = kAtLeast[std::max(0, kind_->currentIndex())];
    filter.elections = kind_->currentIndex() == 1;
    filter.server = only_;
    if (server_->currentIndex() > 0) filter.server = server_->currentData().toLongLong();
    following_ = true;
    model_->setFilter(filter);
    follow();
}

void LogPanel::clearFilter() {
    words_->clear();
    kind_->setCurrentIndex(0);
    server_->setCurrentIndex(0);
    words_->setFocus();
}

void LogPanel::listServers() {
    const QVariant chosen = server_->currentData();
    {
        const QSignalBlocker quiet(server_);
        server_->clear();
        server_->addItem(tr("All servers"));
        for (int row = 0; servers_ && row < servers_->rowCount(); ++row)
            server_->addItem(tr("Server %1").arg(servers_->at(row).sid), qint64(servers_->at(row).sid));
        server_->setCurrentIndex(std::max(0, server_->findData(chosen)));
    }
    if (server_->currentData() != chosen) filter();
}

void LogPanel::focusFilter() {
    words_->setFocus(Qt::ShortcutFocusReason);
}

} // namespace viv
