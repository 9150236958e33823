// MemberCards is the sidebar of Browse for connections other than labs. It shows how many servers respond,
// the most severe problem, and a card for each server. It does no work while it is hidden.
#pragma once

#include <QFrame>
#include <QPointer>

#include "ui/monitoring/models/ensemble_health.h"

class QLabel;
class QPushButton;
class QVBoxLayout;

namespace viv {

class StateSign;

// Shows one member's state, address and zxid.
class MemberCard : public QFrame {
    Q_OBJECT

  public:
    explicit MemberCard(QWidget* parent = nullptr);
    void setMember(const zk::health::Member& member);

  private:
    StateSign* sign_;
    QLabel *id_, *state_, *address_, *zxid_;
};

class MemberCards : public QFrame {
    Q_OBJECT

  public:
    explicit MemberCards(QWidget* parent = nullptr);

    // Sets the ensemble to show, or null.
    void setHealth(EnsembleHealth* health);

  Q_SIGNALS:
    void operateRequested();

  protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    void refresh();

    QPointer<EnsembleHealth> health_;
    QLabel *title_, *responding_, *problem_;
    QPushButton* operate_;
    QVBoxLayout* cardsColumn_ = nullptr;
    std::vector<MemberCard*> cards_;
};

} // namespace viv
