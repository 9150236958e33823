#include "lesson/player.h"

#include "ensemble/group.h"
#include "shell/print.h"
#include "shell/run.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>
#include <span>
#include <string_view>
#include <utility>

namespace zk::lesson {

using namespace std::chrono_literals;
using ensemble::LinkVerb;
using ensemble::Timeline;

namespace {

// A simulation advances in steps of this length, so an action follows its trigger within this time.
constexpr Duration kMoment = 1ms;
// With real servers, the clock and the clients' responses are checked at this interval.
constexpr Duration kGlance = 20ms;
// If a client has no response after this time, the step continues and the request stays pending.
constexpr Duration kResponseTimeout = 2s;

// Calls `request` with a callback, and blocks until the callback is called.
template <class T>
T waitFor(const std::function<void(std::function<void(T)>)>& request) {
    const auto told = std::make_shared<std::promise<T>>();
    request([told](T outcome) { told->set_value(std::move(outcome)); });
    return told->get_future().get();
}

} // namespace

// Tracks the state of the ensemble and its clients, which report from their own threads.
//
// Events are applied one at a time, and only until the step's conditions are met. Polling would miss short
// states: real servers are LOOKING for less than a millisecond.
class Player::Watch : public ensemble::Observer {
  public:
    Watch(const Seats& seats, Timeline* timeline) : timeline_(timeline) {
        for (const Sid sid : seats.all()) {
            ensemble::Seat seat;
            seat.observer = sid > seats.servers;
            scene_.seat(sid, seat);
        }
    }

    void event(const trace::Event& event) override {
        if (givenUp) return; // Further events would never be read.
        const std::lock_guard lock(mutex_);
        unread_.push_back(event);
        look();
    }
    void changed() override {}

    Instant now() const {
        return timeline_ != nullptr ? timeline_->now()
                                    : Instant(std::chrono::steady_clock::now().time_since_epoch());
    }
    void say(const std::string& client, std::string text, bool typed) {
        const std::lock_guard lock(mutex_);
        while (text.ends_with('\n'))
            text.pop_back();
        latest_ = std::max(latest_, now());
        if (!text.empty()) said_.push_back({latest_, client, std::move(text), typed});
        look();
    }
    // Returns false if the link was already in that state.
    bool setLink(const ensemble::Link& link, bool cut) {
        const std::lock_guard lock(mutex_);
        const std::pair ends(link.from, link.to);
        return cut ? scene_.cuts.insert(ends).second : scene_.cuts.erase(ends) > 0;
    }

    // Call this before each action. It applies all earlier events, so that they are not attributed to the
    // action.
    void beginAct(const std::vector<Condition>& until) {
        const std::lock_guard lock(mutex_);
        readAll();
        heldBefore_ = unmet(until, situation()).empty();
    }
    // Starts checking these conditions after every event. If they were already true before the last action,
    // they must still be true after all the events received so far.
    void await(const std::vector<Condition>& until) {
        const std::lock_guard lock(mutex_);
        if (std::exchange(heldBefore_, false)) readAll();
        until_ = &until;
        since_ = now();
        met_ = false;
        look();
    }
    // Blocks until the conditions are met, or for kGlance at most.
    void glance() {
        std::unique_lock lock(mutex_);
        woken_.wait_for(lock, kGlance, [this] { return met_; });
    }
    bool isMet() {
        const std::lock_guard lock(mutex_);
        look();
        return met_;
    }
    // Stops waiting, and returns the conditions that are not met.
    std::string unmetNow(const std::vector<Condition>& all) {
        const std::lock_guard lock(mutex_);
        until_ = nullptr;
        met_ = false;
        return unmet(all, situation());
    }

    void beginStep() {
        const std::lock_guard lock(mutex_);
        stepFrom_ = said_.size();
    }
    void takeAllAsOneStep() {
        const std::lock_guard lock(mutex_);
        readAll();
        stepFrom_ = 0;
    }
    std::vector<Said> saidInStep() {
        const std::lock_guard lock(mutex_);
        return {said_.begin() + std::ptrdiff_t(stepFrom_), said_.end()};
    }

    auto withHoldings(const auto& use) {
        const std::lock_guard lock(mutex_);
        return use(holdings_);
    }

