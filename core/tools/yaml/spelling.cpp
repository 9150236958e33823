#include "yaml/spelling.h"

#include "base/characters.h"
#include "config/protection.h"

#include <algorithm>

namespace zk::yaml {

std::optional<std::string_view> nearestWord(std::string_view word, std::span<const std::string_view> known) {
    const auto same = std::ranges::find_if(known, [&](auto each) { return lowered(word) == lowered(each); });
    if (same != known.end()) return *same;
    if (word.size() < 2 || word.size() > 40) return std::nullopt;
    const auto swapped =
        std::ranges::find_if(known, [&](auto each) { return std::ranges::is_permutation(word, each); });
    if (swapped != known.end()) return *swapped;
    return config::nearestName(word, {known.begin(), known.end()});
}

} // namespace zk::yaml
