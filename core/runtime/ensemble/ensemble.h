// Ensemble, Stage and Dialer: the ports through which the window, the shell and the tests work with servers
// and sessions, whoever runs them. net, sim and launch implement them; app/ hands a Stage& and a Dialer& to
// the window.
//
// Every call may be made from any thread and returns at once. What happens is told to an Observer, on threads
// of the implementation's own: it hands the values to its own thread (Mailbox) and never blocks.
#pragma once

#include "admin/status.h"
#include "client/client.h"
#include "ensemble/commands.h"
#include "ensemble/faults.h"
#include "ensemble/timeline.h"
#include "trace/trace.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zk::ensemble {

using client::Subscription;
using trace::ServerState;

// Is there a process in this state, awake or not?
inline bool isRunning(ServerState state) {
    return state != ServerState::Stopped && state != ServerState::Crashed;
}
// Does it run, and is not paused?
inline bool isAwake(ServerState state) {
    return isRunning(state) && state != ServerState::Paused;
}

// A server's place among the others, and how it is known.
struct Seat {
    bool observer = false;             // does not vote
    std::int64_t weight = 1;           // of its vote, where servers vote in groups
    std::optional<std::int64_t> group; // empty: they do not, or it stands in none
    Duration silence{};                // that a learner and its leader bear from one another; 0: not known
    bool inferred = false;             // polled or guessed, not told by the server itself
    bool operator==(const Seat&) const = default;
};

// One server as cards show it.
struct ServerView : Seat {
    Sid sid = 0;
    ServerState state = ServerState::Stopped;
    bool serving = false;
    std::string host = "127.0.0.1";
    std::uint16_t clientPort = 0, quorumPort = 0, electionPort = 0;
    std::string directory; // empty where it is not on this machine
    std::int64_t epoch = 0;
    Zxid zxid;
    Sentence problem; // a plain sentence where it cannot run: the port is taken, the directory read-only
    std::uint64_t configVersion = 0; // The version of its member list. It is 0 if that is unknown.
    // False if the server is about to join or a client has removed it. `observer` is then true.
    bool isMember = true;
    // The keys whose values in a lab's zoo.cfg differ from those with which the server is running.
    std::set<std::string> pendingKeys = {};
    Sentence warning = {}; // Explains why a running server lacks a configured feature, such as an HTTP port.

    bool operator==(const ServerView&) const = default;
};

// What one server hears of another.
struct Link {
    Sid from = 0, to = 0;
    auto operator<=>(const Link&) const = default;
};
using Links = std::set<Link>;

// Maps keys of zoo.cfg to their values. See ensemble/lab_settings.h.
using LabSettings = std::map<std::string, std::string>;

// The configuration with which a lab's servers are running, or that of its files if none is running. A change
// of the settings appears only when all running servers have it, but an open address as long as any has it.
struct LabSetup {
    LabSettings settings; // Only the settings that differ from those of a new lab.
    // The address on which the client ports are open to other machines. It is empty if they are not.
    std::string listenAddress;
    // The addresses at which other machines reach the client ports. A secured lab's certificate covers them.
    std::vector<std::string> remoteHosts;
    bool authenticates = false; // True if the servers refuse clients that do not authenticate.
    std::set<std::string> mixedKeys = {}; // The settings in which the servers' files differ from each other.

    // Returns true if anyone who can reach this machine may use the lab.
    bool isExposed() const { return !listenAddress.empty() && !authenticates; }
    bool operator==(const LabSetup&) const = default;
};

// A change to all servers of a lab. What it does not mention remains as it is.
struct LabChange {
    LabSettings settings = {}; // An empty value restores the default.
    // The IP address of the client ports: 127.0.0.1 for this machine only, or 0.0.0.0 for all addresses.
    std::optional<std::string> listenAddress = {};
    std::optional<std::uint16_t> clientPort =
        {}; // The first server's port. The others use consecutive ports.

    bool operator==(const LabChange&) const = default;
};

class FaultInjector; // See ensemble/fault_injector.h.

struct EnsembleView {
    std::string name;
    std::string directory;
    std::string connectString; // "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183"
    std::vector<ServerView> servers;
    Links cuts; // see Ensemble::actOnLink()
    // What a client needs to connect to a secured lab. Both are empty for a plain lab.
    std::optional<TlsOptions> clientTls = {};
    std::optional<SaslOptions> clientSasl = {};
    std::string credentialsDirectory = {}; // Holds the files of a secured lab. See ensemble/lab_clients.h.
    Faults faults = {};                    // The active faults, apart from the cut links.
    LabSetup setup = {};
    // True if the process that ran the lab has exited. Commands then fail until the lab is opened again.
    bool hostExited = false;

