// Finds and replaces text in the editor's UTF-8 contents, with the core's matcher. The functions may be
// called on any thread.
#pragma once

#include "matching/replacer.h"

#include <QString>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace viv {

using zk::matching::ReplacedText;
using TextPattern = zk::matching::Pattern;
using TextRange = zk::matching::Range;

// Returns the first `limit` of the matches that replaceMatches() would replace. An empty pattern has none.
// Fails if the regular expression is invalid or needs too much backtracking.
zk::Result<std::vector<TextRange>> findMatches(std::string_view text, const TextPattern& pattern,
                                               std::size_t limit);

// Replaces all matches, or just the one at `only`. An empty pattern has none. It fails like a Replacer.
zk::Result<ReplacedText> replaceMatches(std::string_view text, const TextPattern& pattern,
                                        const QString& replacement, std::optional<TextRange> only = {});

// Returns the part of `after` that corresponds to a range of `before`. If an end of the range is in a changed
// word, the result includes the whole new word. Returns nothing if the texts are too large to compare
// quickly.
std::optional<TextRange> followRange(std::string_view before, std::string_view after, TextRange range);

} // namespace viv
