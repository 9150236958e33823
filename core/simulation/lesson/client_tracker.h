// ClientTracker turns the callbacks of a lesson's clients into ClientChanges, and knows which client owns or
// watches each znode. It is not thread-safe. Every `now` must be no earlier than the previous one.
#pragma once

#include "ensemble/scriptable.h"
#include "lesson/clients.h"
#include "shell/run.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace zk::lesson {

// Returns the watch that a command has set, judging by its outcome.
std::optional<SceneWatch> watchSetBy(const Action::ByClient& action, const shell::Outcome& outcome);

class ClientTracker {
  public:
    // Identifies one session. A client that quits and runs another command gets a new one. Callbacks that
    // arrive after quit() are ignored.
    using Connection = std::size_t;

    Connection connect(const std::string& client, Instant now);
    // `server` is 0 if the client is not connected.
    void setStatus(Connection id, const client::Status& status, Sid server, Instant now);
    // Records a command, and returns its number for respond().
    std::size_t command(const std::string& client, const std::string& line, Instant now);
    void respond(Connection id, std::size_t number, const shell::Outcome& outcome,
                 const std::optional<SceneWatch>& added, Instant now);
    // Records an event that the client received for one of its watches.
    void notify(Connection id, const SceneWatch& watch, const client::WatchEvent& event, Instant now);
    // Records the command that closes a session. The session ends with closed(), because its ephemeral znodes
    // exist until the servers have committed that.
    ClientChange::Session quit(const std::string& client, const std::string& line, Instant now);
    void closed(const std::string& client, ClientChange::Session session, Instant asked);
    void setPaused(const std::string& client, bool paused, Instant now);
    // Takes the times of commits from the servers' events.
    void receiveEvent(const trace::Event& event);

    // Returns the znodes with their owners and watchers, and the time at which they reached this state.
    std::pair<Znodes, Instant> sample(const std::vector<ensemble::Scriptable::Znode>& znodes, Instant now);
    // Returns the changes since the previous call.
    std::vector<ClientChange> takeChanges() { return std::exchange(changes_, {}); }

  private:
    struct ActiveWatch {
        SceneWatch watch;
        Instant since{};
    };
    struct Open {
        std::string client;
        ClientChange::Session session{};
        Instant connected{};
        std::vector<ActiveWatch> watches{};
        Notification latest{};
    };

    Open* find(Connection id);
    void removeWatches(Open& open, Instant now);

    std::map<Connection, Open> open_;
    Connection nextConnection_ = 0;
    std::map<std::string, std::size_t> commands_; // The number of each client's latest command.
    std::map<SessionId, std::string> owners_;
    std::map<Sid, Instant> lastCommit_;
    Zxid newestZxid_;
    Instant newestCommit_{}, lastSample_{};
    std::vector<ClientChange> changes_;
};

} // namespace zk::lesson
