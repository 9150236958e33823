// MembersTable shows one row for each member of an ensemble. It is as high as its rows, and highlights the
// figures that findings are about.
#pragma once

#include "ui/common/views/table.h"
#include "ui/operate/models/members_model.h"

namespace viv {

class MembersTable : public Table {
    Q_OBJECT

  public:
    explicit MembersTable(QWidget* parent = nullptr);

    void setReport(std::shared_ptr<const zk::health::Report> report);
    const MembersModel& members() const { return *model_; }

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void fitColumns();

    MembersModel* model_;
    // The width that each column needs. It never shrinks, so that the columns do not move with every report.
    std::array<int, MembersModel::Columns> needed_{};
};

} // namespace viv
