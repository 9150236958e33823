#include "ui/classroom/views/film.h"

#include "ui/bridge/written_file.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/common/views/style.h"

#include <algorithm>

namespace viv {

namespace {
constexpr int kHundredths = 8; // The duration of a frame, in hundredths of a second.
constexpr int kLastHundredths = 300;
} // namespace

Film::Film(const zk::recording::Recorded& recorded, double slowness, const QString& file, QObject* parent)
    : QObject(parent), staged_(recorded), exhibit_(staged_), writer_(exhibit_.size(), themeOf(exhibit_)),
      file_(file) {
    staged_.playback().setSlowness(slowness);
    exhibit_.stage().setAnimated();
    connect(&pace_, &QTimer::timeout, this, &Film::takeNext);
}

void Film::takeNext() {
    Playback& playback = staged_.playback();
    const Instant end = staged_.recording().end();
    const bool isLast = playback.moment() == end;
    writer_.add(exhibit_.picture(), isLast ? kLastHundredths : kHundredths);
    if (isLast) return this->end();
    constexpr std::chrono::milliseconds step(kHundredths * 10);
    taken_ += step;
    if (taken_ > kLongest) {
        pace_.stop();
        return Q_EMIT over(tr("The animated GIF would be longer than %1 minutes. Choose a higher playback "
                              "speed or make a shorter recording.")
                               .arg(std::chrono::duration_cast<std::chrono::minutes>(kLongest).count()));
    }
    playback.advance(step);
    const EventAxis& axis = staged_.recording().axis();
    Q_EMIT progressed(int(100 * axis.at(playback.moment()) / std::max(axis.at(end), 1e-9)));
}

void Film::end() {
    pace_.stop();
    const QByteArray bytes = writer_.finish();
    Q_EMIT over(bytes.isEmpty() ? tr("Cannot create the animated GIF because encoding failed.")
                                : writeFile(file_, bytes));
}

} // namespace viv
