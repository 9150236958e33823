// ReplayMenu is the button that lists the elections and writes of an ensemble, and replays the chosen one.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QPointer>
#include <QPushButton>

namespace viv {

class ReplayMenu : public QPushButton {
    Q_OBJECT

  public:
    explicit ReplayMenu(QWidget* parent);
    // Sets the ensemble, which may be null.
    void setEnsemble(ClassroomEnsemble* ensemble) { ensemble_ = ensemble; }

  private:
    void fill();
    void play(Instant began);

    QPointer<ClassroomEnsemble> ensemble_;
};

} // namespace viv
