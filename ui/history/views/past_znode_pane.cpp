#include "ui/history/views/past_znode_pane.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/history/models/history_moments.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/views/versions_page.h"
#include "ui/value/models/acl_model.h"
#include "ui/znode/views/acl_table.h"
#include "ui/znode/views/stat_page.h"
#include "ui/znode/views/value_bar.h"
#include "ui/znode/views/value_editor.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QVBoxLayout>

namespace viv {

PastZnodePane::PastZnodePane(OpenDirectory& directory, QWidget* parent) : QWidget(parent), open_(directory) {
    makePages();
    makeHead();
    auto* column = makeInnerColumn(this, 0);
    column->addWidget(head_);
    column->addWidget(pages_, 1);
    setMinimumWidth(320);

    connect(tabs_, &QTabBar::currentChanged, this, &PastZnodePane::showPage);
    connect(&open_, &OpenDirectory::aboutToChangeTree, this, [this] {
        leave();
        stat_->setSession(nullptr);
        showMessage(tr("The tree is not ready yet."));
    });
    for (const auto signal :
         {&OpenDirectory::treeChanged, &OpenDirectory::zxidChanged, &OpenDirectory::directoryChanged})
        connect(&open_, signal, this, &PastZnodePane::refresh);
    connect(&open_, &OpenDirectory::zxidChanged, this, [this] { restoreAt_.reset(); });
    connect(&open_, &OpenDirectory::treeChanged, this, &PastZnodePane::continueRestore);

    showMessage({});
}

void PastZnodePane::makeHead() {
    head_ = new QWidget(this);
    title_ = new ElidedLabel(head_);
    title_->setObjectName(QStringLiteral("pastPath"));
    title_->setFont(scaled(fixedFont(), 1.1));
    title_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);

    restore_ = new QPushButton(head_);
    restore_->setObjectName(QStringLiteral("restore"));
    restore_->setAutoDefault(true); // Enter presses it while it has the focus.
    makePrimary(*restore_);
    connect(restore_, &QPushButton::clicked, this, &PastZnodePane::requestRestore);

    tabs_ = new QTabBar(head_);
    tabs_->setObjectName(QStringLiteral("pastTabs"));
    tabs_->setAccessibleName(tr("Znode pages"));
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);
    for (const QString& name : {tr("Value"), tr("Stat"), tr("ACL"), tr("History")})
        tabs_->addTab(name);

    summary_ = new ElidedLabel(head_);
    summary_->setObjectName(QStringLiteral("pastSummary"));
    summary_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeQuiet(*summary_);

    valueBar_ = new ValueBar(*editor_, head_);
    connect(pages_, &QStackedWidget::currentChanged, this,
            [this] { valueBar_->setVisible(pages_->currentWidget() == editor_); });

    auto* hairline = new QFrame(head_);
    hairline->setObjectName(QStringLiteral("hairline"));
    hairline->setFixedHeight(1);

    auto* first = new QHBoxLayout;
    first->setContentsMargins(12, 6, 12, 0);
    first->setSpacing(12);
    first->addWidget(title_, 1);
    first->addWidget(restore_);

    auto* second = new QHBoxLayout;
    second->setContentsMargins(0, 0, 12, 0);
    second->addWidget(tabs_);
    second->addWidget(summary_, 1);
    second->addWidget(valueBar_);

    auto* column = makeInnerColumn(head_, 0);
    column->addLayout(first);
    column->addLayout(second);
    column->addWidget(hairline);
}

void PastZnodePane::makePages() {
    pages_ = new QStackedWidget(this);
    pages_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    pages_->setMinimumHeight(2 * zoomed(kRowHeight) + 8);

    editor_ = new ValueEditor(pages_);

    stat_ = new StatPage(pages_);
    connect(stat_, &StatPage::openAsked, this, &PastZnodePane::znodeRequested);
    connect(stat_, &StatPage::sessionRequested, this, &PastZnodePane::sessionRequested);
    stat_->findChild<QPushButton*>(QStringLiteral("showSession"))
        ->setToolTip(tr("Show the transactions of the session that owns this znode."));

    acl_ = new AclModel(this);
    auto* entries = new AclTable(*acl_, pages_);
    entries->setObjectName(QStringLiteral("pastAcl"));

    versions_ = new VersionsPage(pages_);
    connect(versions_, &VersionsPage::treeRequested, this, &PastZnodePane::treeRequested);

    message_ = new QLabel(pages_);
    message_->setObjectName(QStringLiteral("pastMessage"));
    message_->setWordWrap(true);
    message_->setAlignment(Qt::AlignCenter);
    message_->setContentsMargins(24, 0, 24, 0);
    makeQuiet(*message_);

    for (QWidget* page : std::initializer_list<QWidget*>{editor_, stat_, entries, versions_, message_})
        pages_->addWidget(page);
}

