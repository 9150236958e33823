// Chooses single changes between two values.
#include "lines/line_merge.h"
#include "tests/seeds.h"
#include "ui/value/models/line_changes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>

namespace viv::test {
namespace {

std::optional<LineChanges> changesOfValues(const std::string& destination, const std::string& source) {
    return LineChanges::between(documentOf(destination, "/a", {}), documentOf(source, "/a", {}));
}

std::string withChosenChanges(const std::string& destination, const std::string& source,
                              const std::vector<bool>& chosen) {
    const LineChanges changes = changesOfValues(destination, source).value();
    EXPECT_EQ(changes.changes().size(), chosen.size());
    return changes.changes().size() == chosen.size() ? changes.apply(chosen).bytes.value() : "";
}

// The way in which a text is stored. Its lines may be empty, and a last empty one is a final line end.
struct StoredForm {
    explicit StoredForm(std::mt19937& random)
        : lineEnd(random() % 2 == 0 ? "\n" : "\r\n"), isUtf16(random() % 3 == 0),
          isCompressed(random() % 3 == 0) {}

    std::string bytesOf(const std::vector<std::string>& lines) const {
        std::string text = "# settings";
        for (const std::string& line : lines)
            text += lineEnd + line;
        if (isUtf16) text = encoded(text, "\xff\xfe", "UTF-16LE").bytes.value();
        return isCompressed ? zk::formats::packed(text, Packing::Gzip) : text;
    }

