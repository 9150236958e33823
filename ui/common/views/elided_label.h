// ElidedLabel: a single-line label for text that may not fit, such as a path. It elides the middle of the
// text and shows the full text in a tooltip. text() always returns the full text.
#pragma once

#include <QLabel>

namespace viv {

class ElidedLabel : public QLabel {
    Q_OBJECT

  public:
    using QLabel::QLabel;
    // Chooses the part of the text that is left out. The default is the middle.
    void setElideMode(Qt::TextElideMode mode) { elideMode_ = mode; }
    QSize minimumSizeHint() const override;

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

  private:
    QString shown() const;

    Qt::TextElideMode elideMode_ = Qt::ElideMiddle;
};

} // namespace viv
