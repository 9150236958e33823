// RequestProbe observes client requests, so that a lab can trace them and inject faults at them. The node
// calls it on its own thread, and the probe must not call the node.
#pragma once

#include "tree/data_tree.h"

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
    // Called before the node processes a request.
    virtual Action requested(const ClientLink& link, std::int32_t xid, jute::OpCode op,
                             std::string_view body) = 0;
    // Called when the node responds to a request that has no transaction.
    virtual void answered(const ClientLink& link, std::int32_t xid, Zxid zxid, jute::ErrorCode err) = 0;
    // Called when a write has been committed, even if it has failed. If it returns true, the node closes the
    // connection without sending the response, the write's watch events, or any later response.
    virtual bool losesReply(const ClientLink& link, const jute::TxnHeader& write,
                            const tree::Applied& applied) = 0;
};

} // namespace zk::server
