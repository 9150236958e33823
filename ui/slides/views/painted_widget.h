// PaintedWidget is the base class of the classroom's custom-painted widgets. It explains their elements in
// tooltips and through "What's this?" (Shift+F1). If its font is enlarged, the whole drawing is scaled by the
// same factor. Subclasses work in unscaled coordinates.
#pragma once

#include <QWidget>

namespace viv {

class PaintedWidget : public QWidget {
    Q_OBJECT

  public:
    using QWidget::QWidget;

    // Shows the explanation of the selected element, or of the widget's centre.
    void explainSelection();

  protected:
    double zoom() const;
    QRectF area() const; // Use this instead of rect().
    QPointF toUnscaled(QPointF position) const {
        return position / zoom();
    } // Converts from widget coordinates.
    QPoint toScaled(QPointF place) const { return (place * zoom()).toPoint(); }

    // Returns the explanation of the element at this point, or an empty string if there is none.
    virtual QString explain(QPointF place) const = 0;
    // Returns the point to explain when help is requested with the keyboard.
    virtual QPointF selectionPoint() const { return area().center(); }

    bool event(QEvent* event) override;
};

} // namespace viv
