// Standing describes the status of an ensemble: how many voters are running, the quorum size, which server is
// the leader, and why it won.
//
// The reason is known only for an election that the console observed. It is derived from each server's epoch,
// last zxid and id, and from the votes that the winner had received.
#pragma once

#include "ensemble/ensemble.h"

#include <QCoreApplication>
#include <QString>

#include <map>
#include <set>
#include <vector>

namespace viv {

class Standing {
    Q_DECLARE_TR_FUNCTIONS(Standing)

  public:
    enum class State {
        Stopped,  // No server is running.
        Starting, // No server is running yet, but a start was requested.
        Lacking,  // The running servers are not a quorum.
        Electing, // A quorum is running, but there is no leader yet.
        Serving,
    };

    // `starting` is true if a start of the servers has been requested.
    void setServers(const std::vector<zk::ensemble::ServerView>& servers, bool starting = false);
    void take(const std::vector<zk::trace::Event>& events);

    State state() const { return state_; }
    // These return the number of voters, of running voters, and of voters in a quorum.
    int voters() const { return voters_; }
    int running() const { return running_; }
    int needed() const { return voters_ / 2 + 1; }
    // Returns true if the lab runs one server in standalone mode.
    bool isStandalone() const { return standalone_; }
    // Returns, for example, "2 of 4 running, quorum 3".
    QString summary() const;
    // Returns a text that names the leader and why it won, or an empty string if there is no leader.
    QString leader() const;
    // Returns why clients are not being served, or an empty string if they are.
    QString trouble() const;

  private:
    struct Candidate {
        std::int64_t epoch = 0;
        zk::Zxid zxid;
    };
    QString reasonFor(zk::Sid winner) const;

    bool standalone_ = false;
    State state_ = State::Stopped;
    int voters_ = 0, running_ = 0, paused_ = 0;
    zk::Sid leader_ = 0;
    std::set<zk::Sid> voting_;
    std::map<zk::Sid, Candidate> came_;          // Each server's state at the start of its latest election.
    std::map<zk::Sid, std::set<zk::Sid>> heard_; // The senders of the votes that each server received.
    zk::Sid elected_ = 0;                        // The winner of the last observed election.
    QString reason_;
};

} // namespace viv
