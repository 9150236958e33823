// Derives the slide and the diagram's input from the playback position. slide_layout.cpp lays them out.
#include "ui/classroom/models/slide.h"

#include "ui/bridge/text.h"
#include "ui/classroom/models/lesson_playback.h"
#include "ui/classroom/models/replay_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>

namespace viv {
namespace {

struct LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)

  public:
    static bool isChinese() {
        //: Which of a lesson's texts are shown: those in English (en) or in Chinese (zh).
        return tr("en") == QLatin1String("zh");
    }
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

QString plainTextOf(const zk::lesson::Text& text) {
    const QString whole = fromUtf8(text.in(LessonText::isChinese())).trimmed();
    return whole.split(QLatin1Char('\n'), Qt::SkipEmptyParts).join(QLatin1Char('\n'));
}

QStringList answerKeys(const QStringList& answers) {
    QStringList numbers, letters;
    bool areDigits = true, conflicts = false;
    for (const QString& answer : answers) {
        numbers += QString::number(numbers.size() + 1);
        letters += QString(QLatin1Char(char('A' + letters.size())));
        const bool isDigit = answer.size() == 1 && answer[0] >= u'0' && answer[0] <= u'9';
        areDigits = areDigits && isDigit && answers.count(answer) == 1;
        conflicts = conflicts || (isDigit && answer != numbers.back());
    }

    if (areDigits) return answers;
    return conflicts ? letters : numbers;
}

SlideQuestion questionOf(const LessonPlayback& lesson) {
    const zk::lesson::Question& asked = *lesson.shown().question;
    const LessonPlayback::Answered& answered = lesson.answered();

    SlideQuestion question;
    question.ask = plainTextOf(asked.ask);
    question.why = plainTextOf(asked.why);
    for (const zk::lesson::Text& answer : asked.answers)
        question.answers += plainTextOf(answer);
    question.keys = answerKeys(question.answers);

    question.right = asked.right;
    question.revealed = answered.revealed;
    question.chosen = answered.chosen;

    const bool anyHands =
        std::ranges::any_of(answered.hands, [](const auto& each) { return each.second > 0; });
    if (lesson.countsHands() && (anyHands || !answered.revealed))
        for (std::size_t each = 0; each < asked.answers.size(); ++each)
            question.hands.push_back(answered.hands.contains(each) ? answered.hands.at(each) : 0);
    if (lesson.isCounting()) question.counting = lesson.countedAnswer();
    return question;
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
