// OutageLog records the periods in which an ensemble could not accept writes, and the elections that ended
// them. An outage includes the time to notice a lost leader, any wait for a quorum, the election, and the
// synchronisation with the new leader. All times are on the clock of the events. Use each log on one thread.
#pragma once

#include "ensemble/ensemble.h"
#include "health/history.h"

namespace zk::health {

class OutageLog {
  public:
    // Adds and removes servers, and updates their votes' weights. It takes the states only of new servers,
    // or of all if `eventsMissed` is true.
    void sample(const std::vector<ensemble::ServerView>& servers, Instant at, bool eventsMissed);
    // Sets the cut links. Without them, an outage that a partition causes begins only when a server notices.
    void setCuts(const ensemble::Links& cuts, Instant at);
    // Records an event. It ignores those of servers that sample() has not seen.
    void recordEvent(const trace::Event& event);
    void discardBefore(Instant oldest);

    // Returns a note for each outage that overlaps the span, oldest first, and reveals nothing after `to`.
    // An outage that has ended without an election has no note.
    std::vector<HistoryNote> notes(Instant from, Instant to) const;
    // Returns true if the ensemble is running, but cannot accept writes.
    bool inProgress() const { return !outages_.empty() && outages_.back().ended == kNever; }

  private:
    enum class Start {
        Exact,
        Noticed, // The writes may have stopped earlier.
        Unknown, // The servers have just started, or the outage began before the record.
    };
    struct Outage {
        Instant began;
        Sentence cause;
        Start start = Start::Unknown;
        Instant ended = kNever, firstVoted = kNever, won = kNever;
        std::optional<Duration> election = {}; // It is empty if the winner's votes were not seen.
        Sid winner = 0;
        std::int64_t epoch = 0;
    };
    // The current election of one server.
    struct Ballot {
        Instant since = kNever;
        std::map<Sid, Instant> firstVotes; // The server first received a vote of each peer at this time.
    };

    void changeState(ensemble::ServerView& server, const trace::StateChanged& change, Instant at);
    void serve(ensemble::ServerView& server, std::int64_t epoch, Instant at);
    void win(Sid winner, Instant at);
    std::optional<Instant> quorumVotingSince(Sid winner) const;
    void update(Instant at, Sentence cause, Start start);
    static HistoryNote describe(const Outage& outage, Instant to);

    std::vector<ensemble::ServerView> servers_;
    std::map<Sid, Ballot> ballots_;
    ensemble::Links cuts_;
    Instant unblocked_{}; // The last time at which the links changed or a server resumed.
    std::vector<Outage> outages_;
    Sid leader_ = 0; // The leader that has a quorum now, or 0.
};

} // namespace zk::health
