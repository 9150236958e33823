// AclTable shows an AclModel, with a check box for each permission. If the model is editable, the cells are
// edited in place. Each keystroke is passed to the model, so the model always holds what the table shows.
#pragma once

#include "ui/common/views/table.h"

namespace viv {

class AclModel;

class AclTable : public Table {
    Q_OBJECT

  public:
    explicit AclTable(AclModel& acl, QWidget* parent = nullptr);

    // Makes the cell the current one, and opens its editor if it has one.
    void editCell(const QModelIndex& cell);

  protected:
    void closeEditor(QWidget* editor, QAbstractItemDelegate::EndEditHint hint) override;
};

} // namespace viv
