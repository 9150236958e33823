#include "ui/changes/views/write_confirmation.h"

#include "plan/follow_up.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_permit.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/value/models/compare_text.h"
#include "ui/value/views/diff_dialog.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

static QDialog* makeConfirmation(QWidget& parent, const QString& question, const QString& action,
                                 std::function<void()> confirmed) {
    auto* dialog = new QDialog(&parent);
    dialog->setObjectName(QStringLiteral("confirmation"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(action);

    auto* text = new QLabel(question, dialog);
    text->setWordWrap(true);
    text->setMinimumWidth(340);

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, dialog);
    QPushButton* confirm = buttons->addButton(action, QDialogButtonBox::AcceptRole);
    confirm->setObjectName(QStringLiteral("confirmAction"));
    makePrimary(*confirm);

    auto* column = makeDialogColumn(*dialog);
    column->addWidget(text);
    column->addWidget(buttons);
    confirm->setDefault(true);
    confirm->setFocus();

    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    if (confirmed) QObject::connect(dialog, &QDialog::accepted, &parent, std::move(confirmed));
    return dialog;
}

QDialog* openConfirmation(QWidget& parent, const QString& question, const QString& action,
                          std::function<void()> confirmed) {
    QDialog* dialog = makeConfirmation(parent, question, action, std::move(confirmed));
    dialog->open();
    return dialog;
}

void addWriteTarget(QDialog& dialog, const Session& session, const std::string& path) {
    if (session.name().isEmpty()) return;
    auto* target = new ElidedLabel(session.describe(fromUtf8(path)), &dialog);
    target->setObjectName(QStringLiteral("writeTarget"));
    target->setProperty("problem", session.isProduction());
    QFont font = target->font();
    font.setWeight(QFont::DemiBold);
    target->setFont(font);
    dialog.setAccessibleDescription(target->text());
    static_cast<QVBoxLayout*>(dialog.layout())->insertWidget(0, target);
}

void addFollowUp(QDialog& dialog, const std::string& path, std::string_view value) {
    const zk::Sentence followUp = zk::plan::followUpOf(path, value);
    if (!followUp) return;

    auto* banner = new QFrame(&dialog);
    markAsBanner(*banner);
    auto* note = new QLabel(fromCore(followUp), banner);
    note->setObjectName(QStringLiteral("followUp"));
    note->setWordWrap(true);
    note->setMinimumWidth(200); // A long path must not widen the dialog.
    note->setTextInteractionFlags(Qt::TextSelectableByMouse);
    (new QVBoxLayout(banner))->addWidget(note);

    auto* column = static_cast<QVBoxLayout*>(dialog.layout());
    column->insertWidget(column->count() - 1, banner);
}

void openWriteWarning(QWidget& parent, const Session& session, const std::string& path,
                      const QString& warning, const QString& action, std::function<void()> write) {
    QDialog* dialog = makeConfirmation(parent, warning, action, std::move(write));
    addWriteTarget(*dialog, session, path);

    auto* const confirm = dialog->findChild<QPushButton*>(QStringLiteral("confirmAction"));
    confirm->setProperty("danger", true);
    makePrimary(*confirm); // This applies the property.
    QPushButton* const cancel = dialog->findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Cancel);
    cancel->setDefault(true);
    cancel->setFocus();

    dialog->resize(480, dialog->heightForWidth(480));
    dialog->open();
}

QWidget* makeChangeView(const TextChange& change, QWidget* parent) {
    auto* view = new QWidget(parent);
    auto* count = new QLabel(DiffDialog::tr("Comparing\u2026"), view);
    count->setObjectName(QStringLiteral("differenceCount"));
    auto* lines = new CodeEditor(DiffDialog::tr("Changes, line by line"), view);
    lines->setReadOnly(true);

    auto* column = makeInnerColumn(view, 6);
    column->addWidget(count);
    column->addWidget(lines, 1);

    BackgroundTask::run(
        comparisonCostOf(change.before.revealed.size() + change.after.revealed.size()), lines,
        [change] { return differencesOf(change); },
        [count, lines](const Differences& found) {
            count->setText(differenceCountText(found));
            showDifferences(*lines, found);
        });
    return view;
}

static void addChangeView(QDialog& dialog, const TextChange& change) {
    static_cast<QVBoxLayout*>(dialog.layout())->insertWidget(1, makeChangeView(change, &dialog), 1);
    dialog.resize(640, 440);
}

void confirmZnodeWrite(QWidget& parent, const Session& session, const std::string& path,
                       const QString& question, const QString& action, std::function<void()> write,
                       const std::optional<TextChange>& change) {
    if (!session.isProduction()) return write();
    QDialog* dialog = makeConfirmation(parent, question, action, std::move(write));
    if (change) addChangeView(*dialog, *change);
    addWriteTarget(*dialog, session, path);
    dialog->open();
}

void makeUnlockButton(QPushButton& button) {
    button.setObjectName(QStringLiteral("unlock"));
    button.setText(QCoreApplication::translate("WriteConfirmation", "U&nlock and apply"));
    button.setToolTip(QCoreApplication::translate(
        "WriteConfirmation", "Permit only this change. The connection stays read-only."));
    button.setDefault(false);
    button.setAutoDefault(false);
}

void writeWhenAccepted(QDialog& dialog, Session& session, PermittedWrite write) {
    const bool unlocks = needsPermit(session);
    if (unlocks) {
        for (QPushButton* button : dialog.findChildren<QPushButton*>())
            if (button->isDefault()) makeUnlockButton(*button);
        // A button box makes its accepting button the default unless another one is.
        if (const auto* box = dialog.findChild<QDialogButtonBox*>())
            box->button(QDialogButtonBox::Cancel)->setDefault(true);
        ignoreEnter(dialog); // Ctrl+S and Enter must not override the lock out of habit.
    }

    QObject::connect(&dialog, &QDialog::accepted, &session, [&session, unlocks, write = std::move(write)] {
        write(unlocks ? WritePermit::grant(session) : WritePermit());
    });
}

void confirmPermittedWrite(QWidget& parent, Session& session, const std::string& path,
                           const QString& question, const QString& action, PermittedWrite write,
                           const TextChange& change) {
    QDialog* dialog = makeConfirmation(parent, question, action, {});
    addChangeView(*dialog, change);
    addWriteTarget(*dialog, session, path);
    writeWhenAccepted(*dialog, session, std::move(write));
    dialog->open();
}

} // namespace viv
