#include "codecs/chain.h"

#include "base/rng.h"
#include "codecs/bookkeeper.h"
#include "codecs/path_pattern.h"
#include "codecs/proto_schema.h"
#include "codecs/timestamps.h"
#include "formats/packing.h"
#include "tests/core/znodes/codecs/samples.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::codecs {
namespace {

using namespace samples;

class Codecs : public testing::Test {
  protected:
    void SetUp() override {
        for (const Codec& codec : allCodecs())
            if (!isSupported(codec)) GTEST_SKIP() << "This build does not support " << codec.name;
    }
    static std::string detectedIds(std::string_view bytes, std::string_view path = "/a") {
        const Chain chain = detect(bytes, path).chain;
        std::string ids;
        for (const Layer layer : kLayers)
            if (chain[layer] != nullptr) ids.append(ids.empty() ? "" : " ").append(chain[layer]->id);
        return ids;
    }
    static DecodedValue opened(std::string_view bytes, std::string_view path = "/a") {
        return decodeValue(bytes, detect(bytes, path).chain);
    }
    static Chain formatChain(std::string_view id) { return {.format = findCodec(id)}; }
    static std::string pulsarValue(char method, std::size_t size, const std::string& payload) {
        return bytesOfHex("47780000000408") + method + '\x10' + char(size) + payload;
    }
};

TEST(CodecTable, AnUnsupportedCodecReportsIt) {
    EXPECT_EQ(decode(Codec{.name = Sentence::data("zstd")}, "").error().message(),
              "zstd is not supported by this build.");
}

TEST_F(Codecs, ReadWhatOtherCompressorsWrote) {
    for (const auto& [id, bytes] : {std::pair{"zstd", kZstd}, {"lz4", kLz4}, {"lz4-java", kLz4Java}}) {
        EXPECT_EQ(detectedIds(bytes), id);
        EXPECT_EQ(opened(bytes).content, kJson) << id;
        EXPECT_FALSE(opened(bytes).contentReadOnly) << id;
        EXPECT_EQ(opened(bytes + "xy").content, kJson) << id;
        EXPECT_TRUE(opened(bytes + "xy").contentReadOnly) << id;
        for (std::size_t size = 0; size < bytes.size(); ++size)
            EXPECT_FALSE(decode(*findCodec(id), bytes.substr(0, size))) << id << " cut to " << size;
    }
}

TEST_F(Codecs, CompressionKeepsTheOriginalOptions) {
    for (const std::string& bytes : {kLz4, kLz4Java})
        EXPECT_EQ(encodeContent(kJson, bytes, detect(bytes, "/a").chain), bytes);
    const std::string zstd = encodeContent(kJson, kZstd, detect(kZstd, "/a").chain);
    EXPECT_EQ(zstd.substr(zstd.size() - 4), kZstd.substr(kZstd.size() - 4)) << "the checksum";
}

TEST_F(Codecs, DecompressionIsBounded) {
    const std::string large(300'000, 'a');
    for (const Codec& codec : allCodecs()) {
        if (codec.layer != Layer::Compression || codec.encode == nullptr) continue;
        const std::string bytes = codec.encode(large, {}, {}).bytes;
        EXPECT_EQ(decode(codec, bytes, {.limitBytes = large.size()}).value().content, large) << codec.id;
        EXPECT_FALSE(decode(codec, bytes, {.limitBytes = large.size() - 1})) << codec.id;
    }
    const std::string bomb = findCodec("zstd")->encode(std::string(kMaxDecodedBytes + 1, 'a'), {}, {}).bytes;
    EXPECT_TRUE(mayExpandGreatly(bomb));
    const Detected detected = detect(bomb, "/a");
    EXPECT_EQ(detected.chain, Chain());
    EXPECT_NE(detected.problem.english().find("larger than the limit"), std::string::npos);
    EXPECT_NE(detect(bytesOfHex("477800000008080110ffffffff0f00"), "/a").problem.english().find("limit"),
              std::string::npos);
}

TEST_F(Codecs, Base64IsNeverDetectedAndKeepsItsLines) {
    const Chain chain{.framing = findCodec("base64")};
    for (const char* stored : {"YT0xCmI9Mgo=", "YT0xCmI9Mgo=\n", "YT0x\r\nCmI9\r\nMgo=\r\n"}) {
        EXPECT_EQ(detectedIds(stored), "");
        EXPECT_EQ(decodeValue(stored, chain).content, "a=1\nb=2\n");
        EXPECT_FALSE(decodeValue(stored, chain).contentReadOnly) << stored;
    }
    EXPECT_EQ(encodeContent("a=1\nb=3\nc", "YT0x\nCmI9\nMgo=\n", chain), "YT0x\nCmI9\nMwpj\n");
    EXPECT_EQ(decodeValue("a=1", chain).failed, chain.framing);
}

TEST_F(Codecs, HbaseKeepsItsHeaderAndNamesItsFields) {
    const std::string stored = kHbaseHeader + kMaster;
    EXPECT_EQ(detectedIds(stored), "hbase protobuf-raw");
    const Chain chain = detect(stored, "/hbase-secure/master").chain;
    std::string text = decodeValue(stored, chain).text;
    EXPECT_EQ(text, "master {\n  host_name: \"localhost\"\n  port: 26467\n  start_code: 1799429901701\n}\n"
                    "rpc_version: 0\ninfo_port: 4294967295\n");
    std::string expected = stored;
    expected.replace(expected.find("local"), 5, "other");
    EXPECT_EQ(
        encodeContent(encodeText(text.replace(text.find("local"), 5, "other"), chain).bytes, stored, chain),
        expected);
    const std::string id(36, 'c'); // This message is also plain text.
    EXPECT_EQ(opened(kHbaseHeader + "\n$" + id, "/hbase/hbaseid").text, "cluster_id: \"" + id + "\"\n");
}

TEST_F(Codecs, HadoopLocksAreToldApartByTheirFields) {
    EXPECT_EQ(opened(kActiveNameNode, "/hadoop-ha/ns1/ActiveBreadCrumb").text,
              "nameserviceId: \"ns1\"\nnamenodeId: \"nn1\"\nhostname: \"hd1\"\nport: 8020\nzkfcPort: 8019\n");
    EXPECT_EQ(opened(kActiveResourceManager, "/yarn-leader-election/yarn/ActiveStandbyElectorLock").text,
              "clusterId: \"yarn\"\nrmId: \"rm1\"\n");
}

TEST_F(Codecs, LengthPrefixesAreRecalculated) {
    const std::string header = "BookieMetadataFormatVersion\t3\n", delimited = char(kMaster.size()) + kMaster;
    EXPECT_EQ(detectedIds(delimited), "length-delimited protobuf-raw");
    const std::string stored = formats::packed(header + delimited, formats::Packing::Gzip), longer(300, 'x');
    EXPECT_EQ(detectedIds(stored), "gzip bookkeeper protobuf-raw");
    EXPECT_EQ(*unpacked(encodeContent(longer, stored, detect(stored, "/a").chain), formats::Packing::Gzip),
              header + "\xac\x02" + longer);
}

TEST_F(Codecs, PulsarMetadataIsReadOnly) {
    const std::string zlib = formats::packed(kMaster, formats::Packing::Zlib);
    const std::string payloads[] = {bytesOfHex("f011") + kMaster, zlib.substr(0, zlib.size() - 4),
                                    findCodec("zstd")->encode(kMaster, {}, {}).bytes,
                                    formats::packed(kMaster, formats::Packing::Snappy)};
    for (char method = 1; method <= 4; ++method) {
        const std::string stored = pulsarValue(method, kMaster.size(), payloads[method - 1]);
        EXPECT_EQ(detectedIds(stored), "pulsar protobuf-raw") << int(method);
        EXPECT_EQ(opened(stored).content, kMaster);
        EXPECT_TRUE(opened(stored).textReadOnly);
        EXPECT_FALSE(decode(*findCodec("pulsar"), pulsarValue(method, 5, payloads[method - 1])));
    }
}

TEST_F(Codecs, IntegersAreBigEndianAndSigned) {
    EXPECT_EQ(opened(bytesOfHex("00000000000004d2")).text, "1234");
    EXPECT_EQ(opened(bytesOfHex("fffffff6")).text, "-10");
    EXPECT_EQ(encodeText(" -2147483648\n", formatChain("int32")).bytes, bytesOfHex("80000000"));
    for (const char* invalid : {"", "2147483648", "1.5", "1 2"})
        EXPECT_TRUE(encodeText(invalid, formatChain("int32")).error) << invalid;
    const Encoded error = encodeText("\n12x", formatChain("int64"));
    EXPECT_EQ(std::pair(error.line, error.column), std::pair(2, 3));
}

TEST_F(Codecs, ClickHouseChecksumsShowTheirHeader) {
    const DecodedValue value = opened("checksums format version: 5\n\x07\x01\xfe");
    EXPECT_EQ(value.text, "checksums format version: 5\n0701fe\n");
    EXPECT_TRUE(value.textReadOnly);
    EXPECT_FALSE(value.contentReadOnly);
}

TEST_F(Codecs, AClickHousePartHeaderShowsItsFields) {
    const std::string line = "part header format version: 1\n";
    const std::string header = line + std::string(16, '\x11') + "\x82\x01\x03" + std::string(48, '\xee');
    const std::string text = opened(header).text;
    EXPECT_TRUE(text.starts_with(line + "columns_hash: " + std::string(32, '1') +
                                 "\nnum_compressed_files: 130\nnum_uncompressed_files: 3\n"))
        << text;
    EXPECT_TRUE(text.ends_with("uncompressed_hash_of_compressed_files: " + std::string(32, 'e') + "\n"));
    for (std::size_t size = 0; size < header.size(); ++size)
        EXPECT_FALSE(decode(*findCodec("clickhouse-part-header"), header.substr(0, size)));
}

TEST_F(Codecs, ALedgerPasswordIsNamedOrReportedAsUnnamed) {
    Detected ledger = detect(kLedger, "/ledgers/00/0000/L0001");
    const DecodedValue value = decodeValue(kLedger, ledger.chain);
    EXPECT_NE(value.text.find("password: \"s3cret\"\n"), std::string::npos) << value.text;
    EXPECT_FALSE(value.textReadOnly);
    EXPECT_FALSE(hasUnnamedLedgerPassword(ledger.content, ledger.chain));
    ledger.chain.format = findCodec("protobuf-raw");
    EXPECT_TRUE(hasUnnamedLedgerPassword(ledger.content, ledger.chain));
    EXPECT_TRUE(hasUnnamedLedgerPassword(kLedger, {}));
    EXPECT_FALSE(hasUnnamedLedgerPassword(kMaster, {}));
}

TEST_F(Codecs, RawProtobufKeepsEveryWireType) {
    const Chain raw = formatChain("protobuf-raw");
    const DecodedValue value = decodeValue(kAllWireTypes, raw);
    EXPECT_EQ(value.text, "1: -1\n2: 0x0000002a\n3: 0x0000000000000007\n4: \"节点\"\n5: \"\\377\\000\"\n"
                          "6 group {\n  1: 1\n}\n");
    EXPECT_FALSE(value.textReadOnly);
    EXPECT_TRUE(decodeValue(bytesOfHex("088100"), raw).textReadOnly) << "a varint that is not the shortest";
    const Encoded error = encodeText("1: 2\n\t2: \"节\" x", raw);
    EXPECT_EQ(std::pair(error.line, error.column), std::pair(2, 9));
    for (const char* invalid : {"0: 1", "1: 0x1", "1 {", "}", "1: \"a", "1: 1.5", "1: 18446744073709551616"})
        EXPECT_TRUE(encodeText(invalid, raw).error) << invalid;
}

TEST_F(Codecs, RawProtobufLimitsDepthAndSize) {
    const Chain raw = formatChain("protobuf-raw");
    std::string message = "\x08\x01", text;
    for (int depth = 0; depth < 1000; ++depth) {
        message = "\x0a" + findCodec("length-delimited")->encode(message, {}, {}).bytes;
        text += "1 {";
    }
    const DecodedValue value = decodeValue(message, raw);
    EXPECT_EQ(std::ranges::count(value.text, '\n'), 2 * kMaxProtobufDepth + 1);
    EXPECT_FALSE(value.textReadOnly);
    EXPECT_EQ(encodeText(text, raw).column, 3 * kMaxProtobufDepth + 3);
    EXPECT_TRUE(decodeValue(std::string(100'000, '\x0b'), raw).failed) << "nested groups";
    EXPECT_TRUE(decodeValue(std::string(kMaxProtobufBytes + 2, '\x08'), raw).failed);
}

TEST_F(Codecs, TextAndRandomBytesAreNotMisread) {
    for (const char* text :
         {"", "1234", "12345678", "hi", "(1", "PBUF", "{\"a\":12}", "h\xe9", "\n\t123456789"})
        EXPECT_EQ(detectedIds(text), "") << text;
    EXPECT_EQ(detectedIds(bytesOfHex("c0a80001")), "");
    Rng rng(1);
    int misread = 0;
    for (int round = 0; round < 2000; ++round) {
        std::string bytes(16, '\0');
        for (char& byte : bytes)
            byte = char(rng.below(256));
        misread += detectedIds(bytes).empty() ? 0 : 1;
    }
    EXPECT_LT(misread, 10);
}

TEST_F(Codecs, AnAssignmentAppliesOnlyIfItFits) {
    const Assignment counter{{std::nullopt, std::nullopt, findCodec("int32")}};
    EXPECT_EQ(detect("abcd", "/a", counter).chain, formatChain("int32"));
    const Detected other = detect(kZstd, "/a", counter);
    EXPECT_FALSE(other.isAssigned);
    EXPECT_EQ(other.content, kJson);
    EXPECT_EQ(other.problem,
              "The value cannot be read as big-endian int32: Its size is 66 B instead of 4 B.");
}

TEST_F(Codecs, MutatedValuesAreReproducedOrReadOnly) {
    Rng rng(2);
    int editable = 0;
    testing::internal::CaptureStderr();

    for (const std::string& sample : {kZstd, kLz4, kLz4Java, kHbaseHeader + kMaster, kAllWireTypes,
                                      pulsarValue(1, kMaster.size(), bytesOfHex("f011") + kMaster)})
        for (int round = 0; round < 300; ++round) {
            std::string bytes = sample;
            bytes[rng.below(bytes.size())] = char(rng.below(256));
            const Chain chain = detect(bytes, "/hbase/master").chain;
            const DecodedValue value = decodeValue(bytes, chain);
            EXPECT_EQ(value.failed, nullptr) << toHex(bytes);
            if (chain.format == nullptr || chain.compression != nullptr || value.textReadOnly) continue;

            ++editable;
            std::string text = value.text;
            EXPECT_EQ(encodeContent(encodeText(text, chain).bytes, bytes, chain), bytes);
            if (!text.empty()) text[rng.below(text.size())] = char(rng.below(256));
            const Encoded edited = encodeText(text, chain);
            EXPECT_EQ(edited.error.empty(), edited.line == 0);
        }

    EXPECT_EQ(testing::internal::GetCapturedStderr(), "");
    EXPECT_GT(editable, 100);
}

TEST(PathPattern, MatchesNamesAndLevels) {
    EXPECT_TRUE(matchesPattern("/a/*/lock-*", "/a/b/lock-01"));
    EXPECT_FALSE(matchesPattern("/a/*", "/a/b/c"));
    EXPECT_FALSE(matchesPattern("/a/*", "/a"));
    EXPECT_FALSE(matchesPattern("/a/**", "/ab"));
    for (const char* path : {"/a/x", "/a/b/x", "/a/x/c/x"})
        EXPECT_TRUE(matchesPattern("/a/**/x", path)) << path;
    for (const char* invalid : {"", "a/*", "/a/", "/a//b"})
        EXPECT_FALSE(checkPattern(invalid)) << invalid;
    EXPECT_TRUE(checkPattern("/"));
}

TEST(Timestamps, AreSecondsOrMillisecondsOutsideWords) {
    EXPECT_EQ(timestampAt("1700000000", 0), 1'700'000'000'000);
    EXPECT_EQ(timestampAt(R"({"t":"1700000000123"})", 10), 1'700'000'000'123);
    EXPECT_EQ(timestampAt("app-1700000000.5", 8), 1'700'000'000'000);
    for (const char* other : {"lock-0000000012", "a1700000000", "1700000000f", "0.1700000000", " -1700000000",
                              "17000000001", "9999999999", ""})
        EXPECT_FALSE(timestampAt(other, 7)) << other;
}

} // namespace
} // namespace zk::codecs
