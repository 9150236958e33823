#include "storage/data_disk.h"
#include "tests/core/protocol/storage/fixture.h"

#include <filesystem>
#include <fstream>
#include <sys/stat.h>
#include <unistd.h>

namespace zk::storage {
namespace {

// The disk of this system, on a directory that goes with the test.
class SystemDisk : public testing::Test {
  protected:
    SystemDisk()
        : root_(std::filesystem::temp_directory_path() /
                ("storage_test." + std::to_string(testing::UnitTest::GetInstance()->random_seed()) + "." +
                 testing::UnitTest::GetInstance()->current_test_info()->name() + "." +
                 std::to_string(reinterpret_cast<std::uintptr_t>(this)))) {
        std::filesystem::remove_all(root_);
        std::filesystem::create_directories(root_);
    }
    ~SystemDisk() override {
        std::error_code tooLong; // for the standard library on Windows
        std::filesystem::remove_all(root_, tooLong);
    }

    std::string path(const std::string& name) const { return root_.string() + "/" + name; }

    std::filesystem::path root_;
    std::unique_ptr<Disk> disk_ = systemDisk();
};

TEST_F(SystemDisk, FileKeepsWhatWasWritten) {
    auto file = disk_->create(path("a"));
    ASSERT_TRUE(file);
    ASSERT_TRUE((*file)->write(0, "hello"));
    ASSERT_TRUE((*file)->write(3, "p me"));
    ASSERT_TRUE((*file)->sync());
    EXPECT_EQ(*(*file)->read(0, 100), "help me");
    EXPECT_EQ(*(*file)->read(5, 1), "m");
    EXPECT_EQ(*(*file)->read(7, 1), "");
    EXPECT_EQ(*readFile(*disk_, path("a")), "help me");
    ASSERT_TRUE((*file)->truncate(4));
    EXPECT_EQ(*(*file)->size(), 4u);
    ASSERT_TRUE((*file)->truncate(10));
    EXPECT_EQ(*(*file)->read(0, 100), std::string("help\0\0\0\0\0\0", 10));
}

#if defined(__linux__)
// Nobody may write a program that runs, not even root.
TEST_F(SystemDisk, WhatMayOnlyBeReadIsRead) {
    ASSERT_FALSE(disk_->open("/proc/self/exe"));
    const auto file = disk_->openToRead("/proc/self/exe");
    ASSERT_TRUE(file) << file.error().message();
    const auto bytes = (*file)->read(0, 4);
    ASSERT_TRUE(bytes) << bytes.error().message();
    EXPECT_TRUE(bytes->starts_with("\x7f"
                                   "ELF"));
}
#endif

TEST_F(SystemDisk, TellsWhoHasADirectoryLocked) {
    EXPECT_EQ(lockOwner(root_.string()), std::nullopt);
    {
        const auto lock = disk_->lock(root_.string());
        ASSERT_TRUE(lock);
        EXPECT_EQ(lockOwner(root_.string()), long(::getpid()));
    }
    EXPECT_EQ(lockOwner(root_.string()), std::nullopt) << "the file is still there";
}

TEST_F(SystemDisk, CreateEmptiesWhatIsThere) {
    ASSERT_TRUE(replaceFile(*disk_, path("a"), "old"));
    ASSERT_TRUE(disk_->create(path("a")));
    EXPECT_EQ(*readFile(*disk_, path("a")), "");
}

TEST_F(SystemDisk, MissingFileIsNamed) {
    const auto file = disk_->open(path("nothing"));
    ASSERT_FALSE(file);
    EXPECT_EQ(file.error().code, make_error_code(Errc::Missing));
    EXPECT_NE(file.error().message().find(path("nothing")), std::string::npos);
    EXPECT_FALSE(disk_->remove(path("nothing")));
    EXPECT_FALSE(disk_->rename(path("nothing"), path("b")));
    EXPECT_FALSE(*disk_->exists(path("nothing")));
    EXPECT_TRUE(disk_->list(path("nothing"))->empty());
}

TEST_F(SystemDisk, DirectoriesAreMadeAndListed) {
    ASSERT_TRUE(disk_->makeDirectories(path("x/y/z")));
    ASSERT_TRUE(disk_->makeDirectories(path("x/y/z")));
    ASSERT_TRUE(replaceFile(*disk_, path("x/b"), "1"));
    ASSERT_TRUE(replaceFile(*disk_, path("x/a"), "2"));
    EXPECT_EQ(*disk_->list(path("x")), (std::vector<std::string>{"a", "b", "y"}));
    EXPECT_GT(*disk_->freeBytes(path("x")), 0u);
}

TEST_F(SystemDisk, NamesHaveBlanksAndAnyLettersAndAnyLength) {
    std::string folder = path("my data/数据 é");
    for (int depth = 0; depth < 6; ++depth)
        folder += "/" + std::string(50, 'x');
    ASSERT_TRUE(disk_->makeDirectories(folder));
    ASSERT_TRUE(replaceFile(*disk_, folder + "/日志", "one"));
    EXPECT_EQ(*disk_->list(folder), std::vector<std::string>{"日志"});
    EXPECT_EQ(*readFile(*disk_, folder + "/日志"), "one");
    EXPECT_EQ(*disk_->list(path("my data")), std::vector<std::string>{"数据 é"});
    EXPECT_TRUE(disk_->lock(folder));
}

TEST_F(SystemDisk, FileInTheWayOfADirectoryIsAnError) {
    ASSERT_TRUE(replaceFile(*disk_, path("x"), "a file"));
    const auto done = disk_->makeDirectories(path("x/y"));
    ASSERT_FALSE(done);
    EXPECT_NE(done.error().message().find(path("x")), std::string::npos);
}

TEST_F(SystemDisk, ReplaceFileReplaces) {
    ASSERT_TRUE(replaceFile(*disk_, path("a"), "one"));
    ASSERT_TRUE(replaceFile(*disk_, path("a"), "2"));
    EXPECT_EQ(*readFile(*disk_, path("a")), "2");
    EXPECT_EQ(*disk_->list(root_.string()), std::vector<std::string>{"a"});
}

TEST_F(SystemDisk, ReplacingChangesNoOtherFile) {
    const std::vector<std::string> names{"r.html", "r.html.tmp", "r.html.viv-0.tmp"};
    for (const std::string& name : names)
        std::ofstream(path(name)) << name;
    const auto whileWriting = [&](File& file) -> Result<void> {
        const auto all = disk_->list(root_.string());
        EXPECT_EQ(all->size(), names.size() + 1);
        EXPECT_TRUE(isTemporaryName(all->back())) << all->back();
        EXPECT_TRUE(replaceFile(*disk_, path("r.html"), "a concurrent writer"));
        return file.write(0, "new");
    };
    ASSERT_TRUE(replaceFile(*disk_, path("r.html"), whileWriting));
    const auto failing = [](File&) -> Result<void> { return Error{Errc::Io, Sentence::data("full")}; };
    EXPECT_EQ(replaceFile(*disk_, path("r.html"), failing).error().message(), "full");
    EXPECT_EQ(*disk_->list(root_.string()), names);
    for (const std::string& name : names)
        EXPECT_EQ(*readFile(*disk_, path(name)), name == "r.html" ? "new" : name);
    EXPECT_FALSE(isTemporaryName("r.html.tmp"));
    EXPECT_FALSE(isTemporaryName("r.viv-.tmp"));
    EXPECT_TRUE(replaceFile(*disk_, path(std::string(250, 'n')), "a name near the limit"));
}

#if !defined(_WIN32)
// What others may do with it; 0: it is not there.
mode_t modeOf(const std::string& path) {
    struct stat status{};
    return ::stat(path.c_str(), &status) == 0 ? status.st_mode & 0777 : 0;
}

TEST_F(SystemDisk, AReplacedFileIsReadByThoseWhoReadItBefore) {
    ASSERT_TRUE(replaceFile(*disk_, path("zoo.cfg"), "one"));
    for (const mode_t mode : {0600U, 0640U, 0664U}) {
        ASSERT_EQ(::chmod(path("zoo.cfg").c_str(), mode), 0);
        ASSERT_TRUE(replaceFile(*disk_, path("zoo.cfg"), "two"));
        EXPECT_EQ(modeOf(path("zoo.cfg")), mode);
    }
}

TEST_F(SystemDisk, ReplacingFollowsLinksAndKeepsThem) {
    ASSERT_TRUE(disk_->makeDirectories(path("other")));
    std::filesystem::create_symlink("other/second", path("first"));
    std::filesystem::create_symlink("../target", path("other/second"));
    ASSERT_TRUE(replaceFile(*disk_, path("first"), "created through a dangling link"));
    ASSERT_EQ(::chmod(path("target").c_str(), 0600), 0);
    ASSERT_TRUE(replaceFile(*disk_, path("first"), "new"));
    EXPECT_TRUE(std::filesystem::is_symlink(path("first")));
    EXPECT_TRUE(std::filesystem::is_symlink(path("other/second")));
    EXPECT_EQ(*readFile(*disk_, path("target")), "new");
    EXPECT_EQ(modeOf(path("target")), 0600U);

    std::filesystem::create_symlink("loop", path("loop"));
    EXPECT_FALSE(replaceFile(*disk_, path("loop"), "new"));
    EXPECT_TRUE(std::filesystem::is_symlink(path("loop")));
}

TEST_F(SystemDisk, ReplacingRefusesAPipe) {
    ASSERT_EQ(::mkfifo(path("pipe").c_str(), 0600), 0);
    const auto replaced = replaceFile(*disk_, path("pipe"), "new");
    ASSERT_FALSE(replaced);
    EXPECT_NE(replaced.error().message().find("not a regular file"), std::string::npos);
    EXPECT_TRUE(std::filesystem::is_fifo(path("pipe")));
}

TEST_F(SystemDisk, ReplacingKeepsTheOwnerAndRefusesAnotherUsersLink) {
    if (::geteuid() != 0) GTEST_SKIP() << "Only root can give a file to another user.";
    ASSERT_TRUE(replaceFile(*disk_, path("theirs"), "old"));
    ASSERT_EQ(::chown(path("theirs").c_str(), 1234, 5678), 0);
    ASSERT_TRUE(replaceFile(*disk_, path("theirs"), "new"));
    struct stat status{};
    ASSERT_EQ(::stat(path("theirs").c_str(), &status), 0);
    EXPECT_EQ(status.st_uid, 1234U);
    EXPECT_EQ(status.st_gid, 5678U);

    ASSERT_TRUE(replaceFile(*disk_, path("ours"), "old"));
    std::filesystem::create_symlink("ours", path("link"));
    ASSERT_EQ(::lchown(path("link").c_str(), 1234, 5678), 0);
    EXPECT_FALSE(replaceFile(*disk_, path("link"), "new"));
    EXPECT_EQ(*readFile(*disk_, path("ours")), "old");
}

TEST_F(SystemDisk, TheGroupOfAClosedDataDirectoryCanReadNewFiles) {
    if (::geteuid() != 0) GTEST_SKIP() << "Only root can give a directory to another group.";
    namespace fs = std::filesystem;
    const mode_t mask = ::umask(022);

    for (const int layout : {0, 1, 2, 3, 4, 5, 6, 7}) {
        const std::string outer = path(std::to_string(layout)), inner = outer + "/version-2";
        const bool isClosed = (layout & 1) != 0, hasOtherGroup = (layout & 2) != 0;
        const std::string guard = (layout & 4) != 0 ? outer : inner;
        fs::create_directories(inner);
        EXPECT_EQ(::chown(guard.c_str(), 0, hasOtherGroup ? 61002 : ::getegid()), 0);
        EXPECT_EQ(::chmod(guard.c_str(), isClosed ? 0750 : 0755), 0);

        EXPECT_TRUE(dataDisk()->create(inner + "/log.1"));
        const fs::perms others = fs::status(inner + "/log.1").permissions() & fs::perms::others_all;
        EXPECT_EQ(others, isClosed && hasOtherGroup ? fs::perms::others_read : fs::perms::none) << layout;
    }
    ::umask(mask);
}

TEST_F(SystemDisk, AHardLinkedBackupHasItsOwnLock) {
    const auto live = disk_->lock(root_.string());
    std::filesystem::create_directory(path("backup"));
    std::filesystem::create_hard_link(path("vivarium.lock"), path("backup/vivarium.lock"));

    EXPECT_EQ(lockOwner(path("backup")), std::nullopt);
    EXPECT_FALSE(disk_->lock(root_.string()));
    EXPECT_TRUE(disk_->lock(path("backup")));
    EXPECT_EQ(lockOwner(root_.string()), ::getpid());
}

// Whoever can open the file can hold the lock, and keep the server from starting. A backup needs the group.
TEST_F(SystemDisk, OnlyItsOwnerAndGroupCanOpenALock) {
    std::ofstream(path("vivarium.lock")).close();
    ASSERT_EQ(::chmod(path("vivarium.lock").c_str(), 0644), 0);
    const auto lock = disk_->lock(root_.string());
    ASSERT_TRUE(lock);
    EXPECT_EQ(modeOf(path("vivarium.lock")), 0640U);
}

TEST_F(SystemDisk, WhatAPrivateOneMakesIsThisUsersAlone) {
    const auto disk = privateDisk();
    ASSERT_TRUE(disk->makeDirectories(path("lab/data")));
    ASSERT_TRUE(disk->create(path("lab/data/log")));
    ASSERT_TRUE(replaceFile(*disk, path("lab/zoo.cfg"), "secret"));
    EXPECT_EQ(modeOf(path("lab")), 0700U);
    EXPECT_EQ(modeOf(path("lab/data")), 0700U);
    EXPECT_EQ(modeOf(path("lab/data/log")), 0600U);
    EXPECT_EQ(modeOf(path("lab/zoo.cfg")), 0600U);
}
#endif

TEST_F(SystemDisk, SecondLockIsRefusedAndNamesTheHolder) {
    auto first = disk_->lock(root_.string());
    ASSERT_TRUE(first);
    const std::string pid = readFile(*disk_, path("vivarium.lock"))->substr(0, 20);
    const auto second = disk_->lock(root_.string());
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, make_error_code(Errc::Locked));
    EXPECT_NE(second.error().message().find("process " + pid.substr(0, pid.find('\n'))), std::string::npos)
        << second.error().message();
    first->reset();
    EXPECT_TRUE(disk_->lock(root_.string()));
}

TEST_F(SystemDisk, StoreLivesOnIt) {
    StoreOptions options{path("data"), path("logs"), 1 << 16};
    {
        auto store = Store::open(*disk_, options);
        ASSERT_TRUE(store) << store.error().message();
        writeSnapshot(**store, Zxid(0));
        appendAll(**store, 1, 20);
        ASSERT_TRUE((*store)->setCurrentEpoch(3));
        const auto other = Store::open(*disk_, options);
        ASSERT_FALSE(other);
        EXPECT_EQ(other.error().code, make_error_code(Errc::Locked));
    }
    auto store = Store::open(*disk_, options);
    ASSERT_TRUE(store) << store.error().message();
    EXPECT_EQ(replayed(**store), zxids(1, 20));
    EXPECT_EQ((*store)->currentEpoch()->value(), 3);
    EXPECT_EQ(readNewest(**store)->value().body, snapshotBody());
    EXPECT_EQ(*disk_->list(path("logs/version-2")), (std::vector<std::string>{"lastSynced", "log.1"}));
    EXPECT_EQ(std::filesystem::file_size(path("logs/version-2/log.1")), 16u + (1 << 16));
    EXPECT_EQ(*disk_->list(path("data/version-2")),
              (std::vector<std::string>{"currentEpoch", "lastSynced", "snapshot.0"}));
    EXPECT_EQ(*readFile(*disk_, path("data/version-2/currentEpoch")), "3");
}

} // namespace
} // namespace zk::storage
