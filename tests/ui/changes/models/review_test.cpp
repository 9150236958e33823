// Reviews without their dialog, on a fake ZooKeeper: what they write, report and record for undo.
#include "subtrees/sequence_counter.h"
#include "tests/core/znodes/plan/solr_state.h"
#include "tests/seeds.h"
#include "tests/ui/bridge/app_znodes.h"
#include "tests/ui/support/changes.h"
#include "ui/changes/models/move_review.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/models/undo_review.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>

#include <random>

namespace viv::test {
namespace {

using zk::jute::CreateMode;
using zk::jute::ErrorCode;

class Reviews : public AppZnodes {
  protected:
    using Tree = std::map<std::string, std::pair<zk::Buffer, plan::Acl>>;

    static bool wait(const std::function<bool()>& condition) {
        return QTest::qWaitFor(condition, kPatienceMs);
    }

    void begin(std::unique_ptr<Review> next) {
        review = std::move(next);
        new QAbstractItemModelTester(&review->model(), QAbstractItemModelTester::FailureReportingMode::Fatal,
                                     &review->model());
        restart();
    }
    void begin(ReviewRequest request) { begin(std::make_unique<Review>(session, std::move(request))); }
    template <class Transfer>
    void begin(const std::string& from, const std::string& to) {
        begin(std::make_unique<Transfer>(session, session, std::map<std::string, std::string>{{from, to}}));
    }
    void beginUndo(int id) { begin(undoRequest(id, *journal().change(id))); }
    void restart() {
        review->start();
        ASSERT_TRUE(wait([this] { return review->stage() != Review::Stage::Reading; }));
    }

    // Returns "done", or the rows of the result.
    std::string apply() {
        EXPECT_TRUE(wait([this] { return review->canApply(); }));
        review->apply();
        return result();
    }
    std::string result() {
        const QSignalSpy succeeded(review.get(), &Review::succeeded);
        const ReviewModel& rows = review->model();
        EXPECT_TRUE(wait([&] { return !succeeded.isEmpty() || review->stage() == Review::Stage::Ended; }));
        if (!succeeded.isEmpty()) return "done";

        QStringList all;
        for (int row = 0; row < rows.rowCount(); ++row)
            all += rows.index(row, ReviewModel::ActionColumn).data().toString() + u' ' +
                   rows.index(row, ReviewModel::PathColumn).data().toString();
        return all.join(u", ").toStdString();
    }
    void choose(std::string_view name, bool on) {
        for (const Review::Option& option : review->options())
            if (option.name == name) option.set(on);
    }
    void select(const std::string& path, bool on) {
        review->model().selectIf([&](const plan::Row& row) { return row.path == path; }, on);
    }

    void set(const std::string& path, const std::string& value) {
        inZooKeeper([&](FakeZooKeeper& keeper) { keeper.set(path, value, -1, nullptr); });
    }
    void remove(const std::string& path) {
        inZooKeeper([&](FakeZooKeeper& keeper) { keeper.remove(path, -1); });
    }
    void giveAcl(const std::string& path, const plan::Acl& acl) {
        inZooKeeper([&](FakeZooKeeper& keeper) {
            keeper.find(path)->acl = acl;
            ++keeper.find(path)->stat.aversion;
        });
    }
    // Returns the znodes by their paths relative to the root.
    Tree tree(const std::string& root = "/app") {
        Tree found;
        inZooKeeper([&](FakeZooKeeper& keeper) {
            for (const char* name : {"", "/a", "/a/x", "/a/new", "/b", "/c", "/lock", "/own"})
                if (const auto* node = keeper.find(root + name)) found[name] = {node->data, node->acl};
        });
        return found;
    }
    Journal& journal() { return Journal::of(session); }

