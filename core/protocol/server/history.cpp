#include "server/history.h"

#include "base/assert.h"
#include "server/logged_event.h"
#include "tree/ttl_znodes.h"

#include <optional>

namespace zk::server {

namespace {

class ViewSource : public zab::SnapshotSource {
  public:
    explicit ViewSource(std::shared_ptr<tree::View> view) : view_(std::move(view)) {}
    Zxid zxid() const override { return view_->zxid(); }
    bool next(std::string& out) override { return view_->next(out, kSnapshotPieceBytes); }

  private:
    std::shared_ptr<tree::View> view_;
};

} // namespace

TxnHistory::TxnHistory(Common& common, Recovered recovered)
    : common_(common), currentEpoch_(recovered.currentEpoch), acceptedEpoch_(recovered.acceptedEpoch),
      lacksData_(recovered.lastLogged == kNoData) {
    adopt(std::move(recovered));
}

void TxnHistory::adopt(Recovered recovered) {
    for (Sentence& warning : recovered.warnings)
        common_.tracer.log(trace::Severity::Warning, std::move(warning));

    Measures& measures = common_.measures;
    measures.add(Summary::StartupSnapLoadTime, recovered.snapshotTime);
    measures.add(Summary::Dbinittime, recovered.snapshotTime + recovered.replayTime);
    if (recovered.replayed > 0) {
        measures.add(Summary::StartupTxnsLoadTime, recovered.replayTime);
        measures[Summary::StartupTxnsLoaded].add(static_cast<std::int64_t>(recovered.replayed));
    }

    if (!common_.config.standalone()) common_.members.recover(recovered);
    committedLog_ = std::move(recovered.committedLog);
    logBegins_ = recovered.logBegins;
    lacksLog_ = false;
    waiting_.clear();
    sinceSnapshot_ = {recovered.replayed, 0};
    hasOldSnapshot_ = recovered.hasLoadedSnapshot;
    hasRejectedTail_ = false;
    lastLogged_ = lastProposed_ = recovered.lastLogged;
    common_.store.setDurable(lastLogged_);
    useTree(std::move(recovered.tree));
}

void TxnHistory::install(std::unique_ptr<tree::DataTree> tree) {
    const Zxid zxid = tree->lastZxid();
    common_.members.adoptFromSnapshot(membersIn(*tree));
    useTree(std::move(tree));
    committedLog_ = {};
    waiting_.clear();
    const bool wasLonger = lastLogged_ > zxid || hasRejectedTail_;
    logBegins_ = lastLogged_ = lastProposed_ = zxid;
    save();
    if (wasLonger) common_.store.push(CutLog{zxid});
}

void TxnHistory::truncate(Zxid last) {
    truncating_ = hasRejectedTail_ = true;
    common_.store.push(TruncateLog{last});
}

void TxnHistory::save() {
    saveMembers();
    lacksLog_ = false;
    snapshotBegun();
    common_.store.pushSnapshot(view(),
                               common_.config.digestEnabled ? std::optional(tree_->digest()) : std::nullopt);
    common_.store.push(RollLog{});
}

void TxnHistory::snapshotBegun() {
    sinceSnapshot_ = {};
    hasOldSnapshot_ = false;
}

void TxnHistory::useTree(std::unique_ptr<tree::DataTree> tree) {
    tree_ = std::move(tree);
    writeMembers();
}

void TxnHistory::writeMembers() {
    if (!common_.config.standalone())
        tree_->setConfig(config::quorumText(common_.members.at(tree_->lastZxid())), common_.wall.ms);
}

void TxnHistory::saveMembers() {
    if (auto members = common_.members.takeUnsaved()) common_.store.push(WriteMembers{std::move(members)});
}

void TxnHistory::activateMembers(Zxid zxid) {
    common_.members.agreeUpTo(zxid);
    saveMembers();
    const auto version = static_cast<std::int64_t>(common_.members.agreed().version);
    const tree::Znode* const znode = tree_->find("/zookeeper/config");
    if (version != 0 && (znode == nullptr || znode->stat().mzxid.value != version)) writeMembers();
}

std::shared_ptr<tree::View> TxnHistory::view() const {
    struct Holder {
        std::shared_ptr<tree::DataTree> tree; // Declared first, so that it outlives the view.
        std::unique_ptr<tree::View> view;
    };
    auto holder = std::make_shared<Holder>(Holder{tree_, tree_->view()});
    tree::View* const view = holder->view.get();
    return {std::move(holder), view};
}

std::unique_ptr<zab::SnapshotSource> TxnHistory::openSnapshot() {
    ++common_.counters[Counter::SnapCount];
    return std::make_unique<ViewSource>(view());
}

void TxnHistory::setCurrentEpoch(std::int64_t epoch) {
    saveMembers(); // A server that claims an epoch must know the members of that epoch.
    currentEpoch_ = epoch;
    lacksData_ = hasRejectedTail_ = false;
    common_.store.push(WriteCurrentEpoch{epoch});
}

void TxnHistory::setAcceptedEpoch(std::int64_t epoch) {
    acceptedEpoch_ = epoch;
    common_.store.push(WriteAcceptedEpoch{epoch});
}

zab::TxnBytes TxnHistory::propose(Zxid zxid, std::string_view txn, Origin origin) {
    zab::TxnBytes bytes = txnRoom_.keep(txn);
    lastProposed_ = zxid;
    proposalSizes_.add(bytes->size());
    waiting_.push_back({zxid, bytes, origin});
    return bytes;
}

bool TxnHistory::keep(const zab::LogEntry& entry) {
    if (!jute::decodeTxn(*entry.txn, applying_)) return false;
    if (applying_.header.type == static_cast<std::int32_t>(jute::OpCode::Reconfig)) {
        auto members = config::parseMembers(std::get<jute::SetDataTxn>(applying_.body).data.value_or(""));
        if (!members) return false;
        common_.members.propose(std::move(*members), lastLogged_);
    }
    common_.measures.proposalReceived(*entry.txn);
    waiting_.push_back({entry.zxid, entry.txn, {}});
    return true;
}

void TxnHistory::log(Zxid zxid, zab::TxnBytes bytes, bool onDisk) {
    lastLogged_ = zxid;
    if (lastProposed_ < lastLogged_) lastProposed_ = lastLogged_;
    std::optional<trace::Logged> event;
    if (common_.tracer.tells(trace::Logged{})) event = loggedEvent(zxid, *bytes);

    if (onDisk) {
        common_.measures.appendQueued(*bytes);
        common_.store.push(AppendTxn{zxid, std::move(bytes)});
    } else {
        logBegins_ = zxid;
        lacksLog_ = true;
    }
    saveMembers(); // Before the transaction is acknowledged, in case it changes the members.

    // The event waits for the disk, so that a crash cannot undo what it reports.
    if (event) common_.store.after([this, logged = std::move(*event)] { common_.tracer.tell(logged); });
}

TxnHistory::Waiting TxnHistory::takeFirst() {
    Waiting first = std::move(waiting_.front());
    waiting_.pop_front();
    return first;
}

const jute::Txn& TxnHistory::decode(const Waiting& waiting) {
    ZK_ASSERT(jute::decodeTxn(*waiting.bytes, applying_).has_value());
    return applying_;
}

TxnHistory::Committed TxnHistory::apply(const Waiting& committed, bool watched) {
    const jute::Txn& txn = decode(committed);
    if (common_.audit) common_.audit->applying(txn.header, *tree_);
    tree::Applied result = tree_->apply(txn, watched);
    // A leader that is not established yet also sends COMMIT for the transactions of earlier epochs.
    if (common_.members.isChanging() && committed.zxid.epoch() == currentEpoch_) {
        common_.members.agreeUpTo(committed.zxid);
        saveMembers();
    }
    remember(committed);
    if (common_.config.digestEnabled) common_.measures.digest(committed.zxid, tree_->digest());
    return {txn, std::move(result)};
}

void TxnHistory::remember(const Waiting& applied) {
    if (!common_.config.standalone()) // A standalone server has no learners to catch up.
        committedLog_.add({applied.zxid, applied.bytes}, common_.config);
    ++sinceSnapshot_.transactions;
    sinceSnapshot_.bytes += applied.bytes->size();
}

void TxnHistory::settle() {
    for (; !waiting_.empty() && waiting_.front().zxid <= lastLogged_; waiting_.pop_front()) {
        const jute::Txn& txn = decode(waiting_.front());
        if (common_.audit) common_.audit->applying(txn.header, *tree_);
        tree_->apply(txn, false);
        remember(waiting_.front());
    }
    waiting_.clear();
    lastProposed_ = lastLogged_;
    common_.members.dropBeyond(lastLogged_);
}

void TxnHistory::describe(admin::NodeStatus& status, admin::Parts parts) const {
    status.zxid = tree_->lastZxid();
    status.epoch = currentEpoch_;
    status.znodes = tree_->znodeCount();
    status.ephemerals = tree_->ephemeralCount();
    status.dataSize = tree_->approximateDataSize();
    status.sessions = tree_->sessions().size();
    status.lastProposalSize = proposalSizes_.last;
    status.minProposalSize = proposalSizes_.least;
    status.maxProposalSize = proposalSizes_.most;
    if (parts.has(admin::Part::Sessions))
        status.sessionTimeouts.insert(tree_->sessions().begin(), tree_->sessions().end());
    if (parts.has(admin::Part::Ephemerals)) status.ephemeralsBySession = tree_->ephemeralsBySession();
    if (parts.has(admin::Part::Ephemerals)) status.ttlZnodes = tree::countTtlZnodes(*tree_);
}

void TxnHistory::resetCounts() {
    proposalSizes_ = {};
}

} // namespace zk::server