    std::atomic<bool> givenUp = false;

  private:
    Situation situation() const {
        return {scene_, std::span(said_).subspan(stepFrom_), std::max(now(), latest_) - since_};
    }
    void readNext() {
        scene_.take(unread_.front());
        latest_ = std::max(latest_, unread_.front().at);
        unread_.pop_front();
    }
    void readAll() {
        while (!unread_.empty())
            readNext();
    }
    void look() {
        if (until_ == nullptr || met_) return;
        while (!(met_ = unmet(*until_, situation()).empty()) && !unread_.empty())
            readNext();
        if (met_) woken_.notify_all();
    }

    Timeline* const timeline_;
    std::mutex mutex_; // Guards the members below.
    std::condition_variable woken_;
    std::deque<trace::Event> unread_;
    ensemble::ElectionScene scene_; // The state after all events read so far.
    Holdings holdings_;
    std::vector<Said> said_;
    std::size_t stepFrom_ = 0; // The index in said_ at which this step starts.
    Instant latest_{}, since_{};
    const std::vector<Condition>* until_ = nullptr;
    bool met_ = false, heldBefore_ = false;
};

Player::Player(const Seats& seats, std::uint64_t seed, ensemble::Stage::Opened on)
    : seed_(seed), on_(std::move(on)), watch_(std::make_shared<Watch>(seats, on_.ensemble->timeline())),
      events_(on_.ensemble->subscribe(*watch_)), transactions_(on_.ensemble->listenToTransactions(*watch_)) {}

Player::~Player() = default;

void Player::giveUp() {
    watch_->givenUp = true;
}

Instant Player::now() const {
    return watch_->now();
}

void Player::pass() {
    Timeline* const timeline = on_.ensemble->timeline();
    if (timeline == nullptr) return watch_->glance();
    auto seen = waitFor<std::optional<Znodes>>([&](const auto& done) {
        timeline->runTo(timeline->now() + kMoment, [] {});
        timeline->znodes([done, watch = watch_](const Timeline::Znodes& all) {
            if (!all) return done(std::nullopt);
            done(watch->withHoldings([&](const Holdings& held) { return held.on(*all); }));
        });
    });
    if (!seen || *seen == znodes_) return;
    znodeChanges_.push_back(changeBetween(znodes_, *seen, now()));
    znodes_ = std::move(*seen);
}

// --- Actions ---

Sentence Player::carryOut(const Act::OnServers& act, Played&) {
    using Done = std::function<void(Sentence)>;
    if (act.all)
        return waitFor<Sentence>([&](Done done) { on_.ensemble->actOnAll(act.verb, std::move(done)); });
    Sentence problems;
    for (const Sid sid : act.servers)
        problems = ensemble::joined(problems, waitFor<Sentence>([&](Done done) {
                                        on_.ensemble->act(act.verb, sid, std::move(done));
                                    }));
    return problems;
}

Sentence Player::carryOut(const Act::OnLinks& act, Played& played) {
    const bool cut = act.verb == LinkVerb::Cut;
    for (const ensemble::Link& link : act.links) {
        if (!watch_->setLink(link, cut)) continue;
        played.links.push_back({now(), link, cut});
        if (const Sentence problem = waitFor<Sentence>([&](std::function<void(Sentence)> done) {
                on_.ensemble->actOnLink(act.verb, link.from, link.to, std::move(done));
            }))
            return problem;
    }
    return {};
}

ensemble::Dialer::Connection& Player::client(const Act::OfClient& act) {
    auto& connection = clients_[act.client];
    if (connection != nullptr) return *connection;
    client::Options options;
    for (const ensemble::ServerView& server : on_.ensemble->view().servers)
        if (!act.at || server.sid == *act.at)
            options.connect.servers.push_back({server.host, server.clientPort});
    options.seed = seed_ + clients_.size();
    struct Last { // The last status that the client reported.
        client::SessionState state = client::SessionState::Connecting;
        bool met = false; // True after the first change of state.
    };
    connection =
        on_.dialer->dial(std::move(options), [watch = watch_, client = act.client,
                                              last = std::make_shared<Last>()](const client::Status& status) {
            watch->withHoldings([&](Holdings& held) { held.name(status.session, client); });
            if (status.state == std::exchange(last->state, status.state)) return;
            if (std::exchange(last->met, true))
                watch->say(client, std::string(shell::zkCliName(status.state)), false);
        });
    return *connection;
}

// If there is no quorum, the response may arrive after the next action has started.
Sentence Player::carryOut(const Act::OfClient& act, Played&) {
    watch_->say(act.client, act.line, true);
    if (act.command.spec->verb == shell::Verb::Quit) {
        clients_.erase(act.client);
        pass();
        return {};
    }
    const auto answered = std::make_shared<std::atomic<bool>>(false);
    client(act).use([watch = watch_, act, answered](client::Client& client) {
        const auto& words = act.command.arguments;
        const bool watches = act.command.has("w") || act.command.spec->verb == shell::Verb::AddWatch;
        // This token exists for as long as the client keeps the watcher.
        const auto left =
            watches && !words.empty()
                ? watch->withHoldings([&](Holdings& held) { return held.leave(act.client, words[0]); })
                : nullptr;
        const auto watched = [watch, name = act.client, left](const client::WatchEvent& event) {
            watch->say(name, std::string(jute::name(event.type)) + " " + event.path, false);
        };
        shell::Runner{client, false, watched}.run(
            act.command, [watch, name = act.client, answered](const shell::Outcome& outcome) {
                watch->say(name, outcome.out + outcome.err, false);
                *answered = true;
            });
    });
    const Instant asked = now();
    do
        pass();
    while (!*answered && now() - asked < kResponseTimeout && !watch_->givenUp);
    return {};
}

// --- Steps ---

Played Player::play(const Step& step) {
    // Advances time first, so that this step's actions do not share an instant with the end of the previous
    // step.
    if (std::exchange(hasPlayed_, true)) pass();
    Played played;
    played.from = now();
    watch_->beginStep();
    for (const Act& act : step.acts) {
        if (watch_->givenUp) break; // The user has taken over the ensemble.
        watch_->beginAct(step.until);
        const Sentence problem =
            std::visit([&](const auto& what) { return carryOut(what, played); }, act.what);
        if (!problem) continue;
        played.problem = Core::tr("“%1”: %2", act.line, problem);
        break;
    }
    if (!played.problem) played.problem = await(step);
    played.until = now();
    played.said = watch_->saidInStep();
    played.znodeChanges = std::exchange(znodeChanges_, {});
    return played;
}

Sentence Player::await(const Step& step) {
    const Instant since = now();
    watch_->await(step.until);
    while (!watch_->isMet() && now() - since < step.within && !watch_->givenUp)
        pass();
    const bool met = watch_->isMet();
    const std::string open = watch_->unmetNow(step.until);
    if (met) return {};
    if (watch_->givenUp) return Core::tr("The lesson was cancelled.");
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(now() - since).count();
    if (open.empty())
        return Core::tr("Timed out after %1 s. The step's conditions were never all true at the same time.",
                        waited);
    return Core::tr("Timed out after %1 s. Unmet conditions: %2.", waited, open);
}

Sentence Player::check(const std::vector<Condition>& conditions) {
    std::string open;
    // Real servers keep running and a write may be in flight, so the check is retried for a while.
    for (const Instant since = now();; pass()) {
        watch_->takeAllAsOneStep();
        open = watch_->unmetNow(conditions);
        if (open.empty() || on_.ensemble->timeline() != nullptr || now() - since >= kResponseTimeout) break;
    }
    return open.empty() ? Sentence()
                        : Core::tr("The final check of the lesson failed. Unmet conditions: %1.", open);
}

Story play(const Lesson& lesson, ensemble::Stage::Opened on) {
    Story story;
    Player player(lesson.seats, lesson.seed, std::move(on));
    for (const Step& step : lesson.steps) {
        story.steps.push_back(player.play(step));
        if (const Sentence& problem = story.steps.back().problem) {
            story.problem = Core::tr("Step %1, “%2”: %3", story.steps.size(), step.title.in(false), problem);
            return story;
        }
    }
    story.problem = player.check(lesson.atEnd);
    return story;
}

} // namespace zk::lesson
