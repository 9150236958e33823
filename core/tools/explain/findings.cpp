// Turns the problems of each server into findings, decides how serious they are, and adds the findings that
// only a comparison of several logs reveals.
#include "base/join.h"
#include "base/time_format.h"
#include "explain/expiries.h"
#include "explain/problems.h"
#include "health/rules_wording.h"

#include <algorithm>

namespace zk::explain {

using namespace std::chrono_literals;
using health::Severity;

namespace {

// Without timestamps, this many repetitions show that a problem lasts. Retries have reached 10 s by then.
constexpr std::uint64_t kManyAttempts = 8;

// A delay is logged at its end, which is after its consequences.
std::optional<LogTime> beginningOf(const Entry& entry) {
    const bool isDelay = entry.kind == Kind::SlowDisk || entry.kind == Kind::Paused;
    return entry.time && isDelay ? *entry.time - LogTime(entry.ms) : entry.time;
}

// Produces the findings of one server.
class Examination {
  public:
    Examination(const Server& server, const std::vector<Server>& all)
        : server_(server), entries_(server.entries), all_(all), isStuck_(server.isStuck()),
          bursts_(findExpiryBursts(server)) {
        std::erase_if(bursts_, [](const ExpiryBurst& each) { return !each.tookEffect; });
    }

    std::vector<RankedFinding> run() {
        for (const Problem& problem : collectProblems(server_, all_))
            judge(problem);
        if (server_.isClient) return std::move(found_);

        reportBursts();
        checkTwin();
        checkStandalone();
        checkRivalLeader();
        checkReusedEpoch();
        checkRollback();
        checkLeaderless();
        checkRestarts();
        return std::move(found_);
    }

  private:
    Severity severityOf(const Problem& problem, std::uint64_t count) const {
        const Weight weight = problem.cause.weight;
        const std::optional<bool> hasJoined = server_.status().hasJoined;
        const Entry& last = entries_[problem.entries.back()];
        if (weight == Weight::ClientFault) return Severity::Warning;

        // A healthy server is behind a client only for a moment.
        const bool staysBehind =
            last.kind == Kind::ClientAhead && count > 2 && spanOf(server_, problem) >= kLongElection;
        if (weight == Weight::Notice) return staysBehind ? Severity::Warning : Severity::Info;

        // One restart can interrupt a synchronisation by chance.
        if (last.kind == Kind::Starting && count == 1 && !isStuck_) return Severity::Info;

        const bool precedesOutage =
            hasJoined == false && last.time && *last.time + 1min < server_.outages.back().from;
        if (last.kind == Kind::SlowDisk && precedesOutage) return Severity::Warning;

        const bool explainsExit = problem.cause.rank == Rank::OwnSetup && !problem.peer &&
                                  server_.status().state == trace::ServerState::Crashed;
        const Server* const peer = findServer(all_, problem.peer);
        const bool excludesPeer = isTls(last.failure) && peer != nullptr && peer->isStuck();
        const bool hasRejoined = hasJoined == true && server_.joinings.back() > problem.entries.back();
        if (problem.cause.ending == Ending::Quiet && weight == Weight::Fatal && hasRejoined)
            return Severity::Warning;
        if (weight == Weight::Fatal || explainsExit || excludesPeer) return Severity::Critical;
        if (weight == Weight::Fault) return hasJoined == false ? Severity::Critical : Severity::Warning;
        if (isStuck_) return weight == Weight::Change ? Severity::Warning : Severity::Critical;

        if (weight == Weight::Change) return Severity::Info;
        return isAbnormallyLong(problem, count) ? Severity::Warning : Severity::Info;
    }

    // Returns true if a failure that also occurs in a healthy start has lasted too long for that.
    bool isAbnormallyLong(const Problem& problem, std::uint64_t count) const {
        const std::optional<bool> hasJoined = server_.status().hasJoined;
        if (hasJoined == true && !server_.omitsStates)
            return server_.timeAfter(problem.entries.front()) > kLongRestart;
        if (!server_.to()) return count >= kManyAttempts;

        const bool lacksStatus = !hasJoined.has_value() || server_.omitsStates;
        return count > 2 && spanOf(server_, problem) >= (lacksStatus ? kLongElection : kLongRestart);
    }