    const plan::Acl shared{zk::jute::openAcl().front(), {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    std::unique_ptr<Review> review;
};

TEST_F(Reviews, ACollectionOfSolrIsNotRemovedByDefault) {
    for (const char* path : {"/solr", "/solr/live_nodes", "/solr/live_nodes/a", "/solr/collections",
                             "/solr/collections/books", zk::test::kBooksState})
        make(path);
    set(zk::test::kBooksState, zk::test::booksState(2));

    begin(deletionRequest({"/solr/collections/books"}));
    EXPECT_FALSE(review->canApply());
    EXPECT_TRUE(reviewBannerText(*review).contains(u"Collections API"));
    select("/solr/collections/books", true);
    EXPECT_TRUE(review->canApply());
    EXPECT_TRUE(reviewBannerText(*review).contains(u"Collections API"));
    EXPECT_EQ(review->undoability(), Review::Undoability::Partial);

    begin<MoveReview>("/solr/collections/books", "/solr/collections/films");
    ASSERT_TRUE(wait([this] { return review->warning().contains(u"Collections API"); }));
    EXPECT_FALSE(review->canApply());
}

TEST_F(Reviews, ADeletionCountsEachZnodeOnceAndCanBeUndone) {
    giveAcl("/app/a/x", shared);
    const Tree before = tree();
    begin(deletionRequest({"/app/a/x", "/app", "/app/b", "/app"}));
    EXPECT_EQ(review->count(), 4U);
    EXPECT_EQ(review->model().totals().bytes, 36);
    EXPECT_EQ(tree(), before);

    EXPECT_EQ(apply(), "done");
    EXPECT_TRUE(tree().empty());
    beginUndo(1);
    EXPECT_EQ(apply(), "done");
    EXPECT_EQ(tree(), before);
}

// CONTRIBUTING.md refers to this test as the smallest undoable command.
TEST_F(Reviews, ARequestNeedsOnlyAProducerAndAnOperationToBeUndoable) {
    const Tree before = tree();
    const plan::WantedZnodes emptied{{.path = "/app/a", .value = ""}, {.path = "/app/b", .value = ""}};
    ReviewRequest request = writingRequest(Review::Kind::Replace, {"/app"});
    request.produce = producerOf({.znodes = std::make_shared<const plan::WantedZnodes>(emptied)});
    request.operation = {.origin = {Journal::Kind::Write}, .roots = request.roots};

    begin(std::move(request));
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree()["/b"].first, "");
    EXPECT_EQ(journal().index(0, Journal::What).data().toString(), QStringLiteral("2 znodes written"));

    beginUndo(1);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree(), before);
}

TEST_F(Reviews, AnInterruptedOperationKeepsItsRulesAndItsName) {
    Journal::Interruption found;
    found.operation = {.origin = {Journal::Kind::Replace}, .roots = {"/app"}};
    EXPECT_EQ(remainderRequest(found, {}).kind,
              Review::Kind::Replace); // It never reverts another client's change.

    found.operation.origin.kind = Journal::Kind::Restore;
    EXPECT_EQ(interruptionText(found.operation, QStringLiteral("/app")),
              QStringLiteral("The change to /app was interrupted."));
}

TEST_F(Reviews, AMissingRootIsReported) {
    begin(deletionRequest({"/nobody"}));
    EXPECT_FALSE(review->canApply());
    EXPECT_TRUE(review->status().contains(u"/nobody"));
}

TEST_F(Reviews, AForcedDeletionKeepsTheLatestState) {
    begin(deletionRequest({"/app/b"}));
    giveAcl("/app/b", shared);
    choose("evenIfChanged", true);
    ASSERT_EQ(apply(), "Deleted /app/b");
    EXPECT_EQ(stateBefore(journal().changeAt(0)).acl, shared);
}

TEST_F(Reviews, ARecreatedZnodeIsNotDeleted) {
    for (const bool keepsCopy : {true, false}) {
        begin(deletionRequest({"/app/b"}));
        choose("keep", keepsCopy);
        remove("/app/b");
        make("/app/b");
        EXPECT_EQ(apply(), "Skipped /app/b");
        EXPECT_EQ(journal().rowCount(), 0);
    }
}

TEST_F(Reviews, AFailureDoesNotStopTheOtherRows) {
    begin(deletionRequest({"/app"}));
    make("/app/a/new");
    set("/app/b", "changed");
    EXPECT_EQ(apply(), "Failed /app/a, Skipped /app, Skipped /app/b");
    EXPECT_FALSE(tree().contains("/a/x"));
}

TEST_F(Reviews, AnUnreadableZnodeIsAnnouncedAndRemains) {
    inZooKeeper([](FakeZooKeeper& keeper) { keeper.forbidden.insert("/app/a"); });
    begin(deletionRequest({"/app"}));
    EXPECT_TRUE(reviewWarnings(*review).join(u' ').contains(u"1 znode cannot be read"));
    EXPECT_EQ(apply(), "Failed /app/a, Skipped /app");
    EXPECT_TRUE(tree().contains("/a/x"));
}

TEST_F(Reviews, AnUndoIsPromisedExactlyIfItCanRestoreTheCounters) {
    for (const unsigned seed : zk::test::SeedRange(30)) {
        std::mt19937 random(seed);
        const std::string root = "/seed" + std::to_string(seed), queue = root + "/queue";
        make(root);
        make(queue);
        for (auto child = random() % 4; child > 0; --child)
            make(queue + "/n" + std::to_string(child));
        const auto consumed = std::int32_t(zk::subtrees::kMaxCounterSteps - 2 + int(random() % 5));
        inZooKeeper([&](FakeZooKeeper& keeper) { keeper.find(queue)->stat.cversion += 2 * consumed; });

        begin<MoveReview>(root, root + "-moved");
        ASSERT_TRUE(wait([this] { return review->canApply(); }));
        const Review::Undoability ofMove = review->undoability();

        begin(deletionRequest({root}));
        const bool isPromised = review->undoability() == Review::Undoability::Complete;
        EXPECT_EQ(review->undoability(), ofMove);
        EXPECT_NE(reviewBannerText(*review).contains(u"An undo cannot restore"), isPromised);
        ASSERT_EQ(apply(), "done");

        beginUndo(journal().lastId());
        EXPECT_NE(reviewWarnings(*review).join(u' ').contains(u"stays lower than at the source"), isPromised);
    }
}

TEST_F(Reviews, AZnodeWithAHiddenAclIsDeletedOnlyWithoutACopy) {
    giveAcl("/app/b", {{zk::jute::kPermRead, {"world", "anyone"}}, {31, {"digest", "alice:x"}}});
    begin(deletionRequest({"/app"}));
    EXPECT_EQ(apply(), "Failed /app/b, Skipped /app");

    restart();
    choose("keep", false);
    EXPECT_EQ(reviewAssuranceText(*review), u"This cannot be undone.");
    EXPECT_EQ(apply(), "done");
    EXPECT_TRUE(tree().empty());
}

TEST_F(Reviews, AZnodeThatHasOutgrownTheUndoMemoryRemains) {
    journal().setBudget(4000);
    begin(deletionRequest({"/app"}));
    choose("evenIfChanged", true);
    set("/app/b", std::string(5000, 'x'));
    EXPECT_EQ(apply(), "Failed /app/b, Skipped /app");
}

TEST_F(Reviews, AnEphemeralZnodeIsRestoredOnlyForItsOwnSession) {
    make("/app/lock", CreateMode::Ephemeral, 7);
    make("/app/own", CreateMode::Ephemeral, session.status().session);
    begin(deletionRequest({"/app"}));
    EXPECT_EQ(reviewAssuranceText(*review), u"An undo may be incomplete.");
    ASSERT_EQ(apply(), "done");

    beginUndo(1);
    ASSERT_EQ(apply(), "done");
    EXPECT_FALSE(tree().contains("/lock"));
    ASSERT_TRUE(tree().contains("/own"));
    inZooKeeper([this](FakeZooKeeper& keeper) {
        EXPECT_EQ(keeper.find("/app/own")->stat.ephemeralOwner, session.status().session);
    });
}

TEST_F(Reviews, AnUndoOverARecreatedZnodeIsOptionalAndCanBeUndoneExactly) {
    const Tree original = tree();
    begin(deletionRequest({"/app"}));
    ASSERT_EQ(apply(), "done");
    make("/app");
    set("/app", "theirs");
    const Tree theirs = tree();

    beginUndo(1);
    EXPECT_EQ(review->count(), 3U);
    select("/app", true);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree(), original);

