#include "inspect/diverge.h"

#include "base/path.h"
#include "inspect/check_run.h"
#include "inspect/diverge_states.h"
#include "inspect/moment.h"
#include "storage/txn_log.h"

#include <algorithm>

namespace zk::inspect {
namespace {

using MemberDirectories = std::vector<std::shared_ptr<const DataDirectory>>;

// Returns a hash of each transaction. The digest is left out, because a member may have digests disabled.
Result<std::vector<std::size_t>> hashTransactions(const DataDirectory& directory,
                                                  const OnProgress& progress) {
    std::vector<std::size_t> hashes;
    hashes.reserve(directory.size());
    std::string bytes;
    const auto hash = [&](Position, const jute::Txn& txn) {
        bytes.clear();
        jute::Writer out(bytes);
        jute::write(out, txn.header);
        jute::write(out, txn.body);
        hashes.push_back(std::hash<std::string>()(bytes));
        return true;
    };
    if (const auto done = directory.scan(0, directory.size(), hash, progress); !done) return done.error();
    return hashes;
}

// Returns true if a snapshot is named after a zxid between the transactions at `next - 1` and `next`. The
// member then probably received its state from a leader, whatever its log contains.
bool hasSnapshotBefore(const DataDirectory& directory, Position next) {
    const Zxid after = directory.zxidAt(next - 1);
    return std::ranges::any_of(directory.files().snapshots, [&](const DataFile& snapshot) {
        return snapshot.zxid > after && (next == directory.size() || snapshot.zxid < directory.zxidAt(next));
    });
}

// Returns true if the member went straight from the transaction before `next` into a new epoch.
bool leftEpochBefore(const DataDirectory& directory, Position next) {
    if (next == 0 || next == directory.size()) return false;
    const Zxid last = directory.zxidAt(next - 1);
    return storage::follows(last, directory.zxidAt(next)) && !hasSnapshotBefore(directory, next) &&
           std::ranges::none_of(directory.damage(), [&](const Damage& damage) {
               return damage.next == next && mayHideTransactions(directory, damage, last);
           });
}

bool isSameMember(const Files& one, const Files& other) {
    const auto anyFile = [](const Files& files) {
        return pathOf(files.logs.empty() ? files.snapshotDirectory : files.logs.back().path);
    };
    std::error_code ignored;
    if (one.singleFile || other.singleFile)
        return !one.logs.empty() && std::filesystem::equivalent(anyFile(one), anyFile(other), ignored);
    return std::filesystem::equivalent(pathOf(one.snapshotDirectory), pathOf(other.snapshotDirectory),
                                       ignored);
}

// Records what the member lacks. Returns false if some of its files cannot be opened.
bool omitMissingEvidence(const DataDirectory& member, const std::string& name, Verdict& verdict) {
    Files files = member.files();
    files.name = name;
    if (const std::size_t count = inaccessibleFiles(files).size(); count > 0) {
        verdict.omit(inaccessibleFilesOmission(files, count));
        return false;
    }

    if (const auto omission = missingSnapshots(files)) verdict.omit(*omission);
    if (const auto omission = missingLogs(files)) verdict.omit(*omission);
    const auto hidesTransactions = [&](const Damage& damage) {
        return mayHideTransactions(member, damage, {});
    };
    if (std::ranges::any_of(member.damage(), hidesTransactions))
        verdict.omit({"damaged-logs",
                      Core::tr("Parts of the logs of %1 cannot be read, and were not compared.", name),
                      Core::tr("Check the directory for details.")});
    return true;
}

class MemberComparer {
  public:
    MemberComparer(const MemberDirectories& members, const OnProgress& progress)
        : members_(members), progress_(progress) {}
    Result<MemberComparison> run();

