// The state that the stages of a check share. Only the check and the repair include this header.
#pragma once

#include "inspect/check.h"
#include "storage/disk.h"
#include "tree/data_tree.h"

#include <map>

namespace zk::inspect {

// A set of servers. Each StartPrediction::Server has one bit for a standalone server, followed by one for a
// member.
using ServerSet = unsigned;
constexpr ServerSet bothModesOf(StartPrediction::Server server) {
    return 0b11U << (2 * static_cast<unsigned>(server));
}

inline constexpr ServerSet kApache34 = bothModesOf(StartPrediction::Server::Apache34);
inline constexpr ServerSet kApacheBefore393 = kApache34 | bothModesOf(StartPrediction::Server::Apache38) |
                                              bothModesOf(StartPrediction::Server::Apache388);
inline constexpr ServerSet kApacheSince394 =
    bothModesOf(StartPrediction::Server::Apache394) | bothModesOf(StartPrediction::Server::Apache397);
inline constexpr ServerSet kApacheServers =
    kApacheBefore393 | bothModesOf(StartPrediction::Server::Apache393) | kApacheSince394;
inline constexpr ServerSet kApacheSince35 = kApacheServers & ~kApache34;
// These releases have the defects that check_defects.h describes.
inline constexpr ServerSet kApacheWithDefects = kApacheServers &
                                                ~bothModesOf(StartPrediction::Server::Apache388) &
                                                ~bothModesOf(StartPrediction::Server::Apache397);

inline constexpr ServerSet kVivariumServers = bothModesOf(StartPrediction::Server::Vivarium);
inline constexpr ServerSet kAllServers = kApacheServers | kVivariumServers;
inline constexpr ServerSet kMemberServers = kAllServers & 0xaaaaaaaa;
inline constexpr ServerSet kVivariumStandalone = kVivariumServers & ~kMemberServers;
inline constexpr ServerSet kVivariumMember = kVivariumServers & kMemberServers;

// The ID of the omission for files that are not where a server would find them. A repaired copy has them
// there.
inline constexpr const char* kNoVersion2 = "no-version-2";

// A StartupEffect specifies how a finding affects the servers that start on the directory.
struct StartupEffect {
    ServerSet stops = 0;
    ServerSet incomplete = 0; // These servers lack data if they start at all.
    ServerSet rejoins = 0;    // CheckRun::add() moves a Vivarium member here if lost data would stop it.
};

// The point up to which one kind of server has loaded the directory.
struct LoadedRange {
    std::optional<Zxid> snapshot; // Empty if the server finds no snapshot that it can load.
    Zxid last;
};

struct CheckRun {
    CheckRun(const DataDirectory& checked, CheckOptions options, const OnProgress& onProgress);

    // Records a finding. If it has an effect, it becomes an error, and the effect replaces its consequence.
    void add(Finding finding, StartupEffect effect = {});
    // Returns the size of the largest record or value that Apache ZooKeeper reads from a file.
    std::uint64_t apacheLimit() const;
    // Returns the same limit for release 3.4, which is lower. It is apacheLimit() unless `predicts34` is set.
    std::uint64_t apache34Limit() const;
    // Returns true if no transaction can be missing between `last` and `next`.
    bool continues(Zxid last, Zxid next) const;
    // Returns the position of the first transaction that cannot be applied to the snapshot with this zxid,
    // because an earlier one is missing. Returns the number of transactions if all can be applied.
    Position endOfHistory(Zxid snapshot) const;

    const DataDirectory& directory;
    const OnProgress& progress;
    const bool predicts34; // True if Apache ZooKeeper 3.4 can have written the logs.
    const std::unique_ptr<storage::Disk> disk = storage::systemDisk(); // Used only for reading.
    CheckReport report;
    std::vector<Zxid> damagedSnapshots; // Lists, in order, the snapshots after the newest intact one.
    LoadedRange apache, vivarium;

  private:
    std::map<std::pair<Finding::Kind, Finding::Severity>, std::size_t> counts_;
};

// The stages, in the order in which they run.
void checkLayout(CheckRun& run);
Result<void> checkSnapshots(CheckRun& run);
Result<void> checkLogs(CheckRun& run);
void checkEpochs(CheckRun& run);
void checkMembership(CheckRun& run);

// Returns true if the damaged bytes may have held a transaction that follows the zxid `after`.
bool mayHideTransactions(const DataDirectory& directory, const Damage& damage, Zxid after);

// A snapshot that has been loaded into a tree.
struct CheckedSnapshot {
    std::unique_ptr<tree::DataTree> tree;
    // The digest that the tree must have at `digestZxid`, when the server finished writing the snapshot.
    std::optional<std::uint64_t> digest = {};
    Zxid digestZxid = {};
};
// Returns an empty tree if there is no file. Fails if the file is damaged, or with cancelled().
Result<CheckedSnapshot> loadCheckedSnapshot(const std::optional<DataFile>& file, const OnProgress& progress);

// Returns true if the logs contain a readable transaction at or after `zxid`, even if damage precedes it.
bool logsReach(const DataDirectory& directory, Zxid zxid);

// Returns the last zxid that the server had written to disk, if the files end before it.
std::optional<Zxid> lostSyncedZxid(const DataDirectory& directory);

// Returns the steps that recover lost data from the other members, followed by `lastResort`. Every remedy
// that can lose acknowledged writes must be passed through this function.
Sentence recoverFromOtherMembers(const Sentence& lastResort);
// Returns the remedy for data that is lost or damaged.
Sentence resynchroniseOrRepair();
// Returns the remedy for a record or a value of this size, which exceeds apache34Limit().
Sentence raiseMaxBuffer(const CheckRun& run, std::uint64_t bytes);

} // namespace zk::inspect