    beginUndo(2);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree(), theirs);
}

TEST_F(Reviews, AclsAreRestoredUnlessTheyHaveChangedAgain) {
    Tree expected = tree();
    begin(recursiveAclRequest("/app", shared));
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree()["/a"].second, shared);
    giveAcl("/app/b", expected["/b"].second = {{31, {"ip", "10.0.0.2"}}});

    beginUndo(1);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree(), expected);
    EXPECT_EQ(journal().change(1)->stage, zk::undo::Change::Stage::Partial);
}

TEST_F(Reviews, ARecursiveAclChangeReportsANewZnodeAndARetryProtectsIt) {
    begin(recursiveAclRequest("/app", shared));
    make("/app/a/new");
    EXPECT_EQ(apply(), "Not changed /app/a/new");

    restart();
    EXPECT_EQ(apply(), "done");
    EXPECT_EQ(tree()["/a/new"].second, shared);
}

TEST_F(Reviews, AZnodeThatCannotBeWrittenIsNamedBeforeAndAfterwards) {
    make("/copy");
    make("/copy/b", CreateMode::Ephemeral, 7);
    begin<CopyReview>("/app", "/copy");
    EXPECT_TRUE(reviewBannerText(*review).startsWith(u"b is skipped: the destination is an ephemeral"));
    EXPECT_EQ(apply(), "Skipped /copy/b");
}

