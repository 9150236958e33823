#include "load/session.h"

#include "load/load.h"

#include "jute/client_records.h"

namespace zk::load {

namespace {

constexpr std::size_t kLengthSize = 4;
constexpr std::size_t kXidOffset = kLengthSize;
constexpr std::size_t kErrOffset = 12; // in a reply: behind xid and zxid
constexpr std::size_t kReplyHeader = 16;
constexpr std::int32_t kTimeoutMs = 30000;

} // namespace

std::string requestFrame(jute::OpCode op, const std::string& body) {
    std::string payload = jute::encode(jute::RequestHeader{0, static_cast<std::int32_t>(op)});
    payload += body;
    std::string out;
    jute::Writer(out).bytes(payload);
    return out;
}

Session::Session(net::Loop& loop, client::Address server, int inFlight,
                 std::shared_ptr<const net::TlsContext> tls, const std::optional<SaslOptions>& sasl)
    : server_(std::move(server)), tls_(std::move(tls)), sentAt_(static_cast<std::size_t>(inFlight)) {
    if (sasl) login_.emplace(sasl->login, sasl::targetOf(*sasl, server_.host), server_);
    dial_ = std::make_unique<net::Dial>(
        loop, server_.host, server_.port, kPatience,
        [this](Result<std::unique_ptr<net::Stream>> stream) { dialled(std::move(stream)); });
}

Session::~Session() = default;

void Session::dialled(Result<std::unique_ptr<net::Stream>> stream) {
    if (!stream) { // A dial error already names the server.
        fault_ = stream.error().sentence();
        source_ = {};
        return;
    }
    stream_ = std::move(*stream);
    if (tls_) stream_->secure({tls_, server_.host, false, kPatience});
    stream_->start(*this, out_);
    if (!stream_->isOpen()) return;
    jute::ConnectRequest hello;
    hello.timeoutMs = kTimeoutMs;
    hello.password = std::string(jute::kPasswordSize, '\0');
    hello.readOnly = false;
    jute::Writer(out_).bytes(encode(hello));
    stream_->flush();
}

void Session::feed(Source source) {
    source_ = std::move(source);
    if (welcomed_) fill();
}

void Session::fill() {
    const Instant at = net::now();
    while (source_ && outstanding_ < sentAt_.size()) {
        const std::string* const frame = source_();
        if (!frame) break;
        const std::size_t start = out_.size();
        out_.append(*frame);
        storeBigEndian(out_.data() + start + kXidOffset, nextXid_);
        sentAt_[static_cast<std::size_t>(nextXid_) % sentAt_.size()] = at;
        ++nextXid_;
        ++outstanding_;
    }
    if (!out_.empty() && stream_) stream_->flush();
}

void Session::received(std::string_view bytes) {
    const Instant at = net::now();
    bytesReceived_ += bytes.size();
    std::string_view left = bytes;
    if (!in_.empty()) {
        in_.append(bytes);
        left = in_;
    }
    while (left.size() >= kLengthSize) {
        const auto length = loadBigEndian<std::uint32_t>(left.data());
        if (left.size() - kLengthSize < length) break;
        if (!frame(left.substr(kLengthSize, length), at)) return;
        left.remove_prefix(kLengthSize + length);
    }
    if (left.data() != in_.data()) in_ = std::string(left); // else: the start of one large frame, which stays
    if (welcomed_) fill();
}

bool Session::frame(std::string_view payload, Instant at) {
    if (!hasSession_) {
        const auto response = jute::decodeConnectResponse(payload);
        hasSession_ = response && response->timeoutMs > 0;
        if (!hasSession_) fail(Core::tr("the server refused to create a session"));
        return hasSession_ && continueLogin(login_ ? login_->start() : client::Login::Succeeded{});
    }
    if (!welcomed_ && payload.size() >= kReplyHeader) {
        const auto err = loadBigEndian<std::int32_t>(payload.data() + kErrOffset);
        return continueLogin(
            login_->replied(static_cast<jute::ErrorCode>(err), payload.substr(kReplyHeader)));
    }
    if (payload.size() < kReplyHeader || loadBigEndian<std::int32_t>(payload.data()) != answeredXid_ + 1) {
        fail(Core::tr("the server sent a response out of order"));
        return false;
    }
    ++answeredXid_;
    --outstanding_;
    ++counts_.answered;
    if (const auto err = loadBigEndian<std::int32_t>(payload.data() + kErrOffset); err != 0) {
        ++counts_.refusals[err];
        if (const auto code = static_cast<jute::ErrorCode>(err);
            code == jute::ErrorCode::SessionClosedRequireSaslAuth) {
            fail(jute::describe(code));
            return false;
        }
    }
    const Duration taken = at - sentAt_[static_cast<std::size_t>(answeredXid_) % sentAt_.size()];
    counts_.microseconds.push_back(
        static_cast<std::uint32_t>(std::chrono::duration_cast<std::chrono::microseconds>(taken).count()));
    return true;
}

// Kerberos steps block the loop here. That is harmless, because nothing is measured until all sessions are
// ready.
bool Session::continueLogin(client::Login::Next next) {
    if (const auto* const step = std::get_if<client::LoginStep>(&next)) {
        const auto token = step->exchange->step(step->token);
        next = login_->stepped(token, token && step->exchange->isComplete());
    }
    if (const auto* const failed = std::get_if<client::Login::Failed>(&next)) {
        fault_ = failed->why;
        stream_->close();
        return false;
    }
    if (const auto* const send = std::get_if<client::Login::Send>(&next)) {
        out_ += requestFrame(jute::OpCode::Sasl, send->body);
        stream_->flush();
    } else {
        welcomed_ = true;
    }
    return true;
}

void Session::lost(const Sentence& why) {
    fail(why);
}

void Session::fail(const Sentence& why) {
    fault_ = Core::tr("%1: %2", toString(server_), why);
    source_ = {};
    if (stream_) stream_->close();
}

Session::Counts Session::take() {
    return std::exchange(counts_, {});
}

} // namespace zk::load
