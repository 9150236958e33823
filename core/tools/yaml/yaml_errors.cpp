#include "yaml/yaml_errors.h"

#include "base/characters.h"
#include "base/parse.h"

#include <yaml.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace zk::yaml {

namespace {

constexpr std::size_t kNotFound = std::string_view::npos;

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
    std::string context; // Such as "while parsing a flow sequence". It may be empty.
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
                               parser.context != nullptr ? parser.context : "",
                               parser.problem_mark.line,
                               parser.problem_mark.column,
                               (parser.context != nullptr ? parser.context_mark : parser.problem_mark).line,
                               parser.problem_offset};
    yaml_parser_delete(&parser);
    return failure;
}

// Returns the rest of the line from the character in this column.
std::string_view fromColumn(std::string_view line, std::size_t column) {
    for (; column > 0 && !line.empty(); --column)
        line.remove_prefix(firstCharacter(line).bytes);
    return line;
}

// Explains the usual errors of quoting in a value. Returns nothing if the error is not in a value.
Sentence mistakeInValue(std::string_view line, std::size_t column) {
    const std::string_view rest = fromColumn(line, column),
                           before = line.substr(0, line.size() - rest.size());
    if (rest.empty() || before.find(':') == kNotFound) return {};

    const std::string_view token = before.substr(0, before.find_last_not_of(' ') + 1);
    if (rest[0] == '\\')
        return Core::tr("Invalid YAML: a backslash in double quotation marks must be written as “\\\\”.");
    if (rest[0] != ':' && (token.ends_with('"') || token.ends_with('\'')))
        return Core::tr("Invalid YAML: text follows a closing quotation mark. Put the whole text in one "
                        "pair of quotation marks, or separate list items with a comma.");
    if (std::string_view(":[]{}@`%*&!|>?").find(rest[0]) == kNotFound) return {};
    return Core::tr("Invalid YAML: “%1” has a special meaning here. If it is part of a text, put the "
                    "whole text in quotation marks.",
                    rest[0]);
}

Fault explainFailure(std::string_view text, const ParseFailure& failure) {
    if (failure.kind == YAML_NO_ERROR || failure.kind == YAML_MEMORY_ERROR)
        return {0, Core::tr("There is not enough memory to read the file.")};
    if (failure.kind == YAML_READER_ERROR) {
        if (!isUtf8(text)) return {0, Core::tr("The file is not valid UTF-8 text. Save it as UTF-8.")};
        return {static_cast<int>(std::ranges::count(text.substr(0, failure.offset), '\n')) + 1,
                Core::tr("Invalid YAML: this line contains a control character. Remove it.")};
    }

    const Lines lines = splitAt(text, '\n');
    const std::size_t line = std::min(failure.line, lines.size() - 1),
                      start = std::min(failure.contextLine, line);
    const int number = static_cast<int>(line) + 1;

    // Full-width punctuation is normal in a text, so it is a suspect only inside brackets.
    const bool isInBrackets = failure.context.find("flow") != kNotFound;
    if (const auto odd = isInBrackets ? lookAlike(lines[start]) : invisibleCharacter(lines[start]))
        return {static_cast<int>(start) + 1, Core::tr("Invalid YAML: %1.", *odd)};
    if (Sentence mistake = mistakeInValue(lines[line], failure.column)) return {number, std::move(mistake)};

    if (failure.context.empty())
        return {number, Core::tr("Invalid YAML in column %1: %2. Check the colons and the indentation of "
                                 "this line and the previous one.",
                                 failure.column + 1, failure.problem)};
    return {number, Core::tr("Invalid YAML in column %1: %2 (%3 that starts on line %4). Check the colons, "
                             "quotation marks, brackets and indentation from that line on.",
                             failure.column + 1, failure.problem, failure.context, start + 1)};
}

} // namespace

std::optional<Fault> findSyntaxError(std::string_view text) {
    const auto failure = failureOf(text);
    if (!failure) return std::nullopt;
    return explainFailure(text, *failure);
}

int lineOfSecondDocument(std::string_view text) {
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0) return 0;
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());

    int line = 0;
    yaml_document_t document;
    for (int index = 0; line == 0 && yaml_parser_load(&parser, &document) != 0; ++index) {
        yaml_node_t* const root = yaml_document_get_root_node(&document);
        if (const YamlNode node(document, root); index > 0 && !node.isNull()) line = node.line();
        yaml_document_delete(&document);
        if (root == nullptr) break;
    }
    yaml_parser_delete(&parser);
    return line;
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

} // namespace zk::yaml
