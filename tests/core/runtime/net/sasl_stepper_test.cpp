#include "net/sasl_stepper.h"

#include <gtest/gtest.h>

#include <future>
#include <thread>

namespace zk::net {

namespace {

using StepResult = Result<std::optional<std::string>>;

// Returns its token. A step that may contact the KDC waits until `kdc` is ready.
class EchoExchange : public sasl::Exchange {
  public:
    explicit EchoExchange(bool blocks, std::shared_future<void> kdc = {})
        : blocks_(blocks), kdc_(std::move(kdc)) {}
    StepResult step(std::string_view token) override {
        ranOn = std::this_thread::get_id();
        started.set_value();
        if (kdc_.valid()) kdc_.wait();
        if (token == "throw") throw std::runtime_error("broken");
        return std::optional<std::string>(token);
    }
    bool isComplete() const override { return false; }
    bool mayBlock() const override { return blocks_; }
    bool mayContactKdc() const override { return kdc_.valid(); }
    std::string authenticatedName() const override { return {}; }
    std::string requestedName() const override { return {}; }

    std::thread::id ranOn;
    std::promise<void> started;

  private:
    bool blocks_;
    std::shared_future<void> kdc_;
};

// Runs one step, whose callback destroys the stepper.
StepResult stepOnce(Loop& loop, const std::shared_ptr<EchoExchange>& exchange, const std::string& token) {
    auto stepper = std::make_unique<SaslStepper>(loop, exchange);
    std::optional<StepResult> result;
    stepper->step(token, [&](StepResult stepped) {
        EXPECT_FALSE(stepper->isBusy());
        stepper.reset();
        result = std::move(stepped);
        loop.stop();
    });
    EXPECT_TRUE(!result && stepper->isBusy());
    loop.run([] {});
    return *result;
}

TEST(SaslStepper, OnlyAStepThatMayBlockLeavesTheLoopsThread) {
    for (const bool blocks : {false, true}) {
        Loop loop, second;
        const auto exchange = std::make_shared<EchoExchange>(blocks);
        EXPECT_EQ(stepOnce(loop, exchange, "token").value(), "token");
        EXPECT_EQ(exchange->ranOn != std::this_thread::get_id(), blocks);
        EXPECT_FALSE(stepOnce(second, std::make_shared<EchoExchange>(blocks), "throw"));
    }
}

TEST(SaslStepper, AKdcThatDoesNotRespondBlocksNothingElse) {
    std::promise<void> responds;
    const std::shared_future<void> kdc = responds.get_future();
    const auto never = [](const StepResult&) { ADD_FAILURE() << "a cancelled step called back"; };
    {
        Loop loop, second, third;
        std::vector<std::unique_ptr<SaslStepper>> steppers;
        for (std::size_t number = 0; number < kSaslThreads + kSaslQueueLimit; ++number) {
            const auto exchange = std::make_shared<EchoExchange>(true, kdc);
            const auto started = exchange->started.get_future();
            steppers.push_back(std::make_unique<SaslStepper>(loop, exchange));
            steppers.back()->step("", never);
            if (number < kSaslThreads) started.wait();
        }
        const auto refused = stepOnce(loop, std::make_shared<EchoExchange>(true, kdc), "");
        EXPECT_TRUE(!refused && sasl::isTemporary(refused.error().code));
        EXPECT_TRUE(stepOnce(second, std::make_shared<EchoExchange>(true), "a server's step"));

        SaslStepper(third, std::make_shared<EchoExchange>(false)).step("finished, but cancelled", never);
        EXPECT_TRUE(stepOnce(third, std::make_shared<EchoExchange>(false), ""));
    } // The steppers and their loop are destroyed while the threads are blocked.
    responds.set_value();
    Loop loop;
    EXPECT_TRUE(stepOnce(loop, std::make_shared<EchoExchange>(true, kdc), ""));
}

} // namespace

} // namespace zk::net
