#include "ui/lessons/views/lesson_menu.h"

#include "lesson/shipped.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_file.h"
#include "ui/lessons/models/built_in_lessons.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_problems_dialog.h"
#include "ui/lessons/views/lesson_text.h"

#include <QFileDialog>
#include <QFileInfo>

#include <set>

namespace viv {

LessonMenu::LessonMenu(QWidget* parent) : QPushButton(parent) {
    setText(tr("&Lessons…"));
    setToolTip(tr("Choose a lesson, or experiment without one"));
    setFocusPolicy(Qt::TabFocus);
    connect(this, &QPushButton::clicked, this, [this] { showGallery(); });
    connect(&files_, &LessonFiles::changed, this, [this](const QString& path) {
        if (isPlaying(path) || (problems_ && problems_->isVisible() && problems_->path() == path))
            load(path, true);
    });
}

LessonGallery& LessonMenu::showGallery() {
    std::set<std::size_t> done;
    const QStringList finished = files_.finished();
    for (std::size_t index = 0; index < builtInLessons().size(); ++index)
        if (finished.contains(fromUtf8(zk::lesson::shipped()[index].name))) done.insert(index);

    auto* gallery =
        new LessonGallery(builtInLessons(), isLatestPlaying_ ? std::optional(latest_) : std::nullopt, done,
                          files_.recent(), *this);
    connect(gallery, &LessonGallery::fileChosen, this, &LessonMenu::openFile);
    connect(gallery, &LessonGallery::newFileRequested, this, &LessonMenu::askForNewFile);
    connect(gallery, &LessonGallery::lessonChosen, this, &LessonMenu::open);
    connect(gallery, &LessonGallery::freePlayChosen, this, &LessonMenu::freePlayChosen);
    connect(gallery, &LessonGallery::ownEnsembleChosen, this, &LessonMenu::ownEnsembleChosen);
    connect(gallery, &LessonGallery::fileRequested, this, &LessonMenu::askForFile);
    connect(gallery, &LessonGallery::exportRequested, this, &LessonMenu::courseExportRequested);
    gallery->open();
    return *gallery;
}

// The position changes in setCurrent(), because the user may still cancel the choice to keep unsaved notes.
void LessonMenu::open(std::size_t index) {
    Q_EMIT chosen(builtInLessons()[index], builtInLessonLabel(index));
}

void LessonMenu::openNext() {
    if (isLatestPlaying_ && endsCourse(builtInLessons()[latest_]))
        showGallery().showEndOfCourse(textOf(builtInExerciseGroup()));
    else if (latest_ + 1 == builtInLessons().size())
        showGallery();
    else
        open(latest_ + 1);
}

void LessonMenu::markAsDone() {
    if (isLatestPlaying_) files_.addFinished(fromUtf8(zk::lesson::shipped()[latest_].name));
}

void LessonMenu::setCurrent(const zk::lesson::Lesson* lesson) {
    const auto index = lesson != nullptr ? builtInLessonIndex(*lesson) : std::nullopt;
    isLatestPlaying_ = index.has_value();
    latest_ = index.value_or(latest_);
    currentTitle_ = lesson != nullptr ? std::optional(lesson->title) : std::nullopt;
}

void LessonMenu::takeOver(const LessonMenu& former) {
    latest_ = former.latest_;
    file_ = former.file_;
    fileTitle_ = former.fileTitle_;
    if (former.isPlaying(file_)) files_.add(file_);
}

void LessonMenu::addSearchEntries(std::vector<Command>& entries, const std::function<void()>& showClassroom) {
    for (std::size_t index = 0; index < builtInLessons().size(); ++index) {
        const zk::lesson::Lesson& lesson = builtInLessons()[index];
        entries.push_back(
            {.icon = {},
             .text = tr("Lesson %1: %2").arg(index + 1).arg(textOf(lesson.title)),
             .detail = textOf(lesson.group),
             .run =
                 [this, index, showClassroom] {
                     showClassroom();
                     open(index);
                 },
             .keywords = fromUtf8(lesson.title.en + ' ' + lesson.group.en + ' ') + textOf(lesson.group),
             .isSecondary = true});
    }

    entries.push_back({.icon = {},
                       .text = tr("Exercise: Run your own ensemble"),
                       .detail = {},
                       .run = [this] { Q_EMIT ownEnsembleChosen(); },
                       .keywords = QStringLiteral("own ensemble zoo.cfg myid"),
                       .isSecondary = true});
}

void LessonMenu::openFile(const QString& file) {
    const QString path = QFileInfo(file).absoluteFilePath();
    if (!QFileInfo::exists(path)) {
        files_.remove(path);
        return Q_EMIT refused(
            tr("The lesson file %1 does not exist. It may have been moved or deleted.").arg(file));
    }
    files_.add(path);
    load(path, false);
}

void LessonMenu::createFile(const QString& file) {
    if (const auto written = writeFile(file, lessonTemplate().toUtf8()); written)
        openFile(file);
    else
        Q_EMIT refused(errorText(written));
}

void LessonMenu::load(const QString& path, bool wasSaved) {
    const zk::lesson::Read read = zk::lesson::readFile(path.toStdString());
    const QString name = QFileInfo(path).fileName();
    if (!read.faults.empty()) return showProblems(path, read, !wasSaved);

    const bool continues = wasSaved && isPlaying(path);
    file_ = path;
    fileTitle_ = read.lesson.title;
    if (continues)
        Q_EMIT reloaded(read.lesson, name);
    else
        Q_EMIT chosen(read.lesson, name);

    if (read.warnings.size() > 1) return showProblems(path, read, !wasSaved);
    delete problems_;
    if (!read.warnings.empty())
        Q_EMIT warned(tr("%1 can be played, but may contain mistakes. %2")
                          .arg(name, LessonProblemsDialog::problemText(read.warnings.front())));
}

// After a save, the author is still typing in the editor, which must keep the focus.
void LessonMenu::showProblems(const QString& path, const zk::lesson::Read& read, bool takesFocus) {
    if (!problems_ || problems_->isHidden()) problems_ = new LessonProblemsDialog(this);
    problems_->setProblems(path, read);
    problems_->setAttribute(Qt::WA_ShowWithoutActivating, !takesFocus);
    problems_->show();
}

void LessonMenu::askForNewFile() {
    auto* dialog = new QFileDialog(this, tr("Create a lesson file"), {}, tr("Lessons (*.yaml *.yml)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("yaml"));
    dialog->selectFile(QStringLiteral("lesson.yaml"));
    connect(dialog, &QFileDialog::fileSelected, this, &LessonMenu::createFile);
    dialog->open();
}

void LessonMenu::askForFile() {
    auto* dialog = new QFileDialog(this, tr("Open a lesson file"), {}, tr("Lessons (*.yaml *.yml)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &LessonMenu::openFile);
    dialog->open();
}

} // namespace viv
