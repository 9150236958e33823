// A Subtree runs a bulk operation, either on some roots and their descendants or on a list of images (saved
// znode states, see image.h). It has two phases: count() finds and inspects the znodes, and perform() then
// processes them with many requests in flight. It can be cancelled. A failure on one znode is reported, and
// does not stop the others. After a lost connection, the operation continues once the session has
// reconnected. Its JobQueue then checks the writes that have lost their responses (job_queue.h).
//
// Use it on the client's thread only.
#pragma once

#include "acts/failure.h"
#include "acts/image.h"
#include "acts/walk.h"

#include <map>
#include <unordered_set>

namespace zk::acts {

class Subtree : public std::enable_shared_from_this<Subtree> {
  public:
    enum class Stage { Counting, Counted, Working, Finished, Cancelled, Failed, TooMany };
    // An Obstacle states why a znode cannot be restored, or how it compares with the one to be written.
    enum class Obstacle : std::uint8_t {
        None,
        Recreated,
        Changed,
        Deleted,
        OfAnotherSession,
        Itself, // The destination is the same znode as the source.
        Same,
        OtherValue,
        OtherAcl,
        OtherValueAndAcl,
        Unreadable,
        HiddenAcl, // The value is the same, and the ACLs differ at most in digests that the server hides.
        KeptAcl,   // Only the ACL differs, and the operation keeps existing ACLs.
    };
    // A Risk is the reason why the operation is expected to fail on a znode. See forecast.h.
    enum class Risk : std::uint8_t {
        None,
        NoParent,
        ParentEphemeral,
        ParentDenies,
        ParentUnreadable,
        Denied,
        ChildRemains,
    };
    // An Edit is the change that an operation makes to a znode that has no obstacle.
    enum class Edit : std::uint8_t { None, Create, Overwrite, Delete };
    // perform() runs these passes in this order. A pass starts when all requests of the previous one have
    // ended.
    enum Pass : std::uint8_t {
        Early = 1,   // Restores the ACL of a parent, if the edits of its children depend on it.
        Main = 2,    // The only pass for most znodes.
        Counter = 4, // Advances the sequence counter of the znode's parent.
        Late = 8,    // Sets the ACL of a parent whose children have been edited.
    };
    // Returns true if the existing znode differs, so that the user may choose to overwrite it.
    static constexpr bool differs(Obstacle obstacle) {
        return obstacle >= Obstacle::OtherValue && obstacle <= Obstacle::OtherValueAndAcl;
    }

    // The state of a znode when count() inspected it.
    struct Found {
        std::string path;
        std::int32_t version = -1; // The version is -1 if it is unknown.
        std::int32_t aversion = -1;
        std::int32_t bytes = 0;
        Zxid czxid{};             // Distinguishes znodes that had the same path.
        std::int64_t session = 0; // The owner of an ephemeral znode, or 0.
        bool isProtected = false; // True if its ACL denies listing its children.
        Obstacle obstacle = Obstacle::None;
        std::uint8_t rereads = 0; // How often count() has read it again, because it was changing.
        Risk risk = Risk::None;
        std::uint8_t passes = Main; // The passes that have not ended for this znode.
        Pass pass = Main;           // The pass in which the operation is being called.
        bool failed = false;        // True if an earlier pass has failed.
        bool resumes = false; // True if an interrupted operation created the znode with a temporary ACL.
        std::shared_ptr<const jute::Id> grantee = {}; // If set, a temporary ACL must admit this identity.
        // The size and the number of children of the existing znode, or -1 if they are unknown.
        std::int32_t existingBytes = -1, children = -1;
        bool isRoot = true; // False if it was found by listing its parent.
        std::shared_ptr<const std::vector<jute::Acl>> acl = {}; // The ACL at `aversion`, or null if unknown.

