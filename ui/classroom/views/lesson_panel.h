// LessonPanel: the lesson beside the stage: its steps, what is said of the one that is shown, what its
// clients were told, its question, and the way on.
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
    // `page`: where the keys of answers hold.
    explicit LessonPanel(QWidget& page);
    // `place`: which lesson it is, such as "Lesson 2 of 18". Null: there is none, and the panel hides.
    void follow(LessonPlay* play, const QString& place);

  Q_SIGNALS:
    // Somebody has gone their own way, and wants to be back at the step that was shown.
    void returnAsked();
    void nextAsked(); // lesson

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
    QScrollArea* words_; // what is said, with the question
    QPushButton* on_;
    QActionGroup* answers_; // their keys hold while a question waits
    bool waits_ = false;    // for an answer
};

} // namespace viv
