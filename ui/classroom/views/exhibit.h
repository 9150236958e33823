// Exhibit: the stage and the votes beside it, and what somebody has noted, in a size of its own and on no
// screen: for pictures and films. What is chosen on the stage is not marked there.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"

#include <QImage>
#include <QWidget>

class QLabel;

namespace viv {

class StageView;

class Exhibit : public QWidget {
    Q_OBJECT

  public:
    // In the program's theme. `staged` outlives it.
    explicit Exhibit(StagedEnsemble& staged);

    StageView& stage() { return *stage_; }
    // The moment that it shows now.
    QImage picture();
    // Its name ends in .png or .svg. Empty: it is written; otherwise a sentence.
    QString save(const QString& file);

  private:
    void refresh();

    StagedEnsemble& staged_;
    StageView* stage_;
    QLabel* note_;
};

} // namespace viv
