// ServerCard: one server: its state as shape, word and colour, its ports, epoch and zxid, and what can be
// done with it. Each button has a place of its own, whatever the server's state: what stops or crashes a
// server never comes to stand where one has just started it.
#pragma once

#include <QFrame>
#include <QVariantAnimation>

#include "ensemble/ensemble.h"

class QLabel;
class QMenu;
class QToolButton;

namespace viv {

// The state's shape; a LOOKING diamond breathes slowly.
class StateSign : public QWidget {
    Q_OBJECT

  public:
    explicit StateSign(QWidget* parent = nullptr);
    void setState(zk::trace::ServerState state, bool inferred);
    QSize sizeHint() const override { return {18, 18}; }

  protected:
    void paintEvent(QPaintEvent* event) override;

  private:
    zk::trace::ServerState state_ = zk::trace::ServerState::Stopped;
    bool inferred_ = false;
    QVariantAnimation breath_;
};

class ServerCard : public QFrame {
    Q_OBJECT

  public:
    explicit ServerCard(QWidget* parent = nullptr);
    void setServer(const zk::ensemble::ServerView& server);
    // A small card shows only the state, the client port and the zxid. Its tooltip has the rest.
    void setSmall(bool small);
    int wholeHeight() const; // of one that is not small
    void setRemovable(bool removable) { removable_ = removable; }
    // Shows the names of the faults that affect the server. An empty string removes the mark.
    void setFaults(const QString& labels);

  Q_SIGNALS:
    void asked(zk::ensemble::Verb verb);
    void pageAsked();
    void removeAsked();
    void openFolder();
    void copyAddress();
    // Emitted while the context menu is built, so that the receiver can add the fault actions.
    void faultActionsRequested(QMenu* menu);

  protected:
    void changeEvent(QEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

  private:
    QToolButton* button(zk::ensemble::Verb verb, const QString& icon, const QString& text);
    QWidget* makeHead();
    QWidget* makeFacts();
    void colour();

    zk::ensemble::ServerView shown_; // but for its zxid
    StateSign* sign_;
    QWidget* facts_;
    bool removable_ = false;
    QLabel *sid_, *word_, *ports_, *progress_, *brief_, *problem_, *faults_;
    QToolButton *start_, *stop_, *crash_, *restart_, *pause_, *folder_;
    bool paused_ = false;
};

} // namespace viv
