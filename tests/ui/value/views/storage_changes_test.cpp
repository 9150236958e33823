// A difference in how a text is stored is never hidden, and a promoted line keeps its bytes or has a warning.
#include "formats/packing.h"
#include "tests/seeds.h"
#include "ui/value/models/line_changes.h"
#include "ui/value/views/diff_dialog.h"

#include <gtest/gtest.h>

#include <array>
#include <random>

namespace viv::test {
namespace {

struct TextStorage {
    std::string encoding, mark, lineEnd;
    bool isCompressed = false;

    std::string bytesOf(const std::vector<std::string>& lines) const {
        std::string text;
        for (const std::string& line : lines)
            text += line + lineEnd;
        const std::string bytes = encoded(text, mark, encoding).bytes.value();
        return isCompressed ? zk::formats::packed(bytes, Packing::Gzip) : bytes;
    }
};

TextStorage randomTextStorage(std::mt19937& random) {
    const std::array<std::pair<const char*, const char*>, 5> forms{{{"UTF-8", ""},
                                                                    {"UTF-8", "\xEF\xBB\xBF"},
                                                                    {"ISO-8859-1", ""},
                                                                    {"UTF-16LE", ""},
                                                                    {"UTF-16LE", "\xFF\xFE"}}};
    const auto& [encoding, mark] = forms[random() % forms.size()];
    return {encoding, mark, random() % 2 == 0 ? "\n" : "\r\n", random() % 3 == 0};
}

ValueDocument storedProperties(const std::string& bytes) {
    return documentOf(bytes, "/a.properties", {});
}

TEST(StorageChanges, AreStatedByEveryViewAndMarkNoLine) {
    for (const unsigned seed : zk::test::SeedRange(300, 0)) {
        std::mt19937 random(seed);
        const TextStorage from = randomTextStorage(random), to = randomTextStorage(random);
        const bool isEdited = random() % 2 == 0;
        const PerSide<ValueDocument> values{
            storedProperties(from.bytesOf({"owner=Müller", "limit=5"})),
            storedProperties(to.bytesOf({"owner=Müller", isEdited ? "limit=6" : "limit=5"}))};

        const TextChange change = textsForComparison(values);
        const bool changesEncoding =
            from.encoding != to.encoding || from.mark != to.mark || from.isCompressed != to.isCompressed;
        std::vector<std::string> views{differencesOf(change).text.masked, alignLines(change).right.masked,
                                       changeSummary(values).toStdString()};
        if (const auto lines = LineChanges::between(values.left, values.right))
            views.push_back(differencesOf(*lines).text.masked);

        for (const std::string& view : views) {
            ASSERT_EQ(view.find("The encoding changes") != std::string::npos, changesEncoding) << view;
            ASSERT_EQ(view.find("The line endings") != std::string::npos, from.lineEnd != to.lineEnd) << view;
        }
        ASSERT_EQ(alignLines(change).right.changedRows.size(), isEdited ? 1U : 0U);
        ASSERT_EQ(differencesOf(change).places > 0, values.left.raw() != values.right.raw());
        ASSERT_EQ(values.right.words().endsWith(u"BOM"), !to.mark.empty());
    }
}

TEST(StorageChanges, APromotedLineKeepsItsBytesOrHasAWarning) {
    for (const unsigned seed : zk::test::SeedRange(300, 0)) {
        std::mt19937 random(seed);
        const TextStorage from = randomTextStorage(random), to = randomTextStorage(random);
        const std::string kept = random() % 2 == 0 ? "city=Bonn" : "city=Köln", promoted = "fee=Gebühr";
        const LineChanges changes =
            LineChanges::between(storedProperties(to.bytesOf({"fee=none", kept, "limit=5"})),
                                 storedProperties(from.bytesOf({promoted, kept, "limit=6"})))
                .value();

        TextStorage expected = to;
        const bool isAscii = kept == "city=Bonn" && to.mark.empty() && to.encoding != "UTF-16LE";
        if (isAscii) expected.encoding = from.encoding == "UTF-16LE" ? "UTF-8" : from.encoding;

        ASSERT_EQ(changes.apply({true, false}).bytes, expected.bytesOf({promoted, kept, "limit=5"}));
        ASSERT_EQ(changes.problemOf({true, false}).empty(), expected.encoding == from.encoding);
    }
}

TEST(StorageChanges, APromotedLineThatLosesItsEscapesHasAWarning) {
    const auto json = [](const std::string& name) {
        return documentOf("{\n\"name\": \"" + name + "\"\n}", "/a.json", {});
    };
    EXPECT_FALSE(LineChanges::between(json("x"), json("M\\u00fcller")).value().problemOf({true}).empty());
    EXPECT_TRUE(LineChanges::between(json("x"), json("Müller")).value().problemOf({true}).empty());
}

} // namespace
} // namespace viv::test
