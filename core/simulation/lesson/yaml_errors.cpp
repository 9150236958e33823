#include "lesson/yaml_errors.h"

#include "base/characters.h"
#include "base/parse.h"

#include <yaml.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace zk::lesson {

namespace {

constexpr std::size_t kNotFound = std::string_view::npos;
// Each correction parses the text again, so these limit the time for one error.
constexpr std::size_t kMostCorrectionBytes = 8 * 1024 * 1024, kMostCorrections = 200, kCorrectedLines = 12;
constexpr std::ptrdiff_t kMostCorrectedBrackets = 1000;

// The characters that a Chinese keyboard or a word processor types instead of YAML's punctuation.
constexpr std::array<std::pair<std::string_view, std::string_view>, 10> kPunctuation{{{"：", ": "},
                                                                                      {"，", ", "},
                                                                                      {"、", ", "},
                                                                                      {"｛", "{"},
                                                                                      {"｝", "}"},
                                                                                      {"［", "["},
                                                                                      {"］", "]"},
                                                                                      {"【", "["},
                                                                                      {"】", "]"},
                                                                                      {"－", "-"}}};

using Lines = std::vector<std::string_view>;

std::size_t indentationOf(std::string_view line) {
    return std::min(line.find_first_not_of(' '), line.size());
}

// Returns the line without its leading spaces, tabs and invisible characters.
std::string_view withoutAnyIndentation(std::string_view line) {
    while (!line.empty() && (line[0] == ' ' || line[0] == '\t' ||
                             invisibleCharacter(line.substr(0, firstCharacter(line).bytes))))
        line.remove_prefix(firstCharacter(line).bytes);
    return line;
}

// Returns the ASCII word at the start of the text, such as "until" or "A@2".
std::string_view leadingName(std::string_view text) {
    return text.substr(
        0, text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789@_"));
}

// Returns true for a list item or a "key: value" pair, without indentation.
bool isStructural(std::string_view content) {
    const std::string_view name = leadingName(content);
    return content.starts_with("- ") || (!name.empty() && content.substr(name.size()).starts_with(':'));
}

// Returns true if the line ends with "|" or ">", so that the lines below it are text.
bool opensTextBlock(std::string_view line) {
    line = line.substr(0, line.find(" #"));
    line = line.substr(0, line.find_last_not_of(" +-0123456789") + 1);
    return line.ends_with(" |") || line.ends_with(" >");
}

Sentence mistakeInLine(std::string_view line, std::span<const std::string_view> keys, bool withTabs) {
    std::string_view content = withoutAnyIndentation(line);
    const std::string_view indentation = line.substr(0, line.size() - content.size());
    if (line.starts_with("```"))
        return Core::tr("Invalid YAML: this line is a Markdown code fence. Remove it.");
    if (isStructural(content)) {
        if (withTabs && indentation.find('\t') != kNotFound)
            return Core::tr("Invalid YAML: this line is indented with a tab. Indent it with spaces only.");
        if (const auto odd = lookAlike(indentation)) return Core::tr("Invalid YAML: %1.", *odd);
    }

    std::string_view gap = " "; // What follows the dash of a list item.
    if (content.starts_with('-')) {
        const std::string_view item = withoutAnyIndentation(content.substr(1));
        gap = content.substr(1, content.size() - 1 - item.size());
        content = item;
    }
    if (const auto odd = lookAlike(gap)) return Core::tr("Invalid YAML: %1.", *odd);

    const std::string_view key = leadingName(content), rest = content.substr(key.size());
    if (rest.empty() || std::ranges::find(keys, key) == keys.end()) return {};
    if (rest.starts_with("：")) return Core::tr("Invalid YAML: %1.", lookAlike("：").value());
    if (rest[0] != ':') return {};

    if (gap.empty()) return Core::tr("Invalid YAML: a space is missing after “%1”.", '-');
    if (rest.size() == 1 || rest[1] == ' ' || rest[1] == '\t') return {};
    if (const auto odd = invisibleCharacter(rest.substr(1, firstCharacter(rest.substr(1)).bytes)))
        return Core::tr("Invalid YAML: %1.", *odd);
    return Core::tr("Invalid YAML: a space is missing after “%1”.", std::string(key) + ":");
}

Sentence wrongIndentation(std::size_t found, std::size_t expected) {
    return Core::tr("Invalid YAML: the indentation of this line is wrong. Spaces found: %1; expected: %2.",
                    found, expected);
}

// YAML reads a list item that is indented further than a plain item before it as part of that item. `number`
// is the line number of `line`.
std::optional<Fault> findMisalignedDash(std::string_view previous, std::string_view line, int number) {
    const std::size_t above = indentationOf(previous), below = indentationOf(line);
    const std::string_view item = previous.substr(above);
    if (below <= above || !item.starts_with("- ") || !line.substr(below).starts_with("- ") ||
        item.find_first_of(":#") != kNotFound || item.find_first_not_of(" -") != 2)
        return std::nullopt;
    if (above % 2 == 1) return Fault{number - 1, wrongIndentation(above, below)};
    return Fault{number, wrongIndentation(below, above)};
}

// An error as libyaml reports it. Lines and columns are counted from 0, and columns in characters.
struct ParseFailure {
    yaml_error_type_t kind = YAML_NO_ERROR;
    std::string problem;
    std::size_t line = 0, column = 0;
    std::size_t contextLine = 0; // The line on which the enclosing construct starts.
    std::size_t offset = 0;      // In bytes. It is set only for YAML_READER_ERROR.
};

std::optional<ParseFailure> failureOf(std::string_view text) {
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) return ParseFailure{};
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());

