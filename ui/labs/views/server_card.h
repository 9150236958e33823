// ServerCard shows one server of a lab: its state, client port, epoch and zxid, a button that starts, resumes
// or stops it, and a menu with all of its commands. The stripe has the colour of its line in the chart.
#pragma once

#include <QFrame>
#include <QVariantAnimation>

#include "ensemble/ensemble.h"

class QLabel;
class QPushButton;

namespace viv {

class OpenLab;
class ServerMenu;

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
    ServerCard(OpenLab& lab, zk::Sid sid, QWidget* parent);
    ServerMenu& menu() const { return *menu_; }
    void setServer(const zk::ensemble::ServerView& server);
    // Shows the names of the faults that affect the server. An empty string removes the mark.
    void setFaults(const QString& labels);

  protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

  private:
    void colour();

    zk::ensemble::ServerView shown_; // but for its zxid
    StateSign* sign_;
    ServerMenu* menu_;
    QLabel *word_, *brief_, *problem_, *faults_;
    QPushButton* button_;
};

} // namespace viv
