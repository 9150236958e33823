#include "base/property_scanner.h"

#include <gtest/gtest.h>

#include <tuple>
#include <vector>

namespace zk {
namespace {

// The line, the source, the key and the value. A comment has neither a key nor a value.
using Scanned = std::vector<std::tuple<std::size_t, std::string, std::string, std::string>>;

Scanned scanAll(std::string_view text, PropertyScanner::EndsEarly endsEarly = nullptr) {
    Scanned found;
    for (PropertyScanner scanner(text, endsEarly); const auto entry = scanner.next();) {
        EXPECT_EQ(text.substr(entry->offset, entry->source.size()), entry->source);
        found.emplace_back(entry->line, entry->source, entry->isComment() ? "" : entry->key(),
                           entry->isComment() ? "" : entry->value());
    }
    return found;
}

TEST(PropertyScanner, ReportsThePositionOfEachEntry) {
    EXPECT_EQ(
        scanAll("\n  a = 1\r\n\t# b\\\nc\\:d:e\rf"),
        (Scanned{
            {1, "a = 1", "a", "1"}, {2, "# b\\", "", ""}, {3, "c\\:d:e", "c\\:d", "e"}, {3, "f", "f", ""}}));
    EXPECT_EQ(scanAll(" \r\n\n\t"), Scanned());
}

TEST(PropertyScanner, JoinsContinuedLines) {
    EXPECT_EQ(scanAll("a\\\r\n  b=1,\\\n #2\nc=\\\\\nd=\\\n\ne=\\"),
              (Scanned{{0, "a\\\r\n  b=1,\\\n #2", "ab", "1,#2"},
                       {3, "c=\\\\", "c", "\\\\"},
                       {4, "d=\\\n", "d", ""},
                       {6, "e=\\", "e", ""}}));
}

TEST(PropertyScanner, LetsTheCallerEndASettingAtABackslash) {
    const auto isA = [](const PropertyEntry& setting) { return setting.key() == "a"; };
    EXPECT_EQ(scanAll("a=1\\\nb=2\\\n3", isA),
              (Scanned{{0, "a=1\\", "a", "1\\"}, {1, "b=2\\\n3", "b", "23"}}));
}

} // namespace
} // namespace zk