  private:
    void listMembers();
    Result<void> compareLogs(std::size_t left, std::size_t right);
    // Examines transactions that `owner` has from `position` on, and that `other` has skipped before
    // `otherNext`. Returns the position of the owner's next transaction that has to be compared.
    Position examineUnshared(std::size_t owner, Position position, std::size_t other, Position otherNext);
    Result<void> compareAllStates();
    Result<void> compareStates(std::size_t behind, std::size_t ahead);
    void record(Divergence divergence);
    Result<void> listOperations(Zxid from);
    void describeAgreement();
    void describeAbandonedTail();
    void describeDivergence();
    const std::string& nameOf(std::size_t member) const { return result_.members[member].name; }

    const MemberDirectories& members_;
    const OnProgress& progress_;
    std::vector<std::vector<std::size_t>> hashes_;
    std::vector<Zxid> committedEnds_; // The last zxid of each member, or the one before its uncommitted tail.
    std::optional<Divergence> uncommitted_;
    MemberComparison result_;
};

void MemberComparer::listMembers() {
    for (const auto& member : members_) {
        const Files& files = member->files();
        const bool unique = std::ranges::count_if(members_, [&files](const auto& other) {
                                return other->files().name == files.name;
                            }) == 1;
        const std::string& folder = files.snapshotDirectory;
        const std::string dataDir = folder.ends_with("/version-2") ? storage::parentOf(folder) : folder;
        result_.members.push_back({unique ? files.name : dataDir,
                                   member->size() > 0 ? std::optional(member->zxidAt(0)) : std::nullopt,
                                   member->lastZxid(),
                                   {}});

        committedEnds_.push_back(member->lastZxid());
    }
}

void MemberComparer::record(Divergence divergence) {
    auto& lowest = divergence.kind == Divergence::Kind::Uncommitted ? uncommitted_ : result_.divergence;
    if (divergence.kind == Divergence::Kind::Uncommitted) {
        Zxid& end = committedEnds_[divergence.first];
        end = std::min(end, zxidBefore(*members_[divergence.first], divergence.zxid));
    }
    if (!lowest || divergence.zxid < lowest->zxid) lowest = std::move(divergence);
}

Position MemberComparer::examineUnshared(std::size_t owner, Position position, std::size_t other,
                                         Position otherNext) {
    const DataDirectory &has = *members_[owner], &lacks = *members_[other];
    const Position end = has.countUpTo(Zxid(lacks.zxidAt(otherNext).value - 1));
    if (!leftEpochBefore(lacks, otherNext)) return end;
    const Zxid zxid = has.zxidAt(position);
    if (!hasSnapshotBefore(has, end))
        record({end == has.size() ? Divergence::Kind::Uncommitted : Divergence::Kind::Missing, zxid, owner,
                other});
    else if (result_.notes.size() < kMaxFindingsOfAKind)
        result_.notes.push_back(Core::tr("%1 logged transaction %2, which %3 does not have. A later snapshot "
                                         "has replaced it.",
                                         nameOf(owner), hex(zxid), nameOf(other)));
    return end;
}

Result<void> MemberComparer::compareLogs(std::size_t left, std::size_t right) {
    const DataDirectory &one = *members_[left], &other = *members_[right];
    const Sentence stage = Core::tr("Comparing the logs");
    std::size_t steps = 0;
    for (Position here = 0, there = 0; here < one.size() && there < other.size();) {
        if (steps++ % 65536 == 0 && progress_ && !progress_({stage, here, one.size()})) return cancelled();
        const Zxid zxid = one.zxidAt(here), otherZxid = other.zxidAt(there);
        if (result_.divergence && std::min(zxid, otherZxid) >= result_.divergence->zxid) break;

        if (zxid < otherZxid) {
            here = examineUnshared(left, here, right, there);
        } else if (otherZxid < zxid) {
            there = examineUnshared(right, there, left, here);
        } else {
            ++result_.transactionsCompared;
            if (hashes_[left][here++] != hashes_[right][there++])
                record({Divergence::Kind::Transaction, zxid, left, right});
        }
    }
    return {};
}

Result<void> MemberComparer::compareStates(std::size_t behind, std::size_t ahead) {
    const Zxid zxid = committedEnds_[behind];
    auto states = compareMemberStates(members_[behind], members_[ahead], zxid, progress_);
    if (!states) return states.error();

    if (states->outcome != Verdict::Outcome::CannotTell) ++result_.treesCompared;
    if (states->outcome == Verdict::Outcome::NoneFound) return {};

    for (const auto& [member, caveat] : {std::pair(behind, states->leftCaveat), {ahead, states->rightCaveat}})
        if (caveat) result_.notes.push_back(Core::tr("%1: %2", nameOf(member), caveat));

    if (states->outcome == Verdict::Outcome::CannotTell) {
        result_.verdict.omit(
            {"trees-not-compared",
             Core::tr("The trees of %1 and %2 could not be compared exactly at zxid %3.", nameOf(behind),
                      nameOf(ahead), hex(zxid)),
             Core::tr(
                 "Compare directories that were copied at the same time, with all snapshots and logs.")});
        return {};
    }

    record({Divergence::Kind::Tree, zxid, behind, ahead, std::move(states->znodes), states->differing});
    if (states->leftCaveat || states->rightCaveat)
        result_.notes.push_back(Core::tr(
            "If these are the members' complete directories, they serve different data. If files were "
            "left out of a copy, add them and compare again."));
    return {};
}

// Compares each member with the next more recent one, which is the likeliest to still have its last zxid.
Result<void> MemberComparer::compareAllStates() {
    std::vector<std::size_t> order;
    for (std::size_t member = 0; member < members_.size(); ++member)
        if (omitMissingEvidence(*members_[member], nameOf(member), result_.verdict)) order.push_back(member);

    std::ranges::stable_sort(order, {}, [this](std::size_t member) { return committedEnds_[member]; });
    for (std::size_t index = 0; index + 1 < order.size() && !result_.divergence; ++index)
        if (const auto done = compareStates(order[index], order[index + 1]); !done) return done;
    return {};
}

Result<void> MemberComparer::listOperations(Zxid from) {
    for (std::size_t index = 0; index < members_.size(); ++index) {
        const DataDirectory& member = *members_[index];
        std::vector<Operation>& operations = result_.members[index].operations;
        const auto take = [&operations](Position, const jute::Txn& txn) {
            for (Operation& operation : operationsOf(txn))
                if (operations.size() < kMaxDivergentOperations) operations.push_back(std::move(operation));
            return operations.size() < kMaxDivergentOperations;
        };
        Position first = member.countUpTo(from);
        if (first > 0 && member.zxidAt(first - 1) == from) --first;
        if (const auto done = member.scan(first, member.size(), take); !done) return done;
    }
    return {};
}

void MemberComparer::describeAgreement() {
    if (result_.transactionsCompared == 0 && result_.treesCompared == 0) return;

    result_.verdict.setExamined(
        Core::tr("The %1 members have not diverged up to zxid %2, the last one that they all have.",
                 members_.size(), hex(std::ranges::min(committedEnds_))),
        result_.transactionsCompared > 0
            ? Core::tr("The comparison is incomplete. The transactions that the members share are identical.")
            : Core::tr("The comparison is incomplete. The members have no logged transaction in common."));
}

// The files do not show whether the transactions were committed.
void MemberComparer::describeAbandonedTail() {
    const Divergence& divergence = result_.divergence.value();
    const DataDirectory& owner = *members_[divergence.first];
    const std::string &first = nameOf(divergence.first), &second = nameOf(divergence.second);
    const Position start = owner.countUpTo(divergence.zxid) - 1, last = owner.size() - 1;

    result_.verdict.setFound(Core::tr(
        "%1 has %2 {transaction|transactions} from zxid %3 on, which %4 left out when it started a new "
        "epoch.",
        first, owner.size() - start, hex(divergence.zxid), second));
    result_.advice = Core::tr(
        "If %1 lost its data or was restored from a backup, acknowledged writes are missing there. Otherwise "
        "these transactions were never committed, which is normal only for the last seconds before an "
        "election. Copy the directory of %2 before that server rejoins, because it then discards them.",
        second, first);
    if (last > start)
        result_.notes.push_back(Core::tr("These transactions were logged from %1 to %2.",
                                         isoTime(owner.timeAt(start)), isoTime(owner.timeAt(last))));
}

void MemberComparer::describeDivergence() {
    const std::string zxid = hex(result_.divergence.value().zxid);
    const std::string &first = nameOf(result_.divergence.value().first),
                      &second = nameOf(result_.divergence.value().second);
    const Sentence decision = Core::tr("Decide which member has the correct data.");
    result_.advice = Core::tr("%1 %2", decision, recoverFromOtherMembers({}));

    switch (result_.divergence.value().kind) {
    case Divergence::Kind::Transaction:
        result_.verdict.setFound(
            Core::tr("%1 and %2 have different transactions at zxid %3.", first, second, zxid));
        break;
    case Divergence::Kind::Missing:
        result_.verdict.setFound(Core::tr("%1 has transaction %2, but %3 does not.", first, zxid, second));
        break;
    case Divergence::Kind::Uncommitted: describeAbandonedTail(); break;
    case Divergence::Kind::Tree:
        result_.verdict.setFound(Core::tr("The trees of %1 and %2 differ in %3 {znode|znodes} at zxid %4.",
                                          first, second, result_.divergence.value().differingZnodes, zxid));
        if (result_.divergence.value().differingZnodes > kMaxDivergentZnodes)
            result_.notes.push_back(Core::tr("Only the first %1 znodes are listed.", kMaxDivergentZnodes));
        break;
    }
}

Result<MemberComparison> MemberComparer::run() {
    listMembers();
    for (const auto& member : members_) {
        auto hashes = hashTransactions(*member, progress_);
        if (!hashes) return hashes.error();
        hashes_.push_back(std::move(*hashes));
    }

    for (std::size_t left = 0; left < members_.size(); ++left)
        for (std::size_t right = left + 1; right < members_.size(); ++right)
            if (const auto done = compareLogs(left, right); !done) return done.error();
    hashes_.clear();

    if (const auto done = compareAllStates(); !done) return done.error();
    if (!result_.divergence) result_.divergence = uncommitted_;

    if (!result_.divergence) {
        describeAgreement();
        return std::move(result_);
    }

    describeDivergence();
    if (result_.divergence->kind != Divergence::Kind::Tree)
        if (const auto done = listOperations(result_.divergence->zxid); !done) return done.error();
    return std::move(result_);
}

} // namespace

std::string_view name(Divergence::Kind kind) {
    switch (kind) {
    case Divergence::Kind::Transaction: return "transaction";
    case Divergence::Kind::Missing: return "missing";
    case Divergence::Kind::Uncommitted: return "uncommitted";
    case Divergence::Kind::Tree: break;
    }
    return "tree";
}

Result<MemberComparison> compareMembers(const MemberDirectories& members, const OnProgress& progress) {
    if (members.size() < 2)
        return Error{storage::Errc::Missing,
                     Core::tr("A comparison needs the directories of at least two members, or a lab with "
                              "several servers.")};
    return MemberComparer(members, progress).run();
}

Result<MemberDirectories> openMembers(const std::vector<Location>& locations, const OnProgress& progress) {
    MemberDirectories members;
    for (const Location& location : locations) {
        auto found = findMembers(location, progress);
        if (!found) return found.error();
        for (Files& files : *found) {
            const auto isSame = [&files](const auto& member) { return isSameMember(member->files(), files); };
            if (std::ranges::any_of(members, isSame)) continue;
            auto member = DataDirectory::open(std::move(files), progress);
            if (!member) return member.error();
            members.push_back(std::move(*member));
        }
    }
    return members;
}

} // namespace zk::inspect
