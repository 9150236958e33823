// Film: a recording from its beginning to its end as an animated GIF, as the classroom plays it at that
// speed. It is made in between what else the window does, one picture after another. GUI thread.
#pragma once

#include "ui/classroom/views/exhibit.h"
#include "ui/classroom/views/gif_writer.h"

#include <QTimer>

namespace viv {

class Film : public QObject {
    Q_OBJECT

  public:
    // On screen. One that took longer nobody would watch to its end.
    static constexpr std::chrono::seconds kLongest{180};

    Film(const zk::recording::Recorded& recorded, double slowness, const QString& file,
         QObject* parent = nullptr);
    // Nothing is written where it goes before it is over.
    void begin() { pace_.start(); }

  Q_SIGNALS:
    void progressed(int percent);
    // Empty: it is written; otherwise a sentence.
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
