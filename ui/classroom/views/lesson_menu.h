// LessonMenu is the toolbar button that opens the lesson gallery. It reports the user's choice: a built-in
// lesson, a lesson file, or a simulation without a lesson.
#pragma once

#include "lesson/lesson.h"

#include <QPushButton>

#include <cstddef>
#include <cstdint>

namespace viv {

class LessonMenu : public QPushButton {
    Q_OBJECT

  public:
    explicit LessonMenu(QWidget* parent);
    // Opens a built-in lesson by its zero-based index. The index wraps around after the last lesson.
    void open(std::size_t number);
    void openNext() { open(latest_ + 1); }
    // Sets the lesson that is being played, or null for none. The gallery marks it, and if it is built in,
    // openNext() continues from it.
    void setCurrent(const zk::lesson::Lesson* lesson);
    // Continues from another menu's position in the list of lessons.
    void takeOver(const LessonMenu& former) { latest_ = former.latest_; }
    // Opens a lesson file. Emits refused() if the file is invalid.
    void openFile(const QString& file);

  Q_SIGNALS:
    // `place` is a label such as "Lesson 2 of 18", or the file name.
    void chosen(const zk::lesson::Lesson& lesson, const QString& place);
    void freePlayChosen();
    void refused(const QString& why);
    // Follows chosen() if the lesson file is valid but has likely mistakes.
    void warned(const QString& warnings);
    void courseExportRequested();

  private:
    void showGallery();
    void askForFile();

    // The built-in lesson opened last. SIZE_MAX makes openNext() open the first.
    std::size_t latest_ = SIZE_MAX;
    bool isLatestPlaying_ = false;
};

} // namespace viv
