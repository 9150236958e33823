// PendingChanges: what is to be changed on one session and has not been written: values, creations and
// deletions, kept until they are discarded, or written as one multi, all or nothing. Each carries the znode
// and the version that it stands on, so that what somebody else changed meanwhile, or made anew, stops all of
// them.
//
// ACLs cannot be among them: the protocol's multi has no such operation. Bounded. GUI thread only.
#pragma once

#include "ui/changes/models/journal.h"
#include "ui/common/models/table_model.h"
#include "undo/draft_store.h"

#include <map>
#include <vector>

namespace viv {

struct ReviewRequest;
struct RunResult;

class PendingChanges : public TableModel {
    Q_OBJECT

  public:
    static constexpr std::size_t kAtMost = 500;
    static constexpr std::size_t kBytesAtMost =
        900 * 1024; // of all values: servers take no request beyond 1 MB
    enum Column { What, Path, Detail, Problem, ColumnCount };

    PendingChanges(Session& session, QObject* parent);
    // The session's own; it is made when it is first asked for.
    static PendingChanges& of(Session& session);

    // Why it cannot be kept; empty: it is. A value for a znode that has one pending already takes its place.
    // `before` is the znode as it was read. For a creation, it is the parent if the ACL is inherited.
    QString add(zk::client::Op op, Image before);
    // Of the value that is pending for this znode; -1: none.
    int rowOf(const std::string& path) const;
    void remove(int row);
    void clear();
    // Turns the pending value of a znode into an unsaved edit again. If the znode has changed, the edit
    // reports a conflict, which the user can merge.
    void returnToEditor(const std::string& path);

    // Returns the request that commits the changes, of which there must be at least one. Its run emits
    // committed() or refused(), and removes the changes that it has applied.
    ReviewRequest commitRequest();
    // Returns true while a commit is in progress.
    bool underWay() const;
    // Marks the changes that this plan commits as sent, until the result of the commit is known.
    void markAsSent(const zk::plan::Plan& commit);
    // Returns the sentence that describes the marked changes, or an empty string if there are none.
    QString sentText() const;
    // What a value was and becomes; both empty for a creation and a deletion.
    std::pair<zk::Buffer, zk::Buffer> values(int row) const;
    std::string pathAt(int row) const;
    // These convert the changes to and from their stored form. restore() also works on a locked connection.
    std::vector<zk::undo::Draft> drafts() const;
    void restore(const zk::undo::Draft& draft);

    QVariant data(const QModelIndex& index, int role) const override;

  Q_SIGNALS:
    void committed(int count);
    void refused(const QString& sentence);

  private:
    int countRows() const override { return int(all_.size()); }
    QStringList titles() const override;

    struct Pending {
        zk::client::Op op;
        Image before;
        QString problem;
        bool isSent = false;
    };
    void append(Pending pending);
    void record(const RunResult& result, zk::plan::Steps steps);
    void refuse(const RunResult& result);
    void enter(const std::vector<std::string>& paths, zk::plan::Steps steps);

    Session& session_;
    std::vector<Pending> all_;
};

} // namespace viv
