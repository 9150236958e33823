// Reads a lesson from YAML, in the format that resources/help/lessons.md describes. All errors are reported
// in one pass, each with its line number.
#pragma once

#include "lesson/lesson.h"
#include "yaml/yaml_tree.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lesson {

using yaml::Fault;

struct Read {
    Lesson lesson; // The lesson is complete only if there are no faults.
    std::vector<Fault> faults;
    // Warnings report probable mistakes, in line order. They do not prevent the lesson from being played.
    std::vector<Fault> warnings{};
};

inline constexpr std::size_t kMostBytes = 256 * 1024;

// Reads a lesson from its text, in any encoding that decodeText() accepts.
Read read(std::string_view text);
Read readFile(const std::string& file);

} // namespace zk::lesson
