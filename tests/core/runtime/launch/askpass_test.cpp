// The desk that takes ssh's questions: who is heard, what is answered, and its limits.
#include "launch/askpass.h"

#include "launch/tunnel.h"
#include "net/loop_thread.h"
#include "tests/core/runtime/host/fixture.h"

#include <sstream>

namespace zk::launch {
namespace {

class Askpass : public ::testing::Test {
  protected:
    Askpass() {
        std::promise<std::string> told;
        thread.post([&] {
            const auto take = [this](const AskpassDesk::Prompt& prompt, const AskpassDesk::Answer& answer) {
                const std::lock_guard lock(mutex);
                prompts.push_back(prompt.text);
                answer(reply);
            };
            desk = *AskpassDesk::open(thread.loop(), {take, [](std::uint64_t) {}});
            told.set_value(desk->environment("program").at("VIVARIUM_ASKPASS"));
        });
        std::istringstream parts(told.get_future().get());
        parts >> port >> token;
    }
    ~Askpass() override {
        thread.post([this] { desk.reset(); });
        thread.finish();
    }
    std::string ask(const std::string& bytes) {
        host::Raw raw(port);
        raw.send(bytes);
        return raw.readAll();
    }
    std::size_t asked() {
        const std::lock_guard lock(mutex);
        return prompts.size();
    }

    std::mutex mutex;
    std::vector<std::string> prompts;
    std::optional<std::string> reply = "yes";
    std::uint16_t port = 0;
    std::string token;
    std::unique_ptr<AskpassDesk> desk; // the thread's
    net::LoopThread thread;
};

TEST_F(Askpass, AQuestionIsAnsweredOrRefused) {
    EXPECT_EQ(ask(token + "\n9\npassword?"), "+yes");
    EXPECT_EQ(prompts.at(0), "password?");
    reply = std::nullopt;
    EXPECT_EQ(ask(token + "\n9\npassword?"), "-");
}

TEST_F(Askpass, WhoDoesNotKnowTheTokenIsNotHeard) {
    EXPECT_EQ(ask("guess\n9\npassword?"), "");
    EXPECT_EQ(ask("\n9\npassword?"), "");
    EXPECT_EQ(ask(token + "\nnine\npassword?"), "");
    EXPECT_EQ(asked(), 0u);
}

TEST_F(Askpass, APromptHasALargestSize) {
    EXPECT_EQ(ask(token + "\n" + std::to_string(kPromptMax) + "\n" + std::string(kPromptMax, 'x')), "+yes");
    EXPECT_EQ(ask(token + "\n" + std::to_string(kPromptMax + 1) + "\n" + std::string(kPromptMax + 1, 'x')),
              "");
    EXPECT_EQ(asked(), 1u);
}

TEST_F(Askpass, NoMoreThanTheLimitAreHeardAtATime) {
    std::vector<std::unique_ptr<host::Raw>> waiting;
    for (std::size_t each = 0; each < kVisitorsMax; ++each)
        waiting.push_back(std::make_unique<host::Raw>(port));
    host::Raw oneMore(port);
    EXPECT_TRUE(oneMore.closed());
    waiting.front()->send(token + "\n1\nx");
    EXPECT_EQ(waiting.front()->readAll(), "+yes") << "the others are";
}

TEST(Tunnels, CarryALargestNumberOfServers) {
    net::Loop loop;
    std::vector<client::Address> servers;
    for (std::size_t each = 0; each <= kForwardsMax; ++each)
        servers.push_back({"zk" + std::to_string(each), 2181});
    TunnelOptions options;
    options.host = "jump";
    const auto tunnel = makeTunnels({"no-such-ssh", "", {}})(loop, options, servers);
    std::string last, beyond;
    tunnel->find(servers[kForwardsMax - 1], [&](auto found) { last = found.error().message(); });
    tunnel->find(servers[kForwardsMax], [&](auto found) { beyond = found.error().message(); });
    EXPECT_NE(last.find("the ssh program was not found"), std::string::npos) << last;
    EXPECT_NE(beyond.find("at most 64 servers"), std::string::npos) << beyond;
}

} // namespace
} // namespace zk::launch
