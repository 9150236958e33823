// World: N whole servers, their disks and the network between them, in virtual time from one seed.
//
// The World drives server::Node exactly as host::Host does, but every wait is an event of the Scheduler and
// every disk a MemoryDisk that forgets what was not synced when its server crashes. The same options and seed
// give the same run, event for event. One thread owns a World. The tests of single servers and the fuzz
// targets stand on it too, without delays.
#pragma once

#include "server/at_rest.h"
#include "server/node.h"
#include "sim/network.h"
#include "storage/memory_disk.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zk::sim {

inline constexpr int kMostServers = 99; // of an ensemble that somebody asks for
// The delay of a disk that does not respond. It is longer than any run.
inline constexpr Duration kHungDisk = std::chrono::hours(24);

struct WorldOptions {
    int servers = 3, observers = 0; // 0: one that stands alone, with the id 1
    int spares = 0;                 // machines behind them, which belong to the ensemble once they are listed
    // Further servers, each of which lists the initial voters and itself, and waits to be added by a reconfig
    // request. If there are any, reconfig is enabled for every client. Do not combine them with spares.
    int joiners = 0;
    std::uint64_t seed = 1;
    NetworkOptions network;
    Duration syncMin = std::chrono::microseconds(200),
             syncMax = std::chrono::milliseconds(5);       // of one store batch
    Duration clientDelay = std::chrono::microseconds(300); // between a client and its server, one way
    std::chrono::milliseconds tick{400};
    int initLimit = 10, syncLimit = 5;
    std::uint64_t snapCount = 60;     // small: snapshots and log rolls are part of every run
    std::size_t commitLogCount = 500; // few: who was away gets a snapshot
    bool readOnlyMode = false;        // servers without a quorum serve those who only read
    config::BufferLimits buffers;
    config::ElectionWay electionWay = config::ElectionWay::Prompt;
    std::function<void(config::ServerConfig&)> configure; // has the last word on each server's configuration
    bool losesUnsynced = false; // at a crash: all of it, instead of what chance decides
    // Time stands still at the first fault. Otherwise it goes on, and a server that has given up stays there
    // to be looked at, without being a fault.
    bool endsAtFault = true;
    // What a server has for its disk; tests put one before it that is wrong. None: the disk itself.
    std::function<std::unique_ptr<storage::Disk>(Sid, storage::Disk&)> disk;
};

// One client's connection as the client sees it. Nothing is called behind closeClient(), or behind onClosed.
struct ClientEnd {
    std::function<void(std::string_view)> onBytes;
    std::function<void()> onClosed;
};
using ClientId = std::uint64_t; // of a connection; 0: none
// The payload of the first frame of what a client has received, which goes from there; null where it is not
// whole yet.
std::optional<std::string> takeFrame(std::string& received);
// Returns the payload with its length in front, as it is sent on a client connection.
std::string withLength(std::string_view payload);

// Where simulated clients live: in a World, or with somebody who writes down what they do to it.
class ClientSide {
  public:
    virtual ~ClientSide() = default;
    virtual Scheduler& scheduler() = 0; // for the clients' own alarms
    // Connects to a server; 0 where it is down. The end must live until closeClient or onClosed.
    virtual ClientId connectClient(Sid sid, ClientEnd end) = 0;
    virtual void sendClient(ClientId client, std::string bytes) = 0;
    virtual void closeClient(ClientId client) = 0;
};

class World : public ClientSide, private NetworkEnds {
  public:
    explicit World(WorldOptions options);
    ~World() override;

    const WorldOptions& options() const { return options_; }

    // --- Servers ---
    std::vector<Sid> servers() const override;
    bool isUp(Sid sid) const override;
    bool isPaused(Sid sid) const;
    // Null where it is down.
    const server::Node* node(Sid sid) const;
    void start(Sid sid);
    // The same; where the disk does not allow it, the error comes back and is no fault.
    Result<void> boot(Sid sid);
    // Ends the process cleanly: everything that it accepted is on its disk.
    void stop(Sid sid);
    // The machine loses its power: what its disk had not synced is lost, or some of it.
    void crash(Sid sid);
    // The same before the server, which is started, has read its disk and said a word.
    void crashStarting(Sid sid);
    // Ends the process at once, and the machine goes on: its disk has all that was written.
    void kill(Sid sid);
    void pause(Sid sid);
    void resume(Sid sid);
    // One of the next operations of its disk fails, so the server gives up, and its machine is restarted.
    void failDisk(Sid sid);
    // Takes back a failure that is still ahead.
    void mendDisk(Sid sid);
    // Makes each batch of the server's disk take this much longer, including the batch in progress. The delay
    // outlasts a restart, but does not apply to reading the disk at startup.
    void setDiskDelay(Sid sid, Duration delay);
    // From now on its calendar is wrong by so much.
    void setClockError(Sid sid, std::chrono::milliseconds error);
    // The voters that its zoo.cfg lists: from its next start on.
    void list(Sid sid, const std::set<Sid>& voters);
    const std::set<Sid>& listed(Sid sid) const;
    // The machines that were spare at first.
    std::set<Sid> spares() const;
    // On the disk of a machine on which no server runs.
    Result<server::AtRestResult> workAtRest(Sid sid, server::AtRest what);
    Network& network() { return network_; }
    const Network& network() const { return network_; }
    bool canAddress(Sid from, Sid to, trace::Port port) const override;

