// Presenter runs presentation mode. The classroom page becomes a full-screen window, and its view fills it.
// Controls appear while the mouse moves near the top. Afterwards, the page returns to its place.
//
// F5 starts presentation mode and Escape ends it. Presenter handles the keys that exist only in this mode.
// The page's own shortcuts, such as Page Down and the actions on servers, keep working.
#pragma once

#include <QFont>
#include <QObject>
#include <QTimer>
#include <QWidget>

#include <utility>
#include <vector>

class QKeyEvent;
class QToolButton;

namespace viv {

class Ink;
class DiagramView;

class Presenter : public QObject {
    Q_OBJECT

  public:
    // `page` must be in a box or grid layout, because those ignore a widget that has become a window. `view`
    // is a part of the page.
    Presenter(QWidget& page, DiagramView& view);
    // Enlarges the text of a widget during presentations. The widget must be a part of the page.
    void enlargeWhilePresenting(QWidget& widget);
    // Returns true in presentation mode, including while the page is briefly hidden as it enters or leaves
    // full screen.
    bool isOn() const { return isOn_; }
    void begin();
    void end();

  Q_SIGNALS:
    // The page is about to enter or leave full screen. It must hide or show its other parts.
    void aboutToMove(bool presenting);
    void moved(); // The page entered or left full screen, and has lost the focus.
    void stepRequested(bool forwards);
    void playRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void makeControls();
    void showControls(bool shown);
    void setPen(bool on);
    bool movesBySteps() const;
    bool showsReplay() const;
    bool press(const QKeyEvent& event);

    QWidget& page_;
    DiagramView& view_;
    Ink* ink_;
    QWidget* controls_;
    QToolButton* pen_ = nullptr;
    QTimer hideControls_;
    std::vector<std::pair<QWidget*, QFont>> enlarged_; // Each widget is stored with its usual font.
    bool isOn_ = false;
};

} // namespace viv
