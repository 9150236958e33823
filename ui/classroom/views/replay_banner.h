// ReplayBanner says that the classroom does not show the present of a live ensemble, and offers to return to
// it.
#pragma once

#include <QWidget>

class QLabel;

namespace viv {

class ReplayBanner : public QWidget {
    Q_OBJECT

  public:
    explicit ReplayBanner(QWidget* parent = nullptr);
    void setText(const QString& text);

  Q_SIGNALS:
    void presentRequested();

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    QLabel* text_;
};

} // namespace viv
