// CutLabel: one line of text that may have less room than it needs, such as a path or a name. It is cut in
// the middle with "…" then, and the pointer that rests on it shows the whole. text() is always the whole.
#pragma once

#include <QLabel>

namespace viv {

class CutLabel : public QLabel {
    Q_OBJECT

  public:
    using QLabel::QLabel;
    QSize minimumSizeHint() const override;

  protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

  private:
    QString shown() const;
};

} // namespace viv
