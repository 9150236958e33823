// Standing: how an ensemble stands, in words: how many of its voting servers run and how many are needed, and
// who leads and why.
//
// Why is known of an election that was seen: what each server came with (its epoch, its last zxid and its
// id), and whom the winner had heard when it was decided. Of any other election nothing is said.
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
        Stopped,  // no server runs
        Starting, // as Stopped, and they are on their way
        Lacking,  // too few run
        Electing, // enough run, and nobody leads yet
        Serving,
    };

    // `starting`: they have been told to start.
    void setServers(const std::vector<zk::ensemble::ServerView>& servers, bool starting = false);
    void take(const std::vector<zk::trace::Event>& events);

    State state() const { return state_; }
    // Servers that vote, those of them that run, and how many make a quorum.
    int voters() const { return voters_; }
    int running() const { return running_; }
    int needed() const { return voters_ / 2 + 1; }
    // "2 of 4 run, 3 are needed"
    QString summary() const;
    // "3 leads: same epoch, same zxid, largest id"; empty where nobody does.
    QString leader() const;
    // Why no client is served, as a sentence; empty while they are.
    QString trouble() const;

  private:
    struct Candidate {
        std::int64_t epoch = 0;
        zk::Zxid zxid;
    };
    QString reasonFor(zk::Sid winner) const;

    State state_ = State::Stopped;
    int voters_ = 0, running_ = 0, paused_ = 0;
    zk::Sid leader_ = 0;
    std::set<zk::Sid> voting_;
    std::map<zk::Sid, Candidate> came_;          // into the election that they are, or were last, in
    std::map<zk::Sid, std::set<zk::Sid>> heard_; // whose votes a server has had since it began to look
    zk::Sid elected_ = 0;                        // whom the last election that was seen to its end chose
    QString reason_;
};

} // namespace viv
