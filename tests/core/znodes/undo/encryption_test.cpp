// Confidential data never appears in a file in clear text, and no record is lost for lack of a key.
#include "undo/history_encryption.h"

#include "base/base64.h"
#include "base/rng.h"
#include "formats/packing.h"
#include "plan/producers.h"
#include "tests/core/znodes/undo/earlier_files.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "tests/seeds.h"
#include "undo/draft_store.h"
#include "undo/history_copy.h"
#include "undo/shared_log.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <set>

namespace zk::undo {
namespace {

using acts::Image;
using Files = std::map<std::string, std::string>;

// A znode, and the bytes that must not appear in any file. They are empty for a public znode.
struct Sample {
    Image image;
    std::string hidden;
};

Sample randomSample(Rng& rng) {
    const std::string path = "/app/" + std::to_string(rng.next()), word = "W" + std::to_string(rng.next());
    const std::vector<jute::Acl> open = jute::openAcl(), internal{{jute::kPermAll, {"ip", "10.0.0.1"}}};
    const auto whole = [&](const std::string& value) { return Sample{{path, value, open, {}}, value}; };

    switch (rng.below(14)) {
    case 0: return {{path, "host=db\npassword=" + word, open, {}}, word};
    case 1: return {{path, R"({"apiKey": ")" + word + "\"}", open, {}}, word};
    case 2: return {{path + "/db.password", word, open, {}}, word};
    case 3: return {{path, word, internal, {}}, word};
    case 4: return {{path, word, {}, {}}, word};
    case 5: return {{path, "", {open.front(), {jute::kPermAll, {"digest", "ann:" + word}}}, {}}, word};
    case 6: return {{path + "/db%3A%2F%2Fh%3Fpassword%3D" + word, "", open, {}}, word};
    case 7: return {{path, "\x12\x02" + word, open, {}}, word};
    case 8: return whole(formats::packed("token=" + word, formats::Packing::Gzip));
    case 9: return whole(base64("secret: " + word));
    default: return {{path, "size=" + word, open, {}}, {}};
    }
}

plan::Attempt attemptOn(const Image& image) {
    plan::Attempt attempt{.path = image.path, .before = plan::State{image.bytes, {}, {}}};
    if (!image.acl.empty()) attempt.before->acl = image.acl;
    return attempt;
}

Image imageOf(const std::string& path, const std::optional<plan::State>& state) {
    return {path, state.value().value.value(), state.value().acl.value_or(plan::Acl()), {}};
}

Change deletionOf(const Image& image, std::int64_t atMs = 1) {
    Change change = changeOf(stepOf(attemptOn(image), {}));
    change.atMs = atMs;
    change.name = uniqueName(atMs);
    return change;
}

Draft editOf(const Image& image, Draft::Kind kind = Draft::Kind::Text) {
    return {kind, {image.path, "", image.acl, {}}, {image.path, "", {}}, image.bytes};
}

bool isSameImage(const Image& one, const Image& other) {
    return one.path == other.path && one.bytes == other.bytes && one.acl == other.acl;
}

class Encryption : public testing::Test {
  protected:
    // Returns a ring that counts its requests, as a new process has it.
    std::shared_ptr<KeyRing> ringWith(const std::vector<std::string>& keys) {
        auto ring = std::make_shared<KeyRing>([this](const std::string&) { ++requests; });
        for (const std::string& each : keys)
            EXPECT_TRUE(ring->add(keyIdOf(each), each));
        return ring;
    }
    ChangeHistory historyWith(const std::vector<std::string>& keys) {
        return {home.path, "servers", ringWith(keys)};
    }

    Files files() const {
        Files all;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(home.path)) {
            std::ifstream in(entry.is_regular_file() ? entry.path() : "", std::ios::binary);
            const std::string bytes(std::istreambuf_iterator<char>(in), {});
            if (bytes.starts_with("VIVUNDO")) all[entry.path().generic_string()] = bytes;
        }
        return all;
    }
    bool isOnDisk(const std::string& text) const {
        return std::ranges::any_of(
            files(), [&](const auto& file) { return file.second.find(text) != std::string::npos; });
    }
    static void write(const std::string& path, const std::string& bytes) {
        std::filesystem::create_directories(storage::parentOf(path));
        std::ofstream(path, std::ios::binary) << bytes;
    }

