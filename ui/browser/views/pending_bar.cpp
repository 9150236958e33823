#include "ui/browser/views/pending_bar.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/znode/views/node_page.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace viv {

PendingBar::PendingBar(Browser& browser) : QFrame(&browser), browser_(browser), text_(new QLabel(this)) {
    setObjectName(QStringLiteral("labHint")); // For the style sheet.
    announceAsBanner(*this);
    text_->setObjectName(QStringLiteral("pendingCount"));
    text_->setWordWrap(true);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 4, 12, 4);
    row->addWidget(text_, 1);
    edit_ = appendButton(*row, tr("Edit pending value"), "editPending");
    edit_->setToolTip(tr("Move the value back into the editor, and merge it if the znode has changed"));
    const QPushButton* commit = appendButton(*row, tr("Review and commit…"), "reviewPending");

    connect(edit_, &QPushButton::clicked, this, &PendingBar::editPendingValue);
    connect(commit, &QPushButton::clicked, this, [this] { reviewPendingChanges(browser_.tree()); });
    connect(&browser, &Browser::unsavedChanged, this, &PendingBar::refresh);
    connect(&browser, &Browser::opened, this, &PendingBar::refresh);
    refresh();
}

void PendingBar::refresh() {
    Session* const session = browser_.session();
    if (session == nullptr || PendingChanges::of(*session).rowCount() == 0) return hide();

    const PendingChanges& pending = PendingChanges::of(*session);
    const std::string& path = browser_.tree().openPath();
    const bool hasValue = pending.rowOf(path) >= 0;
    text_->setText(oneAfterTheOther(
        {tr("%Ln changes are pending.", nullptr, pending.rowCount()), pending.sentText(),
         hasValue ? tr("The editor does not show this znode's pending value.") : QString()}));
    edit_->setVisible(hasValue);
    edit_->setEnabled(!pending.underWay() && !Drafts::of(*session).paths().contains(path));
    show();
}

void PendingBar::editPendingValue() {
    const std::string path = browser_.tree().openPath();
    browser_.page().openInEditor(path);
    PendingChanges::of(*browser_.session()).returnToEditor(path);
}

} // namespace viv
