#include "formats/packing.h"

#include <gtest/gtest.h>

namespace zk::formats {
namespace {

TEST(Packing, IsBoundedAndNamesWhatIsWrong) {
    const std::string large(100000, 'a');
    for (const Packing packing : packings()) {
        if (packing == Packing::None) continue;
        const std::string bytes = packed(large, packing);
        EXPECT_EQ(*unpacked(bytes, packing, large.size()), large);
        EXPECT_FALSE(unpacked(bytes, packing, large.size() - 1)) << "one more than the bound";
        EXPECT_FALSE(unpacked(std::string_view(bytes).substr(0, bytes.size() - 1), packing));
        EXPECT_FALSE(unpacked("plain text", packing));
    }
    EXPECT_FALSE(unpacked(packed("a", Packing::Gzip) + "more", Packing::Gzip))
        << "what is behind it would be lost";
}

} // namespace
} // namespace zk::formats
