#include "lines/line_outline.h"

#include "base/property_scanner.h"
#include "lines/line_diff.h"

#include <algorithm>
#include <utility>

namespace zk::lines {
namespace {

using OutlinedText = std::vector<std::string_view>;
using Outline = std::vector<LinePlace>;

// Returns the text before this position, or an empty string if the position is npos.
std::string nameBefore(std::string_view text, std::size_t end) {
    return std::string(end == std::string_view::npos ? "" : trimmedLine(text.substr(0, end)));
}

std::size_t endOfYamlKey(std::string_view text) {
    const std::size_t colon = text.find(": ");
    return colon == std::string_view::npos && text.ends_with(':') ? text.size() - 1 : colon;
}

Outline outlineByIndentation(const OutlinedText& lines, bool isYaml) {
    Outline outline;
    std::vector<std::pair<std::size_t, std::size_t>> open; // The level and the index of each enclosing line.
    bool hasContent = false;
    for (const std::string_view line : lines) {
        const std::string_view text = trimmedLine(line);
        const bool isSeparator = isYaml && line.starts_with("---");
        if (text.empty() || text.starts_with('#') || (isSeparator && !hasContent)) {
            outline.push_back({.parent = lines.size(), .isComment = true});
            continue;
        }
        hasContent = true;

        // The entries of a YAML list may have the same indentation as its key, and so may a block's brace.
        const std::string_view heading = trimmedLine(text.substr(0, text.find_first_of("#;")));
        const bool isSection = !isYaml && line.starts_with('[') && heading.ends_with(']');
        const bool isEntry = text == "-" || text.starts_with("- ");
        const std::size_t indentation = line.find_first_not_of(" \t");
        const std::size_t level =
            isSeparator || isSection ? 0 : 2 * indentation + (isEntry || text == "{" ? 2 : 1);
        while (!open.empty() && open.back().first >= level)
            open.pop_back();

        // A line with another indentation cannot replace this one, so the name includes it.
        std::string name = nameBefore(text, isYaml ? endOfYamlKey(text) : text.find_first_of(":=>"));
        if (isEntry && name.empty()) name = "-";
        if (!name.empty()) name.insert(0, indentation, ' ');

        outline.push_back({.parent = open.empty() ? lines.size() : open.back().second,
                           .name = isSection ? std::string(heading) : name,
                           .isListEntry = isEntry || (isSection && heading.starts_with("[[")),
                           .startsDocument = isSeparator});
        open.emplace_back(level, outline.size() - 1);
    }
    return outline;
}

Outline outlineOfProperties(const OutlinedText& lines) {
    std::string text;
    for (const std::string_view line : lines)
        text.append(line).append(line.ends_with('\n') ? "" : "\n");

    Outline outline(lines.size(), {.parent = lines.size(), .isComment = true});
    for (PropertyScanner scanner(text); const std::optional<PropertyEntry> entry = scanner.next();) {
        if (entry->isComment()) continue;

        outline[entry->line] = {.parent = lines.size(), .name = std::string(entry->key())};
        const auto continuations = static_cast<std::size_t>(std::ranges::count(entry->source, '\n'));
        for (std::size_t line = entry->line + 1; line <= entry->line + continuations && line < lines.size();
             ++line)
            outline[line] = {.parent = entry->line};
    }
    return outline;
}

// Returns the position of the quote that closes the string at `start`, or a position after the text.
std::size_t endOfJsonString(std::string_view text, std::size_t start) {
    std::size_t at = start + 1;
    while (at < text.size() && text[at] != '"')
        at += text[at] == '\\' ? 2U : 1U;
    return at;
}

Outline outlineOfJson(const OutlinedText& lines) {
    Outline outline;
    std::vector<std::pair<char, std::size_t>> open; // Each open bracket and the index of its line.
    const auto innermost = [&] { return open.empty() ? lines.size() : open.back().second; };
    const auto isInArray = [&] { return !open.empty() && open.back().first == '['; };

    std::string joined;
    for (const std::string_view line : lines)
        joined.append(trimmedLine(line)).push_back('\n');
    const std::string withoutComments = blankJsonComments(joined);

    for (const std::string_view line : linesOf(withoutComments)) {
        const std::string_view text = trimmedLine(line);
        LinePlace found{.parent = innermost(), .isComment = text.empty()};
        if (text.starts_with('"') && !isInArray()) found.name = text.substr(0, endOfJsonString(text, 0));

        for (std::size_t at = 0; at < text.size(); ++at) {
            if (text[at] == '"')
                at = endOfJsonString(text, at);
            else if (text[at] == '{' || text[at] == '[') {
                // A line such as "}, {" belongs to the array, and not to the object that it closes.
                if (innermost() != outline.size()) found.parent = innermost();
                if (isInArray() && (found.name.empty() || at + 1 == text.size())) found.isListEntry = true;
                open.emplace_back(text[at], outline.size());
            } else if ((text[at] == '}' || text[at] == ']') && !open.empty())
                open.pop_back();
        }

        if (found.isListEntry && found.name.empty()) found.name = "-";
        outline.push_back(std::move(found));
    }
    return outline;
}

// Reads XML line by line. A tag, a comment or a CDATA section may span several lines.
class XmlOutliner {
  public:
    explicit XmlOutliner(std::size_t lineCount) : topLevel_(lineCount) {}

