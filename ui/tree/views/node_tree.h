// NodeTree: the znodes of a session as a tree, where one has been in it, and what can be done with those that
// are chosen: the marked ones, or where there are none the current one.
#pragma once

#include "plan/wanted.h"
#include <QPersistentModelIndex>
#include <QPointer>
#include <QWidget>

#include "ui/changes/models/journal.h"
#include "ui/tree/models/tree_model.h"

class QLabel;
class QLineEdit;
class QMimeData;
class QStackedLayout;
class QToolButton;
class QTreeView;

namespace viv {

class ReviewDialog;
class SubtreeExpansion;
class TreeBar;
class TreeView;
class ZnodeFinder;
struct ReviewRequest;
struct ZnodeMimeData;

class NodeTree : public QWidget {
    Q_OBJECT

  public:
    explicit NodeTree(QWidget* parent = nullptr);

    // Null: says how to get a tree.
    void setSession(Session* session);
    Session* session() const { return session_; }
    // What stands in the place of the tree while there is none.
    void setEmptyText(const QString& sentence);
    // Loads and opens the branch down to the path and makes it current.
    void go(const QString& path);
    void goExactly(const std::string& path); // as it is, with every blank
    // Returns the znode that the user has opened last. Nothing that happens on the server changes it.
    const std::string& openPath() const { return openPath_; }
    // Returns the target of commands. This is openPath(), or empty while that znode has no row, because it is
    // still loading, has been deleted or is hidden by a filter.
    std::string currentPath() const;
    std::vector<std::string> chosen() const;
    // As every other connection to these servers names it: with the chroot.
    std::string wholePath(const std::string& path) const;
    // Asks before it deletes them, and then shows that they are gone. Precondition: there is a session.
    ReviewDialog* confirmDelete(const std::vector<std::string>& paths);
    // Like confirmDelete(), for a request that deletionRequest() has returned.
    ReviewDialog* reviewDeletion(ReviewRequest request);
    // Returns true if the znode has a row, and is not known to have children.
    bool isKnownLeaf(const std::string& path) const;
    // A delete wants the znode's name typed.
    void setCareful(bool careful) { careful_ = careful; }
    bool isCareful() const { return careful_; }
    // Returns true if there is a current row to change. See also Session::whyNot().
    bool mayReview() const;
    // Returns true if the znode may be deleted or moved: it is neither the root nor reserved for ZooKeeper.
    bool mayGo(const std::string& path) const;
    // Puts these subtrees on the clipboard for paste(). Text fields and other programs receive `text`.
    void copyPaths(const std::vector<std::string>& paths, const QString& text);
    // Asks for a file, and exports these subtrees to it.
    void askToExportPaths(const std::vector<std::string>& roots);
    TreeModel& model() { return *model_; }
    // Returns the finder of the session, or null if there is no session.
    ZnodeFinder* finder() const { return finder_; }
    QTreeView& view();
    // Columns, order and how names are shown, as the settings keep them.
    QVariantMap look() const;
    void setLook(const QVariantMap& look);
    bool canStep(int by) const;
    // Of a change in the journal that is not undone without a look.
    void confirmUndo(int id);
    // What is chosen, to a file; and a file's branch, after a question where to.
    void exportTo(const QString& file);
    // `file` may be a folder. If `parent` is not empty, the proposed destination is a child of that znode.
    void importFrom(const QString& file, const std::string& parent = {});
    // Previews the files of the subtree at `path`, and writes them into the folder if the user agrees.
    void downloadTo(const QString& folder, const std::string& path);

  public Q_SLOTS:
    void create();
    void remove();
    void removeMarked();
    void refresh();
    void collapseAll();
    void expandSubtree();
    void step(int by); // through where one has been: -1 is back
    void filter();
    void toggleMark();
    void markChildren();
    void togglePin();
    void copyPath();
    void copy(); // to the clipboard: the paths, and the znodes for paste()
    void cut();
    void paste(); // below the current znode
    void duplicate();
    void rename();
    void askToExport();
    void askToImport();
    void askToDownload();
    void askToUpload();
    void uploadAgain();
    void replaceText();
    void authenticate();
    void setLive(viv::TreeModel::Live live);
    void setOrder(viv::TreeOrder order);
    void setDecoded(bool decoded);
    void toggleColumn(int column);

  Q_SIGNALS:
    void sought();                        // somebody goes to a znode, and wants to see the tree
    void opened(const std::string& path); // Emitted when openPath() is set, possibly before its row exists.
    void said(const QString& sentence);
    // What was to be done needs something that is not there: a znode of that path, marked ones, some on the
    // clipboard.
    void missing(const QString& sentence);
    void done(const QString& sentence); // good news
    // A move into this tree has ended, and only the history of its source has recorded it.
    void movedWithoutWriting(viv::Session* source);
    void lookChanged();
    void editorRequested();                 // Emitted when the user presses Enter on the open znode.
    void refreshed();                       // Emitted by refresh(), so that the open znode is read again.
    void admitted(const std::string& path); // another identity was shown because of this znode

  protected:
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void removeAtFocus();
    QWidget* makeHead();
    QWidget* makeFilter();
    void addCommands();
    void connectModel();
    void enable();
    void onCurrent();
    void open(const std::string& path);
    void moveCursor(const QModelIndex& row);
    void openRow(const QModelIndex& row);
    void onStatus();
    void onRearranged(const QModelIndex& branch);
    void onAnnounced(const std::string& path, int names, qint64 bytes);
    void onLoading(const std::string& path, const QString& state);
    void onDenied(const std::string& path);
    void onUnreachable(const QString& message);
    void endFilter();
    void showMatches();
    void stopExpansion();
    ReviewDialog* openDeletion(ReviewRequest request);
    std::vector<std::string> survivingNeighbours(const std::vector<std::string>& deleted) const;
    bool areMarksOutOfView() const;
    std::string belowChroot(const std::string& path) const;
    std::vector<std::string> chosenToGo() const;
    void connectChoosing();

    // Copies and moves.
    void connectMoves();
    QMimeData* carried(bool moves) const;
    NodeTree* treeOf(const ZnodeMimeData& znodes) const;
    void bring(ZnodeMimeData znodes, const std::string& parent);
    void bringTo(NodeTree& from, std::vector<std::string> roots, std::vector<std::string> targets,
                 bool moves, bool isPaste = false);

    QPointer<Session> session_;
    QString key_; // by which other trees know what is of this session
    bool careful_ = false;
    TreeModel* model_;
    TreeView* view_;
    TreeBar* bar_;
    ZnodeFinder* finder_ = nullptr;
    SubtreeExpansion* expansion_ = nullptr; // It is null unless a subtree is being expanded.
    std::string expandedRoot_;
    QWidget* filterRow_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QLabel* matches_ = nullptr;
    bool filters_ = false;           // another filter is on its way
    QPersistentModelIndex filtered_; // the branch whose children the filter is about
    QPersistentModelIndex anchor_;   // where a range begins
    QStackedLayout* stack_;
    QLabel *empty_, *title_, *marks_;
    QToolButton *create_, *remove_, *refresh_;
    std::string openPath_;
    // go() opens this path instead if openPath_, which ends with a space, does not exist.
    std::string pathWithoutSpaces_;
    std::string createdLeaf_;   // The leaf that create() has just opened, until the user selects a znode.
    bool movingCursor_ = false; // True while the view's current row changes without the user's action.
    std::vector<std::string> visited_;
    std::size_t at_ = 0; // in visited_, where one is
};

} // namespace viv
