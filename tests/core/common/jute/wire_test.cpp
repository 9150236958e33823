// What Apache's Java client and a server said to each other: each request and each reply is read to its end,
// and ours has the same bytes.
#include "tests/wire.h"

#include "jute/client_records.h"

#include <map>
#include <set>

namespace zk::jute {
namespace {

using test::takeRecord;

void takeRequest(OpCode op, std::string_view& body);

void takeMulti(std::string_view& body) {
    const auto ops = decodeMulti(body);
    ASSERT_TRUE(ops.has_value());
    EXPECT_EQ(toHex(encodeMulti(*ops)), toHex(body));
    for (const MultiOp& op : *ops) {
        std::string_view one = op.body;
        takeRequest(op.type, one);
        EXPECT_EQ(one, "") << name(op.type);
    }
    body = {};
}

void takeRequest(OpCode op, std::string_view& body) {
    switch (op) {
    case OpCode::Create:
    case OpCode::Create2:
    case OpCode::CreateContainer: takeRecord<CreateRequest>(body); break;
    case OpCode::CreateTtl: takeRecord<CreateTtlRequest>(body); break;
    case OpCode::Delete: takeRecord<DeleteRequest>(body); break;
    case OpCode::Exists:
    case OpCode::GetData:
    case OpCode::GetChildren:
    case OpCode::GetChildren2: takeRecord<ReadRequest>(body); break;
    case OpCode::SetData: takeRecord<SetDataRequest>(body); break;
    case OpCode::SetAcl: takeRecord<SetAclRequest>(body); break;
    case OpCode::GetAcl:
    case OpCode::Sync:
    case OpCode::GetEphemerals:
    case OpCode::GetAllChildrenNumber: takeRecord<PathRecord>(body); break;
    case OpCode::Check: takeRecord<CheckVersionRequest>(body); break;
    case OpCode::CheckWatches:
    case OpCode::RemoveWatches: takeRecord<WatcherTypeRequest>(body); break;
    case OpCode::AddWatch: takeRecord<AddWatchRequest>(body); break;
    case OpCode::SetWatches2: takeRecord<SetWatches2Request>(body); break;
    case OpCode::Auth: takeRecord<AuthPacket>(body); break;
    case OpCode::Multi:
    case OpCode::MultiRead: takeMulti(body); break;
    default: break; // closeSession, whoAmI and ping have no body
    }
}

void takeReply(OpCode op, std::string_view& body) {
    switch (op) {
    case OpCode::Create:
    case OpCode::Sync: takeRecord<PathRecord>(body); break;
    case OpCode::Create2:
    case OpCode::CreateContainer: takeRecord<Create2Response>(body); break;
    case OpCode::Exists:
    case OpCode::SetData:
    case OpCode::SetAcl: takeRecord<StatResponse>(body); break;
    case OpCode::GetData: takeRecord<GetDataResponse>(body); break;
    case OpCode::GetAcl: takeRecord<GetAclResponse>(body); break;
    case OpCode::GetChildren: takeRecord<GetChildrenResponse>(body); break;
    case OpCode::GetChildren2: takeRecord<GetChildren2Response>(body); break;
    case OpCode::GetEphemerals: takeRecord<GetEphemeralsResponse>(body); break;
    case OpCode::GetAllChildrenNumber: takeRecord<GetAllChildrenNumberResponse>(body); break;
    case OpCode::WhoAmI: takeRecord<WhoAmIResponse>(body); break;
    case OpCode::AddWatch:
    case OpCode::Error: takeRecord<ErrorResponse>(body); break;
    case OpCode::Multi:
    case OpCode::MultiRead:
        for (MultiHeader header = takeRecord<MultiHeader>(body); !header.done && !body.empty();
             header = takeRecord<MultiHeader>(body))
            takeReply(static_cast<OpCode>(header.type), body);
        break;
    default: break;
    }
}

// One connection: the requests, then the replies, each by what its xid asked for.
void expectSame(const std::string& connection, std::set<OpCode>& seen) {
    std::map<std::int32_t, OpCode> asked;
    auto requests = test::frames(test::wire(connection + ".requests"));
    const auto hello = decodeConnectRequest(requests.front());
    ASSERT_TRUE(hello.has_value());
    EXPECT_EQ(toHex(encode(*hello)), toHex(requests.front()));
    requests.erase(requests.begin());
    for (std::string_view rest : requests) {
        const auto header = takeRecord<RequestHeader>(rest);
        const auto op = static_cast<OpCode>(header.type);
        takeRequest(op, rest);
        EXPECT_EQ(toHex(rest), "") << "behind " << name(op);
        asked[header.xid] = op;
        seen.insert(op);
    }

    auto replies = test::frames(test::wire(connection + ".replies"));
    const auto welcome = decodeConnectResponse(replies.front());
    ASSERT_TRUE(welcome.has_value());
    EXPECT_EQ(toHex(encode(*welcome)), toHex(replies.front()));
    replies.erase(replies.begin());
    for (std::string_view rest : replies) {
        const auto header = takeRecord<ReplyHeader>(rest);
        if (header.xid == kXidNotification) {
            takeRecord<WatcherEvent>(rest);
            seen.insert(OpCode::Notification);
        } else if (header.err == 0) {
            ASSERT_TRUE(asked.contains(header.xid)) << header.xid;
            takeReply(asked[header.xid], rest);
        }
        EXPECT_EQ(toHex(rest), "") << "behind the answer to " << name(asked[header.xid]);
    }
}

TEST(ClientWire, AConversationOfApachesIsReadAndWrittenTheSame) {
    std::set<OpCode> seen;
    expectSame("basics", seen);
    expectSame("reconnect", seen);
    for (const OpCode op : {OpCode::Notification, OpCode::Create,        OpCode::Delete,
                            OpCode::Exists,       OpCode::GetData,       OpCode::SetData,
                            OpCode::GetAcl,       OpCode::SetAcl,        OpCode::GetChildren,
                            OpCode::GetChildren2, OpCode::Multi,         OpCode::Create2,
                            OpCode::CheckWatches, OpCode::RemoveWatches, OpCode::CreateContainer,
                            OpCode::CreateTtl,    OpCode::MultiRead,     OpCode::Auth,
                            OpCode::SetWatches2,  OpCode::GetEphemerals, OpCode::GetAllChildrenNumber,
                            OpCode::AddWatch,     OpCode::WhoAmI,        OpCode::CloseSession})
        EXPECT_TRUE(seen.contains(op)) << name(op) << " is not in the recording";
}

} // namespace
} // namespace zk::jute
