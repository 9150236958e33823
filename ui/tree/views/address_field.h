// AddressField is the text field of the address bar. It opens a path, and lists the znodes that match any
// other text while the user types. Enter never opens another znode than a typed path names, unless the user
// has chosen its row. GUI thread only.
#pragma once

#include <QLineEdit>
#include <QPointer>
#include <QTimer>

#include <string>

namespace viv {

class MatchPopup;
class NodeTree;
class ZnodeFinder;

class AddressField : public QLineEdit {
    Q_OBJECT

  public:
    explicit AddressField(QWidget* parent);
    ~AddressField() override;

    // Sets the tree of the current connection, which may be null.
    void setTree(NodeTree* tree);
    // Shows the path of the open znode, and closes the list of matches.
    void showPath(const std::string& path);

  Q_SIGNALS:
    // Emitted when the user wants to search the names and values of the whole tree for this text.
    void searchRequested(const QString& text);

  protected:
    bool event(QEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

  private:
    ZnodeFinder* finder() const;
    bool isPopupOpen() const;
    void startQuery();
    void showMatches();
    void closePopup();
    bool isPopupKey(const QKeyEvent& event) const;
    void handlePopupKey(const QKeyEvent& event);
    void step(int rows);
    void enter();
    void enterPath(const QString& typed);
    void offerSimilarPaths(const QString& typed, const QString& problem);
    void open(const std::string& path);
    void requestSearch();

    QPointer<NodeTree> tree_;
    QPointer<MatchPopup> popup_; // It is created on first use, because its parent is the window.
    QTimer update_;              // It combines the finder's changes.
    std::string path_;           // The path of the open znode.
    QString query_;           // The text that the user has typed. Choosing a completion does not change it.
    bool opensMatch_ = false; // True if the user has pressed Enter before the best match was known.
};

} // namespace viv
