#include "ui/tree/views/path_list_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QAbstractTableModel>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

// Translates only the rows that are shown, because a list can have hundreds of thousands.
class PathListModel : public QAbstractTableModel {
  public:
    PathListModel(std::vector<PathListDialog::Row> rows, QObject* owner)
        : QAbstractTableModel(owner), rows_(std::move(rows)) {}

    int rowCount(const QModelIndex& above) const override { return above.isValid() ? 0 : int(rows_.size()); }
    int columnCount(const QModelIndex& above) const override { return above.isValid() ? 0 : 2; }
    QVariant data(const QModelIndex& cell, int role) const override {
        if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
        const PathListDialog::Row& row = rows_[std::size_t(cell.row())];
        return cell.column() == 0 ? fromUtf8(row.path) : fromCore(row.status);
    }
    QVariant headerData(int section, Qt::Orientation, int role) const override {
        if (role != Qt::DisplayRole) return {};
        return section == 0 ? PathListDialog::tr("Path") : PathListDialog::tr("Status");
    }

  private:
    const std::vector<PathListDialog::Row> rows_;
};

} // namespace

std::vector<PathListDialog::Row>
PathListDialog::rowsOf(const std::vector<zk::subtrees::Omission>& omissions) {
    std::vector<Row> rows;
    for (const bool expected : {false, true})
        for (const zk::subtrees::Omission& omission : omissions)
            if (omission.expected == expected)
                rows.push_back({omission.path, zk::Core::tr("Skipped: %1", omission.reason)});
    return rows;
}

PathListDialog::PathListDialog(const QString& title, const QString& text, std::vector<Row> rows,
                               QWidget* parent)
    : QDialog(parent) {
    setWindowTitle(title);
    setAttribute(Qt::WA_DeleteOnClose);
    resize(960, 420);

    auto* detail = new QLabel(text, this);
    detail->setObjectName(QStringLiteral("detail"));
    detail->setWordWrap(true);

    auto* list = new Table(title, {0}, this);
    list->setModel(new PathListModel(std::move(rows), this));
    list->resizeColumnToContents(0);
    list->header()->resizeSection(0, std::clamp(list->columnWidth(0), 160, 480));

    buttons_ = new QDialogButtonBox(QDialogButtonBox::Close, this);
    connect(buttons_, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto* column = makeDialogColumn(*this);
    column->addWidget(detail);
    column->addWidget(list, 1);
    column->addWidget(buttons_);
    buttons_->button(QDialogButtonBox::Close)->setDefault(true);
}

void PathListDialog::addChoice(const QString& text, const char* name, bool isSafe,
                               const std::function<void()>& chosen) {
    QPushButton* button = buttons_->addButton(text, QDialogButtonBox::AcceptRole);
    button->setObjectName(QString::fromLatin1(name));
    buttons_->setStandardButtons(QDialogButtonBox::Cancel);
    QPushButton* onEnter = isSafe ? button : buttons_->button(QDialogButtonBox::Cancel);
    onEnter->setDefault(true);
    if (isSafe) makePrimary(*button);
    connect(button, &QPushButton::clicked, this, [this, chosen] {
        accept();
        chosen();
    });
}

} // namespace viv
