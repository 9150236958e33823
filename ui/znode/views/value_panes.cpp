#include "ui/znode/views/value_panes.h"

#include "ui/common/models/name_display.h"
#include "ui/znode/views/value_editor.h"

#include <algorithm>
#include <utility>

namespace viv {

ValuePanes::ValuePanes(QWidget* parent) : QSplitter(Qt::Horizontal, parent) {
    setHandleWidth(1);
    setChildrenCollapsible(false);
    current_ = makeEditor();
    unused_ += current_;
}

QList<ValueEditor*> ValuePanes::allEditors() const {
    return findChildren<ValueEditor*>(Qt::FindDirectChildrenOnly);
}

void ValuePanes::setChoices(ViewChoices* choices) {
    choices_ = choices;
    for (ValueEditor* editor : allEditors())
        editor->setChoices(choices);
}

void ValuePanes::follow(Settings& settings) {
    settings_ = &settings;
    for (ValueEditor* editor : allEditors())
        editor->follow(settings);
}

ValueEditor* ValuePanes::makeEditor() {
    auto* editor = new ValueEditor(this);
    addWidget(editor);
    editor->setChoices(choices_);
    if (settings_ != nullptr) editor->follow(*settings_);
    if (current_ != nullptr) editor->sharePlacesWith(*current_);

    connect(editor, &ValueEditor::used, this, [this, editor](const std::string& path) {
        if (editor != current_ && editor->isVisible()) Q_EMIT openRequested(path);
    });
    return editor;
}

ValueEditor* ValuePanes::editorOf(const std::string& path) {
    ValueEditor*& editor = editors_[path];
    if (editor == nullptr) editor = unused_.isEmpty() ? makeEditor() : unused_.takeLast();
    return editor;
}

void ValuePanes::arrange(ZnodeEdits* edits, const QString& lock) {
    const TabList tabs = edits != nullptr ? edits->tabs() : TabList();
    const std::string open = edits != nullptr ? edits->openPath() : std::string();

    std::erase_if(editors_, [&](const auto& each) {
        if (tabs.find(each.first) != nullptr) return false;
        each.second->freeze();
        unused_ += each.second;
        return true;
    });

    // The current editor must have no tab while no znode is open.
    if (open.empty() && unused_.isEmpty()) unused_ += makeEditor();
    ValueEditor* const previous = std::exchange(current_, open.empty() ? unused_.last() : editorOf(open));

    QList<ValueEditor*> shown{current_};
    const bool isSplit = !open.empty() && !tabs.mainPath().empty() && !tabs.besidePath().empty();
    if (isSplit) {
        shown = {editorOf(tabs.mainPath()), editorOf(tabs.besidePath())};
        const std::string& other = open == tabs.mainPath() ? tabs.besidePath() : tabs.mainPath();
        editorOf(other)->display(edits->editOf(other), lock);
        editorOf(other)->closeFindBar(); // The shortcuts of two bars would be ambiguous.
        editorOf(other)->setCaption(displayedName(other, false), false);
        if (indexOf(shown.first()) > indexOf(shown.last())) insertWidget(0, shown.first());
    }
    current_->setCaption(isSplit ? displayedName(open, false) : QString(), true);

    for (ValueEditor* editor : std::as_const(shown))
        if (editor->isHidden()) editor->show();

    // The focus moves first, because hiding an editor would pass it to an arbitrary control.
    if (previous != current_ && previous->isAncestorOf(window()->focusWidget())) current_->focusValue();
    for (ValueEditor* editor : allEditors()) {
        if (shown.contains(editor) || editor->isHidden()) continue;
        editor->hide();
        editor->hideSecrets();
    }

    if (std::exchange(shown_, shown) != shown && isSplit) setSizes(QList<int>(count(), std::max(width(), 1)));
    while (unused_.size() > 1)
        unused_.takeFirst()->deleteLater();
}

} // namespace viv
