// Question: an inline prompt with a message, a button that accepts, and a button that declines. Escape also
// declines.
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

    // ask() replaces the previous prompt. With Focus::Takes, the prompt takes the keyboard focus.
    enum class Focus { Takes, Leaves };
    void ask(const QString& sentence, const QString& yes, std::function<void()> onYes, Focus focus);
    void end() { hide(); }

  Q_SIGNALS:
    // Emitted before the question takes the focus, so that its page can be shown.
    void focusRequested();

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
