#include "shell/portable_word.h"

#include "shell/words.h"

#include <algorithm>

namespace zk::shell {
namespace {

bool isReadBackAs(const std::string& word, const std::string& text) {
    const Result<std::vector<std::string>> words = splitWords("set " + word);
    return words && words->size() == 2 && words->back() == text;
}

} // namespace

std::string portableWord(const std::string& text) {
    const auto contains = [&text](std::string_view part) { return text.find(part) != std::string::npos; };

    // In a terminal, Apache's line editor interprets control characters, and expands "!" even inside quotes.
    const auto isInterpreted = [](unsigned char byte) { return byte < ' ' || byte == 0x7F || byte == '!'; };
    if (std::ranges::any_of(text, isInterpreted)) return {};

    // Apache keeps the quotation marks around a text that has one of Unicode's line separators.
    const bool mayBeQuoted = !contains("\u2028") && !contains("\u2029");
    const bool mayBeBare = !text.empty() && !contains(" ") && text.front() != '"' && text.front() != '\'';
    const bool hasQuotationMark = contains("\"") || contains("'");

    const std::pair<bool, std::string> spellings[] = {{mayBeBare && !hasQuotationMark, text},
                                                      {mayBeQuoted && !contains("\""), '"' + text + '"'},
                                                      {mayBeQuoted && !contains("'"), '\'' + text + '\''},
                                                      {mayBeBare, text}};
    for (const auto& [suitsApache, word] : spellings)
        if (suitsApache && isReadBackAs(word, text)) return word;
    return {};
}

std::string portableValueWord(const std::string& value) {
    // Java decodes its input in the locale's encoding, and replaces what it cannot decode without an error.
    const bool isAscii = std::ranges::all_of(value, [](unsigned char byte) { return byte < 0x80; });
    const bool looksLikeOption = value.starts_with('-');
    return isAscii && !looksLikeOption ? portableWord(value) : std::string();
}

} // namespace zk::shell
