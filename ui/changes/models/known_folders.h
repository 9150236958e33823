// KnownFolders remembers the folders that a connection has downloaded or uploaded, and reads and writes the
// records that the console shares with `viv shell` (formats/export_records.h). The undo history also has the
// connection's last record of each folder, which applies if there is no shared one, for example because the
// root has been recreated. If the history is kept only in memory, no record is used. GUI thread only.
#pragma once

#include "formats/export_records.h"
#include "ui/bridge/session.h"
#include "undo/history.h"

namespace viv {

class HistoryFolder;
struct ReviewRequest;

class KnownFolders : public QObject {
    Q_OBJECT

  public:
    using Link = zk::formats::FolderLink;
    using Record = zk::formats::FolderRecord;

    KnownFolders(Session& session, QObject* parent) : QObject(parent), session_(session) {}
    // Returns the session's instance, which is created on first use.
    static KnownFolders& of(Session& session);

    // Deletes the shared records of the folders in the history `key`, in the background.
    static void eraseSharedRecords(HistoryFolder& home, const std::string& key);

    // Reads the list of folders in the background.
    void reload();
    // Returns the most recently used folder whose subtree contains the znode.
    std::optional<Link> containing(const std::string& path) const;
    // Returns the most recently used folder that represents exactly this subtree, or an empty string.
    QString folderOf(const std::string& znode) const;
    // Returns the znode that a folder represents, if `selected` is empty, in that subtree or its parent.
    std::optional<std::string> znodeOf(const QString& folder, const std::string& selected) const;

    // Reads a record. It is empty if it is missing or unreadable.
    void load(const QString& folder, const std::string& znode, QObject* receiver,
              std::function<void(Record)> done);
    // Replaces the subtree's part of a record with the result of `change`, which runs in the background.
    void update(const QString& folder, const std::string& znode, std::function<Record(const Record&)> change);
    using AfterUpload = std::function<Record(const Record& before, const zk::plan::Executor& upload,
                                             const zk::writes::Revisions& written)>;
    // Makes the review of an upload replace the folder's record with the result of `next` after each run.
    void recordUploads(ReviewRequest& request, const QString& folder, const AfterUpload& next);
    // If the change was the upload of a known folder, updates that record. `undo` has the steps of its undo.
    void noteUndo(const zk::undo::Change& change, const zk::plan::Steps& undo);

  Q_SIGNALS:
    void storageFailed(const QString& sentence);

  private:
    struct Stores;
    using Links = zk::formats::FolderLinks;

    Link linkOf(const QString& folder, const std::string& znode) const;
    void findLinks(const Link& link, std::function<void(const Links&)> then);
    bool post(std::function<void(const Stores&)> work);

    Session& session_;
    std::vector<Link> links_;  // The most recently used one is first.
    std::vector<Links> found_; // The results of findLinks(), so that an update needs no connection.
};

} // namespace viv
