// The limits, in bytes, of the queues between a server's sockets and its log. Only leaderBacklog is a key of
// zoo.cfg. Tests and the simulator change the others.
//
// A queue accepts another item while it is below its limit, so one item of any size always fits. "Memory and
// back-pressure" in protocol.md describes what happens at each limit.
#pragma once

#include <cstddef>

namespace zk::config {

struct BufferLimits {
    static constexpr std::size_t kMiB = std::size_t{1} << 20;

    // The requests in progress on one client connection, plus the expected sizes of their responses.
    std::size_t clientRequests = 8 * kMiB;
    // The unsent output of one client connection, at which the server stops producing responses.
    std::size_t clientOutput = 4 * kMiB;
    // The unsent output at which a client is disconnected. Only output that cannot wait reaches this limit.
    std::size_t clientUnread = 64 * kMiB;
    // The input that a server has read ahead from all clients, beyond the largest request of each.
    std::size_t readAhead = 64 * kMiB;
    // The part of readAhead that one connection may use.
    std::size_t clientReadAhead = 16 * kMiB;
    // The uncommitted writes of all clients of one server.
    std::size_t writes = 16 * kMiB;
    // The transactions that wait for the disk although other servers have already committed or sent them.
    std::size_t diskBacklog = 32 * kMiB;
    // Replaces diskBacklog on a leader whose disk has stalled, if it is larger.
    std::size_t leaderBacklog = 128 * kMiB;
    // The transactions in one write to the log. This limits the throughput of a disk with slow syncs, so it
    // is as large as it can be while the next write still fits into diskBacklog.
    std::size_t diskBatch = diskBacklog / 2;
    // The recent transactions that are kept for a DIFF. commitLogCount also limits them.
    std::size_t committedLog = 32 * kMiB;
    // The encoded packets that a leader has not yet written to one learner's socket.
    std::size_t learnerOutput = 1 * kMiB;
    // The transactions that a leader keeps in memory for one learner that is behind.
    std::size_t learnerQueue = 64 * kMiB;

    // Returns true if a server may read further ahead, given the input that is waiting from one client and
    // from all clients.
    bool allowsReadAhead(std::size_t fromClient, std::size_t fromAll) const {
        return fromClient < clientReadAhead && fromAll < readAhead;
    }

    bool operator==(const BufferLimits&) const = default;
};

} // namespace zk::config
