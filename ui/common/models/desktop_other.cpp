#include "ui/common/models/desktop.h"

namespace viv {

bool desktopIsDark() {
    return false;
}

} // namespace viv
