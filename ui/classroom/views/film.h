// Film exports a whole recording as an animated GIF, as the classroom would play it at the given speed. It
// renders one frame per event loop iteration, so the window stays responsive. Use it on the GUI thread only.
#pragma once

#include "ui/classroom/views/exhibit.h"
#include "ui/classroom/views/gif_writer.h"

#include <QTimer>

namespace viv {

class Film : public QObject {
    Q_OBJECT

  public:
    // The maximum duration of the animation.
    static constexpr std::chrono::seconds kLongest{180};

    Film(const zk::recording::Recorded& recorded, double slowness, const QString& file,
         QObject* parent = nullptr);
    // Starts the export. If this object is destroyed before the export finishes, no file is written.
    void begin() { pace_.start(); }

  Q_SIGNALS:
    void progressed(int percent);
    // `problem` is an error message, or empty on success.
    void over(const QString& problem);

  private:
    void takeNext();
    void end();

    StagedEnsemble staged_;
    Exhibit exhibit_;
    GifWriter writer_;
    const QString file_;
    QTimer pace_;
    std::chrono::milliseconds taken_{0};
};

} // namespace viv
