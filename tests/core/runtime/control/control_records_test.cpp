// Checks that the control port's records arrive as they were sent.
#include "control/control_records.h"
#include "control/fault_records.h"

#include "base/text_file.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <random>

namespace zk::control {
namespace {

using namespace std::chrono_literals;
using ensemble::FaultKind;

// Assigns random values to the fields that it is called with.
class RandomFields {
  public:
    explicit RandomFields(unsigned seed) : random_(seed) {}
    void operator()(auto&... fields) { (fill(fields), ...); }

  private:
    template <class Field>
    void fill(Field& field) {
        if constexpr (jute::Record<Field>)
            Field::visit(field, [this](const char*, auto& inner) { this->fill(inner); });
        else if constexpr (std::is_enum_v<Field>)
            field = static_cast<Field>(random_() % 2);
        else
            field = static_cast<Field>(static_cast<std::int64_t>(random_()));
    }
    void fill(bool& field) { field = random_() % 2 == 0; }
    void fill(std::string& field) { field = "two words: " + std::to_string(random_()); }
    void fill(Sentence& field) { field = Core::tr("Server %1 is not running.", random_() % 100); }

    std::mt19937_64 random_;
};

template <class... Kinds>
std::vector<trace::What> oneOfEachKind(const std::variant<Kinds...>&) {
    return {Kinds()...};
}

ensemble::Faults faultsOfEachKind() {
    return {{FaultKind::Stall, -5},
            {FaultKind::Delay, -5, 1ms, 2ms},
            {FaultKind::LoseReply, -5},
            {FaultKind::SlowDisk, ensemble::kThisServer, 3ms},
            {FaultKind::DelayLink, 2, 4ms, {}, 1}};
}

TEST(ControlRecords, EveryKindOfEventKeepsItsFields) {
    for (const unsigned seed : test::SeedRange(20)) {
        RandomFields fill(seed);
        for (const trace::What& kind : oneOfEachKind(trace::What())) {
            trace::Event sent{Instant(Duration(seed)), {}, 0, kind};
            fill(sent.wall.ms, sent.server);
            std::visit(fill, sent.what);

            const std::string bytes = encodeEvent(sent);
            const trace::Event received = decodeEvent(bytes).value();
            EXPECT_TRUE(received.what == sent.what) << kind.index();
            EXPECT_EQ(std::tuple(received.at, received.wall.ms, received.server),
                      std::tuple(sent.at, sent.wall.ms, sent.server));
            EXPECT_FALSE(decodeEvent(bytes.substr(0, bytes.size() - 1)).has_value());
        }
    }
}

TEST(ControlRecords, AnUnknownKindOfEventIsMalformed) {
    std::string bytes = encodeEvent({});
    bytes[7] = static_cast<char>(std::variant_size_v<trace::What>);
    EXPECT_FALSE(decodeEvent(bytes).has_value());
}

TEST(ControlRecords, AViewKeepsItsFields) {
    for (const unsigned seed : test::SeedRange(20)) {
        RandomFields fill(seed);
        ensemble::EnsembleView view;
        fill(view.name, view.directory, view.connectString, view.credentialsDirectory);
        view.servers.resize(seed % 4);
        for (ensemble::ServerView& one : view.servers) {
            fill(one.sid, one.state, one.observer, one.weight, one.silence, one.inferred, one.serving,
                 one.host, one.clientPort, one.quorumPort, one.electionPort, one.directory, one.epoch,
                 one.zxid, one.problem, one.configVersion, one.isMember, one.warning);
            if (one.serving) fill(one.group.emplace());
            one.pendingKeys = {"tickTime"};
        }

        view.cuts = {{1, 2}, {2, 1}};
        view.faults = faultsOfEachKind();
        view.setup = {{{"snapCount", "50"}}, "0.0.0.0", {"zk1"}, seed % 2 == 0, {"tickTime"}};
        if (seed % 2 == 0) fill(view.clientTls.emplace().keyStore.location);
        if (seed % 3 == 0) fill(view.clientSasl.emplace().login.password);
        EXPECT_TRUE(decodeView(encodeView(view)).value() == view);
    }
    EXPECT_EQ(unpackLink(packLink({3, 99})), (ensemble::Link{3, 99}));
}

// A seed that no longer decodes would give the fuzzer no way into its record.
TEST(ControlRecords, TheFuzzersSeedsHaveTheCurrentEncoding) {
    const auto seed = [](const std::string& name) {
        return readBytes(VIV_TESTS_DIR "/fuzz/corpus/control/" + name, kSmallFileLimit).value();
    };
    EXPECT_EQ(encodeEvent(decodeEvent(seed("event")).value()), seed("event"));
    EXPECT_EQ(encodeView(decodeView(seed("view")).value()), seed("view"));
    EXPECT_TRUE(decodeStatus(seed("status")).has_value());

    const std::string frames = seed("frames");
    for (std::size_t at = 0; at < frames.size();) {
        const std::string body =
            jute::decode<ControlMessage>(takeFrame(frames, at).value().value()).value().body;
        EXPECT_TRUE(decodeView(body) || decodeStatus(body) || decodeEvent(body)) << at;
    }
}

TEST(ControlRecords, APlanAndAQueryKeepTheirFields) {
    const ensemble::FaultPlan plan{faultsOfEachKind(), {{-5, 7}}, 1234};
    EXPECT_EQ(decodePlan(encodePlan(plan)).value(), plan);
    EXPECT_FALSE(decodePlan(encodePlan({{{FaultKind::SlowDisk, 1, 11min}}})).has_value());

    for (const auto action : {std::optional<FaultKind>(), std::optional(FaultKind::Disconnect)}) {
        const ensemble::SessionQuery query{{1, 2}, action};
        EXPECT_EQ(decodeQuery(encodeQuery(query)).value(), query);
    }
}

} // namespace
} // namespace zk::control
