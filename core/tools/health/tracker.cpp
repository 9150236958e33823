#include "health/tracker.h"

#include "health/rules.h"
#include "health/rules_wording.h"
#include "health/session_events.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace zk::health {

using rules::MemberTrend;

namespace {

// On Linux, the steady clock stops while the machine is suspended, but the servers' counters do not. This
// class adds the missing time, which shows as a jump of the wall clock.
class SuspendedTime {
  public:
    // Corrects Sample::at. Returns true if this is the first sample after a suspend.
    bool correct(Sample& sample) {
        constexpr std::int64_t kShortestMs = 1000;
        const std::int64_t lead =
            sample.time.ms - sample.at.time_since_epoch() / std::chrono::milliseconds(1);
        const std::int64_t jump = lead - lead_.value_or(lead);
        const bool isLatest = !lead_ || sample.at >= latest_, resumed = isLatest && jump >= kShortestMs;

        if (isLatest) {
            lead_ = lead;
            latest_ = sample.at;
        }

        if (resumed) total_ += std::chrono::milliseconds(jump);
        sample.at += total_;
        // A slow poll may have begun before the suspend, and end after the polls that followed it.
        if (!isLatest && jump <= -kShortestMs) sample.at += std::chrono::milliseconds(jump);
        return resumed;
    }
    Duration total() const { return total_; }

  private:
    std::optional<std::int64_t> lead_; // The wall clock minus the steady clock, in milliseconds.
    Instant latest_;
    Duration total_{};
};

} // namespace

class Tracker::Impl {
  public:
    Impl(Duration interval, std::int64_t packetLimit)
        : situation(interval, packetLimit), sessionEvents_(interval) {
        for (const rules::Rule& rule : rules::table())
            alarms_.emplace_back(rule);
        situation.countVotes();
    }

    MemberTrend* find(const client::Address& address) {
        for (MemberTrend& each : situation.members)
            if (each.member.address == address) return &each;
        return nullptr;
    }

    void setMembership(const Membership& membership) {
        std::vector<MemberTrend> members;
        for (const MemberInfo& info : membership.members) {
            const auto listed = [&](const MemberTrend& each) { return each.member.address == info.address; };
            if (std::ranges::any_of(members, listed)) continue;

            const MemberTrend* known = find(info.address);
            if (!known) situation.watches.clear(); // Its watches would look like an increase.
            Member& member = members.emplace_back(known ? *known : MemberTrend(situation.interval)).member;
            const bool observer =
                isServing(member.state) ? member.observer : member.observer || info.observer;
            static_cast<MemberInfo&>(member) = info;
            member.observer = observer;
        }

        const auto order = [](const Member& member) {
            return std::tuple(!member.id, member.id, member.address.host, member.address.port);
        };
        std::sort(members.begin(), members.end(),
                  [&](const auto& a, const auto& b) { return order(a.member) < order(b.member); });

        std::swap(members, situation.members);
        for (const MemberTrend& former : members)
            if (!find(former.member.address)) situation.sessions.remove(former.member.address);

        if (situation.configuredVoters > 0u && situation.configuredVoters != membership.voters) {
            situation.votersSettleAt = kNever; // The next sample sets the time.
            if (started_ && membership.voters > 0u)
                record({situation.time, Event::Kind::StateChanged, Severity::Info,
                        Core::tr("The number of voters changed from %1 to %2",
                                 situation.configuredVoters.value(), membership.voters.value())});
        }
        situation.configuredVoters = membership.voters;

        applyRules();
    }

    void addSample(MemberTrend& trend, Sample sample) {
        start(sample.time);
        // What the servers have counted during a suspend is not recent.
        if (suspended.correct(sample))
            for (MemberTrend& each : situation.members)
                each.interrupt();

        situation.now = std::max(situation.now, sample.at);
        situation.time = sample.time;
        situation.roundTrip = std::min(situation.roundTrip, sample.roundTrip.value_or(Duration::max()));
        if (situation.votersSettleAt == kNever) situation.votersSettleAt = sample.at + situation.interval / 2;
        noteEndedSessions(
            situation.sessions.addSample(trend.member.address, sample, situation.hidesClients()));

        const State before = trend.member.state;
        const bool hadNoAccess = trend.member.noAccess;
        // If a member did not report its watches before, they must not count as an increase.
        constexpr double kManyWatches = 1000;
        if (!trend.metric("watch_count") && sample.metric("watch_count") >= kManyWatches)
            situation.watches.clear();
        trend.addSample(std::move(sample));

        situation.countVotes();
        for (MemberTrend& each : situation.members)
            noteStateChange(each, &each == &trend ? hadNoAccess : each.member.noAccess);

        const std::optional<Timing> timing = situation.longestTiming();
        if (before != trend.member.state || !situation.voting.quorum.exists ||
            (timing && situation.isSlow(*timing)))
            situation.disruptedAt = situation.now;

        // Without a recent survey, it is unknown whether the znodes still grow.
        if (surveyedAt_ < situation.ago(30))
            for (auto& [path, znode] : situation.znodes)
                for (rules::Trend* growth : {&znode.valueBytes, &znode.children, &znode.sequence})
                    growth->clear();

        if (&trend == situation.reference()) {
            noteElection(trend, before);
            extendTrends(trend);
        }
        applyRules();
    }

