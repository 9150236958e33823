// Checks that the JSON schema for editors has the same keys as the reader.
#include "lesson/reader.h"

#include <boost/json/parse.hpp>

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

namespace zk::lesson {
namespace {

boost::json::value schema() {
    std::ifstream in(std::string(VIV_TESTS_DIR) + "/../resources/lessons/lesson.schema.json",
                     std::ios::binary);
    return boost::json::parse(std::string(std::istreambuf_iterator<char>(in), {}));
}

// Returns the list of valid keys from the reader's error about an unknown key.
std::string wordsAt(const std::string& lesson) {
    for (const Fault& fault : read(lesson).faults) {
        const std::string message = fault.what.english();
        if (const auto at = message.find("Valid keys: "); at != std::string::npos)
            return message.substr(at + 12);
    }
    return {};
}

std::string wordsOf(const boost::json::value& object) {
    std::string all;
    for (const auto& property : object.at("properties").as_object())
        all += (all.empty() ? "" : ", ") + std::string(property.key());
    return all + ".";
}

TEST(Schema, HasTheWordsOfTheReader) {
    const boost::json::value all = schema();
    EXPECT_EQ(wordsOf(all), wordsAt("unknown: 1"));
    EXPECT_EQ(wordsOf(all.at("definitions").at("step")), wordsAt("steps: [{unknown: 1}]"));
    EXPECT_EQ(wordsOf(all.at("definitions").at("question")), wordsAt("steps: [{question: {unknown: 1}}]"));
    EXPECT_EQ(wordsOf(all.at("definitions").at("goal")), wordsAt("steps: [{goals: {unknown: 1}}]"));
}

TEST(Schema, ListsEveryMessage) {
    const boost::json::value all = schema();
    EXPECT_EQ(all.at("definitions").at("message").at("enum").as_array(),
              boost::json::array(messageNames().begin(), messageNames().end()));
}

} // namespace
} // namespace zk::lesson
