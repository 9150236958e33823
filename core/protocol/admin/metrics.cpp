#include "admin/metrics.h"

#include <algorithm>
#include <bit>

namespace zk::admin {

namespace {

constexpr int kSteps = 16; // buckets a power of two above the exact ones

// Why nothing is counted here.
constexpr std::string_view kInPlace =
    "Requests are processed on the thread that reads them, so this processing stage does not exist";
constexpr std::string_view kNoThrottle =
    "A request that has waited too long is dropped together with its connection";
constexpr std::string_view kNoDeadWatchers =
    "Obsolete watches are removed immediately, without a cleaner thread";
constexpr std::string_view kNoCache = "The server has no response cache";
constexpr std::string_view kNoHttpCount = "Unencrypted connections to the AdminServer are not counted";
constexpr std::string_view kNoEnsembleName = "The ensemble authentication scheme is not supported";
constexpr std::string_view kNoObserverMaster = "Followers cannot act as observer masters";
constexpr std::string_view kJvm = "The server does not run on a JVM";
constexpr std::string_view kNoRestore = "The restore command is not supported";

} // namespace

std::size_t Distribution::sharedBucketOf(std::int64_t value) {
    const int shift = std::bit_width(static_cast<std::uint64_t>(value)) - 5;
    return static_cast<std::size_t>((shift + 1) * kSteps + (value >> shift) - kSteps);
}

// The middle of a bucket.
std::int64_t Distribution::valueOf(std::size_t bucket) {
    const auto index = static_cast<std::int64_t>(bucket);
    if (index < kExact) return index;
    const auto shift = static_cast<int>(index / kSteps - 1);
    return ((index % kSteps + kSteps) << shift) + ((std::int64_t{1} << shift) - 1) / 2;
}

std::int64_t Distribution::quantile(double share) const {
    const double wanted = share * static_cast<double>(count_);
    std::int64_t below = 0;
    for (std::size_t bucket = 0; bucket < buckets_.size(); ++bucket) {
        below += buckets_[bucket];
        if (buckets_[bucket] > 0 && static_cast<double>(below) >= wanted)
            return std::clamp(valueOf(bucket), least_, most_);
    }
    return most_;
}

const std::vector<CounterRow>& counterRows() {
    static const std::vector<CounterRow> rows{
        {"proposal_count", Counter::ProposalCount},
        {"watch_bytes", Counter::WatchBytes},
        {"outstanding_changes_removed", Counter::OutstandingChangesRemoved},
        {"throttled_ops", {}, kNoThrottle},
        {"stale_requests_dropped", Counter::StaleRequestsDropped},
        {"large_requests_rejected", Counter::LargeRequestsRejected},
        {"insecure_admin_count", {}, kNoHttpCount},
        {"connection_rejected", Counter::ConnectionRejected},
        {"cnxn_closed_without_zk_server_running", Counter::CnxnClosedWithoutZkServerRunning},
        {"sessionless_connections_expired", Counter::SessionlessConnectionsExpired},
        {"looking_count", Counter::LookingCount},
        {"dead_watchers_queued", {}, kNoDeadWatchers},
        {"stale_requests", {}, kNoThrottle},
        {"connection_drop_count", Counter::ConnectionDropCount},
        {"learner_proposal_received_count", Counter::LearnerProposalReceivedCount},
        {"digest_mismatches_count", Counter::DigestMismatchesCount},
        {"dead_watchers_cleared", {}, kNoDeadWatchers},
        {"response_packet_cache_hits", {}, kNoCache},
        {"bytes_received_count", Counter::BytesReceivedCount},
        {"add_dead_watcher_stall_time", {}, kNoDeadWatchers},
        {"request_throttle_wait_count", Counter::RequestThrottleWaitCount},
        {"requests_not_forwarded_to_commit_processor", {}, kInPlace},
        {"response_packet_cache_misses", {}, kNoCache},
        {"ensemble_auth_success", {}, kNoEnsembleName},
        {"prep_processor_request_queued", Counter::PrepProcessorRequestQueued},
        {"learner_commit_received_count", Counter::LearnerCommitReceivedCount},
        {"stale_replies", Counter::StaleReplies},
        {"connection_request_count", Counter::ConnectionRequestCount},
        {"response_bytes", Counter::ResponseBytes},
        {"ensemble_auth_fail", {}, kNoEnsembleName},
        {"diff_count", Counter::DiffCount},
        {"response_packet_get_children_cache_misses", {}, kNoCache},
        {"connection_revalidate_count", Counter::ConnectionRevalidateCount},
        {"quit_leading_due_to_disloyal_voter",
         {},
         "The leader does not track disloyal voters; it steps down when it loses its quorum"},
        {"snap_count", Counter::SnapCount},
        {"unrecoverable_error_count", Counter::UnrecoverableErrorCount},
        {"unsuccessful_handshake", Counter::UnsuccessfulHandshake},
        {"commit_count", Counter::CommitCount},
        {"stale_sessions_expired", Counter::StaleSessionsExpired},
        {"response_packet_get_children_cache_hits", {}, kNoCache},
        {"sync_processor_request_queued", Counter::SyncProcessorRequestQueued},
        {"outstanding_changes_queued", Counter::OutstandingChangesQueued},
        {"request_commit_queued", Counter::RequestCommitQueued},
        {"ensemble_auth_skip", {}, kNoEnsembleName},
        {"skip_learner_request_to_next_processor_count", {}, kInPlace},
        {"tls_handshake_exceeded", Counter::TlsHandshakeExceeded},
        {"revalidate_count", Counter::RevalidateCount},
        // Of 3.9:
        {"snapshot_error_count", Counter::SnapshotErrorCount},
        {"snapshot_rate_limited_count", Counter::SnapshotRateLimitedCount},
        {"restore_error_count", {}, kNoRestore},
        {"restore_rate_limited_count", {}, kNoRestore},
    };
    return rows;
}

const std::vector<SummaryRow>& summaryRows() {
    static const std::vector<SummaryRow> rows{
        {"socket_closing_time", false, {}, "Closing a socket never blocks the server"},
        {"proposal_process_time", false, {}, kInPlace},
        {"leader_unavailable_time", false, Summary::LeaderUnavailableTime},
        {"node_created_watch_count", false, Summary::NodeCreatedWatchCount},
        {"session_queues_drained", false, Summary::SessionQueuesDrained},
        {"write_commit_proc_req_queued", false, {}, kInPlace},
        {"connection_token_deficit", false, Summary::ConnectionTokenDeficit},
        {"read_commit_proc_req_queued", false, {}, kInPlace},
        {"node_deleted_watch_count", false, Summary::NodeDeletedWatchCount},
        {"startup_txns_load_time", false, Summary::StartupTxnsLoadTime},
        {"sync_processor_queue_size", false, Summary::SyncProcessorQueueSize},
        {"follower_sync_time", false, Summary::FollowerSyncTime},
        {"prep_processor_queue_size", false, {}, kInPlace},
        {"fsynctime", false, Summary::Fsynctime},
        {"inflight_snap_count", false, Summary::InflightSnapCount},
        {"reads_issued_from_session_queue", false, Summary::ReadsIssuedFromSessionQueue},
        {"learner_request_processor_queue_size", false, {}, kInPlace},
        {"snapshottime", false, Summary::Snapshottime},
        {"restore_time", false, {}, kNoRestore}, // of 3.9
        {"unavailable_time", false, Summary::UnavailableTime},
        {"startup_txns_loaded", false, Summary::StartupTxnsLoaded},
        {"reads_after_write_in_session_queue", false, Summary::ReadsAfterWriteInSessionQueue},
        {"requests_in_session_queue", false, Summary::RequestsInSessionQueue},
        {"write_commit_proc_issued", false, {}, kInPlace},
        {"prep_process_time", false, {}, kInPlace},
        {"pending_session_queue_size", false, {}, kInPlace},
        {"time_waiting_empty_pool_in_commit_processor_read_ms", false, {}, "The server has no thread pools"},
        {"commit_process_time", false, {}, kInPlace},
        {"dbinittime", false, Summary::Dbinittime},
        {"inflight_diff_count", false, Summary::InflightDiffCount},
        {"netty_queued_buffer_capacity", false, {}, "The server does not use Netty"},
        {"election_time", false, Summary::ElectionTime},
        {"commit_commit_proc_req_queued", false, {}, kInPlace},
        {"sync_processor_batch_size", false, Summary::SyncProcessorBatchSize},
        {"node_children_watch_count", false, Summary::NodeChildrenWatchCount},
        {"write_batch_time_in_commit_processor", false, {}, kInPlace},
        {"read_commit_proc_issued", false, {}, kInPlace},
        {"concurrent_request_processing_in_commit_processor", false, {}, kInPlace},
        {"observer_sync_time", false, Summary::ObserverSyncTime},
        {"node_changed_watch_count", false, Summary::NodeChangedWatchCount},
        {"sync_process_time", false, Summary::SyncProcessTime},
        {"startup_snap_load_time", false, Summary::StartupSnapLoadTime},
        {"prep_processor_queue_time_ms", true, {}, kInPlace},
        {"jvm_pause_time_ms", true, {}, kJvm},
        {"close_session_prep_time", true, {}, kInPlace},
        {"read_commitproc_time_ms", true, Summary::ReadCommitprocTime},
        {"updatelatency", true, Summary::Updatelatency},
        {"local_write_committed_time_ms", true, {}, kInPlace},
        {"request_throttle_queue_time_ms", true, Summary::RequestThrottleQueueTime},
        {"readlatency", true, Summary::Readlatency},
        {"quorum_ack_latency", true, Summary::QuorumAckLatency},
        {"om_commit_process_time_ms", true, {}, kNoObserverMaster},
        {"read_final_proc_time_ms", true, {}, kInPlace},
        {"commit_propagation_latency", true, Summary::CommitPropagationLatency},
        {"dead_watchers_cleaner_latency", true, {}, kNoDeadWatchers},
        {"write_final_proc_time_ms", true, {}, kInPlace},
        {"proposal_ack_creation_latency", true, Summary::ProposalAckCreationLatency},
        {"proposal_latency", true, Summary::ProposalLatency},
        {"om_proposal_process_time_ms", true, {}, kNoObserverMaster},
        {"sync_processor_queue_and_flush_time_ms", true, Summary::SyncProcessorQueueAndFlushTime},
        {"propagation_latency", true, Summary::PropagationLatency},
        {"server_write_committed_time_ms", true, {}, kInPlace},
        {"sync_processor_queue_time_ms", true, Summary::SyncProcessorQueueTime},
        {"sync_processor_queue_flush_time_ms", true, Summary::SyncProcessorQueueFlushTime},
        {"write_commitproc_time_ms", true, Summary::WriteCommitprocTime},
    };
    return rows;
}

std::string_view nameOf(Summary summary) {
    for (const SummaryRow& row : summaryRows())
        if (row.absent.empty() && row.summary == summary) return row.name;
    return {};
}

} // namespace zk::admin
