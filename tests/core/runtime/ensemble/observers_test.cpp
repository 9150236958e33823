#include "ensemble/observers.h"

#include <gtest/gtest.h>

namespace zk::ensemble {
namespace {

// Records the notifications that it receives.
struct RecordingObserver : Observer {
    void event(const trace::Event& event) override { text += sentence(event).english() + "; "; }
    void changed() override { text += "changed; "; }
    std::string text;
};

trace::Event event(trace::What what) {
    return {{}, {}, 1, std::move(what)};
}

TEST(Observers, AreAllToldUntilTheirSubscriptionEnds) {
    Observers observers;
    RecordingObserver one, two;
    auto first = observers.subscribe(one);
    const auto second = observers.subscribe(two);
    observers.event(event(trace::Serving{1}));
    auto copy = std::exchange(first, nullptr);
    observers.changed();
    copy.reset();
    observers.event(event(trace::Serving{2}));
    EXPECT_EQ(one.text, "serving clients in epoch 1; changed; ");
    EXPECT_EQ(two.text, "serving clients in epoch 1; changed; serving clients in epoch 2; ");
}

TEST(Observers, HearOfTransactionsIfTheyListen) {
    Observers observers;
    RecordingObserver one, two;
    const auto first = observers.subscribe(one), second = observers.subscribe(two);
    EXPECT_FALSE(observers.wantTransactions());
    auto listening = observers.listenToTransactions(one);
    EXPECT_TRUE(observers.wantTransactions());
    observers.event(event(trace::Committed{Zxid(1, 1)}));
    observers.event(event(trace::Serving{1}));
    EXPECT_EQ(one.text, "committed 0x100000001; serving clients in epoch 1; ") << "each once, in order";
    EXPECT_EQ(two.text, "serving clients in epoch 1; ");
    listening.reset();
    EXPECT_FALSE(observers.wantTransactions());
    observers.changed();
    EXPECT_TRUE(one.text.ends_with("changed; ")) << "it still watches the rest";
}

TEST(Observers, MayKeepASubscriptionLongerThanTheEnsembleLives) {
    RecordingObserver told;
    auto observers = std::make_unique<Observers>();
    auto subscription = observers->subscribe(told);
    observers.reset();
    subscription.reset();
    EXPECT_EQ(told.text, "");
}

} // namespace
} // namespace zk::ensemble
