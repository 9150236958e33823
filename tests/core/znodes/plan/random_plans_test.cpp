// Runs every producer on random protected trees in a simulated ensemble, with a random selection, another
// writer and lost connections. The results are compared with the leader's log and tree, which are read
// without regard to ACLs. To run more seeds, set VIV_SEEDS.
#include "acts/znode_kind.h"
#include "jute/txn.h"
#include "slow_link.h"
#include "subtrees/sequence_counter.h"
#include "tests/core/protocol/client/recipes/room.h"
#include "tests/seeds.h"
#include "tree/acl.h"

namespace zk::plan {
namespace {

using client::Callback;
using client::Client;
using Znodes = std::map<std::string, Image>;
// For each path, the logged writes in their order: "c" creates, "v" sets the value, "a" the ACL, and "d"
// deletes.
using LoggedWrites = std::map<std::string, std::string>;

bool haveSameContents(const Znodes& left, const Znodes& right, const std::string& path) {
    if (!left.contains(path) || !right.contains(path)) return left.contains(path) == right.contains(path);
    return left.at(path).bytes == right.at(path).bytes && left.at(path).acl == right.at(path).acl;
}

void addWrites(const jute::TxnBody& body, LoggedWrites& writes) {
    if (const auto* txn = std::get_if<jute::CreateTxn>(&body)) writes[txn->path] += 'c';
    if (const auto* txn = std::get_if<jute::SetDataTxn>(&body)) writes[txn->path] += 'v';
    if (const auto* txn = std::get_if<jute::SetAclTxn>(&body)) writes[txn->path] += 'a';
    if (const auto* txn = std::get_if<jute::DeleteTxn>(&body)) writes[txn->path] += 'd';

    if (const auto* multi = std::get_if<jute::MultiTxn>(&body)) {
        if (std::ranges::count(multi->txns, -1, &jute::SubTxn::type) > 0) return; // It was rolled back.
        for (const jute::SubTxn& each : multi->txns) {
            jute::Reader in(*each.body);
            addWrites(jute::decodeTxnBody(static_cast<jute::OpCode>(each.type), in).value(), writes);
        }
    }
}

// Returns the writes that an applied row announces.
std::set<std::string> announcedWrites(const Row& row) {
    if (row.action == Action::Delete) return {"d"};
    if (row.method == Method::Resume) return {"va"};
    if (row.action == Action::Create && row.method == Method::TemporaryAcl) return {"ca"};
    if (row.action == Action::Create) return {"c"};
    if (row.method == Method::TemporaryAcl) return {"ava"};
    return {std::string(row.seen.valueDiffers ? "v" : "") + (row.setsAcl() ? "a" : "")};
}

// Asks the server's own rules whether anybody may do more under `acl` than under `other`.
bool admitsMore(const Acl& acl, const Acl& other, std::int32_t permissions = jute::kPermAll) {
    const std::vector<jute::Id> clients{{"ip", "192.0.2.1"},
                                        {"ip", "127.0.0.1"},
                                        {"ip", "10.0.0.1"},
                                        {"digest", tree::digestId("ann:secret")}};
    for (const jute::Id& id : clients)
        for (std::int32_t permission = 1; permission < jute::kPermAll; permission *= 2)
            if ((permission & permissions) != 0 && tree::permits(acl, permission, {id}) &&
                !tree::permits(other, permission, {id}))
                return true;
    return false;
}

// One applied plan.
struct AppliedPlan {
    std::shared_ptr<Executor> executor;
    Znodes before, after;
    Steps record;
};

class Trial {
  public:
    // The user is authenticated in every other trial.
    explicit Trial(std::uint64_t seed) : room_(seed), link_(room_.world), isAuthenticated_(seed % 2 == 0) {
        link_.roundTrip = seed % 4 < 2 ? 0ms : 12ms; // The slower link uses batches.
        for (sim::SimSession* session : {isAuthenticated_ ? user_.get() : other_.get(), other_.get()})
            EXPECT_TRUE(room_.ask<void>(*session, [](Client& client, const Callback<void>& done) {
                client.addAuth({"digest", "ann:secret"}, done);
            }));

        room_.world.onAppend([this, leader = room_.leader()](Sid sid, Zxid, const std::string& bytes) {
            if (sid != leader) return;
            const jute::Txn txn = jute::decodeTxn(bytes).value();
            if (txn.header.clientId == user_->status().session) addWrites(txn.body, logged_);
        });
    }

