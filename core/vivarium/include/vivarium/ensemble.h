// A ZooKeeper ensemble that runs inside the calling process, for use in tests. The servers listen on
// 127.0.0.1 and ::1, and work with any ZooKeeper client. They keep their data in memory.
//
// All member functions are thread-safe. They block until the operation is complete, and throw Error on
// failure. Servers are numbered from 1.
#pragma once

#include <vivarium/client.h>
#include <vivarium/error.h>
#include <vivarium/faults.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace vivarium {

struct EnsembleOptions {
    int servers = 1;   // The number of voting servers. An ensemble of three survives the loss of one.
    int observers = 0; // The number of non-voting servers. They are numbered after the voting servers.
    // ZooKeeper's basic unit of time. Session timeouts are limited to between 2 and 20 ticks. Followers
    // abandon a paused leader after 5 ticks.
    std::chrono::milliseconds tickTime{500};
    // The client port of server 1. The other servers use consecutive ports. If 0, free ports are chosen.
    std::uint16_t clientPort = 0;
    // The startup timeout: how long the constructor waits for the servers to start serving clients.
    std::chrono::milliseconds patience{30000};
    // If true, the servers require SASL (DIGEST-MD5) with generated credentials; see
    // Ensemble::clientOptions(). The credentials are stored in a private temporary directory until the
    // Ensemble is destroyed.
    bool sasl = false;
    // If true, the servers accept only TLS connections with a client certificate, and use TLS between each
    // other. The certificates are generated and stored like the SASL credentials.
    bool tls = false;
    // Keys of zoo.cfg and their values, for all servers, such as {{"extendedTypesEnabled", "true"}}. The keys
    // for ports, addresses, directories and the list of servers cannot be set. A tickTime here overrides the
    // member above.
    std::map<std::string, std::string> settings = {};
};

class Ensemble {
  public:
    // Starts the servers and waits until they serve clients. Throws BadArguments if the options are invalid,
    // SystemError if a server cannot start, and OperationTimeout if the servers are not ready in time.
    explicit Ensemble(int servers = 1);
    explicit Ensemble(const EnsembleOptions& options);
    // Stops all servers and discards their data. Connected clients lose their connections.
    ~Ensemble();
    Ensemble(const Ensemble&) = delete;
    Ensemble& operator=(const Ensemble&) = delete;

    // Returns the connect string for clients, such as "127.0.0.1:12001,127.0.0.1:12002,127.0.0.1:12003". It
    // does not change when servers are stopped or restarted.
    std::string connectString() const;
    // Returns the address of one server. Throws BadArguments if the server does not exist.
    std::string connectString(int server) const;
    // Returns the options for a Client of this ensemble. With EnsembleOptions::sasl or tls, they have the
    // credentials of the user "client".
    ClientOptions clientOptions() const;
    // Returns the number of servers, including observers and stopped servers.
    int size() const;
    // Returns the number of the leader or standalone server, or 0 if there is currently no leader.
    int leader() const;

    // Terminates a server abruptly, like kill -9. Writes that the ensemble has acknowledged are not lost.
    void kill(int server) { perform("kill", server); }
    // Shuts a server down cleanly.
    void stop(int server) { perform("stop", server); }
    // Starts a killed or stopped server with its previous data. Throws SystemError if it is already running.
    void start(int server) { perform("start", server); }
    // Stops a server if it is running, and then starts it.
    void restart(int server) { perform("restart", server); }
    // Freezes a server, like a machine that hangs. Its connections stay open, but it does not respond.
    void pause(int server) { perform("pause", server); }
    // Lets a paused server continue.
    void resume(int server) { perform("resume", server); }

    // Waits until a quorum is running and all running servers serve clients under the same leader. Paused
    // servers do not count as running. If the timeout `patience` elapses first, throws OperationTimeout with
    // the state of each server in the message.
    void waitUntilServing(std::chrono::milliseconds patience = std::chrono::seconds(30)) const;

    // --- Faults ---
    // Each fault is in effect when its function returns. The functions throw BadArguments if the session or
    // server does not exist, or if a duration is negative or longer than 10 minutes. A session ID can come
    // from sessions(), Client::sessionId() or any other ZooKeeper client.

    // Returns the sessions in the order of their IDs. Throws SystemError if no server is serving clients.
    std::vector<SessionInfo> sessions() const;
    // Expires a session and deletes its ephemeral znodes. The client finds out when it reconnects.
    void expire(std::int64_t session);
    // Closes a session's connection. The session survives, and the client may reconnect immediately.
    void disconnect(std::int64_t session);
    // Holds back all traffic of a session without closing its connection, also after the client reconnects.
    // The session expires unless unstall() is called in time.
    void stall(std::int64_t session);
    // Ends a stall and delivers the traffic that was held back.
    void unstall(std::int64_t session);
    // Adds `latency` and a random time of up to `jitter` to each round trip. If both are zero, the delay
    // ends.
    void delay(std::int64_t session, std::chrono::milliseconds latency,
               std::chrono::milliseconds jitter = std::chrono::milliseconds(0));
    // Commits the session's next successful write, drops its response and closes the connection. The client
    // reports ConnectionLoss. This happens once.
    void loseReply(std::int64_t session);

    // Makes each sync of a server's transaction log take `extra` longer. Zero ends the fault.
    void slowDisk(int server, std::chrono::milliseconds extra);
    // Blocks the messages from one server to another. The opposite direction is a separate link.
    void cutLink(int from, int to);
    // Restores a link that was cut.
    void restoreLink(int from, int to);
    // Delays the messages from one server to another. Zero ends the fault.
    void delayLink(int from, int to, std::chrono::milliseconds latency);

    // Returns the faults that are in effect.
    ActiveFaults faults() const;
    // Ends all faults and restores all links. Stopped and paused servers stay as they are.
    void clearFaults();
    // Starts to record the requests of a session on all servers, including reads.
    [[nodiscard]] RequestTrace trace(std::int64_t session);

  private:
    // Runs the lab command with this name.
    void perform(const std::string& name, int server);

    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace vivarium
