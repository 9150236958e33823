#include "ui/labs/views/lab_settings_dialog.h"

#include "ensemble/lab_settings.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/secret_field.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/labs/models/labs_model.h"
#include "ui/labs/views/listen_field.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

#include <algorithm>

namespace viv {

using zk::ensemble::ServerView;

LabSettingsDialog::LabSettingsDialog(OpenLab& lab, QWidget* parent)
    : QDialog(parent), lab_(&lab), before_(lab.ensemble()->view()), model_(before_),
      port_(new QSpinBox(this)), listen_(new ListenField(zk::ensemble::listenAddressOf(before_), this)),
      filter_(new QLineEdit(this)), value_(new QLineEdit(this)),
      table_(new Table(tr("Server settings"), {}, this)), ports_(new QLabel(this)),
      description_(new QLabel(this)), status_(new QLabel(this)) {
    setWindowTitle(tr("Settings of lab “%1”").arg(lab.name()));
    setAttribute(Qt::WA_DeleteOnClose);

    filter_->setObjectName(QStringLiteral("settingFilter"));
    filter_->setAccessibleName(tr("Search the settings"));
    filter_->setPlaceholderText(tr("Search the keys of zoo.cfg and their descriptions"));

    table_->setObjectName(QStringLiteral("labSettings"));
    table_->setModel(&model_);
    table_->setEmptyText(tr("No setting matches. The lab manages its own directories and list of servers."));
    table_->header()->resizeSection(LabSettingsModel::Key, zoomed(340));
    table_->header()->resizeSection(LabSettingsModel::Value, zoomed(150));

    status_->setObjectName(QStringLiteral("settingsStatus"));
    status_->setWordWrap(true);
    makeQuiet(*status_);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    apply_ = addAcceptButton(*buttons, tr("&Apply changes"), "applySettings");

    auto* column = makeDialogColumn(*this);
    column->addLayout(makePorts());
    column->addWidget(filter_);
    column->addWidget(table_, 1);
    column->addLayout(makeEditor());
    column->addWidget(status_);
    column->addWidget(buttons);
    chainTabOrder({listen_->chainAfter(port_), filter_, table_, value_, reset_});

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(apply_, &QPushButton::clicked, this, &LabSettingsDialog::apply);
    connect(&lab, &QObject::destroyed, this, &QDialog::reject);
    connect(port_, &QSpinBox::valueChanged, this, &LabSettingsDialog::refresh);
    connect(listen_, &ListenField::changed, this, &LabSettingsDialog::refresh);
    connect(&model_, &QAbstractItemModel::dataChanged, this, &LabSettingsDialog::refresh);

    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &LabSettingsDialog::showCurrent);
    connect(table_, &QTreeView::doubleClicked, value_, qOverload<>(&QWidget::setFocus));
    connect(filter_, &QLineEdit::textChanged, this, [this](const QString& text) {
        model_.setFilter(text.trimmed());
        table_->setCurrentIndex(model_.index(0, 0));
        showCurrent();
    });

    table_->setCurrentIndex(model_.index(0, 0));
    filter_->setFocus();
    refresh();
    resize(720, 580);
}

QLayout* LabSettingsDialog::makePorts() {
    port_->setObjectName(QStringLiteral("port"));
    port_->setRange(1, UINT16_MAX + 1 - int(before_.servers.size()));
    port_->setValue(before_.servers.front().clientPort);
    port_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    port_->setFixedWidth(zoomed(80));

    makeQuiet(*ports_);
    ports_->setWordWrap(true);
    listen_->setAuthenticates(before_.setup.authenticates);

    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(port_);
    row->addWidget(ports_, 1);
    auto* label = new QLabel(tr("First client &port"), this);
    label->setBuddy(port_);

    auto* form = new QFormLayout;
    form->setHorizontalSpacing(12);
    form->setVerticalSpacing(8);
    form->addRow(label, row);
    form->addRow(tr("Network"), listen_);
    return form;
}

