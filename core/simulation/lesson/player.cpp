#include "lesson/player.h"

#include "base/error_message.h"
#include "client/hosts.h"
#include "ensemble/group.h"
#include "lesson/exercise.h"
#include "lesson/player_monitor.h"
#include "shell/print.h"
#include "shell/run.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <string_view>
#include <utility>
#include <variant>

namespace zk::lesson {

using namespace std::chrono_literals;
using ensemble::LinkVerb;
using ensemble::Timeline;

namespace {

// A simulation advances in steps of this length, so an action follows its trigger within this time.
constexpr Duration kTimeSlice = 1ms;
// The step length for Step::precise. It must not exceed the shortest delay of the simulated network.
constexpr Duration kPreciseTimeSlice = 100us;
// A turn has a fixed length, so its slices only decide how often the znodes are sampled.
constexpr Duration kTurnTimeSlice = 250ms;
// A step in which the overview moves a message takes at least this long, so that it can be played.
constexpr Duration kShortestMovement = 20us;
// If a client has no response after this time, the step continues and the request stays pending.
constexpr Duration kResponseTimeout = 2s;

// Calls `request` with a callback, and blocks until the callback is called.
template <class T>
T waitFor(const std::function<void(std::function<void(T)>)>& request) {
    const auto told = std::make_shared<std::promise<T>>();
    request([told](T outcome) { told->set_value(std::move(outcome)); });
    return told->get_future().get();
}

// Advances a simulation to `end` in slices, and stops early if `stop` returns true after a slice. The slices
// follow each other on the simulation's thread, because a thread switch for each would be slow.
void runInSlices(Timeline& timeline, Instant end, Duration slice, std::function<bool()> stop,
                 std::function<void()> done) {
    timeline.runTo(std::min(end, timeline.now() + slice),
                   [&timeline, end, slice, stop = std::move(stop), done = std::move(done)] {
                       if (timeline.now() >= end || stop()) return done();
                       runInSlices(timeline, end, slice, stop, done);
                   });
}

// Returns true if the moment at which the conditions are met is that of a server's event.
bool endsAtAnEvent(const std::vector<Condition>& until) {
    const auto isOfServers = [](const Condition& each) {
        return each.topic != Condition::Topic::Client && each.topic != Condition::Topic::Time;
    };
    return followsProtocol(until) || (!until.empty() && std::ranges::all_of(until, isOfServers));
}

} // namespace

struct Player::Client {
    std::shared_ptr<ensemble::Dialer::Connection> connection;
    ClientTracker::Connection id = 0;
    ensemble::Scriptable::Connection* scripted = nullptr; // This is `connection`, if it is simulated.
};

Player::Player(const ServerCounts& seats, std::uint64_t seed, ensemble::Stage::Opened on)
    : seed_(seed), on_(std::move(on)), simulation_(dynamic_cast<ensemble::Scriptable*>(on_.ensemble.get())),
      monitor_(std::make_shared<StepMonitor>(seats, on_.ensemble->timeline())),
      events_(on_.ensemble->subscribe(*monitor_)),
      transactions_(on_.ensemble->listenToTransactions(*monitor_)) {}

Player::~Player() = default;

void Player::cancel() {
    monitor_->cancelled = true;
}

Instant Player::now() const {
    return monitor_->now();
}

void Player::advance() {
    advanceUntil(now() + kTimeSlice, precise_ ? kPreciseTimeSlice : kTimeSlice);
}

// A simulation stops before `end` if the step's conditions are met after a slice. From `earliest` on, it also
// stops if a server has reported anything, because the znodes may have changed. Real time just passes.
void Player::advanceUntil(Instant end, Duration slice, Instant earliest) {
    Timeline* const timeline = on_.ensemble->timeline();
    if (timeline == nullptr) return monitor_->waitBriefly();

    const auto stops = [watch = monitor_, earliest, events = monitor_->eventCount.load()] {
        return watch->cancelled || watch->isMet() ||
               (watch->now() >= earliest && watch->eventCount != events);
    };
    const auto tree = waitFor<ensemble::Scriptable::Znodes>([&](const auto& done) {
        runInSlices(*timeline, end, slice, stops,
                    [simulation = simulation_, done] { simulation->readTree({}, done); });
    });
    if (!tree) return;
    auto [seen, at] = monitor_->track([&](ClientTracker& tracker) { return tracker.sample(*tree, now()); });
    if (seen == znodes_) return;
    znodeChanges_.push_back(changeBetween(znodes_, seen, at));
    znodes_ = std::move(seen);
}

// --- Actions ---

Result<void> Player::perform(const Action::OnServers& action, StepResult&) {
    using Done = std::function<void(Sentence)>;
    if (action.all)
        return toResult(
            waitFor<Sentence>([&](Done done) { on_.ensemble->actOnAll(action.verb, std::move(done)); }));
    Sentence problems;
    for (const Sid sid : action.servers)
        problems = ensemble::joined(problems, waitFor<Sentence>([&](Done done) {
                                        on_.ensemble->act(action.verb, sid, std::move(done));
                                    }));
    return toResult(problems);
}

Result<void> Player::perform(const Action::OnLinks& action, StepResult& played) {
    const bool cut = action.verb == LinkVerb::Cut;
    for (const ensemble::Link& link : action.links) {
        if (!monitor_->setLink(link, cut)) continue;
        played.links.push_back({now(), link, cut});
        if (const Sentence problem = waitFor<Sentence>([&](std::function<void(Sentence)> done) {
                on_.ensemble->actOnLink(action.verb, link.from, link.to, std::move(done));
            }))
            return makeError(problem);
    }
    return {};
}

client::Options Player::optionsFor(const Action::ByClient& action) const {
    client::Options options;
    client::Address first;
    for (const ensemble::ServerView& server : on_.ensemble->view().servers) {
        if (server.sid == action.at) first = {server.host, server.clientPort};
        if (!action.at || action.movable || server.sid == *action.at)
            options.connect.servers.push_back({server.host, server.clientPort});
    }

    // A client shuffles its servers, so its seed decides where it starts.
    options.seed = seed_ + clients_.size();
    while (action.movable && client::Hosts(options.connect.servers, {}, options.seed).pass() != first)
        ++options.seed;
    return options;
}

Player::Client& Player::connect(const Action::ByClient& action) {
    auto& known = clients_[action.client];
    if (known != nullptr) return *known;

    const std::vector<ensemble::ServerView> servers = on_.ensemble->view().servers;
    struct Last { // The last status that the client reported.
        client::SessionState state = client::SessionState::Connecting;
        bool met = false; // True after the first change of state.
    };
    const auto last = std::make_shared<Last>();
    const auto id =
        monitor_->track([&](ClientTracker& tracker) { return tracker.connect(action.client, now()); });

    const auto onStatus = [watch = monitor_, name = action.client, id, servers,
                           last](const client::Status& status) {
        const auto server = std::ranges::find_if(servers, [&](const ensemble::ServerView& each) {
            return status.server == client::Address{each.host, each.clientPort};
        });
        const Sid sid = server == servers.end() ? 0 : server->sid;
        watch->track([&](ClientTracker& tracker) { tracker.setStatus(id, status, sid, watch->now()); });

        if (status.state == std::exchange(last->state, status.state)) return;
        if (std::exchange(last->met, true))
            watch->addLine(name, std::string(shell::zkCliName(status.state)), false);
    };

    if (simulation_ == nullptr) {
        known = std::make_shared<Client>(Client{on_.dialer->dial(optionsFor(action), onStatus), id});
    } else {
        const auto scripted = simulation_->dialScripted(optionsFor(action), onStatus);
        known = std::make_shared<Client>(Client{scripted, id, scripted.get()});
    }
    return *known;
}

Result<void> Player::perform(const Action::OnClient& action, StepResult&) {
    const auto found = clients_.find(action.client);
    if (found == clients_.end()) return makeError(Core::tr("Client %1 has already quit.", action.client));
    if (simulation_ == nullptr)
        return makeError(Core::tr("Only a simulated client can be paused. Run the lesson without --live."));

    monitor_->track([&](ClientTracker& tracker) { tracker.setPaused(action.client, action.pauses, now()); });
    found->second->scripted->setPaused(action.pauses);
    advanceUntil(now(), kTimeSlice); // Waits until the simulation has done that.
    return {};
}

// If there is no quorum, the response may arrive after the next action has started.
Result<void> Player::perform(const Action::ByClient& action, StepResult&) {
    const Instant asked = now(); // Read first, because a simulated client advances time on its own thread.
    monitor_->addLine(action.client, action.line, true);
    if (action.command.spec->verb == shell::Verb::Quit) {
        const auto session = monitor_->track(
            [&](ClientTracker& tracker) { return tracker.quit(action.client, action.line, asked); });
        clients_.erase(action.client);
        advanceUntil(asked + kTimeSlice, kTimeSlice);
        monitor_->track([&](ClientTracker& tracker) { tracker.closed(action.client, session, asked); });
        return {};
    }

    const auto number = monitor_->track(
        [&](ClientTracker& tracker) { return tracker.command(action.client, action.line, asked); });
    const auto answered = std::make_shared<std::atomic<bool>>(false);
    const Client& sender = connect(action);

    const auto request = [watch = monitor_, action, id = sender.id, number,
                          answered](client::Client& client) {
        const auto added = std::make_shared<std::optional<SceneWatch>>(); // Known once there is a response.
        const auto watched = [watch, name = action.client, id, added](const client::WatchEvent& event) {
            if (*added)
                watch->track(
                    [&](ClientTracker& tracker) { tracker.notify(id, **added, event, watch->now()); });
            watch->addLine(name, std::string(jute::name(event.type)) + " " + event.path, false);
        };

        const shell::Runner runner{client, false, watched, {}, {.isZkCli = true}};
        runner.run(action.command, [=](const shell::Outcome& outcome) {
            *added = watchSetBy(action, outcome);
            watch->track(
                [&](ClientTracker& tracker) { tracker.respond(id, number, outcome, *added, watch->now()); });
            watch->addLine(action.client, outcome.out + outcome.err, false);
            *answered = true;
        });
    };
    if (awaitsResponse_ || sender.scripted == nullptr)
        sender.connection->use(request);
    else
        sender.scripted->send(request);

    advanceUntil(awaitsResponse_ ? asked + kTimeSlice : asked, kTimeSlice);
    while (awaitsResponse_ && !*answered && now() - asked < kResponseTimeout && !monitor_->cancelled)
        advance();
    return {};
}

// Real servers that were just started may take different times to join. One that joined after a client's
// write would receive a snapshot, unlike in the simulation. Without a quorum, this function times out.
void Player::awaitStartedServers() {
    const auto isJoining = [](const ensemble::ServerView& server) {
        return ensemble::isAwake(server.state) && !server.serving;
    };
    const Instant since = now();
    while (std::ranges::any_of(on_.ensemble->view().servers, isJoining) && now() - since < kResponseTimeout &&
           !monitor_->cancelled)
        advance();
}

// --- Steps ---

StepResult Player::play(const Step& step) {
    // Advances time first, so that this step's actions do not share an instant with the end of the previous
    // step.
    const bool wasPrecise = std::exchange(precise_, step.precise);
    const bool isFirst = !std::exchange(hasPlayed_, true);
    if (!isFirst) advanceUntil(now() + (wasPrecise || precise_ ? Duration(1us) : kTimeSlice), kTimeSlice);

    StepResult played;
    played.from = now();
    const bool ofProtocol = followsProtocol(step.until);
    monitor_->beginStep(step);

    // Real servers have kept running since the last turn, and may have met goals that this action will undo.
    const bool metGoalsMeanwhile =
        step.turn && on_.ensemble->timeline() == nullptr && awardGoals(step.turn->goals);

    bool startedServers = false; // True if the previous action did.
    for (const Action& action : step.actions) {
        if (monitor_->cancelled) break; // The user has taken over the ensemble.
        if (startedServers && std::holds_alternative<Action::ByClient>(action.what) &&
            !on_.ensemble->timeline())
            awaitStartedServers();
        const auto* const onServers = std::get_if<Action::OnServers>(&action.what);
        startedServers = onServers != nullptr && onServers->verb == ensemble::Verb::Start;

        const bool alreadyMet = monitor_->beginAction(step.until);
        // The step may have to end while the last action's request is still in progress.
        awaitsResponse_ = !ofProtocol || alreadyMet || &action != &step.actions.back();
        const auto performed =
            std::visit([&](const auto& what) { return perform(what, played); }, action.what);
        if (performed) continue;
        played.problem = Core::tr("“%1”: %2", action.line, performed.error());
        break;
    }

    if (step.turn)
        finishTurn(metGoalsMeanwhile ? Turn{step.turn->line, kActionTime, step.turn->goals} : *step.turn);
    else if (!played.problem)
        played.problem = errorMessage(await(step));
    played.goalsMet = goalsMet_;
    if (step.view == View::Overview && !step.messages.empty() && now() < played.from + kShortestMovement)
        advanceUntil(played.from + kShortestMovement, kTimeSlice);
    played.until = now();
    // Real servers run ahead of the event that ended the step, and what they sent since counts for the next.
    const bool runsAhead = on_.ensemble->timeline() == nullptr && endsAtAnEvent(step.until);
    if (!isIdle(step)) monitor_->countMessagesFrom(runsAhead ? Instant() : played.until - kPreciseTimeSlice);

    played.transcript = monitor_->stepTranscript();
    played.znodeChanges = std::exchange(znodeChanges_, {});
    played.clientChanges = monitor_->track([](ClientTracker& tracker) { return tracker.takeChanges(); });
    played.isSetUp =
        isFirst && std::ranges::any_of(on_.ensemble->view().servers, &ensemble::ServerView::serving);
    return played;
}

Result<void> Player::await(const Step& step) {
    const Instant since = now();
    monitor_->await(step.until);
    while (!monitor_->isMet() && now() - since < step.within && !monitor_->cancelled)
        advanceUntil(since + step.within, precise_ ? kPreciseTimeSlice : kTimeSlice, now() + kTimeSlice);
    const bool met = monitor_->isMet();
    const std::string open = monitor_->unmetNow(step.until);
    if (met) return {};
    if (monitor_->cancelled) return makeError(Core::tr("The lesson was cancelled."));
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(now() - since).count();
    if (open.empty())
        return makeError(Core::tr(
            "Timed out after %1 s. The step's conditions were never all true at the same time.", waited));
    return makeError(Core::tr("Timed out after %1 s. Unmet conditions: %2.", waited, open));
}

// --- Goals ---

bool Player::meetsNextGoal(const std::vector<Goal>& goals) {
    return goalsMet_ < goals.size() && monitor_->meetsGoal(goals[goalsMet_].when);
}

bool Player::hasSettledGoal(const std::vector<Goal>& goals) {
    if (!meetsNextGoal(goals)) goalUnmetAt_ = now();
    return now() - goalUnmetAt_ > kActionTime;
}

// Counts each further goal that holds now. Returns true if there was one.
bool Player::awardGoals(const std::vector<Goal>& goals) {
    const std::size_t before = goalsMet_;
    for (; meetsNextGoal(goals); ++goalsMet_)
        monitor_->beginGoal(goals[goalsMet_].when);
    goalUnmetAt_ = now();
    return goalsMet_ > before;
}

// Goals are checked only at the end of a turn, so that a brief state, such as an election, does not count.
void Player::finishTurn(const Turn& turn) {
    const bool isReal = on_.ensemble->timeline() == nullptr;
    const Instant end = now() + turn.length;
    goalUnmetAt_ = now();
    while (now() < end && !monitor_->cancelled) {
        advanceUntil(end, kTurnTimeSlice, now());
        if (isReal && hasSettledGoal(turn.goals)) break;
    }
    if (isReal) awaitStartedServers();

    awardGoals(turn.goals);
    monitor_->endTurn();
}

Result<void> Player::check(const std::vector<Condition>& conditions) {
    // A check counts the whole lesson as one step, which would let earlier messages end the next step.
    if (conditions.empty()) return {};
    std::string open;
    // Real servers keep running and a write may be in flight, so the check is retried for a while.
    for (const Instant since = now();; advance()) {
        monitor_->takeAllAsOneStep();
        open = monitor_->unmetNow(conditions);
        if (open.empty() || on_.ensemble->timeline() != nullptr || now() - since >= kResponseTimeout) break;
    }
    if (open.empty()) return {};
    return makeError(Core::tr("The final check of the lesson failed. Unmet conditions: %1.", open));
}

LessonResult play(const Lesson& lesson, ensemble::Stage::Opened on) {
    LessonResult story;
    Player player(lesson.seats, lesson.seed, std::move(on));
    for (const Step& step : lesson.steps) {
        story.steps.push_back(player.play(step));
        if (const Sentence& problem = story.steps.back().problem) {
            story.problem = Core::tr("Step %1, “%2”: %3", story.steps.size(), step.title.in(false), problem);
            return story;
        }
    }
    story.problem = errorMessage(player.check(lesson.atEnd));
    return story;
}

} // namespace zk::lesson
