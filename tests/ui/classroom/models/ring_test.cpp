// Tests that servers neither overlap nor leave the view, for any number of servers and any size of view.
#include "tests/ui/classroom/views/staging.h"

#include "ui/classroom/models/ring.h"
#include "ui/classroom/views/stage_painter.h"

#include <gtest/gtest.h>

namespace viv {
namespace {

std::vector<Sid> servers(int count) {
    std::vector<Sid> all;
    for (int sid = 1; sid <= count; ++sid)
        all.push_back(sid);
    return all;
}

TEST(Ring, ServersDoNotTouchAndStandInTheirRoom) {
    for (const QRectF area : {QRectF(0, 0, 700, 480), QRectF(10, 20, 320, 260)})
        for (int count = 1; count <= 12; ++count) {
            const Ring ring(area, servers(count));
            for (const Sid sid : servers(count)) {
                const QRectF disc(ring.of(sid) - QPointF(ring.disc(), ring.disc()),
                                  QSizeF(2, 2) * ring.disc());
                EXPECT_TRUE(area.contains(disc)) << count << " servers, " << sid;
                for (const Sid other : servers(count))
                    if (other < sid) {
                        EXPECT_GT(QLineF(ring.of(sid), ring.of(other)).length(), 2 * ring.disc()) << count;
                    }
            }
        }
}

TEST(Ring, AMessageSetsOutAndArrivesBesideItsServers) {
    const Ring ring({0, 0, 700, 540}, {1, 2, 3});
    Recording::Message message;
    message.from = 3;
    message.to = 2;
    for (const double way : {0.0, 1.0}) {
        const QPointF at = placeOf(ring, {.message = &message, .way = way}, false), halfAnEnvelope(28, 0);
        EXPECT_FALSE(ring.serverAt(at - halfAnEnvelope) || ring.serverAt(at + halfAnEnvelope)) << way;
    }
}

TEST(Ring, MessagesHideNoneWhileTheTimeStands) {
    test::Staging three(3);
    three.start({1, 2, 3});
    three.go(300);
    const Ring ring({0, 0, 700, 540}, {1, 2, 3});
    const auto hidden = [&](bool rests) {
        int count = 0;
        for (int ms = 200; ms < 230;
             ++ms) { // The discovery and synchronisation messages follow each other closely.
            const auto all = envelopesOf(ring, {.recording = three.staged.recording(),
                                                .moment = Instant(std::chrono::milliseconds(ms)),
                                                .shortest = std::chrono::milliseconds(8),
                                                .theme = *themeNamed(QStringLiteral("light")),
                                                .font = {},
                                                .fixed = {},
                                                .chosen = {},
                                                .rests = rests});
            for (std::size_t one = 0; one < all.size(); ++one)
                for (std::size_t other = 0; other < one; ++other)
                    count += int(all[one].paper.intersects(all[other].paper));
        }
        return count;
    };
    EXPECT_GT(hidden(false), 0);
    EXPECT_EQ(hidden(true), 0);
}

TEST(Ring, TellsWhatLiesUnderThePointer) {
    const Ring ring(QRectF(0, 0, 600, 600), servers(4));
    EXPECT_EQ(ring.serverAt(ring.of(3)), 3);
    EXPECT_EQ(ring.serverAt(ring.centre()), std::nullopt);
    // Server 1 is at the top and server 2 on the right. The diagonal separates them from the others.
    const QPointF right(600, 600), left(0, 0);
    using Links = std::vector<std::pair<Sid, Sid>>;
    EXPECT_EQ(ring.crossed({left, right}), (Links{{1, 3}, {1, 4}, {2, 3}, {2, 4}}));
    EXPECT_EQ(ring.crossed({{0, 0}, {10, 0}}), Links());
}

} // namespace
} // namespace viv