    void addSurvey(std::vector<ZnodeSize> sizes, Instant now) {
        now += suspended.total();
        std::map<std::string, rules::ZnodeTrend> znodes;
        for (ZnodeSize& size : sizes) {
            auto known = situation.znodes.extract(size.path);
            const std::int64_t earlier = known ? known.mapped().size.children : size.children;
            if (known) znodes.insert(std::move(known));

            rules::ZnodeTrend& trend = znodes.try_emplace(size.path, situation.interval).first->second;
            trend.addedChildren = size.children - earlier;
            trend.valueBytes.add(now, static_cast<double>(size.valueBytes));
            trend.children.add(now, static_cast<double>(size.children));
            trend.sequence.add(now, static_cast<double>(size.sequence));
            trend.size = std::move(size);
        }

        situation.znodes = std::move(znodes);
        surveyedAt_ = now;
        applyRules();
    }

    void applyRules() {
        situation.countVotes();
        if (!started_) return; // Findings need the time, which the first sample or report provides.
        for (rules::Alarm& alarm : alarms_)
            for (Event& event : alarm.update(situation))
                record(std::move(event));
    }

    Report report(Instant now, WallTime time) {
        if (!started_) {
            start(time);
            situation.now = now;
            situation.time = time;
            applyRules();
        }

        Report made;
        made.time = time;
        made.interval = situation.interval;
        made.surveyed = surveyedAt_.has_value();

        for (const MemberTrend& each : situation.members) {
            made.rounds = made.members.empty() ? each.polls : std::min(made.rounds, each.polls);
            made.members.push_back(situation.describe(each));
        }

        for (const rules::Alarm& alarm : alarms_)
            alarm.appendTo(made.findings, situation.now);
        std::stable_sort(made.findings.begin(), made.findings.end(), [](const Finding& a, const Finding& b) {
            return std::pair(a.severity, !a.clearing) > std::pair(b.severity, !b.clearing);
        });

        made.quorum = situation.describeQuorum();
        made.timing = situation.longestTiming();
        made.events = std::exchange(events_, {});
        made.gaps = situation.gaps();
        made.sessions = situation.sessions.list();
        return made;
    }

    rules::Situation situation;
    SuspendedTime suspended;

  private:
    void record(Event event) {
        if (events_.size() == kEventsKept) events_.erase(events_.begin());
        events_.push_back(std::move(event));
    }

    void start(WallTime time) {
        if (!std::exchange(started_, true))
            record({time, Event::Kind::Started, Severity::Info, Core::tr("Monitoring started")});
    }

    // `hadNoAccess` is the member's Sample::noAccess before the current sample was added.
    void noteStateChange(MemberTrend& trend, bool hadNoAccess) {
        const Member member = situation.describe(trend);
        // The leader's return makes the state of the others unknown until their own polls succeed.
        const bool isStillInaccessible = hadNoAccess && member.noAccess && trend.reportedState == State::Down;
        if (isStillInaccessible) return;

        const State before = std::exchange(trend.reportedState, member.state);
        if (trend.polls <= 1 || before == member.state || member.shared) return;

        record({situation.time, Event::Kind::StateChanged,
                isServing(member.state) ? Severity::Info : Severity::Warning,
                Core::tr("Server %1: %2 (was %3)", rules::shortName(member),
                         rules::stateText(member.state, member.noAccess),
                         rules::stateText(before, hadNoAccess))});
    }

