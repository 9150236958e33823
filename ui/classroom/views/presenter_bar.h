// PresenterBar is the row of buttons below a presented ensemble. The present of a live ensemble has the
// actions of the usual demonstrations, and its replays have the buttons that move through them. A simulation
// has both. The bar also puts the buttons of the panels over the slide's corner. No button takes the keyboard
// focus from the slide.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QPointer>
#include <QWidget>

class QLabel;
class QMenu;
class QPushButton;

namespace viv {

class DiagramView;
class EnsembleActions;
class PanelButtons;
class ReplayMenu;

class PresenterBar : public QWidget {
    Q_OBJECT

  public:
    // `view` must be a part of `page`.
    PresenterBar(EnsembleActions& actions, DiagramView& view, QWidget& page);
    // Shows the bar for an ensemble, whose replays then wait for the presenter. Null hides the bar, and
    // restores the previous pace.
    void present(ClassroomEnsemble* ensemble);

  Q_SIGNALS:
    void stepRequested(bool forwards);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void fillMore(QMenu& menu, EnsembleActions& actions);
    void placePanelButtons();
    void refresh();

    DiagramView& view_;
    QPointer<ClassroomEnsemble> ensemble_;
    Playback::Pace previousPace_ = Playback::Pace::Reading;
    QLabel* status_;
    ReplayMenu* replays_;
    PanelButtons* panels_;
    QWidget* actionButtons_;
    QPushButton *previous_ = nullptr, *next_ = nullptr, *live_ = nullptr;
};

} // namespace viv
