// Uploading and downloading folders.
#include "formats/folder.h"

#include "base/path.h"
#include "base/text_file.h"
#include "tests/core/znodes/formats/sample_znodes.h"
#include "tests/seeds.h"
#include "tree/path.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

namespace zk::formats {
namespace {

namespace fs = std::filesystem;

class Folders : public testing::Test {
  protected:
    Folders() { fs::create_directories(folder); }
    ~Folders() override { fs::remove_all(outside); }

    FolderReport download(const Images& znodes, bool replaces = false, bool dryRun = false) const {
        return writeFolder(pathText(folder), {{}, znodes, 0, {}, 0},
                           {dryRun, [replaces](const auto&, const auto&) { return replaces; }})
            .value();
    }
    SubtreeFile upload() const { return openFileOrFolder(pathText(folder) + "/"); }
    std::string contents(const char* file) const { return readBytes(pathText(folder / file), kMiB).value(); }
    static Image znode(const std::string& path, const Buffer& value) {
        return {"/conf" + path, value, {}, {}};
    }

    const fs::path outside =
        fs::temp_directory_path() / ("viv_folder_" + std::to_string(std::random_device()()));
    const fs::path folder = outside / "conf";
};

Images randomFolderTree(unsigned seed) {
    std::vector<std::string> names{"a",  "A",       "a.xml",  "a b",   " a ",          "配置",
                                   "é",  "e\u0301", "h:2181", "a%2Fb", "a\\..\\..\\b", "nul",
                                   "-",  "a.tmp",   ".git",   ".GIT",  ".settings",    "rules.bak",
                                   "a~", "#a#",     "...",    ".a ",   "Thumbs.db",    "a.viv-1.tmp"};
    for (const std::string_view reserved : {kFolderValueFile, kOmissionsFile, kNamesFile, kAclsFile})
        names.emplace_back(reserved);
    names.insert(names.end(), {std::string(256, 'n'), std::string(900, 'n'), substituteFileName(".git")});

    std::mt19937 random(seed);
    Images znodes{{"/conf", "top", {}, {}}};
    for (int step = 0; step < 25; ++step) {
        Image& parent = znodes[random() % znodes.size()];
        const std::string path = tree::join(parent.path, names[random() % names.size()]);
        if (std::ranges::count(znodes, path, &Image::path) > 0) continue;
        if (parent.bytes == "") parent.bytes.reset(); // A folder does not distinguish these for a parent.

        Buffer value;
        if (random() % 4 != 0)
            for (char& byte : value.emplace(random() % 4 * 50, '\0'))
                byte = static_cast<char>(random());
        znodes.push_back({path, value, {}, {}});
    }

    acts::sortParentsFirst(znodes);
    return znodes;
}

TEST_F(Folders, EveryZnodeSurvivesARoundTrip) {
    for (const unsigned seed : zk::test::SeedRange(60, 0)) {
        fs::remove_all(folder);
        const Images all = randomFolderTree(seed);

        const FolderReport preview = download(all, false, true);
        ASSERT_FALSE(fs::exists(folder));
        const FolderReport report = download(all);

        const SubtreeFile read = upload();
        ASSERT_EQ(shown(read.branch.znodes), shown(all)) << read.problem;
        ASSERT_TRUE(report.omissions.empty() && read.branch.omissions.empty());
        ASSERT_EQ(std::distance(fs::directory_iterator(outside), fs::directory_iterator()), 1);
        ASSERT_EQ(download(all).unchanged, report.created.size());
#ifdef __linux__
        ASSERT_EQ(preview.created, report.created);
#endif

        // Git does not store empty folders.
        for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder))
            ASSERT_FALSE(entry.is_directory() && fs::is_empty(entry)) << entry;
    }
}

TEST_F(Folders, AListOfNamesCannotPublishGitOrLeaveTheSubtree) {
    const std::string header = std::string(kNamesHeader) + "\n";
    for (const std::string& text :
         {header + ".git", header + ".env/a", header + substituteFileName("..") + "/..",
          header + substituteFileName("a/b") + "/a/b", std::string("vivarium-names 2\n")}) {
        std::ofstream(folder / kNamesFile) << text;
        EXPECT_NE(upload().problem.english().find("damaged"), std::string::npos) << text;
    }
}

TEST_F(Folders, AnUploadIsIncompleteIfTheListOfNamesIsLost) {
    download({znode("", {}), znode("/.git", "x")});
    fs::remove(folder / kNamesFile);
    EXPECT_EQ(upload().branch.leftOut, 1U);
}

TEST_F(Folders, AFileIsReplacedOnlyWithConsentAndNoneIsDeleted) {
    for (const char* file : {"a", "b", "other", "zknode.data"})
        std::ofstream(folder / file) << "mine";
    const Images znodes{znode("", ""), znode("/a", "new"), znode("/b", {}), znode("/b/c", "")};
    EXPECT_EQ(download(znodes).omissions.size(), 4U);
    EXPECT_EQ(download(znodes, true, true).replaced, (std::vector<std::string>{"zknode.data", "a", "b"}));
    EXPECT_EQ(contents("a"), "mine");
    EXPECT_EQ(download(znodes, true).stale, std::vector<std::string>{"other"});
    EXPECT_EQ(contents("a"), "new");
    EXPECT_EQ(contents("zknode.data"), "");
    EXPECT_EQ(contents("b/c") + contents("other"), "mine");
    EXPECT_FALSE(writeFolder(pathText(folder / "other"), {{}, znodes, 0, {}, 0}, {}));
}

