#include "ui/faults/views/request_trace_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/faults/views/fault_menu.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QShortcut>
#include <QSortFilterProxyModel>

namespace viv {

RequestTraceDialog::RequestTraceDialog(LabFaults& faults, zk::SessionId session, QWidget* parent)
    : QDialog(parent), trace_(new RequestTrace(faults, session, this)),
      matching_(new QSortFilterProxyModel(this)), filter_(new QLineEdit(this)),
      status_(new ElidedLabel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Requests of session %1").arg(fromUtf8(zk::hex(session))));
    resize(900, 460);
    status_->setObjectName(QStringLiteral("traceStatus"));
    makeQuiet(*status_);
    QVBoxLayout* column = makeDialogColumn(*this);
    column->addLayout(makeControls(faults, session));
    setUpTable();
    column->addWidget(table_, 1);
    column->addWidget(status_);
    connect(trace_, &RequestTrace::statusChanged, this, &RequestTraceDialog::refresh);
    refresh();
}

void RequestTraceDialog::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && focusWidget() == filter_)
        filter_->clear();
    else
        QDialog::keyPressEvent(event);
}

QLayout* RequestTraceDialog::makeControls(LabFaults& faults, zk::SessionId session) {
    filter_->setObjectName(QStringLiteral("traceFilter"));
    filter_->setAccessibleName(tr("Filter the requests"));
    filter_->setPlaceholderText(tr("Filter by operation, path or result"));
    filter_->setClearButtonEnabled(true);
    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        matching_->setFilterFixedString(text.trimmed());
        refresh();
    });
    connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, this,
            [this] { filter_->setFocus(Qt::ShortcutFocusReason); });

    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(filter_, 1);

    const auto addButton = [this, row](const char* name, const QString& text, auto onClick) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, onClick);
        row->addWidget(button);
        return button;
    };

    pause_ = addButton("tracePause", {}, [this] { trace_->setPaused(!trace_->isPaused()); });
    pause_->setToolTip(tr("Freeze the table. New requests are collected, and appear when you resume."));
    addButton("traceClear", tr("Clear"), [this] { trace_->clear(); });
    QPushButton* copy = addButton("traceCopy", tr("Copy"), [this] { copyAll(); });
    copy->setIcon(icon(QStringLiteral("copy")));
    copy->setToolTip(tr("Copy all listed requests. To copy one row, select it and press Ctrl+C."));

    const auto fill = [this, lab = QPointer(&faults), session](QMenu& menu) {
        std::vector<Command> commands =
            lab ? sessionFaultCommands(*lab, session, *this) : std::vector<Command>();
        if (!commands.empty()) commands.pop_back(); // The last one would open a second trace.
        addFaultCommands(menu, commands);
    };
    faultsButton_ = (new FaultMenu(fill, this))->makeButton();
    faultsButton_->setToolTip(tr("Inject a fault into this session"));
    row->addWidget(faultsButton_);
    return row;
}

void RequestTraceDialog::setUpTable() {
    matching_->setSourceModel(trace_);
    matching_->setFilterKeyColumn(-1);
    matching_->setFilterCaseSensitivity(Qt::CaseInsensitive);

    table_ = new Table(tr("Requests"), {RequestTrace::Time, RequestTrace::Path, RequestTrace::Took}, this);
    table_->setObjectName(QStringLiteral("tracedRequests"));
    table_->setModel(matching_);

    QHeaderView& header = *table_->header();
    header.setStretchLastSection(false);
    const int digit = QFontMetrics(fixedFont()).horizontalAdvance(QLatin1Char('0'));
    const int digits[RequestTrace::Columns] = {12, 13, 0, 16, 12, 6};
    for (int column = 0; column < RequestTrace::Columns; ++column)
        header.resizeSection(column, digits[column] * digit + 24);
    header.setSectionResizeMode(RequestTrace::Path, QHeaderView::Stretch);

    // The table follows the newest request, unless the user has scrolled up.
    QScrollBar* const scroll = table_->verticalScrollBar();
    connect(scroll, &QScrollBar::valueChanged, this,
            [this, scroll](int value) { follows_ = value == scroll->maximum(); });
    connect(scroll, &QScrollBar::rangeChanged, this, [this, scroll](int, int maximum) {
        if (follows_ || maximum == 0) scroll->setValue(maximum);
    });
}

void RequestTraceDialog::refresh() {
    const bool isTracing = trace_->state() == RequestTrace::State::Tracing;
    status_->setText(trace_->statusText());
    pause_->setText(trace_->isPaused() ? tr("Resume") : tr("Pause"));
    pause_->setIcon(icon(trace_->isPaused() ? QStringLiteral("play") : QStringLiteral("pause")));

    // Disabling the focused button would pass the focus to the table, which then scrolls to its first row.
    if (!isTracing && (focusWidget() == faultsButton_ || focusWidget() == pause_)) filter_->setFocus();
    pause_->setEnabled(isTracing || trace_->isPaused());
    faultsButton_->setEnabled(isTracing);

    if (trace_->rowCount() > 0)
        table_->setEmptyText(tr("No request matches the filter."));
    else if (isTracing)
        table_->setEmptyText(tr("The session's requests appear here. Pings are not listed."));
    else
        table_->setEmptyText(trace_->statusText());
}

void RequestTraceDialog::copyAll() const {
    QString text;
    for (int row = -1; row < matching_->rowCount(); ++row) {
        QStringList cells;
        for (int column = 0; column < RequestTrace::Columns; ++column)
            cells += (row < 0 ? matching_->headerData(column, Qt::Horizontal)
                              : matching_->index(row, column).data())
                         .toString();
        text += cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
    }
    QGuiApplication::clipboard()->setText(text);
}

} // namespace viv
