// Presenter shows a page in presentation mode: full screen, up to 1.6 times as large, with support for a
// presentation remote and a pen. When the presentation ends, the page returns to its place in the window.
//
// F5 starts presentation mode and Escape ends it. Page Down and Page Up step forwards and backwards, the full
// stop key plays or pauses, P toggles the pen, and E erases the drawing.
#pragma once

#include <QFont>
#include <QObject>
#include <QPointer>
#include <QWidget>

#include <utility>
#include <vector>

class QKeyEvent;

namespace viv {

class Ink;

class Presenter : public QObject {
    Q_OBJECT

  public:
    // `page` must be in a box or grid layout, because those ignore a widget that has become a window. `aside`
    // is a part of the page that is hidden during the presentation.
    Presenter(QWidget& page, QWidget& aside);
    // Returns true in presentation mode, including while the page is briefly hidden as it enters or leaves
    // full screen.
    bool isOn() const { return factor_ != 1; }
    void begin();
    void end();

  Q_SIGNALS:
    void moved(); // The page entered or left full screen, and has lost the focus.
    void stepRequested(bool forwards);
    void playRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void enlarge();
    void reduce();
    bool press(const QKeyEvent& event);

    QWidget &page_, &aside_;
    Ink* ink_;
    double factor_ = 1;                                      // The current scale factor.
    std::vector<std::pair<QPointer<QWidget>, QFont>> usual_; // The original fonts. QFont() if none was set.
};

} // namespace viv
