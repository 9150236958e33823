// Functions that visit many znodes through the scheduler (scheduler.h).
//
// Use them on the client's thread only. No callback runs after the client has been destroyed.
#pragma once

#include "scheduling/scheduler.h"

#include <limits>

namespace zk::subtrees {

// Limits the requests of background polling, which must not fill the link. If a response arrives within the
// call that sent the request, the running loop continues instead of recursing.
class Window {
  public:
    explicit Window(std::size_t most) : most_(most) {}

    // Calls `ask` until the window is full. `ask` sends one request, or returns false if there is none to
    // send. Returns true if no request is in flight.
    template <class Ask>
    bool fill(const Ask& ask) {
        if (std::exchange(filling_, true)) return false;
        while (inFlight_ < most_) {
            ++inFlight_;
            if (ask()) continue;
            --inFlight_;
            break;
        }
        filling_ = false;
        return inFlight_ == 0;
    }
    // Call this first when a response arrives.
    void answered() { --inFlight_; }

  private:
    const std::size_t most_;
    std::size_t inFlight_ = 0;
    bool filling_ = false;
};

// Returns an operation_canceled error whose message includes the progress so far.
Error stoppedError(const Sentence& howFar);

// The options and callbacks of a traversal, which descends from some roots level by level.
struct Walk {
    // A limit that the user has set on the listings in flight. Must be positive.
    std::size_t window = std::numeric_limits<std::size_t>::max();
    // Descends into the most recently listed znode first, which keeps fewer names in memory.
    bool deepFirst = false;
    bool needsStats = true; // If false, the walk is faster, but `listed` may receive empty stats.
    scheduling::Stopped stopped;
    // Called just before the znode's children are requested.
    std::function<void(const std::string& path)> reached = {};
    // Called with the response. The walk descends into the names that the callback leaves in it.
    std::function<void(const std::string& path, Result<client::Children>& children)> listed;
    // If set, a walk on a slow link takes the stats from getAcl, which costs no more time, and calls this
    // directly after each successful `listed`.
    std::function<void(const std::vector<jute::Acl>& acl)> aclRead = {};
    // If set, this is called some time after each successful listing, even if the walk has been stopped. If
    // it returns true, the value is read and passed to `valueRead`. It requires `needsStats`.
    std::function<bool(const std::string& path)> wantsValue = {};
    std::function<void(const std::string& path, const Result<client::Data>& data)> valueRead = {};
    // Called once, after the last response. `whole` is true if every znode was listed.
    std::function<void(bool whole)> over;
    // A request is retried this many times after a lost connection before its callback receives the error.
    int retries = 0;
};
void walk(client::Client& client, const std::vector<std::string>& roots, Walk told);

// The result of listSubtree(). In both lists, each parent precedes its sorted children.
struct SubtreePaths {
    std::vector<std::string> found;
    std::vector<std::string> denied; // The descendants in `found` whose ACL does not allow listing them.
};
// Lists `path` and its descendants. Znodes that disappear during the walk are omitted. Fails if `path` itself
// cannot be listed.
void listSubtree(client::Client& client, const std::string& path, const scheduling::Stopped& stopped,
                 client::Callback<SubtreePaths> done);

// forEach() runs an action on each path in order, and stops at the first error. Its result is false if it was
// cancelled.
using ActOnPath =
    std::function<void(scheduling::BulkClient& client, const std::string& path, client::Callback<void> done)>;
void forEach(client::Client& client, std::vector<std::string> paths, scheduling::Stopped stopped,
             ActOnPath act, client::Callback<bool> done);

// The options and callbacks of readZnodes().
struct ZnodeReading {
    // A value is read if it has at most this many bytes. By default, only the stats are read.
    std::int32_t maxValueBytes = -1;
    scheduling::Stopped stopped = {};
    // Called for each path, in any order, with its index. A value that was not read is null.
    std::function<void(std::size_t index, Result<client::Data> znode)> read;
    // Called once, after the last response. It may be null.
    std::function<void()> ended = {};
};
// Reads the stats and values of many znodes, for example to sort them. It resumes after a lost connection.
void readZnodes(client::Client& client, std::vector<std::string> paths, ZnodeReading reading);

} // namespace zk::subtrees
