#include "faultsearch/path_pattern.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/parse.h"
#include "base/wildcard.h"

#include <algorithm>
#include <iterator>

namespace zk::faultsearch {

namespace {

using Names = std::set<std::string_view>;

constexpr std::string_view kDigits = "0123456789", kSeparators = "-_.:@,=?&%+ ";
constexpr std::size_t kSequenceDigits = 10; // A time in seconds since 1970 is as long.

std::string_view withoutSequence(std::string_view name) {
    const std::size_t digits = name.size() - (name.find_last_not_of(kDigits) + 1);
    return digits < kSequenceDigits ? name : name.substr(0, name.size() - kSequenceDigits);
}

Names namesIn(const UsedPaths& paths) {
    Names names;
    for (const auto& [path, clients] : paths)
        for (const std::string_view name : splitAt(path, '/'))
            names.insert(withoutSequence(name));
    return names;
}

// Names that differ only in long numbers, and the clients that used them.
struct Series {
    Names names;
    std::set<int> clients;
};

std::map<std::string, Series> seriesIn(const UsedPaths& paths) {
    std::map<std::string, Series> all;
    for (const auto& [path, clients] : paths)
        for (const std::string_view name : splitAt(path, '/')) {
            Series& series = all[withoutNumbers(name, kSequenceDigits)];
            series.names.insert(name);
            series.clients.insert(clients.begin(), clients.end());
        }
    return all;
}

// Sequence numbers depend on timing if several clients compete for them, or if other znodes take some.
bool hasPredictableSequence(const Series& ours, const Series& theirs) {
    const std::string_view last = *ours.names.rbegin();
    const bool hasEveryNumber =
        parseInteger<std::size_t>(last.substr(withoutSequence(last).size())) == ours.names.size() - 1;
    return hasEveryNumber && ours.names == theirs.names && ours.clients.size() == 1 &&
           theirs.clients.size() == 1;
}

// Returns the names whose long numbers must stay in their patterns, because nothing else distinguishes them.
// A single name needs no number, which may be a timestamp that both runs happen to share.
Names namesWithFixedNumbers(const UsedPaths& paths, const UsedPaths& otherRun) {
    const std::map<std::string, Series> ours = seriesIn(paths), theirs = seriesIn(otherRun);
    // A sequential znode is requested without its number, which is small in a new lab.
    const auto isSequential = [&ours](std::string_view name) {
        const std::string_view stem = withoutSequence(name);
        return name.substr(stem.size()).starts_with("000") &&
               ours.contains(withoutNumbers(stem, kSequenceDigits));
    };

    Names fixed;
    for (const auto& [pattern, series] : ours) {
        const auto other = theirs.find(pattern);
        if (other == theirs.end()) continue;
        if (isSequential(*series.names.begin()) && !hasPredictableSequence(series, other->second)) continue;

        Names shared;
        std::ranges::set_intersection(series.names, other->second.names, std::inserter(shared, shared.end()));
        if (shared.size() > 1) fixed.merge(shared);
    }
    return fixed;
}

// Replaces the only number in a name, such as a process ID, with an asterisk. Returns nothing if there is not
// exactly one, or if it may be part of a hexadecimal ID.
std::optional<std::string> withoutOnlyNumber(std::string_view name) {
    const std::size_t start = name.find_first_of(kDigits), end = name.find_last_of(kDigits) + 1;
    if (start == std::string_view::npos || name.find_first_not_of(kDigits, start) < end) return std::nullopt;

    std::string_view before = name.substr(0, start);
    const std::string_view after = name.substr(end);
    const std::string letters = std::string(before.substr(before.find_last_of(kSeparators) + 1))
                                    .append(after.substr(0, after.find_first_of(kSeparators)));
    if (!letters.empty() && letters.find_first_not_of("abcdefABCDEF") == std::string::npos)
        return std::nullopt;

    if (before == "-" || before.ends_with("--")) before.remove_suffix(1); // The number is negative.
    return std::string(before).append("*").append(after);
}

// Returns true if a word of the text may be part of a timestamp or a process ID, which two runs often share.
bool hasNumericWord(std::string_view text) {
    constexpr int kLeastDigits = 4;
    int digits = 0;
    for (const char c : text) {
        if (kSeparators.find(c) != std::string_view::npos) digits = 0;
        if (isDigit(c) && ++digits == kLeastDigits) return true;
    }
    return false;
}

// The beginnings and endings of names that may surround a random ID. Each is delimited by a separator. Random
// IDs can contain separators too, so they could share a very short affix by accident.
struct Affixes {
    Names prefixes, suffixes;
    std::set<std::string>
        aroundNumbers; // Patterns of names with one number, whose affixes need no separator.

