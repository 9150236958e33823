// The audit log's file: rotation, changes by other programs, and disk faults.
#include "fixture.h"

#include "host/audit_log.h"
#include "storage/memory_disk.h"

#include <gtest/gtest.h>

namespace zk::host {
namespace {

class AuditFile : public ::testing::Test {
  protected:
    AuditFile() {
        config.audit = {true, "/logs/audit", 1, 2, "zookeeper"};
        EXPECT_TRUE(disk->makeDirectories("/logs"));
    }
    Result<std::unique_ptr<AuditLog>> open() {
        return AuditLog::open(*disk, config,
                              [this](const Sentence& warning) { warnings.push_back(warning.english()); });
    }
    std::string contents(const std::string& suffix = {}) const {
        const auto text = storage::readFile(*disk, config.audit.file + suffix);
        return text ? *text : std::string();
    }
    // Returns a line that fills a whole file.
    static std::string fullLine(char letter) { return std::string(1023, letter) + "\n"; }

    std::unique_ptr<storage::MemoryDisk> disk = std::make_unique<storage::MemoryDisk>();
    config::ServerConfig config;
    std::vector<std::string> warnings;
};

TEST_F(AuditFile, RotationKeepsTheNewestFilesAndReportsEachDeletion) {
    const auto log = *open();
    for (const char letter : {'a', 'b', 'c'})
        ASSERT_TRUE(log->append(fullLine(letter)));
    EXPECT_EQ(contents(".2"), fullLine('a'));
    EXPECT_TRUE(warnings.empty());
    ASSERT_TRUE(log->append(fullLine('d')));
    EXPECT_EQ(contents(".3") + contents(".2") + contents(".1") + contents(),
              fullLine('b') + fullLine('c') + fullLine('d'));
    ASSERT_EQ(warnings.size(), 1U);
    EXPECT_NE(warnings[0].find("/logs/audit.2"), std::string::npos);
}

TEST_F(AuditFile, WithoutASizeLimitTheFileIsNotRotated) {
    config.audit.fileSizeLimitKilobytes = 0;
    const auto log = *open();
    ASSERT_TRUE(log->append(fullLine('a')) && log->append(fullLine('b')));
    EXPECT_EQ(contents(), fullLine('a') + fullLine('b'));
}

TEST_F(AuditFile, AFileThatWasMovedOrEmptiedStartsAgain) {
    const auto log = *open();
    ASSERT_TRUE(log->append("a\n") && disk->rename("/logs/audit", "/logs/audit.old") && log->append("b\n"));
    EXPECT_EQ(contents(".old") + "|" + contents(), "a\n|b\n");
    ASSERT_TRUE((*disk->open("/logs/audit"))->truncate(0) && log->append("c\n"));
    EXPECT_EQ(contents(), "c\n");
}

#ifndef _WIN32 // Windows cannot rename an open file.
TEST_F(AuditFile, EveryLineGoesToTheFileThatCurrentlyHasTheName) {
    const Directory directory;
    const auto system = storage::systemDisk();
    const std::string path = directory / "audit";
    config.audit.file = path;
    const auto log = *AuditLog::open(*system, config, {});

    for (const char* const replacement : {"", "", "a\n", "a\nb\n"}) {
        ASSERT_TRUE(system->rename(path, path + ".1") && storage::replaceFile(*system, path, replacement));
        ASSERT_TRUE(log->append("a\n") && log->append("b\n"));
        EXPECT_EQ(*storage::readFile(*system, path), std::string(replacement) + "a\nb\n");
    }
}
#endif

TEST_F(AuditFile, AStartThatDoesNotFinishIsLoggedAfterAnIncompleteLine) {
    ASSERT_TRUE(storage::replaceFile(*disk, "/logs/audit", "incomplete"));
    ASSERT_TRUE(open());
    EXPECT_TRUE(contents().starts_with("incomplete\n")) << contents();
    EXPECT_TRUE(contents().ends_with(": user=zookeeper\toperation=serverStart\tresult=failure\n"))
        << contents();
}

TEST_F(AuditFile, AfterAnyDiskFaultEveryAcceptedLineIsKeptAndNoneIsAccepted) {
    config.audit.retainCount = 5;
    for (std::uint64_t step = 1, used = 1; step <= used; ++step) {
        disk = std::make_unique<storage::MemoryDisk>();
        ASSERT_TRUE(disk->makeDirectories("/logs"));
        const auto log = *open();
        const std::uint64_t before = disk->operations();
        disk->failAt(before + step, storage::Fault::Tear);

        std::string accepted;
        bool failed = false;
        for (const char letter : {'a', 'b', 'c', 'd'}) {
            const bool appended = log->append(fullLine(letter)).has_value();
            EXPECT_FALSE(failed && appended) << step;
            failed = !appended;
            if (appended) accepted += fullLine(letter);
        }

        used = std::max(used, disk->operations() - before + (failed ? 1 : 0));
        disk->goOn();
        EXPECT_TRUE((contents(".3") + contents(".2") + contents(".1") + contents()).starts_with(accepted))
            << step;
    }
}

} // namespace
} // namespace zk::host
