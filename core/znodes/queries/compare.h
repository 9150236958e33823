// Compares two subtrees, each on a server or in an export file, without holding either in memory.
//
// The comparison descends through both subtrees together, in batches. It reads the ACLs and stats of a batch
// first. The stats show which values have the same length and must be read, and how large the responses will
// be, so the data in flight stays small for the client and for the server.
//
// Two values are equal if they have the same bytes; a null value differs from an empty one, except in a
// folder. Two ACLs are equal if they have the same entries in any order. The result is not a snapshot: znodes
// that change during the comparison are compared as they were when they were read.
#pragma once

#include "base/verdict.h"
#include "queries/compare_reader.h"
#include "writes/overwrite.h"

namespace zk::queries {

// One side of a comparison: a subtree on a server if `client` is set, and otherwise a subtree of `file`.
struct CompareSide {
    std::string root;
    client::Client* client = nullptr;
    std::shared_ptr<const subtrees::SubtreeContents> file = nullptr;
};

enum class WhichSide { Left, Right };
inline constexpr WhichSide kBothSides[] = {WhichSide::Left, WhichSide::Right};
constexpr WhichSide otherSide(WhichSide side) {
    return side == WhichSide::Left ? WhichSide::Right : WhichSide::Left;
}

template <class T>
struct PerSide {
    T left{}, right{};
    T& operator[](WhichSide side) { return side == WhichSide::Left ? left : right; }
    const T& operator[](WhichSide side) const { return side == WhichSide::Left ? left : right; }
};

struct Difference {
    // Unreadable means that the comparison of the znode or of its children is incomplete; see `problem`.
    enum class Kind { OnlyLeft, OnlyRight, Value, Acl, ValueAndAcl, Unreadable };
    std::string path; // The path is relative to the roots: "" for the roots themselves, otherwise "/a/b".
    Kind kind = Kind::Value;
    // Explains what could not be compared. It is set for Unreadable, and for a Value whose ACL is hidden.
    Sentence problem = {};
    PerSide<writes::Revision> compared = {}; // The states that were found to differ.
};

// Returns the kind of a znode that exists only on this side.
constexpr Difference::Kind onlyOn(WhichSide side) {
    return side == WhichSide::Left ? Difference::Kind::OnlyLeft : Difference::Kind::OnlyRight;
}

// The maximum length of the list of differences.
inline constexpr std::size_t kMaxDifferences = 100'000;

struct CompareResult {
    std::size_t compared = 0;   // The number of paths that exist on either side.
    std::size_t differing = 0;  // The number of differences, which may exceed the size of the list.
    std::size_t ephemerals = 0; // The ephemeral znodes that were skipped, on both sides together.
    // The first kMaxDifferences differences in tree order. The descendants of a znode that exists on only one
    // side are listed too. Those of a znode that cannot be read are not compared.
    std::vector<Difference> differences;

    std::size_t unreadable = 0; // The znodes that could not be fully compared, whether they differ or not.
    std::size_t confirmed = 0;  // The znodes that are known to differ.
    std::size_t withoutAcl = 0; // The znodes whose ACL a file does not contain.
    std::size_t implied = 0;    // The ancestors that a file does not contain, although it has descendants.
    bool fileIsPartial = false; // True if znodes were skipped when a compared file was written or read.
    // The znodes that may number their children, and whose sequence counter is lower or higher in the copy.
    // The copy is the right side, unless only that side is a file.
    std::size_t lowerCounters = 0, higherCounters = 0;
    std::string firstLowerCounter = {}; // The path in the copy.
    std::size_t unknownCounters = 0;    // The znodes whose counter a server does not reveal.

    // Returns the verdict of a finished comparison.
    Verdict verdict() const;
};

// The roots of a comparison, and the parts of them that it leaves out.
struct CompareScope {
    PerSide<std::string> roots;
    bool sameTree = false;             // True if both roots are on the same ensemble, or in the same file.
    PerSide<std::string> chroots = {}; // The chroot of each side's session, if any.
    PerSide<std::shared_ptr<const subtrees::SubtreeContents>> files =
        {}; // It is null for a side that is a server.

    // Returns the absolute path on one side for a path that is relative to the roots.
    std::string pathOn(WhichSide side, std::string_view relative) const;
    // Returns true if this absolute path counts as missing on this side. That applies to a server's own
    // /zookeeper and to the other side's root, with their descendants, if they are below this side's root.
    bool excludes(WhichSide side, std::string_view path) const;
};

// The limits of one batch, for each side. A single value or list of children may exceed them.
inline constexpr std::size_t kCompareBatchZnodes = 2000;
inline constexpr std::size_t kCompareBatchBytes = 4 * 1024 * 1024;
inline constexpr std::size_t kCompareBatchNames = 50'000;

struct CompareOptions {
    scheduling::Stopped stopped = {}; // Checked before each batch. Stopping fails with operation_canceled.
    // Called after each batch with the numbers so far. The list of differences is empty.
    std::function<void(const CompareResult& counts)> progressed = {};
    std::size_t maxDifferences = kMaxDifferences;
};

// Compares the values and ACLs of two subtrees. /zookeeper and ephemeral znodes are skipped. Call it on the
// thread of the clients, which must both belong to that thread and may be the same one. Fails with NoNode if
// neither root exists.
void compareSubtrees(CompareSide left, CompareSide right, scheduling::Stopped stopped,
                     client::Callback<CompareResult> done);

// Compares two subtrees through the given readers. All callbacks run on the calling thread. If a reader drops
// its callback, the comparison is abandoned and `done` is not called.
void compareSubtrees(CompareScope scope, PerSide<SideReader> readers, CompareOptions options,
                     client::Callback<CompareResult> done);

// Returns the entries of an ACL sorted and without duplicates, which is the form that is compared.
std::vector<jute::Acl> normalisedAcl(std::vector<jute::Acl> acl);

} // namespace zk::queries
