#include "load/load.h"

#include "load/session.h"

#include <algorithm>

namespace zk::load {

using jute::ErrorCode;
using jute::OpCode;

struct Load::Impl {
    Options options;
    net::Loop loop;
    std::vector<std::unique_ptr<Session>> sessions;
    Frames frames;
    Rng rng;

    explicit Impl(Options given) : options(std::move(given)), rng(options.seed) {
        const std::string value(options.valueBytes, 'v');
        for (int key = 0; key < options.keys; ++key) {
            frames.reads.push_back(
                requestFrame(OpCode::GetData, jute::encode(jute::ReadRequest{path(key), false})));
            frames.writes.push_back(
                requestFrame(OpCode::SetData, jute::encode(jute::SetDataRequest{path(key), value, -1})));
        }
    }

    std::string path(int key) const { return options.root + "/" + std::to_string(key); }

    template <class Done>
    Result<void> workUntil(Done done, Duration patience, const Sentence& missing) {
        return load::workUntil(loop, sessions, done, patience, missing);
    }

    bool allIdle() const {
        return std::ranges::all_of(sessions, [](const auto& session) { return session->idle(); });
    }

    // Sends each of these once, over the first session, and gives the errors that were answered.
    Result<std::map<std::int32_t, std::uint64_t>> sendEach(const std::vector<std::string>& each) {
        std::size_t at = 0;
        sessions.front()->feed(
            [&]() -> const std::string* { return at < each.size() ? &each[at++] : nullptr; });
        const auto sent =
            workUntil([&] { return at == each.size() && sessions.front()->idle(); }, 10 * kPatience,
                      Core::tr("The server did not complete the benchmark's setup or cleanup requests"));
        sessions.front()->feed({});
        if (!sent) return sent.error();
        return sessions.front()->take().refusals;
    }

    Result<void> prepare() {
        std::vector<std::string> creates;
        const auto create = [&](const std::string& at) {
            creates.push_back(
                requestFrame(OpCode::Create, jute::encode(jute::CreateRequest{at, "", jute::openAcl(), 0})));
        };
        create(options.root);
        for (int key = 0; key < options.keys; ++key)
            create(path(key));
        for (const auto* each : {&creates, &frames.writes}) {
            const auto refusals = sendEach(*each);
            if (!refusals) return refusals.error();
            for (const auto& [err, count] : *refusals) {
                const auto code = static_cast<ErrorCode>(err);
                if (code != ErrorCode::NodeExists)
                    return Error{client::toErrorCode(code),
                                 Core::tr("Cannot write the benchmark's znodes under %1: %2", options.root,
                                          jute::describe(code))};
            }
        }
        return {};
    }

    // Reads and writes by chance, in the proportion that was asked for.
    const std::string* next() {
        const std::size_t key = rng.below(frames.reads.size());
        const bool write = options.writes >= 1 || (options.writes > 0 && rng.chance(options.writes));
        return write ? &frames.writes[key] : &frames.reads[key];
    }

    Round summary(double seconds) {
        Round round;
        round.seconds = seconds;
        std::vector<std::uint32_t> times;
        for (const auto& session : sessions) {
            const Session::Counts counts = session->take();
            round.operations += counts.answered;
            for (const auto& [err, count] : counts.refusals)
                round.refused += count;
            times.insert(times.end(), counts.microseconds.begin(), counts.microseconds.end());
        }
        if (times.empty()) return round;
        const auto at = [&times](double share) {
            const auto index = static_cast<std::size_t>(share * static_cast<double>(times.size() - 1));
            std::ranges::nth_element(times, times.begin() + static_cast<std::ptrdiff_t>(index));
            return Duration(std::chrono::microseconds(times[index]));
        };
        round.median = at(0.5);
        round.p99 = at(0.99);
        round.longest = at(1);
        return round;
    }
};

Load::Load(Options options) : impl_(std::make_unique<Impl>(std::move(options))) {}
Load::~Load() = default;

Result<void> Load::open() {
    const Options& options = impl_->options;
    std::shared_ptr<const net::TlsContext> tls;
    if (options.tls) {
        auto context = net::TlsContext::make(*options.tls, net::TlsContext::Side::Client);
        if (!context) return context.error();
        tls = std::move(*context);
    }
    for (int index = 0; index < options.sessions; ++index) {
        const client::Address& server =
            options.servers[static_cast<std::size_t>(index) % options.servers.size()];
        impl_->sessions.push_back(
            std::make_unique<Session>(impl_->loop, server, options.inFlight, tls, options.sasl));
    }
    const auto connected = impl_->workUntil(
        [this] {
            return std::ranges::all_of(impl_->sessions, [](const auto& session) { return session->ready(); });
        },
        kPatience, Core::tr("The servers did not accept all sessions"));
    if (!connected) return connected;
    return impl_->prepare();
}

Result<Round> Load::run(Duration time) {
    (void)impl_->summary(0); // what came before does not count
    const Instant begin = net::now(), end = begin + time;
    for (const auto& session : impl_->sessions)
        session->feed([impl = impl_.get()] { return impl->next(); });
    const auto worked = impl_->workUntil([end] { return net::now() >= end; }, time + kPatience, Sentence());
    for (const auto& session : impl_->sessions)
        session->feed({});
    if (!worked) return worked.error();
    const auto drained = impl_->workUntil([this] { return impl_->allIdle(); }, kPatience,
                                          Core::tr("The server did not respond to all requests"));
    if (!drained) return drained.error();
    return impl_->summary(std::chrono::duration<double>(net::now() - begin).count());
}

Result<void> Load::close() {
    std::vector<std::string> deletes;
    const auto remove = [&](const std::string& at) {
        deletes.push_back(requestFrame(OpCode::Delete, jute::encode(jute::DeleteRequest{at, -1})));
    };
    for (int key = 0; key < impl_->options.keys; ++key)
        remove(impl_->path(key));
    remove(impl_->options.root);
    const auto deleted = impl_->sendEach(deletes);
    if (!deleted) return deleted.error();
    const std::string goodbye = requestFrame(OpCode::CloseSession, {});
    for (const auto& session : impl_->sessions) {
        session->feed([&goodbye, left = 1]() mutable { return left-- > 0 ? &goodbye : nullptr; });
    }
    (void)impl_->workUntil([this] { return impl_->allIdle(); }, kPatience, Sentence());
    impl_->sessions.clear();
    return {};
}

} // namespace zk::load
