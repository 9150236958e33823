#include "values/validity.h"

#include <gtest/gtest.h>

namespace zk::values {
namespace {

bool warns(const std::string& path, const Buffer& before, const Buffer& after, const Decode& decode = {}) {
    return !checkValue(path, &before, after, decode).empty();
}

TEST(ValueValidity, DependsOnTheNameOrTheOldValue) {
    EXPECT_TRUE(warns("/a", "{}", "{"));
    EXPECT_TRUE(warns("/a", "{}", {}));
    EXPECT_TRUE(warns("/a.json", "", "{"));
    EXPECT_TRUE(checkValue("/a.json", nullptr, "{", {}));

    EXPECT_FALSE(warns("/a", "text", "{"));
    EXPECT_FALSE(checkValue("/a", nullptr, "{", {}));
    EXPECT_FALSE(checkValue("/a.json", nullptr, {}, {}));
}

TEST(ValueValidity, ChecksTheDecodedText) {
    const auto gzip = [](const char* text) { return packed(text, formats::Packing::Gzip); };
    EXPECT_TRUE(warns("/a", gzip("{}"), gzip("{")));
    EXPECT_FALSE(warns("/a", "{}", gzip("\xEF\xBB\xBF[]")));

    const Decode dropsFirstByte = [](const std::string&, const std::string& bytes) {
        return Content{bytes.substr(1), true};
    };
    EXPECT_TRUE(warns("/a", "\xC0{}", "\xC0{", dropsFirstByte));
    EXPECT_FALSE(warns("/a.json", "{}", "\001{", dropsFirstByte)) << "a binary value is not checked";
}

} // namespace
} // namespace zk::values
