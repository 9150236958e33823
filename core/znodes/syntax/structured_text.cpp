#include "syntax/structured_text.h"

#include "base/parse.h"
#include "syntax/check.h"
#include "syntax/json_text.h"
#include "syntax/xml_text.h"

#include <algorithm>

namespace zk::syntax {
namespace {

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

// Returns true if `value`, which follows the colon of a key, is not a sentence: it is a single word, a quoted
// string or a collection. It may be empty, because the value can be on the next lines.
bool isSettingValue(std::string_view value) {
    value = trimmed(value.substr(0, value.find(" #")));
    return value.find(' ') == std::string_view::npos || value.find_first_of("\"'[{") == 0;
}

bool looksLikeYaml(std::string_view text) {
    if (text.starts_with("---")) return canParse(text, Syntax::Yaml);
    // A sentence may have a colon too, so one "key: value" is enough only if its value is that of a setting.
    int marked = 0;
    bool startsWithSetting = false, hasContent = false;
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

        if (hasContent || trimmed(word).empty() || word.starts_with('#')) continue;
        hasContent = true;
        startsWithSetting = pair && isSettingValue(word.substr(colon + 1));
    }
    return (marked >= 2 || startsWithSetting) && canParse(text, Syntax::Yaml);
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

Sentence displayName(Syntax syntax) {
    switch (syntax) {
    case Syntax::Plain: return Core::tr("plain text");
    case Syntax::Json: return Core::tr("JSON");
    case Syntax::Xml: return Core::tr("XML");
    case Syntax::Yaml: return Core::tr("YAML");
    case Syntax::Properties: return Core::tr("properties");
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
    if ((text[first] == '{' || text[first] == '[') && canParse(text, Syntax::Json)) return Syntax::Json;
    if (text[first] == '<' && canParse(text, Syntax::Xml)) return Syntax::Xml;
    if (looksLikeProperties(text)) return Syntax::Properties;
    return looksLikeYaml(text) ? Syntax::Yaml : Syntax::Plain;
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
    if (!hasLayout(syntax) || !canParse(text, syntax)) return {};
    std::string out = syntax == Syntax::Xml ? layOutXml(text, layout) : walkJson(text, layout).out;
    if (syntax == Syntax::Json && layout == Layout::Indented) out += '\n';
    return text.find("\r\n") == std::string_view::npos ? out : withCrLf(out);
}

} // namespace zk::syntax
