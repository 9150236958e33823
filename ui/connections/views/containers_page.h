// ContainersPage is the Connect dialog's list of the ensembles in Kubernetes, Docker or Podman. It runs no
// program until it is shown. GUI thread only.
#pragma once

#include "ensemble/deployment.h"
#include "ui/bridge/background_task.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QStandardItemModel;
class QToolButton;

namespace viv {

class Table;

class ContainersPage : public QWidget {
    Q_OBJECT

  public:
    ContainersPage(std::shared_ptr<const zk::ensemble::DeploymentFinder> finder, QWidget* parent);

    // Makes Tab visit this page's controls directly after `previous`, which must be in the same window.
    void setPreviousTabStop(QWidget& previous);

    // Returns the target of the current row, or an empty string if there is none or it cannot be reached.
    QString target() const;

  Q_SIGNALS:
    void targetChanged();
    void connectRequested();

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void loadSources();
    void sourceChosen();
    void search();
    void loadNamespaces(const std::string& context);
    void showFailure(const zk::Error& error);
    void showEnsembles(const std::vector<zk::ensemble::Deployment>& all);
    void setProblem(const QString& text);
    void clear(const QString& message);

    const std::shared_ptr<const zk::ensemble::DeploymentFinder> finder_;
    std::vector<zk::client::Target> sources_; // Has one entry for each item of `source_`.
    QComboBox *source_, *space_;
    QToolButton* again_;
    Table* table_;
    QStandardItemModel* rows_;
    QLabel* problem_;
    BackgroundTask task_;
};

} // namespace viv
