// SuccessMessage: confirms a completed operation for a few seconds, with an optional Undo button. It does not
// move other widgets or require a response. Problems are shown in the NoticeBar instead.
//
// The button has no access key, because it would take that key from the page for as long as it is shown.
#pragma once

#include <QFrame>
#include <QTimer>

#include <functional>

class QLabel;
class QPushButton;

namespace viv {

class SuccessMessage : public QFrame {
    Q_OBJECT

  public:
    static constexpr int kShownMs = 8000; // The message stays longer while it has the pointer or the focus.

    // An overlay floats above the lower edge of `place`. Otherwise the caller adds the message to a layout.
    enum class Placement { Overlay, InLayout };
    explicit SuccessMessage(QWidget& place, Placement placement = Placement::Overlay);

    // Shows the message. If `undo` is null, there is no Undo button.
    void showMessage(const QString& sentence, std::function<void()> undo = {});
    QString sentence() const;

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    void updatePosition();

    const Placement placement_;
    QLabel* text_;
    QPushButton* undo_;
    std::function<void()> onUndo_;
    QTimer hideTimer_;
};

} // namespace viv
