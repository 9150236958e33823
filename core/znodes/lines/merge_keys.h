// Identifies the setting of each line in the three versions of a merge. Unlike lineKeysOf(), it never pairs
// entries because they are similar: an entry without a unique identifier is known only by its whole content,
// so an edit replaces all of it. The function may be called on any thread.
#pragma once

#include "lines/line_keys.h"

#include <array>

namespace zk::lines {

// One element for each version of a merge, in the order base, mine, theirs.
template <class T>
using PerVersion = std::array<T, 3>;

// Both members have one element for each line of a version.
struct MergeKeys {
    std::vector<LineKey> keys;
    // Changes to lines with the same subject may concern the same setting, wherever these lines are. The
    // subject is 0 for a comment or a bracket.
    std::vector<std::size_t> subjects;
};

PerVersion<MergeKeys> mergeKeysOf(const PerVersion<std::vector<std::string_view>>& lines,
                                  syntax::Syntax syntax);

} // namespace zk::lines
