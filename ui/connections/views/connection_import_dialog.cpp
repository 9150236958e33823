#include "ui/connections/views/connection_import_dialog.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/check_table.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

ConnectionImportDialog::ConnectionImportDialog(const ConnectionFile& file, Connections& saved,
                                               bool hasKeychain, QWidget* parent)
    : QDialog(parent), import_(new ConnectionImport(file, saved, this)),
      table_(new CheckTable(tr("Connections to import"), {ConnectionImport::kHosts}, *import_, this)),
      details_(new QLabel(this)), sshUser_(new QLineEdit(this)), passwords_(new QCheckBox(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Import connections from %1").arg(file.program));
    resize(940, 500);

    auto* hint = new QLabel(tr("Mark the production connections, which then open read-only. Importing "
                               "connects to nothing, and overwrites nothing."),
                            this);
    hint->setWordWrap(true);

    table_->setObjectName(QStringLiteral("importedConnections"));
    table_->setSelectionMode(QAbstractItemView::ExtendedSelection);
    table_->addCheckColumn(ConnectionImport::kProduction);
    table_->header()->resizeSection(ConnectionImport::kName,
                                    zoomed(import_->hasProposedGroups() ? 230 : 180));
    table_->header()->resizeSection(ConnectionImport::kHosts, zoomed(import_->hasTunnels() ? 170 : 230));
    table_->header()->resizeSection(ConnectionImport::kSsh, zoomed(170));
    table_->setColumnHidden(ConnectionImport::kSsh, !import_->hasTunnels());
    table_->header()->setStretchLastSection(true);

    details_->setObjectName(QStringLiteral("importDetails"));
    details_->setTextFormat(Qt::PlainText);
    details_->setWordWrap(true);

    passwords_->setObjectName(QStringLiteral("storePasswords"));
    passwords_->setEnabled(hasKeychain);
    passwords_->setToolTip(tr("Otherwise the passwords are discarded, and you enter them when you connect."));

    auto* options = new QHBoxLayout;
    mark_ = appendButton(*options, {}, "markProduction");
    auto* groups = new QCheckBox(tr("Use the proposed &groups"), this);
    groups->setObjectName(QStringLiteral("proposedGroups"));
    groups->setChecked(true);
    groups->setVisible(import_->hasProposedGroups());
    connect(groups, &QCheckBox::toggled, import_, &ConnectionImport::setUsesProposedGroups);
    options->addWidget(groups);
    options->addStretch();
    options->addWidget(passwords_);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    accept_ = addAcceptButton(*buttons, {}, "importConnections");

    QVBoxLayout* const column = makeDialogColumn(*this);
    column->addWidget(hint);
    column->addWidget(table_, 1);
    column->addWidget(details_);
    column->addWidget(makeSshUserRow());
    column->addLayout(options);
    column->addWidget(buttons);
    chainTabOrder({table_, sshUser_, mark_, groups, passwords_});

    connect(mark_, &QPushButton::clicked, this, &ConnectionImportDialog::markSelected);
    connect(passwords_, &QCheckBox::toggled, this, &ConnectionImportDialog::updateButtons);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(import_, &ConnectionImport::dataChanged, this, &ConnectionImportDialog::updateButtons);
    connect(table_->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ConnectionImportDialog::updateButtons);
    connect(import_, &ConnectionImport::dataChanged, this, &ConnectionImportDialog::showDetails);
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ConnectionImportDialog::showDetails);
    table_->setCurrentIndex(import_->index(std::max(0, import_->firstUnprotectedRow()), 0));
    table_->setFocus();
    updateButtons();
}

QWidget* ConnectionImportDialog::makeSshUserRow() {
    auto* const both = new QWidget(this);
    auto* const label = new QLabel(tr("SSH &user"), both);
    label->setBuddy(sshUser_);
    sshUser_->setObjectName(QStringLiteral("importSshUser"));
    sshUser_->setPlaceholderText(tr("optional: replaces the file's SSH users and omits their key files"));
    connect(sshUser_, &QLineEdit::textChanged, this,
            [this](const QString& user) { import_->setSshUser(user.trimmed()); });

    QHBoxLayout* const row = makeInnerRow(both, 12);
    row->addWidget(label);
    row->addWidget(sshUser_, 1);
    both->setVisible(import_->hasTunnels());
    return both;
}

// Shows the current row's details in full, because the column may be too narrow for them.
void ConnectionImportDialog::showDetails() {
    const QModelIndex cell = table_->currentIndex().siblingAtColumn(ConnectionImport::kDetails);
    details_->setText(cell.data().toString());
    markAsProblem(*details_, cell.data(Qt::ForegroundRole).isValid());
}

bool ConnectionImportDialog::storesPasswords() const {
    return passwords_->isChecked();
}

bool ConnectionImportDialog::areSelectedProduction() const {
    const std::vector<int> rows = table_->selectedRowNumbers();
    const auto hasState = [this](Qt::CheckState state) {
        return [this, state](int row) {
            return import_->index(row, ConnectionImport::kProduction).data(Qt::CheckStateRole) == int(state);
        };
    };
    return std::ranges::any_of(rows, hasState(Qt::Checked)) &&
           std::ranges::none_of(rows, hasState(Qt::Unchecked));
}

void ConnectionImportDialog::markSelected() {
    const int state = areSelectedProduction() ? Qt::Unchecked : Qt::Checked;
    for (const int row : table_->selectedRowNumbers())
        import_->setData(import_->index(row, ConnectionImport::kProduction), state, Qt::CheckStateRole);
}

void ConnectionImportDialog::updateButtons() {
    mark_->setText(areSelectedProduction() ? tr("Un&mark the selected rows")
                                           : tr("&Mark the selected rows as production"));
    mark_->setEnabled(table_->selectionModel()->hasSelection());
    passwords_->setText(tr("&Store %Ln passwords in the system keychain", nullptr, import_->passwordCount()));
    passwords_->setVisible(passwords_->isEnabled() && import_->passwordCount() > 0);

    const int chosen = import_->chosenCount();
    const bool addsOnlyPasswords = chosen == 0 && storesPasswords() && import_->passwordCount() > 0;
    accept_->setText(addsOnlyPasswords ? tr("Import passwords")
                                       : tr("Import %Ln connections", nullptr, chosen));
    accept_->setEnabled(chosen > 0 || addsOnlyPasswords);
}

} // namespace viv
