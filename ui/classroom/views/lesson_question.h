// LessonQuestion is the card that shows a lesson's question. The user answers with a click or a key, and a
// teacher can first enter how many students raised their hands for each answer. The card then shows the
// correct answer and explains it.
#pragma once

#include "ui/classroom/models/lesson_playback.h"
#include "ui/classroom/models/slide.h"

#include <QFrame>
#include <QPointer>

#include <vector>

class QGridLayout;
class QLabel;
class QSpinBox;

namespace viv {

class AnswerButton;

class LessonQuestion : public QFrame {
    Q_OBJECT

  public:
    // The answers follow `parent` in the tab order, so it must accept the focus.
    explicit LessonQuestion(QWidget& parent);
    // Shows the lesson's current question. The card is hidden if `play` is null or shows no question.
    void follow(LessonPlayback* play);
    // Moves the focus to the first count of hands. Returns false if no count can be typed now.
    bool beginToCount();

  Q_SIGNALS:
    void counted(); // The user pressed Enter in the last field for raised hands.

  protected:
    void keyPressEvent(QKeyEvent* event) override;

  private:
    void ask(const Slide::Question& question);
    void refresh(const Slide::Question& question);

    QWidget& tabsAfter_;
    QPointer<LessonPlayback> play_;
    std::size_t step_ = SIZE_MAX; // The step whose question is shown.
    QLabel *question_, *why_;
    QGridLayout* grid_;
    struct Answer {
        AnswerButton* button;
        QSpinBox* hands;
    };
    std::vector<Answer> answers_;
};

} // namespace viv
