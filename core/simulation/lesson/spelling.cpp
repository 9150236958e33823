// Implements explainMismatch() of phrase.h.
#include "yaml/spelling.h"
#include "base/characters.h"
#include "base/join.h"
#include "lesson/phrase.h"

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

namespace zk::lesson {

namespace {

// Only the first words of a line are corrected, which bounds the time for a file full of errors.
constexpr std::size_t kMostCorrectedWords = 12;

bool isAsciiDigit(char each) {
    return each >= '0' && each <= '9';
}

bool isAsciiLower(char each) {
    return each >= 'a' && each <= 'z';
}

bool equalIgnoringCase(std::string_view one, std::string_view other) {
    return lowered(one) == lowered(other);
}

// Returns the fixed words that a line of these forms can contain.
std::vector<std::string_view> vocabularyOf(std::span<const Form> forms) {
    std::vector<std::string_view> words{"all", "and", "ms", "s", "min"};
    for (const Form& form : forms)
        for (std::string_view rest = form.form; !rest.empty();) {
            const std::string_view word = rest.substr(0, rest.find_first_of(" /"));
            rest.remove_prefix(std::min(word.size() + 1, rest.size()));
            if (isAsciiLower(word.front()) && std::ranges::find(words, word) == words.end())
                words.push_back(word);
        }
    for (const ensemble::LabCommand& command : ensemble::labCommands())
        if (!command.keyword.empty()) words.push_back(command.keyword);
    for (int each = 0; each <= static_cast<int>(trace::ServerState::Paused); ++each)
        words.push_back(name(static_cast<trace::ServerState>(each)));
    return words;
}

// Returns the line with the spaces that "A:ls /", "1,2 serve" and "3s have passed" lack.
std::string withMissingSpaces(const std::string& line) {
    const std::size_t colon = line.find(':');
    if (colon != std::string::npos) return line.substr(0, colon + 1) + " " + line.substr(colon + 1);
    std::string spaced;
    for (const char each : line) {
        const char last = spaced.empty() ? ' ' : spaced.back();
        if ((isAsciiDigit(last) && isAsciiLower(each)) ||
            (isAsciiDigit(each) && (isAsciiLower(last) || last == ',')))
            spaced += ' ';
        spaced += each;
    }
    return spaced;
}

} // namespace

Sentence explainMismatch(const std::string& line, std::span<const Form> forms,
                         const std::function<bool(const std::string&)>& isValid) {
    std::vector<std::string> words;
    std::istringstream in(line);
    for (std::string word; in >> word;)
        words.push_back(word);
    if (words.empty()) return {};

    const std::vector<std::string_view> vocabulary = vocabularyOf(forms);
    std::vector<std::string> recased = words;
    for (std::size_t each = 0; each < std::min(words.size(), kMostCorrectedWords); ++each) {
        const auto nearest = yaml::nearestWord(words[each], vocabulary);
        // A single capital letter is a client's name, and not the word "a".
        if (!nearest || *nearest == words[each] || (each == 0 && words[each].size() == 1)) continue;

        const bool ofCase = equalIgnoringCase(*nearest, words[each]);
        if (ofCase) recased[each] = *nearest;
        std::vector<std::string> corrected = recased;
        corrected[each] = *nearest;
        const std::string candidate = joinWith(corrected, " ");
        if (!isValid(candidate)) continue;

        if (ofCase)
            return Core::tr("Capital and small letters are not interchangeable. Write “%1”.", candidate);
        // A word with a full-width character is also similar to the word without it.
        if (!lookAlike(words[each]))
            return Core::tr("Unknown word “%1”. Did you mean “%2”?", words[each], candidate);
    }

    if (const std::string spaced = withMissingSpaces(line); isValid(spaced))
        return Core::tr("A space is missing. Write “%1”.", spaced);
    if (isAsciiLower(line.front()))
        if (const std::string named = char(line.front() - 'a' + 'A') + line.substr(1); isValid(named))
            return Core::tr("A client's name must start with a capital letter. Write “%1”.", named);
    if (const auto character = lookAlike(line)) return Core::tr("Invalid character: %1.", *character);
    return {};
}

} // namespace zk::lesson
