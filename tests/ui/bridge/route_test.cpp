// The definition of "the same servers".
#include "ui/bridge/route.h"

#include "ui/bridge/host_names.h"

#include <gtest/gtest.h>

namespace viv {
namespace {

Route routeTo(const char* hosts, std::optional<Route::Ssh> ssh = {}) {
    return Route(QString::fromUtf8(hosts), std::move(ssh));
}

TEST(Routes, TheKeyIgnoresTheOrderAndSpellingOfHosts) {
    EXPECT_EQ(routeTo("B,localhost:2182/App").key(), "127.0.0.1:2182,b:2181/App");
    EXPECT_EQ(routeTo("b,[::1]:2182,B", {{"Jump", "Jo", 2201}}).key(),
              "127.0.0.1:2182,b:2181 through Jo@jump port 2201");
    EXPECT_EQ(routeTo("docker:Shop/app").key(), "docker:shop/app");
    EXPECT_TRUE(routeTo("a,b", {{"jo@jump", "", 0}}) == routeTo("B:2181, a", {{"jump", "jo", 0}}));
}

TEST(Routes, AKeyLeadsBackToItsRoute) {
    for (const Route& route : {routeTo("a,b/app"), routeTo("a", {{"jump", "", 0}}), routeTo("docker:shop"),
                               routeTo("a/x y", {{"jump", "jo@corp", 2201}})})
        EXPECT_TRUE(Route::fromKey(route.key()) == route) << route.key();
}

TEST(Routes, APasswordMayGoOnlyToTheSameServersBehindTheSameTunnel) {
    const Route::Ssh jump{"jump", "jo", 2201};
    const Route entered = routeTo("a,b/app", jump);
    EXPECT_TRUE(routeTo("B/other", jump).isWithin(entered));

    for (const Route& other :
         {routeTo("a,c", jump), routeTo("a:2182", jump), routeTo("a:", jump), routeTo("a"),
          routeTo("a", {{"jump", "jo", 22}}), routeTo("a", {{"jump", "ann", 2201}})})
        EXPECT_FALSE(other.isWithin(entered)) << other.key();
    EXPECT_FALSE(routeTo("docker:Shop").isWithin(routeTo("docker:shop")));
}

TEST(Routes, OneCommonServerIsAnOverlapUnlessTheSshHostsDiffer) {
    HostNames names;
    names.learn(QStringLiteral("b"), {QStringLiteral("10.0.0.2")});
    const Route saved = routeTo("a,b,localhost/app", {{"jump", "jo", 2201}});

    for (const Route& other :
         {routeTo("a,c"), routeTo("10.0.0.2"), routeTo("jump"), routeTo("a", {{"JUMP", "", 0}})})
        EXPECT_TRUE(saved.overlaps(other, names) && other.overlaps(saved, names)) << other.key();
    for (const Route& other : {routeTo("c"), routeTo("localhost"), routeTo("a", {{"other", "", 0}})})
        EXPECT_FALSE(saved.overlaps(other, names) || other.overlaps(saved, names)) << other.key();
}

} // namespace
} // namespace viv
