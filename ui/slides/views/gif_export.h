// GifExport exports a whole lesson or recording as an animated GIF of its slides. It pauses at the end of
// each step until there has been time to read the caption, the question and the answer.
#pragma once

#include "ui/slides/models/slide_walk.h"
#include "ui/slides/views/export_job.h"
#include "ui/slides/views/exported_chart.h"
#include "ui/slides/views/gif_writer.h"

#include <chrono>
#include <memory>

namespace viv {

class GifExport : public ExportJob {
    Q_OBJECT

  public:
    // The maximum duration of the animation, without the pauses for reading.
    static constexpr std::chrono::minutes kLongest{3};

    // If `chart` is not null, it is the panel of every slide.
    GifExport(std::unique_ptr<SlideWalk> walk, const Theme& theme, QString file,
              std::unique_ptr<ExportedChart> chart = {});
    void render() override;

  private:
    void add(const SlideWalk::Stop& stop);
    void finish(const zk::Result<void>& result);

    const std::unique_ptr<SlideWalk> walk_;
    const Theme& theme_;
    const QString file_;
    const std::unique_ptr<ExportedChart> chart_;
    GifWriter writer_;
    SlideWalk::ScreenTime played_{};
};

} // namespace viv
