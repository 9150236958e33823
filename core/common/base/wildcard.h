// The algorithm that globs and path patterns share. It keeps no state.
#pragma once

#include <cstddef>
#include <optional>

namespace zk {

// The number of elements that one part of a pattern has used, and the number of items that it has matched.
struct PatternStep {
    std::size_t elements = 1, items = 1;
};

// Returns true if the pattern matches all items. The element `wildcard` matches any number of items. For any
// other element, `step(element, item)` gets both indices, and returns a PatternStep, or nothing if they do
// not match. It is called at most about pattern.size() * items.size() times.
template <class Pattern, class Items, class Step>
bool matchesWithWildcard(const Pattern& pattern, const Items& items, typename Pattern::value_type wildcard,
                         Step step) {
    std::size_t element = 0, item = 0, itemAtWildcard = 0;
    std::optional<std::size_t> afterWildcard;

    while (item < items.size()) {
        const bool hasElement = element < pattern.size();
        if (hasElement && pattern[element] == wildcard) {
            afterWildcard = ++element;
            itemAtWildcard = item;
        } else if (const std::optional<PatternStep> used = hasElement ? step(element, item) : std::nullopt) {
            element += used->elements;
            item += used->items;
        } else if (afterWildcard) {
            // It is enough to extend the latest wildcard, so there is no exponential backtracking.
            element = *afterWildcard;
            item = ++itemAtWildcard;
        } else {
            return false;
        }
    }

    while (element < pattern.size() && pattern[element] == wildcard)
        ++element;
    return element == pattern.size();
}

// Returns a step over one element and one item if `matches` is true, and otherwise nothing.
inline std::optional<PatternStep> singleStepIf(bool matches) {
    return matches ? std::optional(PatternStep()) : std::nullopt;
}

} // namespace zk
