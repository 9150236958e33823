// Proposing is what a leader and a standalone server have in common: they turn writes into transactions,
// expire sessions and delete containers. Standalone also commits the transactions, once they are durable.
#pragma once

#include "server/proposer_state.h"
#include "server/state.h"

namespace zk::server {

// Bounds for the number of transactions that a standalone server commits in one turn.
inline constexpr std::size_t kCommitsPerTurn = 128, kMaxCommitsPerTurn = 1024;

class Proposing : public State {
  public:
    using State::State;

    void tick() override;
    Instant wakeAt() const override;
    void expireSession(SessionId session) override;

  protected:
    // Starts to serve, with the sessions that are in the tree.
    void startProposing();
    // Turns the request into a transaction, adds it to TxnHistory and returns it. Precondition: isServing().
    zab::TxnBytes prepare(const WriteRequest& request, const Origin& origin, Zxid zxid);
    Origin applied(const jute::Txn& txn, const TxnHistory::Waiting& committed) override;

  private:
    void quotaExceeded(const QuotaExcess& excess);

    std::unique_ptr<ProposerState> proposer_; // Null until the server serves clients.
    Instant quotaLogAt_{};
};

class Standalone final : public Proposing {
  public:
    explicit Standalone(const StateContext& context);

    void write(const WriteRequest& request, const Origin& origin) override;
    void sync(const WriteRequest& request, const Origin& origin) override;
    // Commits a bounded number of durable transactions.
    void endTurn(bool submitsBatch) override;

  private:
    bool mayCommit() const;

    bool submittedLast_ = false; // True if the previous turn submitted a batch instead of committing.
};

} // namespace zk::server
