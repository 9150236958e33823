// TransactionPanel is the lower part of the History page: the transaction table with its filter, its count
// and its export. It reads only while it is visible. GUI thread only.
#pragma once

#include <QTimer>
#include <QWidget>

#include "base/ids.h"

class QLabel;
class QLineEdit;
class QMenu;
class QProgressBar;
class QPushButton;

namespace viv {

class OpenDirectory;
class SuccessMessage;
class TransactionModel;
class TransactionTable;

class TransactionPanel : public QWidget {
    Q_OBJECT

  public:
    // The directory must outlive the panel.
    explicit TransactionPanel(OpenDirectory& directory, QWidget* parent = nullptr);

    // Sets one condition of the filter, such as "path" and "/app", and keeps those with other keys.
    void setCondition(const QString& key, const QString& value);
    TransactionModel& model() { return *model_; }

  Q_SIGNALS:
    // Emitted when the user wants to see the tree at this zxid. The path is empty if there is no znode.
    void treeRequested(zk::Zxid zxid, const std::string& path);

  protected:
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    QLayout* makeBar();
    QWidget* makeFilterHelp();
    void addMenuEntries(QMenu& menu, const QModelIndex& cell);
    void refresh();
    void applyFilter();
    void showStatus();
    QString countLabel() const;
    void confirmExport();
    void askToExport();

    OpenDirectory& open_;
    TransactionModel* model_;
    TransactionTable* table_ = nullptr;
    QLineEdit* filter_ = nullptr;
    QLabel *count_ = nullptr, *problem_ = nullptr;
    QProgressBar* progress_ = nullptr;
    QPushButton* export_ = nullptr;
    SuccessMessage* done_ = nullptr;
    QTimer typingPause_;
    bool outdated_ = true; // True if the filter must be applied when the panel is next visible.
};

} // namespace viv
