// Runs every bulk operation on random trees in a simulated ensemble, whose servers enforce ACLs and keep real
// sequence counters. The result must equal the preview unless the report lists the difference, and an undo
// must restore the original. To run more seeds, set VIV_SEEDS.
#include "acts/sequence_counter.h"
#include "acts/subtree_contents.h"
#include "acts/write_operations.h"
#include "acts/znode_kind.h"
#include "seeds.h"
#include "slow_link.h"
#include "tests/core/protocol/client/recipes/room.h"
#include "tree/acl.h"
#include "tree/path.h"

#include <gtest/gtest.h>

#include <set>

namespace zk::acts {
namespace {

using AclList = std::vector<jute::Acl>;
using client::Callback;
using client::Client;
using Obstacle = Subtree::Obstacle;
using Paths = std::set<std::string>;
using SharedImages = std::shared_ptr<const Images>;
using Znodes = std::map<std::string, Image>;

bool haveSameContents(const Znodes& left, const Znodes& right, const std::string& path) {
    if (!left.contains(path) || !right.contains(path)) return left.contains(path) == right.contains(path);
    return left.at(path).bytes == right.at(path).bytes && left.at(path).acl == right.at(path).acl;
}

// What one operation predicted and reported.
struct Outcome {
    Paths planned, atRisk, failed; // `planned` has the znodes that the preview promised to change.
    Znodes before, after;
    SharedImages kept;
    bool warned = false;
};

class Trial {
  public:
    // The user is authenticated in every other trial. `disturbed` adds another writer and lost connections.
    Trial(std::uint64_t seed, bool disturbed) : room_(seed), link_(room_.world), disturbed_(disturbed) {
        link_.roundTrip = seed % 4 < 2 ? 0ms : 12ms; // The slower link uses batches.
        for (sim::SimSession* session : {seed % 2 == 0 ? user_.get() : other_.get(), other_.get()})
            EXPECT_TRUE(room_.ask<void>(*session, [](Client& client, const Callback<void>& done) {
                client.addAuth({"digest", "ann:secret"}, done);
            }));
    }

    // Returns random znodes at /app, as in an export file. Protected values start with "secret".
    SharedImages randomTree(bool restrictive) {
        auto images = std::make_shared<Images>();
        Paths paths{"/app"};
        while (paths.size() < 14) {
            const std::string parent = *std::next(paths.begin(), pick(paths.size()));
            const std::string name(1, static_cast<char>('a' + pick(3)));
            paths.insert(tree::join(parent, pick(4) == 0 ? tree::sequential("job-", pick(40)) : name));
        }
        for (const std::string& path : paths) {
            const AclList acl = randomAcl(restrictive);
            const std::string value = tree::permits(acl, jute::kPermRead, {}) ? "public" : "secret";
            images->push_back({path, pick(8) == 0 ? Buffer() : value + std::to_string(pick(3)), acl, {}});
        }
        sortParentsFirst(*images);
        return images;
    }

    Outcome write(const SharedImages& images, bool overwrites) {
        const auto how = std::make_shared<SubtreeWriting>();
        how->overwrites = overwrites;
        Outcome outcome =
            run(asPlanned(images), overwrites, [&](const auto& kept) { return writing(images, how, kept); });
        expectWritten(outcome, *images);
        if (!stopAfter_) {
            EXPECT_LE(how->written, outcome.planned.size());
            EXPECT_GE(how->whole.size() + how->skipped + outcome.failed.size(), images->size());
        }
        return outcome;
    }

    void undoWrite(const Outcome& done) {
        expectUndone(done, run(asWritten(done.kept), false,
                               [&](const auto& kept) { return undoOfWrite(done.kept, kept); }));
    }

    void undoDeletion(const Outcome& done) {
        const Outcome undo = run(asDeleted(done.kept, 0), false,
                                 [&](const auto& kept) { return puttingBack(done.kept, 0, kept); });
        expectWritten(undo, *done.kept);
        expectUndone(done, undo);
    }

