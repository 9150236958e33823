// Exhibit renders the ensemble view, the votes and the current note off screen at a fixed size, for export as
// an image or an animated GIF. The selected server is not highlighted.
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
    // Uses the application's theme. `staged` must outlive this widget.
    explicit Exhibit(StagedEnsemble& staged);

    StageView& stage() { return *stage_; }
    // Renders the playback position.
    QImage picture();
    // Writes a .png or .svg file. Returns an error message, or an empty string on success.
    QString save(const QString& file);

  private:
    void refresh();

    StagedEnsemble& staged_;
    StageView* stage_;
    QLabel* note_;
};

} // namespace viv
