// Chooses random subsets of the keys in which two generated documents differ, and checks the true result.
#include "lines/keyed_changes.h"

#include "lines/line_outline.h"
#include "syntax/check.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>

namespace zk::lines {
namespace {

using syntax::Syntax;

// A key's name starts with that of its parent, so it is unique. A key with children has no value.
struct GeneratedKey {
    std::string name, value = {};
    std::vector<GeneratedKey> children = {};
};

// "@" is replaced by the name, and "$" by the value.
struct KeyFormat {
    Syntax syntax;
    std::string head, open, setting, close, tail;
    int levels;
};

const KeyFormat kKeyFormats[] = {{Syntax::Yaml, "# settings\n", "@:\n", "@: $\n", "", "", 3},
                                 {Syntax::Json, "{\n", "\"@\": {\n", "\"@\": $\n", "}\n", "}\n", 3},
                                 {Syntax::Xml, "<all>\n", "<@>\n", "<@>$</@>\n", "</@>\n", "</all>\n", 3},
                                 {Syntax::Properties, "", "", "@=$\n", "", "", 1},
                                 {Syntax::Plain, "", "section @ {\n", "@ = $;\n", "}\n", "", 3}};

std::vector<GeneratedKey> randomKeys(const std::string& parent, int levels, bool changesForms,
                                     std::mt19937& random) {
    std::vector<GeneratedKey> keys{{parent + "z", "0"}}; // No block can become empty.
    for (const char letter : {'a', 'b', 'c', 'd', 'e'}) {
        if (random() % 3 == 0) continue;

        GeneratedKey& key = keys.emplace_back(GeneratedKey{parent + letter});
        if (levels > 1 && letter < 'c' && (!changesForms || random() % 4 != 0))
            key.children = randomKeys(key.name, levels - 1, changesForms, random);
        else
            key.value = std::to_string(random() % 2);
    }
    std::ranges::shuffle(keys, random);
    return keys;
}

std::string renderedKeys(const std::vector<GeneratedKey>& keys, const KeyFormat& format) {
    std::string text;
    for (const GeneratedKey& key : keys) {
        const auto add = [&](const std::string& pattern) {
            if (!pattern.empty()) text.append(2 * (key.name.size() - 2), ' ');
            for (const char character : pattern)
                if (character == '@' || character == '$')
                    text += character == '@' ? key.name : key.value;
                else
                    text += character;
        };
        add(key.children.empty() ? format.setting : format.open);
        text += renderedKeys(key.children, format);
        if (!key.children.empty()) add(format.close);
    }
    return text;
}

std::string renderedDocument(const std::vector<GeneratedKey>& keys, const KeyFormat& format) {
    const std::string text = format.head + renderedKeys(keys, format) + format.tail;
    return format.syntax == Syntax::Json ? withJsonSeparators(text) : text;
}

// Returns the destination with the chosen keys of the source, and collects the keys that differ.
std::vector<GeneratedKey> withChosenKeys(const std::vector<GeneratedKey>& destination,
                                         const std::vector<GeneratedKey>& source,
                                         const std::set<std::string>& chosen,
                                         std::set<std::string>& differing) {
    std::vector<GeneratedKey> result;
    for (const GeneratedKey& key : destination) {
        const auto other = std::ranges::find(source, key.name, &GeneratedKey::name);
        if (other != source.end() && other->value == key.value) {
            result.push_back(
                {key.name, key.value, withChosenKeys(key.children, other->children, chosen, differing)});
            continue;
        }

        differing.insert(key.name);
        if (!chosen.contains(key.name))
            result.push_back(key);
        else if (other != source.end())
            result.push_back(*other);
    }

    for (const GeneratedKey& key : source) {
        if (std::ranges::count(destination, key.name, &GeneratedKey::name) > 0) continue;
        differing.insert(key.name);
        if (chosen.contains(key.name)) result.push_back(key);
    }
    return result;
}

std::string keyNameIn(std::string_view line) {
    const std::size_t start = line.find('K');
    if (start == std::string_view::npos) return {};
    return std::string(line.substr(start, line.find_first_not_of("Kabcdez", start) - start));
}

// Returns each line without its comma, after the names of the blocks that enclose it by indentation.
std::vector<std::string> qualifiedLines(const std::string& text) {
    std::vector<std::string> lines, open;
    for (std::string_view line : linesOf(text)) {
        open.resize(line.find_first_not_of(' ') / 2);
        line = trimmedLine(line);
        if (line.ends_with(',')) line.remove_suffix(1);

        std::string& qualified = lines.emplace_back();
        for (const std::string& block : open)
            qualified += block + '/';
        qualified += line;
        open.push_back(keyNameIn(line));
    }
    return lines;
}

TEST(KeyedChanges, AnySubsetOfKeysGivesAValidDocumentWithExactlyThoseKeysChanged) {
    for (const unsigned seed : zk::test::SeedRange(1500)) {
        std::mt19937 random(seed);
        const KeyFormat& format = kKeyFormats[seed % std::size(kKeyFormats)];
        const bool changesForms = format.syntax != Syntax::Plain;
        const auto before = randomKeys("K", format.levels, changesForms, random);
        const auto after = randomKeys("K", format.levels, changesForms, random);
        const std::string destination = renderedDocument(before, format),
                          source = renderedDocument(after, format);
        SCOPED_TRACE(destination + "\n" + source);

        const KeyedChanges found({destination, destination}, {source, source}, format.syntax);
        const auto left = linesOf(found.texts().left.revealed), right = linesOf(found.texts().right.revealed);
        std::multiset<std::string> offered;
        std::set<std::string> chosenKeys, differing;
        std::vector<bool> chosen;
        for (const Change& change : found.changes()) {
            std::string name;
            for (std::size_t line = change.aFrom; name.empty() && line < change.aTo; ++line)
                name = keyNameIn(left[line]);
            for (std::size_t line = change.bFrom; name.empty() && line < change.bTo; ++line)
                name = keyNameIn(right[line]);

            offered.insert(name);
            chosen.push_back(random() % 2 == 0);
            if (chosen.back()) chosenKeys.insert(name);
        }

        const std::string expected =
            renderedDocument(withChosenKeys(before, after, chosenKeys, differing), format);
        ASSERT_EQ(offered, std::multiset(differing.begin(), differing.end()));

        const std::string result = found.textWith(chosen);
        ASSERT_TRUE(std::ranges::is_permutation(qualifiedLines(result), qualifiedLines(expected))) << result;
        ASSERT_TRUE(format.syntax == Syntax::Plain || syntax::canParse(result, format.syntax)) << result;
        ASSERT_FALSE(found.problemOf(chosen)) << result;
        ASSERT_EQ(found.textWith(std::vector(chosen.size(), false)), destination);
    }
}

TEST(KeyedChanges, AKeyThatHasMovedKeepsItsPlaceAndItsComment) {
    const KeyedChanges found("a=1\n\n# size\nb=1\nc=1\n", "c=2\n\n# size\nb=1\n# new\nd=1\ne=1\na=1\n",
                             Syntax::Properties);
    EXPECT_TRUE(found.differsInOrder());
    ASSERT_EQ(found.changes().size(), 3U);
    EXPECT_EQ(found.textWith({true, false, true}), "a=1\n\n# size\nb=1\n# new\nd=1\nc=2\n");
}

TEST(KeyedChanges, AnEmptyLineDoesNotTurnAKeyIntoARemoval) {
    const KeyedChanges found("a=1\n\n\nb=1\n", "\n\na=1\nb=1\n", Syntax::Properties);
    for (std::size_t index = 0; index < found.changes().size(); ++index) {
        std::vector<bool> chosen(found.changes().size());
        chosen[index] = true;
        EXPECT_EQ(std::ranges::count(found.textWith(chosen), '='), 2);
    }
}

TEST(KeyedChanges, AContinuedPropertyIsOneChange) {
    const KeyedChanges found("a=1,\\\n  2\nb=1\n", "a=1,\\\n  3,\\\n  4\nb=1\n", Syntax::Properties);
    EXPECT_EQ(found.changes(), (std::vector<Change>{{0, 2, 0, 3}}));
}

// The last key also closes the object, so it cannot change places with another one.
TEST(KeyedChanges, RemovingAKeyThatBothTextsHaveIsAProblem) {
    const KeyedChanges found("{\n\"a\": 1,\n\"b\": 1,\n\"c\": 1}\n", "{\n\"b\": 1,\n\"c\": 1,\n\"a\": 1}\n",
                             Syntax::Json);
    ASSERT_EQ(found.changes().front(), (Change{1, 2, 1, 1}));
    std::vector<bool> chosen(found.changes().size());
    chosen.front() = true;
    EXPECT_TRUE(found.problemOf(chosen));
}

} // namespace
} // namespace zk::lines
