// The comparison of two subtrees.
#include "queries/compare.h"

#include "tests/core/znodes/undo/flaky_client.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::queries {
namespace {

const jute::Acl kAnyoneReads{jute::kPermRead, {"world", "anyone"}};
const jute::Acl kOfficeWrites{31, {"ip", "10.0.0.1"}};

jute::Acl digestEntry(const std::string& id) {
    return {31, {"digest", id}};
}

// A server whose stats are accurate, and which can refuse to list the children of a znode.
class ComparedServer : public undo::FlakyClient {
  public:
    void add(const std::string& path, Buffer value = "", std::vector<jute::Acl> acl = jute::openAcl()) {
        put(path, value, std::move(acl));
        znodes[path].stat.dataLength = static_cast<std::int32_t>(value.value_or("").size());
        ++znodes[std::string(tree::parentOf(path))].stat.numChildren;
    }
    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override {
        if (path == tooManyChildren) return done(error(jute::ErrorCode::MarshallingError));
        FlakyClient::getChildren(path, {}, done);
    }
    std::string tooManyChildren;
};

std::string differencesText(const std::vector<Difference>& differences) {
    const char* const kinds[] = {"left", "right", "value", "acl", "both", "unreadable"};
    std::string text;
    for (const Difference& each : differences)
        text += (text.empty() ? "" : " ") + each.path + ":" + kinds[static_cast<int>(each.kind)];
    return text;
}

class CompareSubtrees : public testing::Test {
  protected:
    CompareSubtrees() {
        server.add("/a");
        server.add("/b");
    }

    // Returns the differences as text, or the error message.
    std::string run(CompareSide left, CompareSide right, scheduling::Stopped stopped = {}) {
        std::optional<Result<CompareResult>> outcome;
        compareSubtrees(server, {std::move(left), std::move(right)}, std::move(stopped),
                        [&](Result<CompareResult> each) {
                            EXPECT_FALSE(outcome.has_value());
                            outcome = std::move(each);
                        });
        server.run();
        if (!outcome) return "unfinished";
        if (!*outcome) return outcome->error().message();
        result = **outcome;
        return differencesText(result.differences);
    }
    std::string run(const std::string& left = "/a", const std::string& right = "/b") {
        return run(CompareSide{left}, CompareSide{right});
    }
    void addPair(const std::string& name, const Buffer& left, const Buffer& right,
                 const std::vector<jute::Acl>& leftAcl = jute::openAcl(),
                 const std::vector<jute::Acl>& rightAcl = jute::openAcl()) {
        server.add("/a/" + name, left, leftAcl);
        server.add("/b/" + name, right, rightAcl);
    }

