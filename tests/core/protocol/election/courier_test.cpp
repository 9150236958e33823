#include "election/courier.h"

#include <gtest/gtest.h>

namespace zk::election {
namespace {

TEST(Courier, TheNewestMessageGoesOnce) {
    Courier courier;
    EXPECT_EQ(courier.take(), std::nullopt);
    courier.send("a");
    courier.send("b");
    EXPECT_EQ(courier.take(), "b");
    EXPECT_EQ(courier.take(), std::nullopt);
}

TEST(Courier, ANewConnectionBeginsWithTheLastMessage) {
    Courier courier;
    courier.connected();
    EXPECT_EQ(courier.take(), std::nullopt) << "nothing was said yet";
    courier.send("a");
    EXPECT_EQ(courier.take(), "a");
    courier.connected();
    EXPECT_EQ(courier.take(), "a");
    courier.send("b");
    courier.connected();
    EXPECT_EQ(courier.take(), "b") << "not what is older than what waits";
}

} // namespace
} // namespace zk::election
