#include "load/nodes.h"

#include "load/load.h"
#include "load/session.h"

#include <algorithm>

namespace zk::load {

using jute::ErrorCode;
using jute::OpCode;

namespace {

constexpr Duration kQuietTime = std::chrono::seconds(1);

double secondsSince(Instant begin) {
    return std::chrono::duration<double>(net::now() - begin).count();
}

// The frames of one kind of request for one znode after the other. They differ in the number at the end of
// the path alone, so one is made and its digits are changed: what is measured is the server and not this
// client.
class NumberedFrames {
  public:
    // `frameOf` gives the frame of the request for a path.
    template <class Frame>
    NumberedFrames(const std::string& root, int count, Frame frameOf) : count_(count) {
        const std::string first = root + "/n" + std::string(kDigits, '0');
        frame_ = frameOf(first);
        digitsEnd_ = frame_.find(first) + first.size();
    }

    // Null behind the last.
    const std::string* next() {
        if (next_ == count_) return nullptr;
        char* at = frame_.data() + digitsEnd_;
        int rest = next_++;
        for (std::size_t digit = 0; digit < kDigits; ++digit, rest /= 10)
            *--at = static_cast<char>('0' + rest % 10);
        return &frame_;
    }
    bool done() const { return next_ == count_; }

  private:
    static constexpr std::size_t kDigits = 9;
    const int count_;
    int next_ = 0;
    std::string frame_;
    std::size_t digitsEnd_ = 0;
};

class NodeLoad {
  public:
    explicit NodeLoad(const NodeOptions& options) : options_(options) {}

    Result<void> open() {
        for (int index = 0; index < options_.sessions; ++index)
            connect(options_.inFlight);
        return workUntil(
            [this] { return std::ranges::all_of(sessions_, [](const auto& one) { return one->ready(); }); },
            kPatience, Core::tr("The servers did not accept all sessions"));
    }

    Result<void> createRoot() {
        const auto answered = once(requestFrame(OpCode::Create, creation(options_.root, {})));
        if (!answered) return answered.error();
        for (const auto& [err, count] : *answered)
            if (static_cast<ErrorCode>(err) != ErrorCode::NodeExists)
                return Error{client::toErrorCode(static_cast<ErrorCode>(err)),
                             Core::tr("Cannot create %1: %2", options_.root,
                                      jute::describe(static_cast<ErrorCode>(err)))};
        return {};
    }

    // Sends one request for each znode, over all sessions at once. How many were refused.
    template <class Frame>
    Result<std::uint64_t> forEach(Frame frameOf) {
        NumberedFrames frames(options_.root, options_.count, frameOf);
        for (const auto& session : sessions_)
            session->feed([&] { return frames.next(); });
        Instant heard = net::now();
        std::uint64_t refused = 0, answered = 0;
        const auto count = [&] {
            for (const auto& session : sessions_) {
                const Session::Counts counts = session->take();
                if (counts.answered > 0) heard = net::now();
                answered += counts.answered;
                for (const auto& [err, times] : counts.refusals)
                    refused += times;
            }
            return frames.done() && answered == static_cast<std::uint64_t>(options_.count);
        };
        Result<void> done = workUntil([&] { return count() || net::now() - heard > kPatience; },
                                      std::chrono::hours(24), Sentence());
        for (const auto& session : sessions_)
            session->feed({});
        if (!done) return done.error();
        if (answered < static_cast<std::uint64_t>(options_.count))
            return missing(Core::tr("The server responded to only %2 of %1 {request|requests}",
                                    options_.count, answered));
        return refused;
    }

    Result<std::uint64_t> create() {
        const std::string value(options_.valueBytes, 'v');
        return forEach(
            [&](const std::string& at) { return requestFrame(OpCode::Create, creation(at, value)); });
    }
    Result<std::uint64_t> remove() {
        return forEach([](const std::string& at) {
            return requestFrame(OpCode::Delete, jute::encode(jute::DeleteRequest{at, -1}));
        });
    }
    Result<void> removeRoot() {
        const auto removed =
            once(requestFrame(OpCode::Delete, jute::encode(jute::DeleteRequest{options_.root, -1})));
        return removed ? Result<void>() : removed.error();
    }

