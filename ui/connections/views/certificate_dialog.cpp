#include "ui/connections/views/certificate_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace viv {

namespace {

QString dateOf(std::int64_t seconds) {
    return QLocale().toString(QDateTime::fromSecsSinceEpoch(seconds), QLocale::ShortFormat);
}

QString validity(const zk::CertificateInfo& one) {
    const QDateTime now = QDateTime::currentDateTime();
    const auto days = now.daysTo(QDateTime::fromSecsSinceEpoch(one.notAfter));
    const QString span = CertificateDialog::tr("%1 to %2").arg(dateOf(one.notBefore), dateOf(one.notAfter));
    if (now.toSecsSinceEpoch() < one.notBefore) return CertificateDialog::tr("%1 (not valid yet)").arg(span);
    if (now.toSecsSinceEpoch() > one.notAfter) return CertificateDialog::tr("%1 (EXPIRED)").arg(span);
    return CertificateDialog::tr("%1 (expires in %Ln days)", nullptr, int(days)).arg(span);
}

} // namespace

CertificateDialog::CertificateDialog(std::vector<zk::CertificateInfo> chain, QWidget* parent)
    : QDialog(parent), chain_(std::move(chain)), list_(new QListWidget(this)),
      details_(new QStandardItemModel(0, 2, this)) {
    setObjectName(QStringLiteral("certificates"));
    setWindowTitle(chain_.size() == 1 ? tr("Certificate")
                                      : tr("Chain of %1 certificates").arg(chain_.size()));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(980, 500);
    list_->setAccessibleName(tr("Certificate chain, starting with the server's certificate"));
    list_->setUniformItemSizes(true);
    list_->setFixedHeight(zoomed(kRowHeight) * std::min(int(chain_.size()), 4) + 8);
    list_->setVisible(chain_.size() > 1);
    for (std::size_t each = 0; each < chain_.size(); ++each)
        list_->addItem(tr("%1. %2").arg(each + 1).arg(fromUtf8(chain_[each].subject)));
    for (int row = 0; row < list_->count(); ++row)
        list_->item(row)->setSizeHint({0, zoomed(kRowHeight)});
    details_->setHorizontalHeaderLabels({tr("Field"), tr("Value")});
    auto* table = new Table(tr("Certificate fields"), {1}, this);
    table->setModel(details_);
    table->header()->resizeSection(0, zoomed(170));
    auto* copy = new QPushButton(icon(QStringLiteral("copy")), tr("&Copy as PEM"), this);
    auto* close = new QPushButton(tr("Close"), this);
    connect(list_, &QListWidget::currentRowChanged, this, &CertificateDialog::showAt);
    connect(copy, &QPushButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(
            fromUtf8(chain_[std::size_t(std::max(list_->currentRow(), 0))].pem));
    });
    connect(close, &QPushButton::clicked, this, &QDialog::accept);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(copy);
    buttons->addStretch(1);
    buttons->addWidget(close);
    auto* column = makeDialogColumn(*this);
    column->addWidget(list_);
    column->addWidget(table, 1);
    column->addLayout(buttons);
    list_->setCurrentRow(0);
}

void CertificateDialog::showAt(int row) {
    if (row < 0) return;
    const zk::CertificateInfo& one = chain_[std::size_t(row)];
    details_->removeRows(0, details_->rowCount());
    const auto say = [this](const QString& field, const QString& value) {
        details_->appendRow({new QStandardItem(field), new QStandardItem(value)});
    };
    say(tr("Subject"), fromUtf8(one.subject));
    say(tr("Issuer"),
        one.subject == one.issuer ? tr("%1 (self-signed)").arg(fromUtf8(one.issuer)) : fromUtf8(one.issuer));
    if (one.names.empty()) say(tr("Issued to"), tr("the Common Name only (no Subject Alternative Names)"));
    for (const std::string& name : one.names)
        say(tr("Issued to"), fromUtf8(name));
    say(tr("Validity"), validity(one));
    say(tr("SHA-256 fingerprint"), fromUtf8(one.fingerprint));
    say(tr("Serial number"), fromUtf8(one.serial));
    say(tr("Key"), fromUtf8(one.key));
    say(tr("Signature"), fromUtf8(one.signature));
    say(tr("Certificate authority"), one.authority ? tr("yes, it can sign other certificates") : tr("no"));
}

} // namespace viv