    // Returns true if the problem is too ordinary to be reported.
    bool isNoise(const Problem& problem, const Finding& finding) const {
        const Kind kind = entries_[problem.example].kind;
        const std::size_t last = problem.entries.back();
        if (kind == Kind::Listening) return finding.clearing;
        if (kind == Kind::SessionExpired) return finding.count == expiriesInBursts();
        if (kind == Kind::ConnectFailed && entries_[last].failure != Failure::Unknown)
            return finding.clearing && spanOf(server_, problem) < kLongRestart;
        if (problem.cause.weight != Weight::Transient) return false;
        if (finding.clearing && !isWorthRecalling(server_, problem)) return true;

        // Every stop of a server closes its connections. Only a running process that loses them again and
        // again has a problem.
        const bool serves = server_.status().hasJoined == true;
        const bool restarted = std::ranges::count(server_.after(last), Kind::Starting, &Entry::kind) > 0;
        if (kind == Kind::ChannelBroken) return serves || restarted || finding.count < 3;
        return kind == Kind::AwaitingCallback &&
               (serves || (finding.severity == Severity::Info && finding.count < 2));
    }

    Sentence extentOf(const Problem& problem, const Finding& finding) const {
        const Entry& entry = entries_[problem.entries.back()];
        const auto last = finding.count == 1 ? beginningOf(entry) : entry.time;
        const std::string count = health::rules::grouped(static_cast<double>(finding.count));
        if (finding.count == 1) return last ? Core::tr("at %1", timeText(*last)) : Core::tr("once");
        return last ? Core::tr("logged %1 times, last at %2", count, timeText(*last))
                    : Core::tr("logged %1 times", count);
    }

    void judge(const Problem& problem) {
        const Cause& cause = problem.cause;
        const Entry& example = entries_[problem.example];
        Finding finding = findingAt(cause.id, Severity::Info, cause.title, entries_[problem.entries.front()]);
        finding.clearing = hasEnded(server_, problem, all_);
        finding.count = 0;
        for (const std::size_t index : problem.entries)
            finding.count += entries_[index].count;
        if (!finding.clearing) finding.severity = severityOf(problem, finding.count);
        if (isNoise(problem, finding)) return;

        finding.lines = quotedLines(problem.example);
        finding.peer = problem.peer;
        finding.extent = extentOf(problem, finding);
        finding.evidence = cause.evidence;
        finding.remedy = cause.remedy;
        if (example.kind == Kind::AddressLimitReached || example.kind == Kind::RequestTooLarge)
            finding.client = example.address;

        if (!finding.clearing && example.kind == Kind::ElectionDialFailed) checkServerList(problem);

        found_.push_back(
            {std::move(finding), &server_, cause.rank, cause.weight, example.ms, example.wording});
    }

    // The reason for an exit is often in an unknown error just before it. A restart is quoted with the
    // synchronisation that it has interrupted.
    std::vector<SourceLine> quotedLines(std::size_t index) const {
        const Entry& entry = entries_[index];
        std::vector<SourceLine> lines;
        if (entry.kind == Kind::Exited) {
            for (const Entry* const other : entriesNear(server_, index))
                if (other->kind == Kind::OtherError && other < &entry) lines = other->lines;
        } else if (entry.kind == Kind::Starting && entry.stage == Stage::Synchronising) {
            for (const Entry& other : std::span(entries_).first(index))
                if (other.kind == Kind::Synchronising) lines = other.lines;
        }

        std::ranges::copy(entry.lines, std::back_inserter(lines));
        return lines;
    }

    Finding findingAt(std::string_view id, Severity severity, Sentence title, const Entry& entry) const {
        Finding finding;
        finding.id = id;
        finding.severity = severity;
        finding.title = std::move(title);
        finding.server = server_.id;
        finding.since.ms = beginningOf(entry).value_or(0ms).count();
        finding.count = 1;
        finding.lines = entry.lines;
        return finding;
    }

