#include "viv/completion/bash_words.h"

#include <algorithm>
#include <utility>

namespace zk::viv {

namespace {

bool containsCharacter(std::string_view characters, char c) {
    return characters.find(c) != std::string_view::npos;
}

constexpr std::string_view kSpecialInQuotes = "\"$`\\";

std::string bashCharacter(char c, char quote) {
    if (quote == '\'') return c == '\'' ? R"('\'')" : std::string(1, c);
    if (quote == '"' && c == '!') return R"("\!")"; // In double quotes, the backslash would remain.

    const std::string_view special = quote == '"' ? kSpecialInQuotes : " \t\"'`\\$&;|<>()[]{}*?!#~^@";
    return containsCharacter(special, c) ? std::string{'\\', c} : std::string(1, c);
}

} // namespace

std::vector<BashWord> parseBashLine(std::string_view typed, std::string_view replaced) {
    const std::size_t replacedAt = typed.ends_with(replaced) ? typed.size() - replaced.size() : 0;
    std::vector<BashWord> words;
    BashWord word;
    bool isInWord = false;
    for (std::size_t at = 0; at < typed.size(); ++at) {
        const char c = typed[at];
        if (word.openQuote == 0 && containsCharacter(" \t\n", c)) {
            if (std::exchange(isInWord, false)) words.push_back(std::exchange(word, {}));
            continue;
        }

        isInWord = true;
        const std::string_view next = typed.substr(at + 1, 1);
        const bool escapesInQuotes =
            word.openQuote == '"' && !next.empty() && containsCharacter(kSpecialInQuotes, next.front());
        if (c == '\\' && (word.openQuote == 0 || escapesInQuotes)) {
            word.text += next;
            ++at;
        } else if (c == word.openQuote) {
            word.openQuote = 0;
        } else if (word.openQuote == 0 && (c == '"' || c == '\'')) {
            word.openQuote = c;
        } else {
            word.text += c;
        }
        if (at < replacedAt) word.kept = word.text.size();
    }
    words.push_back(word);
    return words;
}

std::string bashReplacement(const BashWord& word, std::string_view candidate) {
    std::string text;
    for (const char c : candidate.substr(std::min(word.kept, candidate.size())))
        text += bashCharacter(c, word.openQuote);

    // Bash closes the quotation only if the text does not already end with that mark.
    if (word.openQuote != 0 && text.ends_with(word.openQuote)) text += word.openQuote;
    return text;
}

} // namespace zk::viv
