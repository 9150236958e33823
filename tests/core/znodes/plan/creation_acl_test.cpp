// Tests the rule for the ACL of a deferred creation against the server's permission check.
#include "plan/creation_acl.h"

#include "tree/acl.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

namespace zk::plan {
namespace {

const std::vector<jute::Id> kIds{{"world", "anyone"}, {"digest", "ops:AAAA"}, {"digest", "app:BBBB"}};

// Returns every ACL in which each identity has one of a few sets of permissions, or no entry.
std::vector<Acl> allAcls() {
    std::vector<Acl> all{Acl()};
    for (const jute::Id& id : kIds)
        for (const Acl& shorter : std::vector(all))
            for (const std::int32_t permissions : {jute::kPermRead, jute::kPermWrite, jute::kPermAll})
                all.emplace_back(shorter).push_back({permissions, id});
    all.erase(all.begin());
    return all;
}

bool addsReaders(const Acl& acl, const Acl& other) {
    return std::ranges::any_of(kIds, [&](const jute::Id& id) {
        return tree::permits(acl, jute::kPermRead, {id}) && !tree::permits(other, jute::kPermRead, {id});
    });
}

TEST(CreationAcl, AdmitsNoReaderWhomEitherAclExcludes) {
    for (const Acl& seen : allAcls())
        for (const Acl& parent : allAcls()) {
            const Result<Acl> chosen = chooseCreationAcl(seen, parent);
            ASSERT_EQ(!chosen, addsReaders(seen, parent) && addsReaders(parent, seen));
            if (!chosen) continue;

            ASSERT_TRUE(*chosen == seen || *chosen == parent);
            ASSERT_FALSE(addsReaders(*chosen, seen));
            ASSERT_FALSE(addsReaders(*chosen, parent));
            // A commit repeats the decision, and must find the ACL that was reviewed.
            ASSERT_TRUE(chooseCreationAcl(*chosen, parent).value() == *chosen);
        }
}

TEST(CreationAcl, FollowsAParentThatHasBecomeReadOnly) {
    const Acl parent{{jute::kPermRead, kIds[0]}, {jute::kPermAll, kIds[1]}};
    EXPECT_TRUE(chooseCreationAcl(jute::openAcl(), parent).value() == parent);
}

TEST(CreationAcl, DoesNotCopyHiddenDigests) {
    const Acl parent{{jute::kPermAll, kIds[1]}};
    EXPECT_FALSE(chooseCreationAcl(jute::openAcl(), tree::masked(parent)));
    EXPECT_TRUE(chooseCreationAcl(parent, tree::masked(parent)).value() == parent);
}

} // namespace
} // namespace zk::plan
