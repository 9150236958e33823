// Derives the slide and the diagram's input from the playback position. slide_layout.cpp lays them out.
#include "ui/slides/models/slide.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/lessons/models/lesson_question.h"
#include "ui/replay/models/replay_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>

namespace viv {
namespace {

struct LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)

  public:
    static QString failed(const QString& problem) { return tr("This step failed. %1").arg(problem); }
    static QString titleWithoutLesson(const ClassroomEnsemble& ensemble) {
        if (ensemble.isSimulated()) return tr("Simulated ensemble");
        return ensemble.isLive() ? tr("Live ensemble") : tr("Replay");
    }
};

constexpr Duration kMinMessageScreenTime = std::chrono::milliseconds(250);

} // namespace

QString latestNoteOf(const Recording& recording, Instant moment) {
    const auto next = std::ranges::upper_bound(recording.notes(), moment, {}, &Recording::Note::at);
    return next == recording.notes().begin() ? QString() : fromUtf8(std::prev(next)->text);
}

QString noteForReplay(const Recording& recording, Instant moment, const Replay* shown) {
    const auto next = std::ranges::upper_bound(recording.notes(), moment, {}, &Recording::Note::at);
    if (next == recording.notes().begin()) return {};

    const Recording::Note& note = *std::prev(next);
    const auto hasNote = [&note](const Replay* replay) {
        return replay != nullptr && std::ranges::count(replay->steps, note.at, &ReplayStep::until) > 0;
    };
    return !hasNote(shown) && std::ranges::any_of(recording.replays(), hasNote) ? QString()
                                                                                : fromUtf8(note.text);
}

DiagramInput diagramInputOf(const ClassroomEnsemble& ensemble, const LessonPlayback* lesson) {
    const Playback& playback = ensemble.playback();
    DiagramInput input{.recording = ensemble.recording(),
                       .moment = playback.moment(),
                       .since = ensemble.recording().start(),
                       .shortest = playback.span(kMinMessageScreenTime)};

    if (lesson == nullptr || lesson->isSuspended()) {
        input.caption = latestNoteOf(ensemble.recording(), playback.moment());
        input.predicts = playback.pace() != Playback::Pace::Manual;
        if (playback.isFollowing()) input.now = LiveEnsemble::now();
        input.step = playback.replayStep();
        if (input.step == nullptr) return input;

        input.replay = playback.replay();
        input.since = input.replay->from();
        if (playback.isPlaying() && playback.stepProgress() < 1) input.stepProgress = playback.stepProgress();
        return input;
    }

    // The last frame of the previous step remains until the current step has run.
    const std::size_t index = lesson->step() - (lesson->isBusy() && lesson->step() > 0 ? 1 : 0);
    const zk::lesson::Step& step = lesson->lesson().steps[index];
    const bool hasRun = index < lesson->played().size();
    if (hasRun) input.since = std::min(lesson->played()[index].from, input.moment);

    input.view = step.view;
    input.clean = lesson->isOver() || lesson->isBusy();
    input.messages = step.messages;
    input.caption = plainTextOf(step.text);
    if (hasRun)
        input.clients = zk::lesson::clientsAt(lesson->lesson(), lesson->played(), index, input.moment);

    SlideStep& shown = input.lesson.emplace(SlideStep{plainTextOf(step.title), input.caption});
    if (lesson->showsQuestion()) shown.question = questionOf(*lesson);
    if (lesson->isOver() && lesson->problem())
        shown.problem = LessonText::failed(fromCore(lesson->problem()));
    return input;
}

Slide slideOf(const ClassroomEnsemble& ensemble, const LessonPlayback* lesson) {
    Slide slide{.status = statusOf(diagramInputOf(ensemble, lesson))};
    if (lesson != nullptr && !lesson->isSuspended()) {
        slide.title = plainTextOf(lesson->lesson().title);
        return slide;
    }

    const Playback& playback = ensemble.playback();
    const Recording& recording = ensemble.recording();
    slide.title = playback.replayStep() != nullptr ? ReplayText::titleOf(*playback.replay())
                                                   : LessonText::titleWithoutLesson(ensemble);
    if (recording.notes().empty()) return slide;

    slide.note = playback.replayStep() != nullptr || playback.isFollowing()
                     ? noteForReplay(recording, playback.moment(), playback.replay())
                     : latestNoteOf(recording, playback.moment());
    return slide;
}

} // namespace viv
