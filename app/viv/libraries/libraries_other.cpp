#include "viv/libraries/libraries.h"

namespace zk::viv {

void loadLibraries() {}
void checkLibraries() {}

} // namespace zk::viv
