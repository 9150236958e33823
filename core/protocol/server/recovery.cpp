#include "server/recovery.h"

#include "server/digest_trail.h"
#include "server/store_queue.h"
#include "storage/data_loss.h"
#include "storage/txn_log.h"
#include "tree/txn_digest.h"

#include <algorithm>

namespace zk::server {

namespace {

// The first snapshot of a server that has none.
Result<void> writeFirstSnapshot(storage::Store& store, tree::DataTree& tree, bool withDigest) {
    if (auto begun = store.beginSnapshot(tree.lastZxid()); !begun) return begun;
    tree::View view(tree);
    for (bool more = true; more;) {
        std::string piece;
        more = view.next(piece, kSnapshotPieceBytes);
        if (auto written = store.snapshotPiece(piece); !written) return written;
    }
    return store.finishSnapshot(withDigest ? std::optional(tree.digest()) : std::nullopt);
}

// Builds the tree while the snapshot is read: the two never lie in memory side by side.
class TreeTaker : public storage::SnapshotTaker {
  public:
    TreeTaker(tree::TreeOptions options, tree::StartJob startJob)
        : options_(options), startJob_(std::move(startJob)) {}
    void begin() override { loader_.emplace(options_, startJob_); }
    void expectSize(std::uint64_t bytes) override { loader_->expectSize(bytes); }
    Result<std::size_t> take(std::string_view bytes) override { return loader_->feed(bytes); }
    std::unique_ptr<tree::DataTree> finish(Zxid zxid) {
        auto tree = loader_->finish(zxid);
        loader_.reset(); // Frees its buffers before the log is replayed.
        return tree;
    }

