#include "ui/lessons/models/built_in_lessons.h"

#include "lesson/reader.h"
#include "lesson/shipped.h"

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

QString builtInLessonLabel(std::size_t index) {
    return QCoreApplication::translate("viv::LessonMenu", "Lesson %1 of %2")
        .arg(index + 1)
        .arg(zk::lesson::shipped().size());
}

} // namespace viv
