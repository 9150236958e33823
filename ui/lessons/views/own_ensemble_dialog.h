// OwnEnsembleDialog is the exercise in which a student starts three servers by hand. It polls them in the
// background while it is open, and deletes itself when it is closed. Use it on the GUI thread only.
#pragma once

#include "lesson/own_ensemble.h"
#include "ui/bridge/background_task.h"

#include <QDialog>
#include <QTimer>

#include <array>

class QLabel;
class QListWidget;

namespace viv {

class FileField;

class OwnEnsembleDialog : public QDialog {
    Q_OBJECT

  public:
    OwnEnsembleDialog(zk::health::PollLocalServer poll, QWidget* parent);
    // Writes the number of goals met to a file for `viv lesson grade`, and shows the result.
    void save(const QString& file);

  private:
    QLayout* makeServerFields();
    void poll();
    void showProgress();
    void askForFile();

    const zk::health::PollLocalServer poll_;
    zk::lesson::OwnEnsemble exercise_;
    BackgroundTask task_;
    QTimer pause_;
    std::array<FileField*, 3> servers_{};
    QListWidget* goals_;
    QLabel* advice_;
    QLabel* saved_;
};

} // namespace viv