        // Returns true if the current pass is the last one that writes the znode itself.
        bool completes() const { return pass != Counter && (passes & ~Counter) == pass; }
    };
    // Notes holds the information that a preview must show in addition to the znodes.
    struct Notes {
        std::vector<Sentence> details;
        Sentence warning;              // A problem that the operation will leave behind.
        std::size_t counters = 0;      // The number of sequence counters to advance.
        std::int64_t counterSteps = 0; // The number of temporary children that this takes.
    };
    // The result of count(): totals, and the details of the first znodes.
    struct Survey {
        std::size_t znodes = 0, ephemerals = 0, protectedOnes = 0, obstacles = 0;
        std::size_t ofOtherSessions = 0; // The ephemeral znodes that belong to other sessions.
        std::size_t differing = 0;       // The obstacles for which differs() is true.
        std::int64_t bytes = 0;          // The total size of the values.
        std::int64_t pathBytes = 0;
        std::vector<Found> first; // Holds at most the first kFirst znodes. Each parent precedes its children.
        std::vector<Found> firstDiffering;
        std::vector<Found> firstUnobstructed; // Holds the first znodes with neither an obstacle nor a risk.
        // The znodes that are expected to fail: those without an obstacle, and those that differ.
        std::size_t atRisk = 0, differingAtRisk = 0;
        std::vector<Found> firstAtRisk; // Holds the first znodes with a risk but no obstacle.
        std::size_t otherAcls = 0;      // Counts the existing znodes whose ACL an overwrite would change.
        std::size_t changed = 0;        // The znodes with Obstacle::Changed.
        Notes notes;
    };
    // The progress of the operation. A copy may be passed to other threads.
    struct Report {
        Stage stage = Stage::Counting;
        Survey survey;
        std::size_t done = 0;           // Znodes that succeeded or needed no change.
        std::size_t failed = 0;         // Znodes whose own request failed.
        std::size_t kept = 0;           // Znodes that were skipped because a descendant failed.
        std::size_t unfinished = 0;     // In Stage::Cancelled, the znodes that keep a temporary ACL.
        bool waiting = false;           // True while the client is reconnecting.
        std::vector<Failure> failures;  // Only the first kFailuresKept failures are listed.
        std::optional<Failure> problem; // In Stage::Failed, this explains why count() failed.
        std::size_t inspected = 0;      // The znodes that count() has reached.
        std::size_t unknown = 0;    // Znodes whose write could not be verified. `failures` lists them too.
        std::size_t unverified = 0; // In Stage::Cancelled, the writes that verify() has yet to check.
        bool sessionEnded = false;  // True if the session ended during perform(), which stops the operation.
    };
    // The operation to run on each znode. `at` is the znode's index, in the order in which the subtree was
    // listed.
    struct Act {
        OperationType operationType = OperationType::Delete; // Selects the message of a failure.
        bool childrenFirst = false;
        std::function<void(client::Client&, const Found&, std::size_t at, client::Callback<void>)> run;
        bool advancesCounters = true; // If false, the Counter pass is skipped.
    };
    // The images to restore or write, and how to compare them with the current znodes.
    struct Known {
        std::shared_ptr<const Images> images;
        std::function<Obstacle(const Image& was, const std::optional<jute::Stat>& now)> judge;
        // Set this if comparing stats is not enough. count() then reads existing znodes in full, and records
        // their versions. `judge` is then optional, and is called only for missing znodes.
        std::function<Obstacle(const Image& wanted, const Image& there)> compare = {};
        // If this is set, count() ends with a forecast (forecast.h), which can add passes to the znodes.
        std::function<Edit(const Image& image)> edit = {};
        bool undoes = false; // True if the images return to the place from which they were read.
    };
    // Called for each znode that has been listed.
    using Seen = std::function<void(const std::string& path, const jute::Stat& stat)>;

    static constexpr std::size_t kFirst = 200, kFailuresKept = 1000, kMaxFound = 4'000'000;

    // `session` is the id of the client's own session.
    Subtree(std::int64_t session, Stopped stopped) : session_(session), stopped_(std::move(stopped)) {}

    // Starts counting. Call one of the two overloads, once. No root may be a descendant of another.
    void count(client::Client& client, const std::vector<std::string>& roots, std::size_t atMost, Seen seen);
    void count(client::Client& client, Known known);
    // Runs the operation. The stage must be Counted.
    void perform(client::Client& client, Act act);
    // Call this once `stopped` returns true. Otherwise an operation that is waiting for a connection would
    // not notice the cancellation.
    void stop(client::Client& client) { work(client); }
    // Verifies the writes that were in doubt when the operation was stopped or its session ended. The client
    // may have a new session. Does nothing if it is not connected, or if there is nothing to verify. After
    // the end of a session, the operation waits for this call or for stop().
    void verify(client::Client& client);
    // Counts the writes that verify() would check as unknown instead. The stage must not be Working.
    void giveUp();

    const Report& report() const { return report_; }

  private:
    void listed(const std::string& path, Result<client::Children>& children, std::size_t atMost,
                const Seen& seen);
    void keepAcl(const std::vector<jute::Acl>& acl);
    bool inspectNext(BulkClient& client);
    void lookAt(BulkClient& client, std::size_t at);
    void compareAt(BulkClient& client, std::size_t at);
    void noteMissing(std::size_t at);
    void endCount(client::Client& client);
    void addToSurvey(const Found& one);
    void fail(OperationType operationType, const std::string& path, const Error& error);
    void begin(client::Client& client);
    void work(client::Client& client);
    bool attemptNext(BulkClient& client);
    void endWork();
    // Moves to the next znode to attempt. Returns false if there is none, or if the pass must end first.
    bool findNext();
    void attempt(BulkClient& client, std::size_t turn);
    std::size_t placeOf(std::size_t turn) const {
        return act_.childrenFirst ? found_.size() - 1 - turn : turn;
    }
    void endPass(Found& one, const Result<void>& result);
    void countResult(const Found& one, const Result<void>& result);
    bool isOver() const { return report_.sessionEnded || isStopped(stopped_); }

    const std::int64_t session_;
    const Stopped stopped_;
    Report report_;
    std::vector<Found> found_;                     // Each parent precedes its children.
    std::unordered_set<std::string_view> missing_; // The images that count() has not found on the server.
    std::size_t rootCount_ = 0;
    WakeJob wake_;
    // The index of the next znode to request, while counting images or performing the operation.
    std::size_t next_ = 0;
    Pass pass_ = Early;
    std::size_t inFlight_ = 0;            // The znodes that are being processed.
    std::shared_ptr<JobQueue> suspended_; // Their requests, while the operation waits for a connection.
    bool incomplete_ = false;             // True if a znode that was started has been left unprocessed.
    Known known_;
    Act act_;
    std::unordered_set<std::string> above_; // The ancestors of failed znodes.
    client::Subscription connection_;
};

// Returns the paths sorted, without duplicates and without descendants of other paths in the list.
std::vector<std::string> withoutDescendants(std::vector<std::string> paths);

} // namespace zk::acts