  private:
    const tree::TreeOptions options_;
    const tree::StartJob startJob_;
    std::optional<tree::Loader> loader_;
};

// Compares the tree with the digest that the snapshot's file promises at a certain transaction.
void checkDigest(const std::optional<storage::StoredSnapshot>& snapshot, Recovered& recovered) {
    if (!snapshot || !snapshot->digest || snapshot->digestZxid != recovered.tree->lastZxid()) return;
    if (*snapshot->digest == recovered.tree->digest()) return;
    recovered.warnings.push_back(Core::tr(
        "%1: the digest of the data tree at zxid %2 does not match the digest stored in the snapshot",
        snapshot->file, hex(snapshot->digestZxid)));
}

// Returns true if a znode has changed after the tree's last transaction, which a fuzzy snapshot can cause.
bool containsLaterChanges(const tree::DataTree& tree) {
    for (std::vector<std::string> pending{"/"}; !pending.empty();) {
        const std::string path = std::move(pending.back());
        pending.pop_back();
        const tree::Znode* const znode = tree.find(path);
        if (znode == nullptr || tree::isReserved(path)) continue;

        const tree::StatPersisted stat = znode->persisted();
        if (std::max({stat.czxid, stat.mzxid, stat.pzxid}) > tree.lastZxid()) return true;
        for (const std::string_view child : znode->children())
            pending.push_back(tree::join(path, child));
    }
    return false;
}

// Fails if the digests show that a log is lost. Any other mismatch is a warning, because it may be the leader
// whose tree was wrong.
Result<void> judgeDigests(const DigestTrail& digests, storage::Store& store,
                          const config::ServerConfig& config, Recovered& recovered) {
    const std::optional<Zxid> mismatch = digests.mismatch();
    if (!mismatch || !config.digestEnabled || containsLaterChanges(*recovered.tree)) return {};

    const std::string& directory = config.dataLogDir.empty() ? config.dataDir : config.dataLogDir;
    if (digests.showsLostLog(store.disk(), directory + "/version-2"))
        return Error{storage::Errc::Missing,
                     Core::tr("the digest of transaction %1 shows that earlier data is missing or differs "
                              "from the leader's; %2",
                              hex(*mismatch), storage::damageRemedy())};

    recovered.warnings.push_back(
        Core::tr("the data tree does not match the digests in the log from zxid %1 on; compare this "
                 "server's data with that of the other members",
                 hex(*mismatch)));
    return {};
}

Result<void> replayLog(storage::Store& store, const std::optional<storage::StoredSnapshot>& snapshot,
                       Recovered& recovered, const config::ServerConfig& config) {
    checkDigest(snapshot, recovered);
    DigestTrail digests(recovered.tree->lastZxid());
    const Zxid fuzzyUntil = snapshot ? snapshot->digestZxid : Zxid();
    jute::Txn txn;
    std::optional<Zxid> change; // of the members, of which nobody knows whether it was committed
    const auto take = [&](Zxid zxid, std::string_view bytes) -> Result<void> {
        if (const auto read = jute::decodeTxn(bytes, txn); !read)
            return Error{storage::Errc::Corrupt,
                         Core::tr("transaction %1 in the log is invalid: %2", hex(zxid), read.error())};
        if (txn.header.type == static_cast<std::int32_t>(jute::OpCode::Reconfig)) {
            recovered.members = membersIn(*recovered.tree);
            recovered.proposedMembers = std::get<jute::SetDataTxn>(txn.body).data.value_or("");
            change = zxid;
        } else if (change && zxid.epoch() > change->epoch()) {
            change.reset(); // what an epoch begins with is committed
        }
        const bool digestDiffers = recovered.tree->apply(txn, false).digestDiffers;
        if (++recovered.replayed == 1 && !snapshot && config.digestEnabled && digestDiffers)
            return Error{storage::Errc::Missing,
                         Core::tr("there is no snapshot, and the digest of transaction %1 shows that earlier "
                                  "data is missing, so snapshot.trust.empty does not apply; %2",
                                  hex(zxid), storage::damageRemedy())};
        if (const auto matches = tree::matchesDigest(txn, recovered.tree->digest());
            matches && zxid >= fuzzyUntil)
            digests.record(zxid, *matches);
        checkDigest(snapshot, recovered);
        recovered.committedLog.add({zxid, std::make_shared<const std::string>(bytes)}, config);
        return {};
    };
    if (auto replayed = store.replay(recovered.tree->lastZxid(), take); !replayed) return replayed;
    if (auto judged = judgeDigests(digests, store, config, recovered); !judged) return judged;
    if (change) return {};
    // A snapshot from a leader that was not established yet may contain an uncommitted change. The saved
    // members then show which list is committed.
    const bool isUncertain = recovered.savedMembers && recovered.proposedMembers.empty();
    recovered.proposedMembers.clear();
    (isUncertain ? recovered.proposedMembers : recovered.members) = membersIn(*recovered.tree);
    return {};
}

Result<void> readEpochs(storage::Store& store, const config::ServerConfig& config, Recovered& recovered) {
    const std::int64_t ofLog = std::max<std::int64_t>(recovered.lastLogged.epoch(), 0);
    recovered.currentEpoch = recovered.acceptedEpoch = ofLog;
    if (config.standalone()) return {};
    const auto current = store.currentEpoch();
    if (!current) return current.error();
    const auto accepted = store.acceptedEpoch();
    if (!accepted) return accepted.error();
    if (*current)
        recovered.currentEpoch = **current;
    else if (auto written = store.setCurrentEpoch(ofLog); !written)
        return written;
    if (*accepted)
        recovered.acceptedEpoch = **accepted;
    else if (auto written = store.setAcceptedEpoch(ofLog); !written)
        return written;
    // A crash between the history of an epoch that was accepted and the word that it is ours. What we hold is
    // a prefix of that history, so we may vote with it.
    if (ofLog > recovered.currentEpoch && ofLog <= recovered.acceptedEpoch) {
        if (auto written = store.setCurrentEpoch(ofLog); !written) return written;
        recovered.warnings.push_back(
            Core::tr("a crash or a backup left the current epoch (%2) older than the last logged transaction (%1); the "
                     "current epoch has been corrected to %3",
                     hex(recovered.lastLogged), recovered.currentEpoch, ofLog));
        recovered.currentEpoch = ofLog;
    }
    if (ofLog > recovered.currentEpoch)
        return Error{storage::Errc::Corrupt,
                     Core::tr("the current epoch (%1) is older than the last logged transaction (%2); the "
                              "currentEpoch file does not match the transaction log; %3",
                              recovered.currentEpoch, hex(recovered.lastLogged), storage::damageRemedy())};
    if (recovered.acceptedEpoch < recovered.currentEpoch)
        return Error{storage::Errc::Corrupt,
                     Core::tr("the accepted epoch (%1) is less than the current epoch (%2); the "
                              "acceptedEpoch and currentEpoch files are inconsistent; %3",
                              recovered.acceptedEpoch, recovered.currentEpoch, storage::damageRemedy())};
    return {};
}

// What a server begins with whose directory holds no snapshot: an empty tree. Its first snapshot is written
// by whoever fills it, but where it is to stay empty: a later start must see that this was meant.
Result<void> beginEmpty(storage::Store& store, const config::ServerConfig& config, bool initialize,
                        Recovered& recovered) {
    recovered.tree = std::make_unique<tree::DataTree>(treeOptions(config));
    const auto lastLogged = store.lastLogged();
    if (!lastLogged) return lastLogged.error();
    if (lastLogged->value != 0) {
        if (config.trustEmptySnapshot) return {};
        return Error{storage::Errc::Missing,
                     Core::tr("found transaction logs up to zxid %1, but no valid snapshot. If the data "
                              "comes from ZooKeeper 3.4, start once with snapshot.trust.empty=true. "
                              "Otherwise %2",
                              hex(*lastLogged), storage::damageRemedy())};
    }
    if (config.dbAutocreate || initialize)
        return writeFirstSnapshot(store, *recovered.tree, config.digestEnabled);
    const std::string directory = config.dataLogDir.empty() ? config.dataDir : config.dataLogDir;
    if (config.standalone())
        return Error{storage::Errc::Missing,
                     Core::tr("%1 contains no data, and db.autocreate is false. Restore the data or, for a "
                              "new server, create the file %2/initialize and start the server again",
                              config.dataDir, directory)};
    recovered.warnings.push_back(
        Core::tr("%1 contains no data, and db.autocreate is false, so this server will not vote until it has "
                 "synchronised with a leader. If the whole ensemble is new, create the file %2/initialize "
                 "and restart the server. Otherwise, if no leader is elected, copy the version-2 directories of a member that has the data. Only if none has it, restore the same backup on every member",
                 config.dataDir, directory));
    recovered.lastLogged = kNoData;
    return {};
}

// The arguments of recover() that affect how the tree is loaded.
struct LoadOptions {
    std::function<Instant()> clock;
    tree::StartJob startJob;
    bool initialize = false;
};

Result<void> loadTree(storage::Store& store, const config::ServerConfig& config, const LoadOptions& options,
                      Recovered& recovered) {
    const auto instant = [&options] { return options.clock ? options.clock() : Instant(); };
    const Instant begun = instant();
    TreeTaker taker(treeOptions(config), options.startJob);
    const auto snapshot = store.newestSnapshot(taker);
    if (!snapshot) return snapshot.error();
    if (*snapshot)
        recovered.tree = taker.finish((*snapshot)->zxid);
    else if (auto begins = beginEmpty(store, config, options.initialize, recovered); !begins)
        return begins;
    recovered.hasLoadedSnapshot = snapshot->has_value();
    recovered.logBegins = recovered.tree->lastZxid();

    const Instant loaded = instant();
    if (auto replayed = replayLog(store, *snapshot, recovered, config); !replayed) return replayed;
    recovered.snapshotTime = loaded - begun;
    recovered.replayTime = instant() - loaded;
    if (recovered.lastLogged != kNoData) recovered.lastLogged = recovered.tree->lastZxid();
    if (*snapshot || recovered.replayed == 0) return {};

    recovered.warnings.push_back(
        Core::tr("no snapshot was found, so the data was recovered from the transaction log alone; you "
                 "can now remove snapshot.trust.empty"));
    return writeFirstSnapshot(store, *recovered.tree, config.digestEnabled);
}

// Returns the state of a member that has lost data. It keeps its promise to accept no older leader, but its
// current epoch no longer describes its history.
Result<Recovered> recoverWithoutData(storage::Store& store, const config::ServerConfig& config,
                                     std::optional<SavedMembers> savedMembers, const Error& loss) {
    const auto accepted = store.acceptedEpoch();
    if (!accepted) return accepted.error();

    Recovered recovered;
    recovered.tree = std::make_unique<tree::DataTree>(treeOptions(config));
    recovered.lastLogged = kNoData;
    recovered.acceptedEpoch = accepted->value_or(0);
    recovered.savedMembers = std::move(savedMembers);
    recovered.warnings = store.takeWarnings();
    recovered.warnings.push_back(loss.sentence());
    recovered.warnings.push_back(storage::describeRejoin());
    return recovered;
}

} // namespace

std::string membersIn(const tree::DataTree& tree) {
    const tree::Znode* const znode = tree.find("/zookeeper/config");
    return znode == nullptr ? std::string() : std::string(znode->data().value_or(""));
}

Result<Recovered> recover(storage::Store& store, const config::ServerConfig& config,
                          const std::function<Instant()>& clock, const tree::StartJob& startJob) {
    Recovered recovered;
    const auto initialize = store.takeInitialize();
    if (!initialize) return initialize.error();
    if (!config.standalone()) {
        auto saved = readSavedMembers(store.disk(), config);
        if (!saved) return saved.error();
        recovered.savedMembers = std::move(*saved);
    }

    if (const auto loaded = loadTree(store, config, {clock, startJob, *initialize}, recovered); !loaded) {
        const Error& failure = loaded.error();
        const bool isLoss = failure.code == storage::Errc::Corrupt || failure.code == storage::Errc::Missing;
        if (!isLoss || config.standalone()) return failure;

        store.declareLoss(failure);
        return recoverWithoutData(store, config, std::move(recovered.savedMembers), failure);
    }

    if (auto epochs = readEpochs(store, config, recovered); !epochs) return epochs.error();
    for (Sentence& warning : store.takeWarnings())
        recovered.warnings.push_back(std::move(warning));
    return recovered;
}

} // namespace zk::server
