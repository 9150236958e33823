// Reads a lesson from its file: YAML, in the form that resources/help/lessons.md describes. Everything that
// is wrong is found at once, each with its line.
#pragma once

#include "lesson/lesson.h"
#include "lesson/yaml_tree.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lesson {

struct Read {
    Lesson lesson; // whole where there are no faults
    std::vector<Fault> faults;
};

inline constexpr std::size_t kMostBytes = 256 * 1024;

// Reads a lesson from its text, in any encoding that decodeText() accepts.
Read read(std::string_view text);
// The same of a file on the disk.
Read readFile(const std::string& file);

} // namespace zk::lesson
