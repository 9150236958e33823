// The fixture and functions that the tests of the library's security, faults and recipes share.
#pragma once

#include <vivarium/ensemble.h>
#include <vivarium/recipes.h>

#include <gtest/gtest.h>

#include <future>

namespace vivarium {

using namespace std::chrono_literals;
using Names = std::vector<std::string>;

// A test fails if an expected event does not happen within this time.
inline constexpr auto kLongWait = 60s;

// Returns the code of the Error that a call throws, or std::nullopt if the call succeeds.
template <class Call>
std::optional<ErrorCode> codeThrownBy(Call call) {
    try {
        call();
    } catch (const Error& error) {
        return error.code();
    }
    return std::nullopt;
}
#define ZK_EXPECT_ERROR(statement, code) EXPECT_EQ(codeThrownBy([&] { (void)(statement); }), ErrorCode::code)

// Waits until a znode has this many children.
inline bool hasChildren(Client& client, const std::string& path, std::size_t count) {
    return Group(client, path).waitUntil([count](const auto& all) { return all.size() == count; }, kLongWait);
}

class TwoClients : public testing::Test {
  protected:
    Ensemble zookeeper;
    Client ann{zookeeper.connectString()}, bob{zookeeper.connectString()};
};

} // namespace vivarium
