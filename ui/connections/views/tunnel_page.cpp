#include "ui/connections/views/tunnel_page.h"

#include "ui/common/views/file_field.h"
#include "ui/common/views/style.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>
#include <QVBoxLayout>

namespace viv {

TunnelPage::TunnelPage(QWidget* parent)
    : QWidget(parent), on_(new QCheckBox(tr("Go through an &SSH tunnel"), this)), host_(new QLineEdit(this)),
      user_(new QLineEdit(this)), port_(new QSpinBox(this)),
      key_(new FileField(tr("Private key"), tr("those of ssh-agent and ~/.ssh"),
                         tr("Private keys (id_* *.pem *.key)"), this)) {
    on_->setObjectName(QStringLiteral("tunnelOn"));
    host_->setObjectName(QStringLiteral("tunnelHost"));
    host_->setFont(fixedFont());
    host_->setPlaceholderText(tr("a name, an address, or a Host of ~/.ssh/config"));
    host_->setAccessibleName(tr("Machine of the tunnel"));
    user_->setPlaceholderText(tr("as ssh's configuration says, or your own name"));
    user_->setAccessibleName(tr("User on that machine"));
    port_->setRange(0, 65535);
    port_->setSpecialValueText(tr("as ssh's configuration says"));
    port_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    port_->setAccessibleName(tr("Its SSH port"));
    auto* hint = new QLabel(
        tr("The system's ssh opens it, with your configuration, agent and known_hosts. A key that is not "
           "known is shown "
           "and asked about; one that has changed is refused. Hosts are looked up on that machine."),
        this);
    hint->setWordWrap(true);
    makeQuiet(*hint);
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);
    form->addRow(tr("&Machine"), host_);
    form->addRow(tr("&User"), user_);
    form->addRow(tr("SSH p&ort"), port_);
    form->addRow(tr("Private &key"), key_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 12, 0, 0);
    column->setSpacing(12);
    column->addWidget(on_);
    column->addLayout(form);
    column->addWidget(hint);
    column->addStretch(1);
    connect(on_, &QCheckBox::toggled, this, &TunnelPage::judge);
    for (QLineEdit* field : {host_, user_})
        connect(field, &QLineEdit::textChanged, this, &TunnelPage::judge);
    connect(port_, &QSpinBox::valueChanged, this, &TunnelPage::judge);
    connect(key_, &FileField::changed, this, &TunnelPage::judge);
    judge();
}

void TunnelPage::judge() {
    for (QWidget* each : {static_cast<QWidget*>(host_), static_cast<QWidget*>(user_),
                          static_cast<QWidget*>(port_), static_cast<QWidget*>(key_)})
        each->setEnabled(on_->isChecked());
    Q_EMIT changed();
}

void TunnelPage::show(const Connection::Tunnel& tunnel) {
    on_->setChecked(tunnel.on);
    host_->setText(tunnel.host);
    user_->setText(tunnel.user);
    port_->setValue(tunnel.port);
    key_->setPath(tunnel.keyFile);
}

Connection::Tunnel TunnelPage::tunnel() const {
    return {on_->isChecked(), host_->text().trimmed(), user_->text().trimmed(), key_->path(), port_->value()};
}

} // namespace viv
