#include "ui/faults/views/session_fault_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/faults/models/lab_session_list.h"

#include <QFormLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QSpinBox>
#include <QStyle>

namespace viv {

SessionFaultDialog::SessionFaultDialog(LabFaults& faults, const zk::ensemble::FaultType* type,
                                       zk::SessionId session, QWidget* parent)
    : FaultDialog(faults, fromCore(type->title), 700, parent), type_(type), choosing_(session == 0),
      sessions_(new LabSessionList(faults, session, this)), chosen_(session) {
    addTable();
    QSpinBox* const latency = addSettingFields(faults.view().faults.find(type->kind, session), "latency");
    applyButton().setProperty("danger", type->isDestructive);
    applyButton().style()->polish(&applyButton());
    refresh();
    if (choosing_ || latency == nullptr)
        table_->setFocus();
    else
        latency->setFocus(Qt::TabFocusReason);
}

void SessionFaultDialog::addTable() {
    table_ = new Table(tr("Sessions"), {LabSessionList::Id, LabSessionList::Client}, this);
    table_->setObjectName(QStringLiteral("labSessions"));
    table_->setModel(sessions_);
    table_->setEmptyText(tr("Loading\u2026"));

    const int digit = QFontMetrics(fixedFont()).horizontalAdvance(QLatin1Char('0'));
    QHeaderView& header = *table_->header();
    header.resizeSection(LabSessionList::Id, 18 * digit + 24);
    header.resizeSection(LabSessionList::Client, 15 * digit + 24);
    header.setSectionResizeMode(LabSessionList::Server, QHeaderView::ResizeToContents);
    header.setSectionResizeMode(LabSessionList::Ephemerals, QHeaderView::ResizeToContents);

    table_->ensurePolished();
    if (!choosing_) table_->setFixedHeight(header.sizeHint().height() + zoomed(kRowHeight) + 4);
    form().addRow(table_);

    connect(sessions_, &LabSessionList::refreshed, this, &SessionFaultDialog::onSessionsRefreshed);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (selected() != 0) chosen_ = selected();
        refresh();
    });
    if (choosing_ && !isNeededFor(*type_)) connect(table_, &Table::doubleClicked, this, &FaultDialog::accept);
}

zk::SessionId SessionFaultDialog::selected() const {
    return sessions_->idAt(table_->selectionModel()->selectedRows().value(0));
}

// Selects an application's session only if there has never been another one to choose. If the selected
// session ends, no other one takes its place.
void SessionFaultDialog::onSessionsRefreshed() {
    const auto isApplication = [this](int row) { // The console's own sessions are listed last.
        return row < sessions_->rowCount() &&
               !sessions_->isConsole(sessions_->idAt(sessions_->index(row, 0)));
    };
    if (isApplication(1)) hasOfferedChoice_ = true;
    if (chosen_ == 0 && isApplication(0) && !hasOfferedChoice_)
        chosen_ = sessions_->idAt(sessions_->index(0, 0));
    if (selected() != chosen_) table_->setCurrentIndex(sessions_->indexOf(chosen_));

    if (sessions_->isLoaded())
        table_->setEmptyText(choosing_ ? tr("The lab has no sessions.") : tr("The session has ended."));
    else
        table_->setEmptyText(sessions_->problem());
    refresh();
}

void SessionFaultDialog::refresh() {
    applyButton().setEnabled(selected() != 0);
    const QString effect = fromCore(type_->effect);
    explain(
        oneAfterTheOther({effect, sessions_->isConsole(selected())
                                      ? tr("This session belongs to the console, not to your application.")
                                      : QString()}));
}

void SessionFaultDialog::apply(LabFaults& faults) {
    faults.inject(chosenFault(selected()));
}

} // namespace viv
