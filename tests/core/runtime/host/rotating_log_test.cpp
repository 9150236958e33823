// Tests the file of a text log, also while it cannot be written or rotated.
#include "host/rotating_log.h"

#include "host/host_signals.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include <sys/resource.h>
#include <unistd.h>

namespace zk::host {
namespace {

class TextLogFile : public testing::Test {
  protected:
    ~TextLogFile() override { std::filesystem::remove_all(folder); }

    RotatingLog logWithLimit(std::uint64_t bytes) const {
        return {(folder / "viv.log").string(), bytes, 2,
                [](const Sentence& text) { return text.english() + "\n"; }};
    }
    std::string textIn(const std::string& name) const {
        std::ifstream file(folder / name);
        return {std::istreambuf_iterator<char>(file), {}};
    }

    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / ("viv-text-log-" + std::to_string(::getpid()));
};

TEST_F(TextLogFile, RotationDeletesOnlyTheOldestFile) {
    RotatingLog log = logWithLimit(4);
    for (const char* const line : {"a\n", "b\n", "c\n", "d\n", "e\n", "f\n", "g\n"})
        log.write(line);
    EXPECT_EQ(textIn("viv.2.log") + "|" + textIn("viv.1.log") + "|" + textIn("viv.log"), "c\nd\n|e\nf\n|g\n");
    EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder), {}), 3);
}

TEST_F(TextLogFile, AFileThatCannotBeRenamedKeepsItsLines) {
    std::filesystem::create_directories(folder / "viv.0.log/occupied");
    RotatingLog log = logWithLimit(1000);
    const std::string first = std::string(998, 'x') + "\n";
    log.write(first);
    log.write("second\n");
    log.write("third\n");
    EXPECT_TRUE(textIn("viv.log").starts_with(first + "cannot rotate the log"));
    EXPECT_TRUE(textIn("viv.log").ends_with("writable\nsecond\nthird\n"));
}

TEST_F(TextLogFile, LinesThatDoNotFitAreCountedOnALineOfTheirOwn) {
    RotatingLog log = logWithLimit(1000);
    surviveFailedWrites();
    rlimit usual{};
    ::getrlimit(RLIMIT_FSIZE, &usual);
    const rlimit small{8, usual.rlim_max};

    ::setrlimit(RLIMIT_FSIZE, &small);
    for (const char* const line : {"first\n", "second\n", "third\n", "fourth\n"})
        log.write(line);
    ::setrlimit(RLIMIT_FSIZE, &usual);

    log.write("fifth\n");
    EXPECT_EQ(
        textIn("viv.log"),
        "first\nse\ndropped 3 log lines, because the log could not be written: File too large\nfifth\n");
}

} // namespace
} // namespace zk::host
