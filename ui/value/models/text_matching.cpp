#include "ui/value/models/text_matching.h"

#include <algorithm>
#include <map>
#include <set>

namespace viv {
namespace {

constexpr std::string_view kValueSeparators = " \t\"',;=<>[]{}";
constexpr std::string_view kPartSeparators = " \t\"',;=<>[]{}.:/-_#0123456789";

// Returns the whole values, such as "db1.example.com:80", and the names in them, such as "db" and "example".
std::set<std::string_view> wordsOfEntry(const TextBlock& entry) {
    std::set<std::string_view> words;
    for (const std::string_view line : entry)
        for (const std::string_view separators : {kValueSeparators, kPartSeparators})
            for (std::size_t start = line.find_first_not_of(separators); start < line.size();) {
                const std::size_t end = line.find_first_of(separators, start);
                words.insert(line.substr(start, end - start));
                start = line.find_first_not_of(separators, end);
            }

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

PerSide<std::vector<std::size_t>> matchTexts(const PerSide<std::vector<TextBlock>>& entries) {
    std::map<TextBlock, std::size_t> numberOfText;
    PerSide<std::vector<std::size_t>> numbers;
    NumberedEntries unmatched;
    for (const WhichSide side : kBothSides)
        for (const TextBlock& entry : entries[side]) {
            numbers[side].push_back(numberOfText.try_emplace(entry, numberOfText.size()).first->second);
            unmatched[side][numbers[side].back()] = &entry;
        }
    for (const std::size_t number : numbers.right)
        if (unmatched.left.erase(number) > 0) unmatched.right.erase(number);

    const std::map<std::size_t, std::size_t> leftVersions = leftVersionsOf(std::move(unmatched));
    for (std::size_t& number : numbers.right)
        if (leftVersions.contains(number)) number = leftVersions.at(number);
    return numbers;
}

} // namespace viv