    void copyOrMove(bool moves) {
        const auto read = std::make_shared<SubtreeReading>();
        run({}, false, [&](const auto&) { return reading(read); });
        const SubtreeContents source = subtreeContentsOf({"/app"}, std::move(*read), report_);
        if (source.znodes.empty()) return;
        const Outcome copy = write(std::make_shared<const Images>(placedAt(source, {"/copy"})), false);
        if (moves && copy.failed.empty()) {
            const auto copied = std::make_shared<const Images>(source.znodes);
            const Outcome removal = run(asRead(copied), false,
                                        [&](const auto& kept) { return deletionIfUnchanged(copied, kept); });
            expectDeleted(removal);
            undoDeletion(removal);
        }
        undoWrite(copy);
    }

    void deleteSubtree() {
        const Outcome outcome = run({}, false, deletion);
        expectDeleted(outcome);
        undoDeletion(outcome);
    }

    void setAcls() {
        const AclList acl = {{jute::kPermAll, {"ip", "127.0.0.1"}}};
        const Outcome done = run({}, false, [&](const auto& kept) { return givingAcl(acl, kept); });
        for (const std::string& path : done.planned)
            EXPECT_TRUE(done.failed.contains(path) || done.after.at(path).acl == acl) << path;
        expectUndone(done, run(withAclsGiven(done.kept), false,
                               [&](const auto& kept) { return returningAcls(done.kept, kept); }));
    }

    // Stops an import after some steps, and checks that repeating it gives the complete result.
    void stopAndRepeat(const SharedImages& images) {
        stopAfter_ = pick(2 * images->size());
        write(images, false);
        stopAfter_.reset();
        write(images, false);
        const Znodes now = snapshot();
        for (const Image& image : *images)
            EXPECT_TRUE(haveSameContents(now, {{image.path, image}}, image.path)) << image.path;
    }

    void addEphemerals() {
        for (const auto& [path, image] : snapshot())
            if (pick(6) == 0) (void)create(path + "/a", jute::CreateMode::Ephemeral);
    }

    void startDisturbing() { disturbs_ = disturbed_; }
    int pick(std::size_t count) { return static_cast<int>(room_.rng.below(count)); }

  private:
    AclList randomAcl(bool restrictive) {
        const jute::Id world = jute::openAcl().front().id, ann{"digest", tree::digestId("ann:secret")};
        const std::vector<AclList> acls{jute::openAcl(),
                                        {{jute::kPermAll, {"ip", "127.0.0.1"}}},
                                        {{jute::kPermRead, world}},
                                        {{jute::kPermRead | jute::kPermDelete, world}},
                                        {{jute::kPermRead | jute::kPermAdmin, world}},
                                        {{jute::kPermAll & ~jute::kPermDelete, world}},
                                        {{jute::kPermAll, ann}},
                                        {{jute::kPermAll, ann}, {jute::kPermRead, world}},
                                        {{jute::kPermAll, {"ip", "10.0.0.1"}}}};
        return acls[static_cast<std::size_t>(pick(restrictive && pick(3) > 0 ? acls.size() : 2))];
    }

    Result<client::Created> create(const std::string& path, jute::CreateMode mode) {
        return room_.ask<client::Created>(*other_,
                                          [&](Client& client, const Callback<client::Created>& done) {
                                              client.create(path, "theirs", jute::openAcl(), mode, done);
                                          });
    }

    // Reads the leader's tree directly, regardless of its ACLs.
    Znodes snapshot() const {
        const tree::DataTree& data = room_.world.node(room_.leader())->tree();
        Znodes znodes;
        for (std::vector<std::string> paths{"/app", "/copy"}; !paths.empty();) {
            const std::string path = paths.back();
            paths.pop_back();
            const tree::Znode* znode = data.find(path);
            if (znode == nullptr) continue;
            znodes[path] = {path, Buffer(znode->data()), data.acl(*znode), znode->stat()};
            for (const std::string_view name : znode->children())
                paths.push_back(tree::join(path, name));
        }
        return znodes;
    }