    bool operator==(const EnsembleView&) const = default;
};
// Is everything the same but how far the servers have got?
bool sameButZxids(EnsembleView one, const EnsembleView& other);

// What may be asked of the link between two servers, in one direction: while it is cut, the one hears nothing
// of the other.
enum class LinkVerb { Cut, Heal };

class Observer {
  public:
    virtual ~Observer() = default;
    virtual void event(const trace::Event& event) = 0;
    // Something of the view changed; read it with view(). Zxids move on without a word.
    virtual void changed() = 0;
};

class Ensemble {
  public:
    virtual ~Ensemble() = default;
    virtual EnsembleView view() const = 0;
    // Starts a command and returns. LabCommand::operand defines `operand`, which is usually a server's ID.
    // `done` is called on one of the ensemble's threads, with an error message or an empty one on success.
    virtual void act(Verb verb, std::int64_t operand, std::function<void(Sentence)> done) = 0;
    virtual void actOnAll(Verb verb, std::function<void(Sentence)> done) = 0;
    // From now on `to` hears nothing of `from`, or again what it says. Answered as act() is.
    virtual void actOnLink(LinkVerb verb, Sid from, Sid to, std::function<void(Sentence)> done) = 0;
    // Everything that a server tells of itself; null where it does not run.
    virtual void status(Sid sid, std::function<void(std::optional<admin::NodeStatus>)> done) = 0;
    // Tells the observer what happens until the last copy of the subscription is gone; once that is done it
    // is not called any more. Any number of observers. Not to be ended by what the observer itself does.
    [[nodiscard]] virtual Subscription subscribe(Observer& observer) = 0;
    // Likewise the events of single transactions, which subscribe() leaves out: servers tell them only while
    // somebody listens.
    [[nodiscard]] virtual Subscription listenToTransactions(Observer& observer) = 0;
    // Its time, where that is simulated; null where it is the clock's. It lives as long as the ensemble.
    virtual Timeline* timeline() { return nullptr; }
    // Returns null unless this is a lab with real servers. The injector lives as long as the ensemble.
    virtual FaultInjector* faultInjector() { return nullptr; }
    // Changes the configuration of a lab, and restarts each server that is running with another
    // configuration than its file's: one at a time if the quorum allows that. `done` is called as for act(),
    // or at once with an error if this is not a lab.
    virtual void configure(LabChange change, std::function<void(Sentence)> done);
};

// What a local pseudo-distributed ensemble is to be.
struct LabOptions {
    enum class Data {
        Kept,      // in the directory
        Temporary, // in a new directory, which goes when the lab is closed
        Memory,    // no directory at all; what was written goes with the process
    };
    Data data = Data::Kept;
    std::string name;       // of a lab that is saved by name; empty: the first one, "lab". Of Kept only
    std::string directory;  // anywhere else instead; of Kept only
    bool mustExist = false; // false: it is made where there is none
    // If true, this process never hosts the lab. If no other process does either, the result only describes
    // the lab's files, and has EnsembleView::hostExited set.
    bool attachOnly = false;
    // Of a new lab; one that exists keeps its own.
    int servers = 3, observers = 0;
    int tickTimeMs = 2000;
    // Of the first server; the others count up. 0: any free ports. None: those that the lab has, 2181 and on
    // for a new one.
    std::optional<std::uint16_t> clientPort;
    // Likewise those by which the servers of a new lab speak to one another; one that is taken gives way to a
    // free one. None: 2888 and 3888 on.
    std::optional<std::uint16_t> quorumPort, electionPort;
    // These apply to a new lab. It gets its own certificates and users, and requires them of clients and
    // between its servers. An existing lab that lacks the requested protection is not opened or cloned.
    bool tls = false, sasl = false;
    // These apply to a new lab, and to an existing one that is not running. See LabChange.
    LabSettings settings = {};
    std::optional<std::string> listenAddress = {};
    // Stage::createLab() calls this on its own thread for each server, to write a snapshot and the epochs
    // into a dataDir that holds only myid. If it fails, the lab is deleted. The servers ignore any member
    // list in that data.
    std::function<Result<void>(const std::string& dataDir)> initialData = {};
};

