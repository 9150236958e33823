// Decides when the conditions of a step are met. This header is private to Player. The member functions may
// be called on any thread.
#pragma once

#include "lesson/client_tracker.h"
#include "lesson/player.h"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <span>
#include <variant>

namespace zk::lesson {

// With real servers, the clock and the clients' responses are checked at this interval.
inline constexpr std::chrono::milliseconds kConditionPollInterval{20};

// Returns the message whose sending or receipt the event reports, if any.
inline std::optional<Message> messageOf(const trace::Event& event) {
    if (const auto* const vote = event.as<trace::VoteSent>())
        return Message{"VOTE", event.server, vote->to, false};
    if (const auto* const vote = event.as<trace::VoteReceived>())
        return Message{"VOTE", vote->from, event.server, true};
    if (const auto* const packet = event.as<trace::PacketSent>())
        return Message{jute::name(packet->type), event.server, packet->to, false};
    if (const auto* const packet = event.as<trace::PacketReceived>())
        return Message{jute::name(packet->type), packet->from, event.server, true};
    return std::nullopt;
}

inline void addOnce(std::vector<Message>& messages, const Message& message) {
    if (std::ranges::find(messages, message) == messages.end()) messages.push_back(message);
}

// Returns true for a step that only explains or asks. It leaves all events to the next step.
inline bool isIdle(const Step& step) {
    return step.actions.empty() && step.until.empty() && !step.turn;
}

// Tracks the state of the ensemble and its clients, which report from their own threads.
//
// Events are applied one at a time, and only until the step's conditions are met. Polling would miss short
// states: real servers are LOOKING for less than a millisecond. In a step that follows the protocol,
// the clients' output waits in the same queue, so that a response after the step's end counts for the next
// step.
//
// Real servers may also do things in another order than a lesson shows them: the leader can respond before
// the slower follower has logged the write. On real servers, a step without actions therefore also counts the
// messages and output of the protocol steps that precede it.
class Player::StepMonitor : public ensemble::Observer {
  public:
    StepMonitor(const ServerCounts& seats, ensemble::Timeline* timeline) : timeline_(timeline) {
        scene_.mostLogEntries = INT32_MAX; // A condition may ask for any entry, however old.
        for (const Sid sid : seats.all()) {
            ensemble::Seat seat;
            seat.observer = sid > seats.servers;
            scene_.setSeat(sid, seat);
        }
    }

    void event(const trace::Event& event) override {
        if (cancelled) return; // Further events would never be read.
        const std::lock_guard lock(mutex_);
        ++eventCount;
        tracker_.receiveEvent(event);
        unread_.emplace_back(event);
        checkConditions();
    }
    void changed() override {}

    Instant now() const {
        return timeline_ != nullptr ? timeline_->now()
                                    : Instant(std::chrono::steady_clock::now().time_since_epoch());
    }
    void addLine(const std::string& client, std::string text, bool typed) {
        const std::lock_guard lock(mutex_);
        while (text.ends_with('\n'))
            text.pop_back();
        latest_ = std::max(latest_, now());
        if (!text.empty()) {
            transcript_.push_back({latest_, client, std::move(text), typed});
            unread_.emplace_back(transcript_.size());
        }
        checkConditions();
    }
    // Returns false if the link was already in that state.
    bool setLink(const ensemble::Link& link, bool cut) {
        const std::lock_guard lock(mutex_);
        const std::pair ends(link.from, link.to);
        return cut ? scene_.cuts.insert(ends).second : scene_.cuts.erase(ends) > 0;
    }

    // Call this before each action. It applies all earlier events, so that they are not attributed to the
    // action. Returns true if the conditions are already met.
    bool beginAction(const std::vector<Condition>& until) {
        const std::lock_guard lock(mutex_);
        readAll();
        heldBefore_ = unmet(until, situation()).empty();
        return heldBefore_;
    }
    // Starts checking these conditions after every event. If they were already true before the last action,
    // they must still be true after all the events received so far.
    void await(const std::vector<Condition>& until) {
        const std::lock_guard lock(mutex_);
        if (std::exchange(heldBefore_, false)) readAll();
        until_ = &until;
        since_ = now();
        met_ = false;
        checkConditions();
    }
    // Blocks until the conditions are met, or for kConditionPollInterval at most.
    void waitBriefly() {
        std::unique_lock lock(mutex_);
        woken_.wait_for(lock, kConditionPollInterval, [this] { return met_; });
    }
    bool isMet() {
        const std::lock_guard lock(mutex_);
        checkConditions();
        return met_;
    }
    // Stops waiting, and returns the conditions that are not met.
    std::string unmetNow(const std::vector<Condition>& all) {
        const std::lock_guard lock(mutex_);
        until_ = nullptr;
        met_ = false;
        return unmet(all, situation());
    }