    yaml_document_t document;
    std::optional<ParseFailure> failure;
    bool ended = false;
    while (!ended && yaml_parser_load(&parser, &document) != 0) {
        ended = yaml_document_get_root_node(&document) == nullptr;
        yaml_document_delete(&document);
    }

    if (!ended)
        failure = ParseFailure{parser.error,
                               parser.problem != nullptr ? parser.problem : "?",
                               parser.problem_mark.line,
                               parser.problem_mark.column,
                               (parser.context != nullptr ? parser.context_mark : parser.problem_mark).line,
                               parser.problem_offset};
    yaml_parser_delete(&parser);
    return failure;
}

// Tries corrections of single lines, and keeps the first of those with which libyaml gets furthest.
class Corrector {
  public:
    Corrector(std::string_view text, const Lines& lines, std::size_t failedLine)
        : text_(text), lines_(lines), reached_(failedLine),
          attemptsLeft_(std::min(kMostCorrections, kMostCorrectionBytes / (text.size() + 1))) {}

    void tryPunctuation(std::size_t number) {
        const std::string_view line = lines_[number];
        for (const auto& [wide, plain] : kPunctuation) {
            const Sentence cause = Core::tr("Invalid YAML: replace the full-width character “%1” with “%2”.",
                                            wide, plain.substr(0, 1));
            std::string all(line);
            for (std::size_t at = line.rfind(wide); at != kNotFound;
                 at = at == 0 ? kNotFound : line.rfind(wide, at - 1)) {
                attempt(number, std::string(line).replace(at, wide.size(), plain), cause);
                all.replace(at, wide.size(), plain);
            }
            if (line.find(wide) != line.rfind(wide)) attempt(number, all, cause);
        }

        std::string straight(line);
        for (const std::string_view curly : {"“", "”"})
            for (std::size_t at = 0; (at = straight.find(curly, at)) != kNotFound;)
                straight.replace(at, curly.size(), "\"");
        if (straight != line)
            attempt(
                number, straight,
                Core::tr("Invalid YAML: this line has typographic quotation marks. Use straight ones (\")."));
    }

    void tryClosingQuote(std::size_t number) {
        const std::string line(lines_[number]);
        if (std::ranges::count(line, '"') % 2 == 0) return;
        const Sentence cause = Core::tr("Invalid YAML: a quotation mark on this line is not closed.");
        attempt(number, line + '"', cause);
        for (std::size_t at = 0; (at = line.find_first_of(",]}", at)) != kNotFound; ++at)
            attempt(number, std::string(line).insert(at, "\""), cause);
    }

