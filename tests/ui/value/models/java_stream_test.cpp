// Outlines of serialised Java objects, of a stream that Java's own ObjectOutputStream wrote.
#include "ui/value/models/java_stream.h"

#include "base/bytes.h"
#include "base/rng.h"

#include <gtest/gtest.h>

namespace viv {
namespace {

// A HashMap with one ArrayList, of: an object of class S.Host (a name, a port, a load, an array, an enum, and
// itself as the next one), a string, an Integer.
constexpr const char* kWritten =
    "aced0005737200116a6176612e7574696c2e486173684d61700507dac1c31660d103000246000a6c6f6164466163746f7249"
    "00097468726573686f6c6478703f4000000000000c77080000001000000001740005686f737473737200136a6176612e7574"
    "696c2e41727261794c6973747881d21d99c7619d03000149000473697a65787000000003770400000003737200065324486f"
    "737400000000000000010200074400046c6f6164490004706f72745a000275704c00046e616d657400124c6a6176612f6c61"
    "6e672f537472696e673b4c00046e6578747400084c5324486f73743b5b00047365656e7400025b4a4c0004756e697474001f"
    "4c6a6176612f7574696c2f636f6e63757272656e742f54696d65556e69743b78703fe0000000000000000015380174000264"
    "6271007e000a757200025b4a782004b512b17593020000787000000002000000000000000100000000000000027e72001d6a"
    "6176612e7574696c2e636f6e63757272656e742e54696d65556e697400000000000000001200007872000e6a6176612e6c61"
    "6e672e456e756d000000000000000012000078707400075345434f4e445374000178737200116a6176612e6c616e672e496e"
    "746567657212e2a0a4f781873802000149000576616c7565787200106a6176612e6c616e672e4e756d62657286ac951d0b94"
    "e08b0200007870000000077878";

std::string text(const JavaOutline& outline) {
    std::string all;
    for (const OutlineLine& line : outline.lines)
        all += std::string(std::size_t(line.depth), ' ') + line.text.toStdString() + "\n";
    return all;
}

TEST(JavaStream, ShowsClassesFieldsAndValues) {
    const std::string bytes = *zk::fromHex(kWritten);
    ASSERT_TRUE(isJavaStream(bytes));
    const JavaOutline outline = outlineOf(bytes);
    EXPECT_EQ(outline.problem.toStdString(), "");
    const std::string all = text(outline);
    for (const char* part :
         {"java.util.HashMap\n", "java.util.ArrayList\n", "S$Host\n", "port = 5432\n", "load = 0.5\n",
          "up = true\n", "name = \u201cdb\u201d\n", "seen = [J with 2 elements\n",
          "next = the same S$Host as above\n", "unit = java.util.concurrent.TimeUnit\n",
          "constant = \u201cSECONDS\u201d\n", "java.lang.Integer\n", "value = 7\n"})
        EXPECT_NE(all.find(part), std::string::npos) << part << all;
}

TEST(JavaStream, AnyBytesGiveAnOutlineOrAReason) {
    const std::string bytes = *zk::fromHex(kWritten);
    EXPECT_FALSE(outlineOf("no stream").problem.isEmpty());
    for (std::size_t length = 4; length < bytes.size(); ++length)
        outlineOf(std::string_view(bytes).substr(0, length));
    EXPECT_FALSE(outlineOf(std::string_view(bytes).substr(0, bytes.size() / 2)).problem.isEmpty());
    zk::Rng rng(5);
    for (int i = 0; i < 3000; ++i) {
        std::string changed = bytes;
        for (int times = 0; times < 3; ++times)
            changed[4 + rng.below(changed.size() - 4)] = char(rng.below(256));
        EXPECT_LE(outlineOf(changed).lines.size(), kOutlineLines);
    }
    // Arrays in arrays, without end.
    std::string deep = bytes.substr(0, 4);
    for (int i = 0; i < 100000; ++i)
        deep += "\x72";
    EXPECT_FALSE(outlineOf(deep).problem.isEmpty());
}

} // namespace
} // namespace viv
