// Histories and logs that earlier commits have written (tests/vectors/undo) open whole, and can still be
// undone.
#include "base/digest.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "tests/core/znodes/undo/undoing_user.h"
#include "undo/history_encryption.h"
#include "undo/recovery.h"

namespace zk::undo {
namespace {

// A copy of one folder of the vectors, with a server in the state in which that history was left.
class EarlierHistory : public UndoingUser {
  public:
    explicit EarlierHistory(const std::string& name)
        : folder_(std::string(VIV_TESTS_DIR) + "/vectors/undo/" + name) {
        std::filesystem::create_directories(history.folder());
        std::filesystem::copy(folder_ + "/history", history.folder(),
                              std::filesystem::copy_options::recursive);
        client.znodes = znodesIn("current");
        client.continueAfter(Zxid(std::int64_t{1} << 40));

        const auto stored = storage::readFile(*storage::systemDisk(), folder_ + "/key");
        const std::string key = stored ? fromHex(*stored).value() : generateKey().value();
        keys->add(keyIdOf(key), key);
    }

    // Returns the values and ACLs that the server had at another time.
    Contents contentsOf(const std::string& name) const {
        UndoingUser other;
        other.client.znodes = znodesIn(name);
        return other.contents();
    }

    void undoEverything() {
        changes.addLoaded(history.load());
        for (const ChangeList::Entry& change : std::deque(changes.entries())) {
            if (change.reverts || change.stage == Change::Stage::Undone || change.quota) continue;
            EXPECT_TRUE(undo(change.id)) << change.name;
        }
    }

    ScratchFolder home;
    const std::shared_ptr<KeyRing> keys = std::make_shared<KeyRing>();
    const ChangeHistory history{home.path, "servers", keys};

  private:
    std::map<std::string, FlakyClient::Znode> znodesIn(const std::string& name) const {
        const std::string bytes = storage::readFile(*storage::systemDisk(), folder_ + "/" + name).value();
        auto znodes = FlakyClient().znodes;
        znodes["/"].acl = jute::openAcl();
        for (jute::Reader in(bytes); in.ok() && in.left() > 0;) {
            FlakyClient::Znode& znode = znodes[std::string(in.ustring())];
            jute::read(in, znode.data);
            jute::read(in, znode.acl);
            jute::read(in, znode.stat);
        }
        return znodes;
    }

    const std::string folder_;
};

class EarlierFormat : public testing::TestWithParam<std::string> {
  protected:
    // Returns the folders of this commit whose operations were interrupted.
    static std::vector<std::string> interruptions() {
        std::vector<std::string> names;
        for (const auto& entry :
             std::filesystem::directory_iterator(std::string(VIV_TESTS_DIR) + "/vectors/undo/" + GetParam()))
            if (const std::string name = entry.path().filename().string(); name.starts_with("interrupted"))
                names.push_back(GetParam() + "/" + name);
        EXPECT_FALSE(names.empty());
        return names;
    }
};

TEST_P(EarlierFormat, EveryChangeOpensAndIsUndone) {
    for (const bool isRewritten : {false, true}) {
        EarlierHistory earlier(GetParam() + "/changes");
        const std::vector<Change> changes = earlier.history.load();
        ASSERT_EQ(changes.size(), entriesOf(earlier.history.folder(), kChangeSuffix).size());
        EXPECT_TRUE(std::ranges::all_of(changes, &Change::hasCopy));

        const auto quota = std::ranges::find(changes, Origin::Kind::SetQuota,
                                             [](const Change& each) { return each.origin.kind; });
        ASSERT_NE(quota, changes.end());
        EXPECT_FALSE(quota->quota.value().before);
        EXPECT_EQ(quota->quota.value().after.value().count, 10);

        for (const Change& change : changes)
            ASSERT_TRUE(!isRewritten || earlier.history.save(change));

        // An undo of that commit overwrote the revisions in older changes, which therefore lost their links.
        earlier.acceptsConflicts = GetParam() == "06bf2fa";
        earlier.undoEverything();
        EXPECT_EQ(earlier.contents(), earlier.contentsOf("initial"));
    }
}

TEST_P(EarlierFormat, TheRestorationOfASubtreeCanBeUndone) {
    EarlierHistory earlier(GetParam() + "/changes");
    earlier.changes.addLoaded(earlier.history.load());
    const auto restoration = std::ranges::find_if(earlier.changes.entries(), &Change::isRestoration);
    ASSERT_NE(restoration, earlier.changes.entries().end());

    ASSERT_TRUE(earlier.undo(restoration->id));
    EXPECT_FALSE(earlier.contents().contains("/app"));
}

TEST_P(EarlierFormat, AnInterruptedOperationIsRolledBack) {
    for (const std::string& name : interruptions()) {
        SCOPED_TRACE(name);
        EarlierHistory earlier(name);
        ASSERT_NE(earlier.contents(), earlier.contentsOf("initial"));
        encryptEarlierRecords(earlier.home.path, earlier.keys);
        const auto log = OperationLog::takeInterrupted(earlier.history);
        ASSERT_NE(log, nullptr);

        findAppliedChange(earlier.client, log->operation(),
                          std::make_shared<const OperationLog::Contents>(log->read()),
                          [&](const Result<AppliedChange>& found) {
                              EXPECT_TRUE(earlier.history.save(found.value().change));
                          });
        ASSERT_TRUE(earlier.client.run());
        earlier.undoEverything();
        EXPECT_EQ(earlier.contents(), earlier.contentsOf("initial"));
    }
}

TEST_P(EarlierFormat, AnInterruptedOperationIsFinished) {
    for (const std::string& name : interruptions()) {
        SCOPED_TRACE(name);
        EarlierHistory earlier(name);
        const auto log = OperationLog::takeInterrupted(earlier.history);
        ASSERT_NE(log, nullptr);

        const bool isOneRequest = name.ends_with("edit") || name.ends_with("commit");
        ASSERT_EQ(log->operation().isOneRequest, isOneRequest);
        if (isOneRequest) continue;

        ASSERT_NE(earlier.contents(), earlier.contentsOf("finished"));
        const auto contents = std::make_shared<const OperationLog::Contents>(log->read());
        plan::Plan remainder = earlier.planOf([&](client::Client& client, const plan::OnPlan& done) {
            planRemainder(client, log->operation(), contents, {}, done);
        });

        // That commit did not log which values the user had agreed to overwrite, so the user selects them
        // again.
        if (name == "06bf2fa/interrupted-copy") plan::selectAll(remainder);
        earlier.apply(remainder);
        EXPECT_EQ(earlier.contents(), earlier.contentsOf("finished"));
    }
}

INSTANTIATE_TEST_SUITE_P(Commits, EarlierFormat,
                         testing::Values("06bf2fa", "8e921ff0", "7857c40a", "e6f74d6f", "59ad00df"),
                         [](const auto& commit) { return commit.param; });

} // namespace
} // namespace zk::undo
