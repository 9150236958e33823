// A value's bytes on their way through packing and encoding, and back.
#include "ui/value/models/value_document.h"

#include "ui/value/models/value_display.h"
#include "ui/value/models/view_choices.h"

#include "base/rng.h"

#include <algorithm>
#include <gtest/gtest.h>

#include <QTemporaryDir>

namespace viv {
namespace {

const std::string kChinese = "节点=配置\n会话,监视\n";

zk::codecs::Chain chainOf(Packing packing) {
    const char* ids[] = {"", "gzip", "zlib", "snappy", "snappy-stream"};
    return {zk::codecs::findCodec(ids[int(packing)])};
}

std::string random(zk::Rng& rng, std::size_t most) {
    std::string bytes(rng.below(most), '\0');
    // Of different kinds: any bytes, letters, and letters with few others among them.
    const std::uint64_t kind = rng.below(3);
    for (char& byte : bytes)
        byte =
            kind == 0 || (kind == 2 && rng.below(20) == 0) ? char(rng.below(256)) : char(' ' + rng.below(95));
    return bytes;
}

TEST(ValueDocument, ShowsTheEscapedCharactersOfJsonAndEscapesThemAgain) {
    const auto open = [](const std::string& json) { return documentOf(json, "/a.json", {}); };
    const ValueDocument lower =
        open(R"({"a": "\u4eca\u5929 \ud83d\ude00 \\u4eca \u0041\u202e\u00a0\ud83d"})");
    EXPECT_EQ(lower.text(), R"({"a": "今天 😀 \\u4eca \u0041\u202e\u00a0\ud83d"})");
    EXPECT_EQ(lower.ofText(lower.text()).bytes, lower.raw());
    EXPECT_EQ(lower.ofText(R"(["明天"])").bytes.value_or(""), R"(["\u660e\u5929"])");

    const ValueDocument upper = open(R"(["\u4ECA"])");
    EXPECT_EQ(valueLine(upper, 80).toStdString(), R"(["今"])");
    EXPECT_EQ(upper.ofText(R"(["明"])").bytes.value_or(""), R"(["\u660E"])");

    const std::string longLine = R"({"a":"\u4eca","b":")" + std::string(90, 'x') + "\"}";
    EXPECT_TRUE(open(longLine).text().starts_with("{\n  \"a\": \"今\""));
    EXPECT_EQ(open(longLine).storedText(open(longLine).text()), longLine);

