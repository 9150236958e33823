// The interface through which checkers receive what simulated clients observe, in the order observed.
#pragma once

#include "base/ids.h"
#include "jute/client_records.h"

#include <string>

namespace zk::sim {

// A request as it was sent. Each client has a register: a znode to which only it writes increasing numbers.
struct Request {
    std::int32_t xid = 0;
    jute::OpCode op = jute::OpCode::Sync;
    std::string path;
    std::int64_t value = -1; // The last number that the client has sent to its own register.
    bool watch = false;      // True if the read sets a watch.
    bool own = false;        // True if only this client creates or deletes the znode.
    bool ephemeral = false;  // True if the request creates an ephemeral znode.
};

struct Response {
    std::int32_t xid = 0; // The xid in the response header.
    Zxid zxid;            // The server's last zxid, or for a write, the write's zxid.
    jute::ErrorCode error = jute::ErrorCode::Ok;
    std::string path;        // The path of a created znode.
    std::int64_t value = -1; // The value read from a register.
    Zxid changed;            // The zxid that wrote this value.
};

class ClientObserver {
  public:
    virtual ~ClientObserver() = default;
    // Called for each new connection. If the session ID has changed, the previous session has ended.
    virtual void connected(int /*client*/, SessionId /*session*/) {}
    // Called for each response. `request` is the oldest outstanding request.
    virtual void answered(int /*client*/, const Request& /*request*/, const Response& /*answer*/) {}
    virtual void notified(int /*client*/, const std::string& /*path*/) {}
    // Called for a protocol violation: an unsolicited or malformed response.
    virtual void puzzled(int /*client*/, const std::string& /*by*/) {}
};

} // namespace zk::sim
