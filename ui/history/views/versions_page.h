// VersionsPage is the History tab of a znode. It lists the versions in a data directory, and shows how the
// selected one differs from the one before. It reads in the background, and only while it is visible. GUI
// thread only.
#pragma once

#include <QWidget>

#include <functional>

#include "inspect/versions.h"
#include "ui/bridge/background_task.h"

class QLabel;
class QPushButton;
class QSplitter;

namespace viv {

class CodeEditor;
class Table;
class VersionsModel;
class ViewChoices;

class VersionsPage : public QWidget {
    Q_OBJECT

  public:
    explicit VersionsPage(QWidget* parent = nullptr);

    // Sets the codec rules and "Read as" choices. Without them, the codecs are detected.
    void setViewChoices(const ViewChoices* choices) { choices_ = choices; }

    // Lists the versions of this znode. It does nothing if both arguments are unchanged. If only the
    // directory is new, the list and its selection remain until the new versions have been read.
    void showVersions(std::shared_ptr<const zk::inspect::DataDirectory> directory, const std::string& path);
    // Shows a message instead of the versions, such as the progress of opening the directory or its error.
    void showMessage(const QString& message);
    // Selects the version that was current at this zxid. By default, the newest version is selected.
    void setMoment(zk::Zxid zxid);
    // Shows the button that emits editRequested().
    void offerEditing();
    // Returns true if the selected version is not the one that was current at the zxid of setMoment().
    bool hasSelectedAnotherVersion() const;
    // Finds the zxid of the selected version in the background, and emits treeRequested(). It then calls
    // `requested`, if that is set. Nothing happens if the selection changes first.
    void requestTree(std::function<void(zk::Zxid)> requested = {});

  Q_SIGNALS:
    // Emitted when the user wants to put the value of a version into the editor.
    void editRequested(const zk::Buffer& value);
    // Emitted when the user wants to see the whole tree at this zxid, with the znode selected.
    void treeRequested(zk::Zxid zxid, const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    QWidget* makeDifference();
    void clearList(const QString& message);
    void read();
    void display(zk::inspect::Versions versions);
    void select(int row);
    void compare();

    std::shared_ptr<const zk::inspect::DataDirectory> directory_;
    std::string path_;
    std::optional<zk::Zxid> moment_;
    bool outdated_ = false; // True if the list must be read when the page is next visible.
    const ViewChoices* choices_ = nullptr;
    VersionsModel* model_;
    QSplitter* splitter_;
    Table* list_;
    QWidget* difference_ = nullptr;
    QLabel *summary_ = nullptr, *omitted_;
    QPushButton *showTree_ = nullptr, *edit_ = nullptr;
    CodeEditor* lines_ = nullptr;
    BackgroundTask readTask_, compareTask_, momentTask_;
};

} // namespace viv