    for (const std::string mixed : {R"(["\u4eca天"])", R"(["\u4eca\u4ECA"])"})
        EXPECT_EQ(open(mixed).text(), mixed) << "an edit would change other characters";
}

// The promise of the whole editor: what is opened and saved without an edit is the same, or cannot be edited
// and says why; and what is edited there reads as what was typed.
TEST(ValueDocument, GivesBackTheSameBytesOrIsLockedWithAReason) {
    zk::Rng rng(2026);
    int editable = 0, locked = 0;
    for (int round = 0; round < 400; ++round) {
        std::string bytes = random(rng, 200);
        for (const Packing packing : zk::formats::packings()) {
            // Half of them really packed this way.
            const std::string raw = rng.below(2) ? packed(bytes, packing) : bytes;
            for (const std::string& encoding : encodings()) {
                const ValueDocument document(raw, {chainOf(packing), encoding, Face::Text, Syntax::Plain});
                if (document.textLockedBecause().isEmpty()) {
                    ++editable;
                    ASSERT_EQ(*document.ofText(document.text()).bytes, raw) << encoding;
                    // And an edit comes back as it was typed.
                    const std::string typed = document.text() + "x";
                    const BytesOrWhy written = document.ofText(typed);
                    if (written) {
                        ASSERT_EQ(ValueDocument(*written.bytes, document.reading()).text(), typed)
                            << encoding;
                    } else {
                        ASSERT_FALSE(written.why.isEmpty());
                    }
                } else {
                    ++locked;
                    ASSERT_FALSE(document.ofText(document.text() + "x")) << encoding;
                }
                if (document.bytesLockedBecause().isEmpty()) {
                    ASSERT_EQ(*document.ofContent(document.content()), raw);
                    const std::string more = document.content() + '\0';
                    ASSERT_EQ(*unpacked(*document.ofContent(more), packing), more);
                }
            }
            const Reading guess = readingOf(raw, "/a");
            const ValueDocument shown(raw, guess);
            ASSERT_EQ(*shown.ofText(shown.text()).bytes, raw);
        }
    }
    EXPECT_GT(editable, 10000);
    EXPECT_GT(locked, 10000);
}

TEST(ValueDocument, NullStaysNullUntilItIsEdited) {
    const ValueDocument document({}, {});
    EXPECT_EQ(document.ofContent(""), zk::Buffer());
    EXPECT_EQ(*document.ofText("a").bytes, "a");
}

TEST(ValueDocument, FindsPackingEncodingAndSyntax) {
    const std::string json = "{\"host\": \"10.0.0.7\", \"list\": [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]}";
    for (const Packing packing : zk::formats::packings())
        EXPECT_EQ(readingOf(packed(json, packing), "/a"),
                  (Reading{chainOf(packing), kUtf8, Face::Text, Syntax::Json}))
            << nameOf(packing);
    for (const std::string encoding : {"UTF-8", "UTF-16LE", "UTF-16BE", "GBK", "Big5"}) {
        const std::string text = encoding == "Big5" ? "節點=配置\n會話,監視\n" : kChinese;
        const std::string mark = encoding == "UTF-16LE"   ? "\xff\xfe"
                                 : encoding == "UTF-16BE" ? "\xfe\xff"
                                                          : "";
        const BytesOrWhy bytes = encoded(text, mark, encoding);
        ASSERT_TRUE(bytes) << encoding;
        EXPECT_EQ(encodingOf(*bytes.bytes), encoding);
        EXPECT_EQ(decoded(*bytes.bytes, encoding).text, text);
    }
    EXPECT_EQ(readingOf(std::string_view("\0\1\2\3", 4), "/a").face, Face::Hex);
    EXPECT_EQ(readingOf("", "/a").face, Face::Text);
    EXPECT_EQ(readingOf("a\r\nb\nc", "/a").face, Face::Text)
        << "line ends of both kinds are kept as they are";
}

TEST(ValueDocument, EveryEncodingThatIsAskedForIsThere) {
    for (const std::string name : {"UTF-8", "UTF-16LE", "UTF-16BE", "GBK", "GB18030", "Big5"})
        EXPECT_NE(std::find(encodings().begin(), encodings().end(), name), encodings().end()) << name;
}

TEST(ValueDocument, ALetterThatTheEncodingLacksIsNamed) {
    const ValueDocument document(*encoded(kChinese, "", "GBK").bytes,
                                 {chainOf(Packing::None), "GBK", Face::Text, Syntax::Plain});
    EXPECT_EQ(document.text(), kChinese);
    const BytesOrWhy refused = document.ofText(kChinese + "x\xf0\x9f\x98\x80");
    ASSERT_FALSE(refused);
    EXPECT_TRUE(refused.why.contains(QStringLiteral("\U0001F600"))) << refused.why.toStdString();
    EXPECT_TRUE(refused.why.contains(QStringLiteral("line 3"))) << refused.why.toStdString();
    EXPECT_EQ(*document.ofText("会话").bytes, "\xbb\xe1\xbb\xb0");
}

TEST(ValueDocument, AMarkIsKeptOutOfTheTextAndPutBack) {
    const ValueDocument document("\xef\xbb\xbf"
                                 "a",
                                 {});
    EXPECT_EQ(document.text(), "a");
    EXPECT_EQ(*document.ofText("b").bytes, "\xef\xbb\xbf"
                                           "b");
}

TEST(ValueDocument, CompressionIsPutBackOn) {
    const ValueDocument document(packed("one", Packing::Gzip), readingOf(packed("one", Packing::Gzip), "/a"));
    EXPECT_EQ(document.text(), "one");
    const BytesOrWhy written = document.ofText("two");
    ASSERT_TRUE(written);
    EXPECT_TRUE(zk::formats::isPackedAs(*written.bytes, Packing::Gzip));
    EXPECT_EQ(*unpacked(*written.bytes, Packing::Gzip), "two");
}

// Returns the bytes that are saved after "db1" is replaced with "db22" in the editor.
std::string savedAfterEdit(const std::string& stored) {
    const ValueDocument document(stored, readingOf(stored, "/a"));
    std::string text = document.text();
    const std::size_t at = text.find("db1");
    if (at == std::string::npos) return "the value was not decoded";
    return document.ofText(text.replace(at, 3, "db22")).bytes.value_or("the value is read-only");
}

TEST(ValueDocument, AnEditChangesOnlyTheEditedBytes) {
    const std::string padding(90, 'x');
    const std::pair<std::string, std::string> texts[] = {
        {"host=", ""},
        {"a=1\r\nb=2\nc=3\rhost=", " \t\r\n\r\n"},
        {"a=\u00a0\u2028e\u0301\nhost=", "\n"},
        {"YWJj+/-_\r\n", "QQ==\n"}, // Base64 is edited as text, so its alphabet and padding are kept.
        {R"({"n":1.50,"s":"\u00e9\/",")" + padding + R"(":[],"host":")", "\"}"},
        {R"({"n": 1E3, ")" + padding + R"(": {}, "host": ")", "\"}\r\n"},
        {R"( {"n" : 1,")" + padding + R"(":[ ], "host":")", "\" }\n"}};
    const std::pair<std::string, std::string> marks[] = {
        {"UTF-8", ""}, {"UTF-8", "\xef\xbb\xbf"}, {"UTF-16LE", "\xff\xfe"}, {"UTF-16BE", "\xfe\xff"}};
    for (const auto& [before, after] : texts)
        for (const auto& [encoding, mark] : marks)
            for (const Packing packing : {Packing::None, Packing::Gzip, Packing::Zlib})
                EXPECT_EQ(
                    savedAfterEdit(packed(*encoded(before + "db1" + after, mark, encoding).bytes, packing)),
                    packed(*encoded(before + "db22" + after, mark, encoding).bytes, packing))
                    << encoding << ": " << before;
    for (const char* unmarked : {"UTF-16LE", "UTF-16BE"})
        EXPECT_EQ(savedAfterEdit(*encoded("h=db1", "", unmarked).bytes),
                  *encoded("h=db22", "", unmarked).bytes);
}

