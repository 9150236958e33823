// Parses the text form of a Filter.
#include "base/parse.h"
#include "inspect/operations.h"

#include "base/characters.h"
#include "inspect/moment.h"
#include "inspect/txn_decoder.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::inspect {

namespace {

// Removes the first of the spellings with which the text starts. Returns false if it starts with none.
bool skipFilterText(std::string_view& text, std::initializer_list<std::string_view> spellings) {
    for (const std::string_view spelling : spellings)
        if (text.starts_with(spelling)) {
            text.remove_prefix(spelling.size());
            return true;
        }
    return false;
}

// Splits the text at spaces outside quotation marks. A missing closing mark is accepted, because the console
// filters while the user types. The full-width forms of a Chinese keyboard work too.
std::vector<std::string> splitFilterTerms(std::string_view text) {
    std::vector<std::string> terms(1);
    for (bool quoted = false; !text.empty();) {
        if (skipFilterText(text, {"\"", "\u201c", "\u201d"})) {
            quoted = !quoted;
        } else if (!quoted && skipFilterText(text, {" ", "\t", "\r", "\n", "\u00a0", "\u3000"})) {
            terms.emplace_back();
        } else {
            terms.back() += text.front();
            text.remove_prefix(1);
        }
    }
    std::erase(terms, std::string());
    return terms;
}

std::vector<std::string> splitFilterValues(std::string_view text) {
    std::vector<std::string> values(1);
    while (!text.empty()) {
        if (skipFilterText(text, {",", "\uff0c", " "})) {
            values.emplace_back();
        } else {
            values.back() += text.front();
            text.remove_prefix(1);
        }
    }
    std::erase(values, std::string());
    return values;
}

Result<void> addOpCondition(Filter& filter, const std::string& typed) {
    const std::string wanted = lowered(typed);
    std::string known;
    for (const std::string_view op : kOpKindNames) {
        if (lowered(op) == wanted || (wanted == "set" && op == "setData")) {
            filter.ops.emplace_back(op);
            return {};
        }
        known.append(known.empty() ? "" : ", ").append(op);
    }
    return Error{Errc::Malformed,
                 Core::tr("Unknown operation \"%1\". Use one of these: %2.", shortened(typed, 100), known)};
}

// Java prints a session ID in decimal as a negative number if the server's ID is above 127.
Result<void> addSessionCondition(Filter& filter, const std::string& typed) {
    const std::string lower = lowered(typed);
    std::string_view digits = lower;
    const bool isHex =
        skipFilterText(digits, {"0x"}) || digits.find_first_of("abcdef") != std::string_view::npos;
    const bool negative = !isHex && skipFilterText(digits, {"-"});
    const auto value = parseInteger<std::uint64_t>(digits, isHex ? 16 : 10);
    if (!value)
        return Error{Errc::Malformed,
                     Core::tr("\"%1\" is not a valid session ID. Use an ID such as 0x100000a2b3c0001.",
                              shortened(typed, 100))};
    filter.sessions.push_back(static_cast<SessionId>(negative ? 0 - *value : *value));
    return {};
}

Result<void> addPathCondition(Filter& filter, std::string_view path) {
    if (!path.starts_with('/'))
        return Error{Errc::Malformed,
                     Core::tr("The path \"%1\" must start with a slash.", shortened(path, 100))};
    while (path.size() > 1 && path.ends_with('/'))
        path.remove_suffix(1);
    if (const Sentence fault = tree::pathFault(path))
        return Error{Errc::Malformed,
                     Core::tr("No znode can have the path \"%1\". %2", shortened(path, 100), fault)};
    filter.subtrees.emplace_back(path);
    return {};
}

// A time needs no quotation marks. This function extends it with as many of the following terms as belong to
// it, and advances `at` to the last of them.
void extendFilterTime(std::string& value, const std::vector<std::string>& terms, std::size_t& at,
                      const DataDirectory& directory) {
    constexpr std::size_t kMostTimeTerms = 10;
    const std::size_t end = std::min(terms.size(), at + kMostTimeTerms);
    std::string longer = value;
    for (std::size_t next = at + 1; next < end; ++next) {
        const auto moment = readMoment(longer.append(" ").append(terms[next]), directory);
        if (!moment && moment.error().code == Errc::Malformed) continue;
        value = longer;
        at = next;
    }
}

// Returns the key of a term such as "op:delete" and removes it from the term, or returns nothing for a word.
std::optional<std::string_view> takeFilterKey(std::string_view& term) {
    for (const std::string_view key : {"path", "op", "session", "from", "to"}) {
        if (lowered(term.substr(0, key.size())) != key) continue;
        std::string_view rest = term.substr(key.size());
        if (!skipFilterText(rest, {":", "\uff1a"})) continue;
        term = rest;
        return key;
    }
    return std::nullopt;
}

} // namespace

