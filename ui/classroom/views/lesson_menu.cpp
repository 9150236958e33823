#include "ui/classroom/views/lesson_menu.h"

#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "ui/bridge/text.h"
#include "ui/classroom/views/lesson_text.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QMenu>
#include <QStringList>

#include <algorithm>

namespace viv {

namespace {
constexpr std::size_t kFaultsShown = 3;
}

LessonMenu::LessonMenu(QWidget* parent) : QToolButton(parent) {
    setText(tr("Lessons"));
    setToolTip(tr("Choose a lesson, or experiment without one"));
    setFocusPolicy(Qt::TabFocus);
    setPopupMode(QToolButton::InstantPopup);
    setMenu(new QMenu(this));
    menu()->setObjectName(QStringLiteral("lesson")); // Marks the menu's text as lesson content.
    connect(menu(), &QMenu::aboutToShow, this, &LessonMenu::fill);
}

// Fills the menu when it is first opened, to avoid parsing all lessons at startup.
void LessonMenu::fill() {
    if (!menu()->isEmpty()) return;
    menu()->addAction(tr("&Free experiment (no lesson)"), this, &LessonMenu::freePlayChosen);
    menu()->addSeparator();
    const auto all = zk::lesson::shipped();
    for (std::size_t each = 0; each < all.size(); ++each)
        menu()->addAction(tr("%1. %2").arg(each + 1).arg(
                              withoutKeys(textOf(zk::lesson::read(all[each].text).lesson.title))),
                          this, [this, each] { open(each); });
    menu()->addSeparator();
    menu()->addAction(tr("&Open a lesson file…"), this, &LessonMenu::askForFile);
}

void LessonMenu::open(std::size_t number) {
    const auto all = zk::lesson::shipped();
    latest_ = number % all.size();
    Q_EMIT chosen(zk::lesson::read(all[latest_].text).lesson,
                  tr("Lesson %1 of %2").arg(latest_ + 1).arg(all.size()));
}

void LessonMenu::openFile(const QString& file) {
    const zk::lesson::Read made = zk::lesson::readFile(file.toStdString());
    const QString name = QFileInfo(file).fileName();
    if (made.faults.empty()) return Q_EMIT chosen(made.lesson, name);
    QStringList faults;
    for (std::size_t each = 0; each < std::min(made.faults.size(), kFaultsShown); ++each) {
        const auto& fault = made.faults[each];
        const QString what = fromCore(fault.what);
        faults += fault.line > 0 ? tr("Line %1: %2").arg(fault.line).arg(what) : what;
    }
    if (made.faults.size() > kFaultsShown)
        faults += tr("%Ln more errors are not shown.", nullptr, int(made.faults.size() - kFaultsShown));
    Q_EMIT refused(tr("%1 is not a valid lesson file. %2").arg(name, oneAfterTheOther(faults)));
}

void LessonMenu::askForFile() {
    auto* dialog = new QFileDialog(this, tr("Open a lesson file"), {}, tr("Lessons (*.yaml *.yml)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &LessonMenu::openFile);
    dialog->open();
}

} // namespace viv
