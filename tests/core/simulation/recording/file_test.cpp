// Tests that recordings survive a round trip through a file, and that corrupt files give useful errors.
#include "recording/file.h"
#include "storage/compression.h"
#include "tests/core/simulation/recording/sample.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <string>

namespace zk::recording {
namespace {

void expectSame(const Recorded& read, Recorded saved) {
    shift(saved, Instant() - saved.start); // In a file, the recording starts at 0.
    EXPECT_EQ(read.start, saved.start);
    EXPECT_EQ(read.end, saved.end);
    EXPECT_EQ(read.servers, saved.servers);
    EXPECT_EQ(read.links, saved.links);
    EXPECT_EQ(read.notes, saved.notes);
    ASSERT_EQ(read.events.size(), saved.events.size());
    for (std::size_t each = 0; each < read.events.size(); ++each) {
        EXPECT_EQ(read.events[each].at, saved.events[each].at);
        EXPECT_EQ(read.events[each].wall.ms, saved.events[each].wall.ms);
        EXPECT_EQ(read.events[each].server, saved.events[each].server);
        EXPECT_EQ(read.events[each].what, saved.events[each].what) << each;
    }
}

std::string sentenceFor(std::string_view text) {
    const auto made = read(text, "class.jsonl");
    return made ? "it was read" : made.error().message();
}

TEST(RecordingFile, HoldsEverythingThatIsRecorded) {
    const auto made = read(write(sample()), "class.jsonl");
    ASSERT_TRUE(made) << made.error().message();
    expectSame(*made, sample());
}

TEST(RecordingFile, EveryVersionIsRead) {
    std::string text = write(sample());
    const std::size_t digit = text.find(std::to_string(kVersion));
    for (int version = 1; version <= kVersion; ++version)
        EXPECT_EQ(sentenceFor(text.replace(digit, 1, std::to_string(version))), "it was read") << version;
}

TEST(RecordingFile, KeepsUnknownIdsAndZxids) {
    Recorded unnamed = sample(), unread = sample();
    unnamed.unidentified[unnamed.servers.front().sid] = {"zk-a", 2182};
    unread.servers.front().zxid = Zxid(-1);

    for (const Recorded& recorded : {unnamed, unread}) {
        const auto made = read(write(recorded), "class.jsonl");
        ASSERT_TRUE(made) << made.error().message();
        expectSame(*made, recorded);
        EXPECT_TRUE(made->unidentified == recorded.unidentified);
    }
}

TEST(RecordingFile, IsCompressedIfItsNameEndsInGz) {
    const std::string plain = testing::TempDir() + "recording_test.jsonl";
    for (const std::string& file : {plain, plain + ".gz", plain + ".snappy"}) {
        const auto saved = save(sample(), file);
        ASSERT_TRUE(saved) << saved.error().message();
        const auto made = open(file);
        ASSERT_TRUE(made) << made.error().message();
        expectSame(*made, sample());
        std::remove(file.c_str());
    }
}

TEST(RecordingFile, HasALineForEachEventInOrderOfTime) {
    Recorded small;
    small.servers.resize(1);
    small.servers[0].sid = 2;
    small.end = ms(3);
    small.events = {{ms(2), {12}, 2, trace::VoteSent{1, trace::ServerState::Looking, {2, Zxid(1, 5), 4, 1}}}};
    small.notes = {{ms(1), "here"}};
    EXPECT_EQ(write(small),
              R"({"vivarium":"recording","version":5,"servers":[{"sid":2,"observer":false,"state":"STOPPED",)"
              R"("serving":false,"epoch":0,"zxid":"0x0"}]})"
              "\n"
              R"({"ns":1000000,"what":"Noted","text":"here"})"
              "\n"
              R"({"ns":2000000,"wallMs":12,"server":2,"what":"VoteSent","to":1,"state":"LOOKING",)"
              R"("vote":{"leader":2,"zxid":"0x100000005","round":4,"peerEpoch":1}})"
              "\n"
              R"({"ns":3000000,"what":"End"})"
              "\n");
}

TEST(RecordingFile, SaysWhatIsWrongWithOneThatCannotBeRead) {
    const std::string whole = write(sample());
    const std::string none = "class.jsonl is not a Vivarium recording. To create a recording, use the "
                             "classroom or “viv ensemble record”.";
    EXPECT_EQ(sentenceFor(""), none);
    EXPECT_EQ(sentenceFor("GIF89a"), none);
    EXPECT_EQ(sentenceFor("{\"znodes\": []}\n"), none);

    EXPECT_EQ(
        sentenceFor("{\"vivarium\":\"recording\",\"version\":6}\n"),
        "The recording class.jsonl has format version 6, but this program supports only versions 1 to 5. "
        "Open it with a newer version of Vivarium.");

    const std::size_t last = whole.rfind("{\"ns\"");
    EXPECT_EQ(sentenceFor(whole.substr(0, last)),
              "The recording class.jsonl is truncated: it stops at line " +
                  std::to_string(std::ranges::count(whole.substr(0, last), '\n')) +
                  " without an End record. Copy the original file again.");

    const std::string head = whole.substr(0, whole.find('\n') + 1);
    const auto damaged = [](const std::string& how) {
        return "The recording class.jsonl is corrupt at line 2: " + how + ". Use another copy of the file.";
    };
    EXPECT_EQ(sentenceFor(head + "{\"ns\":1,\"wh"), damaged("the line is not a JSON object"));
    EXPECT_EQ(sentenceFor(head + "{\"what\":\"End\"}"), damaged("the field “ns” is missing or invalid"));
    EXPECT_EQ(sentenceFor(head + "{\"ns\":\"0x7fffffffffffffff\",\"what\":\"End\"}"),
              damaged("the field “ns” is missing or invalid"));
    EXPECT_EQ(sentenceFor(head + "{\"ns\":1,\"wallMs\":1,\"server\":1,\"what\":\"Danced\"}"),
              damaged("unknown event type “Danced”"));
    EXPECT_EQ(sentenceFor(head + "{\"ns\":1,\"wallMs\":1,\"server\":1,\"what\":\"Committed\",\"zxid\":7}"),
              damaged("the field “zxid” of the Committed event is missing or invalid"));
}

TEST(RecordingFile, HoldsNoMoreEventsThanCanBeShown) {
    Recorded many;
    many.events.assign(Recorded::kMostEvents, {ms(1), {}, 1, trace::Committed{}});
    many.end = ms(1);
    EXPECT_TRUE(read(write(many), "f"));
    many.events.push_back(many.events.front());
    EXPECT_EQ(sentenceFor(write(many)),
              "The recording class.jsonl exceeds the limit of 200000 events. Make a shorter recording.");
}

TEST(RecordingFile, IsNotReadWhereItIsLargerThanAnyRecording) {
    const std::string file = testing::TempDir() + "recording_test_large.jsonl";
    std::ofstream(file).close();
    std::filesystem::resize_file(file, kMostBytes + 1); // Creates a sparse file.
    const auto made = open(file);
    EXPECT_EQ(made ? "it was read" : made.error().message(),
              file + " is larger than the limit of 512 MiB. Check that it is the right file.");
    std::remove(file.c_str());
}

TEST(RecordingFile, IsReadAsEditorsSaveIt) {
    Recorded small;
    small.notes.push_back({ms(1), "note"});
    small.end = ms(2);
    const std::string text = write(small);
    std::string utf16 = "\xFF\xFE", classic;
    for (const char each : text) {
        utf16 += {each, '\0'};
        classic += each == '\n' ? '\r' : each;
    }
    for (const std::string& bytes : {"\xEF\xBB\xBF" + text, "\r\n" + text, utf16, classic})
        expectSame(read(bytes, "f").value(), small);
}

TEST(RecordingFile, AGzipBombIsRefusedBeforeItsEnd) {
    const std::string file = testing::TempDir() + "recording_test_bomb.jsonl.gz";
    for (const char filler : {'\0', '\n', 'x'}) {
        const auto packer = storage::compressorFor(storage::Compression::Gz);
        std::string packed;
        packer->add(std::string(std::size_t(20) << 20, filler), packed);
        packer->finish(packed);
        packed.resize(packed.size() - 4); // A reader that got this far would report a damaged file.
        std::ofstream(file, std::ios::binary) << packed;
        const auto made = open(file);
        ASSERT_FALSE(made);
        EXPECT_TRUE(made.error().message().starts_with(file + " is not a Vivarium recording"))
            << made.error().message();
    }
    std::remove(file.c_str());
}

// Any content must result in either a recording or an error message.
TEST(RecordingFile, IsReadOrRefusedWhereverItIsCutOrChanged) {
    const std::string whole = write(sample());
    for (std::size_t at = 0; at + 1 < whole.size(); at += 3) {
        EXPECT_FALSE(read(std::string_view(whole).substr(0, at), "f")) << at;
        std::string changed = whole;
        changed[at] = char(changed[at] ^ 1);
        if (const auto made = read(changed, "f"); !made) {
            EXPECT_FALSE(made.error().message().empty());
        }
    }
}

TEST(RecordingFile, KeepsTheUsersWrites) {
    Recorded recorded;
    recorded.end = Instant(Duration(9));
    recorded.writes.push_back(
        {Instant(Duration(2)), 5, 0x0500'0000'0000'0001, Write::Outcome::ConnectionLost, Duration(3)});
    std::string text = write(recorded);
    const auto again = read(text, "class.jsonl");
    ASSERT_TRUE(again) << again.error().message();
    EXPECT_EQ(again->writes, recorded.writes);
    EXPECT_FALSE(read(text.replace(text.find("connectionLost"), 1, "x"), "class.jsonl"));
}

TEST(RecordingFile, TheNumberOfServersIsLimited) {
    Recorded recorded;
    for (Sid sid = 1; sid <= 32; ++sid)
        recorded.servers.emplace_back().sid = sid;
    EXPECT_TRUE(read(write(recorded), "class.jsonl"));

    Recorded later = recorded;
    later.members.push_back({{}, {{33, {}}}});
    recorded.servers.emplace_back().sid = 33;
    for (const Recorded& each : {recorded, later})
        EXPECT_EQ(sentenceFor(write(each)),
                  "The recording class.jsonl exceeds the limit of 32 servers. Record a smaller ensemble.");
}

TEST(RecordingFile, ChangesOfTheMembersNeedVersion3) {
    Recorded recorded;
    recorded.end = Instant(std::chrono::seconds(2));
    recorded.members.push_back({Instant(std::chrono::seconds(1)),
                                {{1, {.group = 4, .silence = std::chrono::seconds(10)}},
                                 {7, {.observer = true, .weight = 2, .group = {}}}}});
    const std::string text = write(recorded);
    const auto again = read(text, "class.jsonl");
    ASSERT_TRUE(again) << again.error().message();
    EXPECT_EQ(again->members, recorded.members);
    std::string damaged = text;
    damaged.replace(damaged.find("sid"), 3, "who");
    EXPECT_FALSE(read(damaged, "class.jsonl"));
}

} // namespace
} // namespace zk::recording
