#include "ui/slides/views/gif_export.h"

#include "ui/bridge/error_text.h"
#include "ui/replay/models/replay_text.h"
#include "ui/slides/views/image_export.h"

#include <algorithm>
#include <utility>

namespace viv {

namespace {

constexpr SlideWalk::ScreenTime kGifInterval{80}, kShortestFilmPause{2000}, kFilmThinkingTime{2000};
constexpr SlideWalk::Sampling kGifSampling{kGifInterval, 120, int(GifExport::kLongest / kGifInterval)};

SlideWalk::ScreenTime gifDuration(const SlideWalk::Stop& stop, const DiagramInput& input) {
    using enum SlideWalk::Stop::Kind;
    if (stop.kind == Playing) return stop.duration;
    if (input.step != nullptr) return ReplayText::readingTime(input.recording, *input.replay, *input.step);
    if (!input.lesson)
        return std::max(kShortestFilmPause, ReplayText::readingTime(input.caption) - stop.start);
    if (!input.lesson->question) // A step's text appears only at its end.
        return std::max(kShortestFilmPause, ReplayText::readingTime(input.caption));

    const SlideQuestion& question = *input.lesson->question;
    return kFilmThinkingTime +
           ReplayText::readingTime(
               question.revealed ? question.why : question.ask + question.answers.join(QLatin1Char(' ')));
}

} // namespace

GifExport::GifExport(std::unique_ptr<SlideWalk> walk, const Theme& theme, QString file,
                     std::unique_ptr<ExportedChart> chart)
    : walk_(std::move(walk)), theme_(theme), file_(std::move(file)), chart_(std::move(chart)),
      writer_(kExportedSlideSize, theme) {}

void GifExport::render() {
    if (!GifWriter::isSupported())
        return Q_EMIT finished(
            translatedError(tr("GIF export is not supported because Vivarium was built without giflib.")));
    connect(walk_.get(), &SlideWalk::reached, this, &GifExport::add);
    connect(walk_.get(), &SlideWalk::progressed, this, &GifExport::progressed);
    connect(walk_.get(), &SlideWalk::finished, this, &GifExport::finish);
    walk_->start(kGifSampling);
}

void GifExport::add(const SlideWalk::Stop& stop) {
    played_ += std::max(stop.duration, kGifInterval);
    if (played_ > kLongest) {
        walk_->cancel();
        const QString problem =
            walk_->isLesson() ? tr("The animated GIF would be longer than %1 minutes. Export the lesson as "
                                   "an HTML page instead.")
                              : tr("The animated GIF would be longer than %1 minutes. Choose a higher "
                                   "playback speed or make a shorter recording.");
        return Q_EMIT finished(translatedError(problem.arg(kLongest.count())));
    }

    DiagramInput input = walk_->diagramInput();
    input.showsChart = chart_ != nullptr;
    Frame frame = layOutExportedSlide(walk_->slide(), input);
    if (chart_) chart_->addTo(frame, input);
    writer_.add(imageOfFrame(frame, theme_, kExportedSlideSize), int(gifDuration(stop, input).count() / 10));
}

void GifExport::finish(const zk::Result<void>& result) {
    if (!result) return Q_EMIT finished(result);
    const QByteArray bytes = writer_.finish();
    if (bytes.isEmpty())
        return Q_EMIT finished(
            translatedError(tr("Cannot create the animated GIF because encoding failed.")));
    Q_EMIT rendered({{file_, bytes}});
}

} // namespace viv