    LinePlace read(std::string_view text, std::size_t index) {
        LinePlace found{.parent = open_.empty() ? topLevel_ : open_.back()};
        const bool startsElement = end_.empty() && !isInTag_ && opensElement(text);
        if (startsElement) found.name = text.substr(0, text.find_first_of(" \t/>"));
        if (isInTag_ && end_.empty()) found.name = nameBefore(text, text.find('='));

        // The root element has no siblings, so its attributes are only settings.
        found.isListEntry = startsElement && !open_.empty() && text.find('=') < text.find('>');

        hasContent_ = false;
        while (!text.empty())
            text.remove_prefix(readToken(text, index));
        found.isComment = !hasContent_;
        return found;
    }

  private:
    static bool opensElement(std::string_view text) {
        return text.size() > 1 && text[0] == '<' && text[1] != '/' && text[1] != '!' && text[1] != '?';
    }

    // Returns the number of bytes that it has read.
    std::size_t readToken(std::string_view text, std::size_t index) {
        if (end_.empty() && text.starts_with("<!--")) end_ = "-->";
        if (end_ != "-->") hasContent_ = true;
        if (!end_.empty()) return text.starts_with(end_) ? std::exchange(end_, {}).size() : 1;

        const bool closesElement = text.starts_with(isInTag_ ? "/>" : "</");
        if (closesElement && !open_.empty()) open_.pop_back();

        if (isInTag_) {
            if (text[0] == '"' || text[0] == '\'') end_ = text.substr(0, 1);
            isInTag_ = text[0] != '>';
        } else if (text.starts_with("<![CDATA["))
            end_ = "]]>";
        else if (opensElement(text)) {
            open_.push_back(index);
            isInTag_ = true;
        }
        return 1;
    }

    const std::size_t topLevel_;
    std::vector<std::size_t> open_; // The index of the line of each open element.
    std::string_view end_;          // What ends the current comment, CDATA section or attribute value.
    bool isInTag_ = false, hasContent_ = false;
};

Outline outlineOfXml(const OutlinedText& lines) {
    Outline outline;
    XmlOutliner reader(lines.size());
    for (const std::string_view line : lines) {
        const LinePlace found = reader.read(trimmedLine(line), outline.size());
        // An element with a <value> is an entry even if it is the only one, like Hadoop's <property>.
        if (found.name == "<value" && found.parent < outline.size()) outline[found.parent].isListEntry = true;
        outline.push_back(found);
    }
    return outline;
}

} // namespace

std::vector<LinePlace> lineOutlineOf(const std::vector<std::string_view>& lines, syntax::Syntax syntax) {
    using zk::syntax::Syntax;
    if (syntax == Syntax::Json) return outlineOfJson(lines);
    if (syntax == Syntax::Xml) return outlineOfXml(lines);
    if (syntax == Syntax::Properties) return outlineOfProperties(lines);
    return outlineByIndentation(lines, syntax == Syntax::Yaml);
}

std::string blankJsonComments(std::string_view text) {
    std::string result(text);
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::string_view rest = text.substr(at);
        if (rest.starts_with('"')) at = endOfJsonString(text, at);
        if (!rest.starts_with("//") && !rest.starts_with("/*")) continue;

        const std::string_view closing = rest[1] == '/' ? "\n" : "*/";
        const std::size_t length =
            std::min(rest.find(closing, 2), rest.size() - closing.size()) + closing.size();
        for (std::size_t offset = 0; offset < length; ++offset)
            if (rest[offset] != '\n') result[at + offset] = ' ';
        at += length - 1;
    }
    return result;
}

std::string_view trimmedLine(std::string_view line) {
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(" \t\r\n")));
    return line.substr(0, line.find_last_not_of(" \t\r\n") + 1); // npos + 1 is 0.
}

} // namespace zk::lines
