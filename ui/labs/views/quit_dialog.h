// QuitDialog asks, when the user quits, whether to stop the running labs or leave them running in the
// background. Escape cancels quitting.
#pragma once

#include <QDialog>

namespace viv {

class QuitDialog : public QDialog {
    Q_OBJECT

  public:
    // `kept` names the labs whose data is saved. `lost` names the temporary and in-memory labs, which always
    // stop. `canKeepRunning` is true if `viv` is available to host labs in the background.
    QuitDialog(const QStringList& kept, const QStringList& lost, bool canKeepRunning,
               QWidget* parent = nullptr);

  Q_SIGNALS:
    // `keepRunning` has the indexes in `kept` of the labs to leave running. The others are to be stopped.
    void chosen(const QList<int>& keepRunning);
};

} // namespace viv
