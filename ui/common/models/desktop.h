// Desktop settings that Qt 6.4 does not expose. The function may be called on any thread.
#pragma once

namespace viv {

// Returns true if the user has chosen dark mode for applications. Always false except on Windows.
bool desktopIsDark();

} // namespace viv
