#include "ui/znode/views/stat_page.h"

#include "ui/bridge/text.h"
#include "ui/common/models/zoom.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/table.h"
#include "ui/znode/views/owned_dialog.h"

#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

StatPage::StatPage(QWidget* parent)
    : QWidget(parent), model_(new StatModel(this)), table_(new Table(tr("Stat"), {StatModel::Raw}, this)),
      showSession_(new QPushButton(tr("Show sessio&n"), this)),
      owned_(new QPushButton(tr("&Other ephemerals of this session\u2026"), this)),
      copyAll_(new QPushButton(icon(QStringLiteral("copy")), tr("&Copy all fields"), this)) {
    table_->setModel(model_);
    table_->header()->resizeSection(0, zoomed(130));
    table_->header()->resizeSection(1, zoomed(270));
    showSession_->setObjectName(QStringLiteral("showSession"));
    showSession_->setToolTip(tr("Show the session that owns this znode, with its client's address."));
    owned_->setObjectName(QStringLiteral("owned"));
    copyAll_->setObjectName(QStringLiteral("copyStat"));
    copyAll_->setToolTip(
        tr("Copy all fields, formatted and raw. To copy one field, select it and press Ctrl+C."));
    connect(showSession_, &QPushButton::clicked, this,
            [this] { Q_EMIT sessionRequested(stat_.ephemeralOwner); });
    connect(owned_, &QPushButton::clicked, this, &StatPage::showOwned);
    connect(copyAll_, &QPushButton::clicked, this, &StatPage::copyAll);
    auto* row = new PageRow(PageRow::Last::AtRightEdge);
    row->setContentsMargins(12, 0, 12, 12);
    row->addWidget(showSession_);
    row->addWidget(owned_);
    row->addWidget(copyAll_);
    shrinkBeforePageScrolls(*table_, 72);
    auto* column = makeScrollingColumn(*this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(table_, 1);
    column->addLayout(row);
    ageTimer_.setSingleShot(true);
    connect(&ageTimer_, &QTimer::timeout, this, [this] { show(stat_); });
    show({});
}

void StatPage::setSession(Session* session) {
    session_ = session;
}

void StatPage::show(const zk::jute::Stat& stat) {
    stat_ = stat;
    if (isVisible()) ageTimer_.start(1000);
    if (stat.czxid.value != 0 || stat.ctime != 0 || stat.numChildren != 0)
        model_->setStat(stat, QDateTime::currentMSecsSinceEpoch());
    showSession_->setVisible(isEphemeral(stat));
    owned_->setVisible(isEphemeral(stat));
}

void StatPage::copyAll() {
    QString text;
    for (int row = 0; row < model_->rowCount(); ++row)
        text += QStringLiteral("%1\t%2\t%3\n")
                    .arg(model_->index(row, StatModel::Field).data().toString(),
                         model_->index(row, StatModel::Readable).data().toString(),
                         model_->index(row, StatModel::Raw).data().toString());
    QGuiApplication::clipboard()->setText(text);
}

void StatPage::showOwned() {
    if (!session_ || !isEphemeral(stat_)) return;
    auto* dialog = new OwnedDialog(*session_, stat_.ephemeralOwner, this);
    connect(dialog, &OwnedDialog::openAsked, this, &StatPage::openAsked);
    dialog->open();
}

} // namespace viv
