// Node: a whole ZooKeeper server as one single-threaded machine: sessions, request pipeline, data tree,
// election and Zab.
//
// It has no sockets, threads, clocks or disks. A driver (host::Host in real time, sim::World in virtual time)
// owns it, feeds it what happened, and does what take() returns:
//
//     node.start(now, wall);
//     for (;;) {                       // one turn
//         ... feed inputs: client bytes, election messages, quorum bytes, completed store duties, tick()
//         Ready ready = node.take();
//         ... queue ready.store on the disk thread, in order; report each batch's end with stored()
//         ... send ready.election; dial and hang up quorum links; write what stands in the dirty links' `out`
//         ... wake up at ready.wakeAt at the latest
//     }
//
// One batch of store duties is on its way at a time: the next Ready::store comes after stored().
//
// All calls come on one thread. A broken promise of our own throws BrokenPromise: the driver then drops the
// node. A disk that fails ends the node too: it says so in the trace, drops its clients and links, and its
// state is Crashed; from then on it does nothing, and the driver drops it.
#pragma once

#include "admin/commands.h"
#include "config/config.h"
#include "election/election.h"
#include "server/recovery.h"
#include "trace/trace.h"
#include "zab/ready.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace zk::sasl {
class Exchange;
}

namespace zk::server {

using zab::LinkId;

// The bytes that have reached a socket.
struct SocketInput {
    std::uint64_t read = 0;  // The driver has read this many since the connection was accepted.
    std::size_t waiting = 0; // This many can be read now.
};

// A client's connection. The driver owns it from accepted() to closed(); the node writes to `out`.
struct ClientLink {
    std::uint64_t id = 0; // never used again by the same node
    std::string address;  // "127.0.0.1", without the port
    std::uint16_t port = 0;
    std::string out;      // bytes to send; the driver takes them away as it writes
    bool closing = false; // close once `out` is empty; read nothing more
    bool paused = false;  // read nothing until the node clears it and names the link in Ready::resumed
    bool dirty = false;   // stands in Ready::dirty already
    bool listing = false; // more follows once `out` has been written: then take() is due
    bool greeting =
        false; // set by the driver before accepted(): a TLS handshake comes first; the node clears it
    bool secure = false; // TLS is spoken on it
    SessionId session = 0; // The node sets it when it has accepted the ConnectRequest.
    // The node sets it for a response that must wait until Ready::audit is written. The driver clears it,
    // and calls Node::outputReleased() when the wait is over.
    bool awaitsAudit = false;
    // The node sets it while the driver must empty the socket of a paused link, within the limits for reading
    // ahead. This shows whether the client is still sending.
    bool readsAhead = false;
    // The driver sets it. Without it, the node assumes that the client of a paused link is alive.
    std::function<SocketInput()> socketInput;

