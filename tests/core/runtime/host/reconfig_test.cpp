// Tests reconfig on real sockets and files.
#include "hosts.h"

#include "host/config_file.h"

#include <fstream>

namespace zk::host {
namespace {

struct MovingPorts : testing::Test {
    static std::string newLine(Sid sid, std::uint16_t clientPort) {
        return "server." + std::to_string(sid) + "=127.0.0.1:" + std::to_string(freePort()) + ":" +
               std::to_string(freePort()) + ";127.0.0.1:" + std::to_string(clientPort);
    }
    std::string fileOf(Sid sid) const { return directory / (std::to_string(sid) + "/zoo.cfg"); }
    void write(Sid sid, const std::string& members) const {
        const std::string folder = directory / std::to_string(sid);
        std::filesystem::create_directory(folder);
        std::ofstream(folder + "/myid") << sid;
        std::ofstream(fileOf(sid))
            << "tickTime=500\ninitLimit=10\nsyncLimit=10\nforceSync=no\npreAllocSize=64\n"
            << "audit.enable=true\nreconfigEnabled=true\nskipACL=yes\ndataDir=" << folder << "\n"
            << members;
        std::filesystem::permissions(fileOf(sid), kPrivate);
    }
    void start(Sid sid) {
        servers.erase(sid);
        const auto parsed = loadConfig(fileOf(sid));
        ASSERT_TRUE(parsed) << parsed.error().message();
        ASSERT_EQ(servers.try_emplace(sid, parsed->config).first->second.start(), "");
    }
    bool bothServe(std::uint64_t atLeastVersion) {
        return eventually([&] {
            return std::ranges::all_of(servers, [&](const auto& one) {
                const HostView view = one.second.host.view();
                return view.serving && view.configVersion >= atLeastVersion;
            });
        });
    }

    static constexpr auto kPrivate = std::filesystem::perms::owner_read | std::filesystem::perms::owner_write;
    Directory directory;
    std::map<Sid, Server> servers;
};

TEST_F(MovingPorts, EveryPortOfEveryServerMovesWithoutARestart) {
    const std::uint16_t oldPort = freePort(), newPort = freePort();
    const std::string members = newLine(1, oldPort) + "\n" + newLine(2, freePort()) + "\n";
    for (const Sid sid : {1, 2}) {
        write(sid, members);
        start(sid);
    }
    ASSERT_TRUE(bothServe(1));
    const std::uint64_t before = servers.at(1).host.view().configVersion;
    std::string body;
    jute::Writer out(body);
    out.bytes(newLine(1, newPort) + "," + newLine(2, freePort()));
    out.buffer(std::nullopt);
    out.buffer(std::nullopt);
    out.i64(-1);
    {
        BlockingSession session(optionsFor({oldPort}));
        (void)session.ask<std::string>( // The hand-over may close the connection first.
            [&](client::Client& client, client::Callback<std::string> done) {
                client.request(jute::OpCode::Reconfig, body, std::move(done));
            },
            kPatience);
        ASSERT_TRUE(bothServe(before + 1)) << servers.at(1).record.text() << servers.at(2).record.text();
    }
    EXPECT_EQ(servers.at(1).port(), newPort);
    EXPECT_TRUE(portIsFree("127.0.0.1", oldPort));

    // Server 1 restarts from the files that it wrote, and finds the other server on its new ports.
    ASSERT_EQ(servers.at(1).stop(), "");
    const auto audit = storage::readFile(*storage::systemDisk(), servers.at(1).config.auditFile());
    ASSERT_TRUE(audit);
    EXPECT_NE(audit->find("operation=reconfig\tznode=/zookeeper/config\tresult=success"), std::string::npos)
        << *audit;
    start(1);
    ASSERT_TRUE(bothServe(before + 1));
    EXPECT_EQ(servers.at(1).config.client.port, newPort);
    EXPECT_GT(servers.at(1).config.version, before);
#ifndef _WIN32
    for (const char* const suffix : {"", ".bak"})
        EXPECT_EQ(std::filesystem::status(fileOf(1) + suffix).permissions(), kPrivate);
#endif
}

// The power failed after server 2 had recorded the commit and before server 1 did. Each now listens on a port
// that the other one's committed list does not contain.
TEST_F(MovingPorts, AServerAlsoTriesTheElectionPortInAPendingChange) {
    const std::uint16_t port = freePort();
    const std::string members = newLine(1, port) + "\n" + newLine(2, freePort()) + "\n";
    for (const Sid sid : {1, 2}) {
        write(sid, members);
        start(sid);
    }
    ASSERT_TRUE(bothServe(1));
    const std::uint64_t version = servers.at(1).host.view().configVersion + 1;
    { // A pending change is kept only if the log reaches its version.
        BlockingSession session(optionsFor({port}));
        ASSERT_TRUE(create(session, "/a", ""));
    }
    servers.clear();

    auto moved = config::parseMembers(newLine(1, freePort()) + "\n" + newLine(2, freePort()));
    ASSERT_TRUE(moved);
    moved->version = version;
    for (const Sid sid : {1, 2}) {
        auto parsed = loadConfig(fileOf(sid));
        ASSERT_TRUE(parsed) << parsed.error().message();
        if (sid == 1)
            parsed->config.pendingMembers = *moved;
        else
            static_cast<config::Members&>(parsed->config) = *moved;
        ASSERT_EQ(servers.try_emplace(sid, parsed->config).first->second.start(), "");
    }
    EXPECT_TRUE(bothServe(version)) << servers.at(1).record.text() << servers.at(2).record.text();
}

} // namespace
} // namespace zk::host
