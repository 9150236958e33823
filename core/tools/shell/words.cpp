#include "shell/words.h"

#include "base/characters.h"
#include "shell/grammar.h"

#include <algorithm>
#include <utility>

namespace zk::shell {

namespace {

constexpr std::string_view kBlanks = " \t\r\n";

// Reads the word that begins at `at`, and moves `at` behind it. False for a quote that is not closed.
bool readWord(std::string_view line, std::size_t& at, std::string& word) {
    const char quote = line[at];
    if (quote != '"' && quote != '\'') {
        const std::size_t start = at;
        at = std::min(line.find_first_of(kBlanks, at), line.size());
        word = line.substr(start, at - start);
        return true;
    }
    for (++at; at < line.size(); ++at) {
        if (line[at] == quote) {
            ++at;
            return true;
        }
        // Only these two need it; before any other letter the backslash is one of the data: "C:\temp".
        const char next = at + 1 < line.size() ? line[at + 1] : '\0';
        if (quote == '"' && line[at] == '\\' && (next == '"' || next == '\\')) ++at;
        word += line[at];
    }
    return false;
}

// Is this the name, in whatever case, perhaps quoted, perhaps behind the comma of an ACL?
bool isName(std::string_view word, std::string_view name) {
    word.remove_prefix(word.find_last_of(",") + 1);
    while (!word.empty() && (word.front() == '"' || word.front() == '\''))
        word.remove_prefix(1);
    while (!word.empty() && (word.back() == '"' || word.back() == '\''))
        word.remove_suffix(1);
    return std::ranges::equal(word, name, {}, [](char letter) {
        return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
    });
}

// "digest:ann:hash:cdrwa" gives "digest:ann:***:cdrwa"; so for each entry of an ACL.
std::string withoutProofs(std::string_view word) {
    std::string shown;
    int sinceScheme = 3; // parts
    bool named = false;  // auth::cdrwa names nobody and proves nothing
    for (std::size_t start = 0; start <= word.size(); ++sinceScheme) {
        const std::size_t end = std::min(word.find(':', start), word.size());
        const std::string_view part = word.substr(start, end - start);
        if (start > 0) shown += ':';
        shown += sinceScheme == 2 && named ? "***" : part;
        if (sinceScheme == 1) named = !part.empty();
        if (isName(part, "digest") || isName(part, "auth")) sinceScheme = 0;
        start = end + 1;
    }
    return shown;
}

bool isAuthScheme(std::string_view word) {
    return std::ranges::any_of(std::initializer_list<const char*>{"digest", "ensemble", "ip", "sasl", "x509"},
                               [word](const char* scheme) { return isName(word, scheme); });
}

// Returns a `find` line up to its first test of a value. `at` is the position after the command's name.
std::string withoutSearchedValue(std::string_view line, std::size_t at) {
    const std::size_t test = std::min(line.find("-value", at), line.find("-grep", at));
    if (test == std::string_view::npos) return std::string(line);
    const std::size_t end = line.find_first_of(" \t=", test);
    return std::string(end == std::string_view::npos ? line : line.substr(0, end + 1));
}

// Describes a character that needs quotes in a path, because it is invisible or looks like the end of the
// word.
std::optional<Sentence> misleadingInPath(std::string_view path) {
    constexpr std::string_view kIdeographicSpace = "\u3000";
    return invisibleCharacter(path.find(kIdeographicSpace) == std::string_view::npos ? path
                                                                                     : kIdeographicSpace);
}

} // namespace

Result<std::vector<std::string>> splitWords(std::string_view line) {
    std::vector<std::string> words;
    for (std::size_t at = line.find_first_not_of(kBlanks); at != std::string_view::npos;
         at = line.find_first_not_of(kBlanks, at)) {
        const char quote = line[at];
        if (!readWord(line, at, words.emplace_back()))
            return Error{Errc::Malformed, Core::tr("Unterminated quote: the closing %1 is missing", quote)};
        // Only commands and unquoted paths are checked. A value may contain any character.
        const auto character = words.size() == 1 ? lookAlike(words.back())
                               : quote == '/'    ? misleadingInPath(words.back())
                                                 : std::nullopt;
        if (character)
            return Error{Errc::Malformed,
                         Core::tr("\"%1\": %2. If the character is part of a path, put the path in quotes.",
                                  words.back(), *character)};
    }
    return words;
}

std::string asWord(const std::string& path) {
    if (path.find_first_of("\n\r") != std::string::npos) return {};
    if (path.find_first_of(" \t\"'\\") == std::string::npos && !misleadingInPath(path)) return path;
    std::string word = "\"";
    for (const char letter : path) {
        if (letter == '"' || letter == '\\') word += '\\';
        word += letter;
    }
    return word + '"';
}

std::string withoutSecrets(std::string_view line) {
    std::string shown;
    bool nextIsProof = false, afterAddAuth = false;
    for (std::size_t at = 0; at < line.size();) {
        const std::size_t start = std::min(line.find_first_not_of(kBlanks, at), line.size());
        const std::size_t end = std::min(line.find_first_of(kBlanks, start), line.size());
        const std::string_view word = line.substr(start, end - start);
        shown += line.substr(at, start - at);
        const bool lacksScheme = afterAddAuth && !isAuthScheme(word);
        if ((nextIsProof || lacksScheme) && !word.empty())
            return shown + "***"; // with whatever follows: it may be quoted
        shown += withoutProofs(word);
        nextIsProof = afterAddAuth || isName(word, "digest");
        afterAddAuth = isName(word, "addauth");
        at = end;
    }
    return shown;
}

bool mayBeKept(std::string_view line) {
    return !line.empty() && kBlanks.find(line.front()) == std::string_view::npos &&
           withoutSecrets(line) == line;
}

std::string withoutValues(std::string_view line) {
    bool isName = true;
    for (std::size_t at = 0; (at = line.find_first_not_of(kBlanks, at)) != std::string_view::npos;) {
        const std::size_t start = at;
        std::string word;
        const bool closed = readWord(line, at, word);
        if (std::exchange(isName, false)) {
            const Spec* const spec = findSpec(word);
            if (spec == nullptr) return {};
            if (spec->verb == Verb::Find) return withoutSearchedValue(line, at);
            if (spec->verb != Verb::Create && spec->verb != Verb::Set && spec->verb != Verb::Replace) break;
        } else if (closed && word.starts_with('/'))
            return std::string(line.substr(0, at + 1));             // with a blank, to be written on
        else if (!closed || word.find_first_of("-0123456789") != 0) // no option, nor its number
            return std::string(line.substr(0, start));
    }
    return std::string(line);
}

Unfinished unfinishedWord(std::string_view line) {
    Unfinished unfinished;
    std::size_t at = unfinished.start = std::min(line.find_first_not_of(kBlanks), line.size());
    while (at < line.size()) {
        std::string part; // A user may continue a completed path after its closing quote.
        readWord(line, at, part);
        unfinished.stem += part;
        if (at == line.size() || kBlanks.find(line[at]) == std::string_view::npos) continue;
        unfinished.before.push_back(std::exchange(unfinished.stem, {}));
        at = unfinished.start = std::min(line.find_first_not_of(kBlanks, at), line.size());
    }
    return unfinished;
}

} // namespace zk::shell