    Finding& add(std::string_view id, Severity severity, Rank rank, Sentence title, const Entry& entry) {
        found_.push_back({findingAt(id, severity, std::move(title), entry), &server_, rank});
        return found_.back().finding;
    }

    std::uint64_t expiriesInBursts() const {
        std::uint64_t count = 0;
        for (const ExpiryBurst& burst : bursts_)
            count += burst.count;
        return count;
    }

    void reportBursts() {
        constexpr std::size_t kLatestBursts = 10; // The events list all of them.
        for (const ExpiryBurst& burst : std::span(bursts_).last(std::min(bursts_.size(), kLatestBursts))) {
            const bool isPast = server_.to() > burst.to + kQuietTime;
            Finding finding = findingAt("sessions-expiring", isPast ? Severity::Info : Severity::Warning,
                                        burstText(server_, burst), entries_[burst.example]);
            finding.clearing = isPast;
            finding.since.ms = burst.from.count();
            finding.count = burst.count;
            finding.evidence = Core::tr("It received no heartbeat from them within their timeouts, so their "
                                        "ephemeral znodes were deleted.");
            finding.remedy =
                Core::tr("Check whether their clients were killed or paused, or lost their network "
                         "connection at that time.");
            found_.push_back({std::move(finding), &server_, Rank::Consequence, Weight::Notice,
                              static_cast<std::int64_t>(burst.count)});
        }
    }

    // A server contacts every voter when it starts, and logs either a failure or a vote.
    void checkServerList(const Problem& problem) {
        const auto lacksPeer = [&](const Server& other) {
            const auto start = std::ranges::find(other.entries, Kind::Starting, &Entry::kind);
            const auto vote = std::ranges::find(start, other.entries.end(), Kind::VoteReceived, &Entry::kind);
            return other.id && other.id != problem.peer && other.clock == server_.clock &&
                   vote != other.entries.end() && vote->time && *other.to() - *vote->time >= kLongElection &&
                   std::ranges::count(other.entries, problem.peer, &Entry::peer) == 0;
        };
        const auto other = std::ranges::find_if(all_, lacksPeer);
        if (other == all_.end() || findServer(all_, problem.peer) != nullptr) return;

        Finding& finding =
            add("server-lists-differ", isStuck_ ? Severity::Critical : Severity::Warning, Rank::OwnSetup,
                Core::tr("%1 probably has a different server list than %2", server_.subject, other->name),
                entries_[problem.example]);
        finding.isLikely = true;
        finding.peer = problem.peer;
        finding.evidence = Core::tr("It tries to reach server %1, which the log of %2 never mentions.",
                                    problem.peer.value(), other->name);
        finding.remedy = Core::tr("Compare the server.N lines and the myid files of all servers.");
    }

    const Entry& lastQuoted(Kind kind) const {
        const auto found = std::find_if(entries_.rbegin(), entries_.rend(),
                                        [kind](const Entry& each) { return each.kind == kind; });
        return found != entries_.rend() ? *found : entries_.back();
    }

    void checkTwin() {
        if (server_.twin.empty() || server_.status().state == trace::ServerState::Standalone) return;
        Finding& finding =
            add("duplicate-id", isStuck_ ? Severity::Critical : Severity::Warning, Rank::OwnSetup,
                Core::tr("Two servers probably have the ID %1", server_.id.value()), lastQuoted(Kind::State));
        finding.isLikely = true;
        finding.evidence =
            Core::tr("The logs %1 and %2 both have this ID. They could also belong to different ensembles.",
                     server_.twin, server_.origin());
        finding.remedy = causeOf(server_, {{Kind::DuplicateId}}, {}).value().remedy;
    }