    // One getChildren in the first session, while another reads one small znode after the other.
    Result<void> list(NodeResult& result) {
        Session& reader = connect(1);
        if (auto ready = workUntil([&] { return reader.ready(); }, kPatience,
                                   Core::tr("The server did not accept an additional session"));
            !ready)
            return ready;
        const std::string read =
            requestFrame(OpCode::Exists, jute::encode(jute::ReadRequest{options_.root, false}));
        reader.feed([&read] { return &read; });
        const Instant quietEnd = net::now() + kQuietTime;
        if (auto quiet =
                workUntil([&] { return net::now() >= quietEnd; }, kQuietTime + kPatience, Sentence());
            !quiet)
            return quiet;
        result.quietWait = longest(reader.take());
        const std::string listing =
            requestFrame(OpCode::GetChildren, jute::encode(jute::ReadRequest{options_.root, false}));
        Session& lister = *sessions_.front();
        const std::uint64_t bytesBefore = lister.bytesReceived();
        const Instant begin = net::now();
        lister.feed([&listing, left = 1]() mutable { return left-- > 0 ? &listing : nullptr; });
        auto listed = workUntil([&] { return lister.idle(); }, kPatience,
                                Core::tr("The server did not return the list of znodes"));
        lister.feed({});
        reader.feed({});
        if (!listed) return listed;
        result.listSeconds = secondsSince(begin);
        result.listBytes = lister.bytesReceived() - bytesBefore;
        // The read that was under way when the last byte came is one of those that may have waited.
        if (auto idle = workUntil([&] { return reader.idle(); }, kPatience,
                                  Core::tr("The server did not respond to all requests"));
            !idle)
            return idle;
        result.listWait = longest(reader.take());
        return {};
    }

  private:
    Session& connect(int inFlight) {
        const auto& server = options_.servers[sessions_.size() % options_.servers.size()];
        return *sessions_.emplace_back(
            std::make_unique<Session>(loop_, server, inFlight, nullptr, options_.sasl));
    }

    static std::string creation(const std::string& at, const std::string& value) {
        return jute::encode(jute::CreateRequest{at, value, jute::openAcl(), 0});
    }
    static Duration longest(const Session::Counts& counts) {
        const auto most = std::ranges::max_element(counts.microseconds);
        return std::chrono::microseconds(most == counts.microseconds.end() ? 0 : *most);
    }
    static Error missing(Sentence what) {
        return {client::toErrorCode(ErrorCode::OperationTimeout), std::move(what)};
    }

    Result<std::map<std::int32_t, std::uint64_t>> once(const std::string& frame) {
        Session& first = *sessions_.front();
        first.feed([&frame, left = 1]() mutable { return left-- > 0 ? &frame : nullptr; });
        const auto done =
            workUntil([&] { return first.idle(); }, kPatience, Core::tr("The server did not respond"));
        first.feed({});
        if (!done) return done.error();
        return first.take().refusals;
    }

    template <class Done>
    Result<void> workUntil(Done done, Duration patience, const Sentence& what) {
        return load::workUntil(loop_, sessions_, done, patience, what);
    }

    const NodeOptions& options_;
    net::Loop loop_;
    std::vector<std::unique_ptr<Session>> sessions_;
};

} // namespace

Result<NodeResult> loadNodes(const NodeOptions& options) {
    NodeLoad load(options);
    NodeResult result;
    if (const auto opened = load.open(); !opened) return opened.error();
    if (const auto created = load.createRoot(); !created) return created.error();
    const Instant begin = net::now();
    const auto refused = load.create();
    if (!refused) return refused.error();
    result.createSeconds = secondsSince(begin);
    result.refused = *refused;
    if (const auto listed = load.list(result); !listed) return listed.error();
    return result;
}

Result<void> removeNodes(const NodeOptions& options) {
    NodeLoad load(options);
    if (const auto opened = load.open(); !opened) return opened;
    if (const auto removed = load.remove(); !removed) return removed.error();
    return load.removeRoot();
}

} // namespace zk::load
