// TrackDialog shows what tracking a subtree costs, and starts it if the user agrees. It deletes itself when
// it closes. GUI thread only.
#pragma once

#include "ui/tracking/models/tracking.h"

#include <QDialog>

#include <atomic>

class QCheckBox;
class QLabel;
class QPushButton;

namespace viv {

class TrackDialog : public QDialog {
    Q_OBJECT

  public:
    // Starts listing the subtree.
    TrackDialog(Tracking& tracking, const std::string& root, QWidget* parent);
    ~TrackDialog() override { *stopped_ = true; }

  private:
    void showCost();

    const QPointer<Tracking> tracking_;
    const std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
    tracking::Cost cost_;
    QLabel* const text_;
    QCheckBox* const ephemerals_;
    QPushButton* start_ = nullptr;
};

} // namespace viv
