// DeletedDialog finds deleted znodes by name, and lets the user choose one. It starts with the largest and
// the most recent deletions, and searches in the background while the user types. GUI thread only.
#pragma once

#include <QDialog>
#include <QTimer>

#include "inspect/versions.h"
#include "ui/bridge/background_task.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QStandardItemModel;

namespace viv {

class DirectoryProgress;
class OpenDirectory;
class Table;

class DeletedDialog : public QDialog {
    Q_OBJECT

  public:
    static constexpr std::size_t kMaxResults = 500;

    // The directory must outlive the dialog. If its logs have not been read yet, the search waits for them.
    DeletedDialog(OpenDirectory& directory, const QString& text, QWidget* parent = nullptr);

    void done(int result) override;

  Q_SIGNALS:
    // Emitted after the dialog has closed, with the root of the whole deletion and the last zxid before it.
    void chosen(zk::Zxid lastIntact, const std::string& path);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeList();
    void readFiles();
    void search();
    void display(std::vector<zk::inspect::Deletion> deletions);
    void showClients();
    void showStatus();

    OpenDirectory& open_;
    std::vector<zk::inspect::Deletion> deletions_;
    QLineEdit* text_;
    Table* list_ = nullptr;
    QStandardItemModel* rows_ = nullptr;
    DirectoryProgress* progress_ = nullptr;
    QLabel* count_ = nullptr;
    QPushButton* show_ = nullptr;
    bool isCurrent_ = false; // True once the files have been read after the dialog opened.
    QTimer typingPause_;
    BackgroundTask task_;
};

} // namespace viv
