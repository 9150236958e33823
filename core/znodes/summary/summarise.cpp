#include "summary/summarise.h"

#include "acts/natural_order.h"
#include "summary/structures.h"

#include <algorithm>

namespace zk::summary {

namespace {

// The first structure that recognises a znode summarises it. Those that need only its listing come first.
constexpr Structure* kStructures[] = {summariseDubboUrl,  summariseSemaphore, summariseLock,
                                      summariseQueue,     summariseKafka,     summariseClickHouse,
                                      summarisePatroni,   summariseSolr,      summariseDubbo,
                                      summariseDiscovery, summariseChildren};
constexpr std::size_t kRequestsInFlight = 64;

} // namespace

// Runs the structures in turn, and sends the reads that they leave pending in the Reader.
class Fetcher : public std::enable_shared_from_this<Fetcher> {
  public:
    Fetcher(client::Client& client, std::string path, scheduling::Stopped stopped,
            client::Callback<Summarised> done, Fallback fallback)
        : client_(client), path_(std::move(path)), stopped_(std::move(stopped)), done_(std::move(done)),
          fallback_(fallback) {}

    void proceed() {
        while (window_.fill([this] { return startNextZnode(); })) {
            if (scheduling::isStopped(stopped_))
                return done_(subtrees::stoppedError(Core::tr("the summary is incomplete")));
            if (failure_) return done_(*failure_);
            if (kStructures[structure_] == summariseChildren && fallback_ == Fallback::Empty) {
                (void)reader_.children(path_); // Without its children, no structure can be recognised.
                return done_(Summarised{{.kind = {}, .gaps = reader_.takeGaps()}, requests_});
            }

            std::optional<Summary> summary = kStructures[structure_](reader_, path_);
            const bool isDenied = reader_.gaps_.contains(Access::Denied);
            std::vector<Sentence> gaps = reader_.takeGaps();
            if (!reader_.queue_.empty()) continue;
            if (summary) {
                summary->gaps.insert(summary->gaps.end(), gaps.begin(), gaps.end());
                summary->isDenied = isDenied;
                return done_(Summarised{std::move(*summary), requests_});
            }
            ++structure_;
        }
    }

  private:
    bool startNextZnode() {
        if (reader_.queue_.empty() || failure_ || scheduling::isStopped(stopped_)) return false;
        Reader::Entry& entry = *reader_.queue_.front();
        reader_.queue_.pop_front();
        fetch(entry);
        return true;
    }

    // Sends the znode's next request. Its stat comes first, because it shows the cost of the other reads.
    void fetch(Reader::Entry& entry) {
        Reader::Znode& znode = entry.second;
        const bool proceeds = !failure_ && !scheduling::isStopped(stopped_);
        if (proceeds && znode.stat.access == Access::Pending)
            return client_.exists(entry.first, nullptr, store<std::optional<jute::Stat>>(entry, znode.stat));

        const auto length = static_cast<std::size_t>(znode.stat.item.dataLength);
        if (proceeds && needsRequest(znode, znode.value, length, kMaxBytes - bytes_, Access::OverBudget)) {
            bytes_ += length;
            return client_.getData(entry.first, nullptr, store<client::Data>(entry, znode.value));
        }

        const auto count = static_cast<std::size_t>(znode.stat.item.numChildren);
        if (proceeds && needsRequest(znode, znode.children, count, kMaxChildren, Access::TooManyChildren))
            return client_.getChildren(entry.first, nullptr, store<client::Children>(entry, znode.children));

        znode.queued = false;
        window_.answered();
        proceed();
    }

    // Returns true if the part must be requested. If the stat already decides the result, it sets that.
    template <class T>
    static bool needsRequest(const Reader::Znode& znode, Reader::Part<T>& part, std::size_t size,
                             std::size_t limit, Access overLimit) {
        if (!part.wanted || part.access != Access::Pending) return false;
        if (znode.stat.access != Access::Ok || size == 0)
            part.access = znode.stat.access;
        else if (size > limit)
            part.access = overLimit;
        return part.access == Access::Pending;
    }

    template <class Response, class T>
    client::Callback<Response> store(Reader::Entry& entry, Reader::Part<T>& part) {
        ++requests_;
        return [this, self = shared_from_this(), &entry, &part](Result<Response> response) {
            const jute::ErrorCode code =
                response ? take(*response, part.item) : client::toErrorCode(response.error());
            if (code == jute::ErrorCode::Ok)
                part.access = Access::Ok;
            else if (entry.first != path_ && code == jute::ErrorCode::NoNode)
                part.access = Access::Missing;
            else if (entry.first != path_ && code == jute::ErrorCode::NoAuth)
                part.access = Access::Denied;
            else if (!failure_)
                failure_ = response ? Error{client::toErrorCode(code), {}} : response.error();
            fetch(entry);
        };
    }

    static jute::ErrorCode take(const std::optional<jute::Stat>& response, jute::Stat& stat) {
        if (!response) return jute::ErrorCode::NoNode;
        stat = *response;
        return jute::ErrorCode::Ok;
    }
    static jute::ErrorCode take(client::Data& response, std::string& value) {
        value = std::move(response.bytes).value_or("");
        return jute::ErrorCode::Ok;
    }
    static jute::ErrorCode take(client::Children& response, Names& names) {
        names = std::move(response.names);
        std::ranges::sort(names, acts::naturallyBefore);
        return jute::ErrorCode::Ok;
    }

    client::Client& client_;
    const std::string path_;
    const scheduling::Stopped stopped_;
    const client::Callback<Summarised> done_;
    const Fallback fallback_;
    Reader reader_;
    subtrees::Window window_{kRequestsInFlight};
    std::size_t structure_ = 0, requests_ = 0, bytes_ = 0;
    std::optional<Error> failure_;
};

void summarise(client::Client& client, const std::string& path, scheduling::Stopped stopped,
               client::Callback<Summarised> done, Fallback fallback) {
    std::make_shared<Fetcher>(client, path, std::move(stopped), std::move(done), fallback)->proceed();
}

} // namespace zk::summary
