// MemberForm has the fields that describe a new member of an ensemble, and shows the lines for its zoo.cfg.
#pragma once

#include <QWidget>

#include "ui/operate/models/member_change.h"

class QComboBox;
class QFormLayout;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace viv {

class MemberForm : public QWidget {
    Q_OBJECT

  public:
    // The form passes its fields to change.setEdit(). `usesTls` adds a field for the secure client port.
    MemberForm(MemberChange& change, bool usesTls, QWidget* parent = nullptr);

  protected:
    // Passes the focus to the host field.
    void focusInEvent(QFocusEvent* event) override;

  private:
    QSpinBox* makePort(const char* name);
    QFormLayout* makeFields(bool usesTls);
    void suggest();
    void edited();
    std::string host() const;
    std::optional<zk::client::Address> clientAddress() const;
    void refresh();

    MemberChange& change_;
    QSpinBox *id_, *quorumPort_, *electionPort_, *clientPort_, *securePort_ = nullptr;
    QComboBox* role_;
    QLineEdit* host_;
    QPushButton *check_, *copy_;
    QPlainTextEdit* settings_;
    bool suggested_ = false;
    std::optional<zk::client::Address> checked_;
};

} // namespace viv
