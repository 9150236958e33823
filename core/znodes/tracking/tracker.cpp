#include "tracking/tracker.h"

#include "acts/znode_kind.h"
#include "scheduling/job_queue.h"
#include "subtrees/sequence_counter.h"
#include "subtrees/subtree_reading.h"
#include "tree/path.h"
#include "undo/confidential.h"

#include <algorithm>

namespace zk::tracking {
namespace {

using jute::ErrorCode;

Error tooManyBytes() {
    return acts::tooLarge(Core::tr("The subtree has more than %1 MiB of values. Choose a smaller subtree.",
                                   kMaxValueBytes >> 20));
}

bool isSameVersion(const jute::Stat& one, const jute::Stat& other) {
    return isSameZnode(one, other) && one.mzxid == other.mzxid && one.mtime == other.mtime &&
           one.version == other.version && one.aversion == other.aversion;
}

// Returns true if reading a znode with this stat would add nothing to the known version.
bool isUpToDate(const Version& known, const jute::Stat& now) {
    return !known.isUnreadable && known.value && isSameVersion(known.stat, now) &&
           subtrees::counterOf(known.stat) == subtrees::counterOf(now);
}

SharedVersion unreadableAfter(const SharedVersion& known) {
    Version version = known ? *known : Version();
    version.isUnreadable = true;
    return std::make_shared<const Version>(std::move(version));
}

} // namespace

void measureCost(client::Client& client, const std::string& root, scheduling::Stopped stopped,
                 acts::OnFinished<Cost> done) {
    const auto cost = std::make_shared<Cost>();
    subtrees::ZnodeListing listing{std::move(stopped), kMaxZnodes};
    listing.found = [cost](const std::string&, const std::optional<jute::Stat>& stat) {
        const bool isEphemeral = stat && acts::isEphemeral(*stat);
        ++(isEphemeral ? cost->ephemerals : cost->znodes);
        if (stat)
            (isEphemeral ? cost->ephemeralBytes : cost->bytes) += static_cast<std::size_t>(stat->dataLength);
        else
            ++cost->unreadable;
    };

    const auto listed = [cost, root, done = std::move(done)](const acts::OrFailure<void>& result) {
        if (!result && !client::is(result.error().error, ErrorCode::NoNode)) return done(result.error());
        if (cost->bytes > kMaxValueBytes)
            return done(acts::Failure{acts::OperationType::Read, root, tooManyBytes()});
        done(*cost);
    };
    subtrees::listZnodes(client, {root}, std::move(listing), listed);
}

struct Tracker::Reading {
    enum class Outcome { Unknown, Missing, Unreadable, Read };

