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

// A simulated ensemble goes on by so much at a time: acts come so soon after what they wait for.
constexpr Duration kMoment = 1ms;
// Among real servers the time, and a client's answer, are looked at so often.
constexpr Duration kGlance = 20ms;
// A client that has no answer by then is left waiting, and the step goes on.
constexpr Duration kAnswerPatience = 2s;

// Calls `request` with a function, and waits until that is called.
template <class T>
T waitFor(const std::function<void(std::function<void(T)>)>& request) {
    const auto told = std::make_shared<std::promise<T>>();
    request([told](T outcome) { told->set_value(std::move(outcome)); });
    return told->get_future().get();
}

} // namespace

// What is known of the ensemble and its clients, as it is told on threads of theirs.
//
// It reads what the servers tell event by event, and no further than to where a step's conditions hold: real
// servers are LOOKING for less than a millisecond, and have decided long before anybody could ask them.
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
        if (givenUp) return; // nobody reads on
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
    // False: it was like that before.
    bool setLink(const ensemble::Link& link, bool cut) {
        const std::lock_guard lock(mutex_);
        const std::pair ends(link.from, link.to);
        return cut ? scene_.cuts.insert(ends).second : scene_.cuts.erase(ends) > 0;
    }

    // An act is about to begin: what the servers told before has nothing to do with it.
    void beginAct(const std::vector<Condition>& until) {
        const std::lock_guard lock(mutex_);
        readAll();
        heldBefore_ = unmet(until, situation()).empty();
    }
    // From now on these conditions are looked at whenever something happens. Where they held before the last
    // act, they must do so when it is done.
    void await(const std::vector<Condition>& until) {
        const std::lock_guard lock(mutex_);
        if (std::exchange(heldBefore_, false)) readAll();
        until_ = &until;
        since_ = now();
        met_ = false;
        look();
    }
    // Waits until they hold, or a little.
    void glance() {
        std::unique_lock lock(mutex_);
        woken_.wait_for(lock, kGlance, [this] { return met_; });
    }
    bool isMet() {
        const std::lock_guard lock(mutex_);
        look();
        return met_;
    }
    // What does not hold; and nothing is awaited any more.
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
    std::mutex mutex_; // of what follows
    std::condition_variable woken_;
    std::deque<trace::Event> unread_;
    ensemble::ElectionScene scene_; // after all that was read
    Holdings holdings_;
    std::vector<Said> said_;
    std::size_t stepFrom_ = 0; // of what was said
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

// --- Acts ---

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
    struct Last { // that it was told
        client::SessionState state = client::SessionState::Connecting;
        bool met = false; // there has been a server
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

// The answer may come later than the next act, where there is no majority.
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
        // It lives as long as the client keeps the watcher.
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
    while (!*answered && now() - asked < kAnswerPatience && !watch_->givenUp);
    return {};
}

// --- Steps ---

Played Player::play(const Step& step) {
    // What this step does is no part of the last moment of the one before.
    if (std::exchange(hasPlayed_, true)) pass();
    Played played;
    played.from = now();
    watch_->beginStep();
    for (const Act& act : step.acts) {
        if (watch_->givenUp) break; // the ensemble is somebody else's by now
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
    if (watch_->givenUp) return Core::tr("The lesson was given up.");
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(now() - since).count();
    if (open.empty())
        return Core::tr("Within %1 s the step's conditions never held at the same time.", waited);
    return Core::tr("After %1 s this does not hold: %2.", waited, open);
}

Sentence Player::check(const std::vector<Condition>& conditions) {
    std::string open;
    // Real servers do not stand still for it: a write may be under way.
    for (const Instant since = now();; pass()) {
        watch_->takeAllAsOneStep();
        open = watch_->unmetNow(conditions);
        if (open.empty() || on_.ensemble->timeline() != nullptr || now() - since >= kAnswerPatience) break;
    }
    return open.empty() ? Sentence() : Core::tr("At the end this does not hold: %1.", open);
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
