// TreeModel: a ZooKeeper's znodes as a tree, made for levels of a million. A level is read when its branch is
// opened; how many names are coming is asked first, and a very large listing waits for a yes. Sorting,
// filtering and comparing a large level are done on a thread of the pool; the GUI thread only publishes, with
// few ranges or one new arrangement.
//
// Details (size, version, times, owner, badges) are asked for only of the rows that the view says are in
// sight, and given up where they have left it. So are watches: of rows in sight and the branches they stand
// in, of pinned znodes, or of none. The model never blocks and never reads on its own account. GUI thread
// only.
#pragma once

#include <QAbstractItemModel>
#include <QElapsedTimer>
#include <QPointer>
#include <QTimer>

#include "ui/bridge/session.h"
#include "ui/common/models/settings.h"
#include "ui/tree/models/tree_level.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <unordered_map>

namespace viv {

class TreeModel : public QAbstractItemModel {
    Q_OBJECT

  public:
    enum Column { Name, Children, Size, Version, Modified, Created, Owner, ColumnCount };
    enum Role {
        PathRole = Qt::UserRole, // QString
        ChildrenRole,            // int, -1 while not known
        EphemeralRole,           // bool, as those below
        ContainerRole,
        TtlRole,
        SequentialRole, // a guess by the name
        QuotaRole,
        ProtectedRole, // its ACL keeps us out
        MarkedRole,
        PinnedRole,
        LoadingRole,
        FilteredRole, // int: how many of the children the filter shows; -1 without a filter
        // A subclass can provide a QString that replaces the number of children, and its QColor.
        NoteRole,
        NoteColourRole,
        DraftRole, // bool: the znode has an unsaved edit.
        TrackedRole, // bool: the znode is the root of a tracked subtree.
        UnseenRole, // bool: the znode or a descendant has a tracked change that the user has not seen.
    };
    enum class Live { Off, Visible, Pinned };

    static constexpr std::size_t kInSight = 200; // rows of which details are kept up, at most

    explicit TreeModel(QObject* parent = nullptr);
    ~TreeModel() override;

    // Starts anew on this session's tree; null: on nothing.
    void setSession(Session* session);
    // The znode's row, where its ancestors are loaded and no filter hides it.
    QModelIndex indexOf(const std::string& path) const;
    std::string pathOf(const QModelIndex& index) const;
    // Returns the next and then the previous sibling of a shown znode, skipping the `excluded` paths. Either
    // may be missing.
    std::vector<std::string> nearestSiblingsExcept(const std::string& path,
                                                   const std::vector<std::string>& excluded) const;
    // Visits each level whose rows are not known to be outdated. Parents are visited before their children.
    void
    forEachLoadedLevel(const std::function<void(const std::string& path, const TreeLevel&)>& visit) const;
    // The view has opened or closed a branch.
    void setExpanded(const QModelIndex& index, bool expanded);
    // The loaded branches directly below that the view had opened: an arrangement may have made it forget.
    std::vector<QModelIndex> expandedBelow(const QModelIndex& index) const;
    // Reads the branch again, as far as it is loaded.
    void refresh(const QModelIndex& index);
    // What somebody has just read of this znode; a row that shows it is brought up to date.
    void takeStat(const std::string& path, const zk::jute::Stat& stat);
    // Loads level by level down to the path; revealed() or unreachable() follows.
    void reveal(const std::string& path);
    void cancelReveal() { revealing_.clear(); }
    // Sets the znodes that have unsaved edits.
    void setDrafts(std::set<std::string> paths);
    // Sets the function that returns TrackedRole and UnseenRole. The caller repaints the view.
    using TrackingMarks = std::function<bool(const std::string& path, Role role)>;
    void setTrackingMarks(TrackingMarks marks) { trackingMarks_ = std::move(marks); }

    // A very large branch: fetch it after all, or leave it, also while it comes.
    void setAnnounceAbove(std::int32_t names) { announceAbove_ = names; }
    void loadAnnounced(const std::string& path);
    void cancelLoad(const std::string& path);
    // Of the branch's children.
    void setFilter(const QModelIndex& branch, const std::string& filter);
    std::string filterOf(const QModelIndex& branch) const;
    bool isListed(const std::string& path) const;    // its children are known, and its last reading went well
    int childrenOf(const QModelIndex& branch) const; // that are loaded, also those that the filter hides
    void setOrder(TreeOrder order);                  // of every level
    TreeOrder order() const { return order_; }

    // The rows that can be seen, as the view has laid them out.
    void setSight(const std::vector<QModelIndex>& rows);
    void setLive(Live live);
    Live live() const { return live_; }
    void setPinned(const QModelIndex& index, bool pinned);
    // Names like "a%2Fb" are shown as "a/b".
    void setDecoded(bool decoded);
    bool decoded() const { return decoded_; }

