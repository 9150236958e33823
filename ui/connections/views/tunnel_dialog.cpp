#include "ui/connections/views/tunnel_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

TunnelDialog::TunnelDialog(const zk::TunnelQuestion& question, QWidget* parent) : QDialog(parent) {
    setObjectName(QStringLiteral("tunnelQuestion"));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(520);
    setWindowTitle(tr("Unknown SSH host"));

    auto* text = new QLabel(tr("The host key of %1 is not in known_hosts. Ask the host's "
                               "administrator for the key's fingerprint, and trust the key only if "
                               "it matches the one below. Trusting the key adds it to known_hosts.")
                                .arg(fromUtf8(question.host)),
                            this);
    text->setWordWrap(true);

    auto* print = new QLabel(
        QStringLiteral("%1  %2").arg(fromUtf8(question.algorithm), fromUtf8(question.fingerprint)), this);
    print->setObjectName(QStringLiteral("fingerprint"));
    print->setFont(fixedFont());
    print->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    print->setAccessibleName(tr("Host key fingerprint"));

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* accept = buttons->addButton(tr("&Trust this key"), QDialogButtonBox::YesRole);
    accept->setObjectName(QStringLiteral("accept"));
    accept->setAutoDefault(false);
    buttons->button(QDialogButtonBox::Cancel)->setAutoDefault(false);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto* column = makeDialogColumn(*this);
    column->addWidget(text);
    column->addWidget(print);
    column->addWidget(buttons);
    print->setFocus(); // Enter neither trusts the key nor cancels.
}

} // namespace viv
