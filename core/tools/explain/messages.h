// The log messages of Apache ZooKeeper 3.4 to 3.9 and of Vivarium, and of Apache's Java client. One table
// describes them, independently of the log's layout. The functions may be called on any thread.
#pragma once

#include "base/sentence.h"
#include "trace/trace.h"

#include <optional>
#include <span>

namespace zk::explain {

// What a message means. The order matters, so add a new kind inside the group that describes it.
enum class Kind {
    Detail,  // Adds a failure, a stage or an address to the preceding message.
    Marker,  // Shows only that a server wrote the log, and perhaps its ID.
    Client,  // Shows that a client wrote the line.
    Routine, // Shows only that the server was running.

    // These change the server's state.
    Starting,
    State,
    Decided,
    Synchronising,
    EpochAdopted,
    Established,
    Serving,
    Exited,
    LeaderLost,
    QuorumLost,
    NoFollowers,
    FollowersNotSynced,

    // These occur in healthy ensembles.
    Listening,
    Accepted,
    Resolved,
    VoteReceived,
    VoteSent,
    NoVotes,
    AwaitingCallback,
    LearnerConnected,
    LearnerCompared,
    LearnerSynchronised,
    LearnerClosed,
    PhaseChanged,
    SnapshotWritten,
    SessionOpened,
    ProposalReceived,
    Reconfigured,
    CaughtUp,
    NotServing,

    // The remaining kinds may indicate a problem, and have a case in causeOf(). These concern connections.
    ElectionDialFailed,
    QuorumDialFailed,
    HandshakeFailed,
    ChannelBroken,
    LearnerLost,
    ElectionUndone,
    NameUnresolved,
    BindFailed,
    ListenerEnded,
    LoopbackName,
    CertificateMismatch,
    LoginFailed,
    ForeignProtocol,
    DuplicateId,

    // Most of these are specific causes. They replace the general problems nearby, such as Exited, that
    // isRedundant() in problems.cpp lists.
    IdNotListed,
    IdMissing,
    UnknownPeer,
    ListsDiffer,
    InvalidConfiguration,
    JaasInvalid,
    KeyStoreInvalid,
    NettyRequired,
    DirectoriesSwapped,
    LeaderBehind,
    FollowerAhead,
    EpochFilesInvalid,
    SnapshotMissing,
    LogTruncated,
    RollbackFailed,
    DataUnreadable,
    DataInaccessible,
    PacketTooLarge,
    DiskFull,
    OutOfResources,

    // These are reported in addition to nearby problems.
    DirectoryLocked,
    TooFarBehind,
    SlowDisk,
    Paused,
    ZxidExhausted,
    DigestMismatch,
    MismatchesCounted, // Apache logs this when a digest matches again, and otherwise every 15 minutes.
    EpochReused,       // No message has this kind. followStates() concludes it from LearnerCompared.
    ZxidDecreased,     // No message has this kind either. diagnose() concludes it from SnapshotWritten.
    SessionExpired,
    ClientAhead,
    AddressLimitReached,
    ConnectionLimitReached,
    RequestTooLarge,
    ClientProtocol,
    ClientTlsFailed,
    ClientLoginRejected,
    UnknownUser,
    OtherError,

    // A client logs these.
    Connected,
    ConnectFailed,
    ServerSilent,
    SessionLost,
    ResponseTooLarge,
    JaasUnusable,
    OwnLoginFailed,
};

constexpr bool isLoggedByClient(Kind kind) {
    return kind >= Kind::Connected;
}

constexpr bool changesState(Kind kind) {
    return kind >= Kind::Starting && kind < Kind::Listening;
}

// Why an operation failed. If a message has several failures, the last one in this list is its cause.
enum class Failure {
    Unknown,
    Closed,
    Tls, // The log does not give one of the following reasons.
    NotTls,
    NoCommonCipher,
    OwnCertificateRejected,
    CertificateMissing,
    CertificateUntrusted,
    CertificateExpired,
    Silent,
    Timeout,
    NoRoute,
    Refused,
    Unresolved,
    InUse,
    NotLocal,
};

constexpr bool isTls(Failure failure) {
    return failure >= Failure::Tls && failure <= Failure::CertificateExpired;
}

// What a server was doing.
enum class Stage {
    Unknown,
    Configuring, // A standalone Apache server is about to read its configuration a second time.
    Connecting,
    Registering,
    Synchronising,
    ReceivingSnapshot,
    Truncating,
    Loading,
    Writing, // A disk write was still in progress.
    StartingAdminServer,
    Exiting,
};

// A message and its values. The values that it does not contain keep their defaults.
struct Message {
    Kind kind = Kind::Routine;
    Failure failure = Failure::Unknown;
    Stage stage = Stage::Unknown;
    std::optional<trace::ServerState> state = {}, peerState = {};
    std::optional<Sid> self = {}, peer = {};
    trace::Vote vote = {};    // Other messages than votes also store their zxid and their epoch here.
    Zxid learnerZxid = {};    // The last zxid of a learner before it synchronises.
    std::int64_t ms = 0;      // A duration, the length of a rejected packet, or a limit.
    std::string address = {}; // "host", "host:port" or Java's "host/IP:port".
    std::string wording = {}; // The words that distinguish an unknown error from others.
};

// Returns true if the message proves that the server `peer` was running.
inline bool isFromPeer(const Message& message) {
    return message.kind == Kind::VoteReceived || message.kind == Kind::LearnerConnected;
}

// Returns true if the message reports the end of a connection to another server.
inline bool isLossOfPeer(const Message& message) {
    if (message.kind == Kind::LearnerClosed) return message.peer != 0; // Learner 0 never identified itself.
    if (message.kind == Kind::LeaderLost) return message.stage != Stage::Connecting;
    return message.kind == Kind::ChannelBroken ||
           (message.kind == Kind::LearnerLost && message.failure == Failure::Silent);
}

// A row of the table. A pattern starts with at least five characters other than spaces. Spaces and line
// breaks are ignored, so that wrapped lines match. These placeholders capture values:
//
//   {self} {peer} {leader} {zxid} {round} {epoch} {ms}   A decimal number, or a hexadecimal one after 0x.
//   {learnerZxid}                                        The same.
//   {state} {peerState}                                  A state, such as LOOKING.
//   {address} {name}                                     A host with a port, and a host without one.
//   {*}                                                  Any short text.
//   {alone}                                              Nothing, if the text before it is a whole message.
//
// A row for a vote, AwaitingCallback, ElectionDialFailed, ChannelBroken or UnknownPeer must capture {peer}.
struct Pattern {
    std::string_view text;
    Message meaning;
    bool isGeneric = false;    // True if other programs log this text too.
    Sentence whyHarmless = {}; // Set if the message only looks like an error.
};

// Returns the table. If several patterns match at one position, the first one applies.
std::span<const Pattern> patterns();

struct Match {
    Message message;
    std::size_t begin = 0, end = 0;   // These are byte offsets.
    const Pattern* pattern = nullptr; // findMessages() always sets it.
};

// Replaces `matches` with the messages in the text, in order. Takes time proportional to the text's length.
void findMessages(std::string_view text, std::vector<Match>& matches);

// The parts of Message::address. Each may be empty.
struct Endpoint {
    explicit Endpoint(std::string_view address);

    // Returns the name, or else the IP address.
    const std::string& host() const { return name.empty() ? ip : name; }

    std::string name, ip, port;
};

} // namespace zk::explain