    std::string lineEnd;
    bool isUtf16, isCompressed;
};

std::vector<std::string> randomSettings(std::mt19937& random) {
    const std::array<std::string, 6> names{"host: ", "password: ", "  size=", "名称: ", "- ", ""};
    const std::array<std::string, 3> values{"", "one", "two"};

    std::vector<std::string> lines(1 + random() % 9);
    for (std::string& line : lines) {
        line = names[random() % names.size()];
        line += values[random() % values.size()];
    }
    return lines;
}

// Applies the chosen changes to plain lists of lines. The changes also count the heading of the text.
std::vector<std::string> expectedSettings(std::vector<std::string> lines,
                                          const std::vector<std::string>& source,
                                          const std::vector<Change>& changes,
                                          const std::vector<bool>& chosen) {
    const auto at = [](auto& list, std::size_t line) { return list.begin() + std::ptrdiff_t(line) - 1; };
    for (std::size_t index = changes.size(); index-- > 0;) {
        if (!chosen[index]) continue;
        const Change& change = changes[index];
        lines.erase(at(lines, change.aFrom), at(lines, change.aTo));
        lines.insert(at(lines, change.aFrom), at(source, change.bFrom), at(source, change.bTo));
    }
    return lines;
}

TEST(LineChanges, RandomChoicesChangeOnlyTheChosenLinesAndKeepTheStoredForm) {
    for (const unsigned seed : zk::test::SeedRange(2000, 0)) {
        std::mt19937 random(seed);
        const StoredForm form(random), sourceForm(random);
        const std::vector<std::string> before = randomSettings(random), after = randomSettings(random);

        const std::optional<LineChanges> found =
            changesOfValues(form.bytesOf(before), sourceForm.bytesOf(after));
        ASSERT_TRUE(found ? before != after : std::ranges::is_permutation(before, after));
        if (!found) continue;

        // The source's keys are offered in the destination's order.
        std::vector<std::string> ordered;
        for (const std::string_view line : linesOf(found->texts().right.revealed))
            ordered.emplace_back(line.substr(0, line.size() - 1));
        ordered.erase(ordered.begin());
        ordered.resize(after.size());
        ASSERT_TRUE(std::ranges::is_permutation(ordered, after));
        ASSERT_TRUE(found->differsInOrder() || ordered == after);

        const std::vector<Change>& changes = found->changes();
        ASSERT_EQ(found->apply(std::vector(changes.size(), false)).bytes, form.bytesOf(before));
        ASSERT_EQ(found->apply(std::vector(changes.size(), true)).bytes, form.bytesOf(ordered));
        const bool writesLines =
            std::ranges::any_of(changes, [](const Change& change) { return change.bFrom < change.bTo; });
        ASSERT_EQ(!found->problemOf(std::vector(changes.size(), true)).empty(),
                  writesLines && form.isUtf16 != sourceForm.isUtf16);

        std::vector<bool> chosen;
        while (chosen.size() < changes.size())
            chosen.push_back(random() % 2 == 0);
        ASSERT_EQ(found->apply(chosen).bytes,
                  form.bytesOf(expectedSettings(before, ordered, changes, chosen)));
    }
}

// The lines of a format. "@" stands for a block's name, "%" for a key and "$" for its value.
struct BlockFormat {
    std::string path, head, open, setting, close, tail;
};

// A line of a generated text, with the block that it opens, closes or has a setting of.
struct BlockLine {
    enum class Kind { Frame, Open, Setting, Close };
    Kind kind;
    std::string text, block = {}, key = {};
};

std::vector<BlockLine> shuffledBlocks(const BlockFormat& format, std::mt19937& random) {
    std::vector<BlockLine> lines;
    const auto add = [&](BlockLine::Kind kind, const std::string& pattern, const std::string& block = {},
                         const std::string& key = {}) {
        const std::map<char, std::string> fields{
            {'@', block}, {'%', key}, {'$', std::to_string(random() % 3)}};
        for (const std::string_view line : linesOf(pattern)) {
            lines.push_back({kind, "", block, key});
            for (const char character : line)
                lines.back().text +=
                    fields.contains(character) ? fields.at(character) : std::string(1, character);
        }
    };

    std::vector<std::string> blocks{"db", "redis", "queue"};
    std::ranges::shuffle(blocks, random);
    blocks.resize(2 + random() % 2);

    add(BlockLine::Kind::Frame, format.head);
    for (const std::string& block : blocks) {
        std::vector<std::string> keys{"timeout", "port", "size"};
        std::ranges::shuffle(keys, random);
        keys.resize(2 + random() % 2);

        add(BlockLine::Kind::Open, format.open, block);
        for (const std::string& key : keys)
            add(BlockLine::Kind::Setting, format.setting, block, key);
        add(BlockLine::Kind::Close, format.close, block);
    }
    add(BlockLine::Kind::Frame, format.tail);
    return lines;
}

std::string textOfBlocks(const std::vector<BlockLine>& lines) {
    std::string text;
    for (const BlockLine& line : lines)
        text += line.text;
    return text;
}

// Returns true if each setting is in the block that it was generated for, and occurs only once.
bool settingsAreInTheirBlocks(const std::vector<BlockLine>& lines, bool hasHeadings) {
    std::map<std::string, int> counts;
    std::string block;
    for (const BlockLine& line : lines) {
        if (line.kind == BlockLine::Kind::Open) block = line.block;
        if (line.kind == BlockLine::Kind::Close) block.clear();
        if (line.kind != BlockLine::Kind::Setting) continue;
        if ((hasHeadings && line.block != block) || ++counts[line.block + '.' + line.key] > 1) return false;
    }
    return true;
}

// Returns the lines in the order of the text. Of equal lines, it prefers the one of the current block.
std::vector<BlockLine> inOrderOf(const std::string& text, std::vector<BlockLine> lines) {
    std::vector<BlockLine> ordered;
    std::string block;
    for (const std::string_view wanted : linesOf(text)) {
        auto found = std::ranges::find_if(
            lines, [&](const BlockLine& line) { return line.text == wanted && line.block == block; });
        if (found == lines.end()) found = std::ranges::find(lines, wanted, &BlockLine::text);
        if (found == lines.end()) throw std::runtime_error("The source lacks " + std::string(wanted));

        block = found->block;
        ordered.push_back(*found);
        lines.erase(found);
    }
    return ordered;
}

TEST(LineChanges, AChosenLineChangesOnlyItsOwnSettingWhenBlocksAreReordered) {
    const std::vector<BlockFormat> formats{
        {"/a.yml", "# pools\n\n", "@:\n", "  %: $\n", "", ""},
        {"/a.yml", "pools:\n", "- name: @\n", "  %: $\n", "", ""},
        {"/a.properties", "", "", "@.%=$\n", "", ""},
        {"/a.ini", "", "[@]\n", "% = $\n", "", ""},
        {"/a.toml", "", "[@] # a pool\n", "% = $\n", "", ""},
        {"/a.conf", "", "location /@\n{\n", "  % = $;\n", "}\n", ""},
        {"/a.xml", "<all>\n<!--\n<old>\n-->\n", "<@>\n", "<%>$</%>\n", "</@>\n", "</all>\n"},
        {"/a.xml", "<all>\n", "<bean id='@'>\n", "<set name='%' value='$'/>\n", "</bean>\n", "</all>\n"},
        {"/a.xml", "<all>\n", "<pool>\n<name>@</name>\n", "<%>$</%>\n", "</pool>\n", "</all>\n"},
        {"/a.json", "{\n", "\"@\": {\n", "\"%\": $,\n", "\"z\": 0},\n", "\"z\": 0}\n"}};

    for (const unsigned seed : zk::test::SeedRange(800, 0)) {
        std::mt19937 random(seed);
        const BlockFormat& format = formats[seed % formats.size()];
        const auto before = shuffledBlocks(format, random);
        auto after = shuffledBlocks(format, random);
        SCOPED_TRACE(textOfBlocks(before) + "\n" + textOfBlocks(after));

        const auto found = LineChanges::between(documentOf(textOfBlocks(before), format.path, {}),
                                                documentOf(textOfBlocks(after), format.path, {}));
        const auto sortedLines = [](const std::vector<BlockLine>& lines) {
            std::multiset<std::string> sorted;
            for (const BlockLine& line : lines)
                sorted.insert(line.block + line.text);
            return sorted;
        };
        ASSERT_EQ(found.has_value(), sortedLines(before) != sortedLines(after));
        if (!found) continue;
        after = inOrderOf(found->texts().right.revealed, after);
        ASSERT_FALSE(found->problemOf(std::vector(found->changes().size(), true)));

        for (std::size_t index = 0; index < found->changes().size(); ++index) {
            const Change& change = found->changes()[index];
            std::vector<bool> chosen(found->changes().size(), false);
            chosen[index] = true;

            if (change.aFrom < change.aTo && change.bFrom < change.bTo) {
                ASSERT_EQ(before[change.aFrom].block, after[change.bFrom].block);
                ASSERT_EQ(before[change.aFrom].key, after[change.bFrom].key);
                ASSERT_FALSE(found->problemOf(chosen));
            }

            std::vector<BlockLine> rebuilt(before.begin(), before.begin() + std::ptrdiff_t(change.aFrom));
            rebuilt.insert(rebuilt.end(), after.begin() + std::ptrdiff_t(change.bFrom),
                           after.begin() + std::ptrdiff_t(change.bTo));
            rebuilt.insert(rebuilt.end(), before.begin() + std::ptrdiff_t(change.aTo), before.end());
            ASSERT_EQ(found->apply(chosen).bytes, textOfBlocks(rebuilt));
            ASSERT_TRUE(found->problemOf(chosen) || settingsAreInTheirBlocks(rebuilt, !format.open.empty()))
                << textOfBlocks(rebuilt);
        }
    }
}

// A list whose entries have no "id", "name" or "key". "@" stands for a service and "$" for its timeout.
const std::array<BlockFormat, 4> kAnonymousLists{
    {{"/a.xml", "<beans>\n", "", "  <dubbo:service interface=\"com.shop.@\" timeout=\"$\"/>\n", "",
      "</beans>\n"},
     {"/a.xml", "<all>\n", "", "<origin host='@'>\n  <a/>\n  <timeout>$</timeout>\n  <b/>\n</origin>\n", "",
      "</all>\n"},
     {"/a.yml", "configs:\n", "", "- side: consumer\n  applications: [@]\n  parameters:\n    timeout: $\n",
      "", ""},
     {"/a.json", "[\n", "", "{\n  \"timeout\": $,\n  \"url\": \"http://@/v1\"\n},\n", "", "null\n]\n"}}};

struct ServiceEntry {
    std::string service;
    unsigned timeout;
};

std::vector<ServiceEntry> randomServices(std::mt19937& random) {
    std::vector<ServiceEntry> entries;
    for (const char* service : {"orders", "payment", "stock", "users"})
        entries.push_back({service, 1000 * unsigned(1 + random() % 3)});
    return entries;
}

std::string textOfServices(const BlockFormat& format, const std::vector<ServiceEntry>& entries) {
    std::string text = format.head;
    for (const ServiceEntry& entry : entries) {
        text += format.setting;
        text.replace(text.find('@'), 1, entry.service);
        text.replace(text.find('$'), 1, std::to_string(entry.timeout));
    }
    return text + format.tail;
}

TEST(LineChanges, EachChangedEntryOfAListWithoutIdentifiersIsOneChange) {
    for (const unsigned seed : zk::test::SeedRange(400, 0)) {
        std::mt19937 random(seed);
        const BlockFormat& format = kAnonymousLists[seed % kAnonymousLists.size()];
        const std::vector<ServiceEntry> before = randomServices(random), after = randomServices(random);

        std::vector<bool> chosen;
        std::vector<ServiceEntry> expected = before;
        for (std::size_t index = 0; index < before.size(); ++index) {
            if (before[index].timeout == after[index].timeout) continue;

            chosen.push_back(random() % 2 == 0);
            if (chosen.back()) expected[index] = after[index];
        }
        if (chosen.empty()) continue;

        const LineChanges found =
            LineChanges::between(documentOf(textOfServices(format, before), format.path, {}),
                                 documentOf(textOfServices(format, after), format.path, {}))
                .value();
        ASSERT_EQ(found.changes().size(), chosen.size()) << textOfServices(format, after);
        ASSERT_EQ(found.apply(chosen).bytes, textOfServices(format, expected));
        ASSERT_FALSE(found.problemOf(chosen));
    }
}

TEST(LineChanges, EntriesWhoseAddressesAllDifferAreMatchedInOrder) {
    const auto rule = [](const std::string& network, const std::vector<std::string>& timeouts) {
        std::string text = "configs:\n";
        for (std::size_t index = 0; index < timeouts.size(); ++index)
            text += "- addresses: [" + network + std::to_string(index) + "]\n  timeout: " + timeouts[index] +
                    "\n";
        return text;
    };
    EXPECT_EQ(withChosenChanges(rule("10.1.3.", {"300", "500"}), rule("10.9.3.", {"500", "800"}),
                                {false, true, false, false}),
              rule("10.1.3.", {"500", "500"}));
}

TEST(LineChanges, ANewLastLineStaysInItsBlockBeforeABlockThatOnlyTheDestinationHas) {
    const std::vector<BlockFormat> formats{{"/a.yml", "pools:\n", "  @:\n", "    %: 1\n", "", "rules: 1\n"},
                                           {"/a.toml", "", "\n[@] # a pool\n", "% = 1\n", "", ""},
                                           {"/a.conf", "", "location /@ {\n", "  % 1;\n", "}\n", ""}};
    for (const unsigned seed : zk::test::SeedRange(100, 0)) {
        std::mt19937 random(seed);
        const BlockFormat& format = formats[seed % formats.size()];
        const std::size_t shared = 1 + random() % 3, extra = 1 + random() % 2;
        const auto text = [&](std::size_t blocks, bool hasNewLine) {
            std::string all = format.head;
            for (std::size_t index = 0; index < blocks; ++index) {
                all += format.open + format.setting;
                all.replace(all.find('@'), 1, "ds_" + std::to_string(index))
                    .replace(all.find('%'), 1, "size");
                if (hasNewLine && index + 1 == shared)
                    all.append(format.setting).replace(all.find('%'), 1, "idle");
                all += format.close;
            }
            return all + format.tail;
        };

        const LineChanges found =
            LineChanges::between(documentOf(text(shared + extra, false), format.path, {}),
                                 documentOf(text(shared, true), format.path, {}))
                .value();
        ASSERT_EQ(found.changes().size(), 1 + extra) << text(shared, true);
        std::vector<bool> chosen(1 + extra, false);
        chosen.front() = true;
        ASSERT_EQ(found.apply(chosen).bytes, text(shared + extra, true));
        ASSERT_FALSE(found.problemOf(chosen));
    }
}

TEST(LineChanges, ALineAfterAnUnchosenBlockOfAnUnknownFormatHasAWarning) {
    const LineChanges found = changesOfValues("location /seat {\n}\nlocation /pay {\ntimeout 5;\n}\n",
                                              "location /seat {\ntimeout 30;\n}\n")
                                  .value();
    std::vector<bool> chosen;
    for (const Change& change : found.changes())
        chosen.push_back(change.bFrom < change.bTo);
    EXPECT_TRUE(found.mayMisplaceLines(chosen));
    EXPECT_FALSE(found.mayMisplaceLines(std::vector(chosen.size(), true)));
    EXPECT_FALSE(changesOfValues("[a]\nx = 1\ny = 1\n", "[a]\nx = 2\ny = 2\n")
                     .value()
                     .mayMisplaceLines({false, true}));
}

TEST(LineChanges, AMergeWithoutConflictsKeepsAnEditInItsEntryWhenTheListIsReordered) {
    int merged = 0;
    for (const unsigned seed : zk::test::SeedRange(400, 0)) {
        std::mt19937 random(seed);
        const BlockFormat& format = kAnonymousLists[seed % kAnonymousLists.size()];
        const std::vector<ServiceEntry> base = randomServices(random);
        std::vector<ServiceEntry> mine = base, theirs = base;
        ServiceEntry& edited = mine[random() % mine.size()];
        edited.timeout = 9000;
        std::ranges::shuffle(theirs, random);

        const LineMerge merge(textOfServices(format, base), textOfServices(format, mine),
                              textOfServices(format, theirs));
        if (merge.conflicts() > 0) continue;

        ++merged;
        *std::ranges::find(theirs, edited.service, &ServiceEntry::service) = edited;
        ASSERT_EQ(merge.text(), textOfServices(format, theirs));
    }
    EXPECT_GT(merged, 0);
}

TEST(LineChanges, YamlDocumentsArePairedByTheirProfiles) {
    const auto document = [](const std::string& profile, const std::string& size) {
        return "---\nspring:\n  profiles: " + profile + "\nsize: " + size + "\n";
    };
    const std::string destination = document("dev", "1") + document("test", "2") + document("prod", "3");
    EXPECT_EQ(withChosenChanges(destination, document("prod", "4"), {false, true}),
              document("dev", "1") + document("test", "2") + document("prod", "4"));
}

TEST(LineChanges, ANewLineNextToAChangedOneIsChosenSeparately) {
    EXPECT_EQ(withChosenChanges("size: 10\n", "idle: 5\nmin: 1\nsize: 25\n", {false, true, true}),
              "min: 1\nsize: 25\n");
}

TEST(LineChanges, OnlyVersionsOfOneLineShareAChange) {
    EXPECT_EQ(withChosenChanges("a=1\nreplica=db2\nz=1\n", "a=1\ntimeout=3000\nz=1\n", {false, true}),
              "a=1\nreplica=db2\ntimeout=3000\nz=1\n");
    EXPECT_EQ(withChosenChanges("a=1\nalpha\n", "a=1\nbeyond\n", {true, false}), "a=1\n");
    EXPECT_EQ(withChosenChanges("a=1\nserver1\n", "a=1\nserver2\n", {true}), "a=1\nserver2\n");
    EXPECT_EQ(withChosenChanges("a=1\n", "a = 2\n", {true}), "a = 2\n");
    EXPECT_EQ(withChosenChanges("on", "disabled", {true}), "disabled");
}

TEST(LineChanges, ReportsTheChangesToMaskedText) {
    const auto changesMaskedText = [](const std::string& password) {
        const std::string source = "uri: mongodb://app:" + password + "@mongo/orders?socketTimeoutMS=5000\n";
        return changesOfValues("uri: mongodb://app:prod@mongo/orders?socketTimeoutMS=1000\n", source)
            .value()
            .changesToMaskedText();
    };
    EXPECT_EQ(changesMaskedText("staging"), std::vector<bool>{true});
    EXPECT_EQ(changesMaskedText("prod"), std::vector<bool>{false});
}

TEST(LineChanges, EachLineKeepsItsOwnEnding) {
    EXPECT_EQ(withChosenChanges("a=1\nb=1\r\nc=1", "a=2\nb=2\nc=2", {false, true, false}), "a=1\nb=2\r\nc=1");
    EXPECT_TRUE(changesOfValues("a=1\r\n", "a=2\n").value().differsInLineEndings());
}

TEST(LineChanges, AddingOrRemovingTheLastJsonKeyAdjustsTheComma) {
    const std::string shorter = "{\n  \"a\": 1\n}\n", longer = "{\n  \"a\": 2,\n  \"b\": 3\n}\n";
    EXPECT_EQ(withChosenChanges(shorter, longer, {false, true}), "{\n  \"a\": 1,\n  \"b\": 3\n}\n");
    EXPECT_EQ(withChosenChanges(shorter, longer, {true, false}), "{\n  \"a\": 2\n}\n");
    EXPECT_EQ(withChosenChanges(longer, shorter, {false, true}), "{\n  \"a\": 2\n}\n");
    EXPECT_EQ(withChosenChanges(longer, shorter, {true, false}), "{\n  \"a\": 1,\n  \"b\": 3\n}\n");
}

TEST(LineChanges, CommasAreAdjustedInJsonWithComments) {
    const auto between = [](const std::string& destination, const std::string& source) {
        return LineChanges::between(documentOf(destination, "/a.json", {}),
                                    documentOf(source, "/a.json", {}));
    };
    const std::string head = "{\n/* [\"pool\n*/\n", longer = head + "\"a\": \"//2\", // x\n\"b\": 3\n}\n";
    EXPECT_EQ(between(head + "\"a\": \"//1\" // x\n}\n", longer).value().apply({false, true}).bytes,
              head + "\"a\": \"//1\", // x\n\"b\": 3\n}\n");
    EXPECT_FALSE(between(head + "\"a\": 1,\n}\n", longer)) << "An unchosen line would lose its comma.";
}

TEST(LineChanges, JsonOnOneLineStaysOnOneLine) {
    const auto json = [](const std::string& host, const std::string& size) {
        return R"({"host":")" + host + R"(","note":")" + std::string(300, 'x') + R"(","size":)" + size + "}";
    };
    EXPECT_EQ(withChosenChanges(json("prod", "10"), json("staging", "25"), {false, true}),
              json("prod", "25"));
}

TEST(LineChanges, ShortJsonIsDividedByKeyAndKeepsItsLayout) {
    EXPECT_EQ(withChosenChanges(R"({"weight":1,"sticky":true})", R"({"sticky": false, "weight": 2})",
                                {true, false}),
              R"({"weight":2,"sticky":true})");
    EXPECT_EQ(withChosenChanges("{\"a\": 1}\n", R"({"a":1,"b":[2],"c":3})", {true, false}),
              "{\"a\": 1, \"b\": [2]}\n");
    EXPECT_EQ(withChosenChanges("{}", R"({"a":1})", {true}), R"({"a":1})");

    const std::string note(90, 'x');
    EXPECT_EQ(withChosenChanges(R"({"a":1})", R"({"a":2,"b":")" + note + "\"}", {false, true}),
              R"({"a":1,"b":")" + note + "\"}");
    EXPECT_EQ(withChosenChanges(R"({"a":2,"b":")" + note + "\"}", R"({"a":1})", {false, true}), R"({"a":2})");
}

TEST(LineChanges, AValueThatCannotBeRebuiltIsOfferedOnlyWhole) {
    const std::string trailed = zk::formats::packed("a=1\nb=1\n", Packing::Gzip) + "trailer";
    EXPECT_FALSE(changesOfValues(trailed, "a=2\nb=2\n"));
    EXPECT_FALSE(changesOfValues(std::string("\0\1\n", 3), "a=2\n"));
    EXPECT_FALSE(LineChanges::between({"a=caf\xe9\n", {.encoding = "ISO-8859-1"}}, {"a=名称\n", {}}));
}

} // namespace
} // namespace viv::test
