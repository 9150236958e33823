// Journal: what this console has changed through one session, the newest first, each change with what was
// there before. An undo is planned by undo/reversal.h, and needs a review if a znode has changed again. It is
// a change like any other, so it can be undone too.
//
// Bounded: the oldest entries go first, and what was there before is let go where all of it together is too
// much. After storeIn() it is also kept on disk, with the logs of running operations. GUI thread only.
#pragma once

#include "ui/bridge/requests.h"
#include "ui/changes/models/history_folder.h"
#include "ui/common/models/table_model.h"
#include "undo/operation.h"

#include <QDeadlineTimer>
#include <QPointer>
#include <QTimer>

#include <deque>
#include <set>
#include <unordered_map>

namespace zk::plan {
struct Plan;
class UndoRecord;
} // namespace zk::plan
namespace zk::undo {
class SharedLog;
struct AppliedChange;
} // namespace zk::undo

namespace viv {

using zk::undo::Operation;

// The properties that a change of any kind can have. See the members of zk::undo::Change with these names.
struct ChangeStatus {
    bool reverts = false;
    std::size_t unknown = 0;
};

class Journal : public TableModel {
    Q_OBJECT

  public:
    static constexpr std::size_t kEntries = zk::undo::kMostChanges;
    static constexpr std::size_t kImageBytes = 64 * 1024 * 1024; // the budget, unless another one is set
    enum Column { When, What, Path, Before, State, ColumnCount };
    using Kind = zk::undo::Change::Kind;

    Journal(Session& session, QObject* parent);
    // The session's own; it is made when it is first asked for.
    static Journal& of(Session& session);
    // Returns the session whose changes the journal records.
    const Session& session() const { return session_; }

    // What has been done: what was there before, and the znode's stat since.
    // `acl` is the ACL that protected the previous value. It is empty if it is unknown.
    void wrote(const std::string& path, zk::Buffer before, const zk::jute::Stat& after,
               std::vector<zk::jute::Acl> acl = {}, ChangeStatus status = {});
    void created(const std::string& path, const zk::jute::Stat& after, ChangeStatus status = {});
    // Like created(), for a command that has already created the ancestors that the change with this id
    // lists. One new change replaces that one.
    void createdBelow(int id, const std::string& path, const zk::jute::Stat& after);
    void changedAcl(const std::string& path, std::vector<zk::jute::Acl> before, const zk::jute::Stat& after);
    // Of `count` znodes: these and what is below them. No images: they were not kept. Those of ACLs come with
    // the stat that the change has left.
    void changedAcls(std::vector<std::string> roots, std::size_t count, Images before,
                     ChangeStatus status = {});
    void deleted(std::vector<std::string> roots, std::size_t count, Images images, ChangeStatus status = {});
    // Records the removal of a move's source. `copy` names the change that has written the destination.
    void movedAway(const Operation& deletion, std::size_t count, Images images, std::string copy,
                   ChangeStatus status = {});
    // These turn existing changes into the halves of a move. setOrigin() returns the name of its change, or
    // an empty string if that is no longer listed.
    std::string setOrigin(int id, zk::undo::Origin origin);
    void markAsRemoval(int id, const std::string& target, const std::string& copy);
    // Of a branch that was written at these roots: each znode that this has changed, with its stat since.
    void wroteBranch(std::vector<std::string> roots, std::size_t count, Images changed,
                     zk::undo::Origin origin = {}, ChangeStatus status = {});
    // Null: there is none.
    void changedQuota(const std::string& path, std::optional<QuotaLimits> before,
                      std::optional<QuotaLimits> after, ChangeStatus status = {});

    // Returns the row of the newest change that is not an undo and has not been undone completely, or -1.
    int newest() const;
    // Why it cannot be undone; empty: it can, as far as is known here.
    QString whyNot(int row) const;
    // Undoes it: undone() or refused() follows. What changed several znodes is not undone without a look:
    // previewAsked() follows. On production, and for a change that was loaded from disk, every other undo
    // emits confirmationRequested() instead.
    void undo(int row);
    // Like undo(), but always requests a preview or a confirmation first.
    void undoAfterAsking(int row);
    // Undoes a change for which confirmationRequested() was emitted.
    void undoConfirmed(int id);
    // Returns the change with this id, or null if it is no longer listed.
    const zk::undo::Change* change(int id) const { return find(id); }
    // Returns the change in this row, which must exist.
    const zk::undo::Change& changeAt(int row) const { return entries_[std::size_t(row)]; }
    // These convert between ids and rows. rowOf() returns -1 if the change is no longer listed.
    int rowOf(int id) const;
    int idAt(int row) const { return entries_[std::size_t(row)].id; }
    // Returns the id of the change that was added last.
    int lastId() const { return lastId_; }
    // Returns false for the copy of a move if another row shows that whole move.
    bool isListed(int row) const;
    // From now on the same holds for a creation, whose undoing deletes.
    void setCareful(bool careful) { careful_ = careful; }
    bool isCareful() const { return careful_; }
    std::size_t imageBytes() const { return imageBytes_; }
    // What all that is kept may take together.
    std::size_t budget() const { return budget_; }
    void setBudget(std::size_t bytes) { budget_ = bytes; }

