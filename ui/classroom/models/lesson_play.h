// LessonPlay: a lesson on the stage: which step is shown, whether it is over at the moment that is shown,
// what its clients were told by then, and what the class has answered.
//
// A step is played beside the GUI thread as soon as it begins, in the ensemble's own time, and then shown as
// slowly as it asks for. So one can go back to any step that has been, without a server knowing of it.
// Whoever acts on the stage leaves the lesson: what follows is their own. GUI thread.
#pragma once

#include "lesson/player.h"
#include "ui/classroom/models/staged_ensemble.h"

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace viv {

class LessonPlay : public QObject {
    Q_OBJECT

  public:
    // On the stage is `on`, with the lesson's servers, none of which runs, to be led. The first step that is
    // shown is `from`. `staged` outlives this.
    LessonPlay(zk::lesson::Lesson lesson, StagedEnsemble& staged, zk::ensemble::Stage::Opened on,
               std::size_t from = 0);
    ~LessonPlay() override;

    const zk::lesson::Lesson& lesson() const { return lesson_; }
    std::size_t step() const { return step_; }
    const zk::lesson::Step& shown() const { return lesson_.steps[step_]; }
    // Has the step been shown once to its end?
    bool isDone(std::size_t step) const { return step < done_; }
    // A question stands before it that waits for its answer, which the step's title would tell.
    bool isSecret(std::size_t step) const;
    // Does what the step waits for hold at the moment that is shown?
    bool isOver() const;
    bool isLast() const { return step_ + 1 == lesson_.steps.size(); }
    // Somebody has acted on the stage.
    bool isLeft() const { return !staged_.isLed(); }
    // What did not come true in this step; empty: all did.
    zk::Sentence problem() const;
    // By and to clients in this step, up to the moment that is shown.
    std::vector<zk::lesson::Said> said() const;
    // At the moment that is shown; none once the lesson is left.
    zk::lesson::Znodes znodes() const;

    // To the end of the step, then to the next one. A question is answered first.
    void goOn();
    // To the beginning of the step before.
    void goBack() { show(step_ > 0 ? step_ - 1 : 0); }
    // From the beginning of a step that has been played.
    void show(std::size_t step);

    // --- Its question ---
    struct Answered {
        bool revealed = false;
        std::optional<std::size_t> chosen; // by a click or a key; none: it was only revealed
        std::map<std::size_t, int> hands;  // that were counted for each answer
    };
    // The question waits: it stands at the end of its step.
    bool asks() const { return shown().question && isOver(); }
    const Answered& answered() const { return answered_[step_]; }
    // The class has yet to say what comes: nobody else tells it.
    bool keepsQuiet() const { return shown().question && !answered().revealed && !isLeft(); }
    void answer(std::size_t choice);
    void reveal();
    void countHands(std::size_t choice, int hands);

  Q_SIGNALS:
    // Another step, its end, an answer, something that a client was told, or other znodes.
    void changed();

  private:
    // Returns how many of the znode changes have happened at the moment that is shown.
    std::size_t znodeChangesShown() const;
    void enter(std::size_t step);
    void take(zk::lesson::Played played);
    void play();
    void follow();

    const zk::lesson::Lesson lesson_;
    StagedEnsemble& staged_;
    const std::shared_ptr<zk::lesson::Player> player_;
    std::vector<zk::lesson::Played> played_; // of each step that has begun
    std::vector<Answered> answered_;
    const std::size_t from_;
    std::size_t step_ = 0, done_ = 0;
    bool underWay_ = false; // the last step is being played
    struct Shown {          // when changed() was told last
        std::size_t step = 0, said = 0;
        bool over = false;
        std::size_t znodeChanges = 0;
        bool operator==(const Shown&) const = default;
    } shownLast_;
};

} // namespace viv
