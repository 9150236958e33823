// Presenter: shows a page to an audience: alone on the whole screen and about half as large again, with the
// keys of a clicker and a pen. The page stays where it stands in its window, and comes back there.
//
// Keys, beside those of the page: F5 begins it and Escape ends it, Page down and Page up go a step, the full
// stop plays or pauses, P takes the pen or puts it away, E wipes what was drawn.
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
    // `page` stands in a box or grid layout: those leave a window alone.
    // `aside`: a part of the page that is not for an audience.
    Presenter(QWidget& page, QWidget& aside);
    // Also while the page becomes a window of its own, or comes back: for a moment it is hidden then.
    bool isOn() const { return factor_ != 1; }
    void begin();
    void end();

  Q_SIGNALS:
    void moved(); // the page, into a window of its own or back: nothing in it has the focus
    void stepAsked(bool forwards);
    void playAsked();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    void enlarge();
    void reduce();
    bool press(const QKeyEvent& event);

    QWidget &page_, &aside_;
    Ink* ink_;
    double factor_ = 1;                                      // how much larger everything is now
    std::vector<std::pair<QPointer<QWidget>, QFont>> usual_; // the fonts that were set; empty: none
};

} // namespace viv
