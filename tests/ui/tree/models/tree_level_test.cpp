#include "acts/natural_order.h"
#include "ui/tree/models/tree_level.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace viv {
namespace {

class Level : public testing::Test {
  protected:
    // As the model does it.
    void become(std::vector<std::string> names) { apply(std::move(names)); }
    void filter(const std::string& text) {
        level.nextFilter = text;
        apply(std::nullopt);
    }
    void order(TreeOrder next) {
        level.nextOrder = next;
        apply(std::nullopt);
    }
    void apply(std::optional<std::vector<std::string>> names) {
        Arranging work;
        work.parent = &parent;
        work.all = level.all;
        work.shown = level.matching ? level.matching : level.all;
        work.wasIn = level.order, work.order = level.nextOrder;
        work.filter = level.nextFilter;
        work.names = std::move(names);
        Arranged done = arrange(std::move(work));
        if (done.change) { // the ranges lead from the rows that were to those that are
            TreeRows rows = level.rows();
            const TreeRows& next = done.matching ? *done.matching : *done.all;
            for (const auto& [first, count] : done.change->removals)
                rows.erase(rows.begin() + std::ptrdiff_t(first),
                           rows.begin() + std::ptrdiff_t(first + count));
            for (const auto& [row, from, count] : done.change->insertions)
                rows.insert(rows.begin() + std::ptrdiff_t(row), next.begin() + std::ptrdiff_t(from),
                            next.begin() + std::ptrdiff_t(from + count));
            EXPECT_EQ(rows, next);
            ranges = done.change->ranges();
        } else
            ranges = 0;
        inRanges = done.change.has_value();
        level.add(std::move(done.fresh));
        level.all = done.all;
        level.matching = done.matching;
        level.order = level.nextOrder;
        level.drop(done.gone);
    }
    std::vector<std::string> names() const {
        std::vector<std::string> all;
        for (const TreeNode* node : level.rows())
            all.push_back(node->name);
        return all;
    }

