// QuietMessage: what has just been done, for some seconds, over the lower edge of the work and with a way
// back. It moves nothing and asks for nothing; problems stand in the NoticeBar.
#pragma once

#include <QFrame>
#include <QTimer>

#include <functional>

class QLabel;
class QPushButton;

namespace viv {

class QuietMessage : public QFrame {
    Q_OBJECT

  public:
    static constexpr int kShownMs = 8000; // as long as the pointer or the focus is elsewhere

    // An overlay floats above the lower edge of `place`. Otherwise the caller adds the message to a layout.
    enum class Placement { Overlay, InLayout };
    explicit QuietMessage(QWidget& place, Placement placement = Placement::Overlay);

    // `undo`: null where there is no way back.
    void tell(const QString& sentence, std::function<void()> undo = {});
    QString sentence() const;

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    void settle();

    const Placement placement_;
    QLabel* text_;
    QPushButton* undo_;
    std::function<void()> back_;
    QTimer away_;
};

} // namespace viv
