// WebPlayer exports a lesson or a recording as an HTML page. It lays out the diagram at sampled moments, in
// each language and for a wide and an upright screen. resources/player/player.js plays the result, and
// documents its structure.
#pragma once

#include "ui/slides/models/slide_walk.h"
#include "ui/slides/views/export_job.h"
#include "ui/slides/views/exported_chart.h"
#include "ui/slides/views/web_frames.h"
#include "ui/slides/views/web_page.h"

#include <memory>
#include <vector>

namespace viv {

// The file names of the pages that a lesson links to. An empty name omits the link.
struct CourseLinks {
    QString index{}, next{};
};

class WebPlayer : public ExportJob {
    Q_OBJECT

  public:
    // The export fails if the frames need more than this.
    static constexpr qsizetype kMaxMegabytes = 30;

    // If `chart` is not null, the page has the chart as another view, and opens on it.
    WebPlayer(std::unique_ptr<SlideWalk> walk, QString file, CourseLinks links = {},
              std::unique_ptr<ExportedChart> chart = {});
    void render() override;

  private:
    struct Step {
        QJsonArray texts{}, samples{};
    };
    std::size_t viewCount() const;
    void add(const SlideWalk::Stop& stop);
    QJsonObject sample(const SlideWalk::Stop& stop);
    QJsonObject exerciseTexts(const SlideStep& step) const;
    QJsonArray stepTexts() const;
    QJsonObject pageTexts() const;
    void finish(const zk::Result<void>& result);

    const std::unique_ptr<SlideWalk> walk_;
    const QString file_;
    const CourseLinks links_;
    const std::unique_ptr<ExportedChart> chart_;
    WebPage page_;
    WebFrames frames_;
    std::vector<Step> steps_;
};

} // namespace viv
