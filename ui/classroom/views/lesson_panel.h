// LessonPanel is the sidebar for a lesson. It shows the list of steps, the text of the current step, the
// clients' output, the question and the Continue button.
#pragma once

#include "ui/classroom/models/lesson_play.h"

#include <QFrame>
#include <QPointer>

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
    // The shortcuts for answers are active anywhere in `page`.
    explicit LessonPanel(QWidget& page);
    // Shows a lesson, with a label such as "Lesson 2 of 18". If `play` is null, the panel is hidden.
    void follow(LessonPlay* play, const QString& place);

  Q_SIGNALS:
    // The user has left the lesson and wants to return to the current step.
    void returnRequested();
    void nextRequested(); // The user wants the next lesson.

  protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void refresh();
    void listSteps();
    void markSteps();
    void fitSteps();
    QString saidByClients() const;
    void goOn();

    QPointer<LessonPlay> play_;
    QLabel *place_, *title_, *text_, *clients_, *notice_;
    QListWidget* steps_;
    LessonQuestion* question_;
    QScrollArea* words_; // Contains the step's text and the question.
    QPushButton* on_;
    QActionGroup* answers_; // Enabled while a question is open.
    bool waits_ = false;    // True while a question is open.
};

} // namespace viv
