// StageList shows the stages of the election or write that is being replayed, and highlights the current one.
// A click on a stage pauses the replay there. The keyboard reaches the same steps through the time bar's
// buttons.
#pragma once

#include "ui/replay/models/playback.h"

#include <QPointer>
#include <QWidget>

#include <cstddef>
#include <vector>

namespace viv {

class StageList : public QWidget {
    Q_OBJECT

  public:
    explicit StageList(QWidget* parent = nullptr);
    // Shows the current step of `playback`, which may be null. Call it again whenever the step changes.
    void display(Playback* playback);
    QSize sizeHint() const override { return {400, 36}; }
    QSize minimumSizeHint() const override { return {48, 36}; }

  protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

  private:
    struct Stage {
        QString name;
        std::size_t firstStep = 0;
    };
    // Returns the area of each stage. If the names do not fit, those far from the current stage are omitted.
    std::vector<QRectF> layOut() const;

    QPointer<Playback> playback_;
    std::vector<Stage> stages_;
    std::size_t current_ = 0;
};

} // namespace viv
