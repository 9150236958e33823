// Tests viv lesson by running the built program.
#include "program.h"

#include <boost/json/parse.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace zk::viv {
namespace {

class LessonCommand : public testing::Test {
  protected:
    std::string write(const std::string& text) const {
        std::ofstream(file, std::ios::binary) << text;
        return file;
    }
    ~LessonCommand() override { std::filesystem::remove(file); }

    const std::string file =
        (std::filesystem::temp_directory_path() / ("viv_lesson_" + std::to_string(freePort()) + ".yaml"))
            .string();
};

const std::string kTwo =
    "title: Two\nservers: 2\nsteps:\n- {title: They start, do: start all, until: all serve}\n";

TEST_F(LessonCommand, ChecksAFile) {
    const Ran good = runViv({"lesson", "check", write(kTwo)});
    EXPECT_EQ(good.status, 0) << good.err;
    const Ran bad = runViv({"lesson", "check", write(kTwo + "end: 3 is LEADING\n")});
    EXPECT_EQ(bad.status, 1);
    EXPECT_EQ(bad.err,
              file + ":5: “3 is LEADING”: There is no server 3. The lesson has the servers 1 to 2.\n");
}

TEST_F(LessonCommand, PlaysALessonAndSaysWhatDidNotComeTrue) {
    const Ran good = runViv({"lesson", "run", "--times", "3", write(kTwo + "end: 2 is LEADING\n")});
    EXPECT_EQ(good.status, 0) << good.err;
    EXPECT_EQ(good.out, "true 3 times of 3\n");
    const Ran bad = runViv({"lesson", "run", write(kTwo + "end: 1 is LEADING\n")});
    EXPECT_EQ(bad.status, 1);
    EXPECT_EQ(bad.err, "At the end this does not hold: 1 is LEADING.\n");
}

TEST_F(LessonCommand, PointsToTheListWhereANameIsWrong) {
    const Ran ran = runViv({"lesson", "run", "tree-together"});
    EXPECT_EQ(ran.status, 1);
    EXPECT_EQ(ran.err,
              "tree-together is neither a file nor one of the lessons that `viv lesson list` names.\n");
}

TEST_F(LessonCommand, TellsProgramsInJson) {
    const Ran ran = runViv({"lesson", "run", "--json", "three-together"});
    ASSERT_EQ(ran.status, 0) << ran.err;
    const auto told = boost::json::parse(ran.out);
    EXPECT_TRUE(told.at("true").as_bool());
    EXPECT_EQ(told.at("steps").as_array().size(), 4U);
}

} // namespace
} // namespace zk::viv
