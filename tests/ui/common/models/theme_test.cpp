// What can be read and told apart: contrast of every colour on its ground, and how far the colours are from
// one another, also for the colour-blind.
#include "tests/ui/support/contrast.h"
#include "ui/common/models/state_look.h"
#include "ui/common/models/theme.h"

#include <gtest/gtest.h>

#include <QImage>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace viv {
namespace {

using test::contrast;
using zk::trace::ServerState;

constexpr ServerState kStates[] = {ServerState::Looking,    ServerState::Following, ServerState::Leading,
                                   ServerState::Observing,  ServerState::Stopped,   ServerState::Crashed,
                                   ServerState::Standalone, ServerState::Paused};

// Red, green and blue in linear light, as they come to eyes of each kind: the usual ones, and those that lack
// the cones for red, for green and for blue (Machado, Oliveira and Fernandes, 2009).
using Light = std::array<double, 3>;
constexpr std::array<Light, 3> kEyes[] = {
    {{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
    {{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}},
    {{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}},
    {{{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602}, {0.004733, 0.691367, 0.303900}}}};

// In CIELAB, where equal distances look equal.
Light inLab(const QColor& colour, const std::array<Light, 3>& eyes) {
    const auto linear = [](double part) {
        return part <= 0.04045 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    const Light light{linear(colour.redF()), linear(colour.greenF()), linear(colour.blueF())};
    const auto times = [](const Light& row, const Light& by) {
        return row[0] * by[0] + row[1] * by[1] + row[2] * by[2];
    };
    Light seen;
    for (std::size_t part = 0; part < 3; ++part)
        seen[part] = std::clamp(times(eyes[part], light), 0.0, 1.0);
    const auto root = [](double part) {
        return part > 0.008856 ? std::cbrt(part) : 7.787 * part + 16.0 / 116;
    };
    const double x = root(times({0.4339, 0.3762, 0.1898}, seen)),
                 y = root(times({0.2127, 0.7152, 0.0722}, seen)),
                 z = root(times({0.0178, 0.1095, 0.8730}, seen));
    return {116 * y - 16, 500 * (x - y), 200 * (y - z)};
}

// As the eyes see them that tell them apart the least. 2 is just noticed where both touch.
double difference(const QColor& a, const QColor& b) {
    double least = std::numeric_limits<double>::infinity();
    for (const auto& eyes : kEyes) {
        const Light one = inLab(a, eyes), other = inLab(b, eyes);
        least = std::min(least, std::hypot(one[0] - other[0], one[1] - other[1], one[2] - other[2]));
    }
    return least;
}
// A server's number is always shown too, so its colour only has to be noticeably different.
constexpr double kNoticeablyApart = 5;

class Themes : public testing::TestWithParam<const Theme*> {};

TEST_P(Themes, WordsOfStatesHaveContrast) {
    const Theme& theme = *GetParam();
    for (const ServerState state : kStates)
        for (const QColor& ground : {theme.ground, theme.raised})
            EXPECT_GE(contrast(theme.state(state), ground), 4.5)
                << stateWord(state).toStdString() << " on " << ground.name().toStdString();
}

TEST_P(Themes, TextHasContrast) {
    const Theme& theme = *GetParam();
    for (const QColor& ground : {theme.ground, theme.raised, theme.selection, theme.hover}) {
        EXPECT_GE(contrast(theme.text, ground), 7);
        EXPECT_GE(contrast(theme.quiet, ground), 4.5) << ground.name().toStdString();
    }
    EXPECT_GE(contrast(theme.onAccent, theme.accent), 4.5);
}

TEST_P(Themes, LinesStandOutFromTheirGroundAndFromEachOther) {
    const Theme& theme = *GetParam();
    for (zk::Sid sid = 0; sid < 25; ++sid) {
        EXPECT_GE(contrast(theme.lineOf(sid), theme.ground), 3) << sid;
        for (zk::Sid other = 0; other < sid; ++other)
            EXPECT_FALSE(theme.lineOf(sid) == theme.lineOf(other) && theme.dash(sid) == theme.dash(other))
                << sid << other;
    }
}

TEST_P(Themes, ServersHaveLegibleColoursThatDifferForColourBlindUsers) {
    const Theme& theme = *GetParam();
    ASSERT_EQ(theme.servers.size(), 9U);
    ASSERT_EQ(theme.softServers.size(), 9U);
    for (zk::Sid sid = 1; sid <= 9; ++sid) {
        const QColor solid = theme.lineOf(sid), soft = theme.softOf(sid);
        EXPECT_EQ(theme.dash(sid), Qt::SolidLine);
        EXPECT_GE(contrast(solid, theme.ground), 4.5) << sid;
        EXPECT_GE(contrast(solid, soft), 4.5) << sid;
        EXPECT_GE(contrast(theme.text, soft), 7) << sid;
        EXPECT_GE(difference(solid, theme.text), kNoticeablyApart) << "Shared lines have the text colour.";
        for (zk::Sid other = 1; other < sid; ++other)
            EXPECT_GE(difference(solid, theme.lineOf(other)), kNoticeablyApart) << sid << " and " << other;
    }
}

TEST_P(Themes, ThePaletteLeadsBackToItsTheme) {
    EXPECT_EQ(themeOf(paletteOf(*GetParam())).name, GetParam()->name);
}

TEST_P(Themes, TheStatesInTheSidebarHaveNoColourThatCouldNameAServer) {
    const Theme& theme = *GetParam();
    for (const ServerState state : kStates) {
        const QColor colour = withNeutralStates(theme).state(state);
        EXPECT_TRUE(colour == theme.text || colour == theme.quiet) << stateWord(state).toStdString();
    }
}

TEST_P(Themes, EveryStateHasItsOwnShape) {
    std::vector<QImage> seen;
    for (const ServerState state : kStates) {
        QImage image(32, 32, QImage::Format_ARGB32);
        image.fill(Qt::transparent);
        QPainter painter(&image);
        paintState(painter, QRectF(2, 2, 28, 28), state, false, *GetParam());
        painter.end();
        const QImage shape = image.convertToFormat(QImage::Format_Alpha8); // colour does not count
        for (const QImage& other : seen)
            EXPECT_NE(shape, other) << stateWord(state).toStdString();
        seen.push_back(shape);
    }
}

INSTANTIATE_TEST_SUITE_P(All, Themes, testing::ValuesIn(themes().begin(), themes().end()),
                         [](const auto& test) { return test.param->name.toStdString(); });

// WCAG's enhanced level, for everything that is read or drawn.
TEST(HighContrast, IsSevenToOneForEverything) {
    const Theme& theme = contrastTheme();
    for (const QColor& ground : {theme.ground, theme.raised, theme.selection, theme.hover})
        for (const QColor& colour : {theme.text, theme.quiet})
            EXPECT_GE(contrast(colour, ground), 7) << ground.name().toStdString();
    for (const ServerState state : kStates)
        EXPECT_GE(contrast(theme.state(state), theme.ground), 7) << stateWord(state).toStdString();
    for (const QColor& line : theme.servers)
        EXPECT_GE(contrast(line, theme.ground), 7) << line.name().toStdString();
    for (const QColor& edge : {theme.line, theme.accent})
        EXPECT_GE(contrast(edge, theme.ground), 7) << edge.name().toStdString();
    EXPECT_GE(contrast(theme.onAccent, theme.accent), 7);
}

TEST(AllThemes, AreFoundByNameAndFollowOneAnother) {
    const Theme* theme = &lightTheme();
    for (const Theme* each : themes()) {
        EXPECT_EQ(theme, each);
        EXPECT_EQ(themeNamed(each->name), each);
        theme = &themeAfter(*theme);
    }
    EXPECT_EQ(theme, &lightTheme());
    EXPECT_EQ(themeNamed(QStringLiteral("mauve")), nullptr);
}

TEST(Contrast, IsThatOfTheStandard) {
    EXPECT_NEAR(contrast(Qt::black, Qt::white), 21, 0.01);
    EXPECT_NEAR(contrast(Qt::white, Qt::white), 1, 0.01);
    EXPECT_NEAR(contrast(0x777777, 0xFFFFFF), 4.48, 0.01);
}

} // namespace
} // namespace viv