    void tryClosingBracket(std::size_t number) {
        const std::string line(lines_[number]);
        for (const std::string_view pair : {"[]", "{}"}) {
            if (std::ranges::count(line, pair[0]) <= std::ranges::count(line, pair[1])) continue;
            const Sentence cause =
                Core::tr("Invalid YAML: the “%1” on this line has no closing “%2”.", pair[0], pair[1]);
            attempt(number, line + pair[1], cause);
            for (std::size_t at = 0; (at = line.find_first_of(",]}", at)) != kNotFound; ++at)
                attempt(number, std::string(line).insert(at, 1, pair[1]), cause);
        }
    }

    void tryIndentation(std::size_t number, int shift) {
        const std::size_t spaces = indentationOf(lines_[number]);
        const std::string_view content = lines_[number].substr(spaces);
        const int wanted = static_cast<int>(spaces) + shift;
        if (wanted < 0 || !isStructural(content)) return;
        attempt(number, std::string(static_cast<std::size_t>(wanted), ' ').append(content),
                wrongIndentation(spaces, static_cast<std::size_t>(wanted)));
    }

    std::optional<Fault> best;

  private:
    void attempt(std::size_t number, const std::string& corrected, const Sentence& cause) {
        if (reached_ == SIZE_MAX || attemptsLeft_ == 0) return;
        --attemptsLeft_;

        const auto start = static_cast<std::size_t>(lines_[number].data() - text_.data());
        const auto failure = failureOf(std::string(text_).replace(start, lines_[number].size(), corrected));

        // An error in a token, such as an unclosed quotation mark, is noticed long after the token's start.
        std::size_t reached = SIZE_MAX;
        if (failure) reached = failure->kind == YAML_SCANNER_ERROR ? failure->contextLine : failure->line;
        if (reached <= reached_) return;

        reached_ = reached;
        best = Fault{static_cast<int>(number) + 1, cause};
    }

    const std::string_view text_;
    const Lines& lines_;
    std::size_t
        reached_; // The line of the first error after the best correction, or SIZE_MAX if there is none.
    std::size_t attemptsLeft_;
};

// Returns the rest of the line from the character in this column.
std::string_view fromColumn(std::string_view line, std::size_t column) {
    for (; column > 0 && !line.empty(); --column)
        line.remove_prefix(firstCharacter(line).bytes);
    return line;
}

std::optional<Fault> findCorrection(std::string_view text, const Lines& lines, const ParseFailure& failure,
                                    bool mayReindent) {
    if (std::ranges::count_if(text, [](char each) { return each == '[' || each == '{'; }) >
        kMostCorrectedBrackets)
        return std::nullopt;

    std::vector<std::size_t> nearby; // The nearest line comes first.
    for (std::size_t number = failure.line + 1; number-- > 0 && nearby.size() < kCorrectedLines;)
        if (indentationOf(lines[number]) < lines[number].size()) nearby.push_back(number);

    Corrector corrector(text, lines, failure.kind == YAML_SCANNER_ERROR ? failure.contextLine : failure.line);
    corrector.tryPunctuation(failure.line);
    if (failure.contextLine != failure.line) corrector.tryPunctuation(failure.contextLine);
    for (std::size_t number = failure.line + 1; number-- > 0;)
        corrector.tryClosingQuote(number);
    corrector.tryClosingBracket(failure.contextLine);
    if (!mayReindent) return corrector.best;

    // If two lines disagree, the one with an odd number of spaces is more likely to be wrong.
    std::ranges::stable_partition(nearby,
                                  [&](std::size_t number) { return indentationOf(lines[number]) % 2 == 1; });
    for (int distance = 1; distance <= 4; ++distance)
        for (const std::size_t number : nearby)
            for (const int shift : {distance, -distance})
                corrector.tryIndentation(number, shift);
    return corrector.best;
}

