// A three-way merge of JSON texts by key. It works on the text, so everything that neither side changed keeps
// its bytes: spacing, the order of keys, and the spelling of numbers and strings. May be called on any
// thread.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace zk::formats {

// Three versions of the merged text. They contain all changes that do not collide, and differ only where both
// sides changed the same key differently: there each has the value from the text of the same name.
struct JsonMerge {
    std::string base, mine, theirs;
    bool collides() const { return mine != theirs; }
};

// Merges two texts that were both derived from `base`. Objects are merged by key at every depth; an array
// counts as one value. Returns nothing unless all three are JSON objects.
std::optional<JsonMerge> mergeJson(std::string_view base, std::string_view mine, std::string_view theirs);

} // namespace zk::formats
