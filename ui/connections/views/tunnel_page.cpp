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
    : QWidget(parent), on_(new QCheckBox(tr("&Connect through an SSH tunnel"), this)),
      host_(new QLineEdit(this)), user_(new QLineEdit(this)), port_(new QSpinBox(this)),
      key_(new FileField(tr("Private key"), tr("default: keys from ssh-agent and ~/.ssh"),
                         tr("Private keys (id_* *.pem *.key)"), this)) {
    on_->setObjectName(QStringLiteral("tunnelOn"));
    host_->setObjectName(QStringLiteral("tunnelHost"));
    host_->setFont(fixedFont());
    host_->setPlaceholderText(tr("host name, IP address, or alias from ~/.ssh/config"));
    host_->setAccessibleName(tr("SSH host"));
    user_->setPlaceholderText(tr("default: from ~/.ssh/config, or your user name"));
    user_->setAccessibleName(tr("SSH user"));
    port_->setRange(0, 65535);
    port_->setSpecialValueText(tr("from ~/.ssh/config"));
    port_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    port_->setAccessibleName(tr("SSH port"));
    auto* hint = new QLabel(tr("The tunnel uses the system's ssh with your configuration, agent and "
                               "known_hosts. You are asked to confirm an unknown host key, and a changed key "
                               "is rejected. The SSH host resolves the ZooKeeper host names."),
                            this);
    hint->setWordWrap(true);
    makeQuiet(*hint);
    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::ExpandingFieldsGrow);
    form->addRow(tr("SSH &host"), host_);
    form->addRow(tr("Us&er"), user_);
    form->addRow(tr("SSH p&ort"), port_);
    form->addRow(tr("&Private key"), key_);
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
