// The list of differences, and the side-by-side texts of the Compare page.
#include "ui/operate/models/compare_model.h"
#include "ui/value/models/compare_text.h"

#include "formats/packing.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>

namespace viv {
namespace {

TEST(DifferenceList, SelectsOnlyVisibleRowsAndKeepsCheckMarks) {
    using Kind = Difference::Kind;
    DifferenceModel model;
    const QAbstractItemModelTester tester(&model);
    const std::vector<Difference> all{{"/new", Kind::OnlyLeft},
                                      {"/new/child", Kind::OnlyLeft},
                                      {"/newer", Kind::ValueAndAcl},
                                      {"/secret", Kind::Unreadable, zk::Sentence::data("denied")}};
    model.setDifferences(all);
    ASSERT_TRUE(model.setData(model.index(0, 0), int(Qt::Checked), Qt::CheckStateRole));
    EXPECT_EQ(model.selection(), (std::vector<bool>{true, true, false, false}));
    model.checkAll(true);
    EXPECT_EQ(model.selection(), (std::vector<bool>{true, true, true, false}));

    model.setFilter(DifferenceModel::Filter::Acl, {});
    EXPECT_EQ(model.selection(), (std::vector<bool>{false, false, true, false}));
    model.setFilter(DifferenceModel::Filter::All, QStringLiteral("CHILD"));
    EXPECT_EQ(model.selected(Kind::OnlyLeft), 1);
    EXPECT_EQ(model.count(DifferenceModel::Filter::Unreadable), 1);

    model.setFilter(DifferenceModel::Filter::All, {});
    model.setDifferences({{"/added", Kind::Value}, {"/new", Kind::OnlyRight}, all[2]}, model.checked());
    EXPECT_EQ(model.selection(), (std::vector<bool>{false, false, true}));
    EXPECT_EQ(model.rowNear("/new/child"), 2);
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

TEST(ComparedTexts, AreDecodedUnlessThatHidesTheDifference) {
    const auto display = [](const zk::Buffer& left, const zk::Buffer& right) {
        PerSide<ZnodeReply> replies;
        replies.left.status = replies.right.status = ZnodeReply::Status::Present;
        replies.left.value = left;
        replies.right.value = right;
        return compareForDisplay(replies, replies, {"/a", "/b"});
    };
    const std::string compressed = zk::formats::packed("timeout 30", zk::formats::Packing::Gzip);
    const PerSide<ComparedZnode> decoded = display(compressed, "timeout 60");
    EXPECT_EQ(decoded.left.value.text, "timeout 30");
    EXPECT_TRUE(decoded.left.summary.contains(QLatin1String("gzip")));
    EXPECT_TRUE(display(compressed, "timeout 30").left.value.text.starts_with("00000000  1f 8b"));
    const PerSide<ComparedZnode> blank = display(std::nullopt, "");
    EXPECT_EQ(blank.left.summary, QLatin1String("null"));
    EXPECT_EQ(blank.right.summary, QLatin1String("empty"));
}

TEST(ComparedTexts, AnAclIsNotMarkedIfTheOtherSideSpecifiesNone) {
    PerSide<ZnodeReply> replies;
    replies.left.status = replies.right.status = ZnodeReply::Status::Present;
    replies.left.acl = zk::jute::openAcl();
    EXPECT_TRUE(compareForDisplay(replies, replies, {"/a", "/b"}).left.acl.changedRows.empty());
    replies.right.acl = {{1, {"world", "anyone"}}};
    EXPECT_FALSE(compareForDisplay(replies, replies, {"/a", "/b"}).left.acl.changedRows.empty());
}

TEST(ComparedTexts, ShowALineBreakThatOnlyOneSideHas) {
    EXPECT_EQ(alignLines("on\n", "on").left.text, "on↵");
    EXPECT_EQ(alignLines("on\n", "on").right.text, "on");
}

} // namespace
} // namespace viv