    TreeNode parent{nullptr, "/"};
    TreeLevel level;
    bool inRanges = false;
    std::size_t ranges = 0;
};

TEST_F(Level, TurnsIntoAnyOther) {
    std::mt19937 chance(11);
    for (int round = 0; round < 500; ++round) {
        std::vector<std::string> wanted;
        for (int i = 0; i < 30; ++i)
            if (chance() % 2) wanted.push_back("n" + std::to_string(i));
        std::shuffle(wanted.begin(), wanted.end(), chance);
        std::vector<std::pair<std::string, const TreeNode*>> before;
        for (const TreeNode* node : level.rows())
            before.emplace_back(node->name, node);
        become(wanted);
        std::sort(wanted.begin(), wanted.end(), zk::acts::naturallyBefore);
        ASSERT_EQ(names(), wanted);
        for (TreeNode* node : level.rows()) {
            EXPECT_EQ(node->parent, &parent);
            EXPECT_EQ(level.find(node->name), node);
        }
        for (const auto& [name, node] : before)
            if (std::find(wanted.begin(), wanted.end(), name) != wanted.end()) {
                EXPECT_EQ(level.find(name), node) << "what stays is the same node";
            }
    }
    EXPECT_LE(level.blocks.size(), 60U) << "blocks go with their last node";
}

TEST_F(Level, ChangesInAsFewRangesAsThereAre) {
    std::vector<std::string> many;
    for (int i = 0; i < 1000; ++i)
        many.push_back("n" + std::to_string(i));
    become(many);
    EXPECT_EQ(ranges, 1U);
    become(many);
    EXPECT_EQ(ranges, 0U);
    become({});
    EXPECT_EQ(ranges, 1U);
    EXPECT_TRUE(level.blocks.empty());
}

TEST_F(Level, ManyScatteredChangesAreOneArrangement) {
    std::vector<std::string> many, half;
    for (int i = 0; i < 1200; ++i) {
        many.push_back("n" + std::to_string(i));
        if (i % 2) half.push_back(many.back());
    }
    become(many);
    become(half);
    EXPECT_FALSE(inRanges);
    EXPECT_EQ(names(), half);
    std::vector<std::string> edge; // as many gaps as ranges may be
    for (std::size_t i = 0; i < 600; ++i)
        if (i >= 2 * rangesAtMost(600) || i % 2) edge.push_back(half[i]);
    become(edge);
    EXPECT_TRUE(inRanges);
    EXPECT_EQ(ranges, rangesAtMost(600));
}

TEST_F(Level, StandsInTheOrderThatIsWanted) {
    become({"a-0000000003", "c", "b-0000000001", "a-10", "a-9"});
    EXPECT_EQ(names(), (std::vector<std::string>{"a-0000000003", "a-9", "a-10", "b-0000000001", "c"}));
    order(TreeOrder::Sequence);
    EXPECT_EQ(names(), (std::vector<std::string>{"a-9", "a-10", "c", "b-0000000001", "a-0000000003"}));
    become({"a-0000000003", "c", "z-0000000002"});
    EXPECT_EQ(names(), (std::vector<std::string>{"c", "z-0000000002", "a-0000000003"}));
    order(TreeOrder::NameBackwards);
    EXPECT_EQ(names(), (std::vector<std::string>{"z-0000000002", "c", "a-0000000003"}));
    EXPECT_EQ(level.rowOf(*level.find("c")), 1);
}

TEST_F(Level, AFilterHidesRowsAndForgetsNone) {
    become({"Alpha", "beta", "gamma", "alphabet"});
    filter("alpha");
    EXPECT_EQ(names(), (std::vector<std::string>{"Alpha", "alphabet"}));
    EXPECT_NE(level.find("beta"), nullptr);
    EXPECT_EQ(level.rowOf(*level.find("beta")), -1);
    become({"beta", "alphabet", "an alpha"});
    EXPECT_EQ(names(), (std::vector<std::string>{"alphabet", "an alpha"}));
    filter("Alpha");
    EXPECT_TRUE(names().empty());
    filter("");
    EXPECT_EQ(names(), (std::vector<std::string>{"alphabet", "an alpha", "beta"}));
}

TEST_F(Level, AFilterMatchesCaseOnlyIfItHasCapitals) {
    const auto matches = [this](const std::string& name, const std::string& text) {
        become({name});
        filter(text);
        return !names().empty();
    };
    EXPECT_TRUE(matches("Node-12", "node"));
    EXPECT_TRUE(matches("Node-12", "Node"));
    EXPECT_FALSE(matches("node-12", "Node"));
    EXPECT_TRUE(matches("mynode-myNode", "myNode"));
    EXPECT_FALSE(matches("MyNode-mynode", "myNode"));
    EXPECT_TRUE(matches("aab", "ab"));
    EXPECT_TRUE(matches("ABa", "ab"));
    EXPECT_FALSE(matches("bAa", "ab"));
    EXPECT_TRUE(matches("x", ""));
    EXPECT_FALSE(matches("", "x"));
    EXPECT_FALSE(matches("x", "xy"));
    EXPECT_TRUE(matches("50%", "%"));
}

TEST(FirstRows, AreTheFirstOfTheWholeOrder) {
    std::vector<std::string> all;
    for (int i = 3000; i > 0; --i)
        all.push_back("n" + std::to_string(i));
    sortFirst(all, 3, TreeOrder::Name);
    EXPECT_EQ(all[0] + all[1] + all[2], "n1n2n3");
    EXPECT_EQ(all.size(), 3000U);
}

TEST(TreeNode, IsSmall) {
    EXPECT_LE(sizeof(TreeNode), 64U) << "of a million loaded znodes each has one";
}

TEST(Sequential, IsGuessedByTenDigits) {
    EXPECT_TRUE(looksSequential("lock-0000000007"));
    EXPECT_TRUE(looksSequential("0000000007"));
    EXPECT_FALSE(looksSequential("lock-000000007"));
    EXPECT_FALSE(looksSequential("lock-0000000007x"));
    EXPECT_FALSE(looksSequential("dubbo%3A%2F%2F10.0.0.1%3Ftimestamp%3D1766092800123")) << "a time";
}

} // namespace
} // namespace viv