    // --- For tests of one server ---
    // What there is of it: sim/machine.h.
    struct Machine;
    Machine& machine(Sid sid) const;
    // Runs `input` on the server's node and does what the node asks for; put off while the server is paused.
    void turn(Sid sid, std::function<void(server::Node&)> input);
    // Does the batch that the disk has been given, at once.
    void workDisk(Sid sid);

    // --- Clients ---
    ClientId connectClient(Sid sid, ClientEnd end) override;
    void sendClient(ClientId client, std::string bytes) override;
    void closeClient(ClientId client) override;
    // The same from another address than 127.0.0.1.
    ClientId connectClient(Sid sid, ClientEnd end, std::string address);
    // The bytes reach the server at once, as one of several inputs of its next turn.
    void feedClient(ClientId client, std::string_view bytes);
    // Does the client take what is written for it? Otherwise it stays in the link's `out`.
    void letClientRead(ClientId client, bool reads);
    // All connections of clients to this server break.
    void dropClients(Sid sid);
    // The server's side of an open connection.
    server::ClientLink& clientLink(ClientId client);

    // --- Socket buffers ---
    // Limits a new connection's buffers to `capacity` bytes in each direction. The server then also notices
    // closeClient() only when it reads or writes. The next two functions need such a connection.
    void limitSocket(ClientId client, std::size_t capacity);
    // Returns true if the client has sent more than the server and the buffer have accepted.
    bool isSendBlocked(ClientId client) const;
    // Frees the buffer space of bytes that were passed to ClientEnd::onBytes.
    void consumeOutput(ClientId client, std::size_t bytes);

    // --- Time ---
    Scheduler& scheduler() override { return scheduler_; }
    void runFor(Duration duration);
    // Runs until the condition holds; false where it does not within `limit`.
    bool runUntil(const std::function<bool()>& condition, Duration limit);

    // Test worlds may change what passes between a client and its server: all that a turn says to either.
    enum class Way { ToServer, ToClient };
    using ClientTamper = std::function<void(Way way, ClientId client, std::string& bytes)>;
    void tamperWithClients(ClientTamper change) { clientTamper_ = std::move(change); }

    // --- What is seen ---
    // Every trace event of every server, transactions included.
    void onEvent(std::function<void(const trace::Event&)> listener) { listener_ = std::move(listener); }
    // Every transaction that a server hands to its disk.
    void onAppend(std::function<void(Sid, Zxid, const std::string&)> listener) {
        appendListener_ = std::move(listener);
    }
    // A server has taken what was fed to it, and has said what is to be done.
    void onTurn(std::function<void(Sid, const server::Node&)> listener) {
        turnListener_ = std::move(listener);
    }
    // What went wrong with a server that must never go wrong: a broken promise, a store that cannot be opened
    // again.
    const std::vector<std::string>& faults() const { return faults_; }

  private:
    struct ClientPipe;

    config::ServerConfig configOf(const Machine& machine) const;
    WallTime wallOf(const Machine& machine) const;
    bool endProcess(Sid sid);
    void perform(Machine& machine, server::Ready ready);
    void updateAddresses(Machine& machine, server::Ready& ready);
    void performStore(Machine& machine, server::Ready& ready);
    void awaitSlowDisk(Machine& machine);
    void awaitBackground(Machine& machine);
    void workBackground(Machine& machine);
    void performClients(Machine& machine, server::Ready& ready);
    void wake(Machine& machine, Instant when);
    void offerClientBytes(ClientId client);
    static void hear(ClientPipe& pipe, server::Node& node);
    void takeWritten(ClientPipe& pipe);
    void tellClosed(const ClientPipe& pipe);
    void endClient(ClientId client);
    void forgetClients(Sid sid);

    bool isInputHeld(const ClientPipe& pipe) const;
    bool readsSocket(const ClientPipe& pipe) const;
    void readSocket(ClientPipe& pipe, server::Node& node);
    std::string writeSocket(ClientPipe& pipe);
    void closeSocket(const ClientPipe& pipe);

    std::uint64_t accepted(Sid at, Sid from) override;
    bool isReading(Sid at, std::uint64_t link) const override;
    void connected(Sid at, std::uint64_t link) override;
    void received(Sid at, std::uint64_t link, std::string bytes) override;
    void writable(Sid at, std::uint64_t link) override;
    void closed(Sid at, std::uint64_t link, const Sentence& why) override;
    void electionMessage(Sid at, Sid from, std::string payload) override;
    void electionUndelivered(Sid at, Sid to) override;
    void electionConnected(Sid at, Sid to) override;

    WorldOptions options_;
    Scheduler scheduler_;
    Rng rng_;
    Network network_;
    std::vector<std::unique_ptr<Machine>> machines_;
    std::map<ClientId, std::unique_ptr<ClientPipe>> clients_;
    // May outlive its pipe: a server that hangs up has still said what it said before.
    std::map<ClientId, ClientEnd> clientEnds_;
    ClientId nextClient_ = 1;
    std::function<void(const trace::Event&)> listener_;
    std::function<void(Sid, Zxid, const std::string&)> appendListener_;
    std::function<void(Sid, const server::Node&)> turnListener_;
    ClientTamper clientTamper_;
    std::vector<std::string> faults_;
};

} // namespace zk::sim
