#include "ui/classroom/views/lesson_menu.h"

#include "lesson/reader.h"
#include "ui/bridge/text.h"
#include "ui/classroom/models/built_in_lessons.h"
#include "ui/classroom/views/lesson_gallery.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <vector>

namespace viv {

namespace {

constexpr std::size_t kFaultsShown = 3;

// Lists the first faults with their lines. `more` is appended if there are others.
QString lessonFaultsText(const std::vector<zk::lesson::Fault>& faults, const QString& more) {
    QStringList sentences;
    for (std::size_t each = 0; each < std::min(faults.size(), kFaultsShown); ++each) {
        const QString what = fromCore(faults[each].what);
        const auto line = faults[each].line;
        sentences += line > 0 ? viv::LessonMenu::tr("Line %1: %2").arg(line).arg(what) : what;
    }
    if (faults.size() > kFaultsShown) sentences += more;
    return oneAfterTheOther(sentences);
}

} // namespace

LessonMenu::LessonMenu(QWidget* parent) : QPushButton(parent) {
    setText(tr("&Lessons…"));
    setToolTip(tr("Choose a lesson, or experiment without one"));
    setFocusPolicy(Qt::TabFocus);
    connect(this, &QPushButton::clicked, this, &LessonMenu::showGallery);
}

void LessonMenu::showGallery() {
    auto* gallery =
        new LessonGallery(builtInLessons(), isLatestPlaying_ ? std::optional(latest_) : std::nullopt, *this);
    connect(gallery, &LessonGallery::lessonChosen, this, &LessonMenu::open);
    connect(gallery, &LessonGallery::freePlayChosen, this, &LessonMenu::freePlayChosen);
    connect(gallery, &LessonGallery::fileRequested, this, &LessonMenu::askForFile);
    connect(gallery, &LessonGallery::exportRequested, this, &LessonMenu::courseExportRequested);
    gallery->open();
}

// The position changes in setCurrent(), because the user may still cancel the choice to keep unsaved notes.
void LessonMenu::open(std::size_t number) {
    const std::size_t index = number % builtInLessons().size();
    Q_EMIT chosen(builtInLessons()[index], builtInLessonPlace(index));
}

void LessonMenu::setCurrent(const zk::lesson::Lesson* lesson) {
    const auto index = lesson != nullptr ? builtInLessonIndex(*lesson) : std::nullopt;
    isLatestPlaying_ = index.has_value();
    latest_ = index.value_or(latest_);
}

void LessonMenu::openFile(const QString& file) {
    const zk::lesson::Read made = zk::lesson::readFile(file.toStdString());
    const QString name = QFileInfo(file).fileName();
    if (!made.faults.empty()) {
        const int hidden = int(made.faults.size()) - int(kFaultsShown);
        const QString more = tr("%Ln more errors are not shown.", nullptr, hidden);
        return Q_EMIT refused(
            tr("%1 is not a valid lesson file. %2").arg(name, lessonFaultsText(made.faults, more)));
    }
    Q_EMIT chosen(made.lesson, name);
    if (made.warnings.empty()) return;
    const int hidden = int(made.warnings.size()) - int(kFaultsShown);
    const QString more = tr("%Ln more warnings are not shown.", nullptr, hidden);
    Q_EMIT warned(tr("%1 can be played, but may contain mistakes. %2")
                      .arg(name, lessonFaultsText(made.warnings, more)));
}

void LessonMenu::askForFile() {
    auto* dialog = new QFileDialog(this, tr("Open a lesson file"), {}, tr("Lessons (*.yaml *.yml)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &LessonMenu::openFile);
    dialog->open();
}

} // namespace viv
