#include "ui/znode/views/child_editor.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/style.h"
#include "ui/value/models/value_display.h"
#include "ui/znode/models/children_model.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QTreeView>

namespace viv {

ChildEditor::ChildEditor(ChildrenModel& model, QTreeView& table)
    : QObject(&table), model_(model), table_(table) {
    // The connections are queued, because a missing row opens another znode and thus resets the model.
    connect(&model, &ChildrenModel::rowsInserted, this, &ChildEditor::placeField, Qt::QueuedConnection);
    connect(&model, &ChildrenModel::rowsRemoved, this, &ChildEditor::placeField, Qt::QueuedConnection);
    connect(&model, &ChildrenModel::layoutChanged, this, &ChildEditor::placeField, Qt::QueuedConnection);
    connect(&model, &ChildrenModel::modelReset, this, &ChildEditor::placeField, Qt::QueuedConnection);
    connect(table.header(), &QHeaderView::sectionResized, this, &ChildEditor::placeField,
            Qt::QueuedConnection);
}

void ChildEditor::open(Session& session, int row) {
    if (session.readOnly())
        return Q_EMIT failed(tr("This connection is read-only. Unlock it to edit the value."));
    removeField();
    if (edit_) edit_->disconnect(this);
    session_ = &session;
    submitsWhenRead_ = false;
    edit_ = &ZnodeEdits::of(session).openChild(model_.pathAt(row));
    if (const auto displayed = model_.dataAt(row)) edit_->startFrom(*displayed);
    connectEdit();
    createField();

    // The field has no chips, so it would show the secrets of an edit that was made in a tab.
    const bool hasSecret = edit_->modified() && (edit_->exposesSecret() ||
                                                 !secretRangesOf(edit_->document(), *edit_->shown()).empty());
    if (hasSecret && !model_.isRevealed()) return continueInEditor();
    showText();
}

void ChildEditor::connectEdit() {
    connect(edit_, &ZnodeEdit::documentChanged, this, &ChildEditor::showText);
    connect(edit_, &ZnodeEdit::changed, this, [this] {
        if (edit_->isWriting() && !std::exchange(writing_, true))
            removeField(); // The next row can be edited.
        writing_ = edit_->isWriting();
    });
    writing_ = edit_->isWriting();

    connect(edit_, &ZnodeEdit::readFailed, this, [this](const zk::Error& error) {
        if (edit_->isDeleted()) return continueInEditor();
        if (field_ && !edit_->isResponseLost())
            Q_EMIT failed(failureSentence(OperationType::Read, edit_->path(), error));
    });
    connect(edit_, &ZnodeEdit::validationFailed, this, [this](const ValueProblem& problem) {
        Q_EMIT failed(notSavedText(problem, edit_->reading().syntax));
    });

    connect(edit_, &ZnodeEdit::versionMismatch, this, [this] {
        if (!field_ && QApplication::focusWidget() == &table_) createField(); // The edit may continue.
        edit_->compare();
        showText();
    });
    connect(edit_, &ZnodeEdit::conflicted, this,
            [this](const ZnodeEdit::Conflict& conflict) { Q_EMIT conflicted(edit_, conflict); });
}

void ChildEditor::createField() {
    field_ = new QLineEdit(table_.viewport());
    field_->setMaxLength(std::numeric_limits<int>::max()); // The default would cut a long paste.
    field_->setFont(fixedFont());
    field_->setStyleSheet(QStringLiteral("QLineEdit { padding: 0 8px; }")); // It must fit the row.
    field_->setAccessibleName(tr("Value of %1").arg(fromUtf8(edit_->path())));
    field_->setToolTip(tr("Enter saves the value. Esc discards the edit."));
    connect(field_, &QLineEdit::textEdited, edit_,
            [this](const QString& text) { edit_->type(text.toStdString()); });
    field_->installEventFilter(this);
    field_->show();
    field_->setFocus();
}

void ChildEditor::showText() {
    constexpr std::size_t kLongestField = 4096; // In bytes.
    placeField();
    if (!field_) return;
    field_->setPlaceholderText(edit_->isRead() ? QString() : tr("Loading…"));
    if (edit_->isBusy()) return;

    const ValueDocument& document = edit_->document();
    std::string text = *edit_->shown();
    if (text.size() <= kLongestField && !edit_->isTyped()) text = document.storedLayout(text);
    if (!edit_->isText() || text.size() > kLongestField || text.find_first_of("\r\n") != std::string::npos)
        return continueInEditor();

    if (!edit_->modified() && !model_.isRevealed() && maskedText(document, text) != text) {
        close();
        Q_EMIT model_.secretMasked();
        return Q_EMIT failed(tr("This value contains a secret. Click “Reveal secrets” to edit it."));
    }

    if (field_->text() != fromUtf8(text)) {
        field_->setText(fromUtf8(text));
        field_->selectAll();
    }
    if (std::exchange(submitsWhenRead_, false)) submit();
}

void ChildEditor::placeField() {
    if (!field_ || !edit_) return;
    const int row = model_.rowOf(edit_->path());
    if (row < 0) return continueInEditor();
    field_->setGeometry(table_.visualRect(model_.index(row, ChildrenModel::Value)));
}

// If the user is working elsewhere, the edit only remains as a draft.
void ChildEditor::continueInEditor() {
    if (field_ && table_.window()->focusWidget() == field_)
        Q_EMIT editorRequested(std::string(edit_->path()));
    close();
}

void ChildEditor::submit() {
    if (!edit_->modified()) return close();
    if (!edit_->isRead() || edit_->isBusy())
        submitsWhenRead_ = true;
    else
        Q_EMIT saveRequested(edit_);
}

void ChildEditor::undo() {
    if (!field_) return;
    field_->setFocus();
    field_->undo();
}

void ChildEditor::removeField() {
    if (!field_) return;
    if (table_.window()->focusWidget() == field_) table_.setFocus();
    field_->hide();
    std::exchange(field_, nullptr)->deleteLater();
}

void ChildEditor::close() {
    removeField();
    if (!edit_) return;
    std::exchange(edit_, nullptr)->disconnect(this);
    if (session_) ZnodeEdits::of(*session_).closeChild();
}

bool ChildEditor::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress || watched != field_ || !edit_) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        submit();
        return true;
    }
    if (key != Qt::Key_Escape) return false;
    removeField();
    edit_->discard();
    close();
    return true;
}

} // namespace viv
