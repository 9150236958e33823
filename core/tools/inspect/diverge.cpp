#include "inspect/diverge.h"

#include "base/path.h"
#include "health/rules_wording.h"
#include "inspect/check_run.h"
#include "inspect/diverge_epochs.h"
#include "inspect/diverge_states.h"
#include "inspect/moment.h"
#include "jute/failed_multi.h"
#include "storage/txn_log.h"

#include <algorithm>
#include <utility>

namespace zk::inspect {
namespace {

using MemberDirectories = std::vector<std::shared_ptr<const DataDirectory>>;

// Returns a hash of each transaction. The digest is left out, because a member may have digests disabled.
// So are the parts of a failed multi, which Apache's leader replaces with errors before it sends them to a
// follower that catches up.
Result<std::vector<std::size_t>> hashTransactions(const DataDirectory& directory,
                                                  const OnProgress& progress) {
    std::vector<std::size_t> hashes;
    hashes.reserve(directory.size());
    std::string bytes;
    const auto hash = [&](Position, const jute::Txn& txn) {
        bytes.clear();
        jute::Writer out(bytes);
        jute::write(out, txn.header);
        if (!jute::isFailedMulti(txn.body)) jute::write(out, txn.body);
        hashes.push_back(std::hash<std::string>()(bytes));
        return true;
    };
    if (const auto done = directory.scan(0, directory.size(), hash, progress); !done) return done.error();
    return hashes;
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
    if (const auto omission = lostSyncedWrites(member)) verdict.omit(*omission);
    const auto hidesTransactions = [&](const Damage& damage) {
        return mayHideTransactions(member, damage, {});
    };
    if (std::ranges::any_of(member.damage(), hidesTransactions))
        verdict.omit({"damaged-logs",
                      Core::tr("Parts of the logs of %1 cannot be read, and were not compared.", name),
                      Core::tr("Check the directory for details.")});
    return true;
}

// Returns the key that sorts the most serious divergence first.
std::pair<int, Zxid> rankOf(const Divergence& divergence) {
    if (divergence.kind == Divergence::Kind::Uncommitted) return {2, divergence.zxid};
    return {divergence.kind == Divergence::Kind::Tree ? 1 : 0, divergence.zxid};
}

class MemberComparer {
  public:
    MemberComparer(const MemberDirectories& members, const OnProgress& progress)
        : members_(members), progress_(progress) {}
    Result<MemberComparison> run();

  private:
    void listMembers();
    Result<void> compareLogs(std::size_t left, std::size_t right);
    void compareEpochs(std::size_t owner, std::size_t other);
    void omitUnknownEpochEnds(std::size_t owner);
    Result<void> compareAllStates();
    Result<void> compareStates(std::size_t behind, std::size_t ahead);
    // Returns true if the two members are known to serve different data.
    bool haveDiverged(std::size_t one, std::size_t other) const;
    Result<void> listOperations(Zxid from);
    void describeAgreement();
    Sentence statementOf(const Divergence& divergence) const;
    Sentence adviceFor(const Divergence& divergence) const;
    void addNotes(const Divergence& divergence);
    void describeDivergences();
    const std::string& nameOf(std::size_t member) const { return result_.members[member].name; }

