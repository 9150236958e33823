#include "health/tracker_member.h"

#include "health/responses.h"

#include <algorithm>

namespace zk::health::rules {

namespace {

// A metric is forgotten once this many consecutive polls have lacked `mntr`.
constexpr std::size_t kPollsToForget = 3;

// The names are those of Apache ZooKeeper and of ClickHouse Keeper.
bool isWriteOperation(std::string_view operation) {
    constexpr std::string_view kWrites[] = {"CREA", "SETD", "DELE", "MULT", "SETA", "Set", "Remove", "Multi"};
    return operation.starts_with("Create") || std::ranges::find(kWrites, operation) != std::end(kWrites);
}

} // namespace

double transactionsBetween(Zxid from, Zxid to, Product product) {
    if (!dialectOf(product).zxidHasEpoch)
        return static_cast<double>(to.value) - static_cast<double>(from.value);

    const double start = from.counter(), end = to.counter();
    if (to.epoch() == from.epoch()) return end - start;
    return to.epoch() > from.epoch() ? end : -start;
}

void MemberTrend::addSample(Sample sample) {
    takeState(sample);
    if (member.shared) {
        // Only the figures that all servers have in common are meaningful.
        std::erase_if(sample.metrics, [](const auto& each) { return each.first != "znode_count"; });
        metrics.clear();
        settings = sample.settings = sample.configuration = {};
    }
    serverList = serves() ? ServerList(sample.serverLines()) : ServerList();
    listMayBeOutdated = sample.listMayBeOutdated();

    const auto show = [this](Metric figure, std::optional<double> value) {
        member.values[static_cast<std::size_t>(figure)] = value;
    };
    member.values = {};
    if (sample.zxid)
        show(Metric::Zxid, member.dialect().zxidHasEpoch ? sample.zxid->counter()
                                                         : static_cast<double>(sample.zxid->value));
    show(Metric::Outstanding, sample.metric("outstanding_requests"));
    if (const auto connections = sample.metric("num_alive_connections"))
        show(Metric::Connections, std::max(*connections - static_cast<double>(sample.ownConnections), 0.0));
    show(Metric::Znodes, sample.metric("znode_count"));
    show(Metric::Watches, sample.metric("watch_count"));
    if (!serves()) {
        // A server that was merely paused keeps its counters. After a long silence, their increase is not
        // recent.
        if (sample.state != State::NotResponding || sample.at - stateSince > 12 * interval_)
            interrupted_ = true;
        clients.clear();
        return;
    }

    Reading reading = read(sample);
    takeDigests(sample, reading);
    takeClients(sample, reading);
    takeMetrics(sample);
    show(Metric::Latency, reading.latencyMs);
    show(Metric::Fsync, reading.fsyncMs);
    // After a late response, the next one follows so soon that a rate would show only the server's backlog.
    if (reading.continues && reading.at - readings.back().at >= interval_ * 3 / 4) {
        show(Metric::Writes, reading.writesPerSecond);
        show(Metric::Requests, reading.requestsPerSecond);
    }
    if (readings.size() == kReadings) readings.pop_front();
    readings.push_back(std::move(reading));
}

std::optional<double> MemberTrend::metric(std::string_view key) const {
    const auto found = metrics.find(key);
    return serves() && found != metrics.end() ? std::optional(found->second) : std::nullopt;
}

double MemberTrend::sumSince(Instant from, double Reading::* figure) const {
    double sum = 0;
    for (const Reading& reading : readings)
        if (reading.at >= from) sum += reading.*figure;
    return sum;
}

void MemberTrend::takeState(const Sample& sample) {
    if (polls++ == 0 || sample.state != member.state) {
        member.state = sample.state;
        member.since = sample.time;
        stateSince = sample.at;
    }

    polledAt = sample.at;
    member.polled = sample.time;
    member.isLooking = sample.isLooking();
    member.reachable = !fails();
    member.problem = sample.problem;
    member.noAccess = sample.noAccess;
    connectTimedOut = sample.connectTimedOut;
    member.certificate = sample.certificate;
    member.sources = sample.sources;
    member.zxid = sample.zxid;

    if (sample.product != Product::Unknown) member.product = sample.product;
    if (!sample.version.empty()) member.version = sample.version;
    if (serves()) member.observer = sample.state == State::Observing;

    member.uptime.reset();
    constexpr double kLongestUptimeMs = 1e12; // A longer one would overflow a Duration.
    if (const auto uptime = sample.metric("uptime"); uptime && *uptime >= 0 && *uptime < kLongestUptimeMs)
        member.uptime = std::chrono::milliseconds(static_cast<std::int64_t>(*uptime));

    notServing = sample.notServing;
    stuckWrite.reset();
    if (const auto age = sample.metric("disk_write_age_ms"); age && sample.metric("disk_write_stuck") == 1.0)
        stuckWrite = std::chrono::milliseconds(static_cast<std::int64_t>(std::min(*age, kLongestUptimeMs)));
}

Reading MemberTrend::read(const Sample& sample) {
    Reading reading;
    reading.at = sample.at;
    reading.zxid = sample.zxid;
    reading.znodes = sample.metric("znode_count");
    const auto decreased = [&](std::string_view key) {
        return sample.metric(key) && metrics.contains(key) && !increase(sample, key);
    };
    reading.continues = !interrupted_ && !decreased("uptime") && sample.at > readings.back().at;
    interrupted_ = false;
    // A restart or `srst` resets all counters, although a quick one may already exceed its old value.
    if (!reading.continues || decreased("packets_received")) metrics.clear();
    reading.awaitsFlush = awaitsFlush(sample);
    if (!reading.continues) return reading;

    const Reading& previous = readings.back();
    const double seconds = inSeconds(sample.at - previous.at);
    if (sample.zxid && previous.zxid && *sample.zxid >= *previous.zxid &&
        (!member.dialect().zxidHasEpoch || sample.zxid->epoch() == previous.zxid->epoch()))
        reading.writesPerSecond = transactionsBetween(*previous.zxid, *sample.zxid, member.product) / seconds;
    if (const auto packets = increase(sample, "packets_received"))
        reading.requestsPerSecond = *packets / seconds;

    // The other latencies include reads, and therefore the monitor's own survey, syncs and heartbeats.
    const auto writes = increase(sample, "cnt_updatelatency");
    if (const auto writeMs = increase(sample, "sum_updatelatency"); writes > 0 && writeMs)
        reading.latencyMs = *writeMs / writes.value();

    reading.syncs = increase(sample, "cnt_fsynctime");
    reading.totalSyncMs = increase(sample, "sum_fsynctime").value_or(0);
    if (reading.syncs > 0) reading.fsyncMs = reading.totalSyncMs / reading.syncs.value();
    if (increase(sample, "max_fsynctime") > 0)
        reading.newLongestSyncMs = sample.metric("max_fsynctime").value();

    reading.addedWatches = increase(sample, "watch_count").value_or(0);
    reading.expiredSessions = increase(sample, "stale_sessions_expired").value_or(0);
    reading.rejectedConnections = increase(sample, "connection_rejected").value_or(0);
    reading.slowSyncs = increase(sample, "fsync_threshold_exceed_count").value_or(0);
    reading.mismatches = increase(sample, "digest_mismatches_count").value_or(0);
    return reading;
}

// Returns the increase of a metric since it was last reported, or nothing if it is unknown or has decreased.
std::optional<double> MemberTrend::increase(const Sample& sample, std::string_view key) const {
    const auto now = sample.metric(key), earlier = metric(key);
    return now && earlier && *now >= *earlier ? std::optional(*now - *earlier) : std::nullopt;
}

// Apache counts each flush of its log when it begins, and again when it has completed. The counts of queued
// and synced transactions cannot be compared like that, because a server that leaves its quorum discards
// some. Vivarium reports its write in progress instead.
bool MemberTrend::awaitsFlush(const Sample& sample) const {
    constexpr std::string_view kCompleted = "cnt_sync_processor_queue_flush_time_ms";
    const auto begun = sample.metric("cnt_sync_processor_batch_size"), completed = sample.metric(kCompleted);
    if (member.product != Product::Apache || !begun || !completed) return false;
    if (*begun <= *completed || increase(sample, kCompleted) > 0) return false;

    // A flush that has failed never completes either, but the server counts it as an error. After an error,
    // only transactions that arrive and are not flushed show that the log is waiting.
    const bool mayHaveFailed = *begun - *completed <= sample.metric("unrecoverable_error_count").value_or(0);
    const bool wasWaiting = metrics.contains(kCompleted) && readings.back().awaitsFlush;
    return !mayHaveFailed || wasWaiting || increase(sample, "sync_processor_request_queued") > 0;
}

// The count of mismatches never decreases, so only a transaction that leaves it unchanged shows a match. The
// count is read after the zxid, so the previous reading may already have counted that transaction.
void MemberTrend::takeDigests(const Sample& sample, const Reading& reading) {
    if (reading.mismatches > 0) {
        digests = Digests::Differ;
    } else if (!reading.writesPerSecond) {
        digests = Digests::Unknown;
    } else if (*reading.writesPerSecond > 0 && increase(sample, "digest_mismatches_count")) {
        if (readings.back().continues && readings.back().mismatches == 0) digests = Digests::Match;
    }
}

void MemberTrend::takeClients(const Sample& sample, Reading& reading) {
    pollsWithoutClients = sample.connections ? 0 : pollsWithoutClients + 1;
    pollsWithUnlisted = unlistedConnections(sample) > 0 ? pollsWithUnlisted + 1 : 0;
    if (!sample.connections && pollsWithoutClients < kPollsToForget) return;
    const std::vector<ClientLoad> earlier = std::move(clients);
    clients.clear();
    mostConnections = 0;
    if (!sample.connections) return;

    const double seconds = inSeconds(sample.at - clientsAt_);
    clientsAt_ = sample.at;
    std::map<std::string_view, std::size_t> byHost;
    double highestRate = 0;
    for (const ClientConnection& connection : *sample.connections) {
        if (const std::size_t count = ++byHost[connection.host]; count > mostConnections) {
            mostConnections = count;
            mostConnectedHost = connection.host;
        }
        if (connection.session == 0 || connection.received < 0) continue;
        const auto known = std::ranges::lower_bound(earlier, connection.session, {}, &ClientLoad::session);
        ClientLoad& load = clients.emplace_back();
        if (known != earlier.end() && known->session == connection.session &&
            connection.received >= known->received && seconds > 0) {
            load = *known;
            const double rate = static_cast<double>(connection.received - known->received) / seconds;
            load.perSecond = (known->perSecond.value_or(rate) + rate) / 2;
            if (rate > highestRate) {
                highestRate = rate;
                if (rate * seconds >= reading.addedWatches / 2) reading.watchingHost = connection.host;
            }
        }
        load.session = connection.session;
        load.host = connection.host;
        load.received = connection.received;
        const bool writes = isWriteOperation(connection.lastOperation);
        load.writingPolls = writes ? std::min(load.writingPolls + 1, static_cast<int>(kReadings)) : 0;
        if (writes) load.wroteAt = sample.at;
    }
    std::ranges::sort(clients, {}, &ClientLoad::session);
}

void MemberTrend::takeMetrics(Sample& sample) {
    if (const auto snapshots = sample.metric("datadir_size")) {
        // Both figures describe the same directory unless dataLogDir is set.
        const double logs = sample.metric("logdir_size").value_or(0);
        const auto dataDir = sample.settings.find("dataDir"), logDir = sample.settings.find("dataLogDir");
        const bool named = dataDir != sample.settings.end() && logDir != sample.settings.end();
        const bool shared = named ? dataDir->second == logDir->second : logs == *snapshots;
        directoryBytes = shared ? *snapshots : *snapshots + logs;
        directory.add(sample.at, *directoryBytes);
    }
    pollsWithoutMetrics = sample.metric("watch_count") ? 0 : pollsWithoutMetrics + 1;
    if (pollsWithoutMetrics > 0 && pollsWithoutMetrics < kPollsToForget) sample.metrics.merge(metrics);
    metrics = std::move(sample.metrics);
    if (!sample.settings.empty()) settings = std::move(sample.settings);
}

} // namespace zk::health::rules