    // Stores each znode as a change, as a draft and in the log of a write.
    static void storeEverywhere(const ChangeHistory& history, const std::vector<Sample>& samples) {
        std::vector<Draft> drafts;
        for (const auto& [image, hidden] : samples) {
            const auto atMs = static_cast<std::int64_t>(drafts.size());
            EXPECT_EQ(history.save(deletionOf(image, atMs)).has_value(),
                      hidden.empty() || history.keys()->has());
            drafts.push_back(editOf(image));

            SharedLog log(history, {.roots = {image.path}, .atMs = atMs}, nullptr,
                          [](const Error& error) { ADD_FAILURE() << error.message(); });
            log.announce(Intents{plan::writesOf({image})});
            log.announce(attemptOn(image));
        }
        (void)DraftStore(history, 1).save(drafts);
    }

    void installEarlierFiles() {
        for (const auto& [name, bytes] : kEarlierFiles)
            write(historyWith({}).folder() + "/" + std::string(name), fromBase64(bytes).value());
    }
    static void expectEarlierRecords(const ChangeHistory& history) {
        const std::vector<Change> changes = history.load();
        ASSERT_EQ(changes.size(), 2U);
        EXPECT_EQ(changes[0].steps->at(0).before.value().value, "password=Winter2026x");
        EXPECT_EQ(changes[1].steps->at(0).before.value().value, "hello");

        const std::vector<Draft> drafts = DraftStore(history, 1).recover();
        ASSERT_EQ(drafts.size(), 2U);
        EXPECT_EQ(drafts[0].typed, "password=Autumn2026yTyped");

        const auto log = OperationLog::takeInterrupted(history);
        ASSERT_NE(log, nullptr);
        EXPECT_EQ(log->read().attempts.at(0).before.value().value, "password=Spring2026z");
        EXPECT_EQ(log->read().intents.at(0).value, "password=Spring2026zSent");
    }

    ScratchFolder home;
    int requests = 0;
    const std::string key = generateKey().value();
    const Image secret{"/db", "password=hunter2", jute::openAcl(), {}},
        plain{"/size", "ten", jute::openAcl(), {}};
};

TEST_F(Encryption, RandomSecretsAreInNoFileAndEveryRecordReadsBack) {
    for (const unsigned seed : test::SeedRange(40)) {
        Rng rng(seed);
        std::vector<Sample> samples(1 + rng.below(12));
        std::ranges::generate(samples, [&rng] { return randomSample(rng); });
        const auto keys = rng.chance(0.6) ? std::vector{key} : std::vector<std::string>();
        std::filesystem::remove_all(home.path);
        storeEverywhere(historyWith(keys), samples);

        const ChangeHistory history = historyWith(keys);
        acts::Images changes, intended, logged, drafts;
        for (const Change& change : history.load())
            if (change.steps)
                changes.push_back(imageOf(change.steps->at(0).path, change.steps->at(0).before));
        for (const Draft& draft : DraftStore(history, 2).recover())
            drafts.push_back({draft.wanted.path, draft.typed, draft.base.acl, {}});

        acts::Images expected;
        for (const auto& [image, hidden] : samples) {
            EXPECT_TRUE(hidden.empty() || !isOnDisk(hidden)) << image.path << " " << *image.bytes;
            if (hidden.empty() || !keys.empty()) expected.push_back(image);
        }
        while (const auto log = OperationLog::takeInterrupted(history)) {
            const OperationLog::Contents contents = log->read();
            EXPECT_EQ(contents.attempts.empty(), contents.omitted.attempts);
            EXPECT_EQ(contents.intents.empty(), contents.omitted.intents);
            for (const plan::Wanted& intent : contents.intents)
                intended.push_back(
                    {intent.path, intent.value.value(), intent.acl ? *intent.acl : plan::Acl(), {}});
            for (const plan::Attempt& attempt : contents.attempts)
                logged.push_back(imageOf(attempt.path, attempt.before));
            log->finish();
        }
        std::ranges::reverse(intended); // The newest log comes first.
        std::ranges::reverse(logged);
        for (const acts::Images& stored : {changes, intended, logged, drafts})
            EXPECT_TRUE(std::ranges::equal(stored, expected, isSameImage));
    }
}

