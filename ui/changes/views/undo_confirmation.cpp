#include "ui/changes/views/undo_confirmation.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/compare_text.h"
#include "ui/value/views/diff_dialog.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace viv {
namespace {

struct UndoConfirmation {
    Q_DECLARE_TR_FUNCTIONS(UndoConfirmation)
};

QString undoQuestion(Journal::Kind kind) {
    switch (kind) {
    case Journal::Kind::SetAcl: return UndoConfirmation::tr("Restore the previous ACL of %1?");
    case Journal::Kind::SetQuota: return UndoConfirmation::tr("Restore the previous quota of %1?");
    case Journal::Kind::Delete: return UndoConfirmation::tr("Restore the deleted znode %1?");
    default: return UndoConfirmation::tr("Restore the previous value of %1?");
    }
}

void openUndoConfirmation(Session& session, int id, const TextChange& texts, QWidget* parent) {
    Journal& journal = Journal::of(session);
    const zk::undo::Change* change = journal.change(id);
    if (change == nullptr) return;

    // On a slow link, the key may be pressed again before the first dialog has opened.
    const auto others = parent->findChildren<DiffDialog*>(Qt::FindDirectChildrenOnly);
    if (std::ranges::any_of(others, &QWidget::isVisible)) return;

    // After a partial deletion, the one znode to restore need not be the selected one.
    const QString path = change->steps ? fromUtf8(change->steps->front().path) : rootsText(change->roots);
    const QString question = undoQuestion(change->origin.kind).arg(session.describe(path));
    auto* dialog = new DiffDialog(question, texts, UndoConfirmation::tr("&Undo the change"), parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* heading = new QLabel(question, dialog);
    heading->setObjectName(QStringLiteral("heading"));
    heading->setWordWrap(true);
    static_cast<QBoxLayout*>(dialog->layout())->insertWidget(0, heading);
    const bool restoresValue = change->origin.kind != Journal::Kind::SetAcl && !change->quota;
    if (restoresValue) addFollowUp(*dialog, path.toStdString(), texts.after.revealed);
    if (auto* button = dialog->findChild<QPushButton*>(QStringLiteral("act"))) {
        // A stray Ctrl+Z followed by Enter must not write.
        button->setDefault(false);
        button->setAutoDefault(false);
        // A deleted znode with an empty value shows no difference, but can still be restored.
        if (texts.before == texts.after) button->setEnabled(true);
    }
    QObject::connect(dialog, &QDialog::accepted, &journal, [&journal, id] { journal.undoConfirmed(id); });
    dialog->open();
}

} // namespace

void decodeChange(Session& session, const std::string& path, const zk::Buffer& before,
                  const zk::Buffer& after, QObject* receiver, ShowTexts show) {
    BackgroundTask::run(
        comparisonCostOf(before, after), receiver,
        [path, before, after, decode = decoderFor(ZnodeEdits::of(session).choices())] {
            return textsForComparison({decode(before, path), decode(after, path)});
        },
        [open = QPointer<Session>(&session), show = std::move(show)](const TextChange& texts) {
            if (open) show(texts);
        });
}

ShowTexts differenceViewer(const QString& title, QWidget* parent) {
    return [title, parent](const TextChange& change) {
        auto* dialog = new DiffDialog(title, change, {}, parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->open();
    };
}

void askToUndo(Session& session, int id, QWidget* parent) {
    const zk::undo::Change* change = Journal::of(session).change(id);
    if (change == nullptr) return;

    if (change->quota) {
        const auto text = [](const std::optional<QuotaLimits>& limits) {
            return limits ? toText(*limits) : std::string();
        };
        return openUndoConfirmation(session, id, {text(change->quota->after), text(change->quota->before)},
                                    parent);
    }

    const zk::plan::Step* const step = change->onlyStep();
    if (step == nullptr || !step->before) return;
    const std::string& path = step->path;
    const zk::plan::State& before = *step->before;
    const auto ask = [&session, id, parent](const TextChange& texts) {
        openUndoConfirmation(session, id, texts, parent);
    };
    if (step->isDeletion()) return decodeChange(session, path, {}, before.value.value(), parent, ask);

    const auto succeeded = [open = QPointer<Session>(&session), path](const auto& read) {
        if (open && !read)
            Q_EMIT Journal::of(*open).refused(
                Journal::tr("The change was not undone. %1")
                    .arg(failureSentence(OperationType::Read, path, read.error())));
        return open && read;
    };

    if (!before.value)
        return session.acl(path, parent, [ask, succeeded, before](const auto& read) {
            if (succeeded(read)) ask(TextChange{aclLines(read->acl), aclLines(before.acl.value())});
        });
    session.data(path, false, parent, [&session, parent, ask, succeeded, path, before](const auto& read) {
        if (succeeded(read)) decodeChange(session, path, read->bytes, before.value.value(), parent, ask);
    });
}

} // namespace viv
