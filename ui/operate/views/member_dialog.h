// MemberDialog adds a member to an ensemble, removes one or changes its role, after a preview of the quorum.
// It stays open until the change is made, and deletes itself when it closes. It must be destroyed before its
// EnsembleHealth.
#pragma once

#include <QDialog>

#include "ui/common/views/form_lock.h"
#include "ui/operate/models/member_change.h"

class QComboBox;
class QLabel;
class QPushButton;

namespace viv {

class MemberPreview;

class MemberDialog : public QDialog {
    Q_OBJECT

  public:
    using Kind = MemberChange::Edit::Kind;

    // `server` is the member that is selected at first. A lab does not support Kind::ChangeRole.
    MemberDialog(EnsembleHealth& health, Kind kind, std::optional<zk::Sid> server, QWidget* parent = nullptr);

  Q_SIGNALS:
    // Emitted when the change has been made, with a message for the user.
    void applied(const QString& message);

  private:
    QLayout* makeContent();
    QLayout* makeButtons();
    void listChoices();
    void choose();
    QString actionText() const;
    QString noteText() const;
    QString resultText() const;
    void refresh();
    void confirm();

    EnsembleHealth& health_;
    const Kind kind_;
    std::optional<zk::Sid> selected_;
    MemberChange* change_;
    QWidget* fields_ = nullptr;
    FormLock formLock_;
    QComboBox* choice_ = nullptr; // Selects the server or the role. It is null if there is a MemberForm.
    MemberPreview* preview_;
    QLabel *note_, *problem_;
    QPushButton *authenticate_ = nullptr, *cancel_ = nullptr, *apply_ = nullptr;
};

} // namespace viv
