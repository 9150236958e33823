// Finds what the author of a file probably meant by a misspelt word.
#pragma once

#include <optional>
#include <span>
#include <string_view>

namespace zk::yaml {

// Returns the known word that is most similar, ignoring case, or nothing if none is similar enough.
std::optional<std::string_view> nearestWord(std::string_view word, std::span<const std::string_view> known);

} // namespace zk::yaml
