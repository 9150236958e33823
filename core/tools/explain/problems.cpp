// Collects the entries of one log that show the same problem.
#include "explain/problems.h"

#include "base/address.h"

namespace zk::explain {

namespace {

constexpr std::size_t kMostProblems = 50; // The limit applies to each server.

bool isSpecificCause(Kind kind) {
    return kind >= Kind::IdNotListed && kind <= Kind::OutOfResources && kind != Kind::UnknownPeer &&
           kind != Kind::LogTruncated;
}

// Returns true if `other`, which was logged at about the same time, describes the same failure better.
bool isExplainedBy(const Entry& entry, const Entry& other) {
    if (other.kind == entry.kind)
        return entry.kind == Kind::ClientTlsFailed && entry.failure == Failure::Tls &&
               other.failure > Failure::Tls;

    switch (entry.kind) {
    case Kind::LeaderLost: {
        const bool failedToConnect = entry.stage <= Stage::Connecting && entry.failure != Failure::Closed;
        const bool followsDial = other.kind == Kind::QuorumDialFailed && other.order < entry.order;
        return isSpecificCause(other.kind) || other.kind == Kind::Reconfigured ||
               (failedToConnect && followsDial);
    }
    case Kind::OtherError:
        if (other.kind == Kind::Exited) return true; // The finding of the exit quotes this error.
        [[fallthrough]];
    case Kind::Exited: return isSpecificCause(other.kind) || other.kind == Kind::BindFailed;
    case Kind::Synchronising: return other.kind == Kind::RollbackFailed;
    case Kind::DataUnreadable:
    case Kind::InvalidConfiguration: return isSpecificCause(other.kind);
    case Kind::DataInaccessible: return other.kind == Kind::DirectoriesSwapped;
    case Kind::LearnerLost: return other.kind == Kind::Paused;
    case Kind::HandshakeFailed: return other.kind == Kind::CertificateMismatch;
    case Kind::UnknownUser: return other.kind == Kind::LoginFailed;
    case Kind::ClientLoginRejected: return other.kind == Kind::UnknownUser;
    default: return false;
    }
}

class ProblemCollector {
  public:
    ProblemCollector(const Server& server, const std::vector<Server>& all)
        : server_(server), entries_(server.entries) {
        for (const Server& each : all)
            noteAddresses(each);
    }

    std::vector<Problem> run() {
        for (std::size_t index = 0; index < entries_.size(); ++index) {
            if (entries_[index].lines.empty() || isRedundant(index)) continue;
            if (auto cause = causeOf(server_, entries_[index], server_.peerAt(index)))
                add(std::move(*cause), index);
        }

        std::ranges::move(earlier_, std::back_inserter(problems_));
        return std::move(problems_);
    }

  private:
    void noteAddresses(const Server& of) {
        for (const Entry& entry : of.entries) {
            if (entry.address.empty()) continue;
            const Endpoint at(entry.address);
            const bool isDial = entry.kind == Kind::ElectionDialFailed;
            const bool isOwnDial = isDial && &of == &server_;
            if (isOwnDial) dialledHosts_.insert(at.host());
            if (isOwnDial && entry.failure != Failure::Unknown) explainedPeers_.insert(entry.peer.value());

            if (at.ip.empty() || isWildcard(at.ip)) continue;
            if (isOwnDial && isLoopback(at.ip)) hasLocalPeers_ = true;
            if ((isDial || entry.kind == Kind::Resolved) && !isLoopback(at.ip)) hasRemotePeers_ = true;
        }
    }

    // A loopback address is correct if all servers run on one machine.
    bool listensOutOfReach(const Endpoint& at) const {
        const bool hasPublicName = !at.name.empty() && !isLoopback(at.name);
        const bool isSuspect = hasRemotePeers_ || (server_.isStuck() && hasPublicName);
        return isLoopback(at.ip) && !hasLocalPeers_ && isSuspect;
    }

    // Returns true if another entry describes the same failure better, or the entry shows no problem here.
    bool isRedundant(std::size_t index) const {
        const Entry& entry = entries_[index];
        if (entry.kind == Kind::NameUnresolved) return dialledHosts_.contains(Endpoint(entry.address).host());
        if (entry.kind == Kind::Listening) return !listensOutOfReach(Endpoint(entry.address));
        if (entry.kind == Kind::ElectionDialFailed)
            return entry.failure == Failure::Unknown && explainedPeers_.contains(entry.peer.value());

        return std::ranges::any_of(entriesNear(server_, index),
                                   [&entry](const Entry* other) { return isExplainedBy(entry, *other); });
    }

