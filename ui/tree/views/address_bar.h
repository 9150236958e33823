// AddressBar has the field that opens and finds znodes, the Back and Forward buttons, and the button that
// bookmarks the open znode. A connection's chroot appears before the field. GUI thread only.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/session.h"

class QLabel;
class QLineEdit;
class QMenu;
class QToolButton;

namespace viv {

class AddressField;
class Bookmarks;
class NodeTree;

class AddressBar : public QWidget {
    Q_OBJECT

  public:
    explicit AddressBar(QWidget* parent = nullptr);

    void setBookmarks(Bookmarks* bookmarks);
    // What it is about from now on: the tree of a connection, and the name that its bookmarks are kept under.
    void setTree(NodeTree* tree, const QString& connection);
    void showPath(const std::string& path);
    QLineEdit& line();
    // Of this connection.
    std::vector<std::string> bookmarks() const;
    void open(const std::string& path);

  public Q_SLOTS:
    void bookmark();      // the open znode, or takes its bookmark away
    void showBookmarks(); // as a menu

  Q_SIGNALS:
    void bookmarksChanged(); // or those of another connection count now
    // Emitted when the user wants to search the names and values of the whole tree for this text.
    void searchRequested(const QString& text);

  private:
    void refresh();

    QPointer<NodeTree> tree_;
    Bookmarks* bookmarks_ = nullptr;
    QString connection_;
    std::string path_;
    QLabel* chroot_;
    AddressField* line_;
    QToolButton *back_, *forward_, *star_;
    QMenu* marks_;
};

} // namespace viv
