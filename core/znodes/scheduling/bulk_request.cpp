#include "scheduling/bulk_request.h"

#include "acts/failure.h"

#include <algorithm>

namespace zk::scheduling {
namespace {

void sendAsMulti(client::Client& client, const BulkBatch& batch, client::Callback<BatchResults> done) {
    std::vector<client::Op> ops;
    for (const BulkRequest& request : batch)
        ops.push_back(*request.write);

    client.multi(std::move(ops),
                 [&batch, done = std::move(done)](Result<std::vector<client::OpOutcome>> outcomes) {
                     if (!outcomes) return done(outcomes.error());
                     BatchResults results;
                     for (client::OpOutcome& outcome : *outcomes) {
                         if (outcome.err != jute::ErrorCode::Ok)
                             return done(acts::refusal(jute::ErrorCode::RuntimeInconsistency, {}));
                         results.emplace_back(responseToWrite(batch[results.size()], std::move(outcome)));
                     }
                     done(std::move(results));
                 });
}

Result<BulkResponse> resultOfRead(const BulkRequest& request, client::ReadOutcome outcome) {
    if (outcome.err != jute::ErrorCode::Ok)
        return acts::refusal(outcome.err, Core::tr("%1: %2", request.path, jute::describe(outcome.err)));
    if (request.kind == BulkRequest::Kind::Value) return BulkResponse(std::move(outcome.data));
    return BulkResponse(client::Children{std::move(outcome.names), {}});
}

void sendAsMultiRead(client::Client& client, const BulkBatch& batch, client::Callback<BatchResults> done) {
    std::vector<client::ReadOp> ops;
    for (const BulkRequest& request : batch) {
        if (request.kind == BulkRequest::Kind::Value)
            ops.emplace_back(client::GetDataOp{request.path});
        else
            ops.emplace_back(client::GetChildrenOp{request.path});
    }

    client.multiRead(std::move(ops),
                     [&batch, done = std::move(done)](Result<std::vector<client::ReadOutcome>> outcomes) {
                         if (!outcomes) return done(outcomes.error());
                         BatchResults results;
                         for (std::size_t index = 0; index < batch.size(); ++index)
                             results.push_back(resultOfRead(batch[index], std::move((*outcomes)[index])));
                         done(std::move(results));
                     });
}

bool isCreation(const BulkRequest& request) {
    return request.write && std::holds_alternative<client::CreateOp>(*request.write);
}

std::size_t nextBatchSize(const std::deque<BulkRequest>& queue, bool combines) {
    const BulkRequest& first = queue.front();
    if (!combines || !first.batchable) return 1;

    const std::size_t most = first.kind == BulkRequest::Kind::Names ? kMaxBatchLists : kMaxBatch.operations;
    std::size_t size = 1;
    for (std::size_t bytes = first.load.bytes; size < std::min(most, queue.size()); ++size) {
        const BulkRequest& next = queue[size];
        bytes += next.load.bytes;
        if (next.kind != first.kind || !next.batchable || bytes > kMaxBatch.bytes) break;
    }
    return size;
}

} // namespace

BulkBatch takeBatch(std::deque<BulkRequest>& queue, bool combines) {
    const auto end = queue.begin() + static_cast<std::ptrdiff_t>(nextBatchSize(queue, combines));
    BulkBatch batch(std::make_move_iterator(queue.begin()), std::make_move_iterator(end));
    queue.erase(queue.begin(), end);
    return batch;
}

std::optional<jute::OpCode> newerRequestOf(const std::deque<BulkRequest>& queue, bool combines) {
    const BulkRequest& first = queue.front();
    const bool isSingle = nextBatchSize(queue, combines) == 1;
    const bool reads = first.kind == BulkRequest::Kind::Value || first.kind == BulkRequest::Kind::Names;
    if (reads && !isSingle) return jute::OpCode::MultiRead;
    if (isCreation(first) && isSingle) return jute::OpCode::Create2;
    return std::nullopt;
}

std::size_t requestsOf(const BulkBatch& batch) {
    return batch.size() > 1 && std::ranges::any_of(batch, isCreation) ? 2 : 1;
}

void sendBatch(client::Client& client, const BulkBatch& batch, client::Callback<BatchResults> done) {
    const BulkRequest& first = batch.front();
    if (batch.size() > 1 && first.kind == BulkRequest::Kind::Write)
        return sendAsMulti(client, batch, std::move(done));
    if (batch.size() > 1 && first.kind != BulkRequest::Kind::Sync)
        return sendAsMultiRead(client, batch, std::move(done));
    // A server ignores the path of a sync, so one request serves the whole batch.
    first.send(client, first.path,
               [count = batch.size(), done = std::move(done)](Result<BulkResponse> response) {
                   if (!response) return done(response.error());
                   BatchResults results(count);
                   results.front() = std::move(response);
                   done(std::move(results));
               });
}

BulkResponse responseToWrite(const BulkRequest& request, client::OpOutcome outcome) {
    if (std::holds_alternative<client::CreateOp>(*request.write))
        return client::Created{std::move(outcome.path), outcome.stat};
    return BulkResponse(std::in_place_type<jute::Stat>, outcome.stat);
}

LinkLoad loadOf(const BulkBatch& batch) {
    if (batch.front().kind == BulkRequest::Kind::Sync) return batch.front().load;
    LinkLoad total;
    for (const BulkRequest& request : batch) {
        total.operations += request.load.operations;
        total.bytes += request.load.bytes;
    }
    return total;
}

std::size_t actualBytes(const BulkRequest& request, const BulkResponse& response) {
    std::size_t bytes = kResponseOverhead;
    if (const auto* children = std::get_if<client::Children>(&response)) {
        for (const std::string& name : children->names)
            bytes += sizeof(std::int32_t) + name.size();
    } else if (const auto* data = std::get_if<client::Data>(&response)) {
        if (data->bytes) bytes += data->bytes->size();
    } else {
        bytes = request.load.bytes;
    }
    return std::max(bytes, request.path.size());
}

} // namespace zk::scheduling
