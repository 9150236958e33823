// CompareForm is the part of the Compare page in which the user chooses the two sides. The left side is a
// path of one fixed connection. The right side is a path of any open connection or of an export file.
#pragma once

#include <QWidget>

#include "ui/bridge/compare.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class ConnectionTabs;
class FileField;
class LockButton;

class CompareForm : public QWidget {
    Q_OBJECT

  public:
    CompareForm(Session& left, ConnectionTabs& tabs, QWidget* parent = nullptr);

    // While a comparison is running, the button cancels it.
    void setRunning(bool running);

  Q_SIGNALS:
    void compareRequested(const viv::ComparisonJob::Request& request);
    void cancelRequested();
    // Emitted instead of compareRequested() if a field is invalid. That field gets the focus.
    void inputRejected(const QString& problem);

  private:
    void makeLayout();
    void listConnections();
    void showSource();
    bool comparesWithFile() const;
    void submit();

    const QPointer<Session> left_;
    ConnectionTabs& tabs_;
    std::vector<QPointer<Session>> listed_; // The entries of `source_`, except the last one for a file.
    QPointer<Session> chosen_;              // The connection that the user has chosen, if any.
    QLabel* leftName_;
    PerSide<QLineEdit*> paths_;
    QComboBox* source_;
    FileField* file_;
    QPushButton* button_;
    LockButton* lock_; // For the right side. The window shows the lock of the left side.
    bool running_ = false, fileChosen_ = false;
};

} // namespace viv
