// Tests that a lab's files are protected from other users, on systems with file modes and symbolic links.
#include "labs.h"

#include <fstream>
#include <random>

namespace zk::local {
namespace {

TEST(Lab, WhatItMakesIsThisUsersAlone) {
    Directory directory;
    auto lab = openLab(options(directory));
    ASSERT_EQ(all(*lab->ensemble, Verb::Start), "");
    ASSERT_TRUE(isUp(*lab->ensemble, 2));
    constexpr auto kOthers = std::filesystem::perms::group_all | std::filesystem::perms::others_all;
    const auto isPrivate = [&](const std::filesystem::path& path) {
        return (std::filesystem::status(path).permissions() & kOthers) == std::filesystem::perms::none;
    };
    EXPECT_TRUE(isPrivate(directory / "lab"));
    int seen = 0;
    for (const auto& each : std::filesystem::recursive_directory_iterator(directory / "lab")) {
        EXPECT_TRUE(isPrivate(each.path())) << each.path();
        ++seen;
    }
    EXPECT_GT(seen, 15);
}

TEST(Lab, OneThatEverybodyCouldReadIsClosedToOthers) {
    Directory directory;
    std::filesystem::create_directories(directory / "lab");
    std::filesystem::permissions(directory / "lab", std::filesystem::perms(0755));
    ASSERT_TRUE(openLab(options(directory)).has_value());
    EXPECT_EQ(std::filesystem::status(directory / "lab").permissions(), std::filesystem::perms(0750));
}

// Any user can create such a directory next to the temporary labs.
TEST(Lab, ALockThatLeadsElsewhereIsNotWrittenThrough) {
    Directory directory;
    const auto trap = std::filesystem::temp_directory_path() /
                      ("vivarium-lab-trap" + std::to_string(std::random_device()()));
    std::filesystem::create_directories(trap);
    std::ofstream(directory / "precious") << "keep me";
    std::ofstream(trap / "ensemble.json") << R"({"pid": "1"})";
    std::ofstream(trap / "vivarium.temporary").close();
    std::filesystem::create_symlink(directory / "precious", trap / "vivarium.lock");
    const ensemble::LabOptions with = temporaryLab();
    const auto lab = openLab(with);
    ASSERT_TRUE(lab.has_value()) << lab.error().message();
    std::ifstream precious(directory / "precious");
    EXPECT_EQ(std::string(std::istreambuf_iterator<char>(precious), {}), "keep me");
    std::filesystem::remove_all(trap);
}

TEST(Lab, WhoOpenedTheFileBeforeTheTokenStoodInItDoesNotReadIt) {
    Directory directory;
    std::filesystem::create_directories(directory / "lab");
    std::ofstream(directory / "lab/ensemble.json.viv-0.tmp").close();
    std::ifstream early(directory / "lab/ensemble.json.viv-0.tmp");
    ASSERT_TRUE(early.is_open());
    const auto lab = openLab(options(directory));
    ASSERT_TRUE(lab.has_value()) << lab.error().message();
    EXPECT_EQ(std::string(std::istreambuf_iterator<char>(early), {}), "");
}

TEST(Lab, ATemporaryOneIsThisUsersAloneToo) {
    const auto lab = openLab(temporaryLab());
    ASSERT_TRUE(lab.has_value()) << lab.error().message();
    EXPECT_EQ(std::filesystem::status(lab->ensemble->view().directory).permissions(),
              std::filesystem::perms::owner_all);
}

TEST(Lab, ItsTokenIsNotAsOpenAsTheFileThatWasThere) {
    Directory directory;
    std::filesystem::create_directories(directory / "lab");
    std::ofstream(directory / "lab/ensemble.json") << R"({"pid": "1", "port": "1", "token": "00"})";
    const auto lab = openLab(options(directory));
    ASSERT_TRUE(lab.has_value()) << lab.error().message();
    EXPECT_EQ(std::filesystem::status(directory / "lab/ensemble.json").permissions(),
              std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
}

} // namespace
} // namespace zk::local
