#include "plan/replica_loss.h"

#include "plan/creation_acl.h"
#include "slow_link.h"
#include "solr_state.h"

namespace zk::plan {
namespace {

using zk::test::booksState;
using zk::test::kBooksState;

TEST(SolrState, LosesAReplicaIfItsCollectionShardOrNameIsMissing) {
    const std::string state = booksState(2);
    for (const std::string name : {"books", "shard1", "core_node2"}) {
        std::string renamed = state;
        renamed.insert(renamed.find(name), "other_");
        EXPECT_TRUE(removesReplicas(kBooksState, state, renamed)) << name;
    }
    for (const std::string& after : {booksState(1), booksState(1) + "}", std::string("{}"), std::string()})
        EXPECT_TRUE(removesReplicas(kBooksState, state, after)) << after;
    EXPECT_TRUE(removesReplicas(kBooksState, "\x78\x01 compressed", state));

    for (const std::string& after : {booksState(3), booksState(2, "down"), state + "}"})
        EXPECT_FALSE(removesReplicas(kBooksState, state, after)) << after;
    for (const char* path : {"/shop/books/state.json", "/collections/films/state.json"})
        EXPECT_FALSE(removesReplicas(path, state, "")) << path;
}

class ReplicaLosses : public testing::Test, protected RemoteUser {
  protected:
    ReplicaLosses() {
        for (const char* path : {"/solr", "/solr/live_nodes", "/solr/live_nodes/a", "/solr/collections",
                                 "/solr/collections/books", "/solr/collections/books/terms"})
            create(path);
        create(kBooksState, booksState(2));
    }
    Plan planState(const std::string& state) {
        return plan(shared({{kBooksState, state, jute::openAcl(), {}}}));
    }
    static void expectWithheld(Plan planned) {
        EXPECT_EQ(planned.summary.applied(), 0U);
        EXPECT_EQ(possibleReplicaLossOf(planned), replicaLossWarning(kBooksState));
        EXPECT_TRUE(replicaLossOf(planned).empty());

        selectAll(planned);
        EXPECT_EQ(replicaLossOf(planned), replicaLossWarning(kBooksState));
    }
};

TEST_F(ReplicaLosses, NoDeletionOrWriteSelectsThem) {
    for (const char* root : {kBooksState, "/solr/collections/books", "/solr", "/"})
        expectWithheld(plan(deleting(root)));
    expectWithheld(plan(deletingExactly(read("/solr/collections").znodes)));
    expectWithheld(planState(booksState(1)));

    EXPECT_EQ(planState(booksState(2, "down")).summary.applied(), 1U);
    EXPECT_EQ(plan(deleting("/solr/collections/books/terms")).summary.applied(), 1U);
}

TEST_F(ReplicaLosses, AreFoundBelowEveryChroot) {
    for (const std::string chroot : {"/solr", "/solr/collections", "/solr/collections/books"}) {
        openSession(chroot);
        const Plan planned = plan(deleting(std::string(kBooksState).substr(chroot.size())));
        EXPECT_EQ(planned.summary.applied(), 0U) << chroot;
        EXPECT_FALSE(possibleReplicaLossOf(planned).empty()) << chroot;
    }

    openSession();
    create("/books");
    create("/books/state.json", booksState(2));
    EXPECT_EQ(plan(deleting("/books")).summary.applied(), 2U);
}

TEST_F(ReplicaLosses, AnUndoDoesNotSelectThem) {
    perform(planState(booksState(3)));
    expectWithheld(plan(undoing(record->steps)));
}

TEST_F(ReplicaLosses, ACommitIsNotSplitBecauseOfThem) {
    const std::vector<TransactionStep> steps{
        {client::CreateOp{"/other", "", jute::openAcl()}, {}},
        {client::DeleteOp{kBooksState, 0}, read(kBooksState).znodes.front()}};
    expectWithheld(
        plan([&](client::Client& client, const OnPlan& done) { planWithCurrentAcls(client, steps, done); }));
}

TEST_F(ReplicaLosses, AReplicaThatIsAddedDuringTheReviewIsNoticed) {
    Plan planned = planState(booksState(2, "down"));
    planned.choices.evenIfChanged = true;
    asOther([](client::Client& client) { client.setData(kBooksState, booksState(3), -1, {}); });

    const Image now = read(kBooksState).znodes.front();
    updateSeenStates(planned, {{planned.rows.size() - 1, &now}});
    expectWithheld(planned);
}

TEST_F(ReplicaLosses, AreAssumedEvenIfNoNodeIsLive) {
    for (const char* path : {"/solr/live_nodes/a", "/solr/live_nodes"}) {
        perform(plan(deleting(path)));
        expectWithheld(plan(deleting("/solr/collections")));
        expectWithheld(planState(booksState(1)));
    }
}

} // namespace
} // namespace zk::plan
