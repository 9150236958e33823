// What the desktop's own settings say, where Qt 6.4 does not tell. Any thread.
#pragma once

namespace viv {

// Has the user chosen dark windows for programs? Known of Windows; false elsewhere.
bool desktopIsDark();

} // namespace viv
