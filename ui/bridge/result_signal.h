// Include this header if a signal has a parameter of the type zk::Result<void>.
#pragma once

#include "base/result.h"

namespace zk {

// Qt's meta-type system instantiates any comparison that it finds. Boost declares one for every result, but
// it does not compile, because errors cannot be compared.
bool operator==(const Result<void>&, const Result<void>&) = delete;

} // namespace zk
