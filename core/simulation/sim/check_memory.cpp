// The checker for the memory of a server's queues. It compares them with WorldOptions::buffers.
#include "sim/checkers.h"

#include "sim/workload.h"

#include <algorithm>

namespace zk::sim {

namespace {

// A queue accepts an item while it is below its limit, so it can exceed the limit by the largest item.
constexpr std::size_t kLargestItem = SimClient::kLargestValue + 1024;

class QueuesStayWithinTheirLimits : public Checker {
  public:
    void event(const trace::Event& /*event*/, const World& world) override { world_ = &world; }

    void turned(Sid server, const server::Node& node) override {
        // The workload cannot fill the default limits.
        if (world_ == nullptr || world_->options().buffers == config::BufferLimits()) return;
        const config::BufferLimits& limits = world_->options().buffers;
        const server::Buffered used = node.buffered();
        const auto check = [&](std::string_view queue, std::size_t bytes, std::size_t allowed) {
            if (bytes > allowed)
                wrong("server " + std::to_string(server) + " exceeds its limit for " + std::string(queue) +
                      " (bytes used: " + std::to_string(bytes) + ", allowed: " + std::to_string(allowed) +
                      ")");
        };
        const std::size_t requests = limits.clientRequests + kLargestItem;
        check("requests of one client", used.clientRequests, requests);
        // Reads cannot wait once a later write is committed, and others may have enlarged the values since.
        check("output for one client", used.clientOutput, limits.clientOutput + requests + 3 * kLargestItem);
        // Requests to open and close sessions do not wait.
        const std::size_t writes = limits.writes + 2 * kLargestItem;
        check("uncommitted writes", used.writes, writes);
        check("recent transactions", used.committedLog, std::max(limits.committedLog, kLargestItem));

        // A learner gets a DIFF and the uncommitted proposals in one step. Small transactions count three
        // times their size, because of zab::costOf() and their COMMIT packets.
        const std::size_t uncommitted = SimClient::kHeavyClients * writes;
        const std::size_t recent = 4 * (limits.committedLog + kLargestItem);
        const tree::DataTree& tree = node.tree();
        largestSnapshot_ =
            std::max(largestSnapshot_, tree.approximateDataSize() + tree.znodeCount() * kZnodeBytes);
        check("packets for one learner", used.learnerQueue, limits.learnerQueue + recent + uncommitted);
        const bool isLearner =
            node.state() == trace::ServerState::Following || node.state() == trace::ServerState::Observing;
        const std::size_t backlog = isLearner ? limits.diskBacklog : limits.leaderBacklog;
        check("transactions for the disk", used.diskBacklog,
              backlog + recent + uncommitted + largestSnapshot_);
        if (node.state() == trace::ServerState::Leading) // A snapshot of this size is a single piece.
            check("output for one learner", world_->network().mostInFlight(server),
                  2 * (limits.learnerOutput + kLargestItem) + largestSnapshot_);
    }

  private:
    static constexpr std::size_t kZnodeBytes = 100; // A znode's size in a snapshot, without path and data.

    const World* world_ = nullptr;
    std::size_t largestSnapshot_ = 0;
};

} // namespace

std::unique_ptr<Checker> queuesStayWithinTheirLimits() {
    return std::make_unique<QueuesStayWithinTheirLimits>();
}

} // namespace zk::sim
