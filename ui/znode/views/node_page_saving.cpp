// The ways to save a value: directly, after a review, as a pending change, after a conflict, and to or from a
// file.
#include "ui/znode/views/node_page.h"

#include "formats/subtree_file.h"
#include "plan/creation_acl.h"
#include "plan/follow_up.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_file.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/save_all.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/changes/views/mask_warning.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/models/settings.h"
#include "ui/common/views/file_choice.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/views/code_editor.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/znode/views/children_page.h"

#include <QDir>
#include <QFile>
#include <QPushButton>
#include <QRegularExpression>
#include <QTimer>

namespace viv {

// Writes the exact bytes that Save would write. The znode's name is suggested if it is a valid file name.
void NodePage::saveToFile() {
    if (!edit_) return;
    const auto choose = [this, path = path()](const zk::Buffer& bytes) {
        QString name = fromUtf8(path).section(QLatin1Char('/'), -1);
        name.replace(QRegularExpression(QStringLiteral("[\\x00-\\x1f<>:\"|?*\\\\%]")), QStringLiteral("_"));
        chooseFiles(
            *this,
            {FileRequest::Kind::NewFile, tr("Save the value of %1 to a file").arg(fromUtf8(path)), {}, name},
            [this, bytes](const QString& file) { writeFile(file, bytes.value_or("")); });
    };
    if (!edit_->modified()) return choose(edit_->base().bytes);
    edit_->prepare(
        this, [choose](const ZnodeEdit::Ready& ready) { choose(ready->bytes); },
        ZnodeEdit::SyntaxErrors::Accept);
}

void NodePage::writeFile(const QString& file, const std::string& bytes) {
    const QString name = QDir::toNativeSeparators(file);
    const bool isPublic =
        acl_->path() == path() && !acl_->modified() && zk::acts::letsEveryoneRead(acl_->readAcl());
    const auto written = writeFileWith(name, [&](const std::string& target) {
        return zk::formats::saveZnodeValue(target, bytes, isPublic);
    });
    if (!written) return Q_EMIT said(errorText(written));
    Q_EMIT done(tr("Saved %1 to %2").arg(sizeText(qint64(bytes.size())), name));
}

void NodePage::takeFromFile() {
    chooseFiles(*this,
                {FileRequest::Kind::File, tr("Load the value of %1 from a file").arg(fromUtf8(path()))},
                [this](const QString& file) { readFile(file); });
}

// Loads the file as an unsaved edit.
void NodePage::readFile(const QString& file) {
    constexpr qint64 kAtMost = 64 * 1024 * 1024; // More than any server accepts.
    QFile in(file);
    if (!in.open(QIODevice::ReadOnly) || in.size() > kAtMost)
        return Q_EMIT said(
            tr("%1 could not be read: %2")
                .arg(QDir::toNativeSeparators(file),
                     in.isOpen() ? tr("the file is too large for a znode value") : in.errorString()));
    if (edit_) edit_->replace(in.readAll().toStdString());
}

void NodePage::editVersion(const zk::Buffer& value) {
    if (!edit_ || shownPath_.empty()) return;

    if (edit_->modified())
        Q_EMIT said(tr("%1 has an unsaved edit. Save or discard it before you edit another version.")
                        .arg(fromUtf8(path())));
    else
        edit_->replaceWithVersion(value);
    focusEditor();
}

void NodePage::save() {
    saveEdit(activeEdit());
}

void NodePage::saveVisibleEdit() {
    if (acl_->isVisible() && acl_->modified())
        acl_->apply();
    else if (showsActiveEdit())
        save();
    else
        reviewAndSave();
}

void NodePage::saveEdit(ZnodeEdit* edit) {
    if (edit == nullptr || edit->isMerging()) return;

    const bool alwaysReviews = settings_ != nullptr && settings_->value(Choice::Review).toBool();
    const bool hasFollowUp =
        !edit->isDeleted() && zk::plan::followUpOf(edit->path(), edit->base().bytes.value_or(""));
    if (edit->replacesUnseen() || alwaysReviews || hasFollowUp) return review(*edit);
    confirmAndWrite(*edit, false);
}

void NodePage::recreate() {
    if (edit_ && edit_->isDeleted()) confirmAndWrite(*edit_, true);
}

// Encodes the edit and passes it to `then`. The user must agree first if the edit has a mask in place of a
// secret, or if a review would show a secret that the editor hides.
void NodePage::prepareWrite(ZnodeEdit& edit, const std::function<void(const ZnodeEdit::Ready&)>& then) {
    edit.prepare(this, [this, then, path = edit.path(), text = edit.shown(), exposes = edit.exposesSecret(),
                        before = edit.isDeleted() ? "" : edit.base().bytes.value_or("")](
                           const ZnodeEdit::Ready& ready) {
        const auto proceed = [=, this] {
            if (session_)
                confirmIfMasked(*this, *session_, path, *text, [then, ready] { then(ready); }, before);
        };
        if (!exposes || !session_) return proceed();

        openWriteWarning(
            *this, *session_, path,
            tr("You have moved a secret or changed its name, so the console no longer recognises it. "
               "If you continue, reviews and the saved value will show it."),
            tr("Continue and show the secret"), proceed);
    });
}

void NodePage::saveAll() {
    if (!session_) return;

    std::vector<std::string> paths;
    for (const ZnodeEdit* edit : ZnodeEdits::of(*session_).modified())
        if (!edit->isWriting() && !edit->isMerging()) paths.push_back(edit->path());
    if (!paths.empty()) prepareAll(paths, std::make_shared<std::vector<EditedValue>>());
}

// Prepares the first of `paths` that is not in `prepared`, and opens the review after the last one.
void NodePage::prepareAll(const std::vector<std::string>& paths,
                          const std::shared_ptr<std::vector<EditedValue>>& prepared) {
    disconnect(problemOfSaveAll_);
    if (!session_) return;

    ZnodeEdits& edits = ZnodeEdits::of(*session_);
    if (prepared->size() == paths.size()) {
        ReviewRequest request = saveAllRequest(*session_, *prepared);
        if (!edits.aclDrafts().empty())
            request.notes += tr("Unsaved ACLs are not included. Apply each one on its ACL tab.");
        return (new ReviewDialog(std::make_unique<Review>(*session_, std::move(request)), this))->open();
    }

    const std::string& path = paths[prepared->size()];
    ZnodeEdit& edit = edits.editOf(path);
    if (edit.isDeleted()) {
        openInEditor(path);
        return Q_EMIT said(
            tr("Nothing was saved, because %1 has been deleted. Recreate it, or close its tab.")
                .arg(fromUtf8(path)));
    }

    problemOfSaveAll_ =
        connect(&edit, &ZnodeEdit::validationFailed, this, [this, path](const ValueProblem& problem) {
            openInEditor(path);
            editor().showProblem(problem);
        });
    prepareWrite(edit, [this, paths, prepared, path, base = edit.base().stat](const ZnodeEdit::Ready& ready) {
        prepared->push_back({path, base, ready->bytes});

        // Checking a value of a few kilobytes takes a millisecond, so many of them would freeze the window.
        constexpr std::size_t kQuickBytes = 2048;
        if (ready->bytes.value().size() <= kQuickBytes) return prepareAll(paths, prepared);
        QTimer::singleShot(0, this, [this, session = session_, paths, prepared] {
            if (session == session_) prepareAll(paths, prepared);
        });
    });
}

// Shows the ACL that a deleted znode will get, if it is not the previous one or the connection is production.
static void confirmRecreation(NodePage& page, Session& session, const ZnodeEdit& edit,
                              const zk::Buffer& bytes, const std::function<void()>& write) {
    const auto confirm = [&page, session = QPointer(&session), path = edit.path(), previous = edit.acl(),
                          bytes, write](const zk::Result<zk::plan::Acl>& acl) {
        if (!session) return;
        if (!acl) return Q_EMIT page.said(failureSentence(OperationType::Create, path, acl.error()));

        const QString action = NodePage::tr("Recreate znode");
        QString question =
            (*acl == previous
                 ? NodePage::tr("Recreate this znode with the ACL %1?")
                 : NodePage::tr("Recreate this znode with its parent's ACL, %1? Its previous ACL "
                                "grants access that the parent's does not."))
                .arg(aclText(*acl));
        const zk::Sentence followUp = zk::plan::followUpOf(path, bytes.value_or(""));
        if (followUp) question += QStringLiteral("\n\n") + fromCore(followUp);

        if (!session->isProduction() && *acl == previous && !followUp) return write();
        if (!session->isProduction())
            return addWriteTarget(*openConfirmation(page, question, action, write), *session, path);

        decodeChange(*session, path, zk::Buffer(""), bytes, &page, [=, &page](const TextChange& change) {
            if (session) confirmZnodeWrite(page, *session, path, question, action, write, change);
        });
    };
    session.use([path = edit.path(), previous = edit.acl(), back = guarded(&page, confirm)](
                    zk::client::Client& client) { zk::plan::readCreationAcl(client, path, previous, back); });
}

static PermittedWrite saverOf(const QPointer<ZnodeEdit>& edit, const ZnodeEdit::Ready& ready) {
    return [edit, ready](const WritePermit& permit) {
        if (edit) edit->write(ready, permit);
    };
}

void NodePage::confirmAndWrite(ZnodeEdit& target, bool recreates) {
    prepareWrite(target, [this, recreates, edit = QPointer(&target)](const ZnodeEdit::Ready& ready) {
        if (!edit || !session_) return;

        const auto write = [edit, ready, recreates] {
            if (!edit) return;
            if (recreates)
                edit->recreate(ready);
            else
                edit->write(ready);
        };
        // If the write is going to be refused, there is nothing to confirm.
        const bool lacksAcl = recreates && (edit->acl().empty() || zk::acts::hidesDigests(edit->acl()));
        const bool unlocks = !recreates && needsPermit(*session_);
        if ((session_->whyNot(Need::Write) && !unlocks) || edit->isDeleted() != recreates || lacksAcl)
            return write();
        if (recreates) return confirmRecreation(*this, *session_, *edit, ready->bytes, write);
        if (!session_->isProduction() && !unlocks) return write();
        if (edit->outdated()) return edit->compare(); // The conflict dialog confirms the write instead.

        decodeChange(*session_, edit->path(), edit->base().bytes, ready->bytes, this,
                     [=, this, path = edit->path()](const TextChange& change) {
                         confirmPermittedWrite(*this, *session_, path, tr("Save your changes to this value?"),
                                               tr("Save value"), saverOf(edit, ready), change);
                     });
    });
}

void NodePage::reviewAndSave() {
    if (ZnodeEdit* edit = activeEdit()) review(*edit);
}

void NodePage::review(ZnodeEdit& target) {
    prepareWrite(target, [this, edit = QPointer(&target)](const ZnodeEdit::Ready& ready) {
        if (!edit || (edit != edit_ && edit != children_->edit())) return; // Another znode has been opened.
        showChanges(*edit,
                    tr("Changes to %1, version %2")
                        .arg(fromUtf8(edit->path()), QString::number(edit->base().stat.version)),
                    edit->base().bytes, ready->bytes, tr("&Save these changes"), saverOf(edit, ready));
    });
}

// Returns a function that describes the changes in storage between two values. It may run on any thread.
static std::function<QStringList()> storageComparison(Session& session, const std::string& path,
                                                      const zk::Buffer& before, const zk::Buffer& after) {
    return [path, before, after, decode = decoderFor(ZnodeEdits::of(session).choices())] {
        return storageChangesOf({decode(before, path), decode(after, path)});
    };
}

// Shows the difference between two values as text, and calls `accepted` if the user confirms.
void NodePage::showChanges(const ZnodeEdit& edit, const QString& title, const zk::Buffer& before,
                           const zk::Buffer& after, const QString& act, PermittedWrite accepted) {
    if (!session_) return;

    BackgroundTask::run(
        comparisonCostOf((before ? before->size() : 0) + (after ? after->size() : 0)), this,
        [before, after, decodeText = edit.textDecoder(), reading = edit.reading(),
         storageChanges = storageComparison(*session_, edit.path(), before, after)] {
            return TextChange{displayText({before, reading}, decodeText(before)),
                              displayText({after, reading}, decodeText(after)), storageChanges()};
        },
        [this, title, act, path = edit.path(), accepted = std::move(accepted)](const auto& texts) {
            auto* dialog = new DiffDialog(title, texts, act, this);
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            if (session_) addWriteTarget(*dialog, *session_, path);
            addFollowUp(*dialog, path, texts.before.revealed);
            if (session_) writeWhenAccepted(*dialog, *session_, accepted);
            dialog->open();
        });
}

void NodePage::collect() {
    const QPointer<ZnodeEdit> edit = activeEdit();
    if (!edit) return;

    prepareWrite(*edit, [this, edit](const ZnodeEdit::Ready& ready) {
        if (!edit || edit != activeEdit()) return;
        const auto take = [this, edit, bytes = ready->bytes] {
            if (!edit || edit != activeEdit()) return;
            if (!keep(*edit, zk::client::SetDataOp{edit->path(), bytes, edit->base().stat.version})) return;
            edit->discard();
            children_->editor().close();
        };

        const PendingChanges& pending = PendingChanges::of(*session_);
        const int row = pending.rowOf(edit->path());
        const zk::Buffer first = row < 0 ? ready->bytes : pending.values(row).second;
        if (first == ready->bytes || session_->readOnly()) return take();

        // This edit is based on the server's value, so it does not include the pending one.
        showChanges(*edit, tr("Replace the pending value of %1?").arg(fromUtf8(edit->path())), first,
                    ready->bytes, tr("&Replace pending value"), [take](const WritePermit&) { take(); });
    });
}

void NodePage::collectDeletion() {
    if (session_ && !shownPath_.empty() && shownPath_ != "/")
        keep(*edit_, zk::client::DeleteOp{shownPath_, version()});
}

bool NodePage::keep(const ZnodeEdit& edit, zk::client::Op op) {
    PendingChanges& pending = PendingChanges::of(*session_);
    const zk::client::Data& base = edit.base();
    const QString why = pending.add(std::move(op), {edit.path(), base.bytes, edit.acl(), base.stat});
    if (!why.isEmpty()) {
        Q_EMIT said(why);
        return false;
    }
    Q_EMIT done(tr("%Ln changes are now pending. Commit or discard them in the Changes panel.", nullptr,
                   pending.rowCount()));
    return true;
}

// Shows both sides' changes after a conflict. Nothing is written until the user chooses.
void NodePage::compare(ZnodeEdit& edit, const ZnodeEdit::Conflict& conflict) {
    const auto& [current, isText, baseText, mineText, theirText] = conflict;
    ConflictDialog::Sides sides{baseText, mineText, theirText, isText};
    sides.isLocked = needsPermit(*session_);
    sides.theirStorageChanges = storageComparison(*session_, edit.path(), edit.base().bytes, current.bytes);
    sides.isWhollySecret = [base = edit.base().bytes, theirs = current.bytes, mine = edit.shown(),
                            reading = edit.reading(), isMerged = isText, exposes = edit.exposesSecret()] {
        const Reading decoded{.isSecret = reading.isSecret};
        return exposes || needsWholeMask({{base, reading}, {*mine, decoded}, {theirs, reading}}, isMerged);
    };
    auto* dialog =
        new ConflictDialog(fromUtf8(edit.path()), std::move(sides), edit.base().stat, current.stat, this);
    dialog->setObjectName(QStringLiteral("conflict"));
    addWriteTarget(*dialog, *session_, edit.path());
    addFollowUp(*dialog, edit.path(), current.bytes.value_or(""));
    connect(dialog, &ConflictDialog::chosen, &edit,
            [this, &edit, dialog, theirs = conflict.theirs](ConflictDialog::Choice choice) {
                resolveConflict(edit, choice, theirs, *dialog);
            });
    dialog->open();
}

void NodePage::resolveConflict(ZnodeEdit& target, ConflictDialog::Choice choice,
                               const zk::client::Data& theirs, const ConflictDialog& dialog) {
    if (choice == ConflictDialog::Choice::Discard) return target.acceptTheirs(theirs);
    if (choice == ConflictDialog::Choice::TakeMerged) return target.acceptMerged(theirs, dialog.merged());
    if (!session_) return;

    if (choice == ConflictDialog::Choice::Overwrite && needsPermit(*session_)) {
        target.rebase(theirs);
        return confirmAndWrite(target, false);
    }

    // The user may have pasted a mask while the conflicting write was in flight.
    const bool merges = choice == ConflictDialog::Choice::SaveMerged;
    const std::string merged = dialog.merged();
    const bool anyVersion = dialog.overwritesAnyVersion();
    const auto write = [edit = QPointer(&target), merges, anyVersion, theirs, merged] {
        if (!edit) return;
        if (merges) return edit->mergeAndSave(theirs, merged);
        edit->rebase(theirs);
        if (anyVersion) return edit->overwrite();
        edit->save();
    };
    confirmIfMasked(*this, *session_, target.path(), merges ? merged : *target.shown(), write);
}

} // namespace viv
