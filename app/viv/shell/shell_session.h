// ShellSession: one session of the shell, opened through a Dialer, asked from the shell's own thread, which
// waits.
#pragma once

#include "ensemble/ensemble.h"
#include "shell/run.h"

#include <csignal>
#include <mutex>
#include <optional>

namespace zk::viv {

class TerminalProgress;

// While this object exists, the signal sets the flag of InterruptScope, so that a command can remove its
// temporary ACL entries and report what it has written. An ignored signal, as in a background job, stays ignored.
class InterruptingSignal {
  public:
    explicit InterruptingSignal(int number);
    ~InterruptingSignal();
    InterruptingSignal(const InterruptingSignal&) = delete;
    InterruptingSignal& operator=(const InterruptingSignal&) = delete;

  private:
    int number_;
    void (*previous_)(int);
};

// While this object exists, the first Ctrl-C sets a flag instead of ending the process. A second one ends the
// process as usual. Only one may exist at a time.
class InterruptScope {
  public:
    ~InterruptScope();

    // Returns true if Ctrl-C was pressed in the current scope. May be called on any thread.
    static bool requested();

  private:
    std::optional<InterruptingSignal> interrupt_{std::in_place, SIGINT};
};
// A signal handler cannot wake a waiting thread, so the flag is checked at this interval.
inline constexpr std::chrono::milliseconds kInterruptPoll{50};

class ShellSession {
  public:
    // Returns why no server opens a session, which may be `lastError`. It may take some seconds.
    using Explain = std::function<Sentence(const client::ConnectString& connect, const Sentence& lastError)>;

    // Told once the connection to the ensemble is lost, found again or over, as zkCli names it:
    // "Disconnected".
    using Linked = std::function<void(std::string_view state)>;

    // `watched` and `linked` are called on the dialer's thread.
    ShellSession(ensemble::Dialer& dialer, client::Options options, bool json, client::Watcher watched,
                 std::chrono::milliseconds patience = shell::kConnectPatience, Explain explain = {},
                 const Linked& linked = {});
    ~ShellSession();

    // Waits for the outcome; without a server for longer than the patience, the outcome is
    // kStatusNoConnection, and what was asked for is given up. Ctrl-C stops a subtree command, whose
    // files are read and written on the calling thread. If `interactive` is true, it stops any command. If
    // the response to a single write is lost, the write is checked after reconnecting, and the outcome
    // reports what the check has found.
    shell::Outcome run(const shell::Command& command, bool interactive = false);
    // Sets the decoder of `get --decode`, which runs on the thread that calls run().
    void setCodecs(shell::Decode decode, shell::Encode encode) {
        decode_ = std::move(decode);
        encode_ = std::move(encode);
    }
    // Sets shell::Environment::confirm, which runs on the thread that calls run().
    void setConfirm(shell::Confirm confirm) { confirm_ = std::move(confirm); }
    // Waits for the first server, at most so long.
    void awaitServer(std::chrono::milliseconds most);
    // The children's names, for completion; none where they are not known within a second.
    std::vector<std::string> children(const std::string& path);
    client::Status status() const;

  private:
    struct Shared;
    struct Running;
    std::shared_ptr<TerminalProgress> progressOf(const shell::Command& command);
    std::shared_ptr<Running> start(const shell::Command& command, bool json,
                                   const std::weak_ptr<TerminalProgress>& progress);
    // Waits briefly for the command to progress, and does its background work if it has any.
    void advance(Running& running, std::unique_lock<std::mutex>& lock);
    // Gives up a command because there is no server, and returns its outcome.
    shell::Outcome abandon(const std::shared_ptr<Running>& running, bool writes, bool json);
    bool lacksItsChroot();

    std::shared_ptr<Shared> shared_;
    std::shared_ptr<ensemble::Dialer::Connection> connection_;
    const client::ConnectString connect_;
    const bool json_, readOnly_;
    const client::Watcher watched_;
    const std::chrono::milliseconds patience_;
    const Explain explain_;
    shell::Decode decode_;
    shell::Encode encode_;
    shell::Confirm confirm_;
    std::vector<client::Identity> identities_; // It includes those that addauth has added.
};

} // namespace zk::viv
