// The built-in lessons. The build embeds the files of resources/lessons in the program.
#pragma once

#include <span>
#include <string_view>

namespace zk::lesson {

struct Shipped {
    std::string_view name; // The file name without its number, such as "five-one-after-another".
    std::string_view text; // The YAML text, for read().
};

// Returns the lessons in teaching order.
std::span<const Shipped> shipped();

} // namespace zk::lesson
