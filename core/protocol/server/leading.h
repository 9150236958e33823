// Leading is the state of a server that has been elected. It connects zab::Leader to the learners' links, the
// disk and the tree, and proposes the writes of all clients. It serves once a quorum is synchronised.
#pragma once

#include "server/proposing.h"
#include "zab/leader.h"

#include <map>

namespace zk::server {

class Leading final : public Proposing {
  public:
    // Takes over the links of the learners that have already connected.
    explicit Leading(const StateContext& context);

    void tick() override;
    Progress pump() override;
    void endTurn(bool /*submitsBatch*/) override { leader_.setDisk(common_.diskBusySince); }
    Instant wakeAt() const override { return std::min(Proposing::wakeAt(), leader_.stallAt()); }
    void leave() override;
    void stored(Performed& performed) override;
    Sentence membersChanged() override;

    void linkAccepted(LinkId link) override { leader_.accepted(common_.now, link); }
    void linkReceived(LinkId link, std::string_view bytes) override {
        leader_.received(common_.now, link, bytes);
    }
    void linkWritable(LinkId link) override { leader_.writable(link); }
    void linkClosed(LinkId link, const Sentence& why) override;

    void write(const WriteRequest& request, const Origin& origin) override;
    void sync(const WriteRequest& request, const Origin& origin) override;

    void describe(admin::NodeStatus& status, admin::Parts parts) const override;
    void forgetObserversPackets() override { leader_.forgetObserversPackets(); }
    std::size_t learnerQueueBytes() const override { return leader_.longestQueue(); }

  private:
    // The part of the log that a learner lacks. It is read twice: to measure its size, and then to send it.
    struct MissedRange {
        storage::LogPlace begin, next;
        Instant since;
        std::size_t bytes = 0;
        bool isMeasured = false;
    };

    zab::LeaderOptions leaderOptions() const;
    void announceMembers();
    void assignFirstVersion();
    void establish();
    void reconfigure(WriteRequest request, const Origin& origin, Zxid zxid);
    void recordMetrics(const zab::LeaderReady& ready);
    void serveLearners(zab::LeaderReady& ready);
    void syncDue(std::uint64_t token) override;
    void readMissed(const zab::MissedAsk& wanted);
    void missedRead(const LogPiece& piece);

    zab::Leader leader_;
    Instant servingSince_{};
    bool exhausted_ = false;                // True if the epoch has no more zxids.
    std::map<std::uint64_t, Origin> syncs_; // Syncs of local clients, keyed by the leader's token.
    std::uint64_t lastSync_ = 0;
    std::map<LinkId, MissedRange> missed_;
};

} // namespace zk::server
