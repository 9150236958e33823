// ZnodeFinder answers the queries of the address bar for one connection. It lists the names of the whole tree
// once, without watches, and adds what the tree has loaded and what the user has changed since then. On a
// production connection, it lists the whole tree only on request. GUI thread only.
#pragma once

#include "base/ids.h"
#include "queries/name_index.h"
#include "ui/bridge/search.h"

#include <QObject>
#include <QPointer>
#include <QString>

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace viv {

class TreeModel;

class ZnodeFinder : public QObject {
    Q_OBJECT

  public:
    using Matches = zk::queries::NameIndex::Matches;
    // The state of the listing of the whole tree.
    enum class State { Unlisted, Listing, Listed };

    static constexpr std::size_t kMaxMatches = 50;
    // The children of a znode that has more are not listed to complete a path.
    static constexpr std::int32_t kMaxCompletions = 20'000;

    // `tree` must show the same session, and must outlive the finder.
    ZnodeFinder(Session& session, const TreeModel& tree, QObject* parent);

    // Starts a new series of queries. A listing that is old or has failed is repeated when it is needed.
    void begin();
    // Returns the matches among the names that are known now, and requests the names that the text needs.
    Matches find(const QString& text);
    // Lists the names of the whole tree, or stops the listing that is in progress.
    void toggleListing();

    State state() const;
    // Returns true while the user's own changes are being read, so that a match may be outdated.
    bool isUpdating() const { return update_ != nullptr; }
    // Returns sentences that state what was searched, how long ago, and what was skipped.
    QString describe(const Matches& matches) const;

  Q_SIGNALS:
    // Emitted when find() or describe() may have another result.
    void changed();

  private:
    void reset();
    Search* startListing(std::vector<std::string> subtrees);
    void listAll();
    void copyLoadedLevels();
    void readOwnChanges();
    void listParentOf(const std::string& path);

    const QPointer<Session> session_;
    const TreeModel& tree_;
    zk::queries::NameIndex index_;
    Search* listing_ = nullptr; // The latest listing of the whole tree.
    Search* update_ = nullptr;  // It lists the subtrees that the user has changed.
    bool isOutdated_ = false;   // True if the next query that needs the whole tree must list it again.
    qint64 listedMs_ = 0;       // The start of `listing_`, in milliseconds since 1970.
    const qint64 openedMs_;     // Older changes in the journal were made in earlier sessions.
    int lastChange_ = 0;        // The ID of the latest change in the journal that has been read.
    std::map<std::string, zk::Zxid> copiedLevels_; // The pzxid of each level that was copied from the tree.
    std::string completedParent_;                  // Its children were requested for the current path.
    bool isCompleting_ = false;                    // True until the response to that request arrives.
};

} // namespace viv
