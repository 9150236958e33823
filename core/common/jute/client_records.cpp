#include "jute/client_records.h"

namespace zk::jute {

std::vector<Acl> openAcl() {
    return {Acl{kPermAll, {"world", "anyone"}}};
}

std::string_view name(OpCode op) {
    switch (op) {
    case OpCode::Notification: return "notification";
    case OpCode::Create: return "create";
    case OpCode::Delete: return "delete";
    case OpCode::Exists: return "exists";
    case OpCode::GetData: return "getData";
    case OpCode::SetData: return "setData";
    case OpCode::GetAcl: return "getACL";
    case OpCode::SetAcl: return "setACL";
    case OpCode::GetChildren: return "getChildren";
    case OpCode::Sync: return "sync";
    case OpCode::Ping: return "ping";
    case OpCode::GetChildren2: return "getChildren2";
    case OpCode::Check: return "check";
    case OpCode::Multi: return "multi";
    case OpCode::Create2: return "create2";
    case OpCode::Reconfig: return "reconfig";
    case OpCode::CheckWatches: return "checkWatches";
    case OpCode::RemoveWatches: return "removeWatches";
    case OpCode::CreateContainer: return "createContainer";
    case OpCode::DeleteContainer: return "deleteContainer";
    case OpCode::CreateTtl: return "createTTL";
    case OpCode::MultiRead: return "multiRead";
    case OpCode::Auth: return "auth";
    case OpCode::SetWatches: return "setWatches";
    case OpCode::Sasl: return "sasl";
    case OpCode::GetEphemerals: return "getEphemerals";
    case OpCode::GetAllChildrenNumber: return "getAllChildrenNumber";
    case OpCode::SetWatches2: return "setWatches2";
    case OpCode::AddWatch: return "addWatch";
    case OpCode::WhoAmI: return "whoAmI";
    case OpCode::CreateSession: return "createSession";
    case OpCode::CloseSession: return "closeSession";
    case OpCode::Error: return "error";
    }
    return "unknown op";
}

namespace {

struct ErrorWords {
    ErrorCode code;
    std::string_view name;
    Sentence words;
};

const std::vector<ErrorWords>& errors() {
    static const std::vector<ErrorWords> all = {
        {ErrorCode::Ok, "Ok", Core::tr("ok")},
        {ErrorCode::SystemError, "SystemError", Core::tr("internal server error")},
        {ErrorCode::RuntimeInconsistency, "RuntimeInconsistency",
         Core::tr("not applied because another operation in the multi request failed")},
        {ErrorCode::DataInconsistency, "DataInconsistency", Core::tr("the server's data is inconsistent")},
        {ErrorCode::ConnectionLoss, "ConnectionLoss",
         Core::tr("the connection was lost; the request may or may not have been applied")},
        {ErrorCode::MarshallingError, "MarshallingError",
         Core::tr("the server could not decode the request")},
        {ErrorCode::Unimplemented, "Unimplemented", Core::tr("the server does not support this operation")},
        {ErrorCode::OperationTimeout, "OperationTimeout", Core::tr("the operation timed out")},
        {ErrorCode::BadArguments, "BadArguments", Core::tr("invalid arguments")},
        {ErrorCode::UnknownSession, "UnknownSession", Core::tr("unknown session")},
        {ErrorCode::NewConfigNoQuorum, "NewConfigNoQuorum", Core::tr("the new configuration has no quorum")},
        {ErrorCode::ReconfigInProgress, "ReconfigInProgress",
         Core::tr("another reconfiguration is in progress")},
        {ErrorCode::ApiError, "ApiError", Core::tr("the request was refused")},
        {ErrorCode::NoNode, "NoNode", Core::tr("the znode does not exist")},
        {ErrorCode::NoAuth, "NoAuth", Core::tr("the ACL does not permit this operation")},
        {ErrorCode::BadVersion, "BadVersion",
         Core::tr("the znode's version does not match the expected version")},
        {ErrorCode::NoChildrenForEphemerals, "NoChildrenForEphemerals",
         Core::tr("an ephemeral znode cannot have children")},
        {ErrorCode::NodeExists, "NodeExists", Core::tr("the znode already exists")},
        {ErrorCode::NotEmpty, "NotEmpty", Core::tr("the znode has children")},
        {ErrorCode::SessionExpired, "SessionExpired", Core::tr("the session has expired")},
        {ErrorCode::InvalidCallback, "InvalidCallback", Core::tr("the callback is not valid")},
        {ErrorCode::InvalidAcl, "InvalidAcl", Core::tr("the ACL is not valid")},
        {ErrorCode::AuthFailed, "AuthFailed", Core::tr("authentication failed")},
        {ErrorCode::SessionMoved, "SessionMoved", Core::tr("the session has moved to another server")},
        {ErrorCode::NotReadOnly, "NotReadOnly", Core::tr("the server is in read-only mode")},
        {ErrorCode::EphemeralOnLocalSession, "EphemeralOnLocalSession",
         Core::tr("a local session cannot have ephemeral znodes")},
        {ErrorCode::NoWatcher, "NoWatcher", Core::tr("the watch does not exist")},
        {ErrorCode::RequestTimeout, "RequestTimeout", Core::tr("the request timed out")},
        {ErrorCode::ReconfigDisabled, "ReconfigDisabled", Core::tr("reconfiguration is disabled")},
        {ErrorCode::SessionClosedRequireSaslAuth, "SessionClosedRequireSaslAuth",
         Core::tr("the server requires SASL authentication")},
        {ErrorCode::QuotaExceeded, "QuotaExceeded", Core::tr("the quota has been exceeded")},
        {ErrorCode::ThrottledOp, "ThrottledOp", Core::tr("the server is throttling requests")},
    };
    return all;
}

} // namespace

std::string_view name(ErrorCode code) {
    for (const auto& error : errors())
        if (error.code == code) return error.name;
    return "UnknownError";
}

Sentence describe(ErrorCode code) {
    for (const auto& error : errors())
        if (error.code == code) return error.words;
    return Core::tr("unknown ZooKeeper error code");
}

std::string_view name(EventType type) {
    switch (type) {
    case EventType::None: return "None";
    case EventType::Created: return "NodeCreated";
    case EventType::Deleted: return "NodeDeleted";
    case EventType::DataChanged: return "NodeDataChanged";
    case EventType::ChildrenChanged: return "NodeChildrenChanged";
    case EventType::DataWatchRemoved: return "DataWatchRemoved";
    case EventType::ChildWatchRemoved: return "ChildWatchRemoved";
    case EventType::PersistentWatchRemoved: return "PersistentWatchRemoved";
    }
    return "Unknown";
}

std::string encode(const ConnectRequest& request) {
    std::string bytes;
    Writer out(bytes);
    out.i32(request.protocolVersion);
    write(out, request.lastZxidSeen);
    out.i32(request.timeoutMs);
    out.i64(request.sessionId);
    write(out, request.password);
    if (request.readOnly) out.boolean(*request.readOnly);
    return bytes;
}

std::string encode(const ConnectResponse& response) {
    std::string bytes;
    Writer out(bytes);
    out.i32(response.protocolVersion);
    out.i32(response.timeoutMs);
    out.i64(response.sessionId);
    write(out, response.password);
    if (response.readOnly) out.boolean(*response.readOnly);
    return bytes;
}

Result<ConnectRequest> decodeConnectRequest(std::string_view bytes) {
    Reader in(bytes);
    ConnectRequest request;
    read(in, request.protocolVersion);
    read(in, request.lastZxidSeen);
    read(in, request.timeoutMs);
    read(in, request.sessionId);
    read(in, request.password);
    if (in.ok() && in.left() > 0) request.readOnly = in.boolean();
    if (!in.ok()) return malformed(Core::tr("ConnectRequest"), in.offset());
    return request;
}

Result<ConnectResponse> decodeConnectResponse(std::string_view bytes) {
    Reader in(bytes);
    ConnectResponse response;
    read(in, response.protocolVersion);
    read(in, response.timeoutMs);
    read(in, response.sessionId);
    read(in, response.password);
    if (in.ok() && in.left() > 0) response.readOnly = in.boolean();
    if (!in.ok()) return malformed(Core::tr("ConnectResponse"), in.offset());
    return response;
}

namespace {

// Moves the reader over the request of one operation. False where a multi cannot hold such an operation.
bool skipOperation(Reader& in, OpCode type) {
    const auto skip = [&in]<class T>(T record) {
        read(in, record);
        return in.ok();
    };
    switch (type) {
    case OpCode::Create:
    case OpCode::Create2:
    case OpCode::CreateContainer: return skip(CreateRequest{});
    case OpCode::CreateTtl: return skip(CreateTtlRequest{});
    case OpCode::Delete: return skip(DeleteRequest{});
    case OpCode::SetData: return skip(SetDataRequest{});
    case OpCode::Check: return skip(CheckVersionRequest{});
    case OpCode::GetData:
    case OpCode::GetChildren: return skip(ReadRequest{});
    default: return false;
    }
}

} // namespace

Result<std::vector<MultiOp>> decodeMulti(std::string_view bytes) {
    Reader in(bytes);
    std::vector<MultiOp> ops;
    for (;;) {
        MultiHeader header;
        read(in, header);
        if (!in.ok()) return malformed(Core::tr("MultiHeader"), in.offset());
        if (header.done) return ops;
        const std::size_t start = in.offset();
        if (!skipOperation(in, static_cast<OpCode>(header.type)))
            return malformed(Core::tr("an operation in a multi request"), start);
        ops.push_back(
            {static_cast<OpCode>(header.type), std::string(bytes.substr(start, in.offset() - start))});
    }
}

std::string encodeMulti(const std::vector<MultiOp>& ops) {
    std::string bytes;
    Writer out(bytes);
    for (const MultiOp& op : ops) {
        write(out, MultiHeader{static_cast<std::int32_t>(op.type), false, -1});
        out.raw(op.body);
    }
    write(out, MultiHeader{-1, true, -1});
    return bytes;
}

} // namespace zk::jute
