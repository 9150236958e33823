// Picture: a widget that paints itself, and can say of each thing in it what that is: as a tooltip, and by
// "What's this?" (Shift+F1) also without a pointer. Where its letters are larger than usual, as for an
// audience, all of it is: everything inside is measured as at the usual size.
#pragma once

#include <QWidget>

namespace viv {

class Picture : public QWidget {
    Q_OBJECT

  public:
    using QWidget::QWidget;

    // Says what the thing is that is chosen, or the picture.
    void explainAsked();

  protected:
    double zoom() const;
    QRectF area() const;     // in place of rect()
    QFont letters() const;   // in place of font()
    double hairline() const; // the width of a thin line, which an audience sees, too
    QPointF inside(QPointF position) const { return position / zoom(); } // of the pointer
    QPoint outside(QPointF place) const { return (place * zoom()).toPoint(); }

    // What lies there: a sentence or two; empty: nothing.
    virtual QString explain(QPointF place) const = 0;
    // What somebody asks about who has no pointer.
    virtual QPointF asked() const { return area().center(); }

    bool event(QEvent* event) override;
};

} // namespace viv