    // Returns true if the conditions of a goal are met after all the events received so far. They see the
    // output and messages since the last beginGoal(), or else from the first turn on.
    bool meetsGoal(const std::vector<Condition>& all) {
        const std::lock_guard lock(mutex_);
        readAll();
        const std::size_t first = std::max(goalRead_, turnEnd_.value_or(earlyFrom_));
        for (std::size_t index = first; index < transcript_.size(); ++index)
            goalOutput_.push_back(transcript_[index]);
        goalRead_ = transcript_.size();
        for (const Message& message : stepMessages_)
            addOnce(goalMessages_, message);
        return unmet(all, {scene_, goalOutput_, situation().passed, goalMessages_}).empty();
    }
    // One action can meet several goals, but one response or message cannot. The next goal therefore keeps
    // only those of this turn that do not match the conditions in `met`.
    void beginGoal(const std::vector<Condition>& met) {
        const std::lock_guard lock(mutex_);
        const auto hasMetGoal = [&](const TranscriptLine& line) {
            return std::ranges::any_of(met, [&](const Condition& each) {
                return each.topic == Condition::Topic::Client && each.client == line.client &&
                       each.holds({scene_, std::span(&line, 1)});
            });
        };
        const auto earlier = std::ptrdiff_t(std::exchange(earlierGoalOutput_, 0));
        goalOutput_.erase(goalOutput_.begin(), goalOutput_.begin() + earlier);
        std::erase_if(goalOutput_, hasMetGoal);

        std::erase_if(stepMessages_, [&](const Message& message) {
            return std::ranges::count(met, message.name, &Condition::message) > 0;
        });
        goalMessages_.clear();
    }
    // Output that arrives after this call counts for the next turn.
    void endTurn() {
        const std::lock_guard lock(mutex_);
        turnEnd_ = transcript_.size();
        earlierGoalOutput_ = goalOutput_.size();
    }

    void beginStep(const Step& step) {
        const std::lock_guard lock(mutex_);
        stepFrom_ = transcriptRead_ = transcriptEnd();
        if (isIdle(step)) return;
        if (timeline_ == nullptr && queuesOutput_ && step.actions.empty()) {
            for (const Message& message : previousMessages_)
                addOnce(stepMessages_, message);
        } else {
            earlyFrom_ = turnEnd_.value_or(stepFrom_);
        }
        queuesOutput_ = followsProtocol(step.until);
    }
    // Discards the messages that have been read, and will ignore the unread ones that are older than `from`.
    void countMessagesFrom(Instant from) {
        const std::lock_guard lock(mutex_);
        previousMessages_ = std::exchange(stepMessages_, {});
        messagesFrom_ = from;
    }
    std::vector<TranscriptLine> stepTranscript() {
        const std::lock_guard lock(mutex_);
        const std::span<const TranscriptLine> transcript = situation().transcript;
        return {transcript.begin(), transcript.end()};
    }
    void takeAllAsOneStep() {
        const std::lock_guard lock(mutex_);
        readAll();
        earlyFrom_ = stepFrom_ = 0;
        stepMessages_ = allMessages_;
    }

    auto track(const auto& use) {
        const std::lock_guard lock(mutex_);
        return use(tracker_);
    }

    std::atomic<bool> cancelled = false;
    std::atomic<std::size_t> eventCount = 0;

  private:
    std::size_t transcriptEnd() const { return queuesOutput_ ? transcriptRead_ : transcript_.size(); }
    Situation situation() const {
        return {scene_, std::span(transcript_).subspan(stepFrom_, transcriptEnd() - stepFrom_),
                std::max(now(), latest_) - since_, stepMessages_,
                std::span(transcript_).subspan(earlyFrom_, stepFrom_ - earlyFrom_)};
    }
    void readNext() {
        if (const auto* const event = std::get_if<trace::Event>(&unread_.front())) {
            scene_.applyEvent(*event);
            latest_ = std::max(latest_, event->at);
            if (const auto message = messageOf(*event)) {
                addOnce(allMessages_, *message);
                if (event->at >= messagesFrom_) addOnce(stepMessages_, *message);
            }
        } else {
            transcriptRead_ = std::max(transcriptRead_, std::get<std::size_t>(unread_.front()));
        }
        unread_.pop_front();
    }
    void readAll() {
        while (!unread_.empty())
            readNext();
    }
    void checkConditions() {
        if (until_ == nullptr || met_) return;
        while (!(met_ = unmet(*until_, situation()).empty()) && !unread_.empty())
            readNext();
        if (met_) woken_.notify_all();
    }

    ensemble::Timeline* const timeline_;
    std::mutex mutex_; // Guards the members below.
    std::condition_variable woken_;
    std::deque<std::variant<trace::Event, std::size_t>> unread_; // A number is a new size of transcript_.
    ensemble::ElectionScene scene_;                              // The state after all events read so far.
    ClientTracker tracker_;
    std::vector<Message> allMessages_, stepMessages_, previousMessages_, goalMessages_;
    std::vector<TranscriptLine> transcript_;
    std::size_t stepFrom_ = 0;       // The index in transcript_ at which this step starts.
    std::size_t earlyFrom_ = 0;      // The index in transcript_ at which Situation::earlyTranscript starts.
    std::size_t transcriptRead_ = 0; // The number of entries in transcript_ that have left the queue.
    std::optional<std::size_t> turnEnd_;     // The size of transcript_ when the latest turn ended.
    std::vector<TranscriptLine> goalOutput_; // The output that counts for the next goal.
    std::size_t earlierGoalOutput_ = 0;      // The number of those lines that are from earlier turns.
    std::size_t goalRead_ = 0;               // The size of transcript_ when goalOutput_ was last extended.
    Instant latest_{}, since_{}, messagesFrom_{};
    const std::vector<Condition>* until_ = nullptr;
    bool met_ = false, heldBefore_ = false, queuesOutput_ = false;
};

} // namespace zk::lesson