    void checkStandalone() {
        if (server_.status().state != trace::ServerState::Standalone) return;
        Finding& finding =
            add("standalone", all_.size() > 1 ? Severity::Warning : Severity::Info, Rank::OwnSetup,
                Core::tr("%1 runs standalone, so it takes part in no election", server_.subject),
                *std::ranges::find(entries_, trace::ServerState::Standalone, &Entry::state));
        finding.remedy = Core::tr("If it should belong to an ensemble, check that the configuration file "
                                  "that it reads has the server.N lines.");
    }

    void checkRivalLeader() {
        const auto leads = [](const Server& each) {
            return each.status().state == trace::ServerState::Leading && each.status().hasJoined == true &&
                   !each.leaders.empty() && each.leaders.back().server == each.id;
        };
        if (!leads(server_)) return;

        for (const Server& other : all_) {
            const bool isRival = other.id > server_.id && leads(other) &&
                                 other.leaders.back().epoch == server_.leaders.back().epoch;
            if (!isRival) continue;

            Finding& finding = add("two-leaders", Severity::Critical, Rank::OwnSetup,
                                   Core::tr("%1 and %2 both became the leader of epoch %3", server_.subject,
                                            other.name, other.leaders.back().epoch),
                                   lastQuoted(Kind::Established));
            finding.remedy = Core::tr("Compare the server.N lines and the myid files of all servers.");
        }
    }

    // Epochs only increase, unless a quorum has lost its data. Only a leader's own log proves its epoch.
    void checkReusedEpoch() {
        const auto isReported = [](const RankedFinding& each) {
            return each.finding.id == "epoch-reused" || each.finding.id == "two-leaders";
        };
        if (std::ranges::any_of(found_, isReported)) return;

        for (const Leader& term : server_.leaders) {
            if (!term.since || !followsLaterEpoch(term)) continue;

            const auto index = static_cast<std::size_t>(
                std::ranges::upper_bound(entries_, term.since, {}, &Entry::time) - entries_.begin() - 1);
            judge({causeOf(server_, {{Kind::EpochReused}}, {}).value(), {}, {index}, index});
            return;
        }
    }

    // Returns true if a term of this server follows one with the same or a later epoch that has ended.
    bool followsLaterEpoch(const Leader& term) const {
        return std::ranges::any_of(all_, [&](const Server& other) {
            const bool isRival = &other != &server_ && other.status().state == trace::ServerState::Leading;
            return other.clock == server_.clock && !isRival &&
                   std::ranges::any_of(other.leaders, [&](const Leader& each) {
                       return each.since && *each.since + kClockError < term.since &&
                              each.epoch >= term.epoch;
                   });
        });
    }

    // A leader or a standalone server starts with every committed transaction. A standalone one then writes a
    // snapshot.
    void checkRollback() {
        const auto isReported = [](const RankedFinding& each) { return each.finding.id == "epoch-reused"; };
        if (std::ranges::any_of(found_, isReported)) return;

        std::optional<Problem> latest;
        std::optional<Zxid> proposed;
        for (std::size_t index = 0; index < entries_.size(); ++index) {
            const Entry& entry = entries_[index];
            if (entry.followsGap || entry.kind == Kind::Starting || entry.kind == Kind::Synchronising)
                proposed.reset();
            if (entry.kind == Kind::State && entry.vote.zxid != Zxid()) proposed = entry.vote.zxid;

            const bool isStandalone = server_.statuses[index].state == trace::ServerState::Standalone;
            std::optional<Zxid> own =
                entry.kind == Kind::Established ? std::exchange(proposed, {}) : std::nullopt;
            if (isStandalone && entry.kind == Kind::SnapshotWritten) own = entry.vote.zxid;
            if (!own || !entry.time) continue;

            // Clocks may differ, but a zxid from an earlier epoch cannot be later than this term.
            const Zxid committed = committedBefore(*entry.time, isStandalone);
            const bool isEarlier = isStandalone || committed.epoch() < entry.vote.zxid.epoch();
            if (committed <= *own || committed.counter() == 0 || !isEarlier) continue;

            Entry loss{{.kind = Kind::ZxidDecreased, .learnerZxid = *own}};
            loss.vote.zxid = committed;
            latest = Problem{*causeOf(server_, loss, {}), {}, {index}, index};
        }
        if (latest) judge(*latest);
    }