TEST_F(Encryption, PublicRecordsNeverRequestAKey) {
    storeEverywhere(historyWith({}), {{plain, {}}});
    encryptEarlierRecords(home.path, ringWith({}));
    EXPECT_EQ(historyWith({}).load().size(), 1U);
    EXPECT_EQ(requests, 0);
}

TEST_F(Encryption, RecordsOfAMissingKeyAreCountedMovedAndKept) {
    storeEverywhere(historyWith({key}), {{secret, "hunter2"}});
    const Files before = files();
    const std::string otherKey = generateKey().value();
    const ChangeHistory locked = historyWith({otherKey});

    EXPECT_TRUE(locked.load().empty());
    EXPECT_EQ(OperationLog::takeInterrupted(locked), nullptr);
    DraftStore drafts(locked, 2);
    EXPECT_TRUE(drafts.recover().empty());
    EXPECT_TRUE(drafts.save({}));
    EXPECT_EQ(countFilesWithoutKey(locked), 3U);
    EXPECT_EQ(files(), before);

    ASSERT_TRUE(locked.save(deletionOf(secret, 5)));
    ASSERT_TRUE(moveHistory(locked, {home.path, "renamed"}));
    const ChangeHistory renamed(home.path, "renamed", ringWith({key, otherKey}));
    EXPECT_EQ(renamed.load().size(), 2U);
    EXPECT_EQ(DraftStore(renamed, 3).recover().size(), 1U);
}

TEST_F(Encryption, AModifiedRecordIsRejected) {
    const auto ring = ringWith({key});
    const std::string encrypted = ring->encrypt("value").value();
    EXPECT_EQ(ring->decrypt(encrypted).value(), "value");
    EXPECT_NE(ring->encrypt("value").value(), encrypted);

    for (std::size_t at = 0; at < encrypted.size(); ++at) {
        std::string modified = encrypted;
        modified[at] = static_cast<char>(modified[at] ^ 1);
        EXPECT_FALSE(ring->decrypt(modified)) << at;
        EXPECT_FALSE(ring->decrypt(encrypted.substr(0, at))) << at;
    }
    EXPECT_FALSE(ring->add(keyIdOf(key), generateKey().value()));
}

TEST_F(Encryption, APartOfATransactionIsNeverStored) {
    const ChangeHistory history = historyWith({});
    const Draft other = editOf({"/other", "text", jute::openAcl(), {}});
    EXPECT_FALSE(
        DraftStore(history, 1)
            .save({editOf(plain, Draft::Kind::PendingSet), editOf(secret, Draft::Kind::PendingSet), other}));

    const std::vector<Draft> recovered = DraftStore(history, 2).recover();
    ASSERT_EQ(recovered.size(), 1U);
    EXPECT_EQ(recovered[0].wanted.path, "/other");
}

TEST_F(Encryption, WithoutAKeyAWithdrawnPendingChangeNeverReturns) {
    const auto pathsOf = [](const std::vector<Draft>& drafts) {
        std::set<std::string> paths;
        for (const Draft& draft : drafts)
            paths.insert(draft.wanted.path);
        return paths;
    };
    const auto pending = [](const std::string& path, const char* value) {
        return editOf({path, value, jute::openAcl(), {}}, Draft::Kind::PendingSet);
    };

    for (const unsigned seed : zk::test::SeedRange(40)) {
        Rng random(seed);
        const ChangeHistory history = historyWith({});
        ASSERT_TRUE(DraftStore(historyWith({key}), 1)
                        .save({pending("/a", "1"), pending("/b", "password=old"), pending("/c", "2")}));
        const std::string file = entriesOf(entriesOf(history.folder(), kDraftsSuffix).at(0), "drafts").at(0);
        const std::string record = readRecords(file, *ringWith({key})).value().at(0);
        ASSERT_TRUE(replaceRecordFile(file, record, Secrecy::Inherited, *history.keys()));

        std::vector<Draft> drafts;
        const bool addsSecret = random.chance(0.3);
        {
            DraftStore store(history, 2);
            drafts = store.recover();
            std::erase_if(drafts, [&random](const Draft&) { return random.chance(0.3); });
            if (random.chance(0.5)) drafts.push_back(pending("/d", "3"));
            if (addsSecret) drafts.push_back(pending("/e", "password=hunter2"));
            EXPECT_EQ(store.save(drafts).has_value(), !addsSecret);
        }

        DraftStore next(history, 3);
        const std::set<std::string> recovered = pathsOf(next.recover());
        EXPECT_TRUE(addsSecret ? std::ranges::includes(pathsOf(drafts), recovered)
                               : recovered == pathsOf(drafts));
        EXPECT_FALSE(isOnDisk("hunter2"));
        ASSERT_TRUE(next.save({}));
    }
}

