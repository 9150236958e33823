// Journal: what this console has changed through one session, the newest first, each change with what was
// there before. Undoing one writes that back while the znode still is as the change left it, and says why
// where it is not; an undo is a change like any other, so it can be undone too.
//
// Bounded: the oldest entries go first, and what was there before is let go where all of it together is too
// much. It lives as long as the session's tab; nothing of it is written to a disk. GUI thread only.
#pragma once

#include <QAbstractTableModel>

#include "ui/bridge/requests.h"
#include "ui/bridge/subtree.h"

#include <deque>
#include <unordered_map>

namespace viv {

class Journal : public QAbstractTableModel {
    Q_OBJECT

  public:
    static constexpr std::size_t kEntries = 1000;
    static constexpr std::size_t kImageBytes = 64 * 1024 * 1024; // the budget, unless another one is set
    enum Column { When, What, Path, Before, State, ColumnCount };
    enum class Kind { Set, Create, Acl, Delete, PutBack, Quota, Write };

    explicit Journal(Session& session);
    // The session's own; it is made when it is first asked for.
    static Journal& of(Session& session);

    // What has been done: what was there before, and the znode's stat since.
    void wrote(const std::string& path, zk::Buffer before, const zk::jute::Stat& after);
    void created(const std::string& path, const zk::jute::Stat& after);
    void changedAcl(const std::string& path, std::vector<zk::jute::Acl> before, const zk::jute::Stat& after);
    // Of `count` znodes: these and what is below them. No images: they were not kept. Those of ACLs come with
    // the stat that the change has left.
    void changedAcls(std::vector<std::string> roots, std::size_t count, Images before);
    void deleted(std::vector<std::string> roots, std::size_t count, Images images);
    // Deleted, after it was copied to another place: undoing this leads on to undoing that, where it was made
    // here.
    void movedAway(std::vector<std::string> roots, const std::vector<std::string>& to, Images images);
    // Of a branch that was written at these roots: each znode that this has changed, with its stat since.
    void wroteBranch(std::vector<std::string> roots, Images changed);
    // Null: there is none.
    void changedQuota(const std::string& path, std::optional<QuotaLimits> before,
                      std::optional<QuotaLimits> after);

    // The row of the newest change that has not been undone, and was not an undo itself; -1: none.
    int newest() const;
    // Why it cannot be undone; empty: it can, as far as is known here.
    QString whyNot(int row) const;
    // Undoes it: undone() or refused() follows. What changed several znodes is not undone without a look:
    // previewAsked() follows.
    void undo(int row);
    // From now on the same holds for a creation, whose undoing deletes.
    void setCareful(bool careful) { careful_ = careful; }
    std::size_t imageBytes() const { return imageBytes_; }
    // What all that is kept may take together.
    std::size_t budget() const { return budget_; }
    void setBudget(std::size_t bytes) { budget_ = bytes; }

    // A change that is not undone without a look, for its preview.
    struct Bulk {
        Kind kind; // Delete, PutBack or Acl, of several znodes; Write; or Create
        std::vector<std::string> roots;
        std::shared_ptr<const Images> before; // null of PutBack and Create
    };
    std::optional<Bulk> bulk(int id) const;
    // It has been undone, wholly or in part: `changed` is what the undoing act has kept. What is left to be
    // undone stays here.
    void undid(int id, Images changed);

    // What there was of a single znode; null: nothing, or it was not kept.
    const Image* imageOf(int row) const;
    Kind kindOf(int row) const { return entries_[std::size_t(row)].kind; }

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  Q_SIGNALS:
    void entered(const QString& what); // "/app · value set, now version 3"
    void undone(const QString& sentence, const std::vector<std::string>& roots);
    void refused(const QString& sentence);
    void previewAsked(int id);

  private:
    enum class Stage { Done, UnderWay, Undone, InPart };
    // A value, or an ACL, as it once was: of which znode of the path, in which version.
    struct Mark {
        zk::Zxid czxid;
        std::int32_t version = -1;
        bool operator==(const Mark&) const = default;
    };
    using Moves = std::unordered_map<std::string, std::pair<Mark, Mark>>; // by path: from, to
    struct Entry {
        int id = 0;
        Kind kind;
        std::vector<std::string> roots;
        qint64 atMs = 0;
        std::size_t count = 1; // znodes
        std::shared_ptr<Images>
            before{};           // null: there was nothing, or it is not kept; changed while nothing works
        std::size_t bytes = 0;  // of all images
        Mark left{}, stoodOn{}; // the value, of a set and a creation
        std::optional<QuotaLimits> quotaBefore{}, quotaAfter{};
        Stage stage = Stage::Done;
        bool reverts = false;  // it undid another one
        std::string movedTo{}; // of a deletion: where it stands now
        int copy = 0;          // the change that has put it there
    };
    void add(Entry entry);
    void trim();
    void keep(Entry& entry, std::shared_ptr<Images> images); // null: lets them go
    void show(const Entry& entry);
    const Entry* find(int id) const;
    Entry* find(int id) { return const_cast<Entry*>(std::as_const(*this).find(id)); }
    // Undoes it with the act that a preview would do, on its one znode.
    void undoAlone(const Entry& entry);
    void lookAtCreated(const Entry& entry);
    void undoSet(const Entry& entry);
    void undoQuota(const Entry& entry);
    void finish(int id, const QString& problem);
    void unwrote(Entry& undone, Images changed);
    // What an undone change had replaced is there again, under another version or as another znode.
    void carryOver(const Moves& values, const Moves& acls);
    QString kindText(const Entry& entry) const;
    QString whatText(const Entry& entry) const;
    QString beforeText(const Entry& entry) const;

    Session& session_;
    std::deque<Entry> entries_; // the newest first
    std::size_t imageBytes_ = 0, budget_ = kImageBytes;
    int lastId_ = 0;
    bool careful_ = false;
};

// "/app", "/app and 3 more"
QString rootsText(const std::vector<std::string>& roots);

} // namespace viv
