// PathListDialog lists znodes or files with what an operation does to each, and lets the user choose how to
// continue. It deletes itself when it is closed. GUI thread only.
#pragma once

#include <QDialog>

#include "subtrees/subtree_contents.h"

class QDialogButtonBox;

namespace viv {

class PathListDialog : public QDialog {
    Q_OBJECT

  public:
    struct Row {
        std::string path;
        zk::Sentence status;
    };
    // Returns a row for each omission. The unexpected ones are first.
    static std::vector<Row> rowsOf(const std::vector<zk::subtrees::Omission>& omissions);

    // `text` explains the list.
    PathListDialog(const QString& title, const QString& text, std::vector<Row> rows, QWidget* parent);
    // Adds a button with the object name `name`, which closes the dialog and then calls `chosen`. Enter
    // presses the last button if it is safe, which means that it neither destroys nor exposes data. Otherwise
    // Enter cancels.
    void addChoice(const QString& text, const char* name, bool isSafe, const std::function<void()>& chosen);

  private:
    QDialogButtonBox* buttons_;
};

} // namespace viv
