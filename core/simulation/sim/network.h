// The simulated network between the servers: quorum connections are byte streams that keep their order, stall
// while a partition lies between their ends and break when an end crashes; election messages may be lost.
//
// It knows no Node: the World tells it who talks, and it calls the World back through NetworkEnds.
#pragma once

#include "base/ids.h"
#include "base/rng.h"
#include "base/sentence.h"
#include "election/vote_queue.h"
#include "sim/scheduler.h"
#include "trace/trace.h"

#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace zk::sim {

struct NetworkOptions {
    Duration delayMin = std::chrono::microseconds(100), delayMax = std::chrono::milliseconds(3);
    double electionLoss = 0.02; // the chance that an election message is lost
    // The bandwidth of each quorum connection to these servers, in bytes per second. Others are unlimited.
    std::map<Sid, std::size_t> bandwidthTo = {};
};

// A message that a server sends another, told as it leaves.
struct Flight {
    enum class Channel { Election, Quorum };
    std::uint64_t id = 0; // counts from 1
    Sid from = 0, to = 0;
    Channel channel = Channel::Election;
    std::string_view bytes = {}; // only within the call
    Instant leaves{};
    Instant arrives = kNever; // as it is: lost. Where a cut holds it, it arrives once that is mended
};

// What the network asks of the world; each is called at the moment at which it happens.
class NetworkEnds {
  public:
    virtual ~NetworkEnds() = default;
    virtual std::vector<Sid> servers() const = 0;
    virtual bool isUp(Sid sid) const = 0;
    // Returns false if a connection to this port fails because a reconfiguration has made an address stale.
    virtual bool canAddress(Sid /*from*/, Sid /*to*/, trace::Port /*port*/) const { return true; }
    // A connection reached this server; the id that it has there.
    virtual std::uint64_t accepted(Sid at, Sid from) = 0;
    // Returns false while the server does not read from the link. Call Network::readOn() when that ends.
    virtual bool isReading(Sid /*at*/, std::uint64_t /*link*/) const { return true; }
    virtual void connected(Sid at, std::uint64_t link) = 0;
    virtual void received(Sid at, std::uint64_t link, std::string bytes) = 0;
    virtual void writable(Sid at, std::uint64_t link) = 0;
    virtual void closed(Sid at, std::uint64_t link, const Sentence& why) = 0;
    virtual void electionMessage(Sid at, Sid from, std::string payload) = 0;
    virtual void electionUndelivered(Sid at, Sid to) = 0;
    virtual void electionConnected(Sid at, Sid to) = 0;
};

class Network {
  public:
    Network(NetworkOptions options, Scheduler& scheduler, Rng rng, NetworkEnds& ends);

    void dial(Sid from, std::uint64_t link, Sid to);
    void send(Sid from, std::uint64_t link, std::string bytes);
    void hangUp(Sid from, std::uint64_t link);
    void sendElection(Sid from, Sid to, std::string payload);
    // Delivers the bytes that have been waiting for a server to read them.
    void readOn();
    // Returns the largest number of bytes that the server has sent on one connection and that have not
    // arrived.
    std::size_t mostInFlight(Sid from) const;

    // The server is gone, with its connections.
    void crashed(Sid sid);
    // The server is there again: peers that have something to say to it connect anew.
    void started(Sid sid);
    // Connects the election ports of two servers if that is possible now. Both resend their last message.
    void reconnectElection(Sid one, Sid other);
    // From now on nothing of `from` reaches `to`, until it is mended. What waits then arrives.
    void cut(Sid from, Sid to);
    void mend(Sid from, Sid to);
    // These hear nothing of the others, nor the others of them; what was cut before is mended.
    void partition(const std::set<Sid>& side);
    using Cuts = std::set<std::pair<Sid, Sid>>; // from, to
    // From now on these are cut and no others.
    void setCuts(Cuts cuts);
    void heal() { setCuts({}); }
    bool isPartitioned() const { return !cuts_.empty(); }
    const Cuts& cuts() const { return cuts_; }
    bool losesVotes() const { return options_.electionLoss > 0; }
    // Every message, those that are lost included.
    void onFlight(std::function<void(const Flight&)> listener) { flights_ = std::move(listener); }
    void setElectionLoss(double chance) { options_.electionLoss = chance; }
    // Test worlds may change a stream on its way, and an election message.
    using Tamper = std::function<void(Sid from, Sid to, std::string& bytes)>;
    void tamperWith(Tamper change) { tamper_ = std::move(change); }
    void tamperWithElection(Tamper change) { electionTamper_ = std::move(change); }
    // This server is played by somebody else, who outlives the network.
    void attach(Sid sid, NetworkEnds& player) { players_[sid] = &player; }

  private:
    struct Chunk {
        std::string bytes;
        bool close = false;
    };
    // One direction of a connection: from an end to the other.
    struct Direction {
        std::deque<Chunk> chunks;
        std::size_t due = 0; // chunks whose delay is over; more than none only while a partition holds them
        Instant last{};      // when the latest chunk arrives
        std::size_t bytes = 0;      // The size of `chunks`.
        std::size_t unreported = 0; // The bytes delivered since the sender was last told that it can write.
    };
    struct End {
        Sid sid = 0;
        std::uint64_t link = 0;
        bool open = false;
        Direction inbound;
        Instant resetAt = kNever; // From then on, its writes fail because the peer has closed the connection.
    };
    struct Pipe {
        End ends[2];
    };
    using PipePtr = std::shared_ptr<Pipe>;

    // Who answers for this server.
    NetworkEnds& at(Sid sid) const {
        const auto player = players_.find(sid);
        return player == players_.end() ? ends_ : *player->second;
    }
    bool isUp(Sid sid) const { return at(sid).isUp(sid); }
    Duration delay();
    bool isCut(Sid from, Sid to) const { return cuts_.contains({from, to}); }
    bool isCutOff(Sid a, Sid b) const { return isCut(a, b) || isCut(b, a); } // no connection comes about
    bool canConnect(Sid from, Sid to, trace::Port port) const {
        return isUp(to) && !isCutOff(from, to) && ends_.canAddress(from, to, port);
    }
    void tell(Flight flight);
    void push(const PipePtr& pipe, int to, Chunk chunk);
    void writeToClosedPeer(const PipePtr& pipe, int from);
    void pump(const PipePtr& pipe, int to);
    void deliverElection(Sid from, Sid to, std::string payload);
    void connectElection(Sid from, Sid to);

    NetworkOptions options_;
    Scheduler& scheduler_;
    Rng rng_;
    NetworkEnds& ends_;
    Cuts cuts_;
    std::function<void(const Flight&)> flights_;
    std::uint64_t flight_ = 0;
    std::map<std::pair<Sid, std::uint64_t>, std::pair<PipePtr, int>>
        pipes_;                                           // (server, link) -> pipe and which end
    std::map<std::pair<Sid, Sid>, Instant> electionLast_; // messages of a pair keep their order
    std::map<std::pair<Sid, Sid>, election::VoteQueue> couriers_;
    Tamper tamper_, electionTamper_;
    std::map<Sid, NetworkEnds*> players_;
};

} // namespace zk::sim
