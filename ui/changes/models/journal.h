// The Journal shows the undo history of one session as a table, newest change first, and starts its undos.
// The history itself is an undo::ChangeList. After storeIn(), it is also kept on disk, with the logs of
// running operations. An undo is a change like any other, so it can be undone too. GUI thread only.
#pragma once

#include "ui/bridge/requests.h"
#include "ui/changes/models/history_folder.h"
#include "ui/common/models/table_model.h"
#include "undo/change_list.h"
#include "undo/operation.h"

#include <QDeadlineTimer>
#include <QPointer>
#include <QTimer>

#include <set>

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

class Journal : public TableModel {
    Q_OBJECT

  public:
    static constexpr std::size_t kEntries = zk::undo::kMostChanges;
    enum Column { When, What, Path, Before, State, ColumnCount };
    using Change = zk::undo::Change;
    using Kind = zk::undo::Origin::Kind;

    Journal(Session& session, QObject* parent);
    // The session's own; it is made when it is first asked for.
    static Journal& of(Session& session);
    // Returns the session whose changes the journal records.
    const Session& session() const { return session_; }

    // Adds a change that has just been made; see undo::changeOf(). This sets its time and its name.
    void add(Change change);
    // Adds a creation. If the same command has created its ancestors, `ancestorsId` is their change, and one
    // new change replaces it.
    void addCreation(zk::plan::Step step, int ancestorsId);
    // Adds the undo of the change with this id. The znodes in `remaining` can still be undone later.
    void addUndo(int id, Change undo, const PathSet& remaining);
    // These turn existing changes into the halves of a move. setOrigin() returns the name of its change, or
    // an empty string if that is no longer listed.
    std::string setOrigin(int id, zk::undo::Origin origin);
    void markAsRemoval(int id, const std::string& target, const std::string& copy);

    const zk::undo::ChangeList& changes() const { return changes_; }
    // Returns the change with this id, or null if it is no longer listed.
    const Change* change(int id) const { return changes_.find(id); }
    // Returns the change in this row, which must exist.
    const Change& changeAt(int row) const { return changes_.entries()[std::size_t(row)]; }
    // These convert between ids and rows. rowOf() returns -1 if the change is no longer listed.
    int rowOf(int id) const { return changes_.indexOf(id); }
    int idAt(int row) const { return changes_.entries()[std::size_t(row)].id; }
    // Returns the id of the change that was added last.
    int lastId() const { return changes_.lastId(); }
    // Returns false for the copy of a move if another row shows that whole move.
    bool isListed(int row) const;
    // The limit for the memory of all changes, in bytes.
    std::size_t budget() const { return changes_.budget(); }
    std::size_t displacedBy(std::size_t bytes) const { return changes_.displacedBy(bytes); }
    void setBudget(std::size_t bytes) { changes_.setBudget(bytes); }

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
    // If set, the undo of a creation needs a preview too, because it deletes.
    void setCareful(bool careful) { careful_ = careful; }
    bool isCareful() const { return careful_; }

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
    // Adds the change that a bulk operation has made. If the operation continues the interrupted one, both
    // share one change.
    void addResult(const Operation& operation, Change change);
    // Deletes the log, after the changes that were recorded so far have been written.
    void endOperation(const Log& log);

    // Starts the log of one request with these records. It blocks, may be called on any thread, and returns
    // null if the history is not on disk.
    using WriteLogger =
        std::function<Log(const Operation& write, const std::vector<zk::undo::LogRecord>& records)>;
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
        std::shared_ptr<const zk::undo::OperationLog::Contents> log;
        std::size_t changed = 0; // The number of znodes that it has changed, including the uncertain ones.
        std::size_t unknown = 0; // The number of znodes that could not be checked.
        std::size_t uncertain = 0; // The number of znodes for which later changes hide the result.
        bool complete = false;   // True if nothing remains to be done.
        int change = 0;          // The id of the change that a rollback undoes, or 0.
        // True if a single request has not been applied so far, but the session that sent it may still exist.
        // Until that changes, the journal keeps the log and repeats the check.
        bool mayStillArrive = false;

        // Returns true if another check cannot have a different result.
        bool isFinal() const { return unknown == 0 && !mayStillArrive; }
    };
    const std::optional<Interruption>& interruption() const { return interruption_; }
    // Undoes the interrupted operation, with the usual preview or confirmation.
    void rollBack();
    // Returns true if there is an interruption, and `operation` repeats its command.
    bool continuesInterruption(const Operation& operation) const;
    // Returns the id of the ordinary copy that an interrupted move to these roots has left, or 0.
    int interruptedCopyTo(const std::vector<std::string>& roots) const;
    // Discards the interruption, if its result is final.
    void resolveInterruption();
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
    using Entry = zk::undo::ChangeList::Entry;
    using Stage = Change::Stage;
    enum class Confirmation { IfNeeded, Required, Given };

    int countRows() const override { return int(changes_.entries().size()); }
    void show(int id);
    void update(int id);
    void removeEntry(int id);
    void trim();

    // journal_text.cpp
    QStringList titles() const override;
    static QString summaryText(const Change& change);
    static QString undoneText(const Change& change);
    QString beforeText(const Entry& entry) const;
    QVariant copiedCell(const Change& change, int column) const;

    // journal_undo.cpp
    void startUndo(int row, Confirmation confirmation);
    void setStage(int id, Stage stage);
    void undoAlone(const Entry& entry, Confirmation confirmation);
    void applyAlone(int id, zk::plan::Plan made);
    void undoQuota(const Entry& entry);
    void fail(int id, const QString& sentence);
    void fail(int id, const Failure& failure);

    // journal_storage.cpp
    void store(const Entry& entry);
    void load(std::int64_t latestMs);
    void addLoaded(std::vector<Change> changes);
    void useNewKey();
    void reportStorageError(const zk::Error& error);
    void reportMissingKeys();
    void reportChangesInMemory();
    Operation stamped(Operation operation) const;

    // journal_recovery.cpp
    void lookForInterruption();
    void examineInterruption();
    void addInterruption(zk::undo::AppliedChange applied, bool senderHasEnded);
    const Entry* addRecovered(Change done);
    void finishInterruptedLog();

    Session& session_;
    zk::undo::ChangeList changes_;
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
