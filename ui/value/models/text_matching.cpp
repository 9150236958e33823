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
    words.erase("-"); // It starts every entry of a YAML list.
    return words;
}

// Settings often have the same number by coincidence, whereas a long name rarely repeats.
std::size_t weightOfWord(std::string_view word) {
    return word.find_first_not_of("0123456789") == std::string_view::npos ? 1 : 1 + word.size();
}

// Maps the number of an entry to the weight of the words that it shares with each entry of the other side.
using SharedWeights = std::map<std::size_t, std::map<std::size_t, std::size_t>>;

SharedWeights weighSharedWords(const PerSide<std::map<std::size_t, const TextBlock*>>& entries) {
    std::map<std::string_view, PerSide<std::vector<std::size_t>>> owners;
    for (const WhichSide side : kBothSides)
        for (const auto& [number, entry] : entries[side])
            for (const std::string_view word : wordsOfEntry(*entry))
                owners[word][side].push_back(number);

    SharedWeights weights;
    for (const auto& [word, numbers] : owners) {
        if (numbers.left.size() != 1 || numbers.right.size() != 1) continue;

        weights[numbers.left.front()][numbers.right.front()] += weightOfWord(word);
        weights[numbers.right.front()][numbers.left.front()] += weightOfWord(word);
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

} // namespace

PerSide<std::vector<std::size_t>> matchTexts(const PerSide<std::vector<TextBlock>>& entries) {
    std::map<TextBlock, std::size_t> numberOfText;
    PerSide<std::vector<std::size_t>> numbers;
    PerSide<std::map<std::size_t, const TextBlock*>> unmatched;
    for (const WhichSide side : kBothSides)
        for (const TextBlock& entry : entries[side]) {
            numbers[side].push_back(numberOfText.try_emplace(entry, numberOfText.size()).first->second);
            unmatched[side][numbers[side].back()] = &entry;
        }
    for (const std::size_t number : numbers.right)
        if (unmatched.left.erase(number) > 0) unmatched.right.erase(number);

    const SharedWeights weights = weighSharedWords(unmatched);
    for (std::size_t& number : numbers.right) {
        const std::size_t closest = closestEntryTo(number, weights);
        if (closestEntryTo(closest, weights) == number) number = closest;
    }
    return numbers;
}

} // namespace viv
