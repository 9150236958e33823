// CommandPalette: one line to type in, and what can be done that fits it. Up and down choose, Enter does it,
// Escape leaves.
//
// It is an overlay inside its parent window, because a popup window gets no input method on Wayland.
#pragma once

#include <QDialog>
#include <QPointer>

#include "ui/common/models/commands.h"

class QLabel;
class QLineEdit;
class QListView;

namespace viv {

class CommandPalette : public QDialog {
    Q_OBJECT

  public:
    // `goTo` is called with what was typed where that is a path.
    CommandPalette(std::vector<Command> commands, std::function<void(const QString& path)> goTo,
                   QWidget* parent);
    ~CommandPalette() override;

    // Showing the palette gives it the focus, and hiding it returns the focus.
    void setVisible(bool visible) override;
    QLineEdit& line() { return *line_; }
    QListView& list() { return *list_; }

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    bool focusNextPrevChild(bool) override { return true; }

  private:
    void place();
    void returnFocus();
    bool handleKey(int key);
    void type(const QString& text);
    void run();

    std::function<void(const QString& path)> goTo_;
    Commands* commands_;
    QLineEdit* line_;
    QLabel* none_; // fits
    QListView* list_;
    QPointer<QWidget> previousFocus_;
};

} // namespace viv
