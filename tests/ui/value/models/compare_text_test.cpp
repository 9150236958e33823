// The texts that views of differences display.
#include "ui/value/models/compare_text.h"

#include "formats/packing.h"
#include "values/validity.h"

#include <gtest/gtest.h>

#include <QLocale>

#include <random>

namespace viv {
namespace {

TEST(ComparedTexts, StateThatTheComparisonGaveUp) {
    std::mt19937 random(1);
    PerSide<std::string> texts{"left\n", "right\n"};
    for (int line = 0; line < 140'000; ++line)
        for (const WhichSide side : kBothSides)
            texts[side] += random() % 2 == 0 ? "0\n" : "1\n";

    const AlignedText aligned = alignLines(texts.left, texts.right).right;
    EXPECT_TRUE(aligned.masked.starts_with("The texts differ too much")) << aligned.masked.substr(0, 80);
    EXPECT_EQ(std::vector(aligned.numbers.begin(), aligned.numbers.begin() + 2), (std::vector{0, 1}));
}

TEST(ComparedTexts, AreAlignedFoldedAndBounded) {
    const std::string common = "1\n2\n3\n4\n5\n6\n7\n8\n";
    const PerSide<AlignedText> aligned = alignLines(common + "old\nend", common + "new\r\nmore\nend");
    EXPECT_EQ(aligned.left.text, "… 5 identical lines\n6\n7\n8\nold\n\nend");
    EXPECT_EQ(aligned.right.text, "… 5 identical lines\n6\n7\n8\nnew\u240d\nmore\nend");
    EXPECT_EQ(aligned.left.changedRows, std::vector<int>{4});
    EXPECT_EQ(aligned.right.changedRows, (std::vector<int>{4, 5}));

    const AlignedText cut = alignLines("", std::string(kMaxAlignedRows + 10, '\n')).right;
    EXPECT_EQ(cut.changedRows.size(), std::size_t(kMaxAlignedRows));
    EXPECT_TRUE(cut.text.ends_with("The rest is not shown."));
}

TEST(ComparedTexts, HaveTheTrueNumberOfChangedLinesOrNone) {
    const auto summaryOf = [](const std::string& before, const std::string& after) {
        return changeSummary({documentOf(before, "/a", {}), documentOf(after, "/a", {})}).toStdString();
    };
    std::string before, after;
    for (int number = 0; number < 1100; ++number) {
        before += "r" + std::to_string(number) + ".host=old\nport=80\n";
        after += "r" + std::to_string(number) + ".host=new\nport=80\n";
    }
    EXPECT_EQ(summaryOf(before, after), QLocale().toString(1100).toStdString() + " lines differ");

    constexpr int kLines = 140'000;
    before.clear();
    after.clear();
    for (int number = 0; number < kLines; ++number) {
        before += std::to_string(number) + '\n';
        after += std::to_string(kLines - number) + '\n';
    }
    EXPECT_EQ(summaryOf(before, after), "too many differences to count");
}

TEST(ComparedTexts, AreDecodedUnlessThatHidesTheDifference) {
    const auto display = [decode = decoderFor(nullptr)](const zk::Buffer& left, const zk::Buffer& right) {
        return textsForComparison({decode(left, "/a"), decode(right, "/b")}).before.revealed;
    };
    const std::string compressed = zk::formats::packed("timeout 30", zk::formats::Packing::Gzip);
    EXPECT_EQ(display(compressed, "timeout 60"), "timeout 30");
    EXPECT_EQ(display(compressed, "timeout 30"), "timeout 30");

    std::string withTimestamp = compressed;
    ++withTimestamp[4];
    EXPECT_TRUE(display(compressed, withTimestamp).starts_with("00000000  1f 8b"));
}

TEST(ComparedTexts, EveryDifferenceThatDecodingHidesGetsAWarning) {
    using zk::formats::Packing;
    const auto storedForms = [](const std::string& line) {
        const std::string text = "# 订单服务配置，请勿手动修改\n" + line;
        const std::string gbk = encoded(text, {}, "GBK").bytes.value();
        return std::vector<std::string>{text,
                                        "\xEF\xBB\xBF" + text,
                                        gbk,
                                        encoded(text, "\xFF\xFE", "UTF-16LE").bytes.value(),
                                        packed(text, Packing::Gzip),
                                        packed(text, Packing::Zlib),
                                        packed(gbk, Packing::Gzip),
                                        packed(text, Packing::Gzip) + packed("rule=deny", Packing::Gzip)};
    };
    if (std::ranges::count(encodings(), "GBK") == 0) GTEST_SKIP() << "This build of Qt has no GBK.";

    const std::vector<std::string> before = storedForms("timeout=30\n"), after = storedForms("timeout=60\n");
    const zk::values::Decode decode = contentDecoder(decoderFor(nullptr));
    for (std::size_t from = 0; from < before.size(); ++from)
        for (std::size_t to = 0; to < after.size(); ++to) {
            const zk::Buffer current = before[from];
            const zk::Sentence warning = zk::values::checkValue("/a", &current, after[to], decode);
            EXPECT_EQ(warning.empty(), from == to) << from << " to " << to << ": " << warning;
        }
}

TEST(ComparedTexts, IncludePropertiesInWindows1252) {
    if (std::ranges::count(encodings(), "windows-1252") == 0) GTEST_SKIP() << "This build of Qt lacks it.";

    const auto textOf = [](const std::string& bytes) {
        return readableText(documentOf(bytes, "/a.properties", {}));
    };
    EXPECT_EQ(textOf("# l\x92\xE9t\xE9 \x96 2\nfee=5 \x80\n"), "# l’été – 2\nfee=5 €\n");
    for (const char* other : {"a=\x83\x65", "a=\x93\xFA\x96\x7B", "a=it\xE2\x80\x99s \xFC", "a=\x80\x01"})
        EXPECT_FALSE(textOf(other)) << other;
}

TEST(ComparedTexts, ShowALineBreakThatOnlyOneSideHas) {
    EXPECT_EQ(alignLines("on\n", "on").left.text, "on↵");
    EXPECT_EQ(alignLines("on\n", "on").right.text, "on");
}

} // namespace
} // namespace viv
