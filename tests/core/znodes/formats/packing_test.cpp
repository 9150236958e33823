#include "formats/packing.h"

#include "base/bytes.h"

#include <gtest/gtest.h>
#include <zlib.h>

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
}

// Compresses as another application would, without the code under test.
std::string compressedByZlib(std::string text, int level, int window, gz_header* header = nullptr) {
    z_stream stream{};
    EXPECT_EQ(deflateInit2(&stream, level, Z_DEFLATED, window, 8, Z_DEFAULT_STRATEGY), Z_OK);
    if (header != nullptr) deflateSetHeader(&stream, header);
    std::string out(text.size() * 2 + 200, '\0');
    stream.next_in = reinterpret_cast<Bytef*>(text.data());
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    EXPECT_EQ(deflate(&stream, Z_FINISH), Z_STREAM_END);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

std::string compressedBySolr(const std::string& text) {
    std::string trailer(8, '\0');
    storeBigEndian(trailer.data(), std::uint32_t(text.size()));
    storeBigEndian(trailer.data() + 4, std::uint32_t(text.size()) ^ 2018370979U);
    return compressedByZlib(text, 1, 15) + trailer;
}

std::string sampleReplicas() {
    std::string text;
    for (unsigned index = 0; index < 1500; ++index)
        text +=
            "core_node" + std::to_string(index * index % 977) + (index % 7 == 0 ? "=down\n" : "=active\n");
    return text;
}

TEST(Packing, KeepsTheZlibHeaderAndLevel) {
    const std::string before = sampleReplicas(), after = before + "edited\n";
    for (const int level : {0, 1, 2, 3, 4, 5, 6, 9})
        for (const int window : {9, 15})
            EXPECT_TRUE(packed(after, Packing::Zlib, compressedByZlib(before, level, window)) ==
                        compressedByZlib(after, level, window))
                << "level " << level << ", window " << window;
}

TEST(Packing, KeepsEveryGzipHeaderFieldAndTheLevel) {
    std::string name = "state.json", comment = "nightly", extra("AB\2\0xy", 6);
    gz_header header{};
    header.text = header.hcrc = 1;
    header.time = 1700000000;
    header.os = 255;
    header.name = reinterpret_cast<Bytef*>(name.data());
    header.comment = reinterpret_cast<Bytef*>(comment.data());
    header.extra = reinterpret_cast<Bytef*>(extra.data());
    header.extra_len = static_cast<uInt>(extra.size());
    const std::string before = sampleReplicas(), after = before + "edited\n";
    for (const int level : {1, 3, 6, 9})
        EXPECT_TRUE(packed(after, Packing::Gzip, compressedByZlib(before, level, 31, &header)) ==
                    compressedByZlib(after, level, 31, &header))
            << "level " << level;
}

TEST(Packing, RecomputesTheSolrTrailer) {
    const std::string stored = compressedBySolr(R"({"state":"active"})");
    EXPECT_TRUE(isPackedAs(stored, Packing::Zlib));
    EXPECT_EQ(*unpacked(stored, Packing::Zlib), R"({"state":"active"})");
    EXPECT_EQ(unknownTrailerBytes(stored, Packing::Zlib), 0U);
    EXPECT_EQ(packed(R"({"state":"down"})", Packing::Zlib, stored), compressedBySolr(R"({"state":"down"})"));
}

TEST(Packing, ReportsAnUnknownTrailer) {
    for (const Packing packing : {Packing::Gzip, Packing::Zlib}) {
        const std::string stream = packed("a", packing);
        EXPECT_EQ(unknownTrailerBytes(stream, packing), 0U);
        EXPECT_EQ(*unpacked(stream + "12345678", packing), "a");
        EXPECT_EQ(unknownTrailerBytes(stream + "12345678", packing), 8U);
    }
}

TEST(Packing, KeepsTheVersionsInASnappyStreamHeader) {
    if (packings().back() != Packing::SnappyStream) GTEST_SKIP() << "This build has no Snappy.";
    std::string stored = packed("before", Packing::SnappyStream);
    stored[11] = 2;
    EXPECT_EQ(packed("after", Packing::SnappyStream, stored).substr(0, 16), stored.substr(0, 16));
}

} // namespace
} // namespace zk::formats