TEST_F(Reviews, ARunWaitsForALostConnectionAndKeepsWhatWasInDoubt) {
    inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.removing = [&keeper](const std::string& path) {
            if (path != "/app/b") return ErrorCode::Ok;
            keeper.remove(path, -1);
            return ErrorCode::ConnectionLoss;
        };
    });
    begin(deletionRequest({"/app"}));
    review->apply();
    ASSERT_TRUE(wait([this] { return review->status().contains(u"connection was lost"); }));

    dialer.findAll();
    ASSERT_EQ(result(), "done");
    EXPECT_TRUE(tree().empty());
    EXPECT_EQ(journal().change(1)->steps->size(), 4U);
}

TEST_F(Reviews, ALostWriteIsNotListedAsUnattempted) {
    inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.removing = [](const std::string&) { return ErrorCode::ConnectionLoss; };
    });
    begin(deletionRequest({"/app/b"}));
    review->apply();
    ASSERT_TRUE(wait([this] { return review->status().contains(u"connection was lost"); }));

    review->stop();
    const std::string rows = result();
    EXPECT_TRUE(rows == "Unconfirmed /app/b" || rows == "Unknown /app/b") << rows;
}

TEST_F(Reviews, ZnodesThatChangeAfterThePlanAreNotOverwritten) {
    make("/copy");
    begin<CopyReview>("/app", "/copy");
    set("/copy", "newer");
    make("/copy/b");
    EXPECT_EQ(apply(), "Skipped /copy, Skipped /copy/b");
    EXPECT_EQ(tree("/copy")[""].first, "newer");
    EXPECT_EQ(tree("/copy")["/b"].first, "of /copy/b");
    EXPECT_EQ(tree("/copy")["/a/x"].first, "of /app/a/x");
}