    // Returns the highest zxid that a server last had while it was serving before this time.
    Zxid committedBefore(LogTime time, bool onlyOwn) const {
        Zxid highest;
        for (const Server& each : all_) {
            const bool isStandalone = each.status().state == trace::ServerState::Standalone;
            if (&each != &server_ && (onlyOwn || isStandalone)) continue;

            const auto next = each.committed.lower_bound(time);
            if (next != each.committed.begin()) highest = std::max(highest, std::prev(next)->second);
        }
        return highest;
    }

    void checkLeaderless() {
        const auto isCritical = [](const RankedFinding& each) {
            return each.finding.severity == Severity::Critical;
        };
        if (!server_.hasLastingOutage || std::ranges::any_of(found_, isCritical)) return;

        std::set<std::string> heard;
        for (const Entry& entry :
             std::span(entries_).subspan(server_.joinings.empty() ? 0 : server_.joinings.back()))
            if (entry.kind == Kind::VoteReceived && !server_.isOwnVote(entry))
                heard.insert(std::to_string(entry.peer.value()));

        Finding& finding = add(
            "no-leader", isStuck_ ? Severity::Critical : Severity::Warning, Rank::Consequence,
            isStuck_
                ? Core::tr("%1 is not serving, and its log does not show the cause", server_.subject)
                : Core::tr(
                      "%1 had no leader before a gap in its log, and no later line shows that it recovered",
                      server_.subject),
            lastQuoted(server_.status().state || !isStuck_ ? Kind::NoVotes : Kind::NotServing));
        finding.evidence =
            heard.empty()
                ? Core::tr("The log shows no vote from another server during this time.")
                : Core::tr("It received election messages from these servers: %1.", joinWith(heard, ", "));
        finding.remedy = Core::tr("Add the logs of all servers, from their last start. Check that a majority "
                                  "is running, and that all have the same server.N lines.");
    }

    // Reports the latest series of restarts, whatever stage each process has reached.
    void checkRestarts() {
        constexpr std::size_t kManyRestarts = 3;
        constexpr LogTime kLongestRun = 10min; // Kubernetes waits for up to 5 minutes between restarts.
        std::vector<std::size_t> series, latest;
        for (const std::size_t start : server_.starts) {
            const bool isFirstRun = start == server_.starts.front() && !server_.statuses[start].hasJoined;
            if (isFirstRun) continue;
            if (!series.empty() && server_.timeAfter(series.back()) - server_.timeAfter(start) > kLongestRun)
                series.clear();

            series.push_back(start);
            if (series.size() == kManyRestarts) latest = series;
            if (series.size() > kManyRestarts) latest.push_back(start);
        }
        if (latest.empty()) return;

        Cause cause = repeatedStarts(server_);
        if (!server_.to()) cause.weight = Weight::Change; // The starts may be months apart.
        if (std::ranges::none_of(latest,
                                 [this](std::size_t each) { return server_.statuses[each].isDown(); }))
            cause.evidence = Core::tr("Its log shows no exit, so the process was stopped or killed.");
        judge({std::move(cause), {}, latest, latest.back()});
    }

    const Server& server_;
    const std::vector<Entry>& entries_;
    const std::vector<Server>& all_;
    const bool isStuck_;
    std::vector<ExpiryBurst> bursts_; // Only those that took effect.
    std::vector<RankedFinding> found_;
};

} // namespace

void diagnose(const std::vector<Server>& servers, const std::vector<Server>& clients, Explanation& result) {
    std::vector<RankedFinding> findings;
    for (const Server& server : servers)
        std::ranges::move(Examination(server, servers).run(), std::back_inserter(findings));

    const std::vector<Server> none;
    for (const Server& client : clients)
        std::ranges::move(Examination(client, none).run(), std::back_inserter(findings));
    groupByCause(std::move(findings), result);
}

} // namespace zk::explain
