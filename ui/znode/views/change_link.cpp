#include "ui/znode/views/change_link.h"

#include "ui/bridge/text.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/common/views/style.h"
#include "ui/value/views/diff_dialog.h"
#include "ui/znode/views/value_editor.h"
#include "ui/znode/views/version_restore.h"

namespace viv {

ChangeLink::ChangeLink(ValueEditor& editor, QWidget* parent)
    : QPushButton(tr("Show difference"), parent), editor_(&editor) {
    setObjectName(QStringLiteral("showChange"));
    setToolTip(tr("Show what has changed since you last saw this znode"));
    makeLink(*this);
    hide();
    connect(this, &QPushButton::clicked, this, &ChangeLink::showDifference);
}

void ChangeLink::follow(Session* session, const std::string& path) {
    if (session_) ValueHistory::of(*session_).disconnect(this);
    if (session_ && current_.value) ValueHistory::of(*session_).setLastSeen(path_, current_);
    session_ = session;
    path_ = path;
    seen_ = current_ = {};

    if (session != nullptr) {
        seen_ = current_ = ValueHistory::of(*session).lastSeen(path);
        connect(&ValueHistory::of(*session), &ValueHistory::changed, this, &ChangeLink::compareVersions);
    }
    compareVersions();
}

void ChangeLink::compareVersions() {
    const auto versions =
        session_ ? ValueHistory::of(*session_).versionsOf(path_) : std::vector<KnownVersion>();
    if (!versions.empty() && versions.front().value) current_ = versions.front();
    if (!seen_.value || current_.isOwn) seen_ = current_;

    const bool differs = seen_.value != current_.value && *seen_.value != *current_.value;
    if (!differs && hasFocus()) editor_->focusValue();
    setVisible(differs);
    editor_->markChangesSince(differs ? seen_.value : nullptr);
}

void ChangeLink::showDifference() {
    if (!session_ || !seen_.value) return;

    const QString title =
        tr("Changes to %1 since version %2").arg(fromUtf8(path_), QString::number(seen_.number));
    const auto restore = [this, session = session_, path = path_, seen = seen_, current = current_] {
        if (session) reviewVersionRestore(*session, path, seen, current, *parentWidget());
    };
    decodeChange(*session_, path_, *seen_.value, *current_.value, this,
                 [this, title, restore](const TextChange& change) {
                     auto* dialog = new DiffDialog(title, change, tr("Restore…"), parentWidget());
                     dialog->setAttribute(Qt::WA_DeleteOnClose);
                     connect(dialog, &QDialog::accepted, this, restore);
                     dialog->open();
                 });
    seen_ = current_;
    compareVersions();
}

} // namespace viv
