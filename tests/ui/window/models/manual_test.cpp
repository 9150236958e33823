// Tests the manual's list of pages and its search.
#include "ui/window/models/manual.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QTemporaryDir>

namespace viv {
namespace {

const QString kPages = QStringLiteral(VIV_TESTS_DIR "/../resources/help");

class SmallManual : public testing::Test {
  protected:
    void write(const char* name, const char* text) {
        QFile file(folder.filePath(QString::fromLatin1(name)));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(text) > 0);
    }
    void SetUp() override {
        write("index.md", "# The manual\n\n## Window\n- [Tree](tree.md): znodes\n\n## Servers\n"
                          "- [Not written](later.md)\n- [Logs](logs.md)\n");
        write("tree.md", "# The tree\n\n<!-- a comment\nof two lines -->\nZnodes and their log.\n");
        write("logs.md", "# Logs and snapshots\n\nWhere znodes are stored.\n");
    }
    std::string found(const char* words) const {
        const Manual manual(folder.path());
        QStringList files;
        for (const std::size_t at : manual.search(QString::fromLatin1(words)))
            files += manual.pages()[at].file;
        return files.join(QLatin1Char(' ')).toStdString();
    }

    QTemporaryDir folder;
};

TEST_F(SmallManual, HasThePagesOfItsIndexInTheirOrder) {
    const Manual manual(folder.path());
    ASSERT_EQ(manual.pages().size(), 3U);
    const ManualPage& tree = manual.pages()[1];
    EXPECT_EQ(tree.title, QStringLiteral("Tree"));
    EXPECT_EQ(tree.group, QStringLiteral("Window"));
    EXPECT_EQ(tree.text, QStringLiteral("# The tree\n\nZnodes and their log.\n"));
    EXPECT_EQ(manual.page(QStringLiteral("logs.md"))->group, QStringLiteral("Servers"));
    EXPECT_EQ(manual.page(QStringLiteral("later.md")), nullptr);
}

TEST_F(SmallManual, FindsEveryWordInAnyCaseAndTitlesFirst) {
    EXPECT_EQ(found(""), "index.md tree.md logs.md");
    EXPECT_EQ(found("ZNODES  stored"), "logs.md");
    EXPECT_EQ(found("log"), "logs.md index.md tree.md");
    EXPECT_EQ(found("comment"), "");
}

TEST_F(SmallManual, TakesThePagesThatAreTranslatedFirst) {
    ASSERT_TRUE(QDir(folder.path()).mkdir(QStringLiteral("zh_CN")));
    write("zh_CN/index.md", "# 手册\n\n## 窗口\n- [树](tree.md)\n- [日志](logs.md)\n");
    write("zh_CN/tree.md", "# 树\n");
    const Manual manual(folder.path(), folder.filePath(QStringLiteral("zh_CN")));
    ASSERT_EQ(manual.pages().size(), 3U);
    EXPECT_EQ(manual.pages()[1].text, QStringLiteral("# 树\n"));
    EXPECT_EQ(manual.pages()[2].title, QStringLiteral("日志"));
    EXPECT_TRUE(manual.pages()[2].text.startsWith(QStringLiteral("# Logs")));
}

TEST(ManualTest, EveryPageIsInTheIndex) {
    const Manual manual(kPages);
    const QStringList files = QDir(kPages).entryList({QStringLiteral("*.md")});
    ASSERT_FALSE(files.isEmpty());
    for (const QString& file : files) {
        const ManualPage* page = manual.page(file);
        ASSERT_NE(page, nullptr) << file.toStdString() << " is missing in resources/help/index.md";
        EXPECT_FALSE(page->title.isEmpty()) << file.toStdString() << " has no title";
    }
}

TEST(ManualTest, StandardTermsFindTheRelevantPages) {
    const Manual manual(kPages);
    const std::pair<const char*, std::vector<const char*>> searches[] = {
        {"comment", {"configuration.md", "formats.md"}},
        {"compressed", {"browse.md", "commands.md", "configuration.md", "formats.md"}},
        {"not supported", {"commands.md", "configuration.md", "connect.md", "lessons.md"}}};
    for (const auto& [term, files] : searches) {
        const QString words = QString::fromLatin1(term);
        QStringList found;
        // The search matches each word separately, so this also checks for the whole phrase.
        for (const std::size_t at : manual.search(words))
            if (manual.pages()[at].text.simplified().contains(words, Qt::CaseInsensitive))
                found += manual.pages()[at].file;
        for (const char* file : files)
            EXPECT_TRUE(found.contains(QLatin1String(file))) << '"' << term << "\" does not find " << file;
    }
}

TEST(ManualTest, AnchorsMatchGitHub) {
    EXPECT_EQ(anchorOf(QStringLiteral("In the console")), QStringLiteral("in-the-console"));
    EXPECT_EQ(anchorOf(QStringLiteral("2.1 Handshake: `ConnectRequest`, v1")),
              QStringLiteral("21-handshake-connectrequest-v1"));
}

} // namespace
} // namespace viv