bool Filter::empty() const {
    return subtrees.empty() && words.empty() && ops.empty() && sessions.empty() && !range.from && !range.to;
}

Result<void> addCondition(Filter& filter, std::string_view key, std::string_view value) {
    if (key == "path") return addPathCondition(filter, value);
    if (key != "op" && key != "session")
        return Error{Errc::Malformed, Core::tr("Unknown filter \"%1\".", key)};
    std::vector<std::string> values = splitFilterValues(value);
    if (values.empty()) values.emplace_back(value);
    for (const std::string& each : values)
        if (auto added = key == "op" ? addOpCondition(filter, each) : addSessionCondition(filter, each);
            !added)
            return added;
    return {};
}

Result<void> checkCanMatch(const Filter& filter) {
    // A percent-encoded URL is also matched in its decoded form, which has two slashes in a row.
    for (const std::string& word : filter.words)
        if (word.find("://") == std::string::npos && !tree::isValidPath("/x" + word + "x"))
            return Error{Errc::Malformed,
                         Core::tr("No path can contain \"%1\". Paths have no empty names, relative names or "
                                  "control characters.",
                                  shortened(word, 100))};

    const auto hasNoPath = [](const std::string& op) {
        return op == "createSession" || op == "closeSession" || op == "error";
    };
    const bool needsPath = !filter.subtrees.empty() || !filter.words.empty();
    if (!needsPath || filter.ops.empty() || !std::ranges::all_of(filter.ops, hasNoPath)) return {};

    return Error{
        Errc::Malformed,
        Core::tr("The operation %1 has no path, so the filter cannot match anything. Remove the path or "
                 "choose another operation.",
                 filter.ops.front())};
}

Result<Filter> parseFilter(std::string_view text, const DataDirectory& directory) {
    Filter filter;
    std::optional<std::string> from, to;
    const std::vector<std::string> terms = splitFilterTerms(text);
    for (std::size_t at = 0; at < terms.size(); ++at) {
        std::string_view term = terms[at];
        const auto key = takeFilterKey(term);
        if (!key) {
            filter.words.emplace_back(term);
            continue;
        }

        std::string value(term);
        if (value.empty()) { // There may be a space after the colon.
            if (at + 1 == terms.size()) break;
            value = terms[++at];
        }

        if (*key != "from" && *key != "to") {
            if (auto added = addCondition(filter, *key, value); !added) return added.error();
            continue;
        }

        std::optional<std::string>& limit = *key == "from" ? from : to;
        if (limit)
            return Error{Errc::Malformed,
                         Core::tr("The filter contains \"%1:\" twice. Remove one of them.", *key)};
        extendFilterTime(value, terms, at, directory);
        limit = value;
    }

    const auto range = readRange(from, to, directory);
    if (!range) return range.error();
    filter.range = *range;
    if (const auto possible = checkCanMatch(filter); !possible) return possible.error();
    return filter;
}

} // namespace zk::inspect
