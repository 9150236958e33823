// FaultInjector injects faults into a lab, so that users can see how their application copes with them. Only
// labs have one (Ensemble::faultInjector()); a server that runs on its own cannot be made to misbehave.
//
// Every call may be made from any thread and returns immediately. `done` is called on one of the lab's
// threads, with an empty sentence on success or with an error message. By then the fault is in effect, and
// EnsembleView::faults shows it. Observers are notified whenever the active faults change.
#pragma once

#include "ensemble/ensemble.h"
#include "ensemble/request_log.h"
#include "tree/watches.h"

namespace zk::ensemble {

// A session that a lab has not expired or closed yet.
struct LabSession {
    SessionId id = 0;
    std::optional<Sid> server; // The server that the client is connected to. Empty if it is disconnected.
    std::string address;       // The client's address and port. Empty if it is disconnected.
    Duration timeout{};        // The negotiated session timeout.
    std::int64_t ephemerals = 0;
    bool isConsole = false; // See FaultInjector::markConsoleSession().
    ZK_FIELDS(LabSession, id, server, address, timeout, ephemerals, isConsole);
};

// A lab lists at most this many watches. It counts all of them.
inline constexpr std::size_t kListedWatches = 1000;

struct ClientWatch {
    tree::WatchKind kind = tree::WatchKind::Data;
    std::string path;
    ZK_FIELDS(ClientWatch, kind, path);
};

// A session as the request history shows it.
struct LabClient {
    enum class State : std::int32_t {
        Connected,
        Disconnected,
        Closed,
        Expired,
        Ended // The session no longer exists, and the history does not show why.
    };

    // Applications are numbered from 1 in the order of their first records, and the console's sessions from
    // -1 downwards. A number is never used again while the lab's process runs.
    std::int32_t number = 0;
    SessionId session = 0;
    State state = State::Disconnected;
    std::optional<Sid> server = {}; // It is set while a server has a connection of the session.
    std::string address = {};       // The address of the last known connection, or an empty text.
    std::int64_t watchCount = 0;
    std::vector<ClientWatch> watches = {}; // These are set on `server` now. See kListedWatches.
    ZK_FIELDS(LabClient, number, session, state, server, address, watchCount, watches);

    bool isConsole() const { return number < 0; }
    bool hasEnded() const { return state != State::Connected && state != State::Disconnected; }
};

// One read of a lab's request history.
struct LabRequests {
    RequestPage page;
    std::vector<LabClient> clients; // The applications are first. See kListedEndedClients.
    ZK_FIELDS(LabRequests, page, clients);
};

class FaultInjector {
  public:
    using Done = std::function<void(Sentence problem)>;
    virtual ~FaultInjector() = default;

    // Lists the sessions in the order of their IDs. Fails if no server is serving.
    virtual void sessions(std::function<void(Result<std::vector<LabSession>>)> done) = 0;

    // Injects a fault, changes its setting, or ends it if it is not active. Fails if its session, server or
    // link does not exist, or if checkDelays() reports an error. After FaultKind::Expire, `done` is called
    // only when the session's ephemeral znodes are deleted. Ensemble::actOnLink() cuts a link.
    virtual void inject(Fault fault, Done done) = 0;
    // Ends all faults and restores all cut links. Stopped and paused servers stay as they are.
    virtual void clear(Done done) = 0;

    // Reads the history of all clients after the cursor, and their present state. It includes every response
    // that has been sent, unless a server's process does not respond. Fails if the lab's process has exited.
    virtual void requests(RequestCursor after, std::function<void(Result<LabRequests>)> done) = 0;
    // Declares that a session belongs to the console, so that lists can hide it.
    virtual void markConsoleSession(SessionId session) = 0;
};

} // namespace zk::ensemble