    // Returns random znodes at /app, as in an export file. Protected values start with "secret".
    Images randomTree(bool restrictive) {
        PathSet paths{"/app"};
        while (paths.size() < 14) {
            const std::string parent = *std::next(paths.begin(), pick(paths.size()));
            const std::string name(1, static_cast<char>('a' + pick(3)));
            paths.insert(tree::join(parent, pick(4) == 0 ? tree::sequential("job-", pick(40)) : name));
        }

        Images images;
        for (const std::string& path : paths) {
            const Acl acl = randomAcl(restrictive);
            const std::string value = tree::permits(acl, jute::kPermRead, {}) ? "public" : "secret";
            images.push_back({path, pick(8) == 0 ? Buffer() : value + std::to_string(pick(3)), acl, {}});
            if (pick(8) == 0) recordCounter(images.back(), 40 + pick(10));
        }
        return images;
    }

    // Writes all images with their own ACLs, and checks that the result is complete.
    void restore(const Images& images, bool stopsOnce = false) {
        const Producer producer = writing({wanted(images), {AclRule::Reproduce, CounterRule::All}});
        if (stopsOnce) apply(plan(producer), pick(2 * images.size()));
        const AppliedPlan done = apply(plan(producer));

        EXPECT_TRUE(done.executor->hasSucceeded());
        for (const Image& image : images)
            EXPECT_TRUE(haveSameContents(done.after, {{image.path, image}}, image.path)) << image.path;
    }

    // Pastes, imports or uploads another tree over /app.
    void overwrite(AclRule rule, bool hasAcls) {
        Images images = randomTree(true);
        if (!hasAcls)
            for (Image& image : images)
                image = {image.path, "file", {}, {}};

        Plan planned = plan(writing({.znodes = wanted(images), .choices = {rule}, .findsExtras = true}));
        selectIf(
            planned, [&](const Row& row) { return row.goal == Goal::DeleteExtra && pick(3) == 0; }, true);
        if (rule != AclRule::Protect) selectIf(planned, [](const Row& row) { return row.setsAcl(); }, true);
        if (rule == AclRule::Protect) {
            selectIf(planned, [](const Row& row) { return row.hasAclConflict; }, false);
            EXPECT_EQ(planned.summary.widening, 0U);
        }
        undo(applySome(planned));
    }

    void copyOrMove(bool moves) {
        const SubtreeContents source = read();
        if (source.znodes.empty()) return;
        WriteRequest request = requestToWrite(source, {"/copy"});
        if (moves) request.choices.acls = AclRule::Reproduce;

        const AppliedPlan copy = applySome(plan(writing(request)));
        if (moves) undo(applySome(plan(deletingExactly(source.znodes))));
        undo(copy);
    }

    // Writes values that were derived from an earlier reading, as Replace and Compare do.
    void rewrite() {
        const auto writes = std::make_shared<WantedZnodes>();
        for (const Image& image : read().znodes) {
            writes->push_back({.path = image.path,
                               .value = image.bytes.value_or("") + "!",
                               .expected = unchangedSince(revisionOf(image.stat), Goal::Write)});
            interfereAt(image.path);
        }
        undo(applySome(plan(writing({writes}))));
    }

    void commit() {
        std::vector<TransactionStep> steps{{client::CreateOp{"/copy", "new", jute::openAcl()}, {}}};
        for (const Image& image : read().znodes) {
            if (pick(4) == 0)
                steps.push_back({client::SetDataOp{image.path, "pending", image.stat.version}, image});
            else if (image.stat.numChildren == 0 && pick(4) == 0)
                steps.push_back({client::DeleteOp{image.path, image.stat.version}, image});
        }

        const AppliedPlan done = applySome(planTransaction(steps, 0));
        EXPECT_TRUE(done.executor->hasSucceeded() || done.record.empty());
        undo(done);
    }

