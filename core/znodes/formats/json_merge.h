// A three-way merge of JSON texts by key. It works on the text, so everything that neither side changed keeps
// its bytes: spacing, the order of keys, and the spelling of numbers and strings. May be called on any
// thread.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::formats {

// The version that a colliding key takes its value from.
enum class JsonSide { Base, Mine, Theirs };

struct JsonMerge {
    std::string text;
    std::vector<std::string> collisions; // The keys that both sides changed differently, as "db.pool".
};

// Merges two texts that were both derived from `base`. The result has the layout of `theirs`.
//
// Objects are merged by key at every depth. Arrays are merged only if their length is unchanged, no
// element was changed by both sides, and they did not put the same value into different elements, because an
// index does not identify an element. `choices` resolves the collisions in order; a collision without a
// choice takes the value of `mine`.
//
// Returns nothing if a text is not a JSON object or array, or if the texts collide as a whole.
std::optional<JsonMerge> mergeJson(std::string_view base, std::string_view mine, std::string_view theirs,
                                   std::span<const JsonSide> choices = {});

} // namespace zk::formats
