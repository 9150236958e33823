// Drafts lists the unsaved values and ACLs of one session. After storeIn(), it also keeps them and the
// pending changes on disk, and recovers those of a console that crashed. GUI thread only.
#pragma once

#include "ui/bridge/session.h"
#include "ui/changes/models/history_folder.h"
#include "ui/common/models/table_model.h"
#include "undo/draft_store.h"

namespace viv {

class Drafts : public TableModel {
    Q_OBJECT

  public:
    enum Column { Path, Part, ColumnCount };
    struct Row {
        std::string path;
        bool isAcl = false;
        bool operator==(const Row&) const = default;
    };
    // An edit is on disk at most this long after it was typed.
    static constexpr int kStoreDelayMs = 500;

    Drafts(Session& session, QObject* parent);
    // Returns the session's instance, which is created on first use.
    static Drafts& of(Session& session);

    const Row& at(int row) const { return rows_[std::size_t(row)]; }
    // Returns the znodes that have an unsaved value or ACL.
    std::set<std::string> paths() const;
    void discard(const Row& row);

    // Keeps the drafts with the undo history that has this key, and recovers any that were left there.
    void storeIn(HistoryFolder& folder, const std::string& key);
    // Deletes the stored copy, and keeps the drafts in memory only from now on.
    void stopStoring();
    // Returns true if closing the tab now should keep the drafts: they are on disk, and there is no
    // connection over which the user could save them.
    bool shouldOutliveTab() const;
    // Records shouldOutliveTab() when the user agrees to close. The connection may return before the tab
    // closes.
    void confirmClosing() { outlivesTab_ = shouldOutliveTab(); }
    // Calls stopStoring(), unless confirmClosing() has found that the drafts should be kept.
    void finishClosing();
    // Stores any recent edits without the usual delay.
    void flush();

    QVariant data(const QModelIndex& index, int role) const override;

  Q_SIGNALS:
    void recovered(int count);
    void storageFailed(const QString& message);

  private:
    int countRows() const override { return int(rows_.size()); }
    QStringList titles() const override { return {tr("Path"), tr("Edit")}; }
    void refresh();
    std::vector<zk::undo::Draft> current() const;
    void store();
    void recover(const std::shared_ptr<zk::undo::DraftStore>& files, std::vector<zk::undo::Draft> known);
    void useNewKey();
    void reportDraftsInMemory();
    void restore(const std::vector<zk::undo::Draft>& drafts);

    Session& session_;
    std::vector<Row> rows_;
    QPointer<HistoryFolder> folder_; // It is null while the drafts are in memory only.
    std::string key_;
    std::shared_ptr<zk::undo::DraftStore>
        store_; // Used on the folder's thread. It is null until recovery ends.
    QTimer delay_;
    enum class Storage { Complete, LacksKey, Failed };
    Storage storage_ = Storage::Complete; // The result of the last attempt to store the drafts.
    bool outlivesTab_ = false;
};

} // namespace viv
