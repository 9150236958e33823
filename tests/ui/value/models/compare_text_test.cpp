// The texts that views of differences display.
#include "ui/value/models/compare_text.h"

#include "formats/packing.h"

#include <gtest/gtest.h>

namespace viv {
namespace {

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

TEST(ComparedTexts, AreDecodedUnlessThatHidesTheDifference) {
    const auto display = [decode = decoderFor(nullptr)](const zk::Buffer& left, const zk::Buffer& right) {
        return textsForComparison({decode(left, "/a"), decode(right, "/b")}).left.revealed;
    };
    const std::string compressed = zk::formats::packed("timeout 30", zk::formats::Packing::Gzip);
    EXPECT_EQ(display(compressed, "timeout 60"), "timeout 30");
    EXPECT_TRUE(display(compressed, "timeout 30").starts_with("00000000  1f 8b"));
}

TEST(ComparedTexts, ShowALineBreakThatOnlyOneSideHas) {
    EXPECT_EQ(alignLines("on\n", "on").left.text, "on↵");
    EXPECT_EQ(alignLines("on\n", "on").right.text, "on");
}

} // namespace
} // namespace viv
