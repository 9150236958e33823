#include "syntax/xml_text.h"

#include <vector>

namespace zk::syntax {
namespace {

enum class XmlKind { Text, Open, Close, Empty, Other };
struct Piece {
    XmlKind kind;
    std::string_view text;
};

bool isBlank(std::string_view text) {
    return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

// Where the markup that begins at `at` ends.
std::size_t endOfMarkup(std::string_view text, std::size_t at) {
    const auto behind = [&](std::string_view end, std::size_t from) {
        const std::size_t found = text.find(end, from);
        return found == std::string_view::npos ? text.size() : found + end.size();
    };
    const std::string_view rest = text.substr(at);
    if (rest.starts_with("<!--")) return behind("-->", at + 4);
    if (rest.starts_with("<![CDATA[")) return behind("]]>", at + 9);
    if (rest.starts_with("<?")) return behind("?>", at + 2);
    // A tag or a document type: quotes hide what stands in them, brackets an internal subset.
    char quote = '\0';
    int brackets = 0;
    for (std::size_t i = at + 1; i < text.size(); ++i) {
        const char c = text[i];
        if (quote != '\0') {
            if (c == quote) quote = '\0';
        } else if (brackets > 0 && text.substr(i).starts_with("<!--"))
            i = behind("-->", i + 4) - 1;
        else if (c == '"' || c == '\'')
            quote = c;
        else if (c == '[')
            ++brackets;
        else if (c == ']')
            --brackets;
        else if (c == '>' && brackets <= 0)
            return i + 1;
    }
    return text.size();
}

std::vector<Piece> pieces(std::string_view text) {
    std::vector<Piece> all;
    for (std::size_t at = 0; at < text.size();) {
        if (text[at] != '<') {
            const std::size_t end = std::min(text.find('<', at), text.size());
            all.push_back({XmlKind::Text, text.substr(at, end - at)});
            at = end;
            continue;
        }
        const std::size_t end = endOfMarkup(text, at);
        const std::string_view piece = text.substr(at, end - at);
        const char second = piece.size() > 1 ? piece[1] : '\0';
        XmlKind kind = XmlKind::Open;
        if (piece.starts_with("<![CDATA["))
            kind = XmlKind::Text; // it is content, to the last blank
        else if (second == '!' || second == '?')
            kind = XmlKind::Other;
        else if (second == '/')
            kind = XmlKind::Close;
        else if (piece.ends_with("/>"))
            kind = XmlKind::Empty;
        all.push_back({kind, piece});
        at = end;
    }
    return all;
}

bool keepsSpace(std::string_view tag) {
    return tag.find("xml:space=\"preserve\"") != std::string_view::npos ||
           tag.find("xml:space='preserve'") != std::string_view::npos;
}

// Of each opening tag: whether its element holds text of its own, whose white space is not ours to move.
std::vector<bool> holdsText(const std::vector<Piece>& all) {
    std::vector<bool> holds(all.size(), false), hasElements(all.size(), false);
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (!open.empty() && (all[i].kind == XmlKind::Open || all[i].kind == XmlKind::Empty))
            hasElements[open.back()] = true;
        if (all[i].kind == XmlKind::Open) {
            holds[i] = keepsSpace(all[i].text) || (!open.empty() && holds[open.back()]);
            open.push_back(i);
        } else if (all[i].kind == XmlKind::Close && !open.empty())
            open.pop_back();
        else if (all[i].kind == XmlKind::Text && !open.empty() && !isBlank(all[i].text))
            holds[open.back()] = true;
    }
    // Text behind a child counts for the child too.
    open.clear();
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i].kind == XmlKind::Open) {
            // White space is a value, not indentation, in an element without child elements.
            if (!hasElements[i] || (!open.empty() && holds[open.back()])) holds[i] = true;
            open.push_back(i);
        } else if (all[i].kind == XmlKind::Close && !open.empty())
            open.pop_back();
    }
    return holds;
}

} // namespace

std::string layOutXml(std::string_view text, Layout layout) {
    const std::vector<Piece> all = pieces(text);
    const std::vector<bool> holds = holdsText(all);
    std::string out;
    std::vector<std::size_t> open;
    const auto verbatim = [&] { return !open.empty() && holds[open.back()]; };
    const auto lineEnd = [&] {
        if (layout == Layout::Indented && !out.empty()) out.append("\n").append(open.size() * 2, ' ');
    };
    for (std::size_t i = 0; i < all.size(); ++i) {
        const auto& [kind, piece] = all[i];
        if (verbatim()) {
            out += piece;
            if (kind == XmlKind::Open) open.push_back(i);
            if (kind == XmlKind::Close) open.pop_back();
            continue;
        }
        if (kind == XmlKind::Text && isBlank(piece)) continue;
        if (kind == XmlKind::Close) {
            if (!open.empty()) open.pop_back();
            lineEnd();
            out += piece;
            continue;
        }
        lineEnd();
        out += piece;
        if (kind == XmlKind::Open) open.push_back(i);
    }
    if (layout == Layout::Indented) out += '\n';
    return out;
}

} // namespace zk::syntax