TEST(ValueDocument, SolrStateOpensAsJsonAndKeepsItsHeaderAndTrailer) {
    const auto solr = [](const std::string& text) {
        std::string bytes = packed(text, Packing::Zlib) + std::string(8, '\0');
        bytes[1] = 1;
        zk::storeBigEndian(&bytes[bytes.size() - 8], std::uint32_t(text.size()));
        zk::storeBigEndian(&bytes[bytes.size() - 4], std::uint32_t(text.size()) ^ 2018370979U);
        return bytes;
    };
    const std::string stored = solr(R"({"node":"db1"})"), edited = R"({"node":"db22"})";
    const Reading reading = readingOf(stored, "/state");
    EXPECT_EQ(reading, (Reading{chainOf(Packing::Zlib), kUtf8, Face::Text, Syntax::Json}));
    EXPECT_EQ(savedAfterEdit(stored), solr(edited));
    EXPECT_EQ(ValueDocument(stored, reading).ofContent(edited), solr(edited)) << "an edit in hex";
}

TEST(ValueDocument, AnUnknownTrailerMakesTheValueReadOnly) {
    const std::string stored = packed("host=db1", Packing::Zlib) + "12345";
    const ValueDocument document = documentOf(stored, "/a", {});
    EXPECT_EQ(document.text(), "host=db1");
    EXPECT_TRUE(document.textLockedBecause().contains(QStringLiteral("5 B of unknown data")));
    EXPECT_EQ(document.bytesLockedBecause(), document.textLockedBecause());
    EXPECT_FALSE(document.ofText("host=db2"));
    EXPECT_EQ(documentOf(stored, "/a", {{zk::codecs::findCodec("zlib")}, "GBK"}).reading().encoding, "GBK")
        << "the remembered choice still applies";
}

TEST(ValueDocument, AValueThatCannotBeDecompressedIsNotCalledEmpty) {
    const ValueDocument document("plain", {chainOf(Packing::Zlib), kUtf8, Face::Hex, Syntax::Plain});
    EXPECT_EQ(document.words(), QStringLiteral("not valid zlib"));
    EXPECT_EQ(document.content(), "plain");
    EXPECT_FALSE(document.bytesLockedBecause().isEmpty());
    EXPECT_EQ(documentOf("plain", "/a", {{zk::codecs::findCodec("zlib")}}).reading().codecs.compression,
              nullptr);
}