Fault explainFailure(std::string_view text, ParseFailure failure) {
    if (failure.kind == YAML_NO_ERROR || failure.kind == YAML_MEMORY_ERROR)
        return {0, Core::tr("There is not enough memory to read the lesson.")};
    if (failure.kind == YAML_READER_ERROR) {
        if (!isUtf8(text)) return {0, Core::tr("The file is not valid UTF-8 text. Save it as UTF-8.")};
        return {static_cast<int>(std::ranges::count(text.substr(0, failure.offset), '\n')) + 1,
                Core::tr("Invalid YAML: this line contains a control character. Remove it.")};
    }
    const Lines lines = splitAt(text, '\n');
    failure.line = std::min(failure.line, lines.size() - 1);
    failure.contextLine = std::min(failure.contextLine, failure.line);
    const std::string_view line = lines[failure.line], rest = fromColumn(line, failure.column);
    const std::string_view before = line.substr(0, line.size() - rest.size());
    // An error after the first key of a line is in its value, so the indentation is not the cause.
    const bool inValue = before.find(':') != kNotFound;
    const std::string_view start =
        lines[failure.kind == YAML_SCANNER_ERROR ? failure.contextLine : failure.line];
    const bool structural = isStructural(start.substr(indentationOf(start)));
    if (auto corrected = findCorrection(text, lines, failure, structural && !inValue))
        return std::move(*corrected);
    if (failure.kind == YAML_SCANNER_ERROR && failure.contextLine < failure.line && !structural &&
        !invisibleCharacter(start))
        return {static_cast<int>(failure.contextLine) + 1,
                Core::tr("Invalid YAML: this line is neither a “key: value” pair nor a list item that starts "
                         "with “- ”. If it continues a text, indent it further.")};

    const int number = static_cast<int>(failure.line) + 1;
    const std::string_view token = before.substr(0, before.find_last_not_of(' ') + 1);
    if (rest.starts_with('\\'))
        return {number,
                Core::tr("Invalid YAML: a backslash in double quotation marks must be written as “\\\\”.")};
    if (!rest.empty() && rest[0] != ':' && (token.ends_with('"') || token.ends_with('\'')))
        return {number,
                Core::tr("Invalid YAML: text follows a closing quotation mark. Put the whole text in one "
                         "pair of quotation marks, or separate list items with a comma.")};
    if (!rest.empty() && std::string_view(":[]{}@`%*&!|>?").find(rest[0]) != kNotFound)
        return {number,
                Core::tr("Invalid YAML: “%1” has a special meaning here. If it is part of a text, put the "
                         "whole text in quotation marks.",
                         rest[0])};
    for (const std::string_view suspect : {line, lines[failure.contextLine]})
        if (const auto odd = invisibleCharacter(suspect))
            return {suspect.data() == line.data() ? number : static_cast<int>(failure.contextLine) + 1,
                    Core::tr("Invalid YAML: %1.", *odd)};
    return {
        failure.kind == YAML_SCANNER_ERROR ? static_cast<int>(failure.contextLine) + 1 : number,
        Core::tr("Invalid YAML: %1. Check the colons, quotation marks, brackets and indentation on this line "
                 "and the previous one.",
                 failure.problem)};
}

} // namespace

std::optional<Fault> findSyntaxError(std::string_view text) {
    auto failure = failureOf(text);
    if (!failure) return std::nullopt;
    return explainFailure(text, std::move(*failure));
}

std::vector<Fault> findMistypedLines(std::string_view text, std::span<const std::string_view> keys,
                                     bool withTabs) {
    std::vector<Fault> found;
    std::size_t blockIndentation = kNotFound; // Lines that are indented further than this are text.
    int number = 0;
    std::string_view latest;
    for (const std::string_view line : splitAt(text, '\n')) {
        ++number;
        const std::string_view previous = std::exchange(latest, line);
        const std::size_t spaces = indentationOf(line);
        if (spaces == line.size() || (blockIndentation != kNotFound && spaces > blockIndentation)) continue;

        blockIndentation = opensTextBlock(line) ? line.find_first_not_of(" -") : kNotFound;
        if (Sentence mistake = mistakeInLine(line, keys, withTabs))
            found.push_back({number, std::move(mistake)});
        else if (auto misaligned = findMisalignedDash(previous, line, number))
            found.push_back(std::move(*misaligned));
    }
    return found;
}

} // namespace zk::lesson
