// LeaveDialog: what becomes of the labs that run when their window is closed: they are stopped, or go on
// without it. Escape keeps the window open.
#pragma once

#include <QDialog>

namespace viv {

class LeaveDialog : public QDialog {
    Q_OBJECT

  public:
    // `kept`, `lost`: the names of those whose data stays, and of those that end with the window whatever is
    // chosen. `canRunOn`: there is a program that hosts them.
    LeaveDialog(const QStringList& kept, const QStringList& lost, bool canRunOn, QWidget* parent = nullptr);

  Q_SIGNALS:
    // `keepRunning` has the indexes in `kept` of the labs to leave running. The others are to be stopped.
    void chosen(const QList<int>& keepRunning);
};

} // namespace viv
