// Unlike Zsh and Fish, Bash passes the words of a command line with their quotes, and inserts a candidate
// without quoting it. These functions convert in both directions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace zk::viv {

struct BashWord {
    std::string text;     // The word without its quotes and backslashes.
    char openQuote = 0;   // The quotation mark that has not been closed yet, if any.
    std::size_t kept = 0; // The length of the part of `text` that Bash does not replace.
};

// Splits a command line that ends at the cursor, and removes its quoting. It expands nothing. The last word
// may be empty or incomplete. `replaced` is the end of the line that Bash will replace, which starts after
// the last ":" or "=" of the word.
std::vector<BashWord> parseBashLine(std::string_view typed, std::string_view replaced);
// Returns the text that Bash must insert to turn the word into `candidate`, which starts with its text.
std::string bashReplacement(const BashWord& word, std::string_view candidate);

} // namespace zk::viv
