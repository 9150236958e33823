// The disk thread's side: carries out a batch of duties on the store.
#include "server/node.h"
#include "server/overloaded.h"

namespace zk::server {

namespace {

class Performer {
  public:
    // `config` may be null if no duty is WriteMembers or ReadLog.
    Performer(storage::Store& store, const config::ServerConfig* config, Performed& performed)
        : store_(store), config_(config), performed_(performed) {}

    // Makes what was appended durable.
    Result<void> sync() {
        if (!unsynced_) return {};
        unsynced_ = false;
        return store_.sync();
    }

    Result<void> carryOut(StoreDuty& duty) {
        return std::visit(
            Overloaded{
                [&](AppendTxn& append) -> Result<void> {
                    unsynced_ = true;
                    return store_.append(append.zxid, *append.txn);
                },
                [&](TruncateLog& truncate) -> Result<void> {
                    auto done = synced([&] { return store_.truncate(truncate.last); });
                    truncated_ = done.has_value();
                    if (done || done.error().code != storage::Errc::Missing) return done;
                    performed_.notTruncated = done.error();
                    return {};
                },
                [&](CutLog& cut) -> Result<void> {
                    return synced([&] { return store_.truncate(cut.last); });
                },
                // An epoch vouches for the log before it: the log goes first.
                [&](WriteAcceptedEpoch& write) -> Result<void> {
                    return synced([&] { return store_.setAcceptedEpoch(write.epoch); });
                },
                [&](WriteCurrentEpoch& write) -> Result<void> {
                    return synced([&] { return store_.setCurrentEpoch(write.epoch); });
                },
                [&](BeginSnapshot& begin) -> Result<void> { return store_.beginSnapshot(begin.zxid); },
                [&](SnapshotPiece& piece) -> Result<void> { return store_.snapshotPiece(piece.body); },
                [&](FinishSnapshot& finish) -> Result<void> { return store_.finishSnapshot(finish.digest); },
                [&](AbandonSnapshot&) -> Result<void> {
                    store_.abandonSnapshot();
                    return {};
                },
                [&](RollLog&) -> Result<void> {
                    return synced([&]() -> Result<void> {
                        store_.rollLog();
                        return {};
                    });
                },
                // What is still in memory would be missed.
                [&](ReadLog& read) -> Result<void> {
                    return synced([&]() -> Result<void> {
                        performed_.read.push_back(readLog(read));
                        return {};
                    });
                },
                [&](WriteMembers& write) -> Result<void> {
                    return synced([&] { return writeMembers(*write.members); });
                },
                [&](Purge& purge) -> Result<void> {
                    // Old files that stay do no harm.
                    if (const auto purged = store_.purge(purge.keep); !purged)
                        performed_.warnings.push_back(
                            Core::tr("cannot purge old snapshots and logs: %1", purged.error()));
                    return {};
                }},
            duty);
    }

    bool truncated() const { return truncated_; }

  private:
    // A learner can be helped in another way, so a log that cannot be read is no failure.
    LogPiece readLog(const ReadLog& wanted) {
        LogPiece piece{wanted.learner, wanted.from};
        const std::size_t bytes = config_->buffers.learnerOutput; // Writes wait while this much is read.
        const auto more = store_.readOn(piece.next, bytes, [&](Zxid zxid, std::string_view txn) {
            piece.bytes += txn.size();
            if (wanted.keep) piece.kept.push_back({zxid, std::make_shared<const std::string>(txn)});
        });
        piece.leadsOn = more.has_value();
        piece.more = more && *more;
        if (!more && more.error().code != storage::Errc::Missing)
            performed_.warnings.push_back(more.error().sentence());
        return piece;
    }

    Result<void> writeMembers(const SavedMembers& members) {
        if (auto saved = writeSavedMembers(store_.disk(), *config_, members); !saved) return saved;
        if (const auto written = writeDynamicFiles(store_.disk(), *config_, members); !written)
            performed_.warnings.push_back(
                Core::tr("cannot update %1 after a reconfiguration: %2. The server continues, and keeps the "
                         "members in its data directory. Make the directory of that file writable",
                         config_->file, written.error()));
        return {};
    }

    template <class Step>
    Result<void> synced(Step step) {
        if (auto done = sync(); !done) return done;
        return step();
    }

    storage::Store& store_;
    const config::ServerConfig* config_;
    Performed& performed_;
    bool unsynced_ = false, truncated_ = false;
};

} // namespace

Performed perform(storage::Store& store, const config::ServerConfig& config, std::vector<StoreDuty>& duties) {
    Performed performed;
    Performer performer(store, &config, performed);
    for (StoreDuty& duty : duties) {
        performed.result = performer.carryOut(duty);
        if (!performed.result) return performed;
    }
    performed.result = performer.sync();
    if (performed.result && performer.truncated()) {
        auto recovered = recover(store, config);
        if (const auto& loss = store.loss())
            performed.result = *loss; // The leader has been promised a history, so only a restart can rejoin.
        else if (recovered)
            performed.recovered = std::make_unique<Recovered>(std::move(*recovered));
        else
            performed.result = recovered.error();
    }
    for (Sentence& warning : store.takeWarnings())
        performed.warnings.push_back(std::move(warning));
    return performed;
}

Performed performInBackground(storage::Store& store, std::vector<StoreDuty>& duties) {
    Performed performed;
    Performer performer(store, nullptr, performed);
    for (StoreDuty& duty : duties)
        if (performed.result) performed.result = performer.carryOut(duty);

    // This frees the space at once, and no later duty can finish a snapshot that lacks a piece.
    if (!performed.result) store.abandonSnapshot();
    return performed;
}

} // namespace zk::server
