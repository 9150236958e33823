#include "base/checksum.h"

#include <gtest/gtest.h>

#include <string>

#include <zlib.h>

namespace zk {
namespace {

TEST(Checksum, KnowsThePublishedValues) {
    EXPECT_EQ(crc32(""), 0u);
    EXPECT_EQ(crc32("123456789"), 0xCBF43926u);
    EXPECT_EQ(adler32(""), 1u);
    EXPECT_EQ(adler32("Wikipedia"), 0x11E60398u);
}

TEST(Checksum, CarriesOnOverPieces) {
    std::string bytes;
    for (int index = 0; index < 10'000; ++index)
        bytes.push_back(static_cast<char>(index * 7));
    for (const std::size_t cut : {std::size_t{0}, std::size_t{1}, std::size_t{5553}, bytes.size()}) {
        const std::string_view front = std::string_view(bytes).substr(0, cut),
                               back = std::string_view(bytes).substr(cut);
        EXPECT_EQ(crc32(back, crc32(front)), crc32(bytes));
        EXPECT_EQ(adler32(back, adler32(front)), adler32(bytes));
    }
}

// Whatever instructions they are computed with, of every length around those that are taken at once, from
// every place in memory and with every state before: what zlib says.
TEST(Checksum, IsWhatZlibSays) {
    std::string bytes;
    for (std::uint32_t index = 0, value = 1; index < 6000; ++index, value = value * 1103515245u + 12345u)
        bytes.push_back(static_cast<char>(index < 5700 ? value >> 24 : 0xff));
    const auto check = [](std::string_view part, std::uint32_t before) {
        const auto* const data = reinterpret_cast<const Bytef*>(part.data());
        ASSERT_EQ(crc32(part, before), part.empty() ? before : ::crc32_z(before, data, part.size()))
            << part.size();
        const std::uint32_t sum = before % 65521 << 16 | (before >> 16) % 65521;
        ASSERT_EQ(adler32(part, sum), ::adler32_z(sum, data, part.size())) << part.size();
    };
    for (std::size_t size = 0; size <= 300; ++size)
        for (std::size_t from = 0; from < 17; ++from) {
            check(std::string_view(bytes).substr(from, size), 1);
            check(std::string_view(bytes).substr(from, size), static_cast<std::uint32_t>(size * 0x9e3779b9u));
        }
    for (std::size_t size = 5500; size <= 5600; ++size)
        check(std::string_view(bytes).substr(1, size), 0xffffffffu);
    const std::string most(100'000, '\xff'); // the largest sums
    check(most, 65520u << 16 | 65520u);
}

} // namespace
} // namespace zk
