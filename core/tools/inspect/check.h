// Checks the files of a data directory, and predicts whether a server would start on them.
//
// The rules for Apache ZooKeeper are those of FileSnap.deserialize, FileTxnLog.FileTxnIterator,
// FileTxnSnapLog.restore, ZKDatabase.addCommittedProposal and QuorumPeer.loadDataBase. Those for Vivarium are
// the ones of storage::Store and server::recover, which are not called because they modify the directory.
// Tests compare the predictions with the real servers. They assume a valid configuration with the default
// storage settings.
#pragma once

#include "inspect/omissions.h"

namespace zk::inspect {

inline constexpr std::uint32_t kDefaultMaxBuffer = 0xfffff;

struct CheckOptions {
    std::uint32_t maxBuffer = kDefaultMaxBuffer; // The server's jute.maxbuffer, in bytes.
};

struct Finding {
    enum class Severity {
        Note,    // This also occurs in a healthy directory.
        Warning, // Something is wrong, but servers start with all data.
        Error,   // A server does not start, or its data is incomplete or inconsistent.
    };
    enum class Kind {
        Unreadable,
        LogHeader,
        TornTail,
        LogRecord,
        OutOfOrder,
        Gap,
        Oversized,
        Snapshot,
        NoSnapshot,
        FuzzySnapshot,
        Digest,
        Epoch,
        Layout,
        Quota,
        Depth,
    };
    Severity severity = Severity::Note;
    Kind kind = Kind::Unreadable;
    std::string file;                         // The path of a file or directory.
    std::optional<std::uint64_t> offset = {}; // The offset is in bytes, or empty for the whole file.
    std::optional<Zxid> zxid = {};            // The nearest transaction that can be read, if there is one.
    Sentence problem = {}, consequence = {}, remedy = {};
    std::string apacheError = {}; // A part of the error that Apache ZooKeeper logs, if this finding stops it.
};
// These return the names that JSON output uses, such as "warning" and "torn-tail".
std::string_view name(Finding::Severity severity);
std::string_view name(Finding::Kind kind);
// Returns the severity's name for display.
Sentence describe(Finding::Severity severity);

// Predicts what one kind of server does when it starts on the files that were checked.
struct StartPrediction {
    // Each Apache value is a group of releases that tolerate the same damage. describe() lists them.
    enum class Server { Apache34, Apache38, Apache388, Apache393, Apache394, Apache397, Vivarium };
    enum class Outcome {
        Starts,
        StartsIncomplete, // The server starts, but lacks transactions that were logged.
        Rejoins,          // The member starts without its data, and does not vote until it has synchronised.
        Fails,
    };
    Server server = Server::Vivarium;
    bool member = false; // True for a member of an ensemble, and false for a standalone server.
    Outcome outcome = Outcome::Starts;
    Sentence reason = {}; // The problem that causes the outcome. Empty if the server starts normally.
};
// These return the names that JSON output uses, such as "apache-3.8" and "fails".
std::string_view name(StartPrediction::Server server);
std::string_view name(StartPrediction::Outcome outcome);
// These return the names for display.
Sentence describe(StartPrediction::Server server);
Sentence describe(StartPrediction::Outcome outcome);

// The latest state that the files can reproduce without skipping a transaction.
struct Recoverable {
    std::optional<DataFile> snapshot; // The snapshot to start from. Empty if the logs start at an empty tree.
    Position first = 0, end = 0;      // These transactions, excluding `end`, are applied to the snapshot.
    Zxid zxid;                        // The zxid of the resulting tree.
    std::size_t znodes = 0;
    std::vector<std::string> oversized; // The znodes whose values Apache ZooKeeper cannot load.
    std::vector<Sentence> doubts;       // The reasons why the tree may not be exact.
    std::vector<Sentence> defects;      // The parts of the tree that can stop Apache ZooKeeper.
};

// The maximum number of findings that are listed for each combination of kind and severity.
inline constexpr std::size_t kMaxFindingsOfAKind = 20;

struct CheckReport {
    CheckOptions options;
    std::vector<Finding> findings; // The most severe come first.
    std::size_t omittedFindings = 0;
    // Each server has a prediction for standalone mode, and then one as a member. There are none for a single
    // file, or if files cannot be opened. Apache ZooKeeper 3.4 has them only if the logs are in its format.
    std::vector<StartPrediction> predictions;
    std::optional<Recoverable> recoverable; // Empty if there is no state to start from.
    std::size_t digestsCompared = 0;
    bool misplacedFiles = false; // True if logs are in the snapshot directory, or the other way round.
    Verdict verdict;

    // Returns true if there are no findings other than notes. Only the verdict shows whether the check was
    // complete.
    bool hasOnlyNotes() const;
};

// Verifies every snapshot, and replays the logs on the newest intact one. It holds one tree in memory at a
// time. Damage is reported in the findings, so the function fails only if it is cancelled, or if a log is
// deleted or changed in the meantime.
Result<CheckReport> check(const DataDirectory& directory, CheckOptions options = {},
                          const OnProgress& progress = {});

} // namespace zk::inspect