    std::string path;
    std::int32_t expectedBytes = -1; // It is negative if the size is unknown.
    bool wasCreated = false;         // True if the watch has reported the znode's creation.
    Outcome outcome = Outcome::Unknown;
    SharedVersion version = {};
    std::int32_t unreadWrites = 0;
};

struct Tracker::Round {
    std::optional<Source> comparison; // It is empty if the round reads only the notified znodes.
    std::map<std::string, std::optional<jute::Stat>> listed = {};
    std::vector<Reading> readings = {}; // Parents precede their children.
    std::size_t started = 0, bytes = 0;
    std::optional<Error> error = {};
    subtrees::PathSet revealed = {}; // The children of these znodes could not be listed before.
    Observations observations = {};
};

Tracker::Tracker(const Timeline& timeline, Source first, std::function<WallTime()> clock, Report report)
    : coverage_(timeline.coverage()), first_(first), clock_(std::move(clock)), report_(std::move(report)),
      watch_(coverage_.root), known_(timeline.current()), latestMs_(timeline.latestMs()),
      lacksSecretNames_(timeline.lacksSecretNames()), dueComparison_(first) {
    for (const auto& [path, version] : known_)
        knownBytes_ += valueBytesOf(version);
}

// Wraps a callback so that it is ignored once this object is destroyed, stopped, or has another client.
template <class Function>
auto Tracker::whileCurrent(Function function) {
    return [weak = weak_from_this(), generation = generation_, function](auto&&... arguments) {
        if (const auto self = weak.lock(); self && self->generation_ == generation)
            function(std::forward<decltype(arguments)>(arguments)...);
    };
}

scheduling::Stopped Tracker::superseded() {
    return [weak = weak_from_this(), generation = generation_] {
        const auto self = weak.lock();
        return !self || self->generation_ != generation;
    };
}

void Tracker::start(client::Client& client) {
    ++generation_;
    chroot_ = client.status().chroot;
    if (phase_ == Phase::Reading) phase_ = Phase::Idle;
    if (runningComparison_) dueComparison_ = std::exchange(runningComparison_, std::nullopt);
    status_.isComparing = false;
    enter(client, Stage::Disconnected);

    const auto failed = [this, &client](Sentence problem) {
        status_.watchProblem = std::move(problem);
        enter(client, Stage::OnRequest);
    };
    watch_.start(client, weak_from_this(),
                 {.notified = [this, &client](const client::WatchEvent& event) { notified(client, event); },
                  .resumed = [this, &client] { enter(client, Stage::Watching); },
                  .interrupted = [this, &client] { enter(client, Stage::Disconnected); },
                  .failed = failed});
}

void Tracker::enter(client::Client& client, Stage stage) {
    if (!dueComparison_) {
        const bool missedMore = status_.stage == Stage::OnRequest || status_.problem;
        dueComparison_ = missedMore ? Source::Comparison : Source::WhileDisconnected;
    }
    status_.stage = stage;
    beginRound(client);
    report_({status_});
}

void Tracker::proceed(client::Client& client) {
    if (phase_ == Phase::Paused) phase_ = Phase::Idle;
    beginRound(client);
}

void Tracker::compare(client::Client& client) {
    if (!dueComparison_) dueComparison_ = Source::Comparison;
    beginRound(client);
}

void Tracker::stop(client::Client& client) {
    ++generation_;
    status_.stage = Stage::Disconnected;
    watch_.stop(client);
}

void Tracker::notified(client::Client& client, const client::WatchEvent& event) {
    using enum jute::EventType;
    const std::string& path = event.path;
    const bool isKnown = known_.contains(path);
    const bool isReserved = coverage_.root == "/" && acts::isReserved(chroot_, path);
    const bool isSuspended = status_.problem && !status_.isComparing;
    if (isReserved || isSuspended || dueComparison_) return;

    if (isKnown) {
        UnreadWrites& writes = unreadWrites_[path];
        if (event.type == DataChanged && !writes.isDeleted) ++writes.count;
        if (event.type == Deleted) writes.isDeleted = true;
    }

    // While a round is in progress, it may have read the znode before its deletion.
    if (event.type == Deleted && !isKnown && phase_ != Phase::Reading) {
        if (const auto pending = notified_.extract(path); pending && pending.mapped()) ++status_.vanished;
        return;
    }

    bool& wasCreated = notified_[path];
    wasCreated = wasCreated || event.type == Created;
    // A restored parent needs its sequence counter, whose change causes no notification.
    if (event.type == Created && path != coverage_.root && subtrees::sequenceOf(path) >= 0)
        notified_.try_emplace(std::string(tree::parentOf(path)));
    if (notified_.size() > kMaxZnodes) dueComparison_ = Source::Watch;
    beginRound(client);
}

// Returns true if the znode is unknown, and has an unreadable ancestor.
bool Tracker::isHidden(const std::string& path) const {
    if (known_.contains(path)) return false;
    for (std::string_view above = path; above.size() > coverage_.root.size();) {
        above = tree::parentOf(above);
        if (const auto found = known_.find(above); found != known_.end() && found->second->isUnreadable)
            return true;
    }
    return false;
}

void Tracker::beginRound(client::Client& client) {
    const bool hasWork = dueComparison_ || !notified_.empty();
    if (!hasWork || phase_ != Phase::Idle || status_.stage == Stage::Disconnected) return;

    phase_ = Phase::Reading;
    runningComparison_ = std::exchange(dueComparison_, std::nullopt);
    if (status_.comparedAtMs == 0) runningComparison_ = first_;
    const auto round = std::make_shared<Round>(Round{runningComparison_});
    const std::map<std::string, bool> paths = std::exchange(notified_, {});
    if (!round->comparison) {
        for (const auto& [path, wasCreated] : paths)
            if (!isHidden(path)) round->readings.push_back({.path = path, .wasCreated = wasCreated});
        return read(client, round);
    }

    unreadWrites_.clear();
    status_.isComparing = true;
    report_({status_});

    // A server that lags behind would report older versions as changes.
    client.sync("/", whileCurrent([this, &client, round](const Result<void>& synced) {
                    if (synced || !scheduling::isInterruption(synced.error())) return list(client, round);
                    round->error = synced.error();
                    endRound(*round);
                }));
}

void Tracker::list(client::Client& client, const SharedRound& round) {
    subtrees::ZnodeListing listing{superseded(), kMaxZnodes};
    listing.found = [round](const std::string& path, const std::optional<jute::Stat>& stat) {
        round->listed.emplace(path, stat);
    };

    const auto listed = [this, &client, round](const acts::OrFailure<void>& result) {
        if (result || client::is(result.error().error, ErrorCode::NoNode))
            chooseReadings(*round);
        else
            round->error = result.error().error;
        read(client, round);
    };
    subtrees::listZnodes(client, {coverage_.root}, std::move(listing), whileCurrent(listed));
}

// A known znode that was not listed is read too, because its parent may be unreadable.
void Tracker::chooseReadings(Round& round) const {
    std::size_t bytes = 0;
    for (const auto& [path, stat] : round.listed) {
        const auto known = known_.find(path);
        const bool isKnown = known != known_.end();
        const bool isExcluded = stat && acts::isEphemeral(*stat) && !coverage_.includesEphemerals;
        if (stat && !isExcluded) bytes += static_cast<std::size_t>(stat->dataLength);

        // The connection may have gained the right to see the digests.
        const bool hasWholeAcl = isKnown && known->second->acl && !acts::hidesDigests(*known->second->acl);
        const bool isCurrent =
            isKnown ? hasWholeAcl && stat && isUpToDate(*known->second, *stat) : isExcluded;
        if (!isCurrent) round.readings.push_back({path, stat ? stat->dataLength : -1});
    }
    if (bytes > kMaxValueBytes) round.error = tooManyBytes();

    const auto listedCount = static_cast<std::ptrdiff_t>(round.readings.size());
    for (const auto& [path, version] : known_)
        if (!round.listed.contains(path)) round.readings.push_back({path});
    std::ranges::inplace_merge(round.readings, round.readings.begin() + listedCount, {}, &Reading::path);
}

void Tracker::read(client::Client& client, const SharedRound& round) {
    const scheduling::Stopped stopped = superseded();
    const auto take = whileCurrent([this, round](std::size_t index, Result<acts::Image> image) {
        received(*round, round->readings[index], std::move(image));
    });
    const auto next = [round, stopped,
                       take = std::make_shared<const decltype(take)>(take)](scheduling::BulkClient& bulk) {
        if (round->error || round->started == round->readings.size() || stopped()) return false;

        const std::size_t index = round->started++;
        const Reading& reading = round->readings[index];
        const auto done = [take, index](Result<acts::Image> image) { (*take)(index, std::move(image)); };
        if (reading.expectedBytes < 0) {
            subtrees::readImageOfUnknownSize(bulk, reading.path, done);
        } else {
            bulk.expectValue(reading.path, reading.expectedBytes);
            acts::readImage(bulk, reading.path, done);
            bulk.expectValue(reading.path, -1);
        }
        return true;
    };

    scheduling::schedule(client, {.next = next,
                                  .ended = whileCurrent([this, round] { endRound(*round); }),
                                  .retries = scheduling::kLossRetries,
                                  .abandoned = stopped});
}

void Tracker::received(Round& round, Reading& reading, Result<acts::Image> image) {
    using enum Reading::Outcome;
    if (const auto writes = unreadWrites_.extract(reading.path)) reading.unreadWrites = writes.mapped().count;

    if (image) {
        round.bytes += static_cast<std::size_t>(image->stat.dataLength);
        if (round.bytes > 2 * kMaxValueBytes) round.error = tooManyBytes();

        const bool isExcluded = acts::isEphemeral(image->stat) && !coverage_.includesEphemerals;
        reading.outcome = isExcluded ? Missing : Read;
        reading.wasCreated = false;
        if (!isExcluded)
            reading.version = std::make_shared<const Version>(Version{plan::stateOf(std::move(*image))});
    } else if (scheduling::isInterruption(image.error())) {
        round.error = image.error();
    } else if (client::is(image.error(), ErrorCode::NoNode)) {
        reading.outcome = Missing;
    } else if (!client::is(image.error(), ErrorCode::BadVersion)) {
        reading.outcome = Unreadable;
    }
}

void Tracker::record(Round& round, const Reading& reading) {
    using enum Reading::Outcome;
    const std::string& path = reading.path;
    if (reading.outcome == Missing) return recordDeletion(round, reading);

    // The znode or its parent has changed between the requests, so the next round reads them again.
    const std::string_view parent = path == coverage_.root ? std::string_view() : tree::parentOf(path);
    const bool isOrphan = !parent.empty() && !known_.contains(parent);
    if (isOrphan) notified_.try_emplace(std::string(parent));
    if (isOrphan || reading.outcome == Unknown) {
        notified_.try_emplace(path);
        return;
    }

    const auto found = known_.find(path);
    const SharedVersion known = found != known_.end() ? found->second : nullptr;
    const Source source = round.comparison.value_or(Source::Watch);
    if (!known) {
        const bool mayBeOld = round.revealed.contains(parent) || (lacksSecretNames_ && undo::hasSecret(path));
        if (mayBeOld) round.revealed.insert(path);
        return observe(round, path, reading.version ? reading.version : unreadableAfter(nullptr),
                       mayBeOld ? Source::Baseline : source);
    }
    if (reading.outcome == Unreadable) {
        if (!known->isUnreadable) observe(round, path, unreadableAfter(known), source);
        return;
    }

    // Only a comparison finds the children of a znode that has become readable.
    if (known->isUnreadable && !round.comparison) {
        if (!dueComparison_) dueComparison_ = Source::Comparison;
        return;
    }
    if (known->isUnreadable) round.revealed.insert(path);

    const Version& now = *reading.version;
    const bool wasNeverRead = known->isUnreadable && known->stat == jute::Stat();
    if (!wasNeverRead && !isSameVersion(known->stat, now.stat))
        observe(round, path, reading.version, source);
    else if (!isUpToDate(*known, now.stat) || known->acl != now.acl)
        observe(round, path, reading.version, Source::Baseline);
}

void Tracker::recordDeletion(Round& round, const Reading& reading) {
    if (!known_.contains(reading.path)) {
        if (reading.wasCreated) ++status_.vanished;
        return;
    }

    std::vector<std::string> paths{reading.path};
    for (auto [each, end] = descendantsIn(known_, reading.path); each != end; ++each)
        paths.push_back(each->first);

    for (const std::string& path : paths) {
        observe(round, path, nullptr, round.comparison.value_or(Source::Watch));
        const auto own = std::ranges::lower_bound(round.readings, path, {}, &Reading::path);
        if (own != round.readings.end() && own->path == path)
            round.observations.back().unreadWrites = own->unreadWrites;
    }
}

void Tracker::observe(Round& round, const std::string& path, const SharedVersion& version, Source source) {
    const auto entry = known_.try_emplace(path).first;
    knownBytes_ = knownBytes_ - valueBytesOf(entry->second) + valueBytesOf(version);
    if (version)
        entry->second = version;
    else
        known_.erase(entry);

    round.observations.push_back({path, version, source, latestMs_});
}

void Tracker::endRound(Round& round) {
    phase_ = Phase::Paused;
    runningComparison_.reset();
    status_.isComparing = false;

    if (round.error) {
        const bool isFinal = round.comparison && !scheduling::isInterruption(*round.error);
        if (isFinal) {
            status_.problem = round.error->sentence();
            notified_.clear();
        } else if (round.comparison || !dueComparison_) {
            dueComparison_ = round.comparison.value_or(Source::Comparison);
        }
        return report_({status_, true, {}, round.bytes});
    }

    latestMs_ = std::max(latestMs_ + 1, clock_().ms);
    for (const Reading& reading : round.readings)
        record(round, reading);

    if (round.comparison) {
        status_.problem = {};
        status_.comparedAtMs = latestMs_;
        lacksSecretNames_ = false;
    } else if (known_.size() > kMaxZnodes || knownBytes_ > kMaxValueBytes) {
        dueComparison_ = Source::Watch; // The comparison reports the limit.
    }

    // A list that starts with the newest change then has each parent above its children.
    std::ranges::reverse(round.observations);
    report_({status_, true, std::move(round.observations), round.bytes});
}

} // namespace zk::tracking
