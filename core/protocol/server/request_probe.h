// RequestProbe observes client requests, so that a lab can record them and inject faults at them. The node
// calls it on its own thread, and the probe must not call the node.
#pragma once

#include "tree/data_tree.h"
#include "tree/watches.h"

namespace zk::server {

struct ClientLink;

class RequestProbe {
  public:
    enum class Action {
        Serve,
        Ignore,    // The request has no effect. All later ones of the connection must be ignored too.
        Disconnect // The request has no effect, and the node closes the connection.
    };

    virtual ~RequestProbe() = default;
    // Called first. The probe may read the watches for as long as the node exists.
    virtual void attached(const tree::Watches& watches) = 0;
    // Returns true if the session is known to have been deleted together with the data of all servers.
    virtual bool wasReset(SessionId session) const = 0;
    // Called when the node has accepted a connection's session.
    virtual void connected(const ClientLink& link, std::int32_t timeoutMs, bool isNewSession) = 0;
    // Called before the node processes a request.
    virtual Action requested(const ClientLink& link, std::int32_t xid, jute::OpCode op,
                             std::string_view body) = 0;
    // Called when the node responds to a request that has no transaction. `children` is the number of
    // children that the response lists.
    virtual void answered(const ClientLink& link, std::int32_t xid, Zxid zxid, jute::ErrorCode err,
                          std::int32_t children) = 0;
    // Called when a write has been committed, even if it has failed. If it returns true, the node closes the
    // connection without sending the response, the write's watch events, or any later response.
    virtual bool losesReply(const ClientLink& link, const jute::TxnHeader& write,
                            const tree::Applied& applied) = 0;
    // Called when the node has added a watch event to the connection's output.
    virtual void notified(const ClientLink& link, jute::EventType type, std::string_view path) = 0;
    // Called on every server when it applies the expiry of a session.
    virtual void expired(SessionId session) = 0;
};

} // namespace zk::server
