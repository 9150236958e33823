#include "ui/operate/models/treemap_layout.h"

#include <gtest/gtest.h>

namespace viv::test {
namespace {

TEST(TreemapLayout, MatchesTheExampleOfThePaper) {
    const std::vector<QRectF> tiles = squarify({6, 6, 4, 3, 2, 2, 1}, {0, 0, 6, 4});
    EXPECT_EQ(tiles[0], QRectF(0, 0, 3, 2));
    EXPECT_EQ(tiles[1], QRectF(0, 2, 3, 2));
    EXPECT_EQ(tiles[2], QRectF(3, 0, 12.0 / 7, 7.0 / 3));
    EXPECT_EQ(adjacentRectangle(tiles, 0, {1, 0}), 2);
    EXPECT_EQ(adjacentRectangle(tiles, 0, {0, 1}), 1);
    EXPECT_EQ(adjacentRectangle(tiles, 0, {-1, 0}), -1);
}

TEST(TreemapLayout, FillsTheBoundsInProportionWithoutOverlap) {
    std::vector<double> weights{0};
    for (int index = 1; index <= 100; ++index)
        weights.push_back(index);
    const QRectF bounds(10, 20, 505, 100);
    const std::vector<QRectF> tiles = squarify(weights, bounds);
    EXPECT_TRUE(tiles[0].isEmpty());
    for (std::size_t index = 1; index < tiles.size(); ++index) {
        const QRectF inside = tiles[index].adjusted(1e-6, 1e-6, -1e-6, -1e-6);
        EXPECT_NEAR(tiles[index].width() * tiles[index].height(), 10 * weights[index], 1e-6);
        EXPECT_TRUE(bounds.contains(inside));
        for (std::size_t other = 1; other < index; ++other)
            EXPECT_FALSE(inside.intersects(tiles[other]));
    }
    EXPECT_TRUE(squarify({1}, {}).front().isEmpty());
}

} // namespace
} // namespace viv::test