    // Returns true if the node cannot respond further until the client reads. The driver must then keep
    // reading the socket, even if `paused` is set, because some clients do not read until they have finished
    // sending.
    bool waitsForClient(std::size_t outputLimit) const { return listing || out.size() >= outputLimit; }
};

class RequestProbe; // See server/request_probe.h.

// --- Duties of the disk thread, in order ---
struct AppendTxn {
    Zxid zxid;
    zab::TxnBytes txn;
};
struct TruncateLog {
    Zxid last;
}; // and recover anew: Performed::recovered
struct CutLog {
    Zxid last;
}; // cuts what lies after a snapshot that a leader sent
struct WriteAcceptedEpoch {
    std::int64_t epoch;
};
struct WriteCurrentEpoch {
    std::int64_t epoch;
};
struct BeginSnapshot {
    Zxid zxid;
    // True if nothing in the log depends on this snapshot, so the driver may write it in the background.
    bool routine = false;
};
struct SnapshotPiece {
    std::string body;
};
struct FinishSnapshot {
    std::optional<std::uint64_t> digest;
};
struct AbandonSnapshot {};
struct RollLog {};
// Reads on in the log for a learner: Performed::read.
struct ReadLog {
    LinkId learner = 0;
    storage::LogPlace from;
    bool keep = false; // else only its size is asked for
};
struct Purge {
    int keep = 3;
};
// Records the members in the data directory and in the dynamic configuration files.
struct WriteMembers {
    std::shared_ptr<const SavedMembers> members;
};
using StoreDuty =
    std::variant<AppendTxn, TruncateLog, CutLog, WriteAcceptedEpoch, WriteCurrentEpoch, BeginSnapshot,
                 SnapshotPiece, FinishSnapshot, AbandonSnapshot, RollLog, ReadLog, Purge, WriteMembers>;

// What a ReadLog found.
struct LogPiece {
    LinkId learner = 0;
    storage::LogPlace next;
    bool more = false, leadsOn = true; // else the log has no way from there
    std::size_t bytes = 0;             // of transactions
    std::vector<zab::LogEntry> kept{};
};

// Carries out a batch on the store and makes all of it durable with one sync. Runs on the disk thread.
// `recovered` is set where the batch held a TruncateLog (which, with what follows it, may be only the last of
// a batch).
struct Performed {
    Result<void> result;
    std::unique_ptr<Recovered> recovered;
    std::optional<Error> notTruncated; // the log does not hold where it was to end, and is as it was
    std::vector<LogPiece> read;
    std::vector<Sentence> warnings; // what the store mended or could not clean up
    // True if the batch's snapshot duties were handed to another thread. Node::snapshotStored() follows.
    bool snapshotPending = false;
};
Performed perform(storage::Store& store, const config::ServerConfig& config, std::vector<StoreDuty>& duties);
// Carries out snapshot and purge duties. It may run on a second thread, within the limits that Store
// documents.
Performed performInBackground(storage::Store& store, std::vector<StoreDuty>& duties);

struct ElectionMessage {
    Sid to = 0;
    std::string payload;
};
struct DialQuorum {
    LinkId link = 0; // chosen by the node; answered by quorumConnected or quorumClosed
    Sid to = 0;
};
struct QuorumBytes {
    LinkId link = 0;
    std::string bytes;
};

// One step of a client's SASL login. It may block and it needs random numbers, so the driver performs it: it
// calls exchange->step(token) on any thread, and passes the result to Node::saslStepped(). A connection has
// at most one step in progress. The driver may drop the step if the connection has been closed.
struct SaslStep {
    std::uint64_t connection = 0; // ClientLink::id
    std::shared_ptr<sasl::Exchange> exchange;
    std::string token;
};

struct Ready {
    std::vector<StoreDuty>
        store; // one batch; its number is storeBatch. Report stored(storeBatch, ...) when durable
    std::uint64_t storeBatch = 0;
    std::string audit; // Lines for the audit log. See ClientLink::awaitsAudit.
    std::vector<SaslStep> saslSteps;
    std::vector<ElectionMessage> election;
    bool connectElectionPeers = false;
    std::vector<DialQuorum> dial;
    std::vector<QuorumBytes> quorum;
    std::vector<LinkId> hangUp; // quorum links; after their bytes have been written
    // The driver must not read from this link while Ready names it. It is 0 or a link that the node dialled.
    LinkId pausedLink = 0;
    // Set if the members have changed. Apply it before everything above. It has the addresses at which to
    // reach the other servers. This server's own entry, if there is one, has the addresses to listen on.
    std::optional<std::map<Sid, config::Server>> members;
    // Set with `members`. It has the election addresses that a pending change moves. Try one if the address
    // in `members` fails, because that server may have learned of the commit before this one.
    std::map<Sid, config::Endpoint> pendingElection;
    std::vector<ClientLink*> dirty;   // `out` has bytes, or closing was set
    std::vector<ClientLink*> resumed; // read on
    bool dropClients = false;         // close every client connection at once (the server stopped serving)
    bool again = false; // there is more to do: take() once this has been carried out, without waiting
    Instant wakeAt = kNever;
};

// A connection whose client does not read its answers is not answered further.
inline constexpr std::size_t kOutputLimit = config::BufferLimits().clientOutput;

// The current sizes, in bytes, of the queues that config::BufferLimits limits inside a node.
struct Buffered {
    std::size_t clientRequests = 0, clientOutput = 0; // Of the connection that has the most.
    std::size_t writes = 0, diskBacklog = 0, committedLog = 0;
    std::size_t learnerQueue = 0; // Of the learner that has the most.
};

class Node {
  public:
    // `recovered`: what recover() read from the disk. `seed`: for session ids and jitter. The sink outlives
    // the node.
    Node(config::ServerConfig config, Recovered recovered, std::uint64_t seed, trace::Sink& sink);
    ~Node();

