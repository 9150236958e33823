#include "ui/connections/models/password_edits.h"

namespace viv {

PasswordEdits& PasswordEdits::of(Connections& saved) {
    auto* const found = saved.findChild<PasswordEdits*>();
    return found != nullptr ? *found : *new PasswordEdits(&saved);
}

} // namespace viv