    void setMarked(const QModelIndex& index, bool marked);
    void mark(const std::vector<QModelIndex>& rows);
    void markChildren(const QModelIndex& branch); // those that the filter shows
    void clearMarks();
    std::size_t marked() const { return marked_; }
    std::vector<std::string> markedPaths() const; // The result is sorted.

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    bool hasChildren(const QModelIndex& parent = {}) const override;
    bool canFetchMore(const QModelIndex& parent) const override;
    void fetchMore(const QModelIndex& parent) override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

  Q_SIGNALS:
    void revealStarted(const std::string& path);
    void revealed(const QModelIndex& index);
    void unreachable(const QString& sentence);
    // A znode has its first child, or has lost its last: how it is drawn changes.
    void branchesChanged();
    // A branch that was opened could not be listed.
    void failed(const QString& sentence, const std::string& path);
    // A branch is too large for the order that was chosen.
    void unordered(const QString& sentence);
    // It could not be listed because of its ACL.
    void denied(const std::string& path);
    // So many names would come, in about so many bytes: loadAnnounced() fetches them.
    void announced(const std::string& path, int names, qint64 bytes);
    // How a large branch is getting on: "asked", "sorting"; empty: it is there, or will not come.
    void loading(const std::string& path, const QString& state);
    // A level stands in another arrangement; what was current or expanded may be hidden now, or shown again.
    void rearranged(const QModelIndex& branch);
    void marksChanged();

  private:
    TreeNode* nodeOf(const QModelIndex& index) const;
    TreeNode* find(const std::string& path) const;
    QModelIndex indexOf(const TreeNode* node, int column = 0) const;
    void changed(const TreeNode* node);
    QString nameOf(const TreeNode& node) const;
    QVariant detail(const TreeNode& node, int column) const;
    QString toolTip(const TreeNode& node) const;
    void forgetMarks(const TreeNode& node);

    // Levels.
    void load(TreeNode* node);
    void list(TreeNode* node);
    void asked(const std::string& path, std::uint32_t ticket,
               const zk::Result<std::optional<zk::jute::Stat>>& result);
    void listed(const std::string& path, std::uint32_t ticket, zk::Result<zk::client::Children> result);
    void loadFailed(TreeNode* node, const zk::Error& error);
    void take(TreeNode* node, std::optional<std::vector<std::string>> names);
    void publish(TreeNode* node, Arranged arranged, const Arranging& asked);
    void applyRanges(TreeNode* node, const Arranged& arranged);
    Arranging workFor(TreeNode* node) const;
    void rearrange(const std::vector<std::pair<TreeNode*, Arranged>>& levels, TreeOrder order);
    bool isShown(const TreeNode& node) const;
    void arrangedElsewhere(const std::string& path, std::uint32_t ticket, Arranged arranged,
                           const Arranging& asked, bool last);
    void continueReveal();
    void readAgain();

    // Orders by stat.
    void askRanks(TreeNode* node);
    void takeRanks(const std::string& path, std::uint32_t ticket, TreeOrder order,
                   const std::vector<std::pair<std::string, std::int64_t>>& ranked);
    static void forgetRanks(TreeLevel& level, const TreeRows& gone);

    // What is in sight.
    void askDetails(const std::string& path);
    void takeDetails(const std::string& path, const Session::Details& details);
    void setChildCount(TreeNode* node, std::int32_t count);
    void follow();
    void onTold(const std::vector<std::string>& changed);
    void lookAt(const std::string& path);

    QPointer<Session> session_;
    std::unique_ptr<TreeNode> root_;
    int generation_ = 0; // of the session: answers for an older one are dropped
    std::uint32_t tickets_ = 0;
    std::int32_t announceAbove_ = kDefaultLargeChildCount; // Longer lists are announced first.
    TreeOrder order_ = TreeOrder::Sequence; // This sorts names without a sequence number by name.
    std::set<std::string> ranking_; // levels whose children are being asked for their stats
    bool decoded_ = true;
    std::size_t marked_ = 0;

    std::map<std::string, Session::Asked> listing_; // levels whose names are on their way
    std::set<std::string> superseded_; // Those requested in a session that was replaced. They are read again.
    std::set<std::string> dirty_;                   // levels to read again
    std::set<std::string> lost_;                    // levels whose answer went with the connection
    std::map<std::string, qint64> notBefore_;       // of those: what took long is not read again too soon
    QTimer again_, followLater_;
    QElapsedTimer clock_;
    std::string revealing_;
    std::set<std::string> revealRead_; // levels read for its sake

    std::set<std::string> sight_, branches_; // in sight, and the branches those stand in
    std::map<std::string, Session::Asked> asking_;
    std::unordered_map<std::string, zk::jute::Stat> details_;
    Live live_ = Live::Visible;
    std::set<std::string> pinned_, followed_, drafts_;
    TrackingMarks trackingMarks_ = [](const std::string&, Role) { return false; };
};

} // namespace viv
