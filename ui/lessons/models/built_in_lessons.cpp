#include "ui/lessons/models/built_in_lessons.h"

#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {

const std::vector<zk::lesson::Lesson>& builtInLessons() {
    static const std::vector<zk::lesson::Lesson> kAll = [] {
        std::vector<zk::lesson::Lesson> all;
        for (const zk::lesson::Shipped& each : zk::lesson::shipped())
            all.push_back(zk::lesson::read(each.text).lesson);
        return all;
    }();
    return kAll;
}

std::optional<std::size_t> builtInLessonIndex(const zk::lesson::Lesson& lesson) {
    const auto& all = builtInLessons();
    const auto found = std::ranges::find_if(all, [&lesson](const zk::lesson::Lesson& each) {
        return each.title == lesson.title && each.about == lesson.about;
    });
    if (found == all.end()) return {};
    return std::size_t(found - all.begin());
}

std::size_t firstUnfinishedLesson(const QStringList& finished) {
    for (std::size_t index = 0; index < builtInLessons().size(); ++index)
        if (!finished.contains(fromUtf8(zk::lesson::shipped()[index].name))) return index;
    return 0;
}

bool endsCourse(const zk::lesson::Lesson& lesson) {
    const std::vector<zk::lesson::Lesson>& all = builtInLessons();
    const auto course = std::ranges::count(all, all.front().group, &zk::lesson::Lesson::group);
    return builtInLessonIndex(lesson) == std::size_t(course - 1);
}

const zk::lesson::Text& builtInExerciseGroup() {
    return std::ranges::find_if(builtInLessons(), &zk::lesson::Lesson::isAttempt)->group;
}

QString builtInLessonLabel(std::size_t index) {
    const std::vector<zk::lesson::Lesson>& all = builtInLessons();
    const auto course = std::ranges::count(all, all.front().group, &zk::lesson::Lesson::group);
    const auto number = std::ptrdiff_t(index) + 1;
    if (number > course) return QCoreApplication::translate("viv::LessonMenu", "Lesson %1").arg(number);
    return QCoreApplication::translate("viv::LessonMenu", "Lesson %1 of %2").arg(number).arg(course);
}

} // namespace viv
