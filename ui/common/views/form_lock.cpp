#include "ui/common/views/form_lock.h"

#include <utility>

namespace viv {

void FormLock::lock(const std::vector<QWidget*>& fields) {
    if (isLocked() || fields.empty()) return;

    QWidget* const dialog = fields.front()->window();
    focus_ = dialog->focusWidget();
    dialog->setFocus();

    for (QWidget* field : fields) {
        if (!field->isEnabledTo(dialog)) continue;
        field->setEnabled(false);
        disabled_.emplace_back(field);
    }
}

void FormLock::unlock() {
    for (const QPointer<QWidget>& field : std::exchange(disabled_, {}))
        if (field) field->setEnabled(true);

    if (focus_) focus_->setFocus();
    focus_.clear();
}

} // namespace viv
