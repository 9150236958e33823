// LessonQuestion is the card that shows a lesson's question. The user answers with a click or a digit key,
// and a teacher can first enter how many students raised their hands for each answer. The card then shows the
// correct answer and explains it.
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
    // Shows the lesson's current question. The card is hidden if `play` is null or there is no question.
    void follow(LessonPlay* play);
    // Returns true if the fields for raised hands are shown. Digit keys then type into them and do not
    // choose an answer.
    bool countsHands() const;
    void beginToCount();

  Q_SIGNALS:
    void countingChanged();
    void counted(); // The user pressed Enter in the last field for raised hands.

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    void ask();
    void add(std::size_t choice);
    void arrange();
    void applyFont();
    void refresh();
    QString told() const;
    QString handsTold() const;

    QPointer<LessonPlay> play_;
    std::size_t step_ = SIZE_MAX; // The step whose question is shown.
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
