#include "ui/slides/views/course_export.h"

#include "lesson/shipped.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/lessons/models/built_in_lessons.h"
#include "ui/slides/views/web_player.h"

#include <QDesktopServices>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QTemporaryFile>
#include <QUrl>

#include <memory>
#include <set>
#include <utility>

namespace viv {

namespace {

QString courseIndexName() {
    return QStringLiteral("index.html");
}

// Returns the folder itself if it is empty or already has a course, and otherwise a subfolder.
QString courseFolderIn(const QDir& folder) {
    const QString index = folder.filePath(courseIndexName());
    const bool hasCourse = QFileInfo::exists(index) && WebPage::checkReplaceable(index, true);
    return folder.isEmpty() || hasCourse ? folder.path()
                                         : folder.filePath(QStringLiteral("zookeeper-course"));
}

void reportCourseExport(QWidget& parent, const QString& index, const zk::Result<void>& result) {
    const QString success =
        CourseExport::tr(
            "The course was exported. To start it, open %1 in a web browser. To share it, copy the "
            "whole folder.")
            .arg(QDir::toNativeSeparators(index));
    auto* report = new QMessageBox(QMessageBox::NoIcon, CourseExport::tr("Course export"),
                                   result ? success : errorText(result), QMessageBox::NoButton, &parent);
    report->setTextFormat(Qt::PlainText);
    report->setAttribute(Qt::WA_DeleteOnClose);

    if (result)
        QObject::connect(report->addButton(CourseExport::tr("&Open in browser"), QMessageBox::AcceptRole),
                         &QPushButton::clicked, report,
                         [index] { QDesktopServices::openUrl(QUrl::fromLocalFile(index)); });
    report->addButton(CourseExport::tr("Close"), QMessageBox::RejectRole);
    report->open();
}

} // namespace

CourseExport::CourseExport(zk::ensemble::Stage& stage, const QString& directory, const std::vector<Page>& own)
    : stage_(stage), directory_(directory) {
    for (const zk::lesson::Shipped& shipped : zk::lesson::shipped())
        pages_.push_back({fromUtf8(shipped.name), builtInLessons()[pages_.size()]});
    pages_.insert(pages_.end(), own.begin(), own.end());
}

// Returns the file name of a page, or an empty string after the last one.
QString CourseExport::pageFile(std::size_t index) const {
    return index < pages_.size() ? pages_[index].name + QLatin1String(".html") : QString();
}

QJsonArray CourseExport::groups() const {
    QJsonArray all, members;
    for (std::size_t index = 0; index < pages_.size(); ++index) {
        const zk::lesson::Lesson& lesson = pages_[index].lesson;
        members.append(QJsonObject{{QStringLiteral("file"), pageFile(index)},
                                   {QStringLiteral("title"), plainTextOf(lesson.title)},
                                   {QStringLiteral("about"), plainTextOf(lesson.about)}});
        if (index + 1 < pages_.size() && pages_[index + 1].lesson.group == lesson.group) continue;

        const QString title = lesson.group.empty() ? tr("More lessons") : plainTextOf(lesson.group);
        all.append(QJsonObject{{QStringLiteral("title"), title},
                               {QStringLiteral("lessons"), std::exchange(members, {})}});
    }
    return all;
}

QString CourseExport::indexFile() const {
    return directory_.filePath(courseIndexName());
}

// Checks that the files can be written, so that the export fails before it takes any time.
zk::Result<void> CourseExport::checkDestination() const {
    // Some file systems ignore case.
    std::set<QString> files{courseIndexName()};
    for (std::size_t page = 0; page < pages_.size(); ++page)
        if (!files.insert(pageFile(page).toLower()).second)
            return translatedError(tr("The course would have two pages named %1. Rename your lesson's file.")
                                       .arg(pageFile(page)));

    const QString name = QDir::toNativeSeparators(directory_.path());
    if (!QDir().mkpath(directory_.path()))
        return translatedError(
            tr("Cannot create the directory %1. Check that no file has this name, and that you may write "
               "to the parent directory.")
                .arg(name));
    if (QTemporaryFile probe(directory_.absoluteFilePath(QStringLiteral("course-XXXXXX"))); !probe.open())
        return translatedError(tr("Cannot write to the directory %1: %2. Choose another directory.")
                                   .arg(name, probe.errorString()));
    auto allowed = WebPage::checkReplaceable(indexFile(), true);
    for (std::size_t lesson = 0; allowed && lesson < pages_.size(); ++lesson)
        allowed = WebPage::checkReplaceable(directory_.filePath(pageFile(lesson)), true);
    return allowed;
}

void CourseExport::render() {
    if (const auto writable = checkDestination(); !writable) return Q_EMIT finished(writable);
    renderNext();
}

void CourseExport::renderNext() {
    const std::size_t lesson = files_.size(), count = pages_.size();
    if (lesson == count) { // The index is written last, so it never links to a missing page.
        files_.push_back({indexFile(), indexPage()});
        return Q_EMIT rendered(files_);
    }

    auto* page = new WebPlayer(std::make_unique<SlideWalk>(stage_, pages_[lesson].lesson),
                               directory_.filePath(pageFile(lesson)),
                               {.index = courseIndexName(), .next = pageFile(lesson + 1)});
    page->setParent(this);

    connect(page, &WebPlayer::progressed, this, [this, lesson, count](int percent) {
        Q_EMIT progressed((100 * int(lesson) + percent) / int(count));
    });
    connect(page, &WebPlayer::finished, this, &CourseExport::finished);
    connect(page, &WebPlayer::rendered, this, [this, page](const std::vector<ExportedFile>& files) {
        files_.push_back(files.front());
        page->deleteLater();
        renderNext();
    });

    page->render();
}

QByteArray CourseExport::indexPage() const {
    return WebPage().assemble(WebPage::Kind::Index, [this] {
        const QString introduction = tr(
            "Each lesson shows simulated ZooKeeper servers in slow motion, one step at a time. Use the "
            "Continue button or the arrow keys. Point at or tap any part of a diagram for an explanation.");
        return QJsonObject{
            {QStringLiteral("title"), tr("How ZooKeeper works")},
            {QStringLiteral("words"), QJsonObject{{QStringLiteral("introduction"), introduction}}},
            {QStringLiteral("groups"), groups()}};
    });
}

void exportCourseInteractively(QWidget& parent, zk::ensemble::Stage& stage) {
    auto* dialog = new QFileDialog(&parent, CourseExport::tr("Choose a folder for the course"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    QObject::connect(dialog, &QFileDialog::fileSelected, &parent, [&parent, &stage](const QString& folder) {
        auto job = std::make_unique<CourseExport>(stage, courseFolderIn(QDir(folder)));
        const auto done = [&parent, index = job->indexFile()](const zk::Result<void>& result) {
            reportCourseExport(parent, index, result);
        };
        runWithProgress(std::move(job), CourseExport::tr("Exporting the course…"), parent, done);
    });
    dialog->open();
}

} // namespace viv
