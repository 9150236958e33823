// A session on real sockets that is given up before a server has answered it.
#include "tests/core/runtime/host/fixture.h"

#include "net/transport.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>

namespace zk::net {

using namespace host;

namespace {

Instant instant() {
    return Instant(std::chrono::steady_clock::now().time_since_epoch());
}

// A port that takes connections and says nothing, and a session that waits for it.
struct Waiting {
    Waiting() {
        auto opened = Listener::open(loop, "127.0.0.1", 0, 10, Core::tr("a silent port"));
        EXPECT_TRUE(opened);
        listener = std::move(*opened);
        listener->accept([this](std::unique_ptr<Stream> stream) { accepted.push_back(std::move(stream)); },
                         {});
        transport = std::make_unique<Transport>(
            loop, optionsFor({listener->port()}),
            [this](const client::Status& status) { states.push_back(status.state); });
    }
    bool until(const std::function<bool()>& isSo) {
        const Instant end = instant() + kPatience;
        while (!isSo() && instant() < end)
            loop.turn(end);
        return isSo();
    }

    Loop loop;
    std::unique_ptr<Listener> listener;
    std::vector<std::unique_ptr<Stream>> accepted;
    std::vector<client::SessionState> states;
    std::unique_ptr<Transport> transport;
};

} // namespace

TEST(Transport, ClosingASessionThatHasNoServerYetWaitsForNobody) {
    for (const bool connected : {false, true}) {
        Waiting room;
        if (connected) {
            ASSERT_TRUE(room.until([&] { return !room.accepted.empty(); }));
        }
        std::vector<jute::ErrorCode> told;
        room.transport->use([&](client::Client& client) {
            client.sync("/",
                        [&](const Result<void>& done) { told.push_back(client::toErrorCode(done.error())); });
        });
        bool closed = false;
        room.transport->close(2 * kPatience, [&] { closed = true; });
        EXPECT_TRUE(room.until([&] { return closed; }));
        EXPECT_EQ(told, std::vector{jute::ErrorCode::ConnectionLoss}) << "what waited for a server is told";
        EXPECT_EQ(room.states, std::vector{client::SessionState::Closed});
    }
}

TEST(Transport, AFailedWriteDoesNotDiscardThePeersLastMessage) {
    struct Reader : StreamUser {
        void received(std::string_view bytes) override { input += bytes; }
        void lost(const Sentence&) override { isLost = true; }
        std::string input, output;
        bool isLost = false;
    } reader;
    Waiting room;
    ASSERT_TRUE(room.until([&] { return room.accepted.size() == 1; }));

    boost::asio::io_context context;
    boost::asio::ip::tcp::socket peer(context);
    peer.connect({boost::asio::ip::make_address("127.0.0.1"), room.listener->port()});
    ASSERT_TRUE(room.until([&] { return room.accepted.size() == 2; }));
    Stream& stream = *room.accepted.back();
    stream.start(reader, reader.output);
    boost::asio::write(peer, boost::asio::buffer(std::string("last")));
    peer.close();

    // The first write makes the peer's system reset the connection, so the second one fails.
    for (int write = 0; write < 2; ++write) {
        reader.output += "request";
        stream.flush();
    }
    ASSERT_TRUE(room.until([&] { return reader.isLost; }));
    EXPECT_EQ(reader.input, "last");
}

TEST(Transport, DestroyingItWhileItDialsCallsNothingBack) {
    Waiting room;
    bool told = false;
    room.transport->use(
        [&](client::Client& client) { client.sync("/", [&](const Result<void>&) { told = true; }); });
    room.transport.reset();
    for (int turn = 0; turn < 5; ++turn)
        room.loop.turn(instant() + 1ms);
    EXPECT_FALSE(told);
    EXPECT_TRUE(room.states.empty());
}

TEST(Transport, ARequestIsGivenUpWhileThereIsNoServer) {
    Waiting room;
    std::optional<Error> error;
    room.transport->use([&](client::Client& client) {
        client.sync("/", [&](const Result<void>& done) { error = done.error(); });
        EXPECT_TRUE(client.cancel(client.lastRequest()));
    });
    EXPECT_TRUE(room.until([&] { return error.has_value(); }));
    EXPECT_EQ(error->code, boost::system::errc::make_error_code(boost::system::errc::operation_canceled));
    EXPECT_TRUE(room.states.empty());
}

TEST(Transport, ADialerLeavesAConnectionThatIsBeingMadeAtOnce) {
    Waiting room;
    // If each dialer used its timeout of one second, this wait would end before the last one.
    int destroyed = 0;
    EXPECT_TRUE(eventually([&] {
        const auto dialer = makeDialer();
        dialer->dial(optionsFor({room.listener->port()}), {}).reset();
        return ++destroyed >= 2 * kPatience / 1s;
    }));
}

} // namespace zk::net
