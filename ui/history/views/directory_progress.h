// DirectoryProgress shows the stage and the progress of work on a data directory, or its error.
#pragma once

#include <QWidget>

#include "inspect/progress.h"

#include <optional>

class QLabel;
class QProgressBar;

namespace viv {

class DirectoryProgress : public QWidget {
    Q_OBJECT

  public:
    explicit DirectoryProgress(QWidget* parent = nullptr);

    // Shows the progress and clears the error. An empty `progress` hides the progress and keeps the error.
    void setProgress(const std::optional<zk::inspect::Progress>& progress);
    // Shows an error message. An empty string clears it.
    void setProblem(const QString& problem);

  private:
    QLabel *stage_, *problem_;
    QProgressBar* bar_;
};

} // namespace viv
