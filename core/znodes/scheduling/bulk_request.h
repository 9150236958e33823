// The requests that wait in the scheduler (scheduler.h), and how several of them are sent as one. Use these
// on the client's thread only.
#pragma once

#include "client/client.h"
#include "scheduling/link_budget.h"

#include <deque>

namespace zk::scheduling {

// The response to any kind of request.
using BulkResponse =
    std::variant<std::monostate, client::Created, std::optional<jute::Stat>, jute::Stat, client::Data,
                 client::Children, client::AclAndStat, std::vector<client::OpOutcome>>;

struct BulkRequest {
    // Only requests of the same kind share a batch. Waiting requests are sent in this order.
    enum class Kind { Sync, Write, Value, Names, OtherRead };
    Kind kind = Kind::OtherRead;
    std::string path;
    LinkLoad load;
    bool batchable = false;
    // The operation of a write, unless it is a multi. `write` and `acl` describe a setAcl as in LostWrite.
    std::shared_ptr<const client::Op> write = {};
    std::optional<std::vector<jute::Acl>> acl = {};
    std::size_t valueBytes = 0; // The size of the value that it writes.
    Zxid seen = {};             // The client's last zxid when the write was last sent.
    SessionId session = 0;      // The session that last sent the write.
    bool isLost = false;        // True if the write has lost its response, and has not been checked yet.
    int losses = 0;             // The number of connections that were lost while it was in flight.
    // Sends the request by itself. It may be called more than once.
    std::function<void(client::Client&, const std::string& path, client::Callback<BulkResponse>)> send = {};
    client::Callback<BulkResponse> done = {};
};
// A batch has one or more requests, which the server receives as one.
using BulkBatch = std::vector<BulkRequest>;
using BatchResults = std::vector<Result<BulkResponse>>;

// A batch stays far below the defaults of jute.maxbuffer (1 MB) and multiRead.maxOps (1,000).
inline constexpr LinkLoad kMaxBatch{64, 32 << 10};
// A batch has fewer lists of children, because their sizes are only estimates.
inline constexpr std::size_t kMaxBatchLists = 16;

// Removes the first request from the queue. If `combines` is true, those that can share its batch follow.
BulkBatch takeBatch(std::deque<BulkRequest>& queue, bool combines);
// Returns the request that takeBatch() would produce, if old servers lack it. Create2 represents all single
// creates, including those of containers.
std::optional<jute::OpCode> newerRequestOf(const std::deque<BulkRequest>& queue, bool combines);
// Returns how many requests the server receives at most. The client adds a read to a multi that creates.
std::size_t requestsOf(const BulkBatch& batch);
// Sends a batch, and calls back with one result for each request. The batch must exist until then. If one of
// several writes fails, none is applied, and the batch fails with RuntimeInconsistency.
void sendBatch(client::Client& client, const BulkBatch& batch, client::Callback<BatchResults> done);
// Returns the response to a single write that had this outcome.
BulkResponse responseToWrite(const BulkRequest& request, client::OpOutcome outcome);
// Returns the estimated size of a batch.
LinkLoad loadOf(const BulkBatch& batch);
// Returns the size of a request that has received this response.
std::size_t actualBytes(const BulkRequest& request, const BulkResponse& response);

// The approximate size of a header and a stat, which most responses have.
inline constexpr std::size_t kResponseOverhead = 96;

} // namespace zk::scheduling