QLayout* LabSettingsDialog::makeEditor() {
    description_->setObjectName(QStringLiteral("settingDescription"));
    description_->setWordWrap(true);
    description_->setAlignment(Qt::AlignTop);
    description_->setMinimumHeight(2 * fontMetrics().lineSpacing()); // The table then keeps its height.

    value_->setObjectName(QStringLiteral("settingValue"));
    value_->setFont(fixedFont());
    value_->setPlaceholderText(tr("Not set"));
    auto* label = new QLabel(tr("&Value"), this);
    label->setBuddy(value_);

    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(label);
    row->addWidget(value_, 1);
    reset_ = appendButton(*row, tr("&Restore default"), "resetSetting");

    connect(reset_, &QPushButton::clicked, this, [this] {
        value_->setFocus(); // The button is about to be disabled.
        value_->clear();
    });
    connect(value_, &QLineEdit::textChanged, this, [this](const QString& text) {
        reset_->setEnabled(!text.isEmpty());
        if (const QModelIndex current = table_->currentIndex(); current.isValid())
            model_.setValue(current.row(), text);
    });

    auto* column = new QVBoxLayout;
    column->addWidget(description_);
    column->addLayout(row);
    return column;
}

void LabSettingsDialog::showCurrent() {
    const QModelIndex current = table_->currentIndex();
    const auto setting = current.isValid() ? model_.at(current.row()) : LabSettingsModel::Setting();
    description_->setText(setting.description);
    value_->setEnabled(current.isValid());
    setSecret(*value_, setting.isSecret);
    value_->setText(setting.value);
    reset_->setEnabled(!setting.value.isEmpty());
}

zk::ensemble::LabChange LabSettingsDialog::change() const {
    zk::ensemble::LabChange change{model_.changes()};
    if (listen_->address() != zk::ensemble::listenAddressOf(before_))
        change.listenAddress = listen_->address();
    if (port_->value() != before_.servers.front().clientPort)
        change.clientPort = std::uint16_t(port_->value());
    return zk::ensemble::withShownValues(change, before_, currentView());
}

zk::ensemble::EnsembleView LabSettingsDialog::currentView() const {
    return lab_ && lab_->ensemble() != nullptr ? lab_->ensemble()->view() : before_;
}

// Returns the first warning about the edits or the lab, if there is one, and what applying the edits does.
QString LabSettingsDialog::advice() const {
    const bool runs = std::ranges::any_of(before_.servers, zk::ensemble::isRunning, &ServerView::state);
    const QString effect =
        runs ? tr("Applying changes restarts the running servers, one at a time if the quorum allows it.")
             : tr("The changes take effect when the servers start.");

    auto warnings = zk::ensemble::disabledFeatureWarnings(model_.changes(), before_.setup.settings);
    if (warnings.empty()) warnings = zk::ensemble::configurationWarnings(currentView());
    return warnings.empty() ? effect : fromCore(warnings.front()) + u'\n' + effect;
}

void LabSettingsDialog::refresh() {
    const zk::ensemble::LabChange wanted = change();
    std::vector<std::uint16_t> ports;
    for (const ServerView& server : before_.servers)
        ports.push_back(wanted.clientPort ? std::uint16_t(*wanted.clientPort + ports.size())
                                          : server.clientPort);
    ports_->setText(tr("Client ports: %1").arg(portsText(ports)));

    const QString problem = model_.problem();
    if (formLock_.isLocked())
        status_->setText(tr("Applying the changes…"));
    else
        status_->setText(problem.isEmpty() ? advice() : problem);
    markAsProblem(*status_, !problem.isEmpty());
    apply_->setEnabled(!formLock_.isLocked() && problem.isEmpty() && listen_->isValid() &&
                       wanted != zk::ensemble::LabChange());
}

void LabSettingsDialog::apply() {
    if (!lab_) return;
    formLock_.lock({port_, listen_, filter_, table_, value_, reset_});
    refresh();

    // If the dialog has been closed by then, the lab reports a failure as it does for other commands.
    lab_->ensemble()->configure(change(), [self = QPointer(this), lab = lab_](const QString& problem) {
        if (!self) {
            if (lab && !problem.isEmpty()) Q_EMIT lab->operationFailed(problem);
            return;
        }
        if (problem.isEmpty()) return self->accept();

        self->formLock_.unlock();
        self->refresh();
        self->status_->setText(problem);
        markAsProblem(*self->status_, true);
    });
}

} // namespace viv
