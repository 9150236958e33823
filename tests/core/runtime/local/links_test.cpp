// Tests cutting and restoring links in each direction, both directly and through the control port.
#include "labs.h"

#include "control/control_records.h"
#include "lab/pass.h"

namespace zk::local {

using namespace control;
namespace {

bool serves(const ensemble::Ensemble& ensemble, Sid sid) {
    for (const auto& server : ensemble.view().servers)
        if (server.sid == sid) return server.serving;
    return false;
}

// A cut is applied at the server that opened the connection, which can be either end of the link.
void loseAndRecover(ensemble::Ensemble& ensemble, const EventWatcher& watching, bool leaderIsDeaf) {
    const Sid first = leader(ensemble);
    Sid other = first == 1 ? 2 : 1;
    const ensemble::Link cut = leaderIsDeaf ? ensemble::Link{other, first} : ensemble::Link{first, other};
    ASSERT_EQ(link(ensemble, LinkVerb::Cut, cut.from, cut.to), "");
    EXPECT_EQ(ensemble.view().cuts, ensemble::Links{cut});
    ASSERT_TRUE(eventually([&] { return !serves(ensemble, other); })) << watching.record.text();
    EXPECT_EQ(leader(ensemble), first) << "the third server still hears it";
    ASSERT_EQ(link(ensemble, LinkVerb::Heal, cut.from, cut.to), "");
    EXPECT_TRUE(ensemble.view().cuts.empty());
    ASSERT_TRUE(isUp(ensemble, 2)) << watching.record.text();
}

TEST(Links, AServerThatDoesNotHearItsLeaderServesAgainOnceItDoes) {
    Directory directory;
    auto lab = openLab(options(directory));
    ensemble::Ensemble& ensemble = *lab->ensemble;
    EventWatcher watching;
    const auto subscription = ensemble.subscribe(watching);
    ASSERT_EQ(all(ensemble, Verb::Start), "");
    ASSERT_TRUE(isUp(ensemble, 2)) << watching.record.text();
    loseAndRecover(ensemble, watching, false);
    loseAndRecover(ensemble, watching, true);
}

TEST(Links, StayCutWhenAServerStartsAnewAlsoFromAnotherProcess) {
    Directory directory;
    auto lab = openLab(options(directory));
    const auto attached = attachLab(directory / "lab");
    ASSERT_TRUE(attached.has_value()) << attached.error().message();
    ensemble::Ensemble& afar = **attached;
    for (const Sid other : {1, 2}) {
        ASSERT_EQ(link(afar, LinkVerb::Cut, 3, other), "");
        ASSERT_EQ(link(afar, LinkVerb::Cut, other, 3), "");
    }
    EXPECT_TRUE(eventually([&] { return afar.view().cuts.size() == 4; }));
    EXPECT_NE(link(afar, LinkVerb::Cut, 1, 1), "");
    ASSERT_EQ(all(afar, Verb::Start), "");
    ASSERT_TRUE(isUp(*lab->ensemble, 1)) << "two of three find one another";
    EXPECT_FALSE(serves(*lab->ensemble, 3));
    for (const ensemble::Link cut : afar.view().cuts)
        ASSERT_EQ(link(afar, LinkVerb::Heal, cut.from, cut.to), "");
    EXPECT_TRUE(isUp(*lab->ensemble, 2));
}

TEST(Links, TheControlPortRefusesAnUnknownRequest) {
    Directory directory;
    const auto lab = openLab(options(directory, 1));
    const auto pass = lab::readPass(*storage::systemDisk(), directory / "lab");
    ASSERT_TRUE(pass.has_value());
    Raw newer(pass->port);
    std::string asked;
    appendFrame(asked, ControlHello{kControlVersion, pass->token});
    appendFrame(asked, ControlRequest{1, 1000, 0, 0, false});
    newer.send(asked);
    EXPECT_TRUE(newer.waitFor([](const std::string& in) {
        return in.find("a different version of Vivarium") != std::string::npos;
    }));
}

} // namespace
} // namespace zk::local
