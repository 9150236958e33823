// AddressBar: the path of the open znode, the way back and forward, and a bookmark on it. What is typed is
// completed with the children of the znode that it lies in. A connection's chroot stands in front of it.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/session.h"

class QLabel;
class QLineEdit;
class QMenu;
class QStringListModel;
class QToolButton;

namespace viv {

class Bookmarks;
class NodeTree;

class AddressBar : public QWidget {
    Q_OBJECT

  public:
    // A znode with more children than these is not listed for the sake of a completion.
    static constexpr std::int32_t kCompletedAtMost = 20000;

    explicit AddressBar(QWidget* parent = nullptr);

    void setBookmarks(Bookmarks* bookmarks);
    // What it is about from now on: the tree of a connection, and the name that its bookmarks are kept under.
    void setTree(NodeTree* tree, const QString& connection);
    void showPath(const std::string& path);
    QLineEdit& line() { return *line_; }
    // Of this connection.
    std::vector<std::string> bookmarks() const;
    void open(const std::string& path);

  public Q_SLOTS:
    void bookmark();      // the open znode, or takes its bookmark away
    void showBookmarks(); // as a menu

  Q_SIGNALS:
    void bookmarksChanged(); // or those of another connection count now

  private:
    void refresh();
    void complete(const QString& typed);
    void offer(const std::string& parent, std::vector<std::string> names);
    void go();

    QPointer<NodeTree> tree_;
    Bookmarks* bookmarks_ = nullptr;
    QString connection_;
    std::string path_;
    QLabel* chroot_;
    QLineEdit* line_;
    QToolButton *back_, *forward_, *star_;
    QMenu* marks_;
    QStringListModel* offered_;
    std::string completed_; // the znode whose children are offered
};

} // namespace viv
