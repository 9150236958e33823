// StepImages exports each step of a replay as a PNG image. For "votes.png", the files are votes-01.png,
// votes-02.png and so on. It fails without writing anything if one of them exists.
#pragma once

#include "ui/common/models/theme.h"
#include "ui/slides/models/slide_walk.h"
#include "ui/slides/views/export_job.h"

namespace viv {

class StepImages : public ExportJob {
    Q_OBJECT

  public:
    StepImages(std::unique_ptr<SlideWalk> walk, const Theme& theme, QString file);
    void render() override;

    // Returns the name of the file that has this number in it.
    static QString numbered(const QString& file, const QString& number);

  private:
    void add();

    const std::unique_ptr<SlideWalk> walk_;
    const Theme& theme_;
    const QString file_;
    std::vector<ExportedFile> images_;
};

} // namespace viv
