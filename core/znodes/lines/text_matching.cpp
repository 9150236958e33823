#include "lines/text_matching.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>

namespace zk::lines {
namespace {

constexpr std::string_view kValueSeparators = " \t\"',;=<>[]{}";
constexpr std::string_view kPartSeparators = " \t\"',;=<>[]{}.:/-_#0123456789";

constexpr std::size_t kHeadLines = 3; // An entry usually starts with what identifies it.

std::vector<std::string_view> splitEntry(std::span<const std::string_view> lines,
                                         std::string_view separators) {
    std::vector<std::string_view> words;
    for (const std::string_view line : lines)
        for (std::size_t start = line.find_first_not_of(separators); start < line.size();) {
            const std::size_t end = line.find_first_of(separators, start);
            words.push_back(line.substr(start, end - start));
            start = line.find_first_not_of(separators, end);
        }
    return words;
}

// Returns true for a flag, and for a number such as "0.5" or "30s", but not for an address.
bool isQuantity(std::string_view word) {
    if (word == "true" || word == "false") return true;

    const std::string_view number =
        word.substr(0, word.find_last_not_of("bBdgGhikKmMs%") + 1); // npos + 1 is 0.
    return !number.empty() && number.find_first_not_of("-.0123456789") == std::string_view::npos &&
           std::ranges::count(number, '.') <= 1;
}

std::vector<std::string_view> textWithoutQuantities(std::span<const std::string_view> lines) {
    std::vector<std::string_view> words = splitEntry(lines, kValueSeparators);
    std::erase_if(words, isQuantity);
    return words;
}

std::span<const std::string_view> headOfEntry(const TextBlock& entry) {
    return std::span(entry).first(std::min(entry.size(), kHeadLines));
}

bool headsDifferOnlyInDigits(const TextBlock& one, const TextBlock& other) {
    return splitEntry(headOfEntry(one), kPartSeparators) == splitEntry(headOfEntry(other), kPartSeparators);
}

// Returns the same number for equal entries. The numbers ascend in the order of the lists.
PerSide<std::vector<std::size_t>> numberedByText(const PerSide<std::vector<TextBlock>>& entries) {
    std::map<TextBlock, std::size_t> numberOfText;
    PerSide<std::vector<std::size_t>> numbers;
    for (const WhichSide side : kBothSides)
        for (const TextBlock& entry : entries[side])
            numbers[side].push_back(numberOfText.try_emplace(entry, numberOfText.size()).first->second);
    return numbers;
}

// Returns the whole values, such as "db1.example.com:80", and the names in them, such as "db" and "example".
std::set<std::string_view> wordsOfEntry(const TextBlock& entry) {
    std::set<std::string_view> words;
    for (const std::string_view separators : {kValueSeparators, kPartSeparators})
        for (const std::string_view word : splitEntry(entry, separators))
            words.insert(word);

    // Different entries often have the same number by coincidence, and each entry of a YAML list has a
    // hyphen.
    std::erase_if(words, [](std::string_view word) {
        return word.find_first_not_of("-0123456789") == std::string_view::npos;
    });
    return words;
}

bool shareAnyWord(const TextBlock& one, const TextBlock& other) {
    const std::set<std::string_view> words = wordsOfEntry(one);
    return std::ranges::any_of(wordsOfEntry(other),
                               [&](std::string_view word) { return words.contains(word); });
}

// The entries of each side by their numbers, which ascend in the order of the list.
using NumberedEntries = PerSide<std::map<std::size_t, const TextBlock*>>;

// Maps the number of an entry to the total length of the words that it shares with each entry of the other
// side.
using SharedWeights = std::map<std::size_t, std::map<std::size_t, std::size_t>>;

SharedWeights weighSharedWords(const NumberedEntries& entries) {
    std::map<std::string_view, PerSide<std::vector<std::size_t>>> owners;
    for (const WhichSide side : kBothSides)
        for (const auto& [number, entry] : entries[side])
            for (const std::string_view word : wordsOfEntry(*entry))
                owners[word][side].push_back(number);

    SharedWeights weights;
    for (const auto& [word, numbers] : owners) {
        if (numbers.left.size() != 1 || numbers.right.size() != 1) continue;

        weights[numbers.left.front()][numbers.right.front()] += word.size();
        weights[numbers.right.front()][numbers.left.front()] += word.size();
    }
    return weights;
}

// Returns the entry that shares the most with this one, or the entry itself if no single one does.
std::size_t closestEntryTo(std::size_t number, const SharedWeights& weights) {
    const auto candidates = weights.find(number);
    if (candidates == weights.end()) return number;

    std::size_t closest = number, most = 0;
    for (const auto& [other, weight] : candidates->second) {
        if (weight >= most) closest = weight > most ? other : number;
        most = std::max(most, weight);
    }
    return closest;
}

// Maps the number of each right entry that has a left version to the number of that version.
std::map<std::size_t, std::size_t> leftVersionsOf(NumberedEntries entries) {
    std::map<std::size_t, std::size_t> versions;
    const SharedWeights weights = weighSharedWords(entries);
    for (const auto& [number, entry] : entries.right) {
        const std::size_t closest = closestEntryTo(number, weights);
        if (closest != number && closestEntryTo(closest, weights) == number) versions[number] = closest;
    }

    for (const auto& [right, left] : versions) {
        entries.left.erase(left);
        entries.right.erase(right);
    }
    if (entries.left.size() != entries.right.size()) return versions;

    auto left = entries.left.begin();
    for (const auto& [number, entry] : entries.right) {
        if (shareAnyWord(*left->second, *entry)) versions[number] = left->first;
        ++left;
    }
    return versions;
}

} // namespace

PerSide<std::vector<std::size_t>> matchEntries(const PerSide<std::vector<TextBlock>>& entries) {
    PerSide<std::vector<std::size_t>> numbers = numberedByText(entries);

    // Entries that match already are counted too: a text that several entries share identifies none of them.
    for (const bool readsOnlyHead : {false, true}) {
        std::map<std::vector<std::string_view>, PerSide<std::vector<std::size_t>>> owners;
        for (const WhichSide side : kBothSides)
            for (std::size_t index = 0; index < entries[side].size(); ++index) {
                const TextBlock& entry = entries[side][index];
                owners[textWithoutQuantities(readsOnlyHead ? headOfEntry(entry) : entry)][side].push_back(
                    index);
            }

        for (const auto& [text, indexes] : owners)
            if (indexes.left.size() == 1 && indexes.right.size() == 1)
                numbers.right[indexes.right.front()] = numbers.left[indexes.left.front()];
    }

    const std::set<std::size_t> onLeft(numbers.left.begin(), numbers.left.end());
    const bool hasMatch =
        std::ranges::any_of(numbers.right, [&](std::size_t number) { return onLeft.contains(number); });
    if (!hasMatch && std::ranges::equal(entries.left, entries.right, headsDifferOnlyInDigits))
        numbers.right = numbers.left;
    return numbers;
}

PerSide<std::vector<std::size_t>> matchTexts(const PerSide<std::vector<TextBlock>>& entries) {
    PerSide<std::vector<std::size_t>> numbers = numberedByText(entries);
    NumberedEntries unmatched;
    for (const WhichSide side : kBothSides)
        for (std::size_t index = 0; index < entries[side].size(); ++index)
            unmatched[side][numbers[side][index]] = &entries[side][index];
    for (const std::size_t number : numbers.right)
        if (unmatched.left.erase(number) > 0) unmatched.right.erase(number);

    const std::map<std::size_t, std::size_t> leftVersions = leftVersionsOf(std::move(unmatched));
    for (std::size_t& number : numbers.right)
        if (leftVersions.contains(number)) number = leftVersions.at(number);
    return numbers;
}

} // namespace zk::lines
