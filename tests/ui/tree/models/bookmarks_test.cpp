#include "ui/tree/models/bookmarks.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>

namespace viv {
namespace {

TEST(Bookmarks, StayOfEachConnectionWithEveryLetter) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("settings.ini"));
    const QString one = QStringLiteral("one"), other = QStringLiteral("other");
    {
        QSettings settings(file, QSettings::IniFormat);
        Bookmarks bookmarks(settings);
        bookmarks.toggle(one, "/b");
        bookmarks.toggle(one, "/a\n%, \"x\"");
        bookmarks.toggle(other, "/b");
        bookmarks.toggle(other, "/b");
    }
    QSettings settings(file, QSettings::IniFormat);
    const Bookmarks bookmarks(settings);
    EXPECT_EQ(bookmarks.of(one), (std::vector<std::string>{"/b", "/a\n%, \"x\""}));
    EXPECT_TRUE(bookmarks.of(other).empty());
    EXPECT_TRUE(bookmarks.has(one, "/b"));
    EXPECT_FALSE(bookmarks.has(other, "/b"));
}

TEST(Bookmarks, FollowAConnectionThatIsRenamed) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Bookmarks bookmarks(settings);
    const QString one = QStringLiteral("one"), other = QStringLiteral("other");
    for (const auto& [connection, path] :
         {std::pair(one, "/a"), std::pair(one, "/b"), std::pair(other, "/b")})
        bookmarks.toggle(connection, path);
    bookmarks.rename(one, other);
    EXPECT_TRUE(bookmarks.of(one).empty());
    EXPECT_EQ(bookmarks.of(other), (std::vector<std::string>{"/b", "/a"}));
    EXPECT_EQ(Bookmarks(settings).of(other).size(), 2U);
}

TEST(Bookmarks, TheOldestGoesBeyondTheBound) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    Bookmarks bookmarks(settings);
    const QString one = QStringLiteral("one");
    for (std::size_t each = 0; each <= Bookmarks::kAtMost; ++each)
        bookmarks.toggle(one, "/n" + std::to_string(each));
    EXPECT_EQ(bookmarks.of(one).size(), Bookmarks::kAtMost);
    EXPECT_EQ(bookmarks.of(one).front(), "/n1");
}

} // namespace
} // namespace viv
