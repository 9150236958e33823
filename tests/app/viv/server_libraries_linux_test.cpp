// Tests that a server loads its optional libraries on first use, by running the built program.
#include "server_fixture.h"

#include <iterator>

namespace zk::viv {

class ServerLibraries : public ServerCommands {
  protected:
    static std::string contents(const std::string& file) {
        std::ifstream in(file);
        return {std::istreambuf_iterator<char>(in), {}};
    }
    std::string mappedFiles() const {
        const long process = std::stol(contents(data("a/zookeeper_server.pid")));
        return contents("/proc/" + std::to_string(process) + "/maps");
    }
    Ran shell(const std::string& commands) const {
        return runViv({"shell", "--timeout", "4000", "--server", "127.0.0.1:" + std::to_string(port)},
                      commands);
    }
    // Starts a server that prefers the files in the folder "lib" to the system's libraries.
    Ran startWithOwnLibraries() {
        fs::create_directories(data("lib"));
        const Variable path("LD_LIBRARY_PATH", data("lib"));
        return start(alone("a"));
    }
};

TEST_F(ServerLibraries, AreLoadedOnFirstUse) {
    ASSERT_EQ(start(alone("a")).status, 0);
    ASSERT_EQ(shell("create /plain value\n").status, 0);
    for (const char* const library : {"/libcrypto", "/libssl", "/libsqlite3", "/libedit", "/libyaml"})
        EXPECT_FALSE(has(mappedFiles(), library)) << library;

    const Ran ran = shell("addauth digest super:test\ncreate /own value auth::cdrwa\ngetAcl /own\n");
    EXPECT_TRUE(has(ran.out, "super:D/InIHSb7yEEbrWz8b9l71RjZJU=")) << ran.out << ran.err;
    EXPECT_TRUE(has(mappedFiles(), "/libcrypto"));
    EXPECT_FALSE(has(mappedFiles(), "/libssl"));
}

TEST_F(ServerLibraries, ADamagedOnePreventsTheStart) {
    write("lib/libsqlite3.so.0", "damaged");
    const Ran ran = startWithOwnLibraries();
    EXPECT_EQ(ran.status, 127);
    EXPECT_TRUE(has(ran.err, "Cannot load libsqlite3.so.0")) << ran.err;
    EXPECT_FALSE(fs::exists(data("a")));
}

TEST_F(ServerLibraries, OneThatIsDamagedLaterIsNamedInTheLog) {
    ASSERT_EQ(startWithOwnLibraries().status, 0);
    for (const char* const file : {"lib/libcrypto.so.3", "lib/libcrypto.so.4"})
        write(file, "damaged");
    EXPECT_NE(shell("addauth digest super:test\nls /\n").status, 0);
    runViv({"server", "stop", started.back()});
    const std::string log = contents(data("a/viv-server.log"));
    EXPECT_TRUE(has(log, "Cannot load libcrypto.so")) << log;
}

} // namespace zk::viv
