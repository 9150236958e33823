// Interprets the status line of the Search panel.
#pragma once

#include <QString>

namespace viv::test {

// Returns true if the search has ended, and has skipped nothing.
inline bool isCompleteSearch(const QString& status) {
    return status.contains(u" znode") && status.endsWith(u'.') && !status.contains(u" not ");
}

} // namespace viv::test
