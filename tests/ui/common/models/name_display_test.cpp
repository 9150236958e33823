// Tests how long names are shortened for display.
#include "ui/common/models/name_display.h"

#include <gtest/gtest.h>

namespace viv::test {
namespace {

TEST(DistinctSuffix, OmitsTheWordsThatBothNeighboursShare) {
    constexpr std::string_view kSeventh = "dubbo://10.0.3.7:20880/shop",
                               kEighth = "dubbo://10.0.3.8:20880/shop";
    EXPECT_EQ(distinctSuffix(kSeventh, {}, kEighth), "10.0.3.7:20880/shop");
    EXPECT_EQ(distinctSuffix(kEighth, kSeventh, "zipkin"), kEighth) << "one neighbour has another prefix";
    EXPECT_EQ(distinctSuffix(kSeventh, {}, {}), kSeventh);
    EXPECT_EQ(distinctSuffix("服务/甲", "服务/乙", {}), "甲") << "no character is split";
}

TEST(DisplayedName, ShowsSpacesAtTheEndsOfEachName) {
    EXPECT_EQ(displayedName("db ").toStdString(), "db␣");
    EXPECT_EQ(displayedName("/  a b /c\u00a0").toStdString(), "/␣␣a b␣/c␣");
    EXPECT_EQ(displayedName("db%20").toStdString(), "db␣");
    EXPECT_EQ(displayedName(" ").toStdString(), "␣");
}

} // namespace
} // namespace viv::test
