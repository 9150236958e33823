#include "values/value_search.h"

#include <gtest/gtest.h>

namespace zk::values {
namespace {

TEST(ValueSearch, ReportsTextInAnUnknownEncodingUnlessOnlyAsciiIsSought) {
    const auto search = [](const std::string& value, const std::string& text) {
        const TextTest contains = [&text](std::string_view form) { return form.find(text) != form.npos; };
        return testValue("/a", value, contains, {}, Layouts::Stored, soughtBy(text)).value();
    };
    const std::string gbk = "owner=\xD5\xC5\xC8\xFD";

    EXPECT_TRUE(search(gbk, "张三").problem);
    EXPECT_TRUE(search(gbk, "owner").isFound);
    EXPECT_FALSE(search(gbk, "timeout").problem);
    EXPECT_FALSE(search("owner=李四", "张三").problem);
    EXPECT_FALSE(search(std::string("\0\1\xD5", 3), "张三").problem) << "Binary data is not text.";
}

} // namespace
} // namespace zk::values