void PastZnodePane::setViewChoices(ViewChoices* choices) {
    choices_ = choices;
    editor_->setChoices(choices);
    versions_->setViewChoices(choices);
}

void PastZnodePane::open(const std::string& path) {
    if (std::exchange(path_, path) == path) return;
    restoreAt_.reset();
    leave();
    title_->setText(singleLineText(path_));
    refresh();
}

void PastZnodePane::leave() {
    if (edit_) edit_->disconnect(this);
    edit_ = nullptr;
    editor_->freeze();
}

void PastZnodePane::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void PastZnodePane::refresh() {
    if (!isVisible() || path_.empty()) return;
    versions_->showVersions(open_.directory(), path_);
    versions_->setMoment(open_.zxid());
    if (open_.session() == nullptr) return showMessage(tr("The tree is not ready yet."));
    if (!edit_) read();
}

void PastZnodePane::read() {
    stat_->setSession(open_.session());
    ZnodeEdits& edits = ZnodeEdits::of(*open_.session());
    edits.setChoices(choices_);
    edit_ = &edits.open(path_);

    connect(edit_, &ZnodeEdit::aclRead, this, [this](const ZnodeEdit::AclRead& reply) {
        acl_->setAcl(reply.acl ? reply.acl->acl : std::vector<zk::jute::Acl>());
    });
    connect(edit_, &ZnodeEdit::loaded, this, [this](const zk::jute::Stat& stat) {
        stat_->show(stat);
        editor_->display(*edit_, tr("This is the value at %1. It is read-only.").arg(zxidText(open_.zxid())));
        showMessage({});
        summary_->setText(
            tr("version %1 · %2").arg(QString::number(stat.version), sizeText(stat.dataLength)));
    });

    connect(edit_, &ZnodeEdit::readFailed, this, [this](const zk::Error& error) {
        if (zk::client::toErrorCode(error) != zk::jute::ErrorCode::NoNode)
            return showMessage(failureSentence(OperationType::Read, path_, error));
        showMessage(tr("This znode does not exist at %1. The History tab shows when it existed.")
                        .arg(zxidText(open_.zxid())));
        summary_->setText(tr("does not exist at this moment"));
    });
}

void PastZnodePane::showMessage(const QString& message) {
    summary_->clear();
    message_->setText(!path_.empty()
                          ? message
                          : tr("Select a znode to see its value and its history.\n\nTo get deleted "
                               "data back, click “Find deleted znodes”, or a red bar in the timeline."));
    showPage();
}

void PastZnodePane::showPage() {
    head_->setVisible(!path_.empty());
    const bool available =
        message_->text().isEmpty() || (tabs_->currentIndex() == HistoryTab && !path_.empty());
    pages_->setCurrentIndex(available ? tabs_->currentIndex() : pages_->indexOf(message_));
}

void PastZnodePane::setRestore(const std::string& path, const QString& refusal) {
    restorePath_ = path;
    restore_->setEnabled(refusal.isEmpty());
    restore_->setToolTip(refusal.isEmpty()
                             ? tr("Copy %1 and its descendants, as they were at this moment, to a "
                                  "connection.\nYou see a preview before anything is written.")
                                   .arg(singleLineText(path))
                             : refusal);
    labelRestore();
}

// A restore copies from the displayed tree, so the tree first moves to the selected version.
void PastZnodePane::requestRestore() {
    if (tabs_->currentIndex() != HistoryTab || !versions_->hasSelectedAnotherVersion()) {
        Q_EMIT restoreRequested(std::string(restorePath_));
        return;
    }

    versions_->requestTree([this](zk::Zxid zxid) {
        restoreAt_ = zxid;
        continueRestore();
    });
}

void PastZnodePane::continueRestore() {
    if (!open_.tree() || restoreAt_ != open_.tree()->zxid()) return;
    restoreAt_.reset();
    Q_EMIT restoreRequested(std::string(path_));
}

void PastZnodePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    labelRestore();
}

void PastZnodePane::labelRestore() {
    constexpr int kWidthForLongLabel = 600;
    const QString path =
        restore_->fontMetrics().elidedText(singleLineText(restorePath_), Qt::ElideMiddle, width() / 4);
    restore_->setText(
        (width() >= kWidthForLongLabel ? tr("Res&tore %1 to a connection…") : tr("Res&tore %1…"))
            .arg(withoutKeys(path)));
}

} // namespace viv