    // An election shows as a higher epoch. Keeper's zxids have no epoch, so there it shows as another leader.
    void noteElection(const MemberTrend& trend, State before) {
        const Member& member = trend.member;
        const bool leads = member.state == State::Leading;
        const bool hasEpoch = member.zxid && member.dialect().zxidHasEpoch;
        const std::int64_t epoch = hasEpoch ? member.zxid->epoch() : 0;
        // A follower is used only if the leader has had a whole poll in which to report the new epoch itself.
        const bool settled = hasEpoch && member.state != State::Standalone && trend.before(0).continues &&
                             trend.before(1).zxid && trend.before(1).zxid.value().epoch() == epoch;
        if (!leads && !settled) return;

        const bool changed =
            hasEpoch ? epoch_ && epoch > *epoch_ : leader_ && leader_->address != member.address;
        if (trend.polls > 1 && (changed || (leads && !leader_ && !epoch_ && before == State::NotServing))) {
            Sentence text =
                !leads     ? Core::tr("Election: epoch %1 began", epoch)
                : hasEpoch ? Core::tr("Election: server %1 leads epoch %2", rules::shortName(member), epoch)
                           : Core::tr("Election: server %1 leads", rules::shortName(member));
            if (leads && leader_ && leader_->address != member.address)
                text = Core::tr("%1; server %2 led before", text, rules::shortName(*leader_));
            record({situation.time, Event::Kind::Election, Severity::Warning, text});
            if (situation.elections.size() == kEventsKept) situation.elections.pop_front();
            situation.elections.push_back(situation.now);
            situation.disruptedAt = situation.now;
            situation.zxidCounter.clear();
            situation.voting.silentLeader.reset();
            leader_.reset();
        }
        // A lower epoch is accepted only if it lasts: it may come from a deposed leader that was paused.
        if (hasEpoch && (epoch > epoch_ || (leads && settled))) epoch_ = epoch;
        if (leads && (!hasEpoch || epoch == epoch_)) leader_ = static_cast<const MemberInfo&>(member);
    }

    void extendTrends(const MemberTrend& reference) {
        const rules::Reading& reading = reference.before(0);
        if (reading.writesPerSecond) situation.writes.add(reading.at, *reading.writesPerSecond);
        if (reading.znodes) situation.znodeCount.add(reading.at, *reading.znodes);
        if (reading.zxid) situation.zxidCounter.add(reading.at, reading.zxid->counter());
        if (const auto bytes = reference.metric("approximate_data_size"))
            situation.dataBytes.add(reading.at, *bytes);
        // The sum is used because watches move with their clients when a member fails.
        double watches = 0;
        for (const MemberTrend& each : situation.members) {
            if (each.polls == 0) return;
            watches += each.metric("watch_count").value_or(0);
        }
        if (reference.metric("watch_count")) situation.watches.add(reading.at, watches);
    }

    void noteEndedSessions(const std::vector<SessionInfo>& sessions) {
        for (const SessionInfo& session : sessions)
            if (!session.isMonitor) sessionEvents_.add(session, situation.now);
        for (Event& event : sessionEvents_.take(situation.now))
            record(std::move(event));
    }

    SessionEvents sessionEvents_;
    std::vector<rules::Alarm> alarms_;
    std::vector<Event> events_;
    bool started_ = false;
    std::optional<Instant> surveyedAt_;
    std::optional<std::int64_t> epoch_; // The current epoch, and its leader if that is known.
    std::optional<MemberInfo> leader_;
};

Tracker::Tracker(Duration interval, std::int64_t packetLimit)
    : impl_(std::make_unique<Impl>(interval, packetLimit)) {}
Tracker::Tracker(Tracker&&) noexcept = default;
Tracker& Tracker::operator=(Tracker&&) noexcept = default;
Tracker::~Tracker() = default;

void Tracker::setPacketLimit(std::int64_t bytes) {
    impl_->situation.packetLimit = bytes;
    impl_->applyRules();
}

void Tracker::setMembership(const Membership& membership) {
    impl_->setMembership(membership);
}

void Tracker::addSample(const client::Address& member, Sample sample) {
    if (MemberTrend* trend = impl_->find(member)) impl_->addSample(*trend, std::move(sample));
}

void Tracker::addSurvey(std::vector<ZnodeSize> znodes, Instant now) {
    impl_->addSurvey(std::move(znodes), now);
}

void Tracker::setMonitorSession(SessionId id) {
    impl_->situation.sessions.setMonitorSession(id);
}

void Tracker::setLoginProblem(Sentence problem) {
    impl_->situation.loginProblem = std::move(problem);
    impl_->applyRules();
}

void Tracker::excludeOwnRequests(std::initializer_list<Metric> metrics, Instant now) {
    for (const Metric metric : metrics)
        impl_->situation.ownRequestsAt[metric] = now + impl_->suspended.total();
}

void Tracker::addTiming(const Timing& timing, bool isSingleCheck) {
    MemberTrend* const trend = impl_->find(timing.server);
    if (!trend) return;

    const rules::Situation& situation = impl_->situation;
    const std::optional<Timing> current = situation.timingOf(*trend);
    const bool isWorse = situation.isSlow(timing) && (!current || timing.took > current->took);

    const bool isFinal = isSingleCheck && current && current->isComplete;
    if (isWorse || (timing.isComplete && !isFinal))
        trend->timing = timing;
    else if (!current)
        return;

    const bool isKept = isSingleCheck && trend->timing.value().isComplete;
    trend->timingExpiresAt = isKept ? kNever : situation.now + 3 * situation.interval;
    impl_->applyRules();
}

Report Tracker::report(Instant now, WallTime time) {
    return impl_->report(now, time);
}

} // namespace zk::health