    void add(std::string_view name) {
        if (const auto pattern = withoutOnlyNumber(name)) aroundNumbers.insert(*pattern);

        const auto isUsable = [](std::string_view affix) {
            return affix.size() >= 3 && !hasNumericWord(affix);
        };
        for (std::size_t at = 0; at < name.size(); ++at) {
            if (kSeparators.find(name[at]) == std::string_view::npos) continue;
            if (isUsable(name.substr(0, at + 1))) prefixes.insert(name.substr(0, at + 1));
            if (isUsable(name.substr(at))) suffixes.insert(name.substr(at));
        }
    }

    // Replaces everything between the longest known prefix and suffix with an asterisk.
    std::string generalise(std::string_view name) const {
        if (const auto pattern = withoutOnlyNumber(name); pattern && aroundNumbers.contains(*pattern))
            return *pattern;

        std::size_t start = name.size();
        while (start > 0 && !prefixes.contains(name.substr(0, start)))
            --start;
        std::size_t end = start;
        while (end < name.size() && !suffixes.contains(name.substr(end)))
            ++end;
        return std::string(name.substr(0, start)) + "*" + std::string(name.substr(end));
    }
};

bool matchesName(std::string_view pattern, std::string_view name) {
    return matchesWithWildcard(pattern, name, '*', [&](std::size_t element, std::size_t item) {
        if (pattern[element] != '#' || !isDigit(name[item]))
            return singleStepIf(pattern[element] == name[item]);

        const std::size_t end = std::min(name.find_first_not_of(kDigits, item), name.size());
        return std::optional(PatternStep{.items = end - item});
    });
}

} // namespace

std::string withoutNumbers(std::string_view text, std::size_t leastDigits) {
    std::string masked;
    while (!text.empty()) {
        const std::size_t digits = std::min(text.find_first_not_of(kDigits), text.size());
        const std::size_t length = std::max<std::size_t>(digits, 1);
        masked += digits >= leastDigits ? "#" : text.substr(0, length);
        text.remove_prefix(length);
    }
    return masked;
}

std::map<std::string, std::string> patternsOf(const UsedPaths& paths, const UsedPaths& otherRun) {
    const Names ours = namesIn(paths), theirs = namesIn(otherRun);
    const Names fixed = namesWithFixedNumbers(paths, otherRun);
    Affixes affixes;
    for (const std::string_view name : theirs)
        if (!ours.contains(name)) affixes.add(name);

    const auto patternOfName = [&](std::string_view name) -> std::string {
        if (!isUtf8(name) || withoutControls(name) != name) return "*"; // It could not be printed or typed.
        if (fixed.contains(name)) return std::string(name);

        const std::string_view stem = withoutSequence(name);
        if (theirs.contains(stem) || stem.empty()) return withoutNumbers(name, kSequenceDigits);

        // A random ID can itself end with many digits.
        const std::string pattern = affixes.generalise(stem);
        return stem == name || pattern.ends_with('*') ? pattern : pattern + "#";
    };

    std::map<std::string, std::string> patterns;
    for (const auto& [path, clients] : paths) {
        std::string& pattern = patterns[path];
        for (const std::string_view name : splitAt(path, '/'))
            pattern += patternOfName(name) + "/";
        pattern.pop_back();
    }
    return patterns;
}

bool matchesSubtree(std::string_view pattern, std::string_view path) {
    while (!pattern.empty())
        if (path.empty() || !matchesName(takeUntil(pattern, '/'), takeUntil(path, '/'))) return false;
    return true;
}

bool matchesPattern(std::string_view pattern, std::string_view path) {
    return pattern.ends_with('/') == path.ends_with('/') && matchesSubtree(pattern, path) &&
           std::ranges::count(pattern, '/') == std::ranges::count(path, '/');
}

} // namespace zk::faultsearch
