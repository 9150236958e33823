// ClientScene is the state of a lesson's clients at one moment: their sessions, their watches, the
// notifications that they receive, and the znodes. All types here are plain values.
#pragma once

#include "ensemble/election_scene.h"
#include "lesson/lesson.h"
#include "lesson/znodes.h"

#include <span>
#include <string>
#include <variant>
#include <vector>

namespace zk::lesson {

struct StepResult;

struct SceneClient {
    enum class State { Connecting, Connected, Disconnected, Expired, Closed };
    std::string name; // The name is empty for the unnamed client.
    State state = State::Connecting;
    Sid server = 0;         // The server that it is or was last connected to, or 0.
    SessionId session = 0;  // The ID is 0 until the client has a session.
    Text label;             // See Step::labels.
    bool holdsLock = false; // See Step::holders.
    // Its latest command in the current step, and the response once that has arrived. Both may be empty. The
    // response may have several lines. A command from an earlier step remains if it had no response then.
    std::string command, response;
    bool pending = false; // `command` has no response yet. Some responses have no text.
    bool failed = false;  // The response is an error.
    bool paused = false;
    bool operator==(const SceneClient&) const = default;
};

struct SceneWatch {
    enum class Kind { Data, Children, Exists, Persistent, Recursive };
    std::string client, path;
    Kind kind = Kind::Data;
    bool operator==(const SceneWatch&) const = default;
};

struct Notification {
    std::string client, path;
    std::string event;          // This is the event's type, such as "NodeDeleted".
    Instant sent{}, received{}; // `sent` is earlier than `received`.
    bool operator==(const Notification&) const = default;
};

struct ClientScene {
    std::vector<SceneClient> clients;        // The clients are sorted by name.
    Znodes znodes;                           // Includes watched paths that do not exist.
    Znodes deleted;                          // These were deleted during the step and not created again.
    std::vector<SceneWatch> watches;         // A one-time watch is removed when its notification is sent.
    std::vector<Notification> notifications; // These were sent during the step, and may be in flight.
    bool operator==(const ClientScene&) const = default;
};

// One change in the state of a client. Player records these, and clientsAt() replays them.
struct ClientChange {
    struct Session {
        SceneClient::State state = SceneClient::State::Connecting;
        Sid server = 0;
        SessionId id = 0;
    };
    struct Command {
        std::string line;
    };
    struct Response { // The response to the client's latest command.
        std::string text;
        bool failed = false;
    };
    struct Pause {
        bool paused = true;
    };
    struct Watch {
        SceneWatch watch;
        bool added = true; // This is false if the watch was removed.
    };
    using What = std::variant<Session, Command, Response, Pause, Watch, Notification>;

    Instant at{};
    std::string client;
    What what;
};

// Returns the scene at a moment of a step. `played` has the results of the lesson's first steps, and `step`
// is an index into it. The scene is empty if that step has not been played. A moment outside the step counts
// as its start or its end. The time taken is proportional to the number of changes up to that moment.
ClientScene clientsAt(const Lesson& lesson, std::span<const StepResult> played, std::size_t step,
                      Instant moment);
// Returns the scene with the sessions as the servers know them. After the user has taken over, the clients
// run no further commands, but they can still move to another server or lose their sessions.
ClientScene withSessionsOf(ClientScene clients, const ensemble::ElectionScene& servers);

} // namespace zk::lesson
