// Saving a value keeps its compression level. The libraries themselves compress the originals.
#include "codecs/codec.h"

#include <gtest/gtest.h>
#include <lz4frame.h>
#include <lz4hc.h>
#include <zlib.h>
#include <zstd.h>

#include <random>

namespace zk::codecs {
namespace {

std::string replicaList(std::size_t bytes) {
    std::minstd_rand random(1);
    std::string text;
    while (text.size() < bytes) {
        text += R"({"core":"shard)" + std::to_string(random() % 40);
        text += R"(","node":"host-)" + std::to_string(random() % 90);
        text += random() % 3 == 0 ? R"(","state":"down"},)" : R"(","state":"active"},)";
    }
    return text;
}

std::string byZstd(const std::string& text, int level) {
    std::string out(ZSTD_compressBound(text.size()), '\0');
    out.resize(ZSTD_compress(out.data(), out.size(), text.data(), text.size(), level));
    return out;
}

// Compresses as a stream of unknown size, which selects other parameters for the same level.
std::string byZstdStream(const std::string& text, int level) {
    std::string out(ZSTD_compressBound(text.size()), '\0');
    ZSTD_CStream* const stream = ZSTD_createCStream();
    ZSTD_initCStream(stream, level);
    ZSTD_inBuffer input{text.data(), text.size(), 0};
    ZSTD_outBuffer output{out.data(), out.size(), 0};
    ZSTD_compressStream(stream, &output, &input);
    ZSTD_endStream(stream, &output);
    ZSTD_freeCStream(stream);
    return out.substr(0, output.pos);
}

std::string byLz4(const std::string& text, int level) {
    LZ4F_preferences_t options{};
    options.compressionLevel = level;
    std::string out(LZ4F_compressFrameBound(text.size(), &options), '\0');
    out.resize(LZ4F_compressFrame(out.data(), out.size(), text.data(), text.size(), &options));
    return out;
}

// Puts the output of the HC compressor into a stream of one block, which has the right checksum already.
std::string byLz4Java(const std::string& text, int level) {
    constexpr std::size_t headerBytes = 21;
    std::string out = findCodec("lz4-java")->encode(text, {}, {}).bytes, block(text.size(), '\0');
    const int size = LZ4_compress_HC(text.data(), block.data(), int(text.size()), int(block.size()), level);
    out.replace(headerBytes, out.size() - 2 * headerBytes, block, 0, std::size_t(size));
    return out.replace(9, 2, {char(size), char(size >> 8)});
}

// The header claims the default level, as it does with writers that never set that field.
std::string byZlibWithoutHint(const std::string& text, int level) {
    uLongf size = compressBound(uLong(text.size()));
    std::string out(size, '\0');
    compress2(reinterpret_cast<Bytef*>(out.data()), &size, reinterpret_cast<const Bytef*>(text.data()),
              uLong(text.size()), level);
    return out.substr(0, size).replace(0, 2, "\x78\x9c");
}

std::string savedAs(std::string_view id, const std::string& text, const std::string& original) {
    const Codec& codec = *findCodec(id);
    const std::string saved = codec.encode(text, original, {}).bytes;
    EXPECT_TRUE(decode(codec, saved).value().content == text);
    return saved;
}

TEST(CompressionLevel, AnEditedValueIsCompressedAtTheOriginalLevel) {
    const std::string text = replicaList(60'000), edited = "[1," + text;
    const auto check = [&](const char* id, auto compress, std::initializer_list<int> levels) {
        for (const int level : levels)
            EXPECT_TRUE(savedAs(id, edited, compress(text, level)) == compress(edited, level))
                << id << " " << level;
    };
    check("zstd", byZstd, {-3, 1, 3, 7, 19});
    check("lz4", byLz4, {0, 4, 9, 12});
    check("lz4-java", byLz4Java, {4, 9, 12});
    check("zlib", byZlibWithoutHint, {1, 4, 9});
}

TEST(CompressionLevel, AStreamThatCannotBeReproducedKeepsItsSize) {
    const std::string text = replicaList(60'000), original = byZstdStream(text, 17);
    ASSERT_GT(byZstd(text, 3).size(), original.size() * 11 / 10);
    EXPECT_NEAR(double(savedAs("zstd", text, original).size()) / double(original.size()), 1, 0.03);
}

TEST(CompressionLevel, ALargeValueDoesNotGrow) {
    const std::string text = replicaList(1'100'000);
    for (const auto& [id, original] : {std::pair("zstd", byZstd(text, 8)), std::pair("lz4", byLz4(text, 8)),
                                       std::pair("zlib", byZlibWithoutHint(text, 9))})
        EXPECT_LE(savedAs(id, text, original).size(), original.size() * 101 / 100) << id;
}

} // namespace
} // namespace zk::codecs
