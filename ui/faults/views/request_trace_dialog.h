// RequestTraceDialog is a window that lists the requests of one session of a lab. Closing it ends the trace.
#pragma once

#include <QDialog>

#include "ui/faults/models/request_trace.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QSortFilterProxyModel;

namespace viv {

class Table;

class RequestTraceDialog : public QDialog {
    Q_OBJECT

  public:
    // Precondition: faults.isAvailable().
    RequestTraceDialog(LabFaults& faults, zk::SessionId session, QWidget* parent);

    const RequestTrace& trace() const { return *trace_; }

  protected:
    // In the filter field, Esc clears the filter instead of closing the window.
    void keyPressEvent(QKeyEvent* event) override;

  private:
    QLayout* makeControls(LabFaults& faults, zk::SessionId session);
    void setUpTable();
    void refresh();
    void copyAll() const;

    RequestTrace* trace_;
    QSortFilterProxyModel* matching_;
    QLineEdit* filter_;
    QPushButton* pause_ = nullptr;
    QWidget* faultsButton_ = nullptr;
    QLabel* status_;
    Table* table_ = nullptr;
    bool follows_ = true; // True while the table is scrolled to its end.
};

} // namespace viv
