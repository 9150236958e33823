// Joins texts into a list. The function may be called on any thread.
#pragma once

#include <functional>
#include <string>
#include <string_view>

namespace zk {

// Returns the items with the separator between them. `text` is a function or a member that yields an item's
// text.
template <class Items, class Text = std::identity>
std::string joinWith(const Items& items, std::string_view separator, const Text& text = {}) {
    std::string joined;
    std::string_view before;
    for (const auto& item : items) {
        joined.append(before).append(std::invoke(text, item));
        before = separator;
    }
    return joined;
}

} // namespace zk
