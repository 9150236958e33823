// The built-in lessons in parsed form, for the gallery and the classroom.
#pragma once

#include "lesson/lesson.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <optional>
#include <vector>

namespace viv {

// Returns the lessons in teaching order. The first call parses them.
const std::vector<zk::lesson::Lesson>& builtInLessons();
// Returns the index of the built-in lesson with the same title and description, if there is one.
std::optional<std::size_t> builtInLessonIndex(const zk::lesson::Lesson& lesson);
// Returns the index of the first lesson whose name is not in `finished`, or 0 if all are.
std::size_t firstUnfinishedLesson(const QStringList& finished);
// Returns true if this is the last built-in lesson of the first group, which is the course.
bool endsCourse(const zk::lesson::Lesson& lesson);
// Returns the group of the built-in lessons that consist of an exercise.
const zk::lesson::Text& builtInExerciseGroup();
// Returns a label such as "Lesson 2 of 5" for a zero-based index. Only the first group is a course, so only
// its lessons have a total.
QString builtInLessonLabel(std::size_t index);

} // namespace viv
