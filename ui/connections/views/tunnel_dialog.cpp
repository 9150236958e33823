#include "ui/connections/views/tunnel_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

TunnelDialog::TunnelDialog(const zk::TunnelQuestion& question, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("tunnelQuestion"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(520);
    const bool unknown = question.kind == zk::TunnelQuestion::Kind::UnknownHost;
    const QString host = fromUtf8(question.host);
    setWindowTitle(unknown ? tr("Unknown SSH host") : tr("SSH to %1").arg(host));
    auto* column = makeDialogColumn(*this);
    auto* text = new QLabel(unknown ? tr("The host key of %1 is not in known_hosts. Ask the host's "
                                         "administrator for the key's fingerprint, and trust the key only if "
                                         "it matches the one below. Trusting the key adds it to known_hosts.")
                                          .arg(host)
                                    : fromUtf8(question.prompt),
                            this);
    text->setWordWrap(true);
    column->addWidget(text);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* accept =
        buttons->addButton(unknown ? tr("&Trust this key") : tr("Submit"), QDialogButtonBox::YesRole);
    accept->setObjectName(QStringLiteral("accept"));
    if (unknown) {
        auto* print = new QLabel(
            QStringLiteral("%1  %2").arg(fromUtf8(question.algorithm), fromUtf8(question.fingerprint)), this);
        print->setObjectName(QStringLiteral("fingerprint"));
        print->setFont(fixedFont());
        print->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        print->setAccessibleName(tr("Host key fingerprint"));
        column->addWidget(print);
        accept->setAutoDefault(false);
        buttons->button(QDialogButtonBox::Cancel)->setAutoDefault(false);
        print->setFocus(); // Enter neither trusts the key nor cancels.
    } else {
        secret_ = new QLineEdit(this);
        secret_->setObjectName(QStringLiteral("secret"));
        secret_->setEchoMode(QLineEdit::Password);
        secret_->setAccessibleName(fromUtf8(question.prompt));
        column->addWidget(secret_);
        accept->setDefault(true);
        makePrimary(*accept);
    }
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    column->addWidget(buttons);
}

QString TunnelDialog::answer() const {
    return secret_ == nullptr ? QStringLiteral("yes") : secret_->text();
}

} // namespace viv