    void deleteSubtree() { undo(applySome(plan(deleting("/app")))); }
    void setAcls() { undo(applySome(plan(settingAcl("/app", {{jute::kPermAll, {"ip", "127.0.0.1"}}})))); }

    void addEphemerals() {
        for (const auto& [path, image] : snapshot())
            if (pick(6) == 0) (void)create(path + "/a", jute::CreateMode::Ephemeral);
    }

    bool disturbs = false; // If true, another client writes, and the connection is lost.

  private:
    int pick(std::size_t count) { return static_cast<int>(room_.rng.below(count)); }

    Acl randomAcl(bool restrictive) {
        const jute::Id world = jute::openAcl().front().id, ann{"digest", tree::digestId("ann:secret")};
        const std::vector<Acl> acls{jute::openAcl(),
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

    // Sometimes changes, creates, deletes or recreates the znode.
    void interfereAt(const std::string& path) {
        if (!disturbs || pick(10) != 0) return;
        if (pick(2) == 0) {
            (void)room_.ask<void>(
                *other_, [&](Client& client, const Callback<void>& done) { client.remove(path, -1, done); });
            if (pick(2) == 0) return;
        }

        const auto set =
            room_.ask<jute::Stat>(*other_, [&](Client& client, const Callback<jute::Stat>& done) {
                client.setData(path, "theirs", -1, done);
            });
        if (set || create(path, jute::CreateMode::Persistent)) unseen_.insert(path);
    }

    template <class T>
    T await(const std::function<void(Client&, OnFinished<T>)>& call) {
        room_.pass(200ms); // The user's server catches up.
        std::optional<T> result;
        user_->use([&](Client& client) {
            call(client, [&](const OrFailure<T>& ended) { result = ended.value(); });
        });
        EXPECT_TRUE(room_.until([&] { return result.has_value(); }));
        return result.value();
    }
    Plan plan(const Producer& producer) { return await<Plan>(producer); }
    SubtreeContents read() {
        return await<SubtreeContents>(
            [](Client& client, const auto& done) { readSubtrees(client, {"/app"}, {}, done); });
    }

    AppliedPlan applySome(Plan planned) {
        selectIf(planned, [&](const Row&) { return pick(12) == 0; }, false);
        return apply(planned);
    }

    // The executor is stopped after it has asked `stopAfter` times whether to stop.
    AppliedPlan apply(const Plan& planned, int stopAfter = INT32_MAX) {
        if (!disturbs) expectGainsAreMarked(planned, snapshot());
        for (const Row& row : planned.rows)
            if (row.isApplied()) interfereAt(row.path);

        const auto record = std::make_shared<UndoRecord>();
        AppliedPlan done;
        done.executor = std::make_shared<Executor>(std::make_shared<const Plan>(planned), record,
                                                   [stopAfter]() mutable { return --stopAfter < 0; });
        done.before = snapshot();
        logged_.clear();

        user_->use([&](Client& client) { done.executor->start(client); });
        if (disturbs) {
            room_.pass(std::chrono::microseconds(pick(50'000)));
            user_->cut();
            room_.pass(20ms);
            user_->mend();
        }
        awaitEnd(*done.executor);
        done.after = snapshot();
        done.record = record->steps;

        if (!disturbs && planned.transaction.empty()) expectRevisionsAreKnown(done);
        if (stopAfter == INT32_MAX) expectOnlyAnnouncedWrites(done);
        return done;
    }

    // Checks after each transaction that no protected value is readable by everybody, and that no
    // temporary entry admits other clients.
    void awaitEnd(const Executor& executor) {
        Zxid checked;
        EXPECT_TRUE(room_.until([&] {
            if (const Zxid now = user_->status().lastZxid; std::exchange(checked, now) != now) {
                for (const auto& [path, znode] : snapshot()) {
                    EXPECT_FALSE(znode.bytes.value_or("").starts_with("secret") &&
                                 tree::permits(znode.acl, jute::kPermRead, {}))
                        << path;
                    const jute::Acl& last = znode.acl.back();
                    EXPECT_TRUE(last.perms != kTemporaryPermissions || last.id.scheme == "digest") << path;
                }
            }
            return executor.progress().hasEnded();
        }));
    }

    static void expectGainsAreMarked(const Plan& planned, Znodes now) {
        for (const Row& row : planned.rows) {
            if (row.method == Method::Resume)
                now.erase(row.path); // It belongs to the plan, not the destination.
            const bool getsAcl = row.setsAcl() || (row.action == Action::Create && !planned.isUndo);
            if (!row.isApplied() || row.widening != Widening::None) continue;

            const bool copiesValue = row.action == Action::Change && !getsAcl && row.sourceAcl != nullptr;
            EXPECT_FALSE(copiesValue && admitsMore(now.at(row.path).acl, *row.sourceAcl, jute::kPermRead))
                << row.path << " has new readers";
            if (!getsAcl) continue;

            std::string nearest = row.path;
            while (nearest != "/" && !now.contains(nearest))
                nearest = tree::parentOf(nearest);
            EXPECT_FALSE(nearest != "/" && admitsMore(*row.acl, now.at(nearest).acl)) << row.path;
            EXPECT_FALSE(row.sourceAcl != nullptr && admitsMore(*row.acl, *row.sourceAcl)) << row.path;
        }
    }

    // A retry relies on these revisions to distinguish other clients' writes from its own.
    static void expectRevisionsAreKnown(const AppliedPlan& done) {
        for (std::size_t index = 0; const Row& row : done.executor->plan().rows) {
            const Revision expected = done.executor->expectedRevision(index++);
            if (!row.isApplied() || row.seen.presence == Presence::Unreadable) continue;

            const auto now = done.after.find(row.path);
            EXPECT_EQ(expected, now == done.after.end() ? Revision() : revisionOf(now->second.stat))
                << row.path;
        }
    }

    void expectOnlyAnnouncedWrites(const AppliedPlan& done) {
        const Plan& planned = done.executor->plan();
        for (std::size_t index = 0; index < planned.rows.size(); ++index) {
            const Row& row = planned.rows[index];
            if (!row.isApplied()) continue;
            SCOPED_TRACE(row.path);
            expectRow(done, row, done.executor->outcome(index), logged_[row.path]);
            logged_.erase(row.path);
        }

        for (const CounterAdvance& advance : planned.summary.advances) {
            const std::string child = tree::join(planned.rows[advance.row].path, "vivarium-counter");
            const bool exists = done.after.contains(planned.rows[advance.row].path);
            EXPECT_TRUE(disturbs || std::ssize(logged_[child]) == (exists ? 2 * advance.steps : 0)) << child;
            logged_.erase(child);
        }
        EXPECT_EQ(logged_, LoggedWrites());
    }

    void expectRow(const AppliedPlan& done, const Row& row, Outcome outcome,
                   const std::string& writes) const {
        const Plan& planned = done.executor->plan();
        EXPECT_FALSE(unseen_.contains(row.path) && row.goal != Goal::SetAcl && !writes.empty() &&
                     done.before.contains(row.path))
            << "another client's change was overwritten";
        if (outcome == Outcome::Unknown && disturbs) return;
        if (outcome != Outcome::Applied) {
            // A hidden ACL prevents a deletion only if undo data is kept, which is not part of the plan.
            const bool mayHideAcl = row.action == Action::Delete && !isAuthenticated_ &&
                                    done.before.contains(row.path) &&
                                    hidesDigests(tree::masked(done.before.at(row.path).acl));
            const bool predicts = !mayHideAcl && planned.wanted && planned.transaction.empty() && !disturbs;
            EXPECT_FALSE(predicts && outcome != Outcome::ChildRemains && row.risk == Risk::None)
                << "it failed, contrary to the plan";
            EXPECT_EQ(writes, "");
            return;
        }

        EXPECT_TRUE(announcedWrites(row).contains(writes)) << writes;
        ASSERT_EQ(done.after.contains(row.path), row.action != Action::Delete);
        if (row.action == Action::Delete) return;

        const Image& now = done.after.at(row.path);
        EXPECT_EQ(now.bytes, row.goal == Goal::SetAcl ? done.before.at(row.path).bytes : row.value());
        EXPECT_EQ(now.acl,
                  row.action == Action::Create || row.setsAcl() ? *row.acl : done.before.at(row.path).acl);
        if (row.action != Action::Create || disturbs || !planned.summary.warnings.empty()) return;

        if (const std::int64_t counter = row.wanted->counter.value_or(0); counter >= 40) {
            EXPECT_GE(counterOf(now.stat), counter);
        }
        if (sequenceOf(row.path) >= 0) {
            EXPECT_GT(counterOf(done.after.at(std::string(tree::parentOf(row.path))).stat),
                      sequenceOf(row.path));
        }
    }

    // Each changed znode must be restored, unless the plan or the result of the undo explains why it is not.
    void undo(const AppliedPlan& done) {
        const AppliedPlan undone = apply(plan(undoing(done.record)));

        PathSet explained;
        for (const AppliedPlan* each : {&done, &undone})
            for (std::size_t index = 0; const Row& row : each->executor->plan().rows) {
                const Outcome outcome = each->executor->outcome(index++);
                if (each == &done ? outcome == Outcome::Unknown
                                  : row.isListed() && outcome != Outcome::Applied)
                    explained.insert(row.path);
                EXPECT_TRUE(disturbs || row.caution != Caution::Changed) << row.path;
            }

        for (const Znodes* znodes : {&done.before, &done.after})
            for (const auto& [path, image] : *znodes)
                EXPECT_TRUE(haveSameContents(done.before, done.after, path) ||
                            haveSameContents(done.before, undone.after, path) || explained.contains(path) ||
                            unseen_.contains(path))
                    << path << " was not restored";
    }

    client::recipes::Room room_;
    SlowLink link_;
    const bool isAuthenticated_;
    const std::unique_ptr<sim::SimSession> user_ =
        std::make_unique<sim::SimSession>(link_, sim::sessionOptions(room_.world, 4s, room_.rng.next()));
    const std::unique_ptr<sim::SimSession> other_ = room_.session();
    LoggedWrites logged_;
    PathSet unseen_; // The znodes that the other client has written after the user saw them.
};

void runTrials(const std::function<void(Trial&)>& operation) {
    for (const bool disturbs : {false, true})
        zk::test::forEachSeed(
            [&](std::uint64_t seed) {
                SCOPED_TRACE(disturbs ? "disturbed" : "undisturbed");
                Trial trial(seed);
                trial.restore(trial.randomTree(seed % 3 != 0));
                trial.addEphemerals();
                trial.disturbs = disturbs;
                operation(trial);
            },
            24);
}

TEST(RandomPlans, AStoppedImportCanBeFinished) {
    zk::test::forEachSeed([](std::uint64_t seed) {
        Trial trial(seed);
        trial.restore(trial.randomTree(true), true);
    });
}

TEST(RandomPlans, Paste) {
    runTrials([](Trial& trial) { trial.overwrite(AclRule::Protect, true); });
}

TEST(RandomPlans, Upload) {
    runTrials([](Trial& trial) { trial.overwrite(AclRule::Protect, false); });
}

TEST(RandomPlans, Restore) {
    runTrials([](Trial& trial) { trial.overwrite(AclRule::Reproduce, true); });
}

TEST(RandomPlans, Copy) {
    runTrials([](Trial& trial) { trial.copyOrMove(false); });
}

TEST(RandomPlans, Move) {
    runTrials([](Trial& trial) { trial.copyOrMove(true); });
}

TEST(RandomPlans, Replace) {
    runTrials(&Trial::rewrite);
}

TEST(RandomPlans, Commit) {
    runTrials(&Trial::commit);
}

TEST(RandomPlans, Delete) {
    runTrials(&Trial::deleteSubtree);
}

TEST(RandomPlans, SetAcl) {
    runTrials(&Trial::setAcls);
}

} // namespace
} // namespace zk::plan
