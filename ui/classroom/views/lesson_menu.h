// LessonMenu: the button that leads to lessons: those that come with the program, one of one's own, and free
// play without any.
#pragma once

#include "lesson/lesson.h"

#include <QToolButton>

#include <cstddef>

namespace viv {

class LessonMenu : public QToolButton {
    Q_OBJECT

  public:
    explicit LessonMenu(QWidget* parent);
    // One that comes with the program, from 0; the first one again behind the last.
    void open(std::size_t number);
    void openNext() { open(latest_ + 1); }
    // Goes on where another one has come to.
    void takeOver(const LessonMenu& former) { latest_ = former.latest_; }
    // Says what is wrong with it where it is no lesson.
    void openFile(const QString& file);

  Q_SIGNALS:
    // `place`: "Lesson 2 of 18", or the name of its file.
    void chosen(const zk::lesson::Lesson& lesson, const QString& place);
    void freePlayChosen();
    void refused(const QString& why);

  private:
    void fill();
    void askForFile();

    std::size_t latest_ = SIZE_MAX; // that was opened; none: the next one is the first
};

} // namespace viv
