#include "viv/shell/shell_loop.h"

#include "fake_dialer.h"
#include "tests/seeds.h"

#include <gtest/gtest.h>

#include <csignal>
#include <random>
#include <sstream>

namespace zk::viv {

using namespace std::chrono_literals;

namespace {

class Typed : public LineReader {
  public:
    Typed(std::vector<std::string> lines, bool terminal) : lines_(std::move(lines)), terminal_(terminal) {}
    std::optional<std::string> read(const std::string& prompt) override {
        prompts.push_back(prompt);
        if (at_ == lines_.size()) return std::nullopt;
        return lines_[at_++];
    }
    bool isTerminal() const override { return terminal_; }
    std::vector<std::string> prompts;

  private:
    std::vector<std::string> lines_;
    bool terminal_;
    std::size_t at_ = 0;
};

struct Room {
    std::ostringstream out, err;
    Printer printer{out, err};
    FakeDialer dialer;
    std::unique_ptr<ShellLoop> loop;

    explicit Room(bool reachable = true, bool json = false) {
        dialer.reachable = reachable;
        client::Options options;
        options.connect = *client::parseConnectString("one:2181,two:2182/app");
        loop = std::make_unique<ShellLoop>(dialer, options, json, printer, 20ms);
    }
    int type(std::vector<std::string> lines, OnFailure onFailure = OnFailure::Stop) {
        Typed reader(std::move(lines), false);
        return loop->runLines(reader, onFailure);
    }
};

} // namespace

TEST(ShellLoop, RunsLinesUntilTheEnd) {
    Room room;
    EXPECT_EQ(room.type({"create /a 'two words'", "", "get /a"}), kStatusOk);
    EXPECT_EQ(room.out.str(), "Created /a\ntwo words\n");
}

TEST(ShellLoop, NoLineRunsAfterAFailureUnlessTheScriptAllowsIt) {
    struct Line {
        const char* text;
        int status;
        bool zkCliContinues;
    };
    const Line kinds[] = {{"ls /", kStatusOk, true},
                          {"# comment", kStatusOk, true},
                          {"get /missing", kStatusFailed, true},
                          {"delete /missing", kStatusFailed, true},
                          {"  set '/a", kStatusUsage, true},
                          {"get -file saved /missing", kStatusFailed, false},
                          {"export /missing", kStatusFailed, false},
                          {"cp /missing /copy", kStatusFailed, false},
                          {"addauth digest", kStatusUsage, false},
                          {"conect other:2181", kStatusUnknownCommand, false}};
    for (const unsigned seed : test::SeedRange(150)) {
        std::mt19937 random(seed);
        const auto onFailure = static_cast<OnFailure>(seed % 3);
        std::vector<std::string> script;
        int status = kStatusOk;
        std::size_t created = 0, stoppedAt = 0;
        for (int number = 0; number < 4; ++number) {
            const Line& line = kinds[random() % 2 == 0 ? 0 : random() % std::size(kinds)];
            script.insert(script.end(), {line.text, "create /n" + std::to_string(number)});
            if (stoppedAt > 0) continue;

            if (line.status != kStatusOk) status = line.status;
            const bool isTolerated =
                onFailure == OnFailure::KeepGoing || (onFailure == OnFailure::AsZkCli && line.zkCliContinues);
            if (line.status == kStatusOk || isTolerated)
                ++created;
            else
                stoppedAt = script.size() - 1;
        }

        Room room;
        EXPECT_EQ(room.type(script, onFailure), status);
        EXPECT_EQ(room.loop->complete("get /n").size(), created);
        const std::string notice =
            "stopped at line " + (stoppedAt > 0 ? std::to_string(stoppedAt) + "." : "");
        EXPECT_EQ(room.err.str().find(notice) != std::string::npos, stoppedAt > 0) << room.err.str();
    }
}

TEST(ShellLoop, NoWriteReachesThePreviousServersAfterARejectedConnect) {
    for (const OnFailure onFailure : {OnFailure::Stop, OnFailure::KeepGoing, OnFailure::AsZkCli}) {
        Room room;
        EXPECT_NE(room.type({"connect nonsense:x", "create /a"}, onFailure), kStatusOk);
        EXPECT_TRUE(room.dialer.client.log.empty());
    }
}

TEST(ShellLoop, AnInvalidLineIsReportedWithItsNumberAndCause) {
    const std::pair<const char*, const char*> cases[] = {
        {"set /a dry run", "in quotes"},
        {"create /a dry run", "straight quotes"},
        {"set /a {\"a\": 1}", "JSON"},
        {"set /a “dry run”", "Typographic"},
        {"set /a 1 # note", "comment"},
        {"set /a", "missing"},
        {"setAcl /a ip:::1:r, world:anyone:r", "Remove the spaces"},
        {"create /a \xC5\xE4\xD6\xC3", "UTF-8"},
        {"create /a\u3000value", "full-width space"}};
    for (const auto& [line, cause] : cases) {
        Room room;
        EXPECT_EQ(room.type({"# caf\xE9", "", line}), kStatusUsage);
        EXPECT_TRUE(room.err.str().starts_with("Line 3: ")) << room.err.str();
        EXPECT_NE(room.err.str().find(cause), std::string::npos) << room.err.str();
        EXPECT_TRUE(room.dialer.client.log.empty());
    }
    Room json(true, true);
    json.type({"", "set /a"});
    EXPECT_TRUE(json.out.str().ends_with(",\"line\":2}\n"));
}

TEST(ShellLoop, AnExportIsStreamedToTheOutput) {
    Room room;
    EXPECT_EQ(room.type({"create /a", "export /a"}), kStatusOk);
    EXPECT_TRUE(room.out.str().ends_with("/a\n# end of export\n"));
}

TEST(ShellLoop, QuitEndsIt) {
    Room room;
    EXPECT_EQ(room.type({"quit", "get /zz"}), kStatusOk);
    EXPECT_EQ(room.err.str(), "");
}

TEST(ShellLoop, HistoryAndRedo) {
    Room room;
    room.type({"create /a", "ls /", "redo 0", "redo 99", "redo x", "history"}, OnFailure::KeepGoing);
    EXPECT_EQ(
        room.err.str(),
        "Node already exists: /a\nLine 4: Command index out of range\nLine 5: Command index out of range\n");
    EXPECT_EQ(room.out.str(),
              "Created /a\n[a, zookeeper]\n0 - create /a\n1 - ls /\n2 - create /a\n3 - history\n");
}

TEST(ShellLoop, HistoryShowsTheLastElevenLines) {
    Room room;
    room.type(std::vector<std::string>(20, "sync /"));
    room.out.str("");
    room.type({"history"});
    EXPECT_TRUE(room.out.str().starts_with("10 - sync /\n"));
    EXPECT_TRUE(room.out.str().ends_with("20 - history\n"));
}

TEST(ShellLoop, CloseAndConnect) {
    Room room;
    EXPECT_EQ(room.type({"close", "ls /"}), kStatusNoConnection);
    EXPECT_EQ(room.dialer.open, 0);
    EXPECT_EQ(room.type({"connect other:9999", "ls /"}), kStatusOk);
    ASSERT_EQ(room.dialer.dialled.size(), 2u);
    EXPECT_EQ(room.dialer.dialled[1].connect.servers[0], (client::Address{"other", 9999}));
    EXPECT_EQ(room.dialer.open, 1);
    EXPECT_EQ(room.type({"connect nonsense:x"}), kStatusUsage);
    EXPECT_EQ(room.dialer.open, 1);
}

TEST(ShellLoop, ASessionThatNoServerResumesShowsTheCauseAndTheWayOut) {
    struct RefusedDialer : FakeDialer {
        std::shared_ptr<Connection> dial(client::Options options,
                                         std::function<void(const client::Status&)> onStatus) override {
            auto connection = FakeDialer::dial(std::move(options), onStatus);
            client::Status status;
            status.session = 0x77;
            status.lastError = Sentence::data("one:2181 did not resume the session");
            if (!reachable) onStatus(status);
            return connection;
        }
    } dialer;
    dialer.reachable = false;
    std::ostringstream out, err;
    Printer printer(out, err);
    client::Options options;
    options.connect = *client::parseConnectString("one:2181");
    ShellLoop loop(dialer, options, false, printer, 20ms);
    Typed refused({"ls /"}, false);
    EXPECT_EQ(loop.runLines(refused, OnFailure::KeepGoing), kStatusNoConnection);
    EXPECT_TRUE(err.str().ends_with("did not resume the session\nUse \"connect\" to open a new session.\n"))
        << err.str();
    dialer.reachable = true;
    Typed reader({"connect", "ls /"}, false);
    EXPECT_EQ(loop.runLines(reader), kStatusOk);
}

TEST(ShellLoop, IdentitiesStayWithTheirServers) {
    std::ostringstream out, err;
    Printer printer(out, err);
    FakeDialer dialer;
    client::Options options;
    options.connect = *client::parseConnectString("one:2181,two:2182");
    options.identities = {{"digest", "ops:secret"}};
    ShellLoop loop(dialer, options, false, printer, 20ms);
    Typed reader({"connect two:2182/app", "connect", "connect two:2182,other:2181", "connect one:2181"},
                 false);
    EXPECT_EQ(loop.runLines(reader), kStatusOk);
    ASSERT_EQ(dialer.dialled.size(), 5u);
    EXPECT_EQ(dialer.dialled[1].identities.size(), 1u) << "one of those that it was given for";
    EXPECT_EQ(dialer.dialled[2].identities.size(), 1u);
    EXPECT_TRUE(dialer.dialled[3].identities.empty());
    EXPECT_TRUE(dialer.dialled[4].identities.empty()) << "forgotten is forgotten";
    EXPECT_NE(out.str().find("credentials of the previous session are not sent"), std::string::npos);
}

TEST(ShellLoop, ATerminalIsNotCommandedByAValue) {
    for (const bool terminal : {true, false}) {
        std::ostringstream out, err;
        Printer printer(out, err, {terminal, terminal});
        FakeDialer dialer;
        client::Options options;
        options.connect = *client::parseConnectString("one:2181");
        ShellLoop loop(dialer, options, false, printer, 20ms);
        Typed reader({"create /a '\x1b]0;title\x07two'", "get /a", "get '/\x1b[2J'"}, false);
        loop.runLines(reader);
        EXPECT_EQ(out.str(),
                  terminal ? "Created /a\n\\x1b]0;title\\x07two\n" : "Created /a\n\x1b]0;title\x07two\n");
        EXPECT_EQ(err.str().find('\x1b') == std::string::npos, terminal) << err.str();
    }
}

TEST(ShellLoop, ThePromptTellsServerStateAndNumber) {
    Room room;
    Typed reader({"ls /", "close"}, true);
    EXPECT_EQ(room.loop->runLines(reader), kStatusOk);
    EXPECT_EQ(reader.prompts,
              (std::vector<std::string>{"[zk: one:2181(CONNECTED) 0] ", "[zk: one:2181(CONNECTED) 1] ",
                                        "[zk: one:2181(CLOSED) 2] "}));
}

TEST(ShellLoop, WithoutAServerACommandGivesUpAndSaysWhy) {
    Room room(false);
    EXPECT_EQ(room.loop->runWords({"ls", "/"}), kStatusNoConnection);
    EXPECT_EQ(room.err.str(), "Not connected to one:2181,two:2182. Last error: connection refused\n");
    Room json(false, true);
    EXPECT_EQ(json.loop->runWords({"ls", "/"}), kStatusNoConnection);
    EXPECT_TRUE(json.out.str().starts_with("{\"error\":\"NotConnected\""));
}

TEST(ShellLoop, WatchEventsArePrintedWhenTheyCome) {
    Room room;
    room.type({"create /a x", "get -w /a"});
    room.out.str("");
    room.dialer.client.watchers.at("/a")({jute::EventType::Deleted, "/a"});
    EXPECT_EQ(room.out.str(), "\nWATCHER::\n\nWatchedEvent state:SyncConnected type:NodeDeleted path:/a\n");
    Room json(true, true);
    json.type({"create /a x", "get -w /a"});
    json.out.str("");
    json.dialer.client.watchers.at("/a")({jute::EventType::Deleted, "/a"});
    EXPECT_EQ(json.out.str(), "{\"event\":\"NodeDeleted\",\"path\":\"/a\"}\n");
}

TEST(ShellLoop, WatchEventsAreNotPrintedWhileTheyAreOff) {
    Room room;
    room.type({"create /a x", "printwatches", "printwatches off", "printwatches", "get -w /a"});
    EXPECT_EQ(room.out.str(), "Created /a\nprintwatches is on\nprintwatches is off\nx\n");
    room.out.str("");
    room.dialer.client.watchers.at("/a")({jute::EventType::Deleted, "/a"});
    EXPECT_EQ(room.out.str(), "");
    EXPECT_EQ(room.type({"printwatches on", "printwatches maybe"}), kStatusUsage);
    room.dialer.client.watchers.at("/a")({jute::EventType::Deleted, "/a"});
    EXPECT_NE(room.out.str(), "");
}

TEST(ShellLoop, ItsOwnCommandsAnswerInJsonToo) {
    Room room(true, true);
    room.type({"version", "printwatches", "printwatches off", "history", "close", "connect one:2181"});
    EXPECT_EQ(room.out.str(),
              "{\"version\":\"" VIV_VERSION "\"}\n"
              "{\"printwatches\":true}\n"
              "{\"printwatches\":false}\n"
              "{\"history\":[{\"number\":0,\"line\":\"version\"},{\"number\":1,\"line\":\"printwatches\"},"
              "{\"number\":2,\"line\":\"printwatches off\"},{\"number\":3,\"line\":\"history\"}]}\n"
              "{\"closed\":true}\n"
              "{\"connecting\":\"one:2181\"}\n");
    room.out.str("");
    EXPECT_EQ(room.type({"redo 99", "help nonsense"}), kStatusUsage);
    EXPECT_TRUE(room.out.str().starts_with("{\"error\":\"Usage\""));
    room.out.str("");
    room.type({"help"});
    EXPECT_TRUE(room.out.str().starts_with("{\"commands\":[{\"command\":\"addWatch\""));
}

TEST(ShellLoop, CompletesCommandsAndPaths) {
    Room room;
    room.type({"create /lock", "create /log"});
    EXPECT_EQ(room.loop->complete("hist"), std::vector<std::string>{"history"});
    EXPECT_EQ(room.loop->complete("get /lo"), (std::vector<std::string>{"/lock", "/log"}));
    EXPECT_TRUE(room.loop->complete("get /none/x").empty());
    room.type({"close"});
    EXPECT_TRUE(room.loop->complete("get /lo").empty());
}

TEST(ShellLoop, DroppedIdentitiesAreReportedAsJson) {
    std::ostringstream out, err;
    Printer printer(out, err);
    FakeDialer dialer;
    client::Options options;
    options.connect = *client::parseConnectString("one:2181");
    options.identities = {{"digest", "ops:secret"}};
    ShellLoop loop(dialer, options, true, printer, 20ms);
    Typed reader({"connect one:2181", "connect two:2181"}, false);
    EXPECT_EQ(loop.runLines(reader), kStatusOk);
    EXPECT_EQ(out.str(),
              "{\"connecting\":\"one:2181\"}\n{\"connecting\":\"two:2181\",\"identitiesDropped\":true}\n");
    EXPECT_NE(err.str().find("are not sent to other servers"), std::string::npos);
}

TEST(ShellLoop, AScriptIsNotReadBeyondTheCurrentLine) {
    std::istringstream in("ls /\r\nget /a\n");
    const auto reader = makePlainReader(in);
    EXPECT_EQ(reader->read({}), "ls /");
    EXPECT_EQ(in.tellg(), 5) << "a program that drives the shell waits for the response";
    EXPECT_EQ(reader->read({}), "get /a");
    EXPECT_EQ(reader->read({}), std::nullopt);
}

TEST(ShellLoop, AnOverlongLineEndsAScript) {
    Room room;
    std::istringstream in("create /a\n" + std::string(kLineLimit + 1, 'x') + "\ncreate /b\n");
    EXPECT_EQ(room.loop->runLines(*makePlainReader(in)), kStatusUsage);
    EXPECT_EQ(room.out.str(), "Created /a\n");
    EXPECT_NE(room.err.str().find("longer than the limit of 16 MiB"), std::string::npos);
}

namespace {

// Presses Ctrl-C when the first command is handed to the session.
class InterruptingDialer : public FakeDialer {
  public:
    struct Interrupting : FakeConnection {
        using FakeConnection::FakeConnection;
        void use(std::function<void(client::Client&)> work) override {
            if (!std::exchange(pressed, true)) std::raise(SIGINT);
            FakeConnection::use(std::move(work));
        }
        bool pressed = false;
    };
    std::shared_ptr<Connection> dial(client::Options options,
                                     std::function<void(const client::Status&)> onStatus) override {
        FakeDialer::dial(std::move(options), std::move(onStatus));
        return std::make_shared<Interrupting>(*this);
    }
};

} // namespace

TEST(ShellLoop, CtrlCStopsASubtreeCommandAndEndsOnlyAScript) {
    const auto previous = std::signal(SIGINT, SIG_DFL);
    for (const bool terminal : {false, true}) {
        std::ostringstream out, err;
        Printer printer(out, err);
        InterruptingDialer dialer;
        client::Options options;
        options.connect = *client::parseConnectString("one:2181");
        ShellLoop loop(dialer, options, false, printer, 20ms);
        Typed reader({"find /", "create /after", "find /after"}, terminal);
        EXPECT_EQ(loop.runLines(reader), terminal ? kStatusOk : kStatusInterrupted);
        EXPECT_TRUE(err.str().starts_with("Interrupted.")) << err.str();
        EXPECT_EQ(out.str(), terminal ? "Created /after\n/after\n" : "");
    }
    EXPECT_EQ(std::signal(SIGINT, previous), SIG_DFL) << "between commands, Ctrl-C ends the process";
}

TEST(ShellLoop, CtrlCReturnsToThePromptFromEveryCommand) {
    const auto previous = std::signal(SIGINT, SIG_DFL);
    for (const bool reachable : {true, false})
        for (const char* line : {"deleteall /a", "setAcl -R /a world:anyone:r", "delete /a", "get /a"}) {
            std::ostringstream out, err;
            Printer printer(out, err);
            InterruptingDialer dialer;
            dialer.reachable = reachable;
            client::Options options;
            options.connect = *client::parseConnectString("one:2181");
            ShellLoop loop(dialer, options, false, printer, 20ms);

            Typed reader({line, "printwatches"}, true);
            EXPECT_EQ(loop.runLines(reader), kStatusOk) << line;
            EXPECT_NE(err.str(), "") << line;
            EXPECT_EQ(out.str(), "printwatches is on\n") << line;
        }
    std::signal(SIGINT, previous);
}

} // namespace zk::viv
