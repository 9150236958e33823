// ImageView: a value that is a picture: png, jpeg, gif, svg and whatever else Qt reads, fitted into its
// place.
#pragma once

#include <QImage>
#include <QWidget>

#include <string_view>

namespace viv {

class ImageView : public QWidget {
    Q_OBJECT

  public:
    static constexpr int kWidestSide = 8192; // a larger picture is read smaller, so that it fits the memory

    explicit ImageView(QWidget* parent = nullptr);
    // False, and `problem()` says why, where it cannot be read.
    bool show(std::string_view bytes);
    QString problem() const { return problem_; }
    // "PNG, 32 × 32".
    QString words() const { return words_; }

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    QImage image_;
    QString problem_, words_;
};

} // namespace viv
