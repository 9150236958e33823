// The functions for long lists of roots, compared with a search through the list.
#include "subtrees/root_index.h"

#include "base/rng.h"
#include "subtrees/subtree_contents.h"
#include "tests/seeds.h"
#include "tree/path.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>

namespace zk::subtrees {
namespace {

// Some names are prefixes of others, and a hyphen sorts before a slash.
std::string randomRoot(Rng& rng, std::uint64_t minDepth) {
    constexpr std::array kNames{"a", "a-copy", "a-copy2", "ab"};
    std::string path = "/";
    for (std::uint64_t depth = minDepth + rng.below(4); depth > 0; --depth)
        path = tree::join(path, kNames[rng.below(kNames.size())]);
    return path;
}

TEST(RootIndex, FindsTheSameRootsAsASearch) {
    for (const unsigned seed : test::SeedRange(300)) {
        Rng rng(seed);
        std::vector<std::string> roots(rng.below(20));
        std::ranges::generate(roots, [&rng] { return randomRoot(rng, 0); });
        const std::string path = randomRoot(rng, 0);

        std::vector<std::size_t> expected;
        for (std::size_t index = 0; index < roots.size(); ++index)
            if (tree::isAtOrBelow(path, roots[index])) expected.push_back(index);
        ASSERT_EQ(RootIndex(roots).containing(path), expected) << "seed " << seed;
    }
}

TEST(TargetsBelow, GivesEachRootTheFirstFreeName) {
    const auto exists = [](const std::string& path) { return path.ends_with("-copy3"); };
    for (const unsigned seed : test::SeedRange(300)) {
        Rng rng(seed);
        std::vector<std::string> roots(rng.below(20)), expected;
        std::ranges::generate(roots, [&rng] { return randomRoot(rng, 1); });

        for (const std::string& root : roots) {
            const std::string name = tree::join("/a", tree::nameOf(root));
            std::string target = name;
            for (int copy = 1; target == root || std::ranges::count(expected, target) > 0 || exists(target);
                 ++copy)
                target = name + "-copy" + (copy == 1 ? "" : std::to_string(copy));
            expected.push_back(target);
        }
        ASSERT_EQ(targetsBelow("/a", roots, true, exists), expected) << "seed " << seed;
    }
}

} // namespace
} // namespace zk::subtrees
