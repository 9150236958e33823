#include "ui/value/models/structured_text.h"

#include "ui/bridge/text.h"
#include "ui/value/models/json_text.h"
#include "ui/value/models/xml_text.h"

#include <QCoreApplication>

#include <yaml.h>

#include <algorithm>

namespace viv {
namespace {

struct SyntaxText {
    Q_DECLARE_TR_FUNCTIONS(Syntax)
};

Fault placed(std::string_view text, std::size_t at, const QString& what) {
    const std::string_view before = text.substr(0, at);
    const std::size_t lineStart = before.rfind('\n') + 1; // npos + 1 is 0
    return {int(std::count(before.begin(), before.end(), '\n')) + 1,
            int(fromUtf8(before.substr(lineStart)).size()) + 1, what};
}

// libyaml bounds nothing by itself: brackets in brackets cost it time without end, so their depth is bounded
// first.
std::optional<Fault> faultOfYaml(std::string_view text) {
    yaml_parser_t parser;
    if (yaml_parser_initialize(&parser) == 0)
        return Fault{1, 1, SyntaxText::tr("The YAML parser could not be initialised.")};
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser, reinterpret_cast<const unsigned char*>(text.data()), text.size());
    std::optional<Fault> fault;
    int depth = 0;
    for (bool ended = false; !ended && !fault;) {
        yaml_event_t event;
        if (yaml_parser_parse(&parser, &event) == 0) {
            const auto& mark = parser.problem_mark;
            fault = Fault{int(mark.line) + 1, int(mark.column) + 1,
                          parser.problem ? fromUtf8(parser.problem) : SyntaxText::tr("Invalid YAML.")};
            break;
        }
        ended = event.type == YAML_STREAM_END_EVENT;
        depth += event.type == YAML_MAPPING_START_EVENT || event.type == YAML_SEQUENCE_START_EVENT;
        depth -= event.type == YAML_MAPPING_END_EVENT || event.type == YAML_SEQUENCE_END_EVENT;
        if (depth > kDeepest)
            fault = Fault{int(event.start_mark.line) + 1, int(event.start_mark.column) + 1,
                          SyntaxText::tr("The value is nested too deeply.")};
        yaml_event_delete(&event);
    }
    yaml_parser_delete(&parser);
    return fault;
}

// What java.util.Properties refuses: "\u" without four hexadecimal digits. Anything else is a key.
std::optional<Fault> faultOfProperties(std::string_view text) {
    bool lineStarts = true, comment = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (lineStarts && c != ' ' && c != '\t') {
            comment = c == '#' || c == '!';
            lineStarts = false;
        }
        if (c == '\n' || c == '\r') lineStarts = true;
        if (c != '\\' || comment) continue;
        ++i;
        if (i < text.size() && text[i] == 'u') {
            const std::string_view digits = text.substr(i + 1, 4);
            if (digits.size() < 4 ||
                digits.find_first_not_of("0123456789abcdefABCDEF") != std::string_view::npos)
                return placed(text, i - 1, SyntaxText::tr("“\\u” needs four hexadecimal digits."));
        }
    }
    return {};
}

// Most lines that are not comments are "key = value".
bool looksLikeProperties(std::string_view text) {
    int lines = 0, pairs = 0;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find('\n', at), text.size());
        const std::string_view line = text.substr(at, end - at);
        at = end + 1;
        const std::size_t first = line.find_first_not_of(" \t\r");
        if (first == std::string_view::npos || line[first] == '#' || line[first] == '!') continue;
        ++lines;
        const std::size_t equals = line.find('=');
        const std::string_view key = line.substr(first, std::min(equals, line.size()) - first);
        const std::size_t keyEnd = key.find_last_not_of(" \t");
        pairs += equals != std::string_view::npos && keyEnd != std::string_view::npos &&
                 key.substr(0, keyEnd + 1).find_first_of(" \t<{") == std::string_view::npos;
    }
    return pairs > 0 && pairs == lines;
}

bool looksLikeYaml(std::string_view text) {
    if (text.starts_with("---")) return !faultOfYaml(text);
    // "key: value" and "- item" in more than one line; else any sentence with a colon would be YAML.
    int marked = 0;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find('\n', at), text.size());
        const std::string_view line = text.substr(at, end - at);
        at = end + 1;
        const std::size_t first = std::min(line.find_first_not_of(' '), line.size());
        const std::string_view word = line.substr(first);
        const std::size_t colon = word.find(':');
        const bool pair = colon != std::string_view::npos && colon > 0 &&
                          word.substr(0, colon).find(' ') == std::string_view::npos &&
                          (colon + 1 == word.size() || word[colon + 1] == ' ' || word[colon + 1] == '\r');
        marked += pair || word.starts_with("- ");
    }
    return marked >= 2 && !faultOfYaml(text);
}

std::string withCrLf(std::string_view text) {
    std::string out;
    for (const char c : text) {
        if (c == '\n' && !out.ends_with('\r')) out += '\r';
        out += c;
    }
    return out;
}

} // namespace

QString sentenceOf(const Fault& fault) {
    return SyntaxText::tr("Line %1, column %2: %3").arg(fault.line).arg(fault.column).arg(fault.what);
}

QString nameOf(Syntax syntax) {
    switch (syntax) {
    case Syntax::Plain: return SyntaxText::tr("plain text");
    case Syntax::Json: return SyntaxText::tr("JSON");
    case Syntax::Xml: return SyntaxText::tr("XML");
    case Syntax::Yaml: return SyntaxText::tr("YAML");
    case Syntax::Properties: return SyntaxText::tr("properties");
    }
    return {};
}

Syntax syntaxOf(std::string_view text, std::string_view path) {
    for (const auto& [end, syntax] : {std::pair<std::string_view, Syntax>{".json", Syntax::Json},
                                      {".xml", Syntax::Xml},
                                      {".yaml", Syntax::Yaml},
                                      {".yml", Syntax::Yaml},
                                      {".properties", Syntax::Properties}})
        if (path.ends_with(end)) return syntax;
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    if (first == std::string_view::npos) return Syntax::Plain;
    if ((text[first] == '{' || text[first] == '[') && !faultOf(text, Syntax::Json)) return Syntax::Json;
    if (text[first] == '<' && !faultOf(text, Syntax::Xml)) return Syntax::Xml;
    if (looksLikeProperties(text)) return Syntax::Properties;
    return looksLikeYaml(text) ? Syntax::Yaml : Syntax::Plain;
}

std::optional<Fault> faultOf(std::string_view text, Syntax syntax) {
    switch (syntax) {
    case Syntax::Plain: return {};
    case Syntax::Json: {
        const JsonWalk walk = walkJson(text, Layout::Compact);
        if (walk.faultAt) return placed(text, *walk.faultAt, walk.what);
        return {};
    }
    case Syntax::Xml: return faultOfXml(text);
    case Syntax::Yaml: return faultOfYaml(text);
    case Syntax::Properties: return faultOfProperties(text);
    }
    return {};
}

std::size_t longestLineOf(std::string_view text) {
    std::size_t longest = 0;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find('\n', at), text.size());
        longest = std::max(longest, end - at);
        at = end + 1;
    }
    return longest;
}

std::optional<std::string> laidOut(std::string_view text, Syntax syntax, Layout layout) {
    if (!hasLayout(syntax) || faultOf(text, syntax)) return {};
    std::string out = syntax == Syntax::Xml ? layOutXml(text, layout) : walkJson(text, layout).out;
    if (syntax == Syntax::Json && layout == Layout::Indented) out += '\n';
    return text.find("\r\n") == std::string_view::npos ? out : withCrLf(out);
}

} // namespace viv
