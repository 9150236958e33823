// HistoryTab lists the versions of the open znode that the console knows (value_history.h), and shows how the
// selected one differs from the current value. It does no work while it is hidden. GUI thread only.
#pragma once

#include "ui/changes/models/value_history.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QLabel;
class QPushButton;
class QSplitter;

namespace viv {

class CodeEditor;
class KnownVersionsModel;
class Table;

class HistoryTab : public QWidget {
    Q_OBJECT

  public:
    explicit HistoryTab(QWidget* parent);

    // Shows the versions of this znode, or none if the session is null.
    void open(Session* session, const std::string& path);
    // Shows a more complete history instead, such as the one in a lab's files. The tab takes ownership.
    void replaceWith(QWidget& history);

  Q_SIGNALS:
    // Emitted when the user wants to put the value of a version into the editor.
    void editRequested(const zk::Buffer& value);

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void makeDifference();
    void listVersions();
    int rowToSelect() const;
    void compare();
    void requestEdit();
    void restore();

    QPointer<Session> session_;
    std::string path_;
    std::optional<KnownVersion> chosen_; // The version that the user has selected.
    KnownVersionsModel* const model_;
    QSplitter* const splitter_;
    Table* const list_;
    QLabel* title_ = nullptr;
    QPushButton *edit_ = nullptr, *restore_ = nullptr;
    CodeEditor* lines_ = nullptr;
    QTimer update_;                       // It combines the changes of a busy znode.
    std::unique_ptr<QObject> comparison_; // It receives the differences of the selected version.
};

} // namespace viv
