// ShortcutsDialog lists all commands and changes their keyboard shortcuts. Changes apply immediately.
#pragma once

#include "ui/window/views/command_registry.h"

#include <QDialog>

class QLabel;
class QLineEdit;
class QStandardItemModel;

namespace viv {

class Table;

class ShortcutsDialog : public QDialog {
    Q_OBJECT

  public:
    ShortcutsDialog(CommandRegistry& registry, QWidget* parent);

  private:
    void refresh();
    // Changes the selected command. Without `keys`, it gets its default shortcuts.
    void assign(const std::optional<QList<QKeySequence>>& keys);

    CommandRegistry& registry_;
    QLineEdit* filter_;
    Table* table_;
    QStandardItemModel* rows_;
    QLabel* problem_;
};

} // namespace viv
