// Question: asks or offers something where it arose: a sentence, the answer that does it, and one that does
// not. Escape is the second.
#pragma once

#include <QFrame>

#include <functional>

class QLabel;
class QPushButton;

namespace viv {

class Question : public QFrame {
    Q_OBJECT

  public:
    explicit Question(QWidget* parent = nullptr);

    // Takes the place of what was asked before. With `focus` the answer can be given by a key at once.
    enum class Focus { Takes, Leaves };
    void ask(const QString& sentence, const QString& yes, std::function<void()> onYes, Focus focus);
    void end() { hide(); }

  protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    void makeRoom();

    QLabel* text_;
    QPushButton *yes_, *no_;
    std::function<void()> onYes_;
};

} // namespace viv
