// Recovery: from what a store holds to the tree and the epochs that a server starts with.
#pragma once

#include "config/config.h"
#include "election/election.h"
#include "server/committed_log.h"
#include "server/saved_members.h"
#include "storage/store.h"
#include "tree/data_tree.h"
#include "zab/ready.h"

#include <deque>
#include <functional>
#include <memory>

namespace zk::server {

using election::kNoData;

struct Recovered {
    std::unique_ptr<tree::DataTree> tree; // with every logged transaction applied
    Zxid logBegins;                       // the snapshot's, which the log was played behind
    Zxid lastLogged; // -1: there is no data, and the server must not vote before a leader has given it some
    std::int64_t currentEpoch = 0, acceptedEpoch = 0;
    CommittedLog committedLog;
    // The members as the tree told them ahead of the last change in the log, and as that change has them;
    // empty where there is none.
    std::string members, proposedMembers;
    std::optional<SavedMembers> savedMembers; // Set if this server has seen the members change.
    std::uint64_t replayed = 0;            // transactions since the snapshot
    bool hasLoadedSnapshot = false;
    Duration snapshotTime{}, replayTime{}; // what reading them took; 0 without a clock
    std::vector<Sentence> warnings;
};

// Returns the data of /zookeeper/config.
std::string membersIn(const tree::DataTree& tree);

inline tree::TreeOptions treeOptions(const config::ServerConfig& config) {
    return {config.extendedTypes};
}

// Reads the newest whole snapshot and the transactions after it. An empty directory gives the tree of a
// server that never ran, and gets its snapshot.0 (Apache refuses a log without one), unless db.autocreate
// forbids it and there is no file "initialize". The rules for that are Apache's FileTxnSnapLog.restore, those
// for the epochs its QuorumPeer.loadDataBase. Errors: the store's; storage::Errc::Corrupt for epochs that
// contradict the log. `clock` is the driver's clock, if it has one. `startJob` lets the function load the
// snapshot on several threads.
//
// If the data of a member is lost or damaged, the result has an empty tree and kNoData, and a warning gives
// the cause (see storage/data_loss.h).
Result<Recovered> recover(storage::Store& store, const config::ServerConfig& config,
                          const std::function<Instant()>& clock = {}, const tree::StartJob& startJob = {});

} // namespace zk::server
