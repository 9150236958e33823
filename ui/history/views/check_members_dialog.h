// CheckMembersDialog compares a data directory with those of other members, and shows the first zxid at which
// they differ. The servers of a lab are compared at once. It deletes itself when it is closed.
#pragma once

#include <QDialog>

#include "inspect/diverge.h"
#include "ui/bridge/background_task.h"

class QLayout;
class QPushButton;
class QStandardItemModel;

namespace viv {

class FileField;
class FindingCard;
class Table;

class CheckMembersDialog : public QDialog {
    Q_OBJECT

  public:
    CheckMembersDialog(zk::inspect::Location own, QWidget* parent);

  Q_SIGNALS:
    void zxidRequested(zk::Zxid zxid);

  private:
    QLayout* makeForm();
    // Compares the directories, and stores them in locations_ only if the comparison succeeds.
    void compare(const std::vector<zk::inspect::Location>& locations);
    void showInstructions();
    void showResult(const zk::inspect::MemberComparison& result);
    void addOperations(const zk::inspect::MemberComparison::Member& member);
    void addZnodes(const zk::inspect::MemberComparison& result, const zk::inspect::Divergence& divergence);

    std::vector<zk::inspect::Location> locations_;
    zk::Zxid divergentZxid_;
    BackgroundTask task_;

    FileField *directory_ = nullptr, *logDirectory_ = nullptr;
    FindingCard* status_ = nullptr;
    Table *membersTable_ = nullptr, *table_ = nullptr;
    QStandardItemModel *members_, *rows_; // rows_ holds the differences.
    QPushButton* showZxid_ = nullptr;
};

} // namespace viv
