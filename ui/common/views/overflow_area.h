// OverflowArea: a container that keeps the minimum size of its content from enlarging the window. The content
// fills the area. Scroll bars appear only if the area is smaller than the content's minimum size.
#pragma once

#include <QScrollArea>

namespace viv {

class OverflowArea : public QScrollArea {
  public:
    // Takes ownership of `content`. The area's own minimum size never exceeds `limit`.
    OverflowArea(QWidget* content, QSize limit, QWidget* parent = nullptr);
    // Creates an empty area. Qt restyles a widget and all of its descendants when it gets another parent, so
    // a large page should be created as a child of widget(), and then be passed to setContent().
    OverflowArea(QSize limit, QWidget* parent);

    // Takes ownership of `content`. Call it only once.
    void setContent(QWidget* content);

    QSize minimumSizeHint() const override;

  protected:
    bool event(QEvent* event) override;

  private:
    const QSize limit_;
};

} // namespace viv
