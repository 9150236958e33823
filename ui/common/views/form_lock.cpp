#include "ui/common/views/form_lock.h"

#include <utility>

namespace viv {

void FormLock::lock(std::initializer_list<QWidget*> fields) {
    if (isLocked() || fields.size() == 0) return;

    QWidget* const dialog = (*fields.begin())->window();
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
