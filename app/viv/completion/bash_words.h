// Unlike Zsh and Fish, Bash passes the words of a command line with their quotes, and inserts a candidate
// without quoting it. These functions convert in both directions.
#pragma once

#include <string>
#include <string_view>

namespace zk::viv {

struct BashWord {
    std::string text;           // The word without its quotes and backslashes.
    char openQuote = 0;         // The quotation mark that has not been closed yet, if any.
    std::size_t quoteStart = 0; // The position of that quotation in `text`. Bash replaces only what follows.
};

// Removes the quoting of a word, which may be incomplete. It expands nothing.
BashWord parseBashWord(std::string_view typed);
// Returns the text that Bash must insert to turn the word into `candidate`, which starts with its text.
std::string bashReplacement(const BashWord& word, std::string_view candidate);

} // namespace zk::viv
