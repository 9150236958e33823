// Following is the state of a follower or an observer. It connects to the leader, links zab::Learner to the
// disk and the tree, and forwards the writes of its clients. It serves once it is synchronised.
#pragma once

#include "server/state.h"
#include "zab/learner.h"

#include <algorithm>
#include <unordered_map>

namespace zk::server {

class Following final : public State {
  public:
    // The failures since this server last served clients.
    struct Failures {
        int follows = 0, truncations = 0;
    };

    // `state` is Following or Observing.
    Following(const StateContext& context, trace::ServerState state, Sid leader, Failures failures);

    void tick() override;
    Instant wakeAt() const override { return std::min(dialAt_, learner_.wakeAt()); }
    Progress pump() override;
    void endTurn(bool submitsBatch) override;
    void stored(Performed& performed) override;
    Sentence membersChanged() override;

    void linkAccepted(LinkId link) override;
    void linkConnected(LinkId link) override;
    void linkReceived(LinkId link, std::string_view bytes) override;
    void linkClosed(LinkId link, const Sentence& why) override;

    void reopenSession(SessionId session, std::int32_t timeoutMs, std::uint64_t connection) override;
    jute::ErrorCode touch(SessionId session, std::int32_t timeoutMs) override;
    void write(const WriteRequest& request, const Origin& origin) override;
    void sync(const WriteRequest& request, const Origin& origin) override;
    bool hasUnappliedWrites(SessionId session) const override {
        return writes_.contains(session) || resuming_.contains(session) || State::hasUnappliedWrites(session);
    }

    void describe(admin::NodeStatus& status, admin::Parts parts) const override;

  private:
    // Builds a tree from a SNAP stream.
    class TreeSink : public zab::SnapshotSink {
      public:
        explicit TreeSink(tree::TreeOptions options) : loader_(options) {}
        Result<std::size_t> feed(std::string_view bytes) override { return loader_.feed(bytes); }
        bool done() const override { return loader_.done(); }
        std::unique_ptr<tree::DataTree> finish(Zxid zxid) { return loader_.finish(zxid); }

      private:
        tree::Loader loader_;
    };
    struct Write {
        std::int32_t cxid = 0;
        Origin origin;
        std::size_t bytes = 0; // Its share of writeBytes().
    };

    zab::LearnerOptions learnerOptions(Failures failures) const;
    void dial();
    void serveOnlyRecentData();
    // Queues the disk operations. Fails if the leader has sent an invalid transaction.
    Result<void> persistAll(zab::LearnerReady& ready);
    void install(Zxid zxid);
    std::size_t forward(const WriteRequest& request);
    Origin applied(const jute::Txn& txn, const TxnHistory::Waiting& committed) override;
    void syncDue(std::uint64_t token) override;

    const Sid leader_;
    const Instant since_;
    TreeSink sink_;
    zab::Learner learner_;
    // The link to the leader, and the schedule for reconnecting.
    LinkId link_ = 0;
    bool linkUp_ = false;
    Instant dialAt_ = kNever, dialUntil_ = kNever;
    // Requests that were forwarded to the leader and have not completed yet.
    std::unordered_map<SessionId, std::deque<Write>> writes_;
    std::deque<std::variant<Origin, SessionId>> syncs_; // Each is a client's, or that of a resumed session.
    std::unordered_multiset<SessionId> resuming_;       // The resumed sessions in syncs_.
    std::unordered_map<SessionId, std::uint64_t> revalidating_; // The values are connection IDs.
};

} // namespace zk::server
