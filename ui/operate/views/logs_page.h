// LogsPage explains server logs: it shows their findings above the servers' states over time. GUI thread
// only.
#pragma once

#include <QFrame>

#include "ui/operate/models/log_analysis.h"

class QLabel;
class QPushButton;

namespace viv {

class DirectoryProgress;
class FindingCards;
class HistoryPlot;

class LogsPage : public QFrame {
    Q_OBJECT

  public:
    explicit LogsPage(QWidget* parent = nullptr);

    LogAnalysis& analysis() { return analysis_; }
    // Offers to fetch the logs of this target. If either argument is empty, the page makes no such offer.
    void setTarget(std::shared_ptr<const zk::ensemble::DeploymentFinder> finder,
                   std::optional<zk::client::Target> target);
    // If logs are open, shows a notice that they may belong to another ensemble, until they change.
    void noteEarlierLogs();

  Q_SIGNALS:
    void replayRequested(std::shared_ptr<const zk::recording::Recorded> recorded, const QString& name);

  protected:
    void keyPressEvent(QKeyEvent* event) override;

  private:
    QLayout* makeHeader();
    QWidget* makeResult();
    void askForFiles();
    void paste();
    void replay();
    void refresh();
    void showStates(zk::health::MetricHistory states);

    LogAnalysis analysis_;
    std::shared_ptr<const zk::ensemble::DeploymentFinder> finder_;
    std::optional<zk::client::Target> target_;
    QPushButton *fetch_ = nullptr, *replay_ = nullptr, *clear_ = nullptr;
    QLabel *names_ = nullptr, *hint_ = nullptr, *summary_ = nullptr, *servers_ = nullptr, *notes_ = nullptr,
           *leaders_ = nullptr, *events_ = nullptr;
    DirectoryProgress* progress_ = nullptr;
    QWidget* result_ = nullptr;
    FindingCards* findings_ = nullptr;
    HistoryPlot* states_ = nullptr;
};

} // namespace viv
