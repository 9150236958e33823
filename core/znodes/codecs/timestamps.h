// Finds Unix timestamps in text. The function keeps no state and may be called on any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace zk::codecs {

// Returns the time, in milliseconds since 1970, of the number that has a digit at byte `offset`. The number
// must count seconds (10 digits) or milliseconds (13 digits), and give a date from September 2001 to 2099.
// Digits that are part of a word, a fraction or a negative number are not a timestamp.
std::optional<std::int64_t> timestampAt(std::string_view text, std::size_t offset);

} // namespace zk::codecs
