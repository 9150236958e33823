#include "ui/connections/views/diagnosis_dialog.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/certificate_dialog.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

DiagnosisDialog::DiagnosisDialog(zk::ensemble::Examiner& examiner, const zk::client::Options& options,
                                 const QString& name, QWidget* parent)
    : QDialog(parent), examiner_(examiner), options_(options), name_(name),
      table_(new Table(tr("Diagnosis steps"), {DiagnosisModel::Server}, this)), detail_(new QLabel(this)),
      verdict_(new QLabel(this)), progress_(new MovingBar(this)),
      again_(new QPushButton(tr("Run &again"), this)),
      certificate_(new QPushButton(tr("Ce&rtificate\u2026"), this)) {
    setObjectName(QStringLiteral("diagnosis"));
    setWindowTitle(tr("Diagnosis of %1").arg(name));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(880, 460);
    table_->setModel(&model_);
    table_->header()->resizeSection(DiagnosisModel::Step, zoomed(150));
    table_->header()->resizeSection(DiagnosisModel::Server, zoomed(160));
    table_->header()->resizeSection(DiagnosisModel::Outcome, zoomed(90));
    table_->header()->resizeSection(DiagnosisModel::Time, zoomed(80));
    progress_->setRange(0, 0);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("In progress"));
    for (QLabel* label : {detail_, verdict_}) {
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    detail_->setObjectName(QStringLiteral("advice"));
    detail_->setMinimumHeight(64);
    detail_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    verdict_->setObjectName(QStringLiteral("verdict"));
    again_->setObjectName(QStringLiteral("again"));
    certificate_->setObjectName(QStringLiteral("certificate"));
    auto* copy = new QPushButton(icon(QStringLiteral("copy")), tr("&Copy as text"), this);
    copy->setObjectName(QStringLiteral("copy"));
    auto* close = new QPushButton(tr("Close"), this);
    connect(again_, &QPushButton::clicked, this, &DiagnosisDialog::begin);
    connect(copy, &QPushButton::clicked, this, &DiagnosisDialog::copy);
    connect(close, &QPushButton::clicked, this, &QDialog::accept);
    connect(certificate_, &QPushButton::clicked, this, [this] {
        const auto& chain = model_.at(table_->currentIndex().row()).chain;
        (new CertificateDialog({chain.begin(), chain.end()}, this))->open();
    });
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &DiagnosisDialog::showCurrent);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(copy);
    buttons->addWidget(certificate_);
    buttons->addStretch(1);
    buttons->addWidget(again_);
    buttons->addWidget(close);
    chainTabOrder({copy, certificate_, again_, close});
    auto* column = makeDialogColumn(*this);
    column->addWidget(verdict_);
    column->addWidget(progress_);
    column->addWidget(table_, 1);
    column->addWidget(detail_);
    column->addLayout(buttons);
    begin();
}

DiagnosisDialog::~DiagnosisDialog() = default;

void DiagnosisDialog::begin() {
    examination_.reset();
    model_.clear();
    over_ = false;
    progress_->show();
    again_->setEnabled(false);
    certificate_->setEnabled(false);
    detail_->clear();
    verdict_->setText(tr("Testing the connection step by step\u2026"));
    examination_ = examiner_.examine(
        options_, guarded(this, [this](const zk::ensemble::Finding& finding) { found(finding); }),
        guarded(this, [this] { finished(); }));
}

void DiagnosisDialog::found(const zk::ensemble::Finding& finding) {
    model_.add(finding);
    if (model_.rowCount() == 1) table_->setCurrentIndex(model_.index(0, 0));
    showCurrent();
}

void DiagnosisDialog::finished() {
    over_ = true;
    progress_->hide();
    again_->setEnabled(true);
    const int problem = model_.firstProblem();
    verdict_->setText(model_.verdict());
    verdict_->setAccessibleDescription(verdict_->text());
    table_->setCurrentIndex(model_.index(std::max(problem, 0), 0));
    showCurrent();
    table_->setFocus();
}

void DiagnosisDialog::showCurrent() {
    const int row = table_->currentIndex().row();
    certificate_->setEnabled(row >= 0 && !model_.at(row).chain.empty());
    if (row < 0) return detail_->clear();
    const auto& one = model_.at(row);
    detail_->setText(one.advice.empty()
                         ? fromCore(one.result)
                         : tr("%1\n\nWhat to do: %2").arg(fromCore(one.result), fromCore(one.advice)));
}

void DiagnosisDialog::copy() {
    QGuiApplication::clipboard()->setText(model_.asText(name_));
}

} // namespace viv
