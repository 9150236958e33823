// Exports a course: a directory with index.html and one HTML page for each lesson.
#pragma once

#include "base/result.h"
#include "ensemble/ensemble.h"
#include "lesson/lesson.h"
#include "ui/slides/views/export_job.h"

#include <QDir>
#include <QJsonArray>

#include <cstddef>
#include <vector>

class QWidget;

namespace viv {

// The export creates the directory if necessary, and replaces the pages of an earlier export. If it would
// replace any other file, it fails before it writes anything. It never deletes a file.
class CourseExport : public ExportJob {
    Q_OBJECT

  public:
    struct Page {
        QString name; // The file's name without ".html". It has no number, so links remain valid.
        zk::lesson::Lesson lesson;
    };

    // The course has the built-in lessons, followed by `own`. The stage must outlive the job.
    CourseExport(zk::ensemble::Stage& stage, const QString& directory, const std::vector<Page>& own = {});
    void render() override;

    // Returns the path of the course's first page.
    QString indexFile() const;

  private:
    zk::Result<void> checkDestination() const;
    QString pageFile(std::size_t index) const;
    QJsonArray groups() const;
    void renderNext();
    QByteArray indexPage() const;

    zk::ensemble::Stage& stage_;
    const QDir directory_;
    std::vector<Page> pages_;
    std::vector<ExportedFile> files_;
};

// Asks for a folder, exports the course with a progress dialog, and reports the result. If the folder has
// other content, the course goes into a subfolder. The stage must outlive `parent`.
void exportCourseInteractively(QWidget& parent, zk::ensemble::Stage& stage);

} // namespace viv
