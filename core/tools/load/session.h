// Session: one connection of a Load: keeps its pipeline full from a list or from a generator, and counts
// the answers.
#pragma once

#include "load/load.h"
#include "net/clock.h"
#include "net/sockets.h"
#include "net/tls.h"

#include "base/rng.h"
#include "client/login.h"

#include <functional>
#include <map>
#include <optional>

namespace zk::load {

// The frames of the requests for one key; their xids are filled in when they are sent.
struct Frames {
    std::vector<std::string> reads, writes;
};
std::string requestFrame(jute::OpCode op, const std::string& body);

class Session : private net::StreamUser {
  public:
    // Where the next frame comes from; null when there is none now. The bytes are copied at once.
    using Source = std::function<const std::string*()>;

    // `tls` null: plain.
    Session(net::Loop& loop, client::Address server, int inFlight,
            std::shared_ptr<const net::TlsContext> tls = {}, const std::optional<SaslOptions>& sasl = {});
    ~Session() override;

    // Sends from this source from here on.
    void feed(Source source);
    bool ready() const { return welcomed_; }
    bool idle() const { return outstanding_ == 0; }
    std::uint64_t bytesReceived() const { return bytesReceived_; }
    // Why it is of no use any more; empty while it is.
    const Sentence& fault() const { return fault_; }

    struct Counts {
        std::uint64_t answered = 0;
        std::map<std::int32_t, std::uint64_t> refusals; // by error
        std::vector<std::uint32_t> microseconds;        // of each answer
    };
    // What was counted since the last take.
    Counts take();

  private:
    void received(std::string_view bytes) override;
    void lost(const Sentence& why) override;
    void dialled(Result<std::unique_ptr<net::Stream>> stream);
    bool frame(std::string_view payload, Instant at);
    bool continueLogin(client::Login::Next next);
    void fill();
    void fail(const Sentence& why);

    const client::Address server_;
    const std::shared_ptr<const net::TlsContext> tls_;
    std::unique_ptr<net::Dial> dial_;
    std::unique_ptr<net::Stream> stream_;
    std::string in_, out_;
    Source source_;
    std::vector<Instant> sentAt_; // a ring, by xid
    std::int32_t nextXid_ = 1, answeredXid_ = 0;
    std::size_t outstanding_ = 0;
    std::uint64_t bytesReceived_ = 0;
    std::optional<client::Login> login_; // Set if the session logs in with SASL.
    bool hasSession_ = false;
    bool welcomed_ = false; // True once the server has created the session and accepted the login.
    Sentence fault_;
    Counts counts_;
};

// Runs the loop until `done()`, `patience` at most. An error where a session is of no use any more, and where
// time runs out: then it says what is `missing`.
template <class Done>
Result<void> workUntil(net::Loop& loop, const std::vector<std::unique_ptr<Session>>& sessions, Done done,
                       Duration patience, const Sentence& missing) {
    constexpr Duration kLookAgain = std::chrono::seconds(1); // time alone may be what it waits for
    const Instant until = net::now() + patience;
    for (;;) {
        for (const auto& session : sessions)
            if (!session->fault().empty())
                return Error{client::toErrorCode(jute::ErrorCode::ConnectionLoss), session->fault()};
        if (done()) return {};
        if (net::now() >= until)
            return Error{client::toErrorCode(jute::ErrorCode::OperationTimeout),
                         Core::tr("%1 (timeout: %2 s)", missing, kPatience.count())};
        loop.turn(std::min(until, net::now() + kLookAgain));
    }
}

} // namespace zk::load
