#include "ui/connections/views/connection_export_dialog.h"

#include "ui/common/models/check_text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/check_table.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/connections/models/connection_text.h"

#include <QDialogButtonBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace viv {
namespace {

class CheckItem : public QStandardItem {
  public:
    QVariant data(int role) const override {
        return role == Qt::AccessibleTextRole ? checkCellText(index()) : QStandardItem::data(role);
    }
};

} // namespace

ConnectionExportDialog::ConnectionExportDialog(const Connections& saved, const QStringList& ids,
                                               QWidget* parent)
    : QDialog(parent), rows_(new QStandardItemModel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Export connections"));
    resize(680, 460);

    rows_->setHorizontalHeaderLabels({QString(), tr("Name"), tr("Hosts")});
    for (int row = 0; row < saved.rowCount(); ++row) {
        const Connection& connection = connections_.emplace_back(saved.at(row));
        auto* box = new CheckItem;
        box->setCheckState(ids.isEmpty() || ids.contains(connection.id) ? Qt::Checked : Qt::Unchecked);
        rows_->appendRow(
            {box, new QStandardItem(qualifiedName(connection)), new QStandardItem(connection.hosts)});
    }

    auto* hint =
        new QLabel(tr("The file contains hosts, user names, notes and the paths of key files, but no "
                      "passwords or keys."),
                   this);
    hint->setWordWrap(true);
    auto* table = new CheckTable(tr("Connections to export"), {2}, *rows_, this);
    table->header()->resizeSection(1, zoomed(240));
    table->header()->setStretchLastSection(true);

    auto* footer = new QHBoxLayout;
    QPushButton* const all = appendButton(*footer, tr("Select &all"), "exportAll");
    QPushButton* const none = appendButton(*footer, tr("Select &none"), "exportNone");
    connect(all, &QPushButton::clicked, this, [this] { chooseAll(true); });
    connect(none, &QPushButton::clicked, this, [this] { chooseAll(false); });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    QPushButton* const accept = addAcceptButton(*buttons, {}, "exportConnections");
    footer->addWidget(buttons, 1);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    QVBoxLayout* const column = makeDialogColumn(*this);
    column->addWidget(hint);
    column->addWidget(table, 1);
    column->addLayout(footer);
    chainTabOrder({table, all, none});

    const auto showCount = [this, accept] {
        const int count = int(chosen().size());
        accept->setText(tr("Export %Ln connections…", nullptr, count));
        accept->setEnabled(count > 0);
    };
    connect(rows_, &QStandardItemModel::itemChanged, this, showCount);
    showCount();
    table->setFocus();
}

void ConnectionExportDialog::chooseAll(bool isChosen) {
    for (int row = 0; row < rows_->rowCount(); ++row)
        rows_->item(row)->setCheckState(isChosen ? Qt::Checked : Qt::Unchecked);
}

std::vector<Connection> ConnectionExportDialog::chosen() const {
    std::vector<Connection> found;
    for (int row = 0; row < rows_->rowCount(); ++row)
        if (rows_->item(row)->checkState() == Qt::Checked) found.push_back(connections_[std::size_t(row)]);
    return found;
}

} // namespace viv