    ComparedServer server;
    CompareResult result;
};

TEST_F(CompareSubtrees, ListsEveryKindOfDifferenceInTreeOrder) {
    addPair("same", "1", "1");
    addPair("same/deep", "1", "2");
    addPair("same-length", "ab", "ba");
    addPair("longer", "1", "12");
    addPair("null", std::nullopt, "");
    addPair("acl", "1", "1", {kAnyoneReads}, {kOfficeWrites});
    addPair("both", "1", "2", {kAnyoneReads}, {kOfficeWrites});
    addPair("order", "1", "1", {kAnyoneReads, kOfficeWrites}, {kOfficeWrites, kAnyoneReads});
    for (const char* path : {"/a/l", "/a/l/x", "/b/r"})
        server.add(path);
    EXPECT_EQ(run(), "/acl:acl /both:both /l:left /l/x:left /longer:value /null:value /r:right "
                     "/same/deep:value /same-length:value");
    EXPECT_EQ(result.compared, 12U);
    EXPECT_EQ(result.differing, 9U);
}

TEST_F(CompareSubtrees, SkipsEphemeralsAndZooKeepersOwnZnodes) {
    server.znodes["/"].acl = jute::openAcl();
    server.add("/zookeeper/config", "members");
    server.add("/lock");
    server.znodes["/lock"].stat.ephemeralOwner = 7;
    server.znodes["/b"].stat.ephemeralOwner = 7;

    const auto file = std::make_shared<subtrees::SubtreeContents>();
    for (const char* path : {"/", "/a", "/b"})
        file->znodes.push_back({path, server.znodes[path].data, jute::openAcl(), {}});
    EXPECT_EQ(run(CompareSide{"/", file}, CompareSide{"/"}), "/b:left");
    EXPECT_EQ(result.ephemerals, 2U);
    EXPECT_EQ(run("/zookeeper", "/none"), ":left /config:left /quota:left");
}

TEST_F(CompareSubtrees, NeverTreatsWhatItCannotReadAsEqualOrMissing) {
    addPair("denied", "1", "1");
    server.add("/b/denied/child");
    server.add("/b/alone");
    addPair("wide", "1", "2");
    server.add("/a/wide/x");
    server.add("/b/wide/y");
    server.refusals = {{"/a/denied", jute::ErrorCode::NoAuth}, {"/b/alone", jute::ErrorCode::NoAuth}};
    for (const char* path : {"/a/wide", "/b/wide"}) {
        server.tooManyChildren = path;
        ASSERT_EQ(run(), "/alone:unreadable /denied:unreadable /wide:unreadable");
        EXPECT_EQ(result.differing, 3U);
    }
    EXPECT_NE(result.differences[0].problem.english().find("on the right"), std::string::npos);
    EXPECT_NE(result.differences[1].problem.english().find("on the left"), std::string::npos);
}

TEST_F(CompareSubtrees, ComparesMaskedDigestsAsFarAsPossible) {
    addPair("hidden", "1", "1", {digestEntry("ann:x")}, {digestEntry("ann:x")});
    addPair("hidden/below", "1", "2");
    addPair("half", "1", "1", {digestEntry("ann:x")}, {digestEntry("ann:hash")});
    addPair("password", "1", "1", {digestEntry("ann:old")}, {digestEntry("ann:new")});
    addPair("user", "1", "1", {digestEntry("ann:x")}, {digestEntry("joe:x")});
    addPair("value", "1", "2", {digestEntry("ann:x")}, {digestEntry("ann:x")});
    ASSERT_EQ(run(), "/half:unreadable /hidden:unreadable /hidden/below:value /password:acl /user:acl "
                     "/value:value");
    EXPECT_FALSE(result.differences.back().problem.empty());
}

// Returns an export of the subtree /b. The subtree `skipped` is listed as an omission instead.
std::shared_ptr<subtrees::SubtreeContents> exportOfComparedSubtree(const ComparedServer& server,
                                                                   const std::string& skipped) {
    auto file = std::make_shared<subtrees::SubtreeContents>();
    file->roots = {"/b"};
    for (const auto& [path, znode] : server.znodes)
        if (tree::isAtOrBelow(path, "/b") && (skipped.empty() || !tree::isAtOrBelow(path, skipped)))
            file->znodes.push_back({path, znode.data, znode.acl, {}});
    std::ranges::sort(file->znodes, tree::inTreeOrder, &acts::Image::path);
    if (!skipped.empty()) file->omissions.push_back({skipped, Sentence::data("it is protected.")});
    return file;
}

TEST_F(CompareSubtrees, WithheldEvidenceNeverMakesDifferentSubtreesEqual) {
    enum class Fault { None, Value, Acl, Extra };
    enum class Withheld { Nothing, Permission, ChildList, PartOfExport, AclsOfExport };
    for (const unsigned seed : test::SeedRange(300)) {
        std::mt19937 random(seed);
        server.znodes.clear();
        server.refusals.clear();
        server.tooManyChildren.clear();
        std::vector<std::string> paths{""};
        for (const char* const root : {"/a", "/b"})
            server.add(root);
        for (int index = 0; index < 6; ++index) {
            paths.push_back(paths[random() % paths.size()] + "/n" + std::to_string(index));
            addPair(paths.back().substr(1), "1", "1");
        }

        const auto fault = static_cast<Fault>(random() % 4);
        const std::string faulty = "/b" + paths[1 + random() % 6];
        if (fault == Fault::Value) server.znodes[faulty].data = "2";
        if (fault == Fault::Acl) server.znodes[faulty].acl = {kAnyoneReads};
        if (fault == Fault::Extra) server.add(faulty + "/extra");

        const auto withheld = static_cast<Withheld>(random() % 5);
        const bool hidesExtra = fault == Fault::Extra && random() % 2 == 0;
        const std::string hidden = hidesExtra ? faulty + "/extra" : "/b" + paths[1 + random() % 6];
        if (withheld == Withheld::Permission) server.refusals = {{hidden, jute::ErrorCode::NoAuth}};
        if (withheld == Withheld::ChildList) server.tooManyChildren = tree::parentOf(hidden);
        const auto file = exportOfComparedSubtree(server, withheld == Withheld::PartOfExport ? hidden : "");
        if (withheld == Withheld::AclsOfExport)
            for (acts::Image& image : file->znodes)
                image.acl.clear();

        result = {};
        run(CompareSide{"/a"},
            withheld >= Withheld::PartOfExport ? CompareSide{"/b", file} : CompareSide{"/b"});
        const Verdict verdict = result.verdict();
        const bool isFound = verdict.outcome() == Verdict::Outcome::Found;
        EXPECT_EQ(verdict.isClean(), fault == Fault::None && withheld == Withheld::Nothing)
            << verdict.summary();
        EXPECT_FALSE(isFound && fault == Fault::None) << verdict.summary();
        if (fault != Fault::None && verdict.outcome() == Verdict::Outcome::NoneFound) {
            EXPECT_TRUE(fault == Fault::Acl && verdict.hasOmission("no-acls")) << verdict.summary();
        }
    }
}

TEST_F(CompareSubtrees, HandlesMissingAndNestedRoots) {
    for (const char* path : {"/a/x", "/a/backup", "/a/backup/x", "/a/backup/y"})
        server.add(path);
    EXPECT_EQ(run("/none", "/a/backup"), ":right /x:right /y:right");
    EXPECT_EQ(run("/none", "/nothing"), "Neither /none nor /nothing exists. Check both paths.");
    EXPECT_EQ(run("/a", "/a/backup"), "/y:right");
    EXPECT_EQ(run("/a/backup", "/a"), "/y:left");
    EXPECT_EQ(run("/a", "/a"), "");
}

TEST_F(CompareSubtrees, ComparesWithAFileThatOmitsAncestors) {
    subtrees::SubtreeContents file{{"/f/gap/x", "/f/one", "/f/one-more"}, {}, 0, {}, 0};
    for (const char* path : {"/f/gap/x", "/f/one", "/f/one/y", "/f/one-more"})
        file.znodes.push_back({path, "1", jute::openAcl(), {}});
    server.add("/a/one", "2");
    server.add("/a/one-more", "1");
    server.add("/a/two");
    EXPECT_EQ(run(CompareSide{"/a"}, CompareSide{"/f", std::make_shared<subtrees::SubtreeContents>(file)}),
              "/gap/x:right /one:value /one/y:right /two:left");
}

TEST_F(CompareSubtrees, SurvivesALostConnectionAtEveryRequest) {
    addPair("x", "1", "1");
    addPair("x/y", "1", "2");
    int step = 0;
    for (;; ++step) {
        ComparedServer flaky = server;
        flaky.faultAt = step;
        std::string found;
        compareSubtrees(flaky, {{"/a"}, {"/b"}}, {}, [&](const Result<CompareResult>& each) {
            found = differencesText(each->differences);
        });
        flaky.run();
        ASSERT_EQ(found, "/x/y:value") << step;
        if (!flaky.struck) break;
    }
    EXPECT_GT(step, 10);
}

TEST_F(CompareSubtrees, FailsInsteadOfReturningAPartialResult) {
    addPair("x", "1", "1");
    for (const auto code : {jute::ErrorCode::ConnectionLoss, jute::ErrorCode::SessionExpired}) {
        server.refusals["/b/x"] = code;
        EXPECT_EQ(run(), acts::FakeClient::error(code).message());
    }
    int checks = 0;
    EXPECT_EQ(run(CompareSide{"/a"}, CompareSide{"/b"}, [&] { return ++checks > 3; }),
              "Stopped: the comparison is incomplete");
}

// Each root has 60 children. Those of /l have 5000 leaves each, and those of /r have 3000.
class GeneratedServer : public acts::FakeClient {
  public:
    void getAcl(std::string path, client::Callback<client::AclAndStat> done) override {
        if (std::ranges::count(path, '/') > 1) --heldNames_;
        const client::AclAndStat response{jute::openAcl(), statOf(path)};
        responses_.emplace_back([=] { done(response); });
    }
    void getData(std::string path, client::Watcher, client::Callback<client::Data> done) override {
        responses_.emplace_back([=] { done(client::Data{"", statOf(path)}); });
    }
    void getChildren(std::string path, client::Watcher, client::Callback<client::Children> done) override {
        client::Children children{{}, statOf(path)};
        for (int child = 0; child < children.stat.numChildren; ++child)
            children.names.push_back(std::to_string(1000 + child));

        heldNames_ += children.names.size();
        mostHeldNames = std::max(mostHeldNames, heldNames_);
        responses_.emplace_back([=] { done(children); });
    }
    void run() {
        for (; !responses_.empty(); responses_.pop_front())
            responses_.front()();
    }

    std::size_t mostHeldNames = 0; // The names that had been listed, but whose znodes had not been read.

  private:
    static jute::Stat statOf(const std::string& path) {
        const auto depth = std::ranges::count(path, '/');
        jute::Stat stat;
        if (depth == 1) stat.numChildren = 60;
        if (depth == 2) stat.numChildren = path.starts_with("/l") ? 5000 : 3000;
        return stat;
    }

    std::deque<std::function<void()>> responses_;
    std::size_t heldNames_ = 0;
};

TEST(CompareLimits, BoundTheNamesInMemoryAndTheListOfDifferences) {
    GeneratedServer server;
    CompareResult result;
    compareSubtrees(server, {{"/l"}, {"/r"}}, {},
                    [&](Result<CompareResult> each) { result = std::move(*each); });
    server.run();

    EXPECT_EQ(result.compared, 300'061U);
    EXPECT_EQ(result.differing, 120'000U);
    ASSERT_EQ(result.differences.size(), kMaxDifferences);
    EXPECT_EQ(result.differences.front().path, "/1000/4000");
    EXPECT_EQ(result.differences.back().path, "/1049/5999");
    EXPECT_LT(server.mostHeldNames, 2 * kCompareBatchNames);
}

} // namespace
} // namespace zk::queries
