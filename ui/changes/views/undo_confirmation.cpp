#include "ui/changes/views/undo_confirmation.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/value/models/hex_text.h"
#include "ui/value/models/text_encoding.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/znode/models/acl_model.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace viv {
namespace {

struct UndoConfirmation {
    Q_DECLARE_TR_FUNCTIONS(UndoConfirmation)
};

QString undoQuestion(Journal::Kind kind) {
    switch (kind) {
    case Journal::Kind::Acl: return UndoConfirmation::tr("Restore the previous ACL of %1?");
    case Journal::Kind::Quota: return UndoConfirmation::tr("Restore the previous quota of %1?");
    case Journal::Kind::Delete: return UndoConfirmation::tr("Restore the deleted znode %1?");
    default: return UndoConfirmation::tr("Restore the previous value of %1?");
    }
}

void openUndoConfirmation(Session& session, int id, const std::string& now, const std::string& restored,
                          QWidget* parent) {
    Journal& journal = Journal::of(session);
    const zk::undo::Change* change = journal.change(id);
    if (change == nullptr) return;
    const QString question = undoQuestion(change->kind).arg(session.describe(rootsText(change->roots)));
    auto* dialog = new DiffDialog(question, now, restored, UndoConfirmation::tr("&Undo the change"), parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* heading = new QLabel(question, dialog);
    heading->setObjectName(QStringLiteral("heading"));
    heading->setWordWrap(true);
    static_cast<QBoxLayout*>(dialog->layout())->insertWidget(0, heading);
    if (auto* button = dialog->findChild<QPushButton*>(QStringLiteral("act"))) {
        // A stray Ctrl+Z followed by Enter must not write.
        button->setDefault(false);
        button->setAutoDefault(false);
        // A deleted znode with an empty value shows no difference, but can still be restored.
        if (now == restored) button->setEnabled(true);
    }
    QObject::connect(dialog, &QDialog::accepted, &journal, [&journal, id] { journal.undoConfirmed(id); });
    dialog->open();
}

} // namespace

std::string comparableText(const zk::Buffer& bytes) {
    const std::string text = bytes.value_or("");
    return isPlainText(text) ? text : hexDump(text).toStdString();
}

void askToUndo(Session& session, int id, QWidget* parent) {
    const zk::undo::Change* change = Journal::of(session).change(id);
    if (change == nullptr) return;
    if (change->kind == Journal::Kind::Quota) {
        const auto text = [](const std::optional<QuotaLimits>& limits) {
            return limits ? toText(*limits) : std::string();
        };
        return openUndoConfirmation(session, id, text(change->quotaAfter), text(change->quotaBefore), parent);
    }
    if (!change->before) return;
    const Image& before = change->before->front();
    if (change->kind == Journal::Kind::Delete)
        return openUndoConfirmation(session, id, {}, comparableText(before.bytes), parent);
    const auto show = [&session, id, parent, path = before.path](const auto& read, const std::string& now,
                                                                 const std::string& restored) {
        if (read) return openUndoConfirmation(session, id, now, restored, parent);
        Q_EMIT Journal::of(session).refused(Journal::tr("The change was not undone. %1")
                                                .arg(failureSentence(Deed::Read, path, read.error())));
    };
    const QPointer<Session> open(&session);
    if (change->kind == Journal::Kind::Acl)
        return session.acl(before.path, parent,
                           [show, open, restored = aclLines(before.acl)](const auto& read) {
                               if (open) show(read, read ? aclLines(read->acl) : std::string(), restored);
                           });
    session.data(before.path, false, parent,
                 [show, open, restored = comparableText(before.bytes)](const auto& read) {
                     if (open) show(read, read ? comparableText(read->bytes) : std::string(), restored);
                 });
}

} // namespace viv
