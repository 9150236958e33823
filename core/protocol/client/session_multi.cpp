// Sends multi requests, and reconstructs the stats of the znodes that they create.
//
// A multi contains plain creates, and never create2. Since ZOOKEEPER-4026 (3.7.2, 3.8.2 and 3.9.0), a leader
// copies that opcode into the transaction. Older servers acknowledge such a transaction, but do not apply it.
//
// A plain create returns no stat. The request and the reply's zxid determine every field except the time,
// which all operations of a transaction share. It is taken from another operation's stat, or from one exists
// request that is sent together with the multi. Only the ctime of a znode with the transaction's czxid is
// used, so later writes cannot affect the result.
//
// The times remain 0 if that znode has been deleted or is not readable, or if the connection is lost first.
// The name of a sequential znode is known only from the reply. It is read then, unless other requests are
// pending, whose callbacks would overtake that of the multi.
#include "client/multi_reply.h"
#include "client/session_machine.h"

#include <algorithm>

namespace zk::client {

using jute::OpCode;

namespace {

// Returns the path of a znode that exists after the operations have created it, unless all are sequential.
std::optional<std::string> lastingCreation(const std::vector<Op>& ops) {
    std::set<std::string_view> deleted;
    for (auto op = ops.rbegin(); op != ops.rend(); ++op) {
        if (const auto* const remove = std::get_if<DeleteOp>(&*op)) deleted.insert(remove->path);
        const auto* const create = std::get_if<CreateOp>(&*op);
        if (create != nullptr && !jute::isSequential(create->mode) && !deleted.contains(create->path))
            return create->path;
    }
    return std::nullopt;
}

} // namespace

struct SessionMachine::MultiCall {
    struct Creation {
        std::size_t index = 0; // The position of the operation in the multi.
        jute::CreateMode mode{};
        std::int32_t dataLength = 0;
    };

    MultiCall(const std::vector<Op>& ops, Callback<std::vector<OpOutcome>> callback)
        : size(ops.size()), done(std::move(callback)) {
        for (std::size_t index = 0; index < size; ++index) {
            if (const auto* const remove = std::get_if<DeleteOp>(&ops[index]))
                deleted.push_back(remove->path);
            if (const auto* const create = std::get_if<CreateOp>(&ops[index]))
                creations.push_back({index, create->mode,
                                     static_cast<std::int32_t>(create->data ? create->data->size() : 0)});
        }
    }

    // Calls back, unless that has already happened.
    void complete(Result<std::vector<OpOutcome>> result) {
        if (done) std::exchange(done, nullptr)(std::move(result));
    }

    // Completes a successful call. `timeMs` is the time of its transaction, or 0 if that is unknown.
    void completeAt(std::int64_t timeMs) {
        if (!done) return;

        for (const Creation& creation : creations) {
            jute::Stat& stat = outcomes[creation.index].stat;
            if (stat.ctime == 0) stat.ctime = stat.mtime = timeMs;
        }
        complete(std::move(outcomes));
    }

    std::size_t size;
    Callback<std::vector<OpOutcome>> done;
    std::vector<Creation> creations;
    std::vector<std::string> deleted;
    RequestNumber number = 0;
    bool readsTime = false;
    Zxid zxid; // This and `outcomes` are set when the multi has succeeded.
    std::vector<OpOutcome> outcomes;
};

void SessionMachine::multi(std::vector<Op> ops, Callback<std::vector<OpOutcome>> done) {
    std::vector<jute::MultiOp> wire;
    std::optional<OpCode> newer;
    bool returnsStat = false;
    for (const Op& op : ops) {
        const OpCode type = wire.emplace_back(toWire(op)).type;
        if (isNewer(type)) newer = type;
        if (isNewer(type) || type == OpCode::SetData) returnsStat = true;
    }
    const std::string body = jute::encodeMulti(wire);

    const auto call = std::make_shared<MultiCall>(ops, std::move(done));
    Answer answer = [this, call](const Result<std::string_view>& reply) { multiAnswered(call, reply); };
    if (auto error = refusalOf(OpCode::Multi, body)) return refuse(std::move(*error), std::move(answer));
    enqueue(OpCode::Multi, "", body, std::move(answer));
    call->number = asked_;
    pending_.back().contains = newer;
    adapt(pending_.back());

    if (returnsStat || !call->done) return;
    if (const auto path = lastingCreation(ops)) readCreationTime(call, *path);
}

void SessionMachine::multiAnswered(const std::shared_ptr<MultiCall>& call,
                                   const Result<std::string_view>& body) {
    if (!body) return call->complete(body.error());
    auto outcomes = decodeMultiReply(*body, call->size);
    const auto failed = [](const OpOutcome& each) { return each.err != jute::ErrorCode::Ok; };
    if (!outcomes || std::ranges::any_of(*outcomes, failed)) return call->complete(std::move(outcomes));

    call->zxid = replyZxid_;
    call->outcomes = std::move(*outcomes);
    std::optional<std::string> sequential;
    for (const MultiCall::Creation& creation : call->creations) {
        OpOutcome& outcome = call->outcomes[creation.index];
        outcome.path = toUser(outcome.path);
        if (outcome.stat.czxid == Zxid()) outcome.stat.dataLength = creation.dataLength;
        completeStat(outcome.stat, creation.mode);
        keepEphemeral(outcome.path, outcome.stat);
        if (jute::isSequential(creation.mode)) sequential = outcome.path;
    }
    for (const std::string& path : call->deleted)
        ephemerals_.erase(path);

    for (const OpOutcome& outcome : call->outcomes)
        if (outcome.stat.mtime != 0) return call->completeAt(outcome.stat.mtime);
    if (call->readsTime) return;
    if (sequential && call->done && pending_.empty()) return readCreationTime(call, *sequential);
    call->completeAt(0);
}

void SessionMachine::readCreationTime(const std::shared_ptr<MultiCall>& call, const std::string& path) {
    call->readsTime = true;

    // The read shares the number of the multi, because the caller has made only one request.
    Pending& read = pending_.emplace_back();
    read.number = call->number;
    read.op = OpCode::Exists;
    read.xid = nextXid();
    read.frame = frameOf(read.xid, read.op, jute::encode(jute::ReadRequest{toServer(path), false}));
    read.done = [call](const Result<std::string_view>& body) {
        if (call->outcomes.empty()) return; // The multi has failed or was cancelled, and reports that itself.
        const auto response = jute::decode<jute::StatResponse>(body ? *body : std::string_view());
        call->completeAt(response && response->stat.czxid == call->zxid ? response->stat.ctime : 0);
    };
}

} // namespace zk::client
