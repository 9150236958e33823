// The Commands page of Operate: sends four-letter words and AdminServer commands, and shows the responses.
#pragma once

#include <QWidget>

#include "ui/monitoring/models/ensemble_health.h"

class QComboBox;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class ResponsePane;
class Question;
class SessionNotice;

class CommandsPage : public QWidget {
    Q_OBJECT

  public:
    explicit CommandsPage(EnsembleHealth& health, QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted when the user wants to set the port of the AdminServer.
    void settingsRequested();

  protected:
    void showEvent(QShowEvent* event) override;

  private:
    void setUpControls();
    void arrange();
    void refresh();
    void offerCommands();
    void describe();
    zk::health::Command command() const;
    std::optional<zk::client::Address> target() const;
    bool isAllowed(const zk::health::Command& wanted);
    void submit();
    void send(const zk::health::Command& wanted, const std::optional<zk::client::Address>& member);
    ResponsePane& responseOf(const zk::health::MemberInfo& member);
    void copy();

    EnsembleHealth& health_;
    QComboBox *kind_, *command_, *member_;
    QPushButton *send_, *settings_, *copy_;
    QLineEdit* filter_;
    QLabel *description_, *empty_;
    Question* question_;
    SessionNotice* notice_;
    QHBoxLayout* columns_;
    std::vector<zk::health::MemberInfo> members_; // Entry n belongs to item n + 1 of `member_`.
    std::vector<ResponsePane*> responses_;
    zk::jute::Dialect dialect_;
    bool scrolling_ = false;
    QString request_; // The latest command and its time.
    int sent_ = 0;    // Numbers the commands, so that replies to earlier ones are ignored.
};

} // namespace viv
