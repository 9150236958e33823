// Hides a known match from Search, `find` and `replace`. Each must find it, or report that it cannot tell.
#include "formats/packing.h"
#include "shell/run.h"
#include "tests/seeds.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "tree/path.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/search.h"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

#include <QTest>

#include <random>

namespace viv::test {
namespace {

enum class Withheld {
    Nothing,
    Permission,
    ZnodeLimit,
    SizeLimit,
    EndOfLargeValue,
    EndOfStream,
    SecondStream,
    Codec,
    Count
};

// A random tree in which one znode has the word "needle" in its value.
struct Haystack {
    Haystack(unsigned seed, Withheld withheld) : random(seed) {
        for (std::size_t count = 3 + random() % 20; paths.size() < count;)
            paths.push_back(
                zk::tree::join(paths[random() % paths.size()], "n" + std::to_string(paths.size())));
        const std::string target = paths[random() % paths.size()], value = valueWithNeedle(withheld);

        std::string_view denied = target;
        while (denied != "/app" && random() % 2 == 0)
            denied = zk::tree::parentOf(denied);
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            for (std::string path : paths)
                keeper.create(path, path == target ? value : "hay", zk::jute::CreateMode::Persistent, 0,
                              nullptr);
            if (withheld == Withheld::Permission) keeper.forbidden.emplace(denied);
        });

        query.root = "/app";
        query.values = true;
        if (withheld == Withheld::ZnodeLimit) query.mostZnodes = 1 + random() % (paths.size() - 1);
        if (withheld == Withheld::SizeLimit) query.mostBytes = std::int64_t(1 + random() % 5);
    }

    std::string valueWithNeedle(Withheld withheld) {
        const auto gzip = [](const std::string& text) { return packed(text, zk::formats::Packing::Gzip); };
        const std::string whole = gzip(std::string(100, 'x') + "needle");
        switch (withheld) {
        case Withheld::EndOfLargeValue: return gzip(std::string((1 << 20) + random() % 1000, 'x') + "needle");
        case Withheld::EndOfStream: return whole.substr(0, whole.size() - 10 - random() % 5);
        case Withheld::SecondStream: return gzip("hay") + whole;
        case Withheld::Codec: return "\x28\xb5\x2f\xfd" + whole;
        default: return random() % 2 == 0 ? whole : "a needle";
        }
    }

    // Returns the name of the outcome.
    std::string search(const char* text) {
        query.text = QLatin1String(text);
        const Search running(session, query);
        EXPECT_TRUE(QTest::qWaitFor([&] { return running.stage() != Search::Stage::Looking; }, kPatienceMs));

        const zk::Verdict verdict = running.verdict();
        EXPECT_EQ(verdict.omissions().empty(), running.scope().searched == paths.size()) << verdict.summary();
        return std::string(name(verdict.outcome()));
    }

    // Runs a command, and returns the name of its outcome.
    std::string run(const std::vector<std::string>& words) {
        std::optional<std::string> output;
        const auto finish =
            guarded(&session, [&output](const zk::shell::Outcome& outcome) { output = outcome.out; });
        session.use([command = zk::shell::parseCommand(words).value(), finish](zk::client::Client& client) {
            zk::shell::Runner{client, true, {}}.run(command, finish);
        });
        EXPECT_TRUE(QTest::qWaitFor([&] { return output.has_value(); }, kPatienceMs));

        // A command that cannot read its root fails without an assessment.
        const boost::json::object result = boost::json::parse(output.value()).as_object();
        if (result.contains("error")) return "cannot-tell";
        return std::string(result.at("assessment").at("outcome").as_string());
    }

    std::vector<std::string> outcomesOfAllRoutes(const char* text) {
        return {search(text), run({"find", "/app", "-value", text}),
                run({"replace", "-n", "/app", text, "x"})};
    }

    std::mt19937 random;
    std::vector<std::string> paths{"/app"};
    FakeDialer dialer;
    Session session{dialer, {}};
    Search::Query query;
};

TEST(WithheldEvidence, NeverMakesASearchClean) {
    using Outcomes = std::vector<std::string>;
    for (const unsigned seed : zk::test::SeedRange(32, 0)) {
        const auto withheld = static_cast<Withheld>(seed % unsigned(Withheld::Count));
        Haystack haystack(seed, withheld);

        const Outcomes outcomes = haystack.outcomesOfAllRoutes("needle");
        EXPECT_EQ(std::ranges::count(outcomes, "none-found"), 0) << testing::PrintToString(outcomes);
        if (withheld != Withheld::Nothing && withheld != Withheld::EndOfLargeValue) continue;

        EXPECT_EQ(outcomes, Outcomes(3, "found"));
        EXPECT_EQ(haystack.outcomesOfAllRoutes("absent"), Outcomes(3, "none-found"));
    }
}

} // namespace
} // namespace viv::test
