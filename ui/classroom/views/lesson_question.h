// LessonQuestion: the card on which a lesson asks. One answers with a click or its key; a teacher counts
// hands for each answer first. Then it says what is right, and why.
#pragma once

#include "ui/classroom/models/lesson_play.h"

#include <QFrame>
#include <QPointer>

#include <vector>

class QGridLayout;
class QLabel;
class QPushButton;
class QSpinBox;
class QToolButton;

namespace viv {

class LessonQuestion : public QFrame {
    Q_OBJECT

  public:
    explicit LessonQuestion(QWidget* parent);
    // What the lesson asks now; null or nothing: the card hides.
    void follow(LessonPlay* play);
    // Hands are counted: numbers are typed, and are no answers.
    bool countsHands() const;
    void beginToCount();

  Q_SIGNALS:
    void countingChanged();
    void counted(); // for the last answer

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    void ask();
    void add(std::size_t choice);
    void arrange();
    void fitLetters();
    void refresh();
    QString told() const;
    QString handsTold() const;

    QPointer<LessonPlay> play_;
    std::size_t step_ = SIZE_MAX; // whose question stands here
    QLabel *question_, *hands_, *why_;
    QToolButton* counts_;
    QGridLayout* grid_;
    struct Answer {
        QPushButton* button;
        QSpinBox* hands;
    };
    std::vector<Answer> answers_;
};

} // namespace viv
