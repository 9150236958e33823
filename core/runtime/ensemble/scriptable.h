// Scriptable is an ensemble whose clients and data a lesson can control and inspect exactly. Only simulated
// ensembles implement it, in addition to Timeline. Every call may be made from any thread and returns
// immediately. The work is done in order with the other calls, and callbacks run on the ensemble's thread.
#pragma once

#include "base/ids.h"
#include "client/client.h"
#include "ensemble/ensemble.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zk::ensemble {

// The creation, change or deletion of one znode. A transaction can have several.
struct LoggedWrite {
    static constexpr std::size_t kMaxValueBytes = 64;

    Zxid zxid;
    std::string path;
    std::optional<std::string> value; // The start of the value. This is empty for a deletion.
    // The session that requested the write. It is empty if the write was found by a read, and so is
    // committed.
    std::optional<SessionId> session{};
    bool operator==(const LoggedWrite&) const = default;
};

class Scriptable {
  public:
    // A client that is part of the ensemble's history. A rewind returns it to its state at that moment, by
    // running its earlier work and callbacks again.
    class Connection : public Dialer::Connection {
      public:
        // Works like use(), but does not advance the time until the responses arrive.
        virtual void send(std::function<void(client::Client&)> work) = 0;
        // A paused client sends nothing, not even heartbeats, and processes its input only when it resumes.
        virtual void setPaused(bool paused) = 0;
    };

    struct Znode : Timeline::Znode {
        std::int32_t version = 0;
    };
    using Znodes = std::optional<std::vector<Znode>>;

    virtual ~Scriptable() = default;
    // Works like Dialer::dial().
    virtual std::shared_ptr<Connection> dialScripted(client::Options options,
                                                     std::function<void(const client::Status&)> onStatus) = 0;
    // Works like Timeline::znodes(). If `server` is set, it reads that server's tree.
    virtual void readTree(std::optional<Sid> server, std::function<void(Znodes)> done) = 0;
    // Passes the writes that any server has logged, in zxid order.
    virtual void readWrites(std::function<void(std::vector<LoggedWrite>)> done) = 0;
};

} // namespace zk::ensemble