// What a simulated ensemble is to be. The same options and the same acts at the same moments give the same
// events.
struct SimulationOptions {
    int servers = 3, observers = 0;
    std::uint64_t seed = 1;
    int tickTimeMs = 2000;
    bool olderElection = false; // the one that textbooks tell of; see election/polled_election.h
};

// A lab that is saved by name, as it stands on the disk.
struct SavedLab {
    std::string name, directory;
    int servers = 0, observers = 0; // that vote; that do not
    std::vector<std::uint16_t> clientPorts;
    int tickTimeMs = 0;
    std::uint64_t dataBytes = 0; // logs, snapshots and epochs
    std::int64_t writtenMs = 0;  // when the newest of them was written, as ms since 1970; 0: there are none
    int process = 0;             // the one that has it open; 0: none
    std::vector<std::string> foreign; // paths in its directory that no lab has made: they are never removed
    Sentence problem;                 // a plain sentence where it cannot be read or opened
    bool tls = false, sasl = false;   // The lab is secured, as LabOptions describes.
};

// What clients have written to a lab. /zookeeper is not counted.
struct LabContents {
    struct Branch {
        std::string path;                  // below the root
        std::size_t znodes = 0, bytes = 0; // itself and everything below it
    };
    std::size_t znodes = 0, bytes = 0;
    std::vector<Branch> first; // some of them, where there are many
};

// Opens client sessions on a thread of its own.
// A Session's calls may come from any thread; callbacks come on the dialer's thread.
class Dialer {
  public:
    virtual ~Dialer() = default;
    // The session is on its way at once; its state tells how far. `use` runs work on the dialer's thread.
    class Connection {
      public:
        virtual ~Connection() = default; // closes the session in the background
        // Runs `work` with the client, on the dialer's thread.
        virtual void use(std::function<void(client::Client&)> work) = 0;
    };
    virtual std::shared_ptr<Connection> dial(client::Options options,
                                             std::function<void(const client::Status&)> onStatus) = 0;
};

// Opens ensembles, and keeps labs by name. Closing one (destroying it) stops what it hosts cleanly; an
// attached one is only left.
class Stage {
  public:
    virtual ~Stage() = default;
    // Hosts a local ensemble in this process, or attaches to it where another process hosts it already
    // (`attached`). Makes directories and configurations that are missing. Does not start the servers.
    struct Opened {
        std::shared_ptr<Ensemble> ensemble;
        bool attached = false;
        std::shared_ptr<Dialer> dialer; // by which clients reach its servers
    };
    virtual void openLab(LabOptions options, std::function<void(Result<Opened>)> done) = 0;
    // Makes an ensemble that exists in this process's memory and in virtual time only (see
    // Ensemble::timeline()). Its servers are not started yet. Refused where simulations are not built in.
    virtual void openSimulation(SimulationOptions options, std::function<void(Result<Opened>)> done);

    // Where labs are saved by name; empty: among this user's data. Holds for what is asked from then on.
    virtual void keepLabsIn(std::string directory) = 0;
    // The labs that are saved by name, as they are now, the first one first.
    virtual void listLabs(std::function<void(Result<std::vector<SavedLab>>)> done) = 0;
    // Lists this user's running labs that are not saved by name. Their `name` is empty.
    virtual void listUnsavedLabs(std::function<void(std::vector<SavedLab>)> done) { done({}); }
    // Proposes client ports for a lab of that many servers: the first of a row, `from` or some hundreds above
    // it, in which nobody listens and which no saved lab has. 0: there is none.
    virtual void findClientPorts(std::uint16_t from, int count, std::function<void(std::uint16_t)> done) = 0;
    // What follows is refused while anybody has the lab open. `done`: an empty string, or a sentence that
    // says what is wrong.
    using Done = std::function<void(Sentence problem)>;
    // Reads it as a start of its servers would.
    virtual void readLab(std::string name, std::function<void(Result<LabContents>)> done) = 0;
    // Makes the directories and configurations of a new lab, and opens nothing.
    virtual void createLab(LabOptions options, Done done) = 0;
    virtual void renameLab(std::string name, std::string newName, Done done) = 0;
    // Copies it whole, data included. The copy has the name and, where they are given, the client ports of
    // `copy`.
    virtual void cloneLab(std::string name, LabOptions copy, Done done) = 0;
    // Removes what clients have written: the same servers start empty.
    virtual void wipeLab(std::string name, Done done) = 0;
    // Removes everything that the lab has made, and nothing else.
    virtual void deleteLab(std::string name, Done done) = 0;
};

} // namespace zk::ensemble