TEST_F(Reviews, AnUndoKeepsLaterChangesByOtherClients) {
    begin<CopyReview>("/app", "/copy");
    ASSERT_EQ(apply(), "done");
    set("/copy/a/x", "theirs");
    beginUndo(1);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree("/copy")["/a/x"].first, "theirs");
    EXPECT_FALSE(tree("/copy").contains("/b"));
}

TEST_F(Reviews, ADeselectionSurvivesAChangeOfTheSource) {
    begin<CopyReview>("/app", "/copy");
    select("/copy/b", false);
    set("/app/a", "newer");
    review->apply();
    ASSERT_TRUE(wait([this] { return review->status().contains(u"Changed znodes: /app/a."); }));

    set("/app/b", "This change does not matter.");
    ASSERT_EQ(apply(), "done");
    EXPECT_FALSE(tree("/copy").contains("/b"));
}

TEST_F(Reviews, AnUpdatedReviewDoesNotAdoptRandomChangesAtTheDestination) {
    std::mt19937 random(1);
    for (int round = 0; round < 6; ++round) {
        const std::string root = "/copy" + std::to_string(round),
                          hotfix = std::array{"/a", "/b"}[random() % 2];
        make(root);
        make(root + "/a");
        begin<CopyReview>("/app", root);
        if (hotfix == "/b") make(root + hotfix);
        set(root + hotfix, "hotfix");

        for (auto updates = 1 + random() % 2; updates > 0; --updates) {
            set("/app", "newer");
            review->apply();
            ASSERT_TRUE(wait([this] { return review->stage() == Review::Stage::Ready; }));
            EXPECT_EQ(review->model().totals().withheld, 1U);
        }
        ASSERT_EQ(apply(), "Skipped " + root + hotfix);
        EXPECT_EQ(tree(root)[hotfix].first, "hotfix");
    }
}

TEST_F(Reviews, ARetryOverwritesRandomChangesOnlyIfForcedAndThenListsThem) {
    for (const unsigned seed : zk::test::SeedRange(6, 0)) {
        std::mt19937 random(seed);
        const std::string root = "/copy" + std::to_string(seed);
        make(root);
        make(root + "/a");
        begin<CopyReview>("/app", root);
        set(root, "hotfix");
        ASSERT_EQ(apply(), "Skipped " + root);

        std::string overwritten = "Overwritten " + root;
        for (const char* name : {"/a", "/a/x", "/b"}) {
            if (random() % 2 == 0) continue;
            set(root + name, "hotfix");
            overwritten += ", Overwritten " + root + name;
        }
        for (auto retries = 1 + random() % 2; retries > 0; --retries)
            restart();
        EXPECT_EQ(review->count(), 0U);

        choose("evenIfChanged", true);
        if (seed % 2 == 0) restart();
        EXPECT_EQ(apply(), overwritten);
        EXPECT_TRUE(journal().index(0, Journal::What).data().toString().contains(u"copied from"));
    }
}

TEST_F(Reviews, ValuesWithoutAclsGetNoAssuranceAndPublicSecretsAreNamed) {
    for (const unsigned seed : zk::test::SeedRange(8, 0)) {
        std::mt19937 random(seed);
        const bool isProtected = random() % 2 == 0, hasSecret = random() % 4 != 0;
        const std::string root = "/copy" + std::to_string(seed);
        make(root);
        if (isProtected) giveAcl(root, {{zk::jute::kPermAll, {"ip", "127.0.0.1"}}});
        set("/app/b", hasSecret ? "password=1" : "port=1");

        begin<CopyReview>("/app", root);
        choose("valuesOnly", true);
        restart();
        EXPECT_FALSE(review->keepsAccess());
        EXPECT_EQ(reviewBannerText(*review).contains(QString::fromStdString("secrets: " + root + "/b")),
                  hasSecret && !isProtected);
    }
}

