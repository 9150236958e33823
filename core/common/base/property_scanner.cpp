#include "base/property_scanner.h"

#include <algorithm>

namespace zk {

static std::string_view withoutIndentation(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(" \t\f"), text.size()));
}

// An odd number of backslashes means that the last one is not itself escaped.
static bool isContinued(std::string_view line) {
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1; // npos + 1 is 0.
}

std::string_view PropertyEntry::key() const {
    std::size_t end = 0;
    while (end < joined.size() && std::string_view("=: \t\f").find(joined[end]) == std::string_view::npos)
        end += joined[end] == '\\' ? 2U : 1U;
    return std::string_view(joined).substr(0, end);
}

std::string_view PropertyEntry::value() const {
    const std::string_view rest = withoutIndentation(std::string_view(joined).substr(key().size()));
    return rest.starts_with('=') || rest.starts_with(':') ? withoutIndentation(rest.substr(1)) : rest;
}

std::optional<PropertyEntry> PropertyScanner::next() {
    PropertyEntry entry;
    while (entry.source.empty()) {
        if (offset_ == text_.size()) return std::nullopt;
        entry.line = line_;
        entry.source = takeLine();
    }
    entry.offset = static_cast<std::size_t>(entry.source.data() - text_.data());
    entry.joined = entry.source;

    for (std::string_view last = entry.source; !entry.isComment() && isContinued(last);) {
        if (endsEarly_ != nullptr && endsEarly_(entry)) break;

        last = takeLine();
        entry.joined.pop_back();
        entry.joined += last;
        entry.source = {entry.source.data(), last.data() + last.size()};
    }
    return entry;
}

// Returns the next line without its indentation and its line end.
std::string_view PropertyScanner::takeLine() {
    const std::string_view rest = text_.substr(offset_);
    const std::string_view line = rest.substr(0, rest.find_first_of("\r\n"));
    const std::string_view end = rest.substr(line.size(), rest.substr(line.size(), 2) == "\r\n" ? 2 : 1);

    offset_ += line.size() + end.size();
    if (end.ends_with('\n')) ++line_;
    return withoutIndentation(line);
}

} // namespace zk
