// NoticeBar: a sentence below the work, where something needs to be known or done; never in its way. It
// stands until it is closed, until what it says is cured, or until another one takes its place: there is one
// for each connection, in sight while that one is in front, and one for the window.
#pragma once

#include <QFrame>
#include <QPointer>

#include <functional>
#include <vector>

class QLabel;
class QPushButton;
class QToolButton;

namespace viv {

class Session;

// What was said. Whoever says it adds what cures it: say(...)->until(session, &Session::identified).
class Notice : public QObject {
    Q_OBJECT

  public:
    Notice(QString says, const Session* of, QObject* parent);

    // It is over with this signal; where there is a condition, once that holds.
    template <class Sender, class Of, class... Args>
    Notice* until(const Sender* sender, void (Of::*signal)(Args...), std::function<bool()> isCured = {}) {
        connect(sender, signal, this, [this, isCured] {
            if (!isCured || isCured()) Q_EMIT over();
        });
        return this;
    }

    QString sentence;
    const Session* const about; // null: the window
    QString button;             // that does something about it; empty: none
    std::function<void()> action;

  Q_SIGNALS:
    void over();
};

class NoticeBar : public QFrame {
    Q_OBJECT

  public:
    explicit NoticeBar(QWidget* parent = nullptr);

    Notice* say(const QString& sentence, const Session* about = nullptr);
    Notice* offer(const QString& sentence, const QString& button, std::function<void()> action,
                  const Session* about = nullptr);
    // Moves the focus to the close button, so that a stray key cannot accept the offer. The focus returns
    // when the bar disappears. Call it only for a notice that asks about a command that the user has just
    // given.
    void takeFocus();
    // Removes the notice about this connection, if there is one.
    void dismiss(const Session* about);
    QString sentence() const;
    // This connection is in front now.
    void setFront(const Session* session);

  protected:
    void keyPressEvent(QKeyEvent* event) override;

  private:
    Notice* inSight() const; // null: there is none
    void followObstacle(Notice& notice);
    void drop(Notice* notice);
    void refresh();
    void returnFocus();

    QLabel* text_;
    QPushButton* button_;
    QToolButton* close_;
    QPointer<QWidget> previousFocus_;
    std::vector<Notice*> all_; // the newest last
    const Session* front_ = nullptr;
};

} // namespace viv
