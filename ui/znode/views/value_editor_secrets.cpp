// How ValueEditor hides secrets. Text that can be edited has chips. Everything else, such as a preview or the
// hex view, has masks and is read-only.
#include "ui/znode/views/value_editor.h"

#include <algorithm>
#include <iterator>

namespace viv {

// Returns the text with masks, and records whether it hides anything.
std::string ValueEditor::masked(std::string_view text) {
    if (revealed_) return std::string(text);

    std::string shown = maskedText(document(), text);
    if (shown != text) {
        isMasked_ = true;
        maskedSecrets_ = int(countSecrets(document(), text));
    }
    return shown;
}

// Returns the text with chips for its secrets and for `hidden`. If there are too many, it has masks instead.
std::string ValueEditor::withChips(std::string_view text, SecretRanges hidden) {
    const bool hasNoSecret = document().isKnownToHaveNoSecret() && text == document().text();
    if (!hasNoSecret && !revealed_)
        std::ranges::copy(secretRangesOf(document(), text), std::back_inserter(hidden));

    if (std::optional<std::string> concealed = text_->conceal(text, std::move(hidden)))
        return std::move(*concealed);
    isMasked_ = true;
    return masked(text);
}

// Passes the places of the chips to the edit, and counts them.
void ValueEditor::noteChips() {
    if (isMasked_) return;

    const bool hasChips = text_->chips().size() > 0;
    SecretRanges chips = hasChips ? text_->chips().secretsIn(text_->text()) : SecretRanges();
    maskedSecrets_ = int(chips.size());
    if (edit_ && reading().face == Face::Text) edit_->setConcealed(std::move(chips));
}

void ValueEditor::lookForTypedSecrets() {
    if (!edit_ || !usesChips_ || revealed_ || document().isKnownToHaveNoSecret()) return;

    edit_->analyse(
        this,
        [document = edit_->sharedDocument(), chips = text_->chips().secretsIn(text_->text())](
            const std::string& text) { return !zk::values::covers(chips, secretRangesOf(*document, text)); },
        [this](bool isVisible) {
            hasTypedSecret_ = isVisible;
            refresh();
        });
}

// Some commands display the edited text again, and would show a chip's secret if it is not recognised there.
bool ValueEditor::refusesToExposeSecret() {
    if (!edit_ || !edit_->exposesSecret()) return false;

    showMessage(
        tr("This would show a secret that you have moved or whose name you have changed. Reveal the secrets "
           "first."));
    return true;
}

void ValueEditor::revealSecrets() {
    if (!edit_) return;

    revealed_ = true;
    edit_->setConcealed({});
    convertChips([this](const std::string& step) { return text_->conceal(text_->chips().reveal(step), {}); });
}

void ValueEditor::hideSecrets() {
    const bool isUnexamined = pause_.isActive() && canConvertChips(); // The user has just typed.
    if (!edit_ || (!showsSecrets() && !isUnexamined)) return;

    revealed_ = hasTypedSecret_ = false;
    convertChips([this](const std::string& step) {
        const std::string text = text_->chips().reveal(step);
        SecretRanges secrets = text_->chips().secretsIn(step);
        std::ranges::copy(secretRangesOf(document(), text), std::back_inserter(secrets));
        std::ranges::copy(zk::values::displacedSecrets(document().text(), text), std::back_inserter(secrets));
        return text_->conceal(text, std::move(secrets));
    });
}

bool ValueEditor::canConvertChips() const {
    return usesChips_ && std::max(document().text().size(), text_->textSize()) <= CodeEditor::kColouredBytes;
}

// Keeps the cursor and the undo steps, unless the text is large or has no chips.
void ValueEditor::convertChips(const std::function<std::optional<std::string>(const std::string&)>& convert) {
    bool isConverted = false;
    if (canConvertChips()) {
        const QSignalBlocker quiet(text_);
        isConverted = text_->convertChips(convert);
    }

    if (isConverted)
        noticeNewText();
    else
        showDocument();
}

} // namespace viv
