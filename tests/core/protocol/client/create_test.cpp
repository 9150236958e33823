#include "client/create.h"

#include "tests/core/znodes/acts/fake_client.h"

#include <gtest/gtest.h>

namespace zk::client {
namespace {

Result<CreatedWithParents> make(Client& client, CreateOp op) {
    Result<CreatedWithParents> result = Error();
    createWithParents(client, std::move(op),
                      [&](Result<CreatedWithParents> made) { result = std::move(made); });
    return result;
}

TEST(Create, CreatesAndReportsMissingAncestors) {
    acts::FakeClient client;
    client.znodes["/a"] = {};
    const std::vector<jute::Acl> acl{{jute::kPermRead, {"world", "anyone"}}};
    const auto made = make(client, {"/a/b/c/d", "value", acl, jute::CreateMode::Ephemeral});
    ASSERT_TRUE(made);
    EXPECT_EQ(made->znode.path, "/a/b/c/d");
    ASSERT_EQ(made->made.size(), 2U);
    EXPECT_EQ(made->made[0].path, "/a/b");
    EXPECT_EQ(made->made[1].path, "/a/b/c");
    EXPECT_EQ(client.log.back(), "create /a/b/c/d 1");
    EXPECT_EQ(client.znodes["/a/b"].acl, acl);
    EXPECT_EQ(client.znodes["/a/b"].data, "");
}

TEST(Create, FailsIfAnAncestorCannotBeCreated) {
    acts::FakeClient client;
    client.refusals["/"] = jute::ErrorCode::NoAuth;
    const auto made = make(client, {"/a/b", "value", jute::openAcl()});
    ASSERT_FALSE(made);
    EXPECT_TRUE(is(made.error(), jute::ErrorCode::NoAuth));
}

TEST(Create, SendsTheTtlForTtlModes) {
    acts::FakeClient client;
    create(client, {"/a", {}, jute::openAcl(), jute::CreateMode::Ttl, std::chrono::seconds(5)},
           [](const Result<Created>& made) { EXPECT_TRUE(made); });
    EXPECT_EQ(client.log.front(), "ttl 5000");
}

} // namespace
} // namespace zk::client
