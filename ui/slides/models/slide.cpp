// Derives the slide and the diagram's input from the playback position. slide_layout.cpp lays them out.
#include "ui/slides/models/slide.h"

#include "ui/bridge/text.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/lessons/models/lesson_exercise.h"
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

OverviewInput::Step overviewStepOf(const LessonPlayback& lesson, std::size_t index) {
    const std::vector<zk::lesson::Step>& steps = lesson.lesson().steps;
    std::size_t cause = index;
    while (cause > 0 && steps[cause].actions.empty())
        --cause;

    const Instant until = lesson.played()[index].until;
    OverviewInput::Step step{until, lesson.played()[cause].from};
    step.clientsAtEnd = zk::lesson::clientsAt(lesson.lesson(), lesson.played(), index, until);
    for (const zk::lesson::Action& action : steps[index].actions)
        if (const auto* const request = std::get_if<zk::lesson::Action::ByClient>(&action.what))
            step.requests.push_back(*request);
    return step;
}

// An experiment keeps the lesson's view and its clients. A replay needs the servers.
void addExperiment(DiagramInput& input, const LessonPlayback& lesson) {
    const Instant moment = std::min(input.moment, lesson.suspendedAt());
    const auto& played = lesson.played();
    if (played.empty()) return;
    std::size_t index = std::min(lesson.step(), played.size() - 1);
    while (index > 0 && played[index].from > moment)
        --index;

    input.clients = zk::lesson::clientsAt(lesson.lesson(), played, index, moment);
    if (input.moment > moment)
        input.clients = zk::lesson::withSessionsOf(input.clients, input.recording.sceneAt(input.moment));

    input.overview.drawing = lesson.lesson().steps[index].drawing;
    input.view = lesson.shown().view == View::Timeline ? View::Votes : lesson.shown().view;
    const bool fits = lesson.lesson().seats.all().size() <= zk::lesson::kMaxOverviewServers;
    if (input.step != nullptr && input.view == View::Clients)
        input.view = fits ? View::Overview : View::Votes;
}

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
        input.replay = input.step != nullptr ? playback.replay() : nullptr;
        if (lesson != nullptr) addExperiment(input, *lesson);
        if (input.step == nullptr) return input;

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
    input.caption = plainTextOf(step.isSentence() ? step.title : step.text);
    if (hasRun)
        input.clients = zk::lesson::clientsAt(lesson->lesson(), lesson->played(), index, input.moment);

    input.overview.drawing = step.drawing;
    if (hasRun && !lesson->played()[index].isSetUp) input.overview.step = overviewStepOf(*lesson, index);

    // A step's text describes its result, so only its title is shown until the step is over.
    SlideStep& shown = input.lesson.emplace(SlideStep{plainTextOf(step.title)});
    if (input.clean) shown.text = plainTextOf(step.text);
    shown.isSentence = step.isSentence();
    if (lesson->isAttempt()) shown.exercise = exerciseOf(*lesson);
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
