// The problems that log messages reveal, with their wording and remedies. resources/help/logs.md lists their
// IDs. The functions may be called on any thread.
#pragma once

#include "explain/servers.h"

namespace zk::explain {

// What shows that a problem has ended. Unless data was lost, a restart after which it does not recur
// always does.
enum class Ending {
    PeerHeard, // A message from the other server arrives.
    Joined,    // The server joins a quorum.
    Reached,   // The server accepts a connection from another server, or joins a quorum.
    Quiet,     // The message is not repeated for several minutes.
    Restarted,
    Connected,  // The client has a session.
    DataCopied, // Data was lost, and the server has copied or matches the leader's data.
    Aged,       // Data was lost, and the server has been serving for hours since.
};

// How much one occurrence means.
enum class Weight {
    Fatal,       // The server cannot take part in the ensemble, or has lost data.
    Fault,       // It does not occur in a healthy ensemble.
    Change,      // It also occurs in a planned restart, and explains an outage.
    Transient,   // It also occurs in a healthy start, so it matters only if it lasts.
    ClientFault, // A client cannot work, but the server is not affected.
    Notice,      // The server is not affected, and the message can be harmless.
};

// Findings of equal severity are sorted by this rank.
enum class Rank { OwnSetup, Peer, Consequence };

struct Cause {
    std::string_view id;
    Weight weight;
    Ending ending;
    Rank rank;
    Sentence title, remedy;
    Sentence evidence = {};
};

// Returns the problem that the entry shows, if any. `peer` is the other server involved, if it is known.
std::optional<Cause> causeOf(const Server& server, const Entry& entry, std::optional<Sid> peer);

// Returns the problem for an error that is only quoted, and the problem of a server that keeps restarting.
Cause unknownError(const Server& writer);
Cause repeatedStarts(const Server& server);

// These are parts of causeOf(). They return what a server logs about clients, and what a client logs.
std::optional<Cause> clientProblem(const Server& server, const Entry& entry);
std::optional<Cause> problemInClient(const Server& client, const Entry& entry);

// Returns the problem for a failed TLS handshake between servers, or between a server and a client.
Cause peerTlsProblem(const Server& server, const Entry& entry, std::optional<Sid> peer);
Cause clientTlsProblem(const Server& writer, Failure failure);

} // namespace zk::explain
