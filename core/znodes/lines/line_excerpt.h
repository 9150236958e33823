// Chooses the parts of a very long line that a view of differences omits. The work depends little on the
// number of changes, so a view can do it while it draws. The function may be called on any thread.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace zk::lines {

// The bytes [aFrom, aTo) of a line and [bFrom, bTo) of its other version. No offset divides a character.
struct Gap {
    std::size_t aFrom = 0, aTo = 0, bFrom = 0, bTo = 0;
    bool hasChanges = false; // True if the two ranges differ. One of them may then be empty.
};

// Returns the gaps, in order, that reduce two versions of a UTF-8 line to a few kilobytes each. What remains
// is their beginning, their end, and their first changes with some context.
std::vector<Gap> gapsOfExcerpt(std::string_view a, std::string_view b);

} // namespace zk::lines
