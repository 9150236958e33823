// StageActs provides the actions on the ensemble and on the selected server, as toolbar buttons, a context
// menu and keyboard shortcuts.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"

#include <QPointer>
#include <QWidget>

#include <vector>

class QAction;
class QHBoxLayout;
class QMenu;
class QToolButton;

namespace viv {

class Question;
class DiagramView;

class StageActs : public QWidget {
    Q_OBJECT

  public:
    // The shortcuts are active anywhere in `page`.
    StageActs(DiagramView& view, QWidget& page);
    void show(StagedEnsemble* staged);
    void openMenu(const QPoint& at);
    // Returns the widget that asks for confirmation before a disk is wiped.
    Question& question() { return *question_; }

    // If the toolbar is narrow, the last buttons are replaced by one that opens the menu.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    int widthOf(std::size_t buttons) const;
    QAction* add(const char* id, const char* icon, const QString& text, const char* key,
                 std::function<void(Sid)> act);
    void refresh();
    void wipe(Sid sid);
    void listLinks(QMenu& menu);
    const SceneServer* chosen() const;
    bool isCutOff() const;

    DiagramView& view_;
    QWidget& page_;
    QHBoxLayout* row_;
    std::vector<QToolButton*> buttons_;
    QToolButton* more_;
    Question* question_;
    QPointer<StagedEnsemble> staged_;
    QAction *start_, *stop_, *crash_, *pause_, *isolate_, *wipe_, *advance_, *heal_, *create_, *startAll_;
};

} // namespace viv
