#include "ui/changes/views/remainder_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace viv {

RemainderDialog::RemainderDialog(const QString& source, const zk::acts::Remainder& remainder,
                                 const QString& problem, QWidget* parent)
    : QDialog(parent) {
    constexpr std::size_t kMaxRows = 5000; // For each of the two lists.
    setWindowTitle(tr("Incomplete move"));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(640, 400);
    auto* rows = new QStandardItemModel(this);
    rows->setHorizontalHeaderLabels({tr("Path"), tr("Status")});
    const auto add = [rows](const std::vector<std::string>& paths, const QString& status) {
        for (std::size_t at = 0; at < paths.size() && at < kMaxRows; ++at)
            rows->appendRow({new QStandardItem(fromUtf8(paths[at])), new QStandardItem(status)});
    };
    add(remainder.modified, tr("modified after it was copied"));
    add(remainder.onlyAtSource, tr("not copied"));
    const std::size_t differing = remainder.modified.size() + remainder.onlyAtSource.size();
    auto* detail = new QLabel(this);
    detail->setObjectName(QStringLiteral("detail"));
    detail->setWordWrap(true);
    detail->setText(oneAfterTheOther(
        {tr("Znodes remaining at %1: %2. Not copied: %3. Modified after copying: %4. Copied but not deleted: "
            "%5.")
             .arg(source, countText(remainder.znodes), countText(remainder.onlyAtSource.size()),
                  countText(remainder.modified.size()), countText(remainder.znodes - differing)),
         problem, tr("To transfer the rest, repeat the move. Ephemeral znodes cannot be moved.")}));
    auto* list = new Table(tr("Znodes that differ from the destination"), {0}, this);
    list->setModel(rows);
    list->header()->resizeSection(0, zoomed(360));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* column = makeDialogColumn(*this);
    column->addWidget(detail);
    column->addWidget(list, 1);
    column->addWidget(buttons);
}

} // namespace viv
