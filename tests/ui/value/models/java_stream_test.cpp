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

// One object, written by ObjectOutputStream with the libraries of Scala 2.11 and 2.13. Its fields are:
// args = List("--host", "10.0.0.7"), env = List(List("inner")), host = args(1), last = Nil, none = None,
// port = mutable.HashMap("k" -> "v"), shared = args, and unit = unit2 = TimeUnit.SECONDS.
constexpr const char* kWrittenByScala211 =
    "aced000573720005572441707000000000000000010200094c0004617267737400124c6a6176612f6c616e672f4f626a6563"
    "743b4c0003656e7671007e00014c0004686f737471007e00014c00046c61737471007e00014c00046e6f6e6571007e00014c"
    "0004706f727471007e00014c000673686172656471007e00014c0004756e697471007e00014c0005756e69743271007e0001"
    "7870737200327363616c612e636f6c6c656374696f6e2e696d6d757461626c652e4c6973742453657269616c697a6174696f"
    "6e50726f7879000000000000000103000078707400062d2d686f737474000831302e302e302e377372002c7363616c612e63"
    "6f6c6c656374696f6e2e696d6d757461626c652e4c69737453657269616c697a65456e64248a5c635bf7530b6d0200007870"
    "787371007e00037371007e0003740005696e6e657271007e00087871007e00087871007e00067371007e000371007e000878"
    "7372000b7363616c612e4e6f6e6524465024f653ca94ac0200007872000c7363616c612e4f7074696f6efe6937fddb0e6674"
    "0200007870737200207363616c612e636f6c6c656374696f6e2e6d757461626c652e486173684d6170000000000000000103"
    "00007870770d000002ee0000000100000004007400016b740001767871007e00047e72001d6a6176612e7574696c2e636f6e"
    "63757272656e742e54696d65556e697400000000000000001200007872000e6a6176612e6c616e672e456e756d0000000000"
    "00000012000078707400075345434f4e445371007e0016";
constexpr const char* kWrittenByScala213 =
    "aced000573720005572441707000000000000000010200094c0004617267737400124c6a6176612f6c616e672f4f626a6563"
    "743b4c0003656e7671007e00014c0004686f737471007e00014c00046c61737471007e00014c00046e6f6e6571007e00014c"
    "0004706f727471007e00014c000673686172656471007e00014c0004756e697471007e00014c0005756e69743271007e0001"
    "7870737200327363616c612e636f6c6c656374696f6e2e67656e657269632e44656661756c7453657269616c697a6174696f"
    "6e50726f787900000000000000030300014c0007666163746f727974001a4c7363616c612f636f6c6c656374696f6e2f4661"
    "63746f72793b78707372002a7363616c612e636f6c6c656374696f6e2e4974657261626c65466163746f727924546f466163"
    "746f727900000000000000030200014c0007666163746f72797400224c7363616c612f636f6c6c656374696f6e2f49746572"
    "61626c65466163746f72793b7870737200267363616c612e72756e74696d652e4d6f64756c6553657269616c697a6174696f"
    "6e50726f787900000000000000010200014c000b6d6f64756c65436c6173737400114c6a6176612f6c616e672f436c617373"
    "3b7870767200207363616c612e636f6c6c656374696f6e2e696d6d757461626c652e4c697374240000000000000003020000"
    "78707704ffffffff7400062d2d686f737474000831302e302e302e377371007e0009767200267363616c612e636f6c6c6563"
    "74696f6e2e67656e657269632e53657269616c697a65456e642400000000000000030200007870787371007e00037371007e"
    "000671007e000b7704ffffffff7371007e00037371007e000671007e000b7704ffffffff740005696e6e657271007e001078"
    "71007e00107871007e000f7371007e00037371007e000671007e000b770400000000787371007e00097672000b7363616c61"
    "2e4e6f6e6524465024f653ca94ac0200007872000c7363616c612e4f7074696f6efe6937fddb0e667402000078707371007e"
    "0003737200377363616c612e636f6c6c656374696f6e2e6d757461626c652e486173684d617024446573657269616c697a61"
    "74696f6e466163746f7279000000000000000302000244000a6c6f6164466163746f7249000b7461626c654c656e67746878"
    "703fe8000000000000000000107704000000017372000c7363616c612e5475706c653201fbddcd22e7347a0200024c00025f"
    "3171007e00014c00025f3271007e000178707400016b740001767871007e00057e72001d6a6176612e7574696c2e636f6e63"
    "757272656e742e54696d65556e697400000000000000001200007872000e6a6176612e6c616e672e456e756d000000000000"
    "000012000078707400075345434f4e445371007e0027";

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

TEST(JavaStream, RepeatsStringsAndShowsScalaCollectionsWithoutTheirProxies) {
    for (const char* hex : {kWrittenByScala211, kWrittenByScala213}) {
        const JavaOutline outline = outlineOf(zk::fromHex(hex).value());
        EXPECT_EQ(outline.problem.toStdString(), "");
        const std::string all = text(outline);
        EXPECT_TRUE(all.starts_with("W$App\n"
                                    " args = scala.collection.immutable.List\n"
                                    "  “--host”\n"
                                    "  “10.0.0.7”\n"
                                    " env = scala.collection.immutable.List\n"
                                    "  scala.collection.immutable.List\n"
                                    "   “inner”\n"
                                    " host = “10.0.0.7”\n"
                                    " last = scala.collection.immutable.List\n"
                                    " none = scala.None$\n"
                                    " port = scala.collection.mutable.HashMap\n"))
            << all;
        for (const char* part :
             {"“k”\n", "“v”\n shared = the same scala.collection.immutable.List as above\n"})
            EXPECT_NE(all.find(part), std::string::npos) << part << all;
        EXPECT_EQ(all.find("Factory"), std::string::npos) << all;
    }
}

TEST(JavaStream, DamagedScalaProxiesGiveAnOutline) {
    const std::string bytes = zk::fromHex(kWrittenByScala213).value();
    // These type codes are null, the end of custom data, and a reset.
    for (const char code : {'\x70', '\x78', '\x79'})
        for (std::size_t at = 4; at < bytes.size(); ++at) {
            const JavaOutline outline = outlineOf(std::string(bytes).insert(at, 1, code));
            EXPECT_TRUE(!outline.lines.empty() || !outline.problem.isEmpty()) << at;
        }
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