    // Records that an undo has changed `count` znodes. `changed` has the images of its plan::UndoRecord in
    // tree order, if it had one. The znodes in `remaining` can still be undone later. Those in
    // `keptAcls` were written without a change to their ACLs. The results of `unknown` writes are unknown.
    void undid(int id, std::size_t count, Images changed, const PathSet& remaining, const PathSet& keptAcls,
               std::size_t unknown);
    // What there was of a single znode; null: nothing, or it was not kept.
    const Image* imageOf(int row) const;
    Kind kindOf(int row) const { return entries_[std::size_t(row)].kind; }

    // Loads the history with this key, and keeps it on disk from now on. If it was stored under another key,
    // it is moved.
    void storeIn(HistoryFolder& folder, const std::string& key);
    // Keeps the history in memory only from now on. The files are left as they are.
    void stopStoring();
    // Returns the key of the history on disk, or an empty string if it is in memory only.
    const std::string& key() const { return key_; }
    // Returns the folder of all histories, or null if this one is in memory only.
    HistoryFolder* folder() const { return folder_; }
    // Returns the number of changes whose previous values or ACLs exist only in memory.
    int onlyCopies() const;

    // Starts the log of a bulk operation. `record` may be null; otherwise it announces its changes to the
    // log. Returns null if the history is not on disk.
    using Log = std::shared_ptr<zk::undo::SharedLog>;
    Log beginOperation(Operation operation, std::shared_ptr<const zk::plan::Plan> plan,
                       zk::plan::UndoRecord* record);
    // Deletes the log, after the changes that were recorded so far have been written.
    void endOperation(const Log& log);

    // Starts the log of a write that is about to change one znode from `before` to `wanted`. It blocks, may
    // be called on any thread, and returns null if the history is not on disk.
    using WriteLogger = std::function<Log(Operation::Kind kind, const Image& before, Image wanted)>;
    // Returns a logger for the place in which the history is stored now.
    WriteLogger writeLogger();
    // The journal owns a write from when it is sent until its result is known. endWrite() deletes the log. If
    // the journal is destroyed before that, the log remains for the next connection.
    struct SentWrite {
        std::string path;
        Log log;
    };
    void beginWrite(std::shared_ptr<SentWrite> write) { sentWrites_.insert(std::move(write)); }
    void endWrite(const std::shared_ptr<SentWrite>& write);
    // Returns the paths of the writes that have been sent, and whose results are not known yet.
    std::vector<std::string> unconfirmedWrites() const;

    // An operation that did not end. The part that was done has been added to the history.
    struct Interruption {
        Operation operation;
        std::shared_ptr<const Images> plan;          // See OperationLog::plan().
        std::size_t changed = 0;                     // The number of znodes that it is known to have changed.
        bool complete = false;                       // True if nothing remains to be done.
        int change = 0;                              // The id of the change that a rollback undoes, or 0.
        std::size_t unknown = 0;                     // The number of znodes that could not be checked.
        std::vector<zk::writes::Revision> seen = {}; // See OperationLog::plan().
        // True if a single request has not been applied so far, but the session that sent it may still exist.
        // Until that changes, the journal keeps the log and repeats the check.
        bool mayStillArrive = false;
        zk::undo::OperationLog::Omissions omitted = {};

        // Returns true if another check cannot have a different result.
        bool isFinal() const { return unknown == 0 && !mayStillArrive; }
    };
    const std::optional<Interruption>& interruption() const { return interruption_; }
    // Undoes the interrupted operation, with the usual preview or confirmation.
    void rollBack();
    // Discards the interruption of the operation that started at this time, if its result is final.
    void resolveInterruption(std::int64_t atMs);
    // Deletes the log of the interrupted operation, unless it may still arrive, and looks for another one.
    void discardInterruption();

    QVariant data(const QModelIndex& index, int role) const override;

  Q_SIGNALS:
    void entered(const QString& what); // "/app · value set, now version 3"
    void undone(const QString& sentence, const std::vector<std::string>& roots);
    void refused(const QString& sentence);
    void previewAsked(int id);
    void confirmationRequested(int id);
    void storageFailed(const QString& sentence);
    void interruptionChanged();

  private:
    int countRows() const override { return int(entries_.size()); }
    QStringList titles() const override;

