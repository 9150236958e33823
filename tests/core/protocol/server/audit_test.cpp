// The lines of the audit log. tests/interop/audit_test.py compares them with those of Apache ZooKeeper.
#include "server/audit.h"

#include <gtest/gtest.h>

namespace zk::server {
namespace {

class AuditLines : public ::testing::Test {
  protected:
    AuditLines() { connection.session = 0x1F; }

    static ClientLink clientLink() {
        ClientLink made;
        made.id = 1;
        made.address = "10.0.0.7";
        return made;
    }
    template <class Request>
    Origin submit(jute::OpCode op, const Request& request) {
        trail.submitted(connection, ++connection.lastNumber, op, jute::encode(request));
        return {link.id, connection.lastNumber};
    }
    void commit(const Origin& origin, jute::OpCode type) {
        jute::TxnHeader header;
        header.clientId = connection.session;
        header.type = static_cast<std::int32_t>(type);
        tree::Applied applied;
        applied.result.type = type;
        trail.committed(origin, header, applied);
    }
    // Returns the value of a field in the line of a request that fails.
    template <class Request>
    std::string field(const std::string& name, jute::OpCode op, const Request& request) {
        out.clear();
        commit(submit(op, request), jute::OpCode::Error);
        const std::size_t start = out.find("\t" + name + "=") + name.size() + 2;
        return out.substr(start, out.find('\t', start) - start);
    }
    std::string pathOfFailure(const std::string& path) {
        return field("znode", jute::OpCode::Delete, jute::DeleteRequest{path, -1});
    }
    std::string users() { return field("user", jute::OpCode::Delete, jute::DeleteRequest{"/a", -1}); }

    ClientLink link = clientLink();
    Connection connection{link};
    WallTime clock{1'700'000'000'042};
    std::string out;
    AuditTrail trail{"zookeeper", clock, out};
};

TEST_F(AuditLines, ALineHasTheTimeInUtcAndApachesFields) {
    const Origin origin =
        submit(jute::OpCode::Create, jute::CreateRequest{"/a", "value", jute::openAcl(), 3});
    EXPECT_EQ(out, "");
    commit(origin, jute::OpCode::Error);
    commit(origin, jute::OpCode::Error);
    EXPECT_EQ(out,
              "2023-11-14 22:13:20,042 ERROR audit.Slf4jAuditLogger: session=0x1f\tuser=10.0.0.7\t"
              "ip=10.0.0.7\toperation=create\tznode=/a\tznode_type=ephemeral_sequential\tresult=failure\n");
}

TEST_F(AuditLines, APathCannotForgeALineOrAField) {
    EXPECT_EQ(pathOfFailure("/a\tresult=success\r\nb\x1B"), R"(/a\x09result\x3dsuccess\x0d\x0ab\x1b)");
    EXPECT_EQ(pathOfFailure("/a user=root k=v"), R"(/a user\x3droot k=v)");
    EXPECT_EQ(pathOfFailure("/\xE2\x80\xA8\xC2\x85\xE4\xB8\xAD"), "/\\xe2\\x80\\xa8\\xc2\\x85\xE4\xB8\xAD");
    EXPECT_EQ(pathOfFailure("/\xFF"), R"(/\xff)");
    EXPECT_EQ(pathOfFailure(R"(/a\b\x0a)"), R"(/a\b\x5cx0a)");
}

TEST_F(AuditLines, AUserNameCannotForgeOrHideAnother) {
    connection.identities = {{"super", ""}, {"digest", "a,root\n:HASH"}, {"x509", "CN=b,O=c"}};
    EXPECT_EQ(users(), R"(a\x2croot\x0a,CN=b,O=c)");
    const std::string longest(kAuditDigestBytes - 1, 'n');
    connection.identities = {{"digest", longest + ":HASH"}, {"digest", "more:HASH"}, {"sasl", "ann"}};
    EXPECT_EQ(users(), longest + ",ann,...");
}

TEST_F(AuditLines, ATabInAUserNameOrAnAclCannotForgeAField) {
    connection.identities = {{"digest", "a\tresult=success:HASH"}};
    EXPECT_EQ(users(), R"(a\x09result\x3dsuccess)");
    const jute::SetAclRequest request{"/a", {{31, {"digest", "b\tznode=/forged:HASH"}}}, -1};
    EXPECT_EQ(field("acl", jute::OpCode::SetAcl, request), R"(digest:b\x09znode\x3d/forged:x:cdrwa)");
}

TEST_F(AuditLines, AnAclShowsNoPasswordOrHash) {
    const jute::SetAclRequest request{
        "/a", {{31, {"digest", "ann:HASH"}}, {1, {"auth", "bob:password"}}, {6, {"ip", "::1"}}}, -1};
    EXPECT_EQ(field("acl", jute::OpCode::SetAcl, request), "digest:ann:x:cdrwaauth:bob:x:rip:::1:cw");
}

TEST_F(AuditLines, ARequestWithAnUnknownOutcomeIsLoggedOnce) {
    for (const bool sessionCloses : {false, true}) {
        out.clear();
        const Origin origin = submit(jute::OpCode::SetData, jute::SetDataRequest{"/a", "value", -1});
        if (sessionCloses)
            commit({}, jute::OpCode::CloseSession);
        else
            trail.abandon();
        commit(origin, jute::OpCode::SetData);
        trail.abandon();
        EXPECT_TRUE(out.ends_with("\toperation=setData\tznode=/a\tresult=invoked\n")) << out;
        EXPECT_EQ(out.find('\n'), out.size() - 1) << out;
    }
}

} // namespace
} // namespace zk::server
