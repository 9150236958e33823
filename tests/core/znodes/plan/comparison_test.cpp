// The shell's `diff` streams two subtrees, and the console's Compare plans a copy. Both must find the same.
#include "plan/comparison.h"

#include "queries/compare.h"
#include "slow_link.h"
#include "tests/seeds.h"

namespace zk::plan {
namespace {

// Creates a random pair of subtrees below /a and /b. Returns the relative paths at which they differ.
std::set<std::string> createRandomPair(RemoteUser& user, bool mayDiffer) {
    const Acl local{{jute::kPermAll, {"ip", "127.0.0.1"}}};
    const std::vector<Buffer> values{std::nullopt, "", "1", "2", "12"};
    const auto differs = [&] { return mayDiffer && user.rng.below(5) == 0; };

    std::set<std::string> differing;
    std::vector<std::string> paths{""};
    user.create("/a");
    user.create("/b");
    for (int index = 0; index < 40; ++index) {
        const std::string path = paths[user.rng.below(paths.size())] + "/n" + std::to_string(index);
        const Buffer& value = values[user.rng.below(values.size())];
        if (index > 0 && differs()) {
            user.create((index % 2 == 0 ? "/a" : "/b") + path, value);
            differing.insert(path);
            continue;
        }

        const Buffer& other = differs() ? values[user.rng.below(values.size())] : value;
        const bool hasOtherAcl = differs();
        user.create("/a" + path, value);
        user.create("/b" + path, other);
        if (hasOtherAcl)
            user.asOther([&](client::Client& client) { client.setAcl("/b" + path, local, -1, {}); });
        if (hasOtherAcl || other != value) differing.insert(path);
        paths.push_back(path);
    }
    return differing;
}

TEST(Comparison, ThePlanAndTheStreamFindExactlyTheZnodesThatDiffer) {
    for (const unsigned seed : test::SeedRange(30)) {
        RemoteUser user(seed);
        const std::set<std::string> differing = createRandomPair(user, seed % 5 != 0);

        std::optional<queries::CompareResult> streamed;
        user.session->use([&](client::Client& client) {
            queries::compareSubtrees(client, {{"/a"}, {"/b"}}, {},
                                     [&](const auto& result) { streamed = result.value(); });
        });
        user.until([&] { return streamed.has_value(); });
        std::set<std::string> found;
        for (const queries::Difference& difference : streamed.value().differences)
            found.insert(difference.path);
        EXPECT_EQ(found, differing);

        WriteRequest request = requestToWrite(user.read("/a"), {"/b"});
        request.findsExtras = true;
        Plan planned = user.plan(writing(request));
        makeComparison(planned);
        found.clear();
        for (const Row& row : planned.rows)
            if (row.action != Action::None || row.keepsOtherAcl) found.insert(row.path.substr(2));
        EXPECT_EQ(found, differing);
        EXPECT_EQ(verdictOf(planned).headline(), streamed.value().verdict().headline());
    }
}

} // namespace
} // namespace zk::plan
