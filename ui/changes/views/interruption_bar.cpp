#include "ui/changes/views/interruption_bar.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/style.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

InterruptionBar::InterruptionBar(Session& session, QWidget* parent)
    : QFrame(parent), session_(&session), text_(new QLabel(this)),
      finish_(new QPushButton(tr("Finish\u2026"), this)),
      rollBack_(new QPushButton(tr("Roll back\u2026"), this)), dismiss_(new QPushButton(this)) {
    markAsBanner(*this);
    setAccessibleName(tr("Interrupted operation"));
    text_->setObjectName(QStringLiteral("interruption"));
    text_->setWordWrap(true);
    finish_->setObjectName(QStringLiteral("finishOperation"));
    makePrimary(*finish_);
    rollBack_->setObjectName(QStringLiteral("rollBackOperation"));
    dismiss_->setObjectName(QStringLiteral("dismissOperation"));

    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    for (QPushButton* button : {finish_, rollBack_, dismiss_})
        buttons->addWidget(button);
    buttons->addStretch(1);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 6, 12, 6);
    column->addWidget(text_);
    column->addLayout(buttons);

    Journal* const journal = &Journal::of(session);
    connect(finish_, &QPushButton::clicked, this, &InterruptionBar::finishRequested);
    connect(rollBack_, &QPushButton::clicked, journal, &Journal::rollBack);
    connect(dismiss_, &QPushButton::clicked, journal, &Journal::discardInterruption);
    connect(journal, &Journal::interruptionChanged, this, &InterruptionBar::refresh);
    connect(&session, &Session::lockChanged, this, &InterruptionBar::refresh);
    refresh();
}

void InterruptionBar::refresh() {
    if (!session_ || !Journal::of(*session_).interruption()) return hide();

    const Journal::Interruption& found = Journal::of(*session_).interruption().value();
    const Operation& operation = found.operation;
    const zk::undo::OperationLog::Omissions omitted = found.log->omitted;
    // A deletion and a change of ACLs save the previous state only if the user asks for it.
    const bool isCopyOptional =
        operation.origin.kind == Journal::Kind::SetAcl || (operation.deletes() && !operation.isMove());
    const bool hasNoCopy = found.change == 0 && isCopyOptional;
    const bool isOneRequest = operation.isOneRequest;
    const bool leavesChoice = !isOneRequest || found.changed + found.unknown > 0;
    const bool locked = session_->readOnly(), isChecked = found.unknown == 0;

    QString progress = tr("Znodes changed so far: %1.").arg(countText(found.changed));
    if (!isChecked)
        progress = tr("Znodes known to have changed: %1. Znodes that may have changed, but cannot be read: "
                      "%2. To check them, authenticate as a user who can read them.")
                       .arg(countText(found.changed), countText(found.unknown));
    else if (omitted.any())
        progress =
            tr("Znodes known to have changed: %1. Others may have changed too, and cannot be rolled back, "
               "because secrets and protected values could not be logged without a keychain.")
                .arg(countText(found.changed));
    else if (operation.isSequential)
        progress =
            tr("The result is unknown, because the server chooses the name of a sequential znode. Look "
               "for the znode before you create it again.");
    else if (found.mayStillArrive)
        progress = tr("The result is unknown, because the server may still apply the change. The console "
                      "keeps checking until the previous session has expired.");
    else if (isOneRequest && found.changed > 0)
        progress = tr("The server has applied it.");
    else if (isOneRequest)
        progress = tr("It was not applied, or has been overwritten since.");
    else if (found.uncertain > 0)
        progress = tr("Znodes known to have changed: %1. Znodes that may have changed, and that another "
                      "client may have "
                      "modified or deleted since: %2.")
                       .arg(countText(found.changed - found.uncertain), countText(found.uncertain));
    else if (hasNoCopy)
        progress = tr("The operation cannot be rolled back, because the previous state was not saved.");

    text_->setText(oneAfterTheOther(
        {interruptionText(found.operation, session_->describe(rootsText(found.operation.roots))), progress,
         locked && leavesChoice ? tr("Unlock the connection to finish or roll back.") : QString()}));
    setAccessibleDescription(text_->text());

    finish_->setVisible(!isOneRequest && !omitted.intents);
    finish_->setEnabled(!locked);
    rollBack_->setVisible(leavesChoice);
    const bool isFullyKnown = isChecked && !omitted.any();
    rollBack_->setEnabled(!locked && !hasNoCopy && (isFullyKnown || found.change != 0));
    dismiss_->setVisible(!found.mayStillArrive);
    dismiss_->setText(isChecked ? tr("Leave as is") : tr("Discard recovery data"));
    dismiss_->setToolTip(isChecked
                             ? tr("Make no changes now. The changes already made stay in the undo history.")
                             : tr("Changes to the znodes that cannot be read can then no longer be undone."));
    show();
}

} // namespace viv
