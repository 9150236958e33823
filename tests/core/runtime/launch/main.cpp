// main() of launch's tests: this program is also the one that ssh asks.
#include "launch/askpass.h"

#include <gtest/gtest.h>

int main(int argc, char** argv) {
    if (const auto status = zk::launch::answerAsAskpass(argc, argv)) return *status;
    testing::InitGoogleTest(&argc, argv);
    return RUN_ALL_TESTS();
}
