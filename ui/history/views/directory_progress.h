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

    // Shows the progress and removes the error. Without progress, it leaves only the error, if there is one.
    void setProgress(const std::optional<zk::inspect::Progress>& progress);
    // An empty string removes the error.
    void setProblem(const QString& problem);

  private:
    QLabel *stage_, *problem_;
    QProgressBar* bar_;
};

} // namespace viv
