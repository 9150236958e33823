// The interfaces through which the console and `viv` monitor ensembles. tools/monitor implements them.
//
// Every function may be called on any thread and returns at once. Callbacks run on a thread of the
// implementation, and must neither block nor destroy the monitor.
#pragma once

#include "ensemble/restrictable_dialer.h"
#include "health/admin_transport.h"
#include "health/report.h"
#include "health/tracker.h"

namespace zk::health {

struct MonitorOptions {
    // The connection's servers, chroot, identities, SASL login, TLS and tunnel. The monitor opens its own
    // read-only sessions with them, to read the membership, to time requests and to survey the tree.
    client::Options connection;
    std::vector<client::Address> addedMembers; // Further client ports to poll.
    // The complete membership, if the caller knows it. It is then not discovered.
    std::optional<Membership> membership;
    // If set, a client port that this filter rejects is not contacted, and its member counts as down.
    ensemble::AddressFilter mayDial;
    // If set, it is called on the monitor's thread with each session that the monitor has opened.
    std::function<void(SessionId)> sessionOpened;
    // Increment this when the ensemble's data has been deleted on purpose, so that it is not reported as
    // lost.
    int resets = 0;
    // The time between polls. If it is zero, the members are only discovered, for use with send().
    Duration interval = std::chrono::seconds(5);
    Duration timeout = std::chrono::seconds(4); // After this time, a silent member is NotResponding.
    // The port of the members' AdminServers. It is never guessed: no HTTP request is sent unless it is set,
    // or the pods or containers of a target declare it.
    std::optional<std::uint16_t> adminPort;
    AdminTransport adminTransport;
    std::int64_t packetLimit = kDefaultPacketLimit; // The ensemble's jute.maxbuffer, in bytes.
    bool survey = true;                             // If false, the tree is not surveyed (see survey.h).
    bool statusOnly = false;                        // If true, a poll sends only srvr.
    bool isSingleCheck = false; // True if the caller stops after a few polls. See Tracker::addTiming().
};

// A command that the user sends to a server.
struct Command {
    enum class Kind { Word, AdminServer };
    Kind kind = Kind::Word;
    std::string name; // A four-letter word, or an AdminServer command with an optional query string.
    std::optional<std::uint16_t> adminPort = {}; // Overrides MonitorOptions::adminPort.
    AdminTransport adminTransport = {};          // The fields that are set override those of MonitorOptions.
};

struct Reply {
    MemberInfo member;
    std::string text; // The response. Empty if `problem` is set.
    Sentence problem; // Explains a missing response, or a refusal and how to allow the command.
    Duration took{};
};

// Monitors one ensemble until it is destroyed. No callback runs after the destructor has returned.
class Monitor {
  public:
    virtual ~Monitor() = default;
    // Replaces the options. The members' trends are kept, unless the interval or `resets` changes. If
    // authentication has failed, it is tried again.
    virtual void configure(MonitorOptions options) = 0;
    // Adds these znodes, which are relative to the chroot, to the survey.
    virtual void includeInSurvey(std::vector<std::string> paths) = 0;
    // Marks a session as the caller's own, so that its reads are not reported as an application's.
    virtual void addOwnSession(SessionId id) = 0;
    // Sends a command to one member, or to all members if `member` is empty. `each` is called as each reply
    // arrives, so a silent member does not delay the others. `done` is called after the last one.
    // Both may call send() again. A command for all members first waits for the discovery of the members, for
    // at most the timeout. An invalid command, or an address that is not a member, gives a reply with a
    // problem. So does a command that command_risk.h refuses for the member's version.
    virtual void send(Command command, std::optional<client::Address> member, std::function<void(Reply)> each,
                      std::function<void()> done) = 0;
};

// A request for a new snapshot from an AdminServer.
struct SnapshotRequest {
    client::Options connection; // Only its TLS settings and its tunnel are used.
    client::Address server;     // This is the address of the AdminServer.
    std::string authorization;  // "digest USER:PASSWORD", "x509" or "ip".
    std::string directory;      // The data directory to create. It must not exist.
    // The server may be silent for this long. It writes the whole snapshot before it responds.
    Duration timeout = std::chrono::minutes(5);
    AdminTransport transport = {};
};
// Receives the bytes so far, and the total or 0 if that is not known yet. Returning false cancels the
// download.
using OnDownloaded = std::function<bool(std::uint64_t bytes, std::uint64_t total)>;
// Downloads a snapshot into a directory that only this user can read. Unlike the other functions here, it
// blocks, and calls `progress` on the same thread. If it fails, it removes what it has written. It first
// reads the server's version. If that is unknown or unsafe, it fails with errc::not_supported and sends
// nothing else.
using SnapshotDownloader = std::function<Result<void>(const SnapshotRequest&, const OnDownloaded& progress)>;

// Starts monitors. It must outlive them.
class MonitorService {
  public:
    virtual ~MonitorService() = default;
    using OnReport = std::function<void(std::shared_ptr<const Report>)>;
    // `onReport` is called soon after the start, about once per interval, and when a member's state changes.
    virtual std::unique_ptr<Monitor> start(MonitorOptions options, OnReport onReport) = 0;
    // Returns a function that may outlive the service. The default one fails.
    virtual SnapshotDownloader snapshotDownloader() const {
        return [](const SnapshotRequest&, const OnDownloaded&) -> Result<void> {
            return Error{make_error_code(boost::system::errc::not_supported), {}};
        };
    }
};

} // namespace zk::health
