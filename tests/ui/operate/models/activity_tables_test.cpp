#include "lines/line_diff.h"
#include "ui/operate/models/activity_difference.h"
#include "ui/operate/models/activity_tables.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>

namespace viv::test {
namespace {

zk::queries::SharedValue activityValue(const std::string& bytes) {
    zk::queries::ObservedValue value;
    value.bytes = bytes;
    value.stat.dataLength = std::int32_t(bytes.size());
    return std::make_shared<const zk::queries::ObservedValue>(std::move(value));
}

zk::queries::ActivityEntry activityChange(const zk::Buffer& before, const zk::Buffer& after) {
    zk::queries::ActivityEntry entry;
    if (before) entry.before = activityValue(*before);
    if (after) entry.after = activityValue(*after);
    return entry;
}

TEST(ActivityValuesShown, OnlyWholeWordsAndCharactersThatDifferAreMarked) {
    using Parts = std::vector<std::string_view>;
    EXPECT_EQ(changedWords("a=20 b=中文 c=é", "a=10 b=丰文 c=ĩ"), (Parts{"20", "中", "é"}));
    EXPECT_EQ(changedWords("on ", "on"), Parts{" "});
    EXPECT_EQ(changedWords("", "on"), Parts());
    const auto created = activityDifference(activityChange({}, "new"), decoderFor(nullptr));
    EXPECT_EQ(created.left.text + '|' + created.right.text, "|new");
    EXPECT_TRUE(created.right.changedRows.empty());
}

TEST(ActivityValuesShown, ALongValueIsCutAroundItsDifferenceAndABinaryOneIsHex) {
    const ValueDecoder decode = decoderFor(nullptr);
    const std::string filler(200'000, '\n');
    const std::string shown =
        activityDifference(activityChange(filler + "1" + filler, filler + "2" + filler), decode).right.text;
    EXPECT_NE(shown.find("\n2\n"), std::string::npos);
    EXPECT_LT(shown.size(), 200U);
    EXPECT_TRUE(activityDifference(activityChange("\x01", {}), decode).left.text.starts_with("00000000"));
    EXPECT_EQ(activityPreviews(activityChange({}, "\x01\x02"), decode).right,
              QStringLiteral("(binary, 2 B)"));
}

TEST(ActivityRows, DoNotPresentTheOwnerAsTheAuthor) {
    const ActivityTable table;
    const auto heading = [&](int role) {
        return table.headerData(ActivityTable::Owner, Qt::Horizontal, role).toString();
    };
    EXPECT_EQ(heading(Qt::DisplayRole), QStringLiteral("Ephemeral owner"));
    EXPECT_TRUE(heading(Qt::ToolTipRole).contains(QLatin1String("Another session may have made the change")));
}

TEST(ActivityRows, AreBoundedFilteredAndHeldWhilePaused) {
    ActivityTable table;
    const QAbstractItemModelTester tester(&table, QAbstractItemModelTester::FailureReportingMode::Fatal);
    const auto append = [&](std::size_t count, const char* path, const zk::queries::SharedValue& value) {
        zk::queries::ActivityEntry entry;
        entry.path = path;
        entry.after = value;
        table.append(std::vector(count, entry));
    };

    append(3, "/old", nullptr);
    table.setPaused(true);
    append(ActivityTable::kEntriesKept - 1, "/new", nullptr);
    EXPECT_EQ(table.rowCount(), 3);

    table.setPaused(false);
    EXPECT_EQ(table.rowCount(), int(ActivityTable::kEntriesKept));
    EXPECT_EQ(table.at(table.index(0, 0))->path, "/new");

    table.setFilter(QStringLiteral("OLD"));
    EXPECT_EQ(table.rowCount(), 1);

    append(100, "/large", activityValue(std::string(1 << 20, 'x')));
    EXPECT_EQ(table.rowCount(), 0);
    table.setFilter({});
    EXPECT_EQ(table.rowCount(), 63);
}

} // namespace
} // namespace viv::test
