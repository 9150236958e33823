// Shortens the very long lines of a listing to their changes. The function may be called on any thread.
#pragma once

#include "ui/value/models/text_search.h"

#include <string>
#include <string_view>
#include <vector>

namespace viv {

struct ShortenedLines {
    std::string text, counterpart; // They have as many lines as the originals.
    std::vector<TextRange> notes;  // The notes in `text` that replace what was omitted.
};

// Shortens each line of `text` if it, or the line of `counterpart` with the same number, has more than
// `maxBytes`. `counterpart` may be empty. Secrets must be masked first, because a part of one may not be
// recognisable.
ShortenedLines shortenLongLines(std::string_view text, std::string_view counterpart, std::size_t maxBytes);

} // namespace viv
