// Chooses what the classroom shows in the steps of a lesson that have no `show` key.
#pragma once

#include "lesson/lesson.h"

#include <optional>
#include <span>

namespace zk::lesson {

// Sets the view of every step. `requested` has one element for each step, which is its `show` key, if any. A
// step that gives no reason for another view keeps the view of the previous step.
void chooseViews(Lesson& lesson, std::span<const std::optional<View>> requested);

} // namespace zk::lesson
