// A ZooKeeper ensemble that runs inside the calling process, for use in tests. The servers listen on
// 127.0.0.1 and work with any ZooKeeper client. They keep their data in memory.
//
// All member functions are thread-safe. They block until the operation is complete, and throw Error on
// failure. Servers are numbered from 1.
#pragma once

#include <vivarium/client.h>
#include <vivarium/error.h>

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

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
    // Returns the options for a Client of this ensemble. With EnsembleOptions::sasl, they have the
    // credentials.
    ClientOptions clientOptions() const;
    // Returns the number of servers, including observers and stopped servers.
    int size() const;
    // Returns the number of the leader or standalone server, or 0 if there is currently no leader.
    int leader() const;

    // Terminates a server abruptly, like kill -9. Writes that the ensemble has acknowledged are not lost.
    void kill(int server);
    // Shuts a server down cleanly.
    void stop(int server);
    // Starts a killed or stopped server with its previous data. Throws SystemError if it is already running.
    void start(int server);
    // Stops a server if it is running, and then starts it.
    void restart(int server);
    // Freezes a server, like a machine that hangs. Its connections stay open, but it does not respond.
    void pause(int server);
    // Lets a paused server continue.
    void resume(int server);

    // Waits until a quorum is running and all running servers serve clients under the same leader. Paused
    // servers do not count as running. If the timeout `patience` elapses first, throws OperationTimeout with
    // the state of each server in the message.
    void waitUntilServing(std::chrono::milliseconds patience = std::chrono::seconds(30)) const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace vivarium
