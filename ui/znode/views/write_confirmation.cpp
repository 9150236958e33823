#include "ui/znode/views/write_confirmation.h"

#include "ui/bridge/session.h"
#include "ui/bridge/text.h"
#include "ui/common/views/cut_label.h"
#include "ui/common/views/style.h"

#include <QDialog>
#include <QDialogButtonBox>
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
    QObject::connect(dialog, &QDialog::accepted, &parent, std::move(confirmed));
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
    auto* target = new CutLabel(session.describe(fromUtf8(path)), &dialog);
    target->setObjectName(QStringLiteral("writeTarget"));
    target->setProperty("problem", session.isProduction());
    QFont font = target->font();
    font.setWeight(QFont::DemiBold);
    target->setFont(font);
    dialog.setAccessibleDescription(target->text());
    static_cast<QVBoxLayout*>(dialog.layout())->insertWidget(0, target);
}

void confirmZnodeWrite(QWidget& parent, const Session& session, const std::string& path,
                       const QString& question, const QString& action, std::function<void()> write) {
    if (!session.isProduction()) return write();
    QDialog* dialog = makeConfirmation(parent, question, action, std::move(write));
    addWriteTarget(*dialog, session, path);
    dialog->open();
}

} // namespace viv