    // Changes or creates some znodes between the preview and the operation.
    void interfere(const Paths& paths) {
        for (const std::string& path : paths) {
            if (pick(12) != 0) continue;
            const auto set =
                room_.ask<jute::Stat>(*other_, [&](Client& client, const Callback<jute::Stat>& done) {
                    client.setData(path, "theirs", -1, done);
                });
            if (set || create(path, jute::CreateMode::Persistent)) theirs_.insert(path);
        }
    }

    // Checks after each transaction that no protected value is readable by everybody.
    void settle(const Subtree& subtree, Subtree::Stage stage) {
        Zxid checked;
        EXPECT_TRUE(room_.until([&] {
            if (const Zxid now = user_->status().lastZxid; std::exchange(checked, now) != now) {
                for (const auto& [path, znode] : snapshot())
                    EXPECT_FALSE(znode.bytes.value_or("").starts_with("secret") &&
                                 tree::permits(znode.acl, jute::kPermRead, {}))
                        << path;
            }
            return subtree.report().stage != stage;
        }));
    }

    // Runs an operation on the images, or on /app if there are none.
    Outcome run(const Subtree::Known& known, bool overwrites,
                const std::function<Subtree::Act(const std::shared_ptr<Kept>&)>& actFor) {
        int steps = 0;
        const auto subtree = std::make_shared<Subtree>(0, [&] { return stopAfter_ && steps > *stopAfter_; });
        room_.pass(std::chrono::milliseconds(200)); // The user's server catches up.
        user_->use([&](Client& client) {
            known.images ? subtree->count(client, known) : subtree->count(client, {"/app"}, 1000, {});
        });
        settle(*subtree, Subtree::Stage::Counting);
        EXPECT_EQ(subtree->report().stage, Subtree::Stage::Counted);
        Outcome outcome;
        outcome.warned = !subtree->report().survey.notes.warning.empty();
        for (const Subtree::Found& one : subtree->report().survey.first)
            if (one.obstacle == Obstacle::None || (overwrites && Subtree::differs(one.obstacle)))
                (one.risk == Subtree::Risk::None ? outcome.planned : outcome.atRisk).insert(one.path);
        if (disturbs_) interfere(outcome.planned);
        outcome.before = snapshot();
        const auto kept = std::make_shared<Kept>();
        Subtree::Act act = actFor(kept);
        act.run = [&steps, run = act.run](Client& client, const auto& one, std::size_t at, const auto& done) {
            ++steps;
            run(client, one, at, done);
        };
        user_->use([&](Client& client) { subtree->perform(client, act); });
        if (disturbs_) {
            room_.pass(std::chrono::microseconds(pick(30'000)));
            user_->cut();
            room_.pass(std::chrono::milliseconds(20));
            user_->mend();
        }
        settle(*subtree, Subtree::Stage::Working);
        report_ = subtree->report();
        for (const Failure& failure : report_.failures)
            outcome.failed.insert(failure.path);
        sortParentsFirst(kept->images);
        outcome.kept = std::make_shared<const Images>(kept->images);
        outcome.after = snapshot();
        expectOnlyPlannedChanges(outcome, known.edit != nullptr);
        return outcome;
    }

    // Returns true if the report lists the znode or a descendant.
    static bool isExplained(const Outcome& outcome, const std::string& path) {
        const auto isBelow = [&](const std::string& each) { return tree::isAtOrBelow(each, path); };
        return std::ranges::any_of(outcome.failed, isBelow);
    }

    void expectOnlyPlannedChanges(const Outcome& outcome, bool predicts) const {
        for (const Znodes* znodes : {&outcome.before, &outcome.after})
            for (const auto& [path, image] : *znodes)
                EXPECT_TRUE(haveSameContents(outcome.before, outcome.after, path) ||
                            outcome.planned.contains(path) || (disturbs_ && outcome.atRisk.contains(path)))
                    << path << " has changed, contrary to the preview";
        if (!predicts || disturbs_ || stopAfter_) return;
        for (const Failure& failure : report_.failures)
            EXPECT_FALSE(outcome.planned.contains(failure.path))
                << failure.path << " failed, contrary to the preview: " << failure.error.message();
    }

    void expectWritten(const Outcome& outcome, const Images& images) const {
        if (stopAfter_) return;
        for (const Image& image : images) {
            const std::string& path = image.path;
            if (!outcome.planned.contains(path) || outcome.failed.contains(path)) continue;
            EXPECT_TRUE(haveSameContents(outcome.after, {{path, image}}, path)) << path;
            if (sequenceOf(path) >= 0 && !outcome.warned && !disturbs_) {
                EXPECT_GT(counterOf(outcome.after.at(std::string(tree::parentOf(path))).stat),
                          sequenceOf(path))
                    << path;
            }
        }
    }

    static void expectDeleted(const Outcome& outcome) {
        for (const std::string& path : outcome.planned)
            EXPECT_TRUE(!outcome.after.contains(path) || isExplained(outcome, path)) << path;
    }

    void expectUndone(const Outcome& done, const Outcome& undo) const {
        for (const Znodes* znodes : {&done.before, &done.after})
            for (const auto& [path, image] : *znodes)
                EXPECT_TRUE(haveSameContents(done.before, done.after, path) ||
                            haveSameContents(done.before, undo.after, path) || isExplained(undo, path) ||
                            undo.atRisk.contains(path) || theirs_.contains(path) ||
                            (disturbs_ && done.failed.contains(path)))
                    << path << " was not restored";
    }

    client::recipes::Room room_;
    SlowLink link_;
    const std::unique_ptr<sim::SimSession> user_ =
        std::make_unique<sim::SimSession>(link_, sim::sessionOptions(room_.world, 4s, room_.rng.next()));
    const std::unique_ptr<sim::SimSession> other_ = room_.session();
    const bool disturbed_;
    bool disturbs_ = false;
    std::optional<int> stopAfter_;
    Paths theirs_; // The znodes that the other client has changed.
    Subtree::Report report_;
};

TEST(BulkProperties, AnImportIntoAnEmptyTreeIsComplete) {
    forEachSeed([](std::uint64_t seed) {
        Trial trial(seed, false);
        const SharedImages images = trial.randomTree(true);
        const Outcome outcome = trial.write(images, false);
        EXPECT_EQ(outcome.planned.size(), images->size());
        EXPECT_EQ(outcome.failed, Paths());
        EXPECT_FALSE(outcome.warned);
    });
}

TEST(BulkProperties, AStoppedImportCanBeFinished) {
    forEachSeed([](std::uint64_t seed) {
        Trial trial(seed, false);
        trial.stopAndRepeat(trial.randomTree(true));
    });
}

TEST(BulkProperties, TheResultEqualsThePreviewAndUndoRestoresTheOriginal) {
    for (const bool disturbed : {false, true})
        for (const std::string operation : {"import", "copy", "move", "delete", "setAcl"})
            forEachSeed([&](std::uint64_t seed) {
                SCOPED_TRACE(operation + (disturbed ? ", disturbed" : ""));
                Trial trial(seed, disturbed);
                trial.write(trial.randomTree(seed % 3 != 0), false);
                trial.addEphemerals();
                trial.startDisturbing();
                if (operation == "import")
                    trial.undoWrite(trial.write(trial.randomTree(true), trial.pick(4) > 0));
                if (operation == "copy" || operation == "move") trial.copyOrMove(operation == "move");
                if (operation == "delete") trial.deleteSubtree();
                if (operation == "setAcl") trial.setAcls();
            });
}

TEST(BulkProperties, ACounterThatIsTooFarBehindIsReported) {
    Trial trial(1, false);
    Images images;
    for (const char* path : {"/app", "/app/job-0000002000", "/app/job-0050000000"})
        images.push_back({path, "", jute::openAcl(), {}});
    const Outcome outcome = trial.write(std::make_shared<const Images>(images), false);
    EXPECT_TRUE(outcome.warned);
    EXPECT_EQ(counterOf(outcome.after.at("/app").stat), 2001);
}

} // namespace
} // namespace zk::acts
