#include "ui/operate/models/activity_difference.h"
#include "ui/operate/models/activity_tables.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>

namespace viv::test {
namespace {

zk::acts::SharedValue activityValue(const std::string& bytes) {
    zk::acts::ObservedValue value;
    value.bytes = bytes;
    value.stat.dataLength = std::int32_t(bytes.size());
    return std::make_shared<const zk::acts::ObservedValue>(std::move(value));
}

// Returns the text, with the parts that differ in brackets.
std::string withDifferencesInBrackets(const std::vector<ActivityDifference::Part>& parts) {
    std::string text;
    for (const ActivityDifference::Part& part : parts)
        text += part.differs ? '[' + part.text.toStdString() + ']' : part.text.toStdString();
    return text;
}

TEST(ActivityValuesShown, OnlyWholeCharactersThatDifferAreMarked) {
    const ActivityDifference found =
        activityDifference(activityValue("a=1\nb=中\nc=é"), activityValue("a=1\nb=丰\nc=ĩ"));
    EXPECT_EQ(withDifferencesInBrackets(found.before), "a=1\nb=[中\nc=é]");
    EXPECT_EQ(withDifferencesInBrackets(found.after), "a=1\nb=[丰\nc=ĩ]");
    EXPECT_EQ(withDifferencesInBrackets(activityDifference(nullptr, activityValue("new")).after), "new");
}

TEST(ActivityValuesShown, ALongValueIsCutAroundItsDifferenceAndABinaryOneIsHex) {
    const std::string filler(200'000, 'x');
    const std::string shown = withDifferencesInBrackets(
        activityDifference(activityValue(filler + "1" + filler), activityValue(filler + "2" + filler)).after);
    EXPECT_NE(shown.find("x[2]x"), std::string::npos);
    EXPECT_LE(shown.size(), ActivityDifference::kShownBytes + 8);
    EXPECT_TRUE(activityDifference(activityValue("\x01"), nullptr)
                    .before[0]
                    .text.startsWith(QLatin1String("00000000")));
    EXPECT_EQ(valuePreview(*activityValue("\x01\x02"), nullptr), QStringLiteral("(binary, 2 B)"));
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
    const auto append = [&](std::size_t count, const char* path, const zk::acts::SharedValue& value) {
        zk::acts::ActivityEntry entry;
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
