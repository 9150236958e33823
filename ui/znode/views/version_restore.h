// Opens the review that restores an earlier value of one znode. GUI thread only.
#pragma once

#include "ui/changes/models/value_history.h"

class QWidget;

namespace viv {

// `wanted` must have a value. If the znode is no longer in the version `current`, the review warns about
// that.
void reviewVersionRestore(Session& session, const std::string& path, const KnownVersion& wanted,
                          const KnownVersion& current, QWidget& parent);

} // namespace viv
