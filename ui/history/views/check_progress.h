// CheckProgress shows the stage and the progress of a background task, with a button that cancels it. It is
// visible only while the task runs.
#pragma once

#include <QWidget>

namespace viv {

class BackgroundTask;

class CheckProgress : public QWidget {
    Q_OBJECT

  public:
    CheckProgress(BackgroundTask& task, QWidget* parent);

  Q_SIGNALS:
    // Emitted after the user has cancelled the task.
    void cancelled();
};

} // namespace viv
