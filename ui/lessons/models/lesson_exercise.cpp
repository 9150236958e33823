#include "ui/lessons/models/lesson_exercise.h"

#include "lesson/exercise.h"
#include "ui/bridge/text.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/diagram/models/response_text.h"

#include <QCoreApplication>

namespace viv {

namespace {

class ExerciseText {
    Q_DECLARE_TR_FUNCTIONS(ExerciseText)

  public:
    static QString statusOf(const LessonPlayback& lesson) {
        const std::size_t actions = zk::lesson::countActions(zk::lesson::linesOf(lesson.lesson()));
        const auto fewest = lesson.lesson().exercise.value().fewest;
        if (!lesson.isSolved()) return tr("%Ln actions", nullptr, int(actions));
        if (!fewest || actions < *fewest) return tr("Solved in %Ln actions", nullptr, int(actions));
        if (actions == *fewest)
            return tr("Solved in %Ln actions, the fewest possible", nullptr, int(actions));
        return tr("Solved in %Ln actions, but %1 would be enough", nullptr, int(actions)).arg(*fewest);
    }

    static QString noteOf(const LessonPlayback& lesson) {
        constexpr qsizetype kLongestResponse = 80;
        const zk::lesson::Exercise& exercise = lesson.lesson().exercise.value();
        if (lesson.isSolved()) return tr("Solved. %1").arg(plainTextOf(exercise.success)).trimmed();
        if (const auto hint = lesson.hint()) return plainTextOf(exercise.hints[*hint]);
        if (!lesson.isOver()) return {};
        if (lesson.problem()) return fromCore(lesson.problem());
        if (lesson.step() < exercise.start.size()) return plainTextOf(lesson.shown().text);

        const auto output = lesson.clientOutput();
        if (output.empty() || output.back().typed || output.back().client.empty()) return {};
        return tr("Client %1 received: %2")
            .arg(fromUtf8(output.back().client),
                 translatedShellLine(fromUtf8(output.back().text).section(u'\n', 0, 0))
                     .left(kLongestResponse));
    }
};

} // namespace

SlideExercise exerciseOf(const LessonPlayback& lesson) {
    const zk::lesson::Exercise& exercise = lesson.lesson().exercise.value();
    SlideExercise shown;
    for (const zk::lesson::Goal& goal : exercise.goals)
        shown.goals += plainTextOf(goal.text);
    shown.met = qsizetype(lesson.goalsMet());
    shown.status = ExerciseText::statusOf(lesson);
    shown.note = ExerciseText::noteOf(lesson);
    shown.isNoteAnError = lesson.isOver() && lesson.problem() && !lesson.hint() && !lesson.isSolved();
    shown.offersHint = !exercise.hints.empty() && !lesson.isSolved();
    return shown;
}

} // namespace viv
