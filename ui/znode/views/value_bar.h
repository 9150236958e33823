// ValueBar has the controls of a ValueEditor: the menu that chooses how the value is read and formatted, and
// the button that reveals and hides its secrets. The switch between the views appears only if the value is
// not ordinary text. One bar can serve several editors in turn. GUI thread only.
#pragma once

#include <QPointer>
#include <QWidget>

class QButtonGroup;
class QMenu;
class QToolButton;

namespace viv {

class ValueEditor;

class ValueBar : public QWidget {
    Q_OBJECT

  public:
    ValueBar(ValueEditor& editor, QWidget* parent);

    void setEditor(ValueEditor& editor);
    // Registers the commands that choose the view, for a widget that contains the editors. Do not call it on
    // a page that uses Alt+1 to Alt+4 itself.
    void addViewCommands(QWidget& owner);

  private:
    QWidget* makeViewSwitch();
    void makeFormatMenu();
    void fillMenu();
    void showView(int face);
    void refresh();

    QPointer<ValueEditor> editor_;
    QButtonGroup* views_;
    QWidget* viewSwitch_;
    QToolButton *reading_, *secrets_;
    QMenu* format_;
};

} // namespace viv
