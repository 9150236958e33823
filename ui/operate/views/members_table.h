// MembersTable shows one row for each member of an ensemble. Its height fits its rows, and it highlights the
// metrics that have a finding.
#pragma once

#include "ensemble/reconfiguration.h"
#include "ui/common/views/table.h"
#include "ui/operate/models/members_model.h"

namespace viv {

class MembersTable : public Table {
    Q_OBJECT

  public:
    explicit MembersTable(QWidget* parent = nullptr);

    void setReport(std::shared_ptr<const zk::health::Report> report);
    const MembersModel& members() const { return *model_; }
    // Returns the id of the selected member, or nothing if there is no selection or its id is unknown.
    std::optional<zk::Sid> selectedId() const;
    // Sets whether the context menu offers to change a member's role.
    void setRolesChangeable(bool changeable) { rolesChangeable_ = changeable; }

  Q_SIGNALS:
    // Emitted for an entry of the context menu, and for the Insert and Delete keys.
    void changeRequested(zk::ensemble::MemberEdit::Kind kind);

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void addMenuEntries(QMenu& menu, const QModelIndex& cell);
    void fitColumns();

    MembersModel* model_;
    bool rolesChangeable_ = true;
    // The width that each column needs. It never shrinks, so that the columns do not move with every report.
    std::array<int, MembersModel::Columns> needed_{};
};

} // namespace viv