TEST_F(Encryption, APlanIsLoggedWhenItsKeyArrives) {
    const auto ring = ringWith({});
    const ChangeHistory history(home.path, "servers", ring);
    {
        const Operation replacement{{Origin::Kind::Replace, "hunter2"}, {"/db"}};
        const plan::TransactionStep write{client::SetDataOp{"/db", secret.bytes, 0}, plain};
        SharedLog log(history, replacement, std::make_shared<plan::Plan>(plan::planTransaction({write}, 1)),
                      nullptr);
        log.start();
        ring->add(keyIdOf(key), key);
        log.announce(attemptOn(plain));
    }

    const OperationLog::Contents contents = OperationLog::takeInterrupted(history)->read();
    EXPECT_FALSE(contents.omitted.any());
    EXPECT_EQ(contents.intents.at(0).value, secret.bytes);
    EXPECT_FALSE(isOnDisk("hunter2"));
}

TEST_F(Encryption, TheFilesOfAnEarlierReleaseAreConvertedOnceThereIsAKey) {
    installEarlierFiles();
    const Files before = files();
    encryptEarlierRecords(home.path, ringWith({}));
    EXPECT_GT(requests, 0);
    EXPECT_EQ(files(), before);
    expectEarlierRecords(historyWith({}));

    // A crash has left a temporary file.
    const std::string path = before.begin()->first;
    const auto copyTemporaryFile = [&](storage::File&) -> Result<void> {
        for (const std::string& temporary : entriesOf(storage::parentOf(path), ".tmp"))
            write(temporary + ".copy", before.begin()->second);
        return Error{storage::Errc::Io, {}};
    };
    EXPECT_FALSE(storage::replaceFile(*storage::systemDisk(), path, copyTemporaryFile));
    const std::string copy = entriesOf(storage::parentOf(path), ".copy").at(0);
    std::filesystem::rename(copy, copy.substr(0, copy.rfind('.')));

    encryptEarlierRecords(home.path, ringWith({key}));
    EXPECT_FALSE(isOnDisk("password"));
    EXPECT_EQ(files().size(), before.size());
    EXPECT_EQ(OperationLog::findInterrupted(home.path).size(), 1U);
    expectEarlierRecords(historyWith({key}));
}

TEST_F(Encryption, WithoutAKeyEarlierRecordsSurviveUpdatesButGainNoSecret) {
    installEarlierFiles();
    const ChangeHistory history = historyWith({});
    Change change = history.load().at(0);
    change.stage = Change::Stage::Undone;
    EXPECT_TRUE(history.save(change));
    {
        DraftStore store(history, 1);
        std::vector<Draft> drafts = store.recover();
        EXPECT_TRUE(store.save(drafts));
        drafts.at(0).typed = secret.bytes;
        EXPECT_FALSE(store.save(drafts));
    }

    EXPECT_FALSE(isOnDisk("hunter2"));
    EXPECT_EQ(history.load().at(0).stage, Change::Stage::Undone);
    expectEarlierRecords(history);
    encryptEarlierRecords(home.path, ringWith({key}));
    EXPECT_FALSE(isOnDisk("password"));
}

} // namespace
} // namespace zk::undo