    void start(Instant now, WallTime wall);
    // Time passes: call at Ready::wakeAt, and before feeding the inputs of a turn.
    void tick(Instant now, WallTime wall);

    // --- Clients ---
    // The link lives until closed(). A refused one (too many connections, not serving) has closing set at
    // once.
    void accepted(ClientLink& link);
    // The link's TLS handshake is through. `subject`: the name in the client's certificate, which has been
    // checked; null where it showed none.
    void secured(ClientLink& link, const std::string* subject);
    // Takes whole frames (or a four-letter word) off the front of `bytes`; how many bytes it took. It stops
    // early when the link is paused or closing, and while more than kOutputLimit bytes wait in `out`: offer
    // the rest again once the link is resumed, or `out` has been written.
    std::size_t received(ClientLink& link, std::string_view bytes);
    // Reports that the client has read output, or has sent input that the node cannot take yet. This renews
    // its session, because the client's pings may be waiting in that input.
    void clientActive(ClientLink& link);
    // Reports that the link's output no longer waits for the audit log; see ClientLink::awaitsAudit. This
    // ends the latency of its responses.
    void outputReleased(ClientLink& link);
    // Completes a step from Ready::saslSteps. It does nothing if the connection has been closed.
    void saslStepped(std::uint64_t connection, const Result<std::optional<std::string>>& result);
    // Sets the default Kerberos realm, which the rules for user names refer to. Call it before start().
    void setDefaultRealm(std::string realm);
    void closed(ClientLink& link);
    // Sets the probe, which must stay alive until it is replaced. Null removes it.
    void setProbe(RequestProbe* probe);
    // Expires a session now. It does nothing unless this server is the leader or standalone.
    void expireSession(SessionId session);

    // --- Election port: whole messages without their length ---
    void electionMessage(Sid from, std::string_view payload);
    // There is no connection to this peer: it has ended, or could not be made; what was said may be lost.
    void electionUndelivered(Sid to);
    void electionConnected(Sid peer); // there is one again

    // --- Quorum port ---
    // The driver numbers incoming links from 2^63 up, the node its own from 1. `address`: whence,
    // "127.0.0.1:41200".
    void quorumAccepted(LinkId link, std::string address = {});
    void quorumConnected(LinkId link);
    void quorumReceived(LinkId link, std::string_view bytes);
    void quorumWritable(LinkId link); // everything given for this link has been written
    void quorumClosed(LinkId link, const Sentence& why);

    // --- Disk ---
    void stored(std::uint64_t batch, Performed performed);
    // Reports the duties that a batch with Performed::snapshotPending left unfinished, once for each such
    // batch.
    void snapshotStored(Performed performed);

    // Says goodbye in an orderly way: no more requests, a last snapshot is not taken. Then the driver drops
    // the node.
    void stop();

    Ready take();

    trace::ServerState state() const;
    bool serving() const;
    // Returns what status() reports as the condition. It is cheap enough for every turn.
    admin::Condition condition() const;
    Zxid lastZxid() const;
    std::int64_t epoch() const;
    // Returns the version of the committed member list, or 0 if the server is standalone.
    std::uint64_t configVersion() const;
    // What the words, the admin commands and the window tell. Not for each turn: most parts walk tables.
    admin::NodeStatus status(admin::Parts parts) const;
    // Measures the node's queues. It visits every connection.
    Buffered buffered() const;
    // An AdminServer's command, with what it changes. Of `snapshot` it answers nothing but a refusal:
    // Granted, the driver calls takeSnapshot() and streams the file.
    struct Commanded {
        admin::CommandResponse response;
        bool snapshot = false; // granted: `response` is to be thrown away
    };
    Commanded command(const admin::CommandRequest& request);
    // Writes a snapshot of the tree as it is now; `done` is told its zxid once it is durable, null where it
    // was given up.
    void takeSnapshot(std::function<void(std::optional<Zxid>)> done);
    const tree::DataTree& tree() const;
    // What only the driver knows of a status: envi's lines, open files, the sizes of the directories. Asked
    // by each status(), four-letter words included, for the parts that it is to have.
    void onStatus(std::function<void(admin::NodeStatus&, admin::Parts)> complete);
    // Called by srst: what only the driver counts begins anew.
    void onReset(std::function<void()> reset);

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace zk::server
