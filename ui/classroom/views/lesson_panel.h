// LessonPanel is the sidebar for a lesson. It shows the list of steps, the text of the current step, the
// clients' output, the question and the Continue button.
#pragma once

#include "ui/classroom/models/lesson_playback.h"

#include <QFrame>
#include <QPointer>

class QAction;
class QActionGroup;
class QLabel;
class QListWidget;
class QPushButton;
class QScrollArea;

namespace viv {

class LessonQuestion;

class LessonPanel : public QFrame {
    Q_OBJECT

  public:
    // The shortcuts for continuing, answering and counting hands are active in the window of `page`, even
    // while the panel is hidden.
    explicit LessonPanel(QWidget& page);
    // Shows a lesson, with a label such as "Lesson 2 of 18". `play` may be null.
    void follow(LessonPlayback* play, const QString& place);
    // Moves to the lesson's next stop. At its end, or if it is suspended, emits one of the signals instead.
    void goForward();
    // Returns the checkable action that turns hand counting on or off. It keeps its state across lessons.
    QAction& countHands() { return *countHands_; }
    // Moves the keyboard focus to the first count of hands if it can be typed, or else to the main button.
    void takeFocus();

  Q_SIGNALS:
    // The user has left the lesson and wants to return to the current step.
    void returnRequested();
    void nextRequested(); // The user wants the next lesson.

  protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeSteps();
    void makeTextArea();
    void addShortcuts(QWidget& page);
    void refresh();
    void refreshAnswerKeys();
    void listSteps();
    void markSteps();
    void fitSteps();
    QString clientOutputText() const;

    QPointer<LessonPlayback> play_;
    QString lessonLabel_;
    QLabel *place_, *title_, *text_, *clients_, *notice_;
    QListWidget* steps_;
    QScrollArea* textArea_; // Contains the step's text and the question.
    LessonQuestion* question_;
    QPushButton *counts_, *continueButton_;
    QAction *continue_, *countHands_;
    QActionGroup* answers_; // These actions are enabled while a question is open.
    bool waits_ = false;    // A question is open.
};

} // namespace viv