// A repeated name behaves on every file system as "a" and "A" do on one that ignores case.
TEST_F(Folders, AnEquivalentNameNeverReplacesItsSibling) {
    const FolderReport report = download({znode("", {}), znode("/a", "first"), znode("/a", "second")}, true);
    EXPECT_TRUE(report.omissions.empty());
    EXPECT_EQ(contents("a"), "first");
    EXPECT_EQ(contents(substituteFileName("a").c_str()), "second");
    EXPECT_NE(upload().problem.english().find("two files for the znode a"), std::string::npos);
}

TEST_F(Folders, NamesThatCouldLeaveTheFolderAreRejected) {
    for (const char* name : {"..\\a", "C:a", "a.", "a ", "NUL", "com1.txt", "aux .c", "a?"}) {
        EXPECT_FALSE(isUsableFileName(name, true)) << name;
        EXPECT_TRUE(isUsableFileName(name, false)) << name;
    }
    EXPECT_TRUE(isUsableFileName("common.txt", true));
    EXPECT_EQ(download({znode("", {}), znode("/..", "x"), znode("/../a", "x"), znode("//a", "x")}, true)
                  .omissions.size(),
              3U);
    EXPECT_FALSE(fs::exists(outside / "a"));
}

#ifndef _WIN32
TEST_F(Folders, SymbolicLinksNeverLeadOutOfTheFolder) {
    std::ofstream(outside / "file") << "mine";
    std::ofstream(folder / ".env") << "secret";
    fs::create_symlink(outside / "file", folder / "a");
    fs::create_directory_symlink(outside, folder / "b");
    fs::create_symlink(outside / "new", folder / "zknode.data");
    EXPECT_EQ(download({znode("", "x"), znode("/a", "x"), znode("/b", {}), znode("/b/file", "x")}, true)
                  .omissions.size(),
              4U);
    EXPECT_EQ(contents("../file"), "mine");
    EXPECT_FALSE(fs::exists(outside / "new"));
    const SubtreeFile read = upload();
    EXPECT_EQ(shown(read.branch.znodes), shown({znode("", {})}));
    EXPECT_EQ(read.branch.leftOut, 3U);
    EXPECT_TRUE(read.warning.english().ends_with("skipped: .env."));
}

TEST_F(Folders, AnUploadFollowsLinksWithinTheFolder) {
    fs::create_directories(folder / "..2026/sub");
    std::ofstream(folder / "..2026/sub/a") << "x";
    std::ofstream(folder / ".env") << "secret";
    const std::pair<const char*, const char*> links[] = {{"..data", "..2026"}, {"sub", "..data/sub"},
                                                         {"b", "sub/a"},       {"sub/loop", "."},
                                                         {"self", "self"},     {"env", ".env"}};
    for (const auto& [link, target] : links)
        fs::create_symlink(target, folder / link);

    EXPECT_EQ(shown(upload().branch.znodes),
              shown({znode("", {}), znode("/b", "x"), znode("/sub", {}), znode("/sub/a", "x")}));
    EXPECT_EQ(upload().branch.leftOut, 3U);
}

TEST_F(Folders, LeftoversAreSkippedAndListed) {
    const auto leftovers = {
        "a~", "#a#", "a.BAK", "a.orig", "a_LOCAL_4711.xml", "Thumbs.db", "Icon\r", "a:Zone.Identifier"};
    const auto ordinary = {"bak", "#1", "DB_REMOTE_3306", "Icon", "auto.save"};
    for (const auto& names : {leftovers, ordinary})
        for (const char* name : names)
            std::ofstream(folder / name) << "x";

    const subtrees::SubtreeContents read = upload().branch;
    EXPECT_EQ(read.znodes.size(), ordinary.size() + 1);
    EXPECT_EQ(read.omissions.size(), leftovers.size());
    EXPECT_EQ(read.leftOut, 0U);
}

TEST_F(Folders, ADownloadOmitsWhatIsTooDeepToUpload) {
    Images znodes{znode("", "top")};
    while (znodes.size() <= kMaxImportDepth)
        znodes.push_back({znodes.back().path + "/d", "value", {}, {}});

    const FolderReport report = download(znodes);
    ASSERT_EQ(report.omissions.size(), 1U);
    EXPECT_EQ(report.omissions.front().path, znodes.back().path);
    EXPECT_EQ(upload().branch.znodes.size(), kMaxImportDepth);
}

TEST_F(Folders, AnUploadHasLimitsAndCanBeStopped) {
    fs::path deepest = folder;
    for (std::size_t level = 1; level < kMaxImportDepth; ++level)
        fs::create_directory(deepest /= "d");
    EXPECT_EQ(upload().problem, Sentence());
    EXPECT_TRUE(openFileOrFolder(pathText(folder), [] { return true; }).problem);
    std::ofstream(deepest / "file") << "x";
    EXPECT_NE(upload().problem.english().find("100 levels"), std::string::npos);
    fs::rename(deepest / "file", folder / "file");
    fs::resize_file(folder / "file", kValueFileLimit + 1);
    EXPECT_NE(upload().branch.omissions.at(0).reason.english().find("64 MiB"), std::string::npos);

    fs::resize_file(folder / "file", kValueFileLimit);
    for (const char* name : {"1", "2", "3", "4"})
        fs::create_symlink("file", folder / name);
    EXPECT_NE(upload().problem.english().find("256 MiB"), std::string::npos);
}
#endif

} // namespace
} // namespace zk::formats