TEST_F(Reviews, UndoingValuesKeepsRandomLaterAcls) {
    for (const unsigned seed : zk::test::SeedRange(4, 0)) {
        std::mt19937 random(seed);
        const std::string root = "/copy" + std::to_string(seed);
        for (const char* name : {"", "/a", "/a/x", "/b"})
            make(root + name);
        Tree expected = tree(root);
        begin<CopyReview>("/app", root);
        ASSERT_EQ(apply(), "done");

        for (auto& [name, znode] : expected)
            if (random() % 2 == 0) giveAcl(root + name, znode.second = shared);
        beginUndo(journal().rowCount());
        review->model().selectShown(true);
        ASSERT_EQ(apply(), "done");
        EXPECT_EQ(tree(root), expected);
    }
}

// Each write sets the values and ACLs of all znodes. Another client then replaces some of the ACLs.
TEST_F(Reviews, SuccessiveUndosKeepRandomLaterAcls) {
    for (const unsigned seed : zk::test::SeedRange(6, 0)) {
        std::mt19937 random(seed);
        const std::string root = "/copy" + std::to_string(seed);
        for (const char* name : {"", "/a", "/a/x", "/b"})
            make(root + name);
        Tree expected = tree(root);

        const int writes = 2 + int(random() % 2);
        for (int write = 0; write < writes; ++write) {
            const std::string address = "10.0.1." + std::to_string(write);
            const plan::Acl acl{shared.front(), {zk::jute::kPermRead, {"ip", address}}};
            Images znodes;
            for (const auto& entry : expected)
                znodes.push_back({root + entry.first, address, acl, {}});

            ReviewRequest request = writingRequest(Review::Kind::Restore, {root});
            request.produce =
                producerOf({std::make_shared<const plan::WantedZnodes>(plan::writesOf(znodes))});
            begin(std::move(request));
            review->model().setChoices({plan::AclRule::Reproduce});
            ASSERT_EQ(apply(), "done");
        }

        for (auto& [name, znode] : expected)
            if (random() % 2 == 0) giveAcl(root + name, znode.second = shared);

        const int newest = journal().rowCount();
        for (int id = newest; id > newest - writes; --id) {
            beginUndo(id);
            review->model().selectShown(true);
            ASSERT_EQ(apply(), "done");
        }
        EXPECT_EQ(tree(root), expected);
    }
}

TEST_F(Reviews, AnUndoKeepsALaterAclIfTheValueIsAlreadyRestored) {
    make("/copy");
    set("/copy", "old");
    begin<CopyReview>("/app/b", "/copy");
    ASSERT_EQ(apply(), "done");
    giveAcl("/copy", shared);
    set("/copy", "old");

    beginUndo(1);
    review->model().selectShown(true);
    EXPECT_EQ(review->count(), 0U);
}

TEST_F(Reviews, AnUndoRemovesTheTemporaryAclOfAnEarlierAttempt) {
    make("/copy");
    const Tree before = tree("/copy");
    begin<CopyReview>("/app/b", "/copy");
    ASSERT_EQ(apply(), "done");
    giveAcl("/copy", {zk::jute::openAcl().front(), {plan::kTemporaryPermissions, {"ip", "127.0.0.1"}}});

    beginUndo(1);
    review->model().selectShown(true);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree("/copy"), before);
}

TEST_F(Reviews, ADeletionFromAnEarlierReleaseRestoresItsAclOverARecreatedZnode) {
    Image deleted{"/app/b", "old", shared, {}};
    deleted.stat.czxid = zk::Zxid(1000);
    journal().add(deletionChange({"/app/b"}, {deleted}));

    beginUndo(1);
    review->model().selectShown(true);
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree()["/b"], std::pair(deleted.bytes, shared));
}

TEST_F(Reviews, AChangedPasswordIsNamed) {
    giveAcl("/app/b", {{zk::jute::kPermAll, {"digest", "app:old"}}});
    begin(recursiveAclRequest("/app/b", {{zk::jute::kPermAll, {"digest", "app:new"}}}));
    EXPECT_TRUE(rowAclText(review->plan().rows.back()).endsWith(u"The password of app changes."));
}