    const MemberDirectories& members_;
    const OnProgress& progress_;
    std::vector<std::vector<std::size_t>> hashes_;
    std::vector<Zxid> committedEnds_; // The last zxid of each member, or the one before its uncommitted tail.
    std::vector<Divergence> found_;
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

// Finds the first zxid at which both members have logged a transaction, and the two differ.
Result<void> MemberComparer::compareLogs(std::size_t left, std::size_t right) {
    const DataDirectory &one = *members_[left], &other = *members_[right];
    const Sentence stage = Core::tr("Comparing the logs");
    std::size_t steps = 0;
    for (Position here = 0, there = 0; here < one.size() && there < other.size();) {
        if (steps++ % 65536 == 0 && progress_ && !progress_({stage, here, one.size()})) return cancelled();

        const Zxid zxid = one.zxidAt(here), otherZxid = other.zxidAt(there);
        if (zxid != otherZxid) {
            ++(zxid < otherZxid ? here : there);
            continue;
        }

        ++result_.transactionsCompared;
        if (hashes_[left][here++] == hashes_[right][there++]) continue;
        found_.push_back({Divergence::Kind::Transaction, zxid, left, right});
        break;
    }
    return {};
}

void MemberComparer::compareEpochs(std::size_t owner, std::size_t other) {
    using Fate = SkippedTransactions::Fate;
    const DataDirectory& has = *members_[owner];
    for (const SkippedTransactions& skipped : findSkippedTransactions(has, *members_[other])) {
        const auto kind =
            skipped.fate == Fate::Kept ? Divergence::Kind::Missing : Divergence::Kind::Uncommitted;
        found_.push_back({.kind = kind,
                          .zxid = skipped.first,
                          .first = owner,
                          .second = other,
                          .lastSkipped = skipped.last,
                          .skippedCount = skipped.count});
        if (skipped.fate != Fate::Last) continue;

        const Zxid end = loggedPosition(has, skipped.first) ? zxidBefore(has, skipped.first) : skipped.before;
        committedEnds_[owner] = std::min(committedEnds_[owner], end);
    }
}

// A snapshot from the leader makes the trees equal, so only logs can show that transactions were discarded.
void MemberComparer::omitUnknownEpochEnds(std::size_t owner) {
    for (const Zxid end : replacedEpochEnds(*members_[owner])) {
        const auto showsIt = [end](const auto& member) { return showsEndOfEpoch(*member, end.epoch()); };
        if (std::ranges::any_of(members_, showsIt)) continue;

        return result_.verdict.omit(
            {"epoch-end-unknown",
             Core::tr("The logs do not show whether the ensemble kept the transactions that %1 had up to "
                      "zxid %2.",
                      nameOf(owner), hex(end)),
             Core::tr("Add a member or a backup whose logs include the election after that zxid.")});
    }
}

bool MemberComparer::haveDiverged(std::size_t one, std::size_t other) const {
    return std::ranges::any_of(found_, [&](const Divergence& each) {
        return each.kind != Divergence::Kind::Uncommitted &&
               std::minmax(each.first, each.second) == std::minmax(one, other);
    });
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

    found_.push_back(
        {Divergence::Kind::Tree, zxid, behind, ahead, std::move(states->znodes), states->differing});
    if (states->leftCaveat || states->rightCaveat)
        result_.notes.push_back(Core::tr(
            "If these are the members' complete directories, they serve different data. If files were "
            "left out of a copy, add them and compare again."));
    return {};
}

// Compares each member with the next more recent one, which is the likeliest to still have its last zxid. If
// the two differ, the one after that is compared too, so that one faulty member does not hide another.
Result<void> MemberComparer::compareAllStates() {
    std::vector<std::size_t> order;
    for (std::size_t member = 0; member < members_.size(); ++member)
        if (omitMissingEvidence(*members_[member], nameOf(member), result_.verdict)) order.push_back(member);

    std::ranges::stable_sort(order, {}, [this](std::size_t member) { return committedEnds_[member]; });
    for (auto behind = order.begin(); behind != order.end(); ++behind) {
        for (auto ahead = behind + 1; ahead != order.end(); ++ahead) {
            if (haveDiverged(*behind, *ahead)) continue;
            if (const auto done = compareStates(*behind, *ahead); !done) return done;
            if (!haveDiverged(*behind, *ahead)) break;
        }
    }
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

Sentence MemberComparer::statementOf(const Divergence& divergence) const {
    const std::string zxid = hex(divergence.zxid);
    const std::string &first = nameOf(divergence.first), &second = nameOf(divergence.second);

    switch (divergence.kind) {
    case Divergence::Kind::Transaction:
        return Core::tr("%1 and %2 have different transactions at zxid %3.", first, second, zxid);
    case Divergence::Kind::Missing:
        return Core::tr("%1 has transaction %2, but %3 does not.", first, zxid, second);
    case Divergence::Kind::Uncommitted:
        return Core::tr("%1 has %2 {transaction|transactions} from zxid %3 on, which %4 left out when it "
                        "started a new epoch.",
                        first, divergence.skippedCount, zxid, second);
    case Divergence::Kind::Tree: break;
    }
    return Core::tr("The trees of %1 and %2 differ in %3 {znode|znodes} at zxid %4.", first, second,
                    divergence.differingZnodes, zxid);
}

Sentence MemberComparer::adviceFor(const Divergence& divergence) const {
    if (divergence.kind != Divergence::Kind::Uncommitted)
        return health::rules::followedBy(Core::tr("Decide which member has the correct data."),
                                         recoverFromOtherMembers({}));

    // The files do not show whether the transactions were committed.
    return Core::tr(
        "If a member lost its data or was restored from a backup, acknowledged writes are missing "
        "from the ensemble. Otherwise the transactions that were left out were never committed, "
        "which is normal only for the last seconds before an election. Copy the directory of %1 "
        "now, because that server deletes them when it rejoins or purges its logs.",
        nameOf(divergence.first));
}

void MemberComparer::addNotes(const Divergence& divergence) {
    if (divergence.kind != Divergence::Kind::Uncommitted) return;

    const DataDirectory& owner = *members_[divergence.first];
    const auto first = loggedPosition(owner, divergence.zxid),
               last = loggedPosition(owner, divergence.lastSkipped);
    if (first && last && *first < *last)
        result_.notes.push_back(Core::tr("The transactions from zxid %1 on were logged from %2 to %3.",
                                         hex(divergence.zxid), isoTime(owner.timeAt(*first)),
                                         isoTime(owner.timeAt(*last))));
}

void MemberComparer::describeDivergences() {
    std::ranges::stable_sort(found_, {}, rankOf);
    result_.divergence = found_.front();
    if (found_.front().differingZnodes > kMaxDivergentZnodes)
        result_.notes.push_back(Core::tr("Only the first %1 znodes are listed.", kMaxDivergentZnodes));

    Sentence statements;
    std::vector<Sentence> advice;
    for (auto each = found_.begin(); each != found_.end(); ++each) {
        // Transactions that several members have left out are reported once.
        const auto hasSameTransactions = [&each](const Divergence& earlier) {
            return earlier.skippedCount > 0 && earlier.first == each->first &&
                   rankOf(earlier) == rankOf(*each);
        };
        if (std::any_of(found_.begin(), each, hasSameTransactions)) continue;

        statements = health::rules::followedBy(statements, statementOf(*each));
        addNotes(*each);
        if (Sentence next = adviceFor(*each); std::ranges::count(advice, next) == 0)
            advice.push_back(std::move(next));
    }

    // The advice to copy the evidence must precede the advice to replace a member's files.
    result_.verdict.setFound(statements);
    for (const Sentence& each : advice)
        result_.advice = health::rules::followedBy(each, result_.advice);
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

    for (std::size_t owner = 0; owner < members_.size(); ++owner)
        for (std::size_t other = 0; other < members_.size(); ++other)
            if (other != owner) compareEpochs(owner, other);

    if (const auto done = compareAllStates(); !done) return done.error();
    for (std::size_t owner = 0; owner < members_.size(); ++owner)
        omitUnknownEpochEnds(owner);

    if (found_.empty()) {
        describeAgreement();
        return std::move(result_);
    }

    describeDivergences();
    if (found_.front().kind != Divergence::Kind::Tree)
        if (const auto done = listOperations(found_.front().zxid); !done) return done.error();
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