TEST(ValueDocument, IndentingKeepsWindowsLineEnds) {
    EXPECT_EQ(laidOut("{\"a\":1}\r\n", Syntax::Json, Layout::Indented), "{\r\n  \"a\": 1\r\n}\r\n");
    EXPECT_TRUE(laidOut("<a><b/></a>\r\n", Syntax::Xml, Layout::Indented)->starts_with("<a>\r\n"));
}

TEST(ViewChoices, HoldForAllPathsOfThePattern) {
    EXPECT_EQ(patternOf("/brokers/ids/17"), "/brokers/ids/*");
    EXPECT_EQ(patternOf("/locks/lock-0000000012"), "/locks/lock-*");
    QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("v.ini")), QSettings::IniFormat);
    const ReadingChoice reading{{zk::codecs::findCodec("gzip"), nullptr, std::nullopt}, "GBK", Syntax::Yaml};
    {
        ViewChoices choices(settings);
        EXPECT_FALSE(choices.choiceFor("/a/1"));
        choices.remember("/a/1", {.codecs = reading.codecs, .encoding = "Big5"});
        choices.remember("/a/1", {.encoding = "GBK", .syntax = Syntax::Yaml});
        choices.remember("/b", reading);
        choices.forget("/b");
    }
    ViewChoices again(settings);
    EXPECT_EQ(again.count(), 1);
    EXPECT_EQ(again.choiceFor("/a/22"), reading);
    EXPECT_FALSE(again.choiceFor("/b"));
    for (int i = 0; i < ViewChoices::kChoicesKept + 1; ++i)
        again.remember("/n" + std::string(std::size_t(i), 'x'), reading);
    EXPECT_EQ(again.count(), ViewChoices::kChoicesKept);
    EXPECT_FALSE(again.choiceFor("/a/1")) << "the oldest goes";
}

TEST(ValueDocument, JsonInOneLineIsReadLaidOutAndWrittenAsOneLine) {
    const std::string compact =
        R"({"name":"payments","hosts":["db1","db2"],"ports":{"a":1.50,"b":2e3},"note":"a, b: c"})";
    const std::string spaced =
        R"({"name": "payments", "hosts": ["db1", "db2"], "ports": {"a": 1.50, "b": 2e3}, "none": [], "e": {}})";
    for (const std::string& line : {compact, spaced, compact + "\n", spaced + " \r\n"}) {
        const ValueDocument document(line, readingOf(line, "/config"));
        ASSERT_TRUE(document.isLaidOut()) << line;
        EXPECT_TRUE(document.text().starts_with("{\n  \"name\": \"payments\",\n")) << document.text();
        EXPECT_EQ(document.ofText(document.text()).bytes, line);
        std::string edited = document.text(), wanted = line;
        edited.replace(edited.find("db2"), 3, "db3");
        wanted.replace(wanted.find("db2"), 3, "db3");
        EXPECT_EQ(document.ofText(edited + "\n\n").bytes, wanted) << "one word has changed, and nothing else";
        EXPECT_EQ(document.ofText("{\n  broken").bytes, "{\n  broken") << "as it was typed";
    }
}

TEST(ValueDocument, WhatWouldNotComeBackTheSameIsShownAsItIs) {
    const std::string mixed =
        R"({"name":  "payments", "hosts":["db1","db2"], "ports": {"a":1.50,"b":2e3}, "note":"a, b: c and so on"})";
    const std::string lines = "{\n" + std::string(100, ' ') + "\"a\": 1}";
    for (const std::string& text : {std::string(R"({"a":1})"), mixed, lines}) {
        const ValueDocument document(text, readingOf(text, "/config"));
        EXPECT_FALSE(document.isLaidOut()) << text;
        EXPECT_EQ(document.text(), text);
    }
    const std::string line = "[" + std::string(100, '1') + "]";
    Reading asStored = readingOf(line, "/config");
    asStored.asStored = true;
    EXPECT_EQ(ValueDocument(line, asStored).text(), line);
}

TEST(LargeValues, ASecretAtTheEndIsMasked) {
    const std::string lines(2'000'000, '\n');
    const ValueDocument clean(lines + "user=ann", {}), secret(lines + "password=abc", {});
    EXPECT_TRUE(clean.isKnownToHaveNoSecret());
    EXPECT_FALSE(secret.isKnownToHaveNoSecret());
    EXPECT_TRUE(maskedText(secret, secret.text()).ends_with("password=***"));
}

} // namespace
} // namespace viv
