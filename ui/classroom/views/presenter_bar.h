// PresenterBar is the row of buttons below a presented ensemble. It moves through the replays, and has the
// actions of the usual demonstrations. Its buttons never take the keyboard focus from the slide.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QPointer>
#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace viv {

class EnsembleActions;
class ReplayMenu;

class PresenterBar : public QWidget {
    Q_OBJECT

  public:
    PresenterBar(EnsembleActions& actions, QWidget* parent);
    // Shows the bar for an ensemble, whose replays then wait for the presenter. Null hides the bar, and
    // restores the previous pace.
    void present(ClassroomEnsemble* ensemble);

  Q_SIGNALS:
    void stepRequested(bool forwards);

  private:
    void refresh();

    QPointer<ClassroomEnsemble> ensemble_;
    Playback::Pace previousPace_ = Playback::Pace::Reading;
    QComboBox* pace_;
    QLabel* status_;
    ReplayMenu* replays_;
    QPushButton* live_ = nullptr;
};

} // namespace viv