TEST_F(Reviews, AMoveDeletesOnlyAppliedAndIdenticalRows) {
    for (const char* path : {"/app/c", "/new", "/new/c"})
        make(path);
    set("/new/c", "of /app/c");
    begin<MoveReview>("/app", "/new");
    select("/new/a/x", false);
    make("/new/b");
    EXPECT_EQ(apply(), "Skipped /new/b, Remains /app/a/x, Remains /app/b");
    EXPECT_EQ(tree().size(), 4U);
    EXPECT_FALSE(tree().contains("/c"));
}

TEST_F(Reviews, AMoveKeepsItsSourceIfACounterStaysLower) {
    const Tree before = tree();
    inZooKeeper([](FakeZooKeeper& keeper) {
        keeper.find("/app/b")->stat.cversion = std::int32_t(4 * zk::subtrees::kMaxCounterSteps);
    });

    begin<MoveReview>("/app", "/new");
    EXPECT_EQ(apply(), "Failed /new/b");
    EXPECT_TRUE(review->status().contains(u"The source was not deleted."));
    EXPECT_EQ(tree(), before);
}

TEST_F(Reviews, UndoingAMoveContinuesTheNumbersOfItsDestination) {
    begin<MoveReview>("/app", "/new");
    ASSERT_EQ(apply(), "done");
    inZooKeeper([](FakeZooKeeper& keeper) { keeper.find("/new/b")->stat.cversion = 2 * 70; });

    begin(undoReviewOf(session, journal().lastId(), {}).value());
    ASSERT_TRUE(wait([this] { return review->canApply(); }));
    EXPECT_EQ(review->plan().summary.counterSteps, 70);

    // This server has no multi, so the advance fails.
    EXPECT_EQ(apply(), "Failed /app/b");
    EXPECT_TRUE(review->status().contains(u"was kept"));
}

TEST_F(Reviews, AMoveChecksThatIdenticalCopiesStillExist) {
    make("/new");
    set("/new", "of /app/b");
    begin<MoveReview>("/app/b", "/new");
    remove("/new");
    EXPECT_NE(apply(), "done");
    EXPECT_TRUE(tree().contains("/b"));
}

TEST_F(Reviews, ARestorationThatAnEarlierReleaseRecordedCanBeUndone) {
    begin(undoRequest(1, {.roots = {"/app/a"}, .count = 2, .reverts = true, .listsOnlyRoots = true}));
    ASSERT_EQ(apply(), "done");
    EXPECT_EQ(tree().size(), 2U);
}

// Each step mixes creations, changes and deletions. Every undo is made in two parts, and then once more.
TEST_F(Reviews, RandomMixedPlansAreUndoneAndRedoneExactly) {
    std::mt19937 random(1);
    std::vector<Tree> states;
    for (int step = 0; step < 10; ++step) {
        const std::string source = "/source" + std::to_string(step);
        make(source);
        make(source + "/a");
        for (const char* name : {"/a/x", "/a/new", "/b", "/c"})
            if (random() % 2 == 0) make(source + name);

        states.push_back(tree());
        begin<CopyReview>(source, "/app");
        choose("extras", true);
        ASSERT_EQ(apply(), "done");
    }

    for (int id = int(states.size()); id > 0; --id) {
        beginUndo(id);
        review->model().selectIf(
            [&](const plan::Row& row) {
                return row.path == "/app" || (row.path != "/app/a" && random() % 2 == 0);
            },
            false);
        ASSERT_EQ(apply(), "done");

        const Tree halfway = tree(), before = states[std::size_t(id - 1)];
        for (const int part : {0, 1, 2}) {
            beginUndo(part == 0 ? id : journal().rowCount());
            ASSERT_EQ(apply(), "done");
            ASSERT_EQ(tree(), part == 1 ? halfway : before) << id << ", " << part;
        }
    }
}

} // namespace
} // namespace viv::test
