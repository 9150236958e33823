#include "scheduling/bulk_client.h"

#include "client/create.h"

#include <algorithm>

namespace zk::scheduling {

using client::Callback;
using client::Client;

namespace {

using RequestKind = BulkRequest::Kind;

BulkRequest readRequest(RequestKind kind, std::string path, std::size_t responseBytes, bool batchable) {
    const std::size_t bytes = std::max(responseBytes, path.size());
    return {kind, std::move(path), {1, bytes}, batchable};
}

BulkRequest writeRequest(std::string path, const Buffer& data, const std::vector<jute::Acl>& acl) {
    constexpr std::size_t kHeaderBytes = 32, kEntryBytes = 12;
    std::size_t bytes = kHeaderBytes + path.size() + (data ? data->size() : 0);
    for (const jute::Acl& entry : acl)
        bytes += kEntryBytes + entry.id.scheme.size() + entry.id.id.size();
    return {.kind = RequestKind::Write,
            .path = std::move(path),
            .load = {1, bytes},
            .valueBytes = data ? data->size() : 0};
}

std::ptrdiff_t levelOfPath(const std::string& path) {
    return path == "/" ? 0 : std::count(path.begin(), path.end(), '/');
}

} // namespace

template <class T, class Send>
void BulkClient::submit(BulkRequest request, Callback<T> done, Send send) {
    if (request.kind == RequestKind::Write && refusal_) return done(*refusal_);

    request.send = [send = std::move(send)](Client& client, const std::string& path,
                                            Callback<BulkResponse> then) {
        send(client, path, [then = std::move(then)](Result<T> result) {
            if (!result) return then(result.error());
            if constexpr (std::is_void_v<T>)
                then(BulkResponse());
            else
                then(BulkResponse(std::in_place_type<T>, std::move(*result)));
        });
    };

    request.done = [done = std::move(done)](Result<BulkResponse> response) {
        if (!response) return done(response.error());
        if constexpr (std::is_void_v<T>)
            done({});
        else
            done(Result<T>(std::get<T>(std::move(*response))));
    };

    enqueue(std::move(request));
}

void BulkClient::attach(Client& client, std::shared_ptr<const LinkBudget> budget) {
    client_ = &client;
    budget_ = std::move(budget);
}

void BulkClient::complete(const BulkRequest& request, Result<BulkResponse> result) {
    if (result && std::holds_alternative<client::Children>(*result)) {
        std::size_t& estimate = listBytes_[levelOfPath(request.path)];
        estimate = std::max(estimate / 2, actualBytes(request, *result));
    }
    request.done(std::move(result));
}

void BulkClient::create(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                        Callback<client::Created> done) {
    createTtl(std::move(path), std::move(data), std::move(acl), mode, {}, std::move(done));
}

void BulkClient::createTtl(std::string path, Buffer data, std::vector<jute::Acl> acl, jute::CreateMode mode,
                           std::chrono::milliseconds ttl, Callback<client::Created> done) {
    BulkRequest request = writeRequest(path, data, acl);
    const auto op = std::make_shared<const client::Op>(
        client::CreateOp{std::move(path), std::move(data), std::move(acl), mode, ttl});
    request.write = op;
    request.batchable = mode == jute::CreateMode::Persistent;
    submit(std::move(request), std::move(done), [op](Client& client, const std::string&, auto then) {
        client::create(client, std::get<client::CreateOp>(*op), std::move(then));
    });
}

void BulkClient::remove(std::string path, std::int32_t version, Callback<void> done) {
    BulkRequest request = writeRequest(path, {}, {});
    request.write = std::make_shared<const client::Op>(client::DeleteOp{std::move(path), version});
    request.batchable = true;
    submit(std::move(request), std::move(done), [version](Client& client, const std::string& at, auto then) {
        client.remove(at, version, std::move(then));
    });
}

void BulkClient::setData(std::string path, Buffer data, std::int32_t version, Callback<jute::Stat> done) {
    BulkRequest request = writeRequest(path, data, {});
    const auto op =
        std::make_shared<const client::Op>(client::SetDataOp{std::move(path), std::move(data), version});
    request.write = op;
    request.batchable = true;
    submit(std::move(request), std::move(done),
           [op, version](Client& client, const std::string& at, auto then) {
               client.setData(at, std::get<client::SetDataOp>(*op).data, version, std::move(then));
           });
}

void BulkClient::setAcl(std::string path, std::vector<jute::Acl> acl, std::int32_t version,
                        Callback<jute::Stat> done) {
    BulkRequest request = writeRequest(path, {}, acl);
    request.write = std::make_shared<const client::Op>(client::CheckOp{std::move(path), version});
    request.acl = acl;
    submit(std::move(request), std::move(done),
           [acl, version](Client& client, const std::string& at, auto then) {
               client.setAcl(at, acl, version, std::move(then));
           });
}

void BulkClient::multi(std::vector<client::Op> ops, Callback<std::vector<client::OpOutcome>> done) {
    const LinkLoad load{ops.size(), ops.size() * kResponseOverhead};
    submit({RequestKind::Write, {}, load}, std::move(done),
           [ops = std::move(ops)](Client& client, const std::string&, auto then) {
               client.multi(ops, std::move(then));
           });
}

void BulkClient::exists(std::string path, client::Watcher, Callback<std::optional<jute::Stat>> done) {
    submit(readRequest(RequestKind::OtherRead, std::move(path), kResponseOverhead, false), std::move(done),
           [](Client& client, const std::string& at, auto then) { client.exists(at, {}, std::move(then)); });
}

void BulkClient::getAcl(std::string path, Callback<client::AclAndStat> done) {
    submit(readRequest(RequestKind::OtherRead, std::move(path), kResponseOverhead, false), std::move(done),
           [](Client& client, const std::string& at, auto then) { client.getAcl(at, std::move(then)); });
}

void BulkClient::sync(std::string path, Callback<void> done) {
    submit(readRequest(RequestKind::Sync, std::move(path), 0, true), std::move(done),
           [](Client& client, const std::string& at, auto then) { client.sync(at, std::move(then)); });
}

void BulkClient::expectValue(const std::string& path, std::int32_t bytes) {
    if (bytes < 0)
        valueBytes_.erase(path);
    else
        valueBytes_[path] = bytes;
}

void BulkClient::expectAtLeast(const std::string& path, std::size_t bytes) {
    std::int32_t& expected = valueBytes_[path];
    expected = std::max(expected, static_cast<std::int32_t>(bytes));
}

void BulkClient::getData(std::string path, client::Watcher, Callback<client::Data> done) {
    const auto expected = valueBytes_.find(path);
    getValue(std::move(path), expected == valueBytes_.end() ? -1 : expected->second, std::move(done));
}

void BulkClient::getValue(std::string path, std::int32_t bytes, Callback<client::Data> done) {
    const std::size_t size = bytes < 0 ? unknownSize() : kResponseOverhead + static_cast<std::size_t>(bytes);
    submit(readRequest(RequestKind::Value, std::move(path), size, bytes >= 0), std::move(done),
           [](Client& client, const std::string& at, auto then) { client.getData(at, {}, std::move(then)); });
}

void BulkClient::getChildren(std::string path, client::Watcher, Callback<client::Children> done) {
    list(RequestKind::OtherRead, std::move(path), std::move(done));
}

void BulkClient::getNames(std::string path, Callback<client::Children> done) {
    list(RequestKind::Names, std::move(path), std::move(done));
}

void BulkClient::list(RequestKind kind, std::string path, Callback<client::Children> done) {
    const auto estimate = listBytes_.find(levelOfPath(path));
    const bool known = estimate != listBytes_.end();
    submit(readRequest(kind, std::move(path), known ? estimate->second : unknownSize(),
                       known && kind == RequestKind::Names),
           std::move(done), [](Client& client, const std::string& at, auto then) {
               client.getChildren(at, {}, std::move(then));
           });
}

} // namespace zk::scheduling
