// SpaceScan measures every znode of a subtree with one pipelined getChildren request each. It reads no values
// and sets no watches. It descends depth first and keeps only the child lists that it is working on, so its
// memory does not grow with the number of znodes that it has finished.
//
// A scan is not a snapshot. A znode that is deleted before the scan reaches it is omitted. If a znode's ACL
// forbids listing it, its descendants are omitted. If its child list exceeds the client's reply limit, the
// children are counted, but not measured. Requests that fail with a lost connection are sent again.
//
// Create it with std::make_shared, and use it on the client's thread only. It has no clock: a driver limits
// the rate by granting requests. No callback runs after the scan has ended.
#pragma once

#include "queries/space.h"

#include <deque>
#include <limits>
#include <map>

namespace zk::queries {

// The listBytes of a child list that exceeds the client's reply limit. No response can be larger than this.
inline constexpr std::int64_t kListTooLarge = std::numeric_limits<std::int32_t>::max();

// The measurements of one znode.
struct ZnodeUsage {
    SubtreeSize subtree;
    std::int64_t ownBytes = 0; // The size of the znode's own value.
    std::int64_t children = 0;
    std::int64_t listBytes = 0;  // The size of the response that lists the children, or 0 if there was none.
    std::int64_t unreadable = 0; // The znodes of the subtree whose children could not be listed.
};

// The following sizes are those that a client compares with jute.maxbuffer. They include the reply header
// and the stat, but not the length prefix of the packet.

// Returns the size of the getData response for a value of this size.
constexpr std::int64_t valueResponseBytes(std::int64_t valueBytes) {
    return 16 + 4 + valueBytes + 68;
}
// Returns the size of the getChildren2 response for this many names, which have `nameBytes` in total.
constexpr std::int64_t listResponseBytes(std::int64_t names, std::int64_t nameBytes) {
    return 16 + 4 + 4 * names + nameBytes + 68;
}

class SpaceScan : public std::enable_shared_from_this<SpaceScan> {
  public:
    enum class Stage { Running, Complete, Cancelled, Failed };
    struct Status {
        Stage stage = Stage::Running;
        std::int64_t znodes = 0;              // The znodes that have been measured.
        std::int64_t unreadable = 0;          // The znodes whose children could not be listed.
        std::optional<acts::Failure> failure; // Set if the stage is Failed.
    };
    // Receives each znode after its descendants. The root has depth 0. If the scan ends early, the znodes
    // that it was working on are passed with the totals so far. It must not call the scan.
    using Measured = std::function<void(const ZnodeUsage& znode, std::size_t depth)>;
    // Called once, after the last call of Measured. May be null.
    using Ended = std::function<void(const Status& status)>;

    static constexpr std::size_t kUnlimited = std::numeric_limits<std::size_t>::max();
    // The scan fails if one request is lost this many times.
    static constexpr int kAttempts = 5;

    // The scan sends nothing before the first grant(). It fails if `root` is missing or may not be listed.
    SpaceScan(std::string root, Measured measured, Ended ended = {}, scheduling::Stopped stopped = {});

    // Allows this many further requests. What is left of the previous grant expires, so a delay is never
    // followed by a burst. Always pass the same client.
    void grant(client::Client& client, std::size_t requests);
    // Ends the scan now, without waiting for the requests in flight. Does nothing if it has ended.
    void stop();
    const Status& status() const { return status_; }

  private:
    // A znode with children that have not all been measured.
    struct Parent {
        std::uint64_t id = 0;
        Parent* parent = nullptr;
        std::size_t depth = 0;
        // The path is kept only while children are being requested, and is rebuilt from the names later.
        // Otherwise a very deep tree would take memory in proportion to the square of its depth.
        ZnodeUsage usage;
        std::string name;
        std::size_t pathBytes = 0;
        std::string names; // The children's names, each followed by a slash.
        std::size_t nextName = 0;
        std::size_t unfinished = 0; // The children that have not been measured.

        std::string path() const;
    };
    struct Request {
        // After the children could not be listed, the stat is requested for the reason given here.
        enum class Kind { List, StatOfForbidden, StatOfTooLarge };
        Parent* parent = nullptr;
        std::string path;
        Kind kind = Kind::List;
        int attempts = 0;
    };

    bool sendNext(client::Client& client);
    std::optional<Request> nextRequest();
    void send(client::Client& client, Request request);
    void takeList(Request request, const Result<client::Children>& children);
    void takeStat(Request request, const Result<std::optional<jute::Stat>>& stat);
    void takeError(Request request, const Error& error);
    ZnodeUsage accept(Request request, const jute::Stat& stat, std::int64_t listBytes);
    void open(Parent* parent, ZnodeUsage usage, const std::vector<std::string>& names);
    Parent* close(Parent& parent);
    void report(Parent* parent, const ZnodeUsage& usage);
    void finishChild(Parent* parent);
    void end(Stage stage);

    const Measured measured_;
    const Ended ended_;
    const scheduling::Stopped stopped_;
    Status status_;
    scheduling::WakeJob wake_;
    std::size_t granted_ = 0;
    std::deque<Request> waiting_;             // The root's request, retries and stat requests wait here.
    std::map<std::uint64_t, Parent> parents_; // The key is Parent::id, so ancestors come first.
    std::vector<Parent*> listing_;            // The parents with names left to request, newest last.
    std::uint64_t lastId_ = 0;
};

} // namespace zk::queries