    using Stage = zk::undo::Change::Stage;
    using Mark = zk::undo::Change::Mark;
    using Moves = std::unordered_map<std::string, std::pair<Mark, Mark>>; // by path: from, to
    // The images in `before` are shared with other threads. Replace them instead of modifying them.
    struct Entry : zk::undo::Change {
        int id = 0;
        std::size_t bytes = 0; // The size of all images.
        bool loaded = false;   // True if it was made before this connection was opened.
        bool unsaved = false;  // True if its file could not be written.
    };
    Entry makeEntry(zk::undo::Change change);
    void add(zk::undo::Change change, ChangeStatus status);
    void store(Entry& entry);
    Operation stamped(Operation operation) const;
    void reportStorageError(const zk::Error& error);
    void load(std::int64_t latestMs);
    void useNewKey();
    void reportMissingKeys();
    void reportChangesInMemory();
    void addLoaded(std::vector<zk::undo::Change> changes);
    void lookForInterruption();
    void examineInterruption();
    void finishInterruptedLog();
    void addInterruption(zk::undo::AppliedChange applied, bool senderHasEnded);
    void addRecovered(zk::undo::Change done);
    const Entry* findNamed(const std::string& name) const;
    std::string nameOfCopyAt(const std::vector<std::string>& roots) const;
    enum class Confirmation { IfNeeded, Required, Given };
    void startUndo(int row, Confirmation confirmation);
    void removeEntry(int row);
    void trim();
    void keep(Entry& entry, std::shared_ptr<Images> images); // null: lets them go
    void show(const Entry& entry);
    const Entry* find(int id) const;
    Entry* find(int id) { return const_cast<Entry*>(std::as_const(*this).find(id)); }
    // Plans the undo of one znode, and continues without a review if nothing needs the user's attention.
    void undoAlone(const Entry& entry, bool asks);
    void setStage(int id, Stage stage);
    void undoQuota(const Entry& entry);
    void finish(int id, const QString& problem);
    void fail(int id, const Failure& failure);
    void applyAlone(int id, zk::plan::Plan made);
    void addUndo(const Entry& undone, std::size_t count, Images changed, std::size_t unknown);
    void relinkOlderChanges(const Entry& undone, const Images& changed, const PathSet& remaining,
                            const PathSet& keptAcls);
    // What an undone change had replaced is there again, under another version or as another znode.
    void carryOver(const Moves& values, const Moves& acls);
    QString changeText(const Entry& entry) const;
    QString whatText(const Entry& entry) const;
    QString effectText(const Entry& entry) const;
    QString beforeText(const Entry& entry) const;
    // Returns the whole text of a cell that shows only a part of it, and otherwise an invalid QVariant.
    QVariant copiedCell(const Entry& entry, int column) const;

    Session& session_;
    std::deque<Entry> entries_; // the newest first
    std::size_t imageBytes_ = 0, budget_ = kImageBytes;
    int lastId_ = 0;
    bool careful_ = false;

    QPointer<HistoryFolder> folder_; // Null if the history is in memory only.
    std::string key_;
    std::int64_t storedSinceMs_ = 0; // The time of storeIn(), in milliseconds since 1970.
    bool hasReportedChangesInMemory_ = false;
    std::set<std::shared_ptr<SentWrite>> sentWrites_;
    std::shared_ptr<zk::undo::OperationLog> interruptedLog_;
    std::shared_ptr<const zk::undo::OperationLog::Contents> interruptedContents_;
    std::optional<Interruption> interruption_;
    std::optional<QDeadlineTimer> senderExpiry_; // When the session that wrote interruptedLog_ has expired.
    QTimer recheck_;
};

// Refers to a change in the journal of a session.
struct RecordedChange {
    QPointer<Session> session;
    int id = 0;

    // Returns null if the session has been closed, or if its journal no longer lists the change.
    const zk::undo::Change* find() const { return session ? Journal::of(*session).change(id) : nullptr; }
};

// Returns the paths of the znodes that are not descendants of others in the list.
std::vector<std::string> topmostPaths(const Images& znodes);
// Returns true if the change is an undo that has only recreated znodes.
bool isRestoration(const zk::undo::Change& change);

// "/app", "/app and 3 more"
QString rootsText(const std::vector<std::string>& roots);
// Returns the first few paths, and the number of the others. The list must not be empty.
QString pathsText(const std::vector<std::string>& paths);
// Returns the message for Session::unknownWrites(), which must not be empty.
QString unknownWritesText(const Session& session);
// These return the message for a write that the user has withdrawn too late.
QString alreadySentText(const std::vector<std::string>& paths);
QString alreadySentText(const std::string& path);
// Returns the first entry of an ACL without its digest, and the number of the other entries. If a table
// shortens this text, it cannot join one entry's identity to another's permissions.
QString briefAclText(const std::vector<zk::jute::Acl>& acl);
// Returns a sentence that reports an interrupted operation. `where` names its connection and its roots.
QString interruptionText(const Operation& operation, const QString& where);

} // namespace viv