    void add(Cause cause, std::size_t index) {
        const Entry& entry = entries_[index];

        // Titles that differ only in a duration describe one problem.
        const auto isSame = [&](const Problem& each) {
            const Entry& known = entries_[each.example];
            const bool isSameMeasurement =
                entry.ms > 0 && known.kind == entry.kind && known.address == entry.address;
            return each.cause.id == cause.id && each.cause.weight == cause.weight &&
                   known.wording == entry.wording && (isSameMeasurement || each.cause.title == cause.title);
        };
        auto same = std::ranges::find_if(problems_, isSame);
        if (same == problems_.end()) {
            if (problems_.size() == kMostProblems) dropLeastImportant();
            same = problems_.insert(problems_.end(), {cause, server_.peerAt(index), {}, index});
        }

        // An ordinary failure during an earlier start has nothing to do with a later one.
        const bool mayStartAgain =
            cause.weight == Weight::Transient && !same->entries.empty() && entry.count == 1;
        if (mayStartAgain && startsAgain(*same, index)) {
            if (isWorthRecalling(server_, *same)) {
                if (const auto known = std::ranges::find_if(earlier_, isSame); known != earlier_.end())
                    std::ranges::copy(same->entries, std::back_inserter(known->entries));
                else if (earlier_.size() < kMostProblems)
                    earlier_.emplace_back(*same).isEarlier = true;
            }
            same->entries.clear();
        }

        // The finding quotes the worst measurement, or else the latest occurrence.
        if (same->entries.empty() || entry.ms >= entries_[same->example].ms) {
            same->cause = std::move(cause);
            same->example = index;
        }
        same->entries.push_back(index);
    }

    // The problems of many clients must not displace one of the server, nor unknown errors a known one.
    void dropLeastImportant() {
        problems_.erase(std::ranges::min_element(problems_, {}, [](const Problem& each) {
            return std::tuple(each.cause.weight < Weight::ClientFault, each.cause.id != kUnknownError,
                              each.entries.back());
        }));
    }

    // Returns true if the ordinary failure at `next` is unrelated to the earlier ones.
    bool startsAgain(const Problem& problem, std::size_t next) const {
        const auto between = server_.after(problem.entries.back()).first(next - problem.entries.back());
        const bool hasServed = std::ranges::upper_bound(server_.joinings, problem.entries.front()) !=
                               std::ranges::upper_bound(server_.joinings, next);
        const bool wasBrief = server_.to() && spanOf(server_, problem) < kLongElection && !hasServed &&
                              !server_.hasLastingOutage;
        if (wasBrief && std::ranges::count(between, Kind::Starting, &Entry::kind) > 0) return true;
        if (!server_.omitsStates) return recovers(server_, problem, next + 1, LogTime::max());

        // In a log of warnings, only these messages show that there was a connection in the meantime.
        const bool wasConnected = std::ranges::any_of(between, [](const Entry& each) {
            return each.kind == Kind::ChannelBroken || each.kind == Kind::LeaderLost ||
                   each.kind == Kind::ProposalReceived;
        });
        return recovers(server_, problem, next + 1, wasConnected ? kQuietTime : kUnrelatedTime);
    }

    const Server& server_;
    const std::vector<Entry>& entries_;
    std::vector<Problem> problems_, earlier_;
    std::set<std::string> dialledHosts_;
    std::set<Sid> explainedPeers_; // The log shows why a connection to these servers failed.
    bool hasLocalPeers_ = false, hasRemotePeers_ = false;
};

} // namespace

std::vector<const Entry*> entriesNear(const Server& server, std::size_t index) {
    constexpr std::size_t kEntries = 5;
    constexpr LogTime kTime = std::chrono::seconds(2);
    const Entry& entry = server.entries[index];
    const std::size_t first = index - std::min(index, kEntries);

    std::vector<const Entry*> nearby;
    for (std::size_t at = first; at < std::min(server.entries.size(), first + 2 * kEntries); ++at) {
        const Entry& other = server.entries[at];
        if (at != index && (!entry.time || std::chrono::abs(*entry.time - other.time.value()) <= kTime))
            nearby.push_back(&other);
    }
    return nearby;
}

std::vector<Problem> collectProblems(const Server& server, const std::vector<Server>& all) {
    return ProblemCollector(server, all).run();
}

// Vivarium logs a failure to connect only once. It lasts while the server's votes get no response.
LogTime spanOf(const Server& server, const Problem& problem) {
    std::size_t last = problem.entries.back();
    const bool isDial = server.entries[last].kind == Kind::ElectionDialFailed;
    bool hasVoted = false;
    for (std::size_t index = last + 1; isDial && index < server.entries.size(); ++index) {
        const Entry& entry = server.entries[index];
        if (entry.kind == Kind::Starting || entry.followsGap || server.joinsAt(index)) break;

        hasVoted = hasVoted || entry.kind == Kind::VoteSent;
        if (hasVoted && server.statuses[index].state == trace::ServerState::Looking) last = index;
        if (entry.peer == problem.peer && entry.kind != Kind::VoteSent) break;
    }
    return server.timeAfter(problem.entries.front()) - server.timeAfter(last);
}

bool isWorthRecalling(const Server& server, const Problem& problem) {
    const std::size_t last = problem.entries.back();
    const bool hasServed = !server.joinings.empty() && server.joinings.front() < last;
    const bool explainsOutage = server.entries[last].kind == Kind::ElectionDialFailed && hasServed &&
                                server.statuses[last].hasJoined != true;
    return spanOf(server, problem) >= (explainsOutage ? kLongElection : kLongRestart);
}

} // namespace zk::explain
