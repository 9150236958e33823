// The file in which a student submits an attempt: JSON with a version, the exercise's title and the actions.
// It is untrusted, and holds no result unless the attempt ran on real servers, whose timing nobody can
// replay. The functions may be called on any thread.
#pragma once

#include "base/result.h"
#include "lesson/lesson.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace zk::lesson {

inline constexpr int kAttemptVersion = 1;
inline constexpr std::size_t kMostAttemptBytes = 256 * 1024;

struct SavedAttempt {
    std::vector<std::string> lines;           // See linesOf() and mark().
    std::optional<std::size_t> reportedGoals; // The number of goals met, only for an attempt on real servers.
};

// Returns the contents of the file for an attempt at this lesson's exercise.
std::string attemptText(const Lesson& lesson, const SavedAttempt& attempt);
// Reads such a file, and ignores unknown keys. Fails if the file is unreadable, too large, damaged, of a
// later version, or for another exercise than that of `lesson`.
Result<SavedAttempt> readAttempt(const std::string& file, const Lesson& lesson);

// Returns the contents of the file for an attempt at OwnEnsemble that has met this many goals.
std::string reportText(std::size_t goalsMet);
// Returns the number of goals that such a file claims. Fails like readAttempt().
Result<std::size_t> readReport(const std::string& file);

} // namespace zk::lesson
